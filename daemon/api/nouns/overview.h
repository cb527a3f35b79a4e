/* overview.h - the handlers of the operations in overview.c. Private to api/nouns/. */
#ifndef API_NOUNS_OVERVIEW_H
#define API_NOUNS_OVERVIEW_H

#include <shouwang/api/call.h>

/* Handles `status` in the CLI. It asks the daemon for the status document, and adds to the text
 * what only the database knows. If the daemon is down, the exit code is 1. */
enum sw_status sw_call_status(struct sw_call *call);
/* Handles `explain`: writes how each rule evaluates for one subject, as the JSON of
 * sw_engine_explain(). Runs only in the daemon. */
enum sw_status sw_call_explain(struct sw_call *call);
/* Handles `why`: writes the history of a case, message, household or area as a page or as JSON. */
enum sw_status sw_call_why(struct sw_call *call);
extern const struct sw_result_type sw_why_type;

#endif
