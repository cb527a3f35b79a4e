/* courses.c - follows each case through its steps, and notes in which figures it counts.
 *
 * Findings are taken from the kinds of step and the case's outcome, and not from its state, so a
 * county can change the states of cases.yaml freely. */
#include "office/courses/courses.h"
#include <stdlib.h>

#define FINDINGS (SW_FIGURE_BIT(TRUE) | SW_FIGURE_BIT(NOT_TRUE) | SW_FIGURE_BIT(WRONG_RECORD))

enum { WEEK_DAYS = 7, FIRST_MONDAY = -3 }; /* 1 January 1970 was a Thursday */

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
    uint32_t first_period, last_period; /* indexes in sw_courses.periods, or SW_NONE */
    uint32_t alert;                     /* the latest in sw_outlines.alerts, or SW_NONE */
    uint32_t answered;                  /* the alert of the latest finding, or SW_NONE */
    struct alerts in_period;
    struct funnel funnel;
    uint8_t outcome;    /* the bit of FINDINGS that the case's outcome last stood for, or 0 */
    bool has_open_news; /* the latest alert is not the case's first, and has no finding yet */
    bool has_steps, is_cleared, was_in_need;
};

struct reader {
    bool is_by_week;
    int32_t last;          /* the last month that is read */
    sw_time first_message; /* SW_TIME_NEVER if the county has sent none */
    sw_day first_message_on;
    struct follower *cases; /* by case number */
    struct sw_courses out;
};

/* ---- months and weeks --------------------------------------------------------------------- */

int32_t sw_month_of(sw_day day)
{
    struct sw_civil date = sw_civil_of(day);

    return date.year * SW_MONTHS + date.month - 1;
}

sw_day sw_month_start(int32_t month)
{
    return sw_day_of(month / SW_MONTHS, month % SW_MONTHS + 1, 1);
}

int32_t sw_week_of(sw_day day)
{
    return (day - FIRST_MONDAY) / WEEK_DAYS;
}

sw_day sw_week_start(int32_t week)
{
    return FIRST_MONDAY + week * WEEK_DAYS;
}

/* Returns the case's record of the step's period, which is added if necessary. */
static struct sw_case_period *period_of(struct reader *r, struct follower *c,
                                        const struct sw_step_outline *s)
{
    const int32_t period = r->is_by_week ? sw_week_of(s->day) : s->month;
    struct sw_courses *all = &r->out;

    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): a last period is in the array */
    if (c->last_period != SW_NONE && all->periods.at[c->last_period].period >= period)
        return &all->periods.at[c->last_period];
    if (c->last_period == SW_NONE)
        c->first_period = all->periods.n;
    else
        all->periods.at[c->last_period].next = all->periods.n;
    c->last_period = all->periods.n;
    c->in_period = (struct alerts){0};
    *SW_ADD(all->periods) =
        (struct sw_case_period){s->number, period, .alert = c->alert, .next = SW_NONE};
    return &all->periods.at[c->last_period];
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

static void take_alert(const struct reader *r, struct follower *c, const struct sw_step_outline *s)
{
    c->has_open_news = c->has_steps && s->kind != STEP_RAISED;
    c->alert = s->alert;
    add_alert(&c->in_period);
    if (s->month <= r->last - SW_MONTHS)
        return;
    if (!alerts_count(&c->funnel.alerts))
        c->funnel = (struct funnel){.began = s->day};
    add_alert(&c->funnel.alerts);
}

/* Withdraws all alerts of a case that ends without grounds. A retraction that leaves the case open
 * withdraws only a later alert: the first one stands until people end the case. */
static void take_withdrawal(const struct reader *r, struct follower *c,
                            const struct sw_step_outline *s)
{
    if (s->outcome == SW_STATED_WITHDRAWN || s->kind == STEP_MERGED ||
        (s->kind == STEP_CLOSED && s->at < r->first_message)) {
        c->in_period.upheld = c->funnel.alerts.upheld = 0;
    } else if (s->kind == STEP_WITHDRAWN && c->has_open_news) {
        c->in_period.upheld -= c->in_period.upheld > 0;
        c->funnel.alerts.upheld -= c->funnel.alerts.upheld > 0;
        c->has_open_news = false;
    }
}

/* ---- findings and help -------------------------------------------------------------------- */

/* Returns the finding on the whole case that a step brings, or 0. A visit that finds need again
 * leaves the outcome as it is. One that contradicts "no risk" counts only with the ruling. */
static uint32_t take_outcome(struct follower *c, const struct sw_step_outline *s)
{
    const uint32_t stated = s->finding;
    const bool is_new = stated != 0 && stated != c->outcome;
    const bool finds_need = s->kind == STEP_NEEDS_HELP || s->kind == STEP_HELPED;

    if (s->outcome != SW_STATED_NONE)
        c->outcome = (uint8_t)stated;
    if (is_new)
        return stated;
    if (!finds_need || (stated & ~SW_FIGURE_BIT(TRUE)) != 0)
        return 0;
    c->outcome = SW_FIGURE_BIT(TRUE);
    return SW_FIGURE_BIT(TRUE);
}

/* Records which alert the step's finding answers. `bit` is that finding's SW_FIGURE_BIT(), and must
 * not have been added to the period yet. Several denials in one period cover all their alerts. */
static void note_answered(struct follower *c, const struct sw_step_outline *s, uint32_t bit,
                          struct sw_case_period *period)
{
    struct sw_answered *a = &period->answered[__builtin_ctz(bit) - SW_FIGURE_TRUE];

