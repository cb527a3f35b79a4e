/* pages.h - the parts of operations that the phone pages and wall screens share with the API.
 *
 * These functions work only in the daemon. They check the caller's permission themselves, record an
 * error in the call if they refuse, and otherwise write to call->w or queue events.
 * Layer: api. */
#ifndef API_NOUNS_PAGES_H
#define API_NOUNS_PAGES_H

#include "api/call.h"

/* The path of the link that opens a wall screen, a page that displays one area's totals. The
 * screen's access token follows the '#'. */
#define SW_SCREEN_LINK "/screen#"

/* Writes as much of a case as the caller may see, and queues the audit record of that view. With
 * `with_timeline` it adds the case's timeline and who viewed it recently; the
 * caller must then be allowed to see the whole case. Returns SW_STATUS_NOT_FOUND if the case does
 * not exist or is hidden from the caller, and SW_STATUS_FORBIDDEN if the caller has handed the case
 * over. */
enum sw_status sw_case_page_put(struct sw_call *call, int64_t number, bool with_timeline);
/* Writes the paper form `name`, filled in for a case, as `form fill` does. Fails as
 * sw_case_page_put() does, with SW_STATUS_NOT_FOUND for an unknown form, and with
 * SW_STATUS_CONFLICT if the case has not reached the form's step. */
enum sw_status sw_case_form_put(struct sw_call *call, int64_t number, struct sw_str name);
/* Queues a logged-in person's answer to a case. `data` holds the fields of a case.act event except
 * "by". Two answers with the same content and call->idempotency_key count once and get the same
 * outcome. Returns SW_STATUS_NOT_FOUND if the caller may not give this answer, and
 * SW_STATUS_CONFLICT for a second reminder on one day. */
enum sw_status sw_case_answer(struct sw_call *call, int64_t number, const struct sw_json *data);

/* The fields of a case.act event that the facts given with it affect. */
struct sw_answer_fields {
    struct sw_str act, reason, if_state;
};
/* Adds `facts`, such as "car=false,business=true", to the answer's reason, and limits the answer to
 * the asset check. "satisfaction=…" limits it to a recheck instead. Does nothing if `facts` is
 * empty. Returns SW_STATUS_INVALID for a bad value. */
enum sw_status sw_answer_facts_describe(struct sw_call *call, struct sw_str facts,
                                        struct sw_answer_fields *answer);
/* Queues the same facts for the register. Call it after queuing the answer; they are
 * recorded only if the case accepts that. */
void sw_answer_facts_submit(struct sw_call *call, int64_t number, struct sw_str facts);

#endif
