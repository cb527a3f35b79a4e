/* evaluator.c - creates, saves and reports the state of the part of the engine that evaluates
 * rules, such as its counters. */
#include "core/engine/evaluate/evaluate_internal.h"
#include <stdlib.h>

struct sw_evaluator *sw_evaluator_new(void)
{
    struct sw_evaluator *ev = sw_calloc(1, sizeof(*ev));

    ev->rules_since = SW_DAY_NEVER;
    ev->undone_since = SW_TIME_NEVER;
    return ev;
}

void sw_evaluator_free(struct sw_evaluator *ev)
{
    free(ev->heard.at);
    free(ev->received.at);
    free(ev->past.at);
    free(ev);
}

struct sw_evaluator *sw_evaluator_borrow(const struct sw_evaluator *ev)
{
    struct sw_evaluator *copy = sw_evaluator_new();

    copy->heard = ev->heard;
    copy->rules_since = ev->rules_since;
    return copy;
}

void sw_evaluator_return(struct sw_evaluator *copy)
{
    copy->heard.at = NULL;
    sw_evaluator_free(copy);
}

void sw_evaluator_county(struct sw_evaluator *ev, struct sw_county_row *row, bool is_load)
{
    COUNTY_COPY(is_load, row->rules_since, ev->rules_since);
}

void sw_evaluator_walk(struct sw_walk *w, struct sw_engine *e)
{
    WALK_FIELD(w, e->evaluator->tasks_changed);
    WALK_ROWS(w, e->evaluator->heard);
    WALK_ROWS(w, e->evaluator->received);
    WALK_ROWS(w, e->evaluator->past);
    WALK_FIELD(w, e->evaluator->undone_since);
    WALK_FIELD(w, e->evaluator->may_pause);
}

void sw_evaluator_count(const struct sw_engine *e, struct sw_engine_counts *out)
{
    out->evaluations = e->evaluator->evaluations;
    out->rule_errors = e->evaluator->rule_errors;
}

sw_day sw_rules_since(const struct sw_engine *e)
{
    return e->evaluator->rules_since;
}

void sw_rules_begin_today(struct sw_engine *e)
{
    e->evaluator->rules_since = e->today;
}

void sw_task_recount_request(struct sw_engine *e)
{
    e->evaluator->tasks_changed = true;
}

bool sw_task_recount_take(struct sw_engine *e)
{
    if (!e->evaluator->tasks_changed || sw_engine_due(e) <= e->today)
        return false;
    e->evaluator->tasks_changed = false;
    return true;
}