    if (s->denial == 0)
        a->since = SW_NONE;
    else if ((period->figures & bit) == 0)
        a->since = c->answered;
    a->alert = c->answered = s->answers;
}

/* Adds a step's finding to the period's figures. It replaces the earlier ones, unless it only
 * denies a new alert: that says nothing about the need that was found before. */
static void take_finding(struct follower *c, const struct sw_step_outline *s,
                         struct sw_case_period *period)
{
    const uint32_t finding = take_outcome(c, s);
    uint32_t *figures = &period->figures;

    if (c->is_cleared && (finding == SW_FIGURE_BIT(TRUE) || s->kind == STEP_RELAPSED)) {
        c->is_cleared = false;
        *figures |= SW_FIGURE_BIT(RELAPSED);
    } else if (!c->is_cleared && s->outcome == SW_STATED_CLEARED) {
        c->is_cleared = true;
        c->funnel.had_need_cleared |= c->funnel.finding == SW_FIGURE_BIT(TRUE);
    }
    if (finding == 0 && s->denial == 0)
        return;
    note_answered(c, s, s->denial != 0 ? s->denial : finding, period);
    *figures = s->denial != 0 ? *figures | s->denial : (*figures & ~FINDINGS) | finding;
    if (s->denial == 0 || c->funnel.finding == 0)
        c->funnel.finding = (uint8_t)(s->denial != 0 ? s->denial : finding);
    c->in_period.is_checked = c->in_period.raised > 0;
    c->funnel.alerts.is_checked = c->funnel.alerts.raised > 0;
    c->has_open_news = false;
}

/* Notes the first measure. The days of a backfill do not count, because no alert was sent then. */
static void take_measure(const struct reader *r, struct funnel *f, const struct sw_step_outline *s)
{
    const sw_day live = r->first_message < s->at ? r->first_message_on : 0;

    if (!f->is_helped)
        f->days_to_help = (uint16_t)(s->day - (live > f->began ? live : f->began));
    f->is_helped = true;
}

/* ---- all cases ---------------------------------------------------------------------------- */

static void take_step(struct reader *r, const struct sw_step_outline *s)
{
    struct follower *c = &r->cases[s->number];
    struct sw_case_period *period = period_of(r, c, s);

    if (s->alert != SW_NONE)
        take_alert(r, c, s);
    take_withdrawal(r, c, s);
    take_finding(c, s, period);
    if (s->kind == STEP_MEASURE) {
        take_measure(r, &c->funnel, s);
        period->figures |= SW_FIGURE_BIT(HELPED);
    }
    period->figures &= ~SW_FIGURE_BIT(ALERTS);
    if (alerts_count(&c->in_period))
        period->figures |= SW_FIGURE_BIT(ALERTS);
    period->alert = c->alert;
    c->has_steps = true;
    c->was_in_need |=
        c->outcome == SW_FIGURE_BIT(TRUE) || s->kind == STEP_MONITORED || c->is_cleared;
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

static struct sw_courses follow(const struct sw_outlines *all, bool is_by_week, int32_t last)
{
    const sw_day end = sw_month_start(last + 1);
    struct reader r = {
        is_by_week, last, all->first_message == 0 ? SW_TIME_NEVER : all->first_message,
        all->first_message_on, .cases = sw_calloc((size_t)all->cases.n + 1, sizeof(*r.cases))};

    for (uint32_t number = 0; number < all->cases.n; number++)
        r.cases[number] =
            (struct follower){SW_NONE, SW_NONE, .alert = SW_NONE, .answered = SW_NONE};
    for (uint32_t i = 0; i < all->steps.n; i++) {
        if (all->steps.at[i].month <= last)
            take_step(&r, &all->steps.at[i]);
    }
    for (uint32_t number = 0; number < all->cases.n; number++) {
        struct follower *c = &r.cases[number];

        if (all->cases.at[number].coped_on < end) /* informants have checked its alert */
            c->funnel.alerts.is_checked = c->funnel.alerts.raised > 0;
        *SW_ADD(r.out.cases) = (struct sw_case_course){c->first_period, stages_of(c),
                                                       c->funnel.days_to_help, c->was_in_need};
    }
    free(r.cases);
    return r.out;
}

struct sw_courses sw_courses_by_month(const struct sw_outlines *all, int32_t last)
{
    return follow(all, false, last);
}

const uint32_t sw_week_figures[SW_WEEK_FIGURES] = {[SW_WEEK_ALERTS] = SW_FIGURE_BIT(ALERTS),
                                                   [SW_WEEK_TRUE] = SW_FIGURE_BIT(TRUE),
                                                   [SW_WEEK_DENIED] = SW_FIGURE_BIT(NOT_TRUE) |
                                                                      SW_FIGURE_BIT(WRONG_RECORD)};

void sw_weeks_each(const struct sw_outlines *all, int32_t first, int32_t last,
                   void (*each)(void *ctx, const struct sw_case_period *week), void *ctx)
{
    struct sw_courses courses = follow(all, true, sw_month_of(sw_week_start(last + 1) - 1));

    for (uint32_t i = 0; i < courses.periods.n; i++) {
        const struct sw_case_period *week = &courses.periods.at[i];

        if (week->period >= first && week->period <= last &&
            all->cases.at[week->number].household != SW_NONE)
            each(ctx, week);
    }
    sw_courses_free(&courses);
}

void sw_courses_free(struct sw_courses *all)
{
    free(all->cases.at);
    free(all->periods.at);
}
