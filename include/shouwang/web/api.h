/* api.h - what the daemon serves over HTTP: health, status, metrics, reload, and the gateways' way
 * back (receipts and replies).
 * Layer: web. */
#ifndef SHOUWANG_WEB_API_H
#define SHOUWANG_WEB_API_H

#include <shouwang/api/call.h>
#include <shouwang/api/daemon.h>
#include <shouwang/web/httpd.h>

struct sw_api_state;

/* Answered by both servers:
 *   GET  /-/healthy /-/ready          200, or 503 and why
 *   GET  /api/v1/status               JSON, counts only
 *   GET  /metrics                     for Prometheus; OpenMetrics when asked for
 *   *    /in/…                        receipts and replies, by the gateways' profiles
 * By `control` alone:
 *   POST /-/reload?by=WHO&reason=WHY&release=1   200, or 422 and the findings
 *   POST /-/clock                     somebody says that it is right: 200; 409: it is behind
 *   POST /-/release?until=TIME        after a restore: messages go out again, those made later than
 *                                     TIME; 400
 *   GET  each list of engine/lists.h  JSON
 *   GET  /api/v1/areas?code=BEGINNING JSON: the other codes that the same places had or have
 *   GET  /api/v1/gateways             JSON: what to write into the gateways' own configuration
 *   GET  /api/v1/silences/preview?…   JSON: whom a silence would hush
 * `open` may be NULL. */
struct sw_api_state *sw_api_install(struct sw_httpd *control, struct sw_httpd *open,
                                    struct sw_api *api);
void sw_api_free(struct sw_api_state *s);

/* Sends a finished call as JSON, CSV or text, or as a problem. It is a call's `respond` function
 * for a client that is a struct sw_exchange. */
void sw_http_call_respond(void *exchange, struct sw_call *call);
/* Creates the call that a request under /api/v1 asks for, with `x` as its client. Set its caller
 * and pass it to sw_call_run(). Returns NULL after answering a request that is malformed. */
struct sw_call *sw_http_call_new(struct sw_api *api, struct sw_exchange *x,
                                 const struct sw_http_incoming *in);

#endif
