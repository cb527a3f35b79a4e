/* courses.c - follows each case through its steps, and notes in which figures it counts.
 *
 * Findings are taken from the kinds of step and the case's outcome, and not from its state, so a
 * county can change the states of cases.yaml freely. The large data of an alert is not read. */
#include "office/courses/courses.h"
#include "base/text/scan.h"
#include "core/engine/cases/step_texts.h"
#include "service/store/cursor.h"
#include <stdio.h>
#include <stdlib.h>

#define FINDINGS (SW_FIGURE_BIT(TRUE) | SW_FIGURE_BIT(NOT_TRUE) | SW_FIGURE_BIT(WRONG_RECORD))

/* A row of QUERY_STEP_OUTLINES. */
struct outline {
    int64_t position;
    uint32_t number;
    sw_time at;
    sw_day day;
    int32_t month;
    enum sw_step kind;
    struct sw_str outcome; /* of the case after the step; empty if the step does not say */
    uint32_t denial;       /* the finding with which the step denies a new alert, or 0 */
    bool is_alert;
};

/* A case's alerts within a period. */
struct alerts {
    uint32_t raised, upheld; /* the second leaves out those that were withdrawn */
    bool is_checked;         /* a finding has followed one of them */
};

/* A case's way from its first alert of the twelve months. */
struct funnel {
    struct alerts alerts;
    sw_day began;
    uint16_t days_to_help;
    uint8_t finding; /* the last visit's result: one bit of FINDINGS, or 0 */
    bool is_helped, had_need_cleared;
};

struct follower {
    uint32_t first_month, last_month; /* indexes in sw_courses.months, or SW_NONE */
    uint32_t alert;                   /* the latest in sw_courses.alerts, or SW_NONE */
    struct alerts in_month;
    struct funnel funnel;
    uint8_t outcome;    /* the bit of FINDINGS that the case's outcome last stood for, or 0 */
    bool has_open_news; /* the latest alert is not the case's first, and has no finding yet */
    bool has_steps, is_cleared, was_in_need;
};

struct reader {
    const struct sw_zone *zone;
    int32_t last;
    sw_time first_message;          /* SW_TIME_NEVER if the county has sent none */
    SW_ROWS(struct follower) cases; /* by case number */
    struct sw_courses *out;
};

/* ---- months ------------------------------------------------------------------------------- */

int32_t sw_month_of(sw_day day)
{
    struct sw_civil date = sw_civil_of(day);

    return date.year * SW_MONTHS + date.month - 1;
}

sw_day sw_month_start(int32_t month)
{
    return sw_day_of(month / SW_MONTHS, month % SW_MONTHS + 1, 1);
}

/* Returns the case's record of the step's month, which is added if necessary. */
static struct sw_case_month *month_of(struct reader *r, struct follower *c, const struct outline *s)
{
    struct sw_courses *all = r->out;

    if (c->last_month != SW_NONE && all->months.at[c->last_month].month >= s->month)
        return &all->months.at[c->last_month];
    if (c->last_month == SW_NONE)
        c->first_month = all->months.n;
    else
        all->months.at[c->last_month].next = all->months.n;
    c->last_month = all->months.n;
    c->in_month = (struct alerts){0};
    *SW_ADD(all->months) = (struct sw_case_month){s->number, s->month, 0, c->alert, SW_NONE};
    return &all->months.at[c->last_month];
}

/* ---- what a step says --------------------------------------------------------------------- */

struct sw_str sw_step_member(struct sw_str data, const char *key)
{
    struct sw_str value = SW_STR("");
    struct sw_str before;
    char opening[32];

    snprintf(opening, sizeof(opening), "\"%s\":\"", key);
    if (data.n > 0 && sw_str_cut(&data, opening, &before))
        sw_str_split(&data, '"', &value);
    return value;
}

/* Returns the bit of FINDINGS for an outcome, or 0 if it is not the result of a visit. */
static uint32_t finding_of(struct sw_str outcome)
{
    return sw_str_is(outcome, "needs_help") || sw_str_is(outcome, "helped") ? SW_FIGURE_BIT(TRUE)
           : sw_str_is(outcome, "not_true")     ? SW_FIGURE_BIT(NOT_TRUE)
           : sw_str_is(outcome, "wrong_record") ? SW_FIGURE_BIT(WRONG_RECORD)
                                                : 0;
}

static struct outline read_outline(const struct reader *r, struct sw_store_cursor *u)
{
    struct outline s = {.position = sw_get_int(u)};
    struct sw_str data;
    struct sw_str denial;
    bool is_unsent;

