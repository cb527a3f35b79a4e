/* service_help.h - runs a service on its own: rules, hooks that send no
 * messages, and a clock that advances one second per input. */
#ifndef TESTS_SERVICE_HELP_H
#define TESTS_SERVICE_HELP_H

#include "service/loop/reload/rulecheck.h"
#include "service/loop/service.h"
#include <shouwang/base/json.h>
#include <stdio.h>
#include <stdlib.h>

/* Prints and frees the diagnostics of a compilation, and ends the test if it gave no rules. */
static inline struct sw_ruleset *rules_or_exit(struct sw_ruleset *rs, struct sw_diag *diag)
{
    sw_diag_print(diag, stdout);
    sw_diag_free(diag);
    if (rs == NULL)
        exit(2);
    return rs;
}

static inline struct sw_ruleset *shipped_rules(void)
{
    struct sw_diag diag = {0};

    return rules_or_exit(sw_rules_compile("rules", &diag), &diag);
}

/* Returns the shipped rules together with a county's own file, local.yaml, that has this text. */
static inline struct sw_ruleset *shipped_rules_with(const char *local)
{
    struct sw_bundle *shipped = sw_bundle_load("rules", NULL);
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;

    SW_ASSERT(shipped != NULL);
    sw_jw_object(&w);
    for (size_t i = 0; i < shipped->n; i++) {
        sw_jw_key_str(&w, shipped->file[i].name);
        sw_jw_str(&w, shipped->file[i].text);
    }
    sw_jw_member(&w, "local.yaml", sw_str(local));
    sw_jw_end(&w);
    rs = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(&packed), NULL), "", &diag);
    sw_bundle_free(shipped);
    sw_buf_free(&packed);
    return rules_or_exit(rs, &diag);
}

/* Hook that leases no message. */
static inline bool claim_none(void *ctx, const struct sw_message_row *m,
                              struct sw_outbox_change *lease)
{
    (void)ctx;
    (void)m;
    (void)lease;
    return false;
}

/* Hook that ignores a committed message. */
static inline void keep_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    (void)ctx;
    (void)m;
    (void)claimed;
}

/* Hook that ignores a committed outbox change. */
static inline void keep_change(void *ctx, uint64_t token)
{
    (void)ctx;
    (void)token;
}

/* Opens a service without an event loop and lets it catch up with the clock. */
static inline struct sw_service *open_service_with(const struct sw_service_conf *conf)
{
    struct sw_service *p = NULL;
    struct sw_err err;

    if (sw_service_open(&p, conf, &err) != SW_OK) {
        printf("Bail out! %s\n", err.text);
        exit(2);
    }
    while (sw_service_pass_time(p)) {}
    return p;
}

/* Prints a TAP "Bail out!" and ends the test. */
static inline void bail_out(void *ctx, const char *why)
{
    (void)ctx;
    printf("Bail out! %s\n", why);
    exit(1);
}

static sw_time clock_now = INT64_C(1700014400) * SW_SECOND;

/* Hook that returns the test's clock. */
static inline sw_time read_test_clock(void *ctx)
{
    (void)ctx;
    return clock_now;
}

/* Offers an input repeatedly, and returns false if the service is at capacity. A service with
 * an event loop also turns an input away when overdue work has used up its time slice. */
static inline bool push_patiently(struct sw_service *p, const struct sw_offer *o)
{
    enum { TRIES = 100 }; /* each does at least one step of that work */

    for (int i = 0; i < TRIES; i++) {
        if (sw_service_push(p, o))
            return true;
    }
    return false;
}

/* Submits one input. Ends the test if the service does not take it. */
static inline void push(struct sw_service *p, enum sw_input_kind kind, const char *body)
{
    struct sw_offer o = {.kind = kind, .body = sw_str(body)};

    clock_now += SW_SECOND;
    if (!push_patiently(p, &o))
        bail_out(NULL, body);
}

/* Submits an event with a fresh id. */
static inline void push_event(struct sw_service *p, const char *type, const char *subject,
                              const char *data)
{
    static unsigned int serial;
    char body[600];

    snprintf(body, sizeof(body),
             "{\"specversion\":\"1.0\",\"id\":\"e%u\",\"source\":\"test\",\"type\":\"%s\","
             "\"subject\":\"%s\",\"data\":%s}",
             ++serial, type, subject, data);
    push(p, SW_IN_EVENT, body);
}

#endif
