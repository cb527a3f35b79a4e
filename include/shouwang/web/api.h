/* api.h - what the daemon serves over HTTP: health, status, metrics, reload, and the gateways' way
 * back (receipts and replies).
 * Layer: web. */
#ifndef SHOUWANG_WEB_API_H
#define SHOUWANG_WEB_API_H

#include <shouwang/delivery/outbox.h>
#include <shouwang/intake/endpoints.h>
#include <shouwang/service/service.h>
#include <shouwang/web/httpd.h>

/* Everything is the caller's and must outlive the server; router, sub may be NULL. */
struct sw_api {
    struct sw_service *service;
    struct sw_outbox *outbox;
    const struct sw_gateways *gateways;
    struct ev_loop *loop;
    const struct sw_router *router, *secure;
    struct sw_credentials *credentials;
    struct sw_sub *const *subs;
    size_t n_subs;
    const char *database, *snapshot; /* paths */
    sw_time started;
    /* Load the rule files anew, and answer when it is decided. */
    void (*reload)(void *ctx, struct sw_exchange *x, struct sw_str query);
    void *ctx;
    bool last_reload_good;
    sw_time last_reload;
    struct sw_str
        held; /* why the newest files wait for somebody to release them; empty: they do not */
};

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
 *   POST /-/rejected?numbers=1,2&drop=WHO: WHY   refused inputs are dropped or, without `drop`,
 *                                     offered again. JSON: the first `done` of them were got to;
 *                                     so many `ended`, were `refused` again, are `unfit` for it
 *   GET  /api/v1/explain?household=ID&at=DATE&rule=NAME   JSON; 400, 404 and why
 *   GET  each list of engine/lists.h  JSON
 *   GET  /api/v1/mismatches?person=ID JSON: who that is, or 404
 *   GET  /api/v1/areas?code=BEGINNING JSON: the other codes that the same places had or have
 *   GET  /api/v1/gaps                 JSON: each sw_gaps_row
 *   POST /-/gaps?publisher=NAME       what is missing of it counts as lost; 404
 *   GET  /api/v1/gateways             JSON: what to write into the gateways' own configuration
 *   GET  /api/v1/silences/preview?…   JSON: whom a silence would hush
 * `open` may be NULL. */
struct sw_api_state *sw_api_install(struct sw_httpd *control, struct sw_httpd *open,
                                    struct sw_api *api);
void sw_api_free(struct sw_api_state *s);

/* The status document, also for tests. */
void sw_api_status(const struct sw_api *api, sw_time now, struct sw_buf *out);

#endif
