/* milestones.c - follows each case through its steps, and notes in which figures it counts.
 *
 * Findings are taken from the case's outcome and not from its state, so a county can change the
 * states of cases.yaml freely. The large data of an alert is decrypted only for the cases of the
 * reported span. */
#include "office/reports/milestones.h"
#include "base/text/scan.h"
#include "core/rules/workflow/steps.h"
#include "office/reports/reports_internal.h"
#include "service/store/cursor.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

#define FINDINGS (SW_FIGURE_BIT(TRUE) | SW_FIGURE_BIT(NOT_TRUE) | SW_FIGURE_BIT(WRONG_RECORD))

struct case_progress {
    /* by month, the position of the latest step by then that raised the level or added a cause */
    int64_t cause_step[SW_MONTHS];
    struct sw_milestones reached;
    sw_day opened;
    uint8_t finding; /* the last visit's result: one bit of FINDINGS, or 0 */
    bool is_dropped; /* it was withdrawn or merged, or ended during a backfill */
    bool is_routine; /* it has had no alert yet */
    bool is_checked, is_helped, is_cleared, was_cleared;
};

struct milestone_scan {
    struct sw_query *q;
    const struct sw_zone *zone;
    struct sw_report_span span;
    sw_time first_message;               /* SW_TIME_NEVER if the county has sent none */
    SW_ROWS(struct case_progress) cases; /* by case number */
    struct sw_arena arena;
    sw_milestone_fn *each;
    void *ctx;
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

/* ---- steps -------------------------------------------------------------------------------- */

/* Returns the member "outcome" of a step's data without parsing the rest. If the data has none, the
 * step's `kind` stands in, which for a finding is the same word. */
static struct sw_str outcome_of(struct sw_str kind, struct sw_str data)
{
    struct sw_str outcome = data.n == 0 ? data : kind;
    struct sw_str before;

