/* milestones.c - turns the courses of the cases into the rows of a report, and finds their causes.
 * The large data of an alert is decrypted only for the cases of the reported span, and for those of
 * households in need. */
#include "office/courses/courses.h"
#include "service/store/cursor.h"
#include <stdlib.h>

struct milestone_scan {
    struct sw_query *q;
    const struct sw_zone *zone;
    struct sw_report_span span;
    struct sw_courses courses;
    struct sw_arena arena; /* is reset for each case */
    sw_milestone_fn *each;
    void *ctx;
    enum sw_code rc; /* of the first query that has failed, with the reason in *err */
    struct sw_err *err;
};

/* ---- causes ------------------------------------------------------------------------------- */

/* Returns the data of an alert's step, or an empty string for SW_NONE and after an error. */
static struct sw_str data_of(struct milestone_scan *r, uint32_t alert)
{
    struct sw_str data = SW_STR("");
    struct sw_store_cursor u;

    if (alert == SW_NONE || r->rc != SW_OK)
        return data;
    u = sw_query_scan(r->q, QUERY_STEP_DATA);
    sw_put_int(&u, r->courses.alerts.at[alert].position);
    if (sw_cursor_next(&u))
        data = sw_arena_str(&r->arena, sw_get_str(&u));
    r->rc = sw_cursor_end(&u, r->err);
    return data;
}

static const struct sw_json *parse(struct milestone_scan *r, struct sw_str text)
{
    struct sw_json *value;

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

/* Returns the points that a cause has gained since the causes `earlier`, or -1 if it is neither new
 * nor has grown. */
static double gain_of(const struct sw_json *cause, const struct sw_json *earlier)
{
    const struct sw_json *was = sw_json_find(earlier, "rule", sw_json_text(cause, "rule"));
    const double gain = strtod(sw_json_word(cause, "points").p, NULL) -
                        (was == NULL ? 0 : strtod(sw_json_word(was, "points").p, NULL));

    return was == NULL || gain > 0 ? gain : -1;
}

/* Returns the rules among `causes` that are new or have grown since `earlier`, for
 * sw_milestone_row.name. If there are none, returns all. Both are arrays, or NULL. */
static struct sw_str changed_rules(struct milestone_scan *r, const struct sw_json *causes,
                                   const struct sw_json *earlier)
{
    const struct sw_json *first = causes == NULL ? NULL : causes->first;
    const struct sw_json *known = earlier == NULL ? NULL : earlier->first;
    const struct sw_json *largest = first;
    struct sw_buf names = {0};

    for (const struct sw_json *v = first; v != NULL; v = v->next) {
        if (gain_of(v, known) > gain_of(largest, known))
            largest = v;
    }
    if (largest != NULL && gain_of(largest, known) < 0 && known != NULL)
        return changed_rules(r, causes, NULL);
    sw_buf_str(&names, sw_json_text(largest, "rule"));
    for (const struct sw_json *v = first; v != NULL; v = v->next) {
        if (v != largest && gain_of(v, known) >= 0)
            sw_buf_printf(&names, ",%.*s", SW_STR_ARG(sw_json_text(v, "rule")));
    }
    return sw_buf_move(&names, &r->arena);
}

/* Returns sw_milestone_row.name for a case's latest alert. If its month had several alerts, and one
 * was about the cause by which lists named the case afterwards, that one counts. */
static struct sw_str cause_of(struct milestone_scan *r, uint32_t latest)
{
    const struct sw_alert_step *all = r->courses.alerts.at;
    const struct sw_str data = data_of(r, latest);
    const struct sw_str news = sw_step_member(data, "news_rule");
    const struct sw_str listed = sw_step_member(data, "case_rule");
    uint32_t i = all[latest].previous;

    for (; i != SW_NONE && all[i].month == all[latest].month; i = all[i].previous) {
        if (!sw_str_eq(news, listed) &&
            sw_str_eq(sw_step_member(data_of(r, i), "news_rule"), listed))
            return listed;
    }
    return news.n > 0 ? news : changed_rules(r, causes_of(r, data), causes_of(r, data_of(r, i)));
}

/* ---- rows --------------------------------------------------------------------------------- */

/* Returns the period of a month, which is negative for one before the report's twelve. */
static int period_of(const struct milestone_scan *r, int32_t month)
{
    return month - r->span.last + SW_THIS_MONTH;
}

static void pass_case(struct milestone_scan *r, uint32_t number)
{
    const struct sw_case_course *c = &r->courses.cases.at[number];
    const struct sw_case_month *months = r->courses.months.at;
    const struct sw_milestone_row funnel = {.number = number,
                                            .reached = {c->funnel, c->days_to_help}};
    struct sw_str cause = SW_STR("");
    uint32_t alert = SW_NONE, explained = SW_NONE; /* the latest, and the one of `cause` */
    uint32_t i = c->first_month;

    sw_arena_reset(&r->arena);
    for (int p = 0; p < SW_MONTHS; p++) {
        struct sw_milestone_row row = {.number = number, .period = p};
        const bool is_in_span = p >= sw_span_first(r->span);

        for (; i != SW_NONE && period_of(r, months[i].month) <= p; i = months[i].next) {
            alert = months[i].alert;
            if (period_of(r, months[i].month) == p)
                row.reached.period[p] = (uint16_t)months[i].figures;
        }
        if (row.reached.period[p] == 0 && !(is_in_span && c->was_in_need))
            continue;
        if (is_in_span && alert != explained) {
            cause = cause_of(r, alert);
            explained = alert;
        }
        row.name = cause;
        r->each(r->ctx, &row);
    }
    if (c->funnel != 0)
        r->each(r->ctx, &funnel);
}

static enum sw_code pass_erased(const struct milestone_scan *r)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_ERASED_CASES);

    while (sw_cursor_next(&u)) {
        struct sw_milestone_row row = {.number = sw_get_int(&u), .is_erased = true};

        row.name = sw_get_str(&u);
        r->each(r->ctx, &row);
    }
    return sw_cursor_end(&u, r->err);
}

static void pass_missed(void *ctx, const struct sw_task_row *task)
{
    const struct milestone_scan *r = ctx;
    struct sw_milestone_row row = {.name = task->household};
    const int p = period_of(r, sw_month_of(sw_zone_day(r->zone, task->opened)));

    if (p < 0 || p >= SW_MONTHS)
        return;
    row.reached.period[p] = SW_FIGURE_BIT(MISSED);
    r->each(r->ctx, &row);
}

enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 struct sw_report_span span, sw_milestone_fn *each, void *ctx,
                                 struct sw_err *err)
{
    struct milestone_scan r = {q, zone, span, .each = each, .ctx = ctx, .err = err};

    r.rc = sw_query_begin(q, err);
    if (r.rc != SW_OK)
        return r.rc;
    r.rc = sw_query_courses(q, zone, span.last, &r.courses, err);
    for (uint32_t number = 0; r.rc == SW_OK && number < r.courses.cases.n; number++)
        pass_case(&r, number);
    if (r.rc == SW_OK)
        r.rc = pass_erased(&r);
    if (r.rc == SW_OK)
        r.rc = sw_query_all_missed(q, pass_missed, &r, err);
    sw_query_end(q);
    sw_arena_free(&r.arena);
    sw_courses_free(&r.courses);
    return r.rc;
}
