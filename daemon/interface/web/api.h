/* api.h - what the daemon serves over HTTP besides the web pages: the API operations, health
 * checks, metrics, and the gateways' callbacks with delivery reports and replies.
 *
 * Layer: web. */
#ifndef WEB_API_H
#define WEB_API_H

#include "api/call.h"
#include "api/daemon.h"
#include "interface/web/httpd.h"

struct sw_api_state;

/* Adds the routes to the server on the control socket, and to `open`, the server on the monitoring
 * port, which may be NULL. Both servers answer:
 *   GET  /-/healthy, /-/ready   200, or 503 and the reason
 *   GET  /api/v1/status         the status document, which has totals only
 *   GET  /metrics               for Prometheus; as OpenMetrics if the client accepts that
 *   any  /in/…                  delivery reports and replies, as the gateways' profiles define them
 *   /api/v1/NOUN/VERB           the API operations; the monitoring port requires an API token
 * The control socket also answers:
 *   POST /-/reload              `rules reload`, with the result as plain text
 * Free the result with sw_api_free(). */
struct sw_api_state *sw_api_install(struct sw_httpd *control, struct sw_httpd *open,
                                    struct sw_api *api);
/* Adds the route to the server on the socket of `feed read`. It is `upload send` for a read of a
 * subscription; nothing else can be read or done there. */
void sw_api_install_reader(struct sw_httpd *reader, struct sw_api *api);
/* Adds a standby's routes to the server on the monitoring port: /metrics, which reads *warm_pos
 * (see sw_stand_by()), and 503 for every other path, so that no proxy sends it work. */
void sw_api_install_standby(struct sw_httpd *open, int64_t *warm_pos);
/* Frees the state of the HTTP routes that sw_api_install() added. Call it after the service and the
 * HTTP servers are closed. Accepts NULL. */
void sw_api_free(struct sw_api_state *s);

/* Creates the call that a request under /api/v1 asks for, with `x` as its client. Set its caller
 * and arguments, and pass it to sw_call_run(). Returns NULL after answering a request whose path or
 * method is wrong. */
struct sw_call *sw_http_call_new(struct sw_api *api, struct sw_exchange *x,
                                 const struct sw_http_incoming *in);
/* Adds the arguments in a request's body and query string to the call, or fails it. Parsing is
 * costly, so authenticate the caller first. */
enum sw_status sw_http_read_args(struct sw_call *call, const struct sw_http_incoming *in);

/* Authenticates an API call by the request's bearer token, reads its arguments, and checks that the
 * token allows it. Adds the response header WWW-Authenticate if the token is rejected. */
enum sw_status sw_http_admit_token(struct sw_call *call, struct sw_exchange *x,
                                   const struct sw_http_incoming *in);

#endif