    s.number = (uint32_t)sw_get_int(u);
    s.at = sw_get_int(u);
    s.day = sw_zone_day(r->zone, s.at);
    s.month = sw_month_of(s.day);
    s.kind = sw_step_by_name(sw_get_str(u));
    data = sw_get_str(u);
    s.outcome = sw_step_member(data, "outcome");
    denial = sw_step_alert_denial(s.kind, sw_get_str(u));
    if (s.kind == STEP_ACKNOWLEDGED)
        s.denial = finding_of(sw_step_member(data, "finding"));
    if (s.denial == 0)
        s.denial = finding_of(denial);
    is_unsent = sw_get_int(u) != 0;
    s.is_alert = (s.kind == STEP_RAISED || s.kind == STEP_RISEN || s.kind == STEP_CAUSE) &&
                 !(is_unsent && sw_step_says_known(sw_get_str(u)));
    return s;
}

/* ---- alerts ------------------------------------------------------------------------------- */

static bool alerts_count(const struct alerts *a)
{
    return a->upheld > 0 || a->is_checked;
}

static void add_alert(struct alerts *a)
{
    a->raised++;
    a->upheld++;
}

static void take_alert(struct reader *r, struct follower *c, const struct outline *s)
{
    c->has_open_news = c->has_steps && s->kind != STEP_RAISED;
    *SW_ADD(r->out->alerts) = (struct sw_alert_step){s->position, s->month, c->alert};
    c->alert = r->out->alerts.n - 1;
    add_alert(&c->in_month);
    if (s->month <= r->last - SW_MONTHS)
        return;
    if (!alerts_count(&c->funnel.alerts))
        c->funnel = (struct funnel){.began = s->day};
    add_alert(&c->funnel.alerts);
}

/* Withdraws all alerts of a case that ends without grounds. A retraction that leaves the case open
 * withdraws only a later alert: the first one stands until people end the case. */
static void take_withdrawal(const struct reader *r, struct follower *c, const struct outline *s)
{
    if (sw_str_is(s->outcome, "withdrawn") || s->kind == STEP_MERGED ||
        (s->kind == STEP_CLOSED && s->at < r->first_message)) {
        c->in_month.upheld = c->funnel.alerts.upheld = 0;
    } else if (s->kind == STEP_WITHDRAWN && c->has_open_news) {
        c->in_month.upheld -= c->in_month.upheld > 0;
        c->funnel.alerts.upheld -= c->funnel.alerts.upheld > 0;
        c->has_open_news = false;
    }
}

/* ---- findings and help -------------------------------------------------------------------- */

/* Returns the finding on the whole case that a step brings, or 0. A visit that finds need again
 * leaves the outcome as it is. One that contradicts "no risk" counts only with the ruling. */
static uint32_t take_outcome(struct follower *c, const struct outline *s)
{
    const uint32_t stated = finding_of(s->outcome);
    const bool is_new = stated != 0 && stated != c->outcome;
    const bool finds_need = s->kind == STEP_NEEDS_HELP || s->kind == STEP_HELPED;

    if (s->outcome.n > 0)
        c->outcome = (uint8_t)stated;
    if (is_new)
        return stated;
    if (!finds_need || (stated & ~SW_FIGURE_BIT(TRUE)) != 0)
        return 0;
    c->outcome = SW_FIGURE_BIT(TRUE);
    return SW_FIGURE_BIT(TRUE);
}

/* Adds a step's finding to the month's figures. It replaces the earlier ones, unless it only denies
 * a new alert: that says nothing about the need that was found before. */
static void take_finding(struct follower *c, const struct outline *s, uint32_t *figures)
{
    const uint32_t finding = take_outcome(c, s);

    if (c->is_cleared && (finding == SW_FIGURE_BIT(TRUE) || s->kind == STEP_RELAPSED)) {
        c->is_cleared = false;
        *figures |= SW_FIGURE_BIT(RELAPSED);
    } else if (!c->is_cleared && sw_str_is(s->outcome, "cleared")) {
        c->is_cleared = true;
        c->funnel.had_need_cleared |= c->funnel.finding == SW_FIGURE_BIT(TRUE);
    }
    if (finding == 0 && s->denial == 0)
        return;
    *figures = s->denial != 0 ? *figures | s->denial : (*figures & ~FINDINGS) | finding;
    if (s->denial == 0 || c->funnel.finding == 0)
        c->funnel.finding = (uint8_t)(s->denial != 0 ? s->denial : finding);
    c->in_month.is_checked = c->in_month.raised > 0;
    c->funnel.alerts.is_checked = c->funnel.alerts.raised > 0;
    c->has_open_news = false;
}

