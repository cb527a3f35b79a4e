/* Tests the statistics that compare informants' votes with the results of visits. */
#include "../lib/stat_names.h"
#include "../lib/tap.h"
#include "arrays.h"
#include "office/reports/statistics.h"

#define VILLAGE "522635101201"

#define CASE(number)                                                                               \
    {                                                                                              \
        INT(number), INT(10), TEXT("closed"), TEXT(""), INT(0), TEXT("H1"), TEXT(VILLAGE),         \
            TEXT("")                                                                               \
    }
#define STEP(number, kind, actor, data)                                                            \
    {                                                                                              \
        INT(1), INT(number), INT(10), TEXT(kind), TEXT(actor), TEXT(""), INT(1), TEXT(data)        \
    }
#define RAISED(number)                                                                             \
    STEP(number, "raised", "engine",                                                               \
         "{\"causes\":[{\"rule\":\"a\",\"label\":\"\"},{\"rule\":\"b\",\"label\":\"\"}]}")
#define ASKED(number) STEP(number, "message", "engine", "{\"kind\":\"question\",\"to\":\"138\"}")

static const struct sw_cell cases[][SW_CELLS] = {CASE(1), CASE(2), CASE(3), CASE(4)};
static const struct sw_cell steps[][SW_CELLS] = {
    /* the first of two votes is right, and "unsure" counts as neither */
    RAISED(1), ASKED(1), STEP(1, "voted_needy", "C1", ""), ASKED(1),
    STEP(1, "voted_copes", "C2", ""), ASKED(1), STEP(1, "voted_unsure", "C3", ""),
    STEP(1, "needs_help", "C9", ""),
    /* the household copes, as was said */
    RAISED(2), ASKED(2), STEP(2, "voted_copes", "C1", ""), STEP(2, "not_true", "C9", ""),
    /* visited only because of a "needy" vote; C1 changed the vote before the visit, and the votes
     * of C2 and C1 after it do not count */
    RAISED(3), ASKED(3), STEP(3, "voted_copes", "C1", ""), ASKED(3),
    STEP(3, "voted_needy", "C1", ""), STEP(3, "not_true", "C9", ""),
    STEP(3, "voted_copes", "C2", ""), STEP(3, "voted_copes", "C1", ""),
    /* no visit */
    RAISED(4), ASKED(4), STEP(4, "voted_copes", "C1", "")};
static const struct answer record[] = {
    {QUERY_HOLD, NULL, 0, false},          {QUERY_RELEASE, NULL, 0, false},
    {QUERY_FIRST_MESSAGE, NULL, 0, false}, {QUERY_CASE_OUTLINES, cases, SW_COUNTOF(cases), false},
    {QUERY_TASK_OUTLINES, NULL, 0, false}, {QUERY_STEP_OUTLINES, steps, SW_COUNTOF(steps), false},
};

static void count_row(void *ctx, const struct sw_stats_row *r)
{
    int *rows = ctx;

    *rows += r->n[SW_STAT_OPENED] == 4;
}

static void test_votes(void)
{
    static const struct {
        enum sw_stat figure;
        uint64_t want;
    } known[] = {
        {SW_STAT_OPENED, 4}, {SW_STAT_VISITS, 3},   {SW_STAT_ASKED, 7},
        {SW_STAT_VOTES, 7},  {SW_STAT_COMPARED, 4}, {SW_STAT_AGREED, 2},
    };
    struct arrays arrays = {record, SW_COUNTOF(record)};
    struct sw_query q = {.backend = &arrays_backend, .reader = &arrays, .limit = SW_SECOND};
    uint64_t all[SW_STATS];
    struct sw_stats_filter f = {.by = SW_GROUP_BY_RULE, .until = 100, .now = 100, .all = all};
    struct sw_err err;
    struct sw_outlines outlines = {0};
    int rows = 0;

    is_int(sw_query_outlines(&q, NULL, SW_CASE_OUTLINES, &outlines, &err), SW_OK);
    sw_stats_count(&outlines, &f, count_row, &rows);
    sw_outlines_free(&outlines);
    is_int_named(rows, 2, "both rules have all cases");
    for (size_t i = 0; i < SW_COUNTOF(known); i++)
        is_int_named(all[known[i].figure], known[i].want, stat_names[known[i].figure]);
}

int main(void)
{
    test_votes();
    return done_testing();
}
