/* Shows that a store backend is only a table of functions: this one answers from arrays, and the
 * code that reads stores works with it unchanged. */
#include "../lib/tap.h"
#include "arrays.h"
#include "office/reports/statistics.h"
#include "service/store/query.h"

#define CASE(number, area, state, at)                                                              \
    {                                                                                              \
        INT(number), TEXT("H1"), TEXT(area), TEXT("Shiping"), TEXT(""), TEXT(state), TEXT("red"),  \
            TEXT(""), TEXT("C1"), TEXT("[]"), TEXT(""), {.kind = SW_CELL_REAL, .d = 1.5}, INT(at), \
            INT(at), INT(0)                                                                        \
    }
#define STEP(position, number, at, kind, actor)                                                    \
    {                                                                                              \
        INT(position), INT(number), INT(at), TEXT(kind), TEXT(actor), TEXT(""), INT(position),     \
            TEXT("{}")                                                                             \
    }

static const struct sw_cell cases[][SW_CELLS] = {CASE(7, "522635101201", "open", 10),
                                                 CASE(8, "522635102201", "closed", 20)};
static const struct sw_cell steps[][SW_CELLS] = {STEP(1, 7, 10, "raised", "engine"),
                                                 STEP(2, 8, 20, "raised", "engine"),
                                                 STEP(3, 8, 30, "needs_help", "cadre/C1")};
static const struct sw_cell case_outlines[][SW_CELLS] = {
    {INT(7), INT(10), TEXT("open"), TEXT("C1"), INT(0), TEXT("H1"), TEXT("522635101201")},
    {INT(8), INT(20), TEXT("closed"), TEXT("C1"), INT(0), TEXT("H1"), TEXT("522635102201")}};

static const struct answer answers[] = {
    {QUERY_HOLD, NULL, 0, false},
    {QUERY_RELEASE, NULL, 0, false},
    {QUERY_FIRST_MESSAGE, NULL, 0, false},
    {QUERY_CASE_OUTLINES, case_outlines, SW_COUNTOF(case_outlines), false},
    {QUERY_TASK_OUTLINES, NULL, 0, false},
    {QUERY_STEP_OUTLINES, steps, SW_COUNTOF(steps), false},
    {QUERY_CASE, cases, SW_COUNTOF(cases), true},
};

static void see_case(void *ctx, const struct sw_case_row *c)
{
    sw_buf_printf(ctx, "%lld %.*s %.*s %.1f", (long long)c->number, SW_STR_ARG(c->area),
                  SW_STR_ARG(c->state), c->score);
}

static void see_figures(void *ctx, const struct sw_stats_row *r)
{
    sw_buf_printf(ctx, "%.*s: %d opened, %d open, %d true; ", SW_STR_ARG(r->key),
                  (int)r->n[SW_STAT_OPENED], (int)r->n[SW_STAT_OPEN], (int)r->n[SW_STAT_TRUE]);
}

int main(void)
{
    struct arrays arrays = {answers, SW_COUNTOF(answers)};
    struct sw_query q = {.backend = &arrays_backend, .reader = &arrays, .limit = SW_SECOND};
    struct sw_stats_filter by_town = {.by = SW_GROUP_BY_TOWN, .until = 100, .now = 100};
    struct sw_outlines outlines = {0};
    struct sw_buf out = {0};
    struct sw_err err;

    is_int(sw_query_case(&q, 8, see_case, &out, &err), SW_OK);
    is_str(sw_buf_view(&out), "8 522635102201 closed 1.5");
    is_int(sw_query_case(&q, 9, see_case, &out, &err), SW_ENOTFOUND);
    sw_buf_clear(&out);
    is_int(sw_query_outlines(&q, NULL, SW_CASE_OUTLINES, &outlines, &err), SW_OK);
    sw_stats_count(&outlines, &by_town, see_figures, &out);
    sw_outlines_free(&outlines);
    is_str(sw_buf_view(&out),
           "522635101: 1 opened, 1 open, 0 true; 522635102: 1 opened, 0 open, 1 true; ");
    is_int_named(sw_query_recorded_case(&q, 8, see_case, &out, &err), SW_EBAD,
                 "its errors are reported");
    sw_buf_free(&out);
    return done_testing();
}