/* Notes the first measure. The days of a backfill do not count, because no alert was sent then. */
static void take_measure(const struct reader *r, struct funnel *f, const struct outline *s)
{
    const sw_day live = r->first_message < s->at ? sw_zone_day(r->zone, r->first_message) : 0;

    if (!f->is_helped)
        f->days_to_help = (uint16_t)(s->day - (live > f->began ? live : f->began));
    f->is_helped = true;
}

/* ---- all cases ---------------------------------------------------------------------------- */

static void take_step(struct reader *r, const struct outline *s)
{
    struct sw_case_month *month;
    struct follower *c;

    while (r->cases.n <= s->number)
        *SW_ADD(r->cases) = (struct follower){SW_NONE, SW_NONE, .alert = SW_NONE};
    SW_ASSERT(r->cases.at != NULL);
    c = &r->cases.at[s->number];
    month = month_of(r, c, s);
    if (s->is_alert)
        take_alert(r, c, s);
    take_withdrawal(r, c, s);
    take_finding(c, s, &month->figures);
    if (s->kind == STEP_MEASURE) {
        take_measure(r, &c->funnel, s);
        month->figures |= SW_FIGURE_BIT(HELPED);
    }
    month->figures &= ~SW_FIGURE_BIT(ALERTS);
    if (alerts_count(&c->in_month))
        month->figures |= SW_FIGURE_BIT(ALERTS);
    month->alert = c->alert;
    c->has_steps = true;
    c->was_in_need |=
        c->outcome == SW_FIGURE_BIT(TRUE) || s->kind == STEP_MONITORED || c->is_cleared;
}

static enum sw_code read_steps(struct reader *r, struct sw_query *q, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_FIRST_MESSAGE);
    enum sw_code rc;

    r->first_message = sw_cursor_next(&u) ? sw_get_int(&u) : SW_TIME_NEVER;
    rc = sw_cursor_end(&u, err);
    if (rc != SW_OK)
        return rc;
    u = sw_query_scan(q, QUERY_STEP_OUTLINES);
    while (sw_cursor_next(&u)) {
        const struct outline step = read_outline(r, &u);

        if (step.month <= r->last)
            take_step(r, &step);
    }
    return sw_cursor_end(&u, err);
}

/* Marks the cases that informants have closed. Reading their votes would cost more than all other
 * steps together. */
static enum sw_code read_coping(struct reader *r, struct sw_query *q, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_COPING_CASES);

    sw_put_int(&u, sw_month_start(r->last + 1));
    while (sw_cursor_next(&u)) {
        const uint32_t number = (uint32_t)sw_get_int(&u);
        struct alerts *a = number < r->cases.n ? &r->cases.at[number].funnel.alerts : NULL;

        if (a != NULL)
            a->is_checked = a->raised > 0;
    }
    return sw_cursor_end(&u, err);
}

static uint32_t stages_of(const struct follower *c)
{
    const struct funnel *f = &c->funnel;
    uint32_t stages = SW_FIGURE_BIT(FOUND);

    if (!alerts_count(&f->alerts))
        return 0;
    if (f->finding != 0)
        stages |= SW_FIGURE_BIT(VISITED);
    else if (f->alerts.is_checked)
        stages |= SW_FIGURE_BIT(ASKED);
    /* A later false alarm does not undo the help for a household that had been cleared. */
    if (f->finding != SW_FIGURE_BIT(TRUE) && !f->had_need_cleared)
        return stages;
    stages |= SW_FIGURE_BIT(CONFIRMED);
    if (!f->is_helped)
        return stages;
    return stages | SW_FIGURE_BIT(WITH_MEASURE) | (c->is_cleared ? SW_FIGURE_BIT(RESOLVED) : 0) |
           (f->had_need_cleared ? SW_FIGURE_BIT(ONCE_RESOLVED) : 0);
}

enum sw_code sw_query_courses(struct sw_query *q, const struct sw_zone *zone, int32_t last,
                              struct sw_courses *out, struct sw_err *err)
{
    struct reader r = {.zone = zone, .last = last, .out = out};
    enum sw_code rc;

    *out = (struct sw_courses){0};
    rc = read_steps(&r, q, err);
    if (rc == SW_OK)
        rc = read_coping(&r, q, err);
    for (uint32_t number = 0; rc == SW_OK && number < r.cases.n; number++) {
        const struct follower *c = &r.cases.at[number];

        *SW_ADD(out->cases) = (struct sw_case_course){c->first_month, stages_of(c),
                                                      c->funnel.days_to_help, c->was_in_need};
    }
    free(r.cases.at);
    return rc;
}

void sw_courses_free(struct sw_courses *all)
{
    free(all->cases.at);
    free(all->months.at);
    free(all->alerts.at);
}