    if (sw_str_cut(&data, "\"outcome\":\"", &before))
        sw_str_split(&data, '"', &outcome);
    return outcome;
}

/* Notes the outcome that a case has after a step. Returns the figures that this adds. */
static uint32_t take_outcome(struct case_progress *c, enum sw_step kind, struct sw_str outcome)
{
    bool is_true = sw_str_is(outcome, "needs_help") || sw_str_is(outcome, "helped");
    uint32_t finding = is_true                              ? SW_FIGURE_BIT(TRUE)
                       : sw_str_is(outcome, "not_true")     ? SW_FIGURE_BIT(NOT_TRUE)
                       : sw_str_is(outcome, "wrong_record") ? SW_FIGURE_BIT(WRONG_RECORD)
                                                            : 0;
    uint32_t added = finding == c->finding ? 0 : finding;

    if (finding != 0)
        c->finding = (uint8_t)finding;
    c->is_checked |= finding != 0;
    if (c->is_cleared && (is_true || kind == STEP_RELAPSED)) {
        c->is_cleared = false;
        added |= SW_FIGURE_BIT(RELAPSED);
    } else if (!c->is_cleared && sw_str_is(outcome, "cleared")) {
        c->is_cleared = c->was_cleared = true;
    }
    return added;
}

/* Returns the days that a case has waited until `at`. The days of a backfill do not count, because
 * no alert was sent then. */
static uint16_t days_waited(const struct milestone_scan *r, const struct case_progress *c,
                            sw_time at)
{
    sw_day live = r->first_message < at ? sw_zone_day(r->zone, r->first_message) : c->opened;

    return (uint16_t)(sw_zone_day(r->zone, at) - (live > c->opened ? live : c->opened));
}

static bool is_alert(const struct case_progress *c)
{
    return !c->is_routine && (!c->is_dropped || c->is_checked);
}

/* Returns the period of a month, which is negative for one before the report's twelve. */
static int period_of(const struct milestone_scan *r, sw_day day)
{
    return sw_month_of(day) - r->span.last + SW_THIS_MONTH;
}

/* Adds figures to a month, and updates whether the alert counts there. */
static void add_to_period(const struct milestone_scan *r, struct case_progress *c, int p,
                          uint32_t added)
{
    uint32_t replaced = SW_FIGURE_BIT(ALERTS) | ((added & FINDINGS) != 0 ? FINDINGS : 0);

    if (p < 0)
        return;
    c->reached.period[p] = (uint16_t)((c->reached.period[p] & ~replaced) | added);
    if (is_alert(c) && period_of(r, c->opened) == p)
        c->reached.period[p] |= SW_FIGURE_BIT(ALERTS);
}

/* Applies the current row of QUERY_STEP_OUTLINES to its case. */
static void take_step(struct milestone_scan *r, struct sw_store_cursor *u)
{
    int64_t position = sw_get_int(u);
    uint32_t number = (uint32_t)sw_get_int(u);
    sw_time at = sw_get_int(u);
    struct sw_str word = sw_get_str(u);
    enum sw_step kind = sw_step_by_name(word);
    sw_day day = sw_zone_day(r->zone, at);
    const int period = period_of(r, day);
    struct case_progress *c;
    struct sw_str outcome;
    uint32_t added;

    if (sw_month_of(day) > r->span.last)
        return;
    while (r->cases.n <= number)
        *SW_ADD(r->cases) = (struct case_progress){0};
    SW_ASSERT(r->cases.at != NULL);
    c = &r->cases.at[number];
    if (c->opened == 0)
        c->opened = day;
    c->is_routine |= kind == STEP_ROUTINE;
    outcome = outcome_of(word, sw_get_str(u));
    added = take_outcome(c, kind, outcome);
    if (c->is_routine && sw_step_ends_routine(kind, outcome)) {
        c->opened = day;
        c->finding = 0;
        c->is_dropped = c->is_routine = c->is_checked = c->is_helped = c->was_cleared = false;
    }
    if (kind == STEP_RAISED || kind == STEP_RISEN || kind == STEP_CAUSE) {
        for (int p = period < 0 ? 0 : period; p < SW_MONTHS; p++)
            c->cause_step[p] = position;
        c->is_dropped = false;
    } else if (sw_str_is(outcome, "withdrawn") || kind == STEP_MERGED ||
               (kind == STEP_CLOSED && at < r->first_message)) {
        c->is_dropped = true;
    } else if (kind == STEP_MEASURE) {
        if (!c->is_helped)
            c->reached.days_to_help = days_waited(r, c, at);
        c->is_helped = true;
        added |= SW_FIGURE_BIT(HELPED);
    }
    add_to_period(r, c, period, added);
}

static enum sw_code read_steps(struct milestone_scan *r, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_FIRST_MESSAGE);
    enum sw_code rc;

    r->first_message = sw_cursor_next(&u) ? sw_get_int(&u) : SW_TIME_NEVER;
    rc = sw_cursor_end(&u, err);
    if (rc != SW_OK)
        return rc;
    u = sw_query_scan(r->q, QUERY_STEP_OUTLINES);
    while (sw_cursor_next(&u))
        take_step(r, &u);
    return sw_cursor_end(&u, err);
}

/* Marks the cases that informants have closed. Reading their votes would cost more than all other
 * steps together. */
static enum sw_code read_coping(struct milestone_scan *r, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_COPING_CASES);

    sw_put_int(&u, sw_month_start(r->span.last + 1));
    while (sw_cursor_next(&u)) {
        uint32_t number = (uint32_t)sw_get_int(&u);

        if (r->cases.at != NULL && number < r->cases.n)
            r->cases.at[number].is_checked = true;
    }
    return sw_cursor_end(&u, err);
}

/* ---- cases -------------------------------------------------------------------------------- */

