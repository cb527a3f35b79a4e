/* alerting.h - what the operations on status, messages and gateways share. Private to api/nouns/.
 */
#ifndef API_NOUNS_ALERTING_H
#define API_NOUNS_ALERTING_H

#include <shouwang/api/call.h>
#include <shouwang/api/daemon.h>

/* ---- gateway.c ---------------------------------------------------------------------------- */

enum { SW_GATEWAY_COLUMNS = 9 };
extern const struct sw_column sw_gateway_columns[SW_GATEWAY_COLUMNS];

/* Returns the gateway that the argument "gateway" names, or NULL after recording the error. */
const struct sw_gateway *sw_call_gateway(struct sw_call *call, const struct sw_gateways *all);
/* Writes one object per gateway queue, with its counts and state, into the open array. If `page`
 * is not NULL, only the rows on that call's page are written. */
void sw_gateway_rows_put(const struct sw_api *api, struct sw_call *page, struct sw_jw *w);
/* Handles `gateway list` and similar lists: writes one row per gateway with its message counts and
 * its state, such as working or paused. */
enum sw_status sw_call_gateway_rows(struct sw_call *call);
/* Appends a gateway's state in words: working, paused, down or not configured. `row` is an object
 * that sw_gateway_rows_put() wrote. */
void sw_gateway_format_state(const struct sw_json *row, struct sw_buf *out);

/* ---- status_text.c ------------------------------------------------------------------------ */

/* Handles `status` in the CLI. It asks the daemon for the status document, and adds to the text
 * what only the database knows. If the daemon is down, the exit code is 1. */
enum sw_status sw_call_status(struct sw_call *call);

#endif
