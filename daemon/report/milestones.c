/* milestones.c - finds what happened to each case in each month (an alert, a finding, help and so
 * on), for the monthly report. */
#include "scan.h"
#include <shouwang/report/milestones.h>
#include <stdlib.h>

struct case_progress {
    struct sw_str household, area, rule;
    int32_t month; /* month of the case's latest step, as year * 12 + month with January as 0 */
    /* one bit for each enum sw_milestone_kind that the case has reached in `month` */
    unsigned int reached;
    bool is_cleared;
};

struct milestone_scan {
    const struct sw_zone *zone;
    void (*row)(void *ctx, const struct sw_milestone *m);
    void *ctx;
    struct sw_arena texts; /* holds the strings of every case_progress */
    struct sw_arena step;  /* holds the parsed data of the current step */
};

#define BIT(kind) (1U << (kind))

static int32_t month_of(const struct milestone_scan *r, sw_time at)
{
    struct sw_civil day = sw_civil_of(sw_zone_day(r->zone, at));

    return day.year * 12 + day.month - 1;
}

/* Passes each milestone (alert, finding, help and so on) that the case reached in its current month
 * to the row callback, and clears them. */
static void end_month(void *ctx, void *state, int64_t number)
{
    const struct milestone_scan *r = ctx;
    struct case_progress *c = state;

    (void)number;
    for (enum sw_milestone_kind i = 0; i < SW_MILESTONE_KINDS; i++) {
        if ((c->reached & BIT(i)) != 0)
            r->row(r->ctx, &(struct sw_milestone){i, c->month, c->household, c->area, c->rule});
    }
    c->reached = 0;
}

static const struct sw_json *parse(struct milestone_scan *r, struct sw_str text)
{
    struct sw_json *value;

    sw_arena_reset(&r->step);
    return sw_json_parse(&r->step, text, &value, NULL) == SW_OK ? value : NULL;
}

/* Returns the array "causes" of a step's data, or NULL. Parses only that array if it is followed by
 * "legends", as it is in all but old or redacted steps. */
static const struct sw_json *causes_of(struct milestone_scan *r, struct sw_str data)
{
    const struct sw_str before = SW_STR("\"causes\":");
    const struct sw_str after = SW_STR(",\"legends\":");
    const char *from = memmem(data.p, data.n, before.p, before.n);
    const char *to = memmem(data.p, data.n, after.p, after.n);
    const struct sw_json *causes = NULL;

    if (from != NULL && to != NULL && from + before.n < to)
        causes = parse(r, (struct sw_str){from + before.n, (size_t)(to - from) - before.n});
    return causes != NULL ? causes : sw_json_get(parse(r, data), "causes");
}

/* Returns the name of the rule with the most points among a step's causes, which may be NULL. */
static struct sw_str main_cause(const struct sw_json *causes)
{
    struct sw_str rule = {NULL, 0};
    double most = -1;

    for (const struct sw_json *v = causes == NULL ? NULL : causes->first; v != NULL; v = v->next) {
        double points = strtod(sw_json_word(v, "points").p, NULL);

        if (points <= most)
            continue;
        most = points;
        rule = sw_json_text(v, "rule");
    }
    return rule;
}

static void take_step(void *ctx, void *state, const struct sw_scanned_step *s)
{
    struct milestone_scan *r = ctx;
    struct case_progress *c = state;
    /* The outcome matters only if it is or was "cleared", so most data need no parsing. */
    const struct sw_json *data =
        c->is_cleared ||
                (s->kind != STEP_RAISED && sw_str_has(s->row->data, "\"outcome\":\"cleared\""))
            ? parse(r, s->row->data)
            : NULL;
    bool is_cleared = sw_str_is(sw_json_text(data, "outcome"), "cleared");
    int32_t month = month_of(r, s->row->at);

    if (month != c->month)
        end_month(r, c, s->row->number);
    c->month = month;
    if (s->kind == STEP_RAISED)
        c->reached |= BIT(SW_MILESTONE_ALERT);
    else if (s->kind == STEP_WITHDRAWN || s->kind == STEP_DISCARDED || s->kind == STEP_MERGED)
        c->reached &= ~BIT(SW_MILESTONE_ALERT);
    if (s->kind == STEP_MEASURE || s->kind == STEP_HELPED)
        c->reached |= BIT(SW_MILESTONE_HELPED);
    /* Only the last finding of a visit in each month counts. */
    if (s->response >= RESPONSE_CONFIRMED) {
        c->reached &= ~(BIT(SW_MILESTONE_TRUE) | BIT(SW_MILESTONE_NOT_TRUE));
        c->reached |=
            BIT(s->response == RESPONSE_CONFIRMED ? SW_MILESTONE_TRUE : SW_MILESTONE_NOT_TRUE);
    }
    if (sw_json_get(data, "outcome") != NULL && is_cleared != c->is_cleared) {
        c->reached |= BIT(is_cleared ? SW_MILESTONE_CLEARED : SW_MILESTONE_RELAPSED);
        c->is_cleared = is_cleared;
    }
    if (s->row->data.n > 0 && s->kind == STEP_RAISED)
        c->rule = sw_arena_str(&r->texts, main_cause(causes_of(r, s->row->data)));
}

static bool take_case(void *ctx, void *state, const struct sw_case_row *row)
{
    struct milestone_scan *r = ctx;
    struct case_progress *c = state;

    c->household = sw_arena_str(&r->texts, row->household);
    c->area = sw_arena_str(&r->texts, row->area);
    return row->household.n > 0;
}

static void take_missed(void *ctx, const struct sw_task_row *m)
{
    const struct milestone_scan *r = ctx;

    r->row(r->ctx, &(struct sw_milestone){SW_MILESTONE_MISSED, month_of(r, m->opened), m->household,
                                          .area = m->area});
}

enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 void (*row)(void *ctx, const struct sw_milestone *m), void *ctx,
                                 struct sw_err *err)
{
    struct milestone_scan r = {.zone = zone, .row = row, .ctx = ctx};
    const struct sw_scan scan = {&r,
                                 sizeof(struct case_progress),
                                 .on_case = take_case,
                                 take_step,
                                 end_month,
                                 take_missed,
                                 .is_outline = true};
    enum sw_code rc = sw_scan_cases(q, &scan, err);

    sw_arena_free(&r.step);
    sw_arena_free(&r.texts);
    return rc;
}
