/* scan.c - reads all cases and their steps from the database in one pass, and hands them to a
 * report's callbacks. It gives the callbacks a block of working memory for each case. */
#include "office/reports/reports.h"
#include "service/store/query.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct scanner {
    const struct sw_scan *scan;
    /* For each case number, the block of working memory in which a report's callbacks collect data
     * on that case; NULL for a case that the report skips. */
    SW_ROWS(void *) states;
    /* Holds the report's working memory for each case, which `states` points to. */
    struct sw_arena arena;
    struct sw_arena step_arena;
};

static void take_case(void *ctx, const struct sw_case_row *c)
{
    struct scanner *s = ctx;
    void *state = sw_arena_zalloc(&s->arena, s->scan->state_size);

    while (s->states.n <= c->number)
        *SW_ADD(s->states) = NULL;
    if (s->scan->on_case(s->scan->ctx, state, c))
        s->states.at[c->number] = state;
}

static void take_step(void *ctx, const struct sw_step_row *row)
{
    struct scanner *s = ctx;
    struct sw_scanned_step step = {.row = row, .kind = sw_step_by_name(row->kind)};
    bool is_message = step.kind == STEP_MESSAGE || step.kind == STEP_RECEIPT;
    struct sw_json *data;

    if (row->number < 0 || row->number >= s->states.n || s->states.at[row->number] == NULL)
        return;
    sw_arena_reset(&s->step_arena);
    if (row->data.n > 0 && !is_message &&
        sw_json_parse(&s->step_arena, row->data, &data, NULL) == SW_OK)
        /* Unparsable step data stays NULL without an error. */
        step.data = data;
    s->scan->on_step(s->scan->ctx, s->states.at[row->number], &step);
}

enum sw_code sw_scan_cases(struct sw_query *q, const struct sw_scan *scan, struct sw_err *err)
{
    struct scanner s = {.scan = scan};
    enum sw_code rc = sw_query_begin(q, err);

    if (rc != SW_OK)
        return rc;
    rc = sw_query_all_cases(q, take_case, &s, err);
    if (rc == SW_OK)
        rc = sw_query_all_steps(q, take_step, &s, err);
    sw_query_end(q);
    sw_arena_free(&s.step_arena);
    sw_arena_free(&s.arena);
    free(s.states.at);
    return rc;
}
