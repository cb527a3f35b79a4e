/* overview_internal.h - the handlers of the operations in overview.c. Private to api/nouns/. */
#ifndef API_NOUNS_OVERVIEW_INTERNAL_H
#define API_NOUNS_OVERVIEW_INTERNAL_H

#include "api/call.h"

/* Handles `explain`: writes how each rule evaluates for one subject, as the JSON of
 * sw_engine_explain(). Runs only in the daemon. */
enum sw_status sw_call_explain(struct sw_call *call);
/* Handles `why`: writes the history of a case, message, household or area as a page or as JSON. */
enum sw_status sw_call_why(struct sw_call *call);
extern const struct sw_result_type sw_why_type;

#endif
