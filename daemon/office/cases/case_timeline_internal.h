/* case_timeline_internal.h - a case's history for the people who work on it. Private to api/nouns/.
 */
#ifndef API_NOUNS_CASE_TIMELINE_INTERNAL_H
#define API_NOUNS_CASE_TIMELINE_INTERNAL_H

#include "api/call.h"

/* The result of `case show`, and its base, which adds the timeline to sw_case_work_type. */
extern const struct sw_result_type sw_case_page_type, sw_case_timeline_type;
/* Writes the fields of the timeline. The caller has checked that the case exists and may be seen.
 */
void sw_case_timeline_put(struct sw_call *call, int64_t number);
/* Returns a step's text for display. The choice of an informant is recorded as "ask NAME" before
 * any message exists, so it is shown as an intention. */
struct sw_str sw_step_shown_text(struct sw_call *call, const struct sw_step_row *step);

#endif
