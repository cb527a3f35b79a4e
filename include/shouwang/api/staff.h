/* staff.h - proposes changes of staff on behalf of a caller. engine/staff.h describes proposals.
 * Layer: api. Only in the daemon. Returned strings belong to the call's arena. */
#ifndef SHOUWANG_API_STAFF_H
#define SHOUWANG_API_STAFF_H

#include <shouwang/api/call.h>
#include <shouwang/view/proposal.h>

/* Returns the caller's name as a proposer or approver: "account/ID" or "operator". */
struct sw_str sw_call_party(struct sw_call *call);
/* Checks whether a proposer or approver, named as by sw_call_party(), may change staff without a
 * second person's approval. This is true of the operator, and the first administrator until go-live
 * is finished. */
bool sw_party_acts_alone(const struct sw_engine *e, struct sw_str party);
/* Queues a change of staff like sw_call_submit(), as a row of the call's proposal. Pseudonyms in
 * the event stay as they are. */
void sw_call_propose(struct sw_call *call, const char *type, struct sw_str subject,
                     const struct sw_json *data);
/* Returns the id of the proposal that this call makes. A repeat of the call with the same
 * idempotency key has the same id. */
uint64_t sw_call_proposal(struct sw_call *call);
/* Writes the call's proposal as its result, after approving it if the caller's approval counts.
 * Pass it to sw_call_then(). The result has the type sw_proposed_type. */
enum sw_status sw_call_conclude_proposal(struct sw_call *call);

#endif
