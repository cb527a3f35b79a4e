/* county_fixture.h - an in-memory county for unit tests: one engine, its clock, and functions that
 * feed it inputs.
 *
 * Before including this file, a test defines `struct seen` to hold its own counts and observations.
 * It also defines observe(), which is called after every input. */
#ifndef TESTS_UNIT_COUNTY_FIXTURE_H
#define TESTS_UNIT_COUNTY_FIXTURE_H

#include "../lib/tap.h"
#include "ruleset_help.h"
#include "snapshot_help.h"
#include <shouwang/base/date.h>

struct county {
    struct sw_engine *e;
    struct sw_ruleset *rules; /* the active rules, owned by the engine */
    sw_time now;
    int64_t seq;
    /* The result of the newest input. */
    struct sw_effects fx;
    enum sw_verdict verdict;
    enum sw_refusal why;
    struct sw_err err;
    size_t restarts_differed; /* how often county_restart() changed the state */
    struct seen seen;
};

static void observe(struct county *c);

/* Returns the ruleset of these files. Prints the diagnostics and aborts if they do not compile. */
static inline struct sw_ruleset *must_build_rules(const struct rule_file *file, size_t n)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rules = build_rules(file, n, &diag);

    if (rules == NULL)
        sw_diag_print(&diag, stdout);
    SW_ASSERT(rules != NULL);
    sw_diag_free(&diag);
    return rules;
}

/* Starts an empty county. Takes over the caller's reference to `rules`. */
static inline void county_open(struct county *c, struct sw_ruleset *rules)
{
    *c = (struct county){.e = sw_engine_new((struct sw_hash_key){1, 2}, rules), .rules = rules};
}

/* Frees the county's engine and effects. */
static inline void county_close(struct county *c)
{
    sw_engine_free(c->e);
    sw_effects_free(&c->fx);
}

/* Replaces the engine by one that is loaded from its snapshot. */
static inline void county_restart(struct county *c)
{
    uint64_t digest = sw_engine_digest(c->e);
    struct sw_ruleset *rules = sw_ruleset_ref(c->rules);

    c->e = through_snapshot(c->e, rules, c->seq);
    sw_ruleset_free(rules);
    c->restarts_differed += sw_engine_digest(c->e) != digest;
}

/* Applies one input at the county's current time. */
static inline enum sw_verdict feed(struct county *c, enum sw_input_kind kind, struct sw_str body)
{
    struct sw_input in = {++c->seq, c->now, kind, body};

    sw_effects_reset(&c->fx);
    c->err = (struct sw_err){.code = SW_OK};
    c->verdict = sw_engine_apply(c->e, &in, &c->fx, &c->why, &c->err);
    observe(c);
    return c->verdict;
}

/* Activates other rules, as the log does. Takes over the caller's reference to them. */
static inline void change_rules(struct county *c, struct sw_ruleset *rules)
{
    SW_ASSERT(rules != NULL);
    c->rules = rules;
    sw_engine_set_rules(c->e, rules);
    feed(c, SW_IN_RULES, sw_str(sw_ruleset_digest(rules)));
}

/* Applies one event. `time` (RFC 3339) and `data` (the members, without braces) may be NULL. `more`
 * holds further attributes, each with a leading comma; the id is generated unless it is among them.
 */
static inline enum sw_verdict feed_event(struct county *c, const char *time, const char *type,
                                         const char *subject, const char *data, const char *more)
{
    struct sw_buf text = {0};

    sw_buf_printf(&text,
                  "{\"specversion\":\"1.0\",\"source\":\"t\",\"type\":\"%s\",\"subject\":\"%s\"%s",
                  type, subject, more);
    if (strstr(more, "\"id\"") == NULL)
        sw_buf_printf(&text, ",\"id\":\"e%lld\"", (long long)c->seq);
    if (time != NULL)
        sw_buf_printf(&text, ",\"time\":\"%s\"", time);
    if (data != NULL)
        sw_buf_printf(&text, ",\"data\":{%s}", data);
    sw_buf_cstr(&text, "}");
    feed(c, SW_IN_EVENT, sw_buf_view(&text));
    sw_buf_free(&text);
    return c->verdict;
}

/* Applies one event that happens at the county's current time. */
static inline enum sw_verdict feed_event_now(struct county *c, const char *type,
                                             const char *subject, const char *data,
                                             const char *more)
{
    char time[SW_RFC3339_SIZE];

    return feed_event(c, sw_rfc3339_format(c->now, 28800, time), type, subject, data, more);
}

/* Advances the clock to `when`, with a tick at every moment at which work is due. */
static inline void pass_to(struct county *c, sw_time when)
{
    char text[SW_RFC3339_SIZE];
    sw_time next;

    while ((next = sw_engine_day(c->e) == SW_DAY_NEVER ? when : sw_engine_next(c->e)) <= when) {
        c->now = next > c->now ? next : c->now;
        feed(c, SW_IN_TICK, sw_engine_tick(c->e, next, text));
    }
    c->now = when;
}

/* Advances the clock to noon of `day`, with a tick at noon of every day on which work is due. */
static inline void pass_to_day(struct county *c, sw_day day)
{
    char text[SW_DATE_SIZE];

    while (sw_engine_day(c->e) != day || sw_engine_due(c->e) <= day) {
        sw_day reached = sw_engine_day(c->e);
        sw_day next = sw_engine_due(c->e) < day ? sw_engine_due(c->e) : day;

        if (reached != SW_DAY_NEVER && next < reached)
            next = reached;
        c->now = sw_zone_midnight(sw_ruleset_schema(c->rules)->zone, next) + 43200 * SW_SECOND;
        feed(c, SW_IN_TICK, sw_str(sw_date_format(next, text)));
    }
}

/* Like pass_to_day(), for a date such as "2024-01-10". */
static inline void pass_to_date(struct county *c, const char *date)
{
    sw_day day = 0;

    SW_ASSERT(sw_date_parse(sw_str(date), &day));
    pass_to_day(c, day);
}

#endif
