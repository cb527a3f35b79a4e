/* milestones.c - finds what happened to each case in each month (an alert, a finding, help and so
 * on), for the monthly report. */
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/report/milestones.h>
#include <shouwang/rules/steps.h>
#include <shouwang/store/cursor.h>
#include <stdlib.h>

struct case_progress {
    int64_t raised; /* position of the step that opened the case */
    int32_t month;  /* month of the case's latest step, as year * 12 + month with January as 0 */
    /* one bit for each enum sw_milestone_kind that the case has reached in `month` */
    unsigned int reached;
    bool is_cleared;
};

struct milestone_scan {
    const struct sw_zone *zone;
    void (*row)(void *ctx, const struct sw_milestone *m);
    void *ctx;
    struct sw_query *q;
    int32_t month;                       /* the month whose milestones name their rule */
    SW_ROWS(struct case_progress) cases; /* by case number */
    struct sw_arena step;                /* holds the parsed data of the current step */
};

#define BIT(kind) (1U << (kind))

static int32_t month_of(const struct milestone_scan *r, sw_time at)
{
    struct sw_civil day = sw_civil_of(sw_zone_day(r->zone, at));

    return day.year * 12 + day.month - 1;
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

/* Passes the milestones that a case reached in its current month to the callback, and clears them.
 */
static enum sw_code end_month(struct milestone_scan *r, int64_t number, struct sw_err *err)
{
    struct case_progress *c = &r->cases.at[number];
    struct sw_str rule = SW_STR("");
    enum sw_code rc = SW_OK;

    if (c->reached != 0 && c->month == r->month) {
        struct sw_store_cursor u = sw_query_scan(r->q, QUERY_STEP_DATA);

        sw_put_int(&u, c->raised);
        if (sw_cursor_next(&u))
            rule = sw_arena_str(&r->step, main_cause(causes_of(r, sw_get_str(&u))));
        rc = sw_cursor_end(&u, err);
    }
    for (enum sw_milestone_kind i = 0; i < SW_MILESTONE_KINDS; i++) {
        if ((c->reached & BIT(i)) != 0)
            r->row(r->ctx, &(struct sw_milestone){i, c->month, number, rule});
    }
    c->reached = 0;
    return rc;
}

static void take_step(struct case_progress *c, enum sw_step kind, struct sw_str data)
{
    enum sw_step_response response =
        kind < SW_STEP_KINDS ? sw_step_kinds[kind].says : RESPONSE_NONE;
    bool is_cleared = sw_str_has(data, "\"outcome\":\"cleared\"");

    if (kind == STEP_RAISED)
        c->reached |= BIT(SW_MILESTONE_ALERT);
    else if (kind == STEP_WITHDRAWN || kind == STEP_DISCARDED || kind == STEP_MERGED)
        c->reached &= ~BIT(SW_MILESTONE_ALERT);
    if (kind == STEP_MEASURE || kind == STEP_HELPED)
        c->reached |= BIT(SW_MILESTONE_HELPED);
    /* Only the last finding of a visit in each month counts. */
    if (response >= RESPONSE_CONFIRMED) {
        c->reached &= ~(BIT(SW_MILESTONE_TRUE) | BIT(SW_MILESTONE_NOT_TRUE));
        c->reached |=
            BIT(response == RESPONSE_CONFIRMED ? SW_MILESTONE_TRUE : SW_MILESTONE_NOT_TRUE);
    }
    if (is_cleared != c->is_cleared &&
        (kind == STEP_RELAPSED || sw_str_has(data, "\"outcome\":"))) {
        c->reached |= BIT(is_cleared ? SW_MILESTONE_CLEARED : SW_MILESTONE_RELAPSED);
        c->is_cleared = is_cleared;
    }
}

static enum sw_code read_steps(struct milestone_scan *r, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_STEP_OUTLINES);
    enum sw_code rc = SW_OK;

    while (rc == SW_OK && sw_cursor_next(&u)) {
        int64_t position = sw_get_int(&u);
        uint32_t number = (uint32_t)sw_get_int(&u);
        int32_t month = month_of(r, sw_get_int(&u));
        enum sw_step kind = sw_step_by_name(sw_get_str(&u));
        struct case_progress *c;

        while (r->cases.n <= number)
            *SW_ADD(r->cases) = (struct case_progress){0};
        c = &r->cases.at[number];
        if (month != c->month)
            rc = end_month(r, number, err);
        c->month = month;
        if (kind == STEP_RAISED)
            c->raised = position;
        take_step(c, kind, sw_get_str(&u));
    }
    return sw_cursor_finish(&u, rc, err);
}

static void take_missed(void *ctx, const struct sw_task_row *m)
{
    const struct milestone_scan *r = ctx;

    r->row(r->ctx,
           &(struct sw_milestone){SW_MILESTONE_MISSED, month_of(r, m->opened), 0, m->household});
}

enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone, int32_t month,
                                 void (*row)(void *ctx, const struct sw_milestone *m), void *ctx,
                                 struct sw_err *err)
{
    struct milestone_scan r = {.zone = zone, .row = row, .ctx = ctx, .q = q, .month = month};
    enum sw_code rc = sw_query_begin(q, err);

    if (rc != SW_OK)
        return rc;
    rc = read_steps(&r, err);
    for (uint32_t i = 0; rc == SW_OK && i < r.cases.n; i++)
        rc = end_month(&r, i, err);
    if (rc == SW_OK)
        rc = sw_query_all_missed(q, take_missed, &r, err);
    sw_query_end(q);
    sw_arena_free(&r.step);
    free(r.cases.at);
    return rc;
}