static const struct sw_json *parse(struct milestone_scan *r, struct sw_str text)
{
    struct sw_json *value;

    sw_arena_reset(&r->arena);
    return sw_json_parse(&r->arena, text, &value, NULL) == SW_OK ? value : NULL;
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

/* Returns the rules of a step's causes, which may be NULL, for sw_milestone_row.name. */
static struct sw_str rule_names(struct milestone_scan *r, const struct sw_json *causes)
{
    const struct sw_json *first = causes == NULL ? NULL : causes->first;
    const struct sw_json *largest = NULL;
    struct sw_buf names = {0};
    double most = -1;

    for (const struct sw_json *v = first; v != NULL; v = v->next) {
        double points = strtod(sw_json_word(v, "points").p, NULL);

        if (points <= most)
            continue;
        most = points;
        largest = v;
    }
    sw_buf_str(&names, sw_json_text(largest, "rule"));
    for (const struct sw_json *v = first; v != NULL; v = v->next) {
        if (v != largest)
            sw_buf_printf(&names, ",%.*s", SW_STR_ARG(sw_json_text(v, "rule")));
    }
    return sw_buf_move(&names, &r->arena);
}

static uint32_t funnel_of(const struct case_progress *c)
{
    uint32_t stages = SW_FIGURE_BIT(FOUND);

    if (c->finding != 0)
        stages |= SW_FIGURE_BIT(VISITED);
    else if (c->is_checked)
        stages |= SW_FIGURE_BIT(ASKED);
    /* A later false alarm does not undo the help for a household that had been cleared. */
    if (c->finding != SW_FIGURE_BIT(TRUE) && !c->was_cleared)
        return stages;
    stages |= SW_FIGURE_BIT(CONFIRMED);
    if (!c->is_helped)
        return stages;
    return stages | SW_FIGURE_BIT(WITH_MEASURE) | (c->is_cleared ? SW_FIGURE_BIT(RESOLVED) : 0) |
           (c->was_cleared ? SW_FIGURE_BIT(ONCE_RESOLVED) : 0);
}

/* Passes a row to the callback if it counts in any figure. */
static void pass_on(const struct milestone_scan *r, const struct sw_milestone_row *row)
{
    static const uint16_t none[SW_MONTHS];

    if (row->reached.funnel != 0 || memcmp(row->reached.period, none, sizeof(none)) != 0)
        r->each(r->ctx, row);
}

static enum sw_code finish_case(struct milestone_scan *r, uint32_t number, struct sw_err *err)
{
    const struct case_progress *c = &r->cases.at[number];
    struct sw_milestone_row row = {.number = number, .reached = c->reached};
    enum sw_code rc = SW_OK;

    if (c->opened != 0 && is_alert(c) && period_of(r, c->opened) >= 0)
        row.reached.funnel = funnel_of(c);
    for (int p = sw_span_first(r->span); p < SW_MONTHS && rc == SW_OK; p++) {
        struct sw_store_cursor u;

        if (c->reached.period[p] == 0)
            continue;
        u = sw_query_scan(r->q, QUERY_STEP_DATA);
        sw_put_int(&u, c->cause_step[p]);
        row.period = p;
        row.name = sw_cursor_next(&u) ? rule_names(r, causes_of(r, sw_get_str(&u))) : SW_STR("");
        rc = sw_cursor_end(&u, err);
        pass_on(r, &row);
    }
    if (row.name.p == NULL)
        pass_on(r, &row);
    return rc;
}

static void take_missed(void *ctx, const struct sw_task_row *task)
{
    const struct milestone_scan *r = ctx;
    struct sw_milestone_row row = {.name = task->household};
    const int p = period_of(r, sw_zone_day(r->zone, task->opened));

    if (p < 0 || p >= SW_MONTHS)
        return;
    row.reached.period[p] = SW_FIGURE_BIT(MISSED);
    pass_on(r, &row);
}

enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 struct sw_report_span span, sw_milestone_fn *each, void *ctx,
                                 struct sw_err *err)
{
    struct milestone_scan r = {.q = q, .zone = zone, .span = span, .each = each, .ctx = ctx};
    enum sw_code rc = sw_query_begin(q, err);

    if (rc != SW_OK)
        return rc;
    rc = read_steps(&r, err);
    if (rc == SW_OK)
        rc = read_coping(&r, err);
    for (uint32_t number = 0; rc == SW_OK && number < r.cases.n; number++)
        rc = finish_case(&r, number, err);
    if (rc == SW_OK)
        rc = sw_query_all_missed(q, take_missed, &r, err);
    sw_query_end(q);
    sw_arena_free(&r.arena);
    free(r.cases.at);
    return rc;
}
