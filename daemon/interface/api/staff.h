/* staff.h - proposes changes of staff on behalf of a caller. engine/held/staff.h describes
 * proposals. Layer: api. Only in the daemon. Returned strings belong to the call's arena. */
#ifndef API_STAFF_H
#define API_STAFF_H

#include "core/engine/held/held_events.h"
#include "core/engine/held/staff.h"
#include "interface/api/call.h"

/* Checks whether the caller may change staff without a second person's approval. This is true of
 * the operator, and of the first administrator until go-live is finished. */
bool sw_call_acts_alone(struct sw_call *call);
/* Queues a change of staff like sw_call_submit(), as a row of the call's proposal. Pseudonyms in
 * the event stay as they are. */
void sw_call_propose(struct sw_call *call, const char *type, struct sw_str subject,
                     const struct sw_json *data);
/* Returns the review item that holds this call's changes, or NULL. A repeat of the call with the
 * same idempotency key finds the same item. */
const struct sw_review_item *sw_call_proposal(struct sw_call *call);
/* Notes what has become of the changes in an item of the kind SW_STAFF_REVIEW. */
void sw_call_note_staff(struct sw_call *call, const struct sw_review_item *item);
/* Reports on the call's proposal, after approving it if the caller's approval is enough. Call it
 * after queuing the proposal. */
void sw_call_conclude_proposal(struct sw_call *call);

#endif
