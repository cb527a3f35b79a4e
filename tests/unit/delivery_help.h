/* delivery_help.h - helpers for the delivery and web tests: gateways built from text, an event loop
 * with a time limit, and a function that sends a request. */
#ifndef TESTS_UNIT_DELIVERY_HELP_H
#define TESTS_UNIT_DELIVERY_HELP_H

#include "../lib/gateway_request.h"
#include "../lib/tap.h"
#include "interface/web/httpd.h"
#include "service/delivery/gateway.h"
#include <ev.h>
#include <sys/stat.h>
#include <unistd.h>

/* A temporary folder for profile files and secrets. */
static char help_folder[64];

/* Creates the temporary folder. */
static inline void help_begin(void)
{
    snprintf(help_folder, sizeof(help_folder), "/tmp/shouwang-test-XXXXXX");
    if (mkdtemp(help_folder) == NULL)
        abort();
}

/* Writes a file with the given mode into the temporary folder. */
static inline void help_write(const char *name, const char *text, mode_t mode)
{
    char path[160];
    FILE *f;

    snprintf(path, sizeof(path), "%s/%s", help_folder, name);
    unlink(path);
    f = fopen(path, "w");
    if (f == NULL || fputs(text, f) < 0 || fclose(f) != 0 || chmod(path, mode) != 0)
        abort();
}

/* Removes a file from the temporary folder. */
static inline void help_remove(const char *name)
{
    char path[160];

    snprintf(path, sizeof(path), "%s/%s", help_folder, name);
    unlink(path);
}

/* Removes the temporary folder, which should be empty. */
static inline void help_end(void)
{
    if (rmdir(help_folder) != 0)
        note("left behind: %s", help_folder);
}

/* Builds gateways from configuration text. Diagnostics are appended to `out` unless it is NULL. */
static inline struct sw_gateways *help_gateways(const char *config, const char *profiles,
                                                struct sw_buf *out)
{
    struct sw_arena arena = {0};
    struct sw_diag diag = {0};
    struct sw_yaml *y = sw_yaml_parse(&arena, SW_STR("shouwang.yaml"), sw_str(config), &diag);
    struct sw_gateways *g = y == NULL ? NULL : sw_gateways_load(y, profiles, &diag);

    if (out != NULL)
        sw_diag_format(&diag, out);
    else
        sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return g;
}

/* Builds the HTTP request that sends one message through a gateway. */
static inline enum sw_code help_request(const struct sw_gateway *gw, const struct sw_message_row *m,
                                        struct sw_attempt attempt, struct sw_arena *arena,
                                        struct sw_http_request *out, struct sw_err *err)
{
    attempt.m = &m;
    attempt.n = 1;
    return gateway_request(gw, &attempt, arena, out, err);
}

/* Classifies a gateway's response to one message. */
static inline struct sw_outcome help_classify(const struct sw_gateway *gw,
                                              const struct sw_http_result *r,
                                              struct sw_arena *arena)
{
    const struct sw_message_row *m = &(struct sw_message_row){.to = SW_STR("13800138000")};
    struct sw_outcome o;

    sw_gateway_classify(gw, &(struct sw_attempt){&m, .n = 1}, r, arena, &o);
    return o;
}

/* Timer callback that interrupts the loop, so that help_run() can check its time limit. */
static inline void help_tired(struct ev_loop *loop, ev_timer *w, int events)
{
    (void)w;
    (void)events;
    ev_break(loop, EVBREAK_ONE);
}

/* Runs the loop until *done is true or `seconds` have passed. Returns *done. */
static inline bool help_run(struct ev_loop *loop, const bool *done, double seconds)
{
    double until = ev_time() + seconds;

    while (!*done && ev_time() < until) {
        ev_timer tired;

        ev_timer_init(&tired, help_tired, 0.02, 0.);
        ev_timer_start(loop, &tired);
        ev_run(loop, EVRUN_ONCE);
        ev_timer_stop(loop, &tired);
    }
    return *done;
}

/* Runs the loop for `seconds`. */
static inline void help_rest(struct ev_loop *loop, double seconds)
{
    bool never = false;

    help_run(loop, &never, seconds);
}

/* One request and its result. */
struct help_reply {
    bool done;
    struct sw_http_result result;
    char body[1024], error[256], retry_after[32], content_type[128];
};

/* HTTP callback that copies the result into the struct help_reply in `ctx`. */
static inline void help_done(void *ctx, const struct sw_http_result *r)
{
    struct help_reply *reply = ctx;

    reply->result = *r;
    snprintf(reply->body, sizeof(reply->body), "%.*s", SW_STR_ARG(r->body));
    snprintf(reply->retry_after, sizeof(reply->retry_after), "%.*s", SW_STR_ARG(r->retry_after));
    snprintf(reply->content_type, sizeof(reply->content_type), "%.*s", SW_STR_ARG(r->content_type));
    snprintf(reply->error, sizeof(reply->error), "%s", r->error == NULL ? "" : r->error);
    reply->done = true;
}

/* Sends a request and runs the loop until its result arrives. */
static inline struct help_reply help_fetch(struct ev_loop *loop, struct sw_http *http,
                                           const struct sw_http_request *r)
{
    struct help_reply reply = {0};

    sw_http_send(http, r, help_done, &reply);
    if (!help_run(loop, &reply.done, TAP_PATIENCE))
        abort(); /* the pending request would later write to `reply` */
    return reply;
}

#endif
