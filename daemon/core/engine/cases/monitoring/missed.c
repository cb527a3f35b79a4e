/* missed.c - records households that were found to be in need without a preceding alert.
 *
 * The sign is that the fact `monitored` turns true, after an application or a visit. If the
 * household had no alert in the preceding year, the engine records why it raised none, so that
 * the county can learn from the miss. A household that is already monitored when it is registered
 * is not a miss. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/state/records.h"

enum { ALERT_WITHIN_DAYS = 365 };

/* Checks whether the case was withdrawn, or ended during a backfill, before anybody could hear of
 * it. */
static bool warned_nobody(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow_move *move = e->rules->workflow->move[e->rules->workflow->start];

    return sw_case_is_withdrawn(c) || (c->closed != SW_DAY_NEVER && c->verdict == VERDICT_NONE &&
                                       c->outcome == move[ON_PAST].outcome);
}

static bool had_alert(const struct sw_engine *e, uint32_t household)
{
    uint32_t newest = sw_subject_of(e, household)->newest_case;

    while (newest != SW_NONE && warned_nobody(e, &e->cases->at[newest]))
        newest = e->cases->at[newest].earlier;
    return newest != SW_NONE && sw_case_is_recent(e, &e->cases->at[newest], ALERT_WITHIN_DAYS);
}

/* Checks whether any department has reported an event of the household within the last year. */
static bool has_data(const struct sw_engine *e, uint32_t household)
{
    const struct sw_schema *schema = e->rules->schema;

    for (uint32_t st = 1; st < schema->n_streams; st++) {
        if (schema->streams[st].scope == SW_AREA || schema->streams[st].of_engine ||
            &schema->streams[st] == schema->persons)
            continue;
        if (sw_first_record_day(e, household, st, e->today - ALERT_WITHIN_DAYS) != SW_DAY_NEVER)
            return true;
    }
    return false;
}

/* Returns a disabled rule whose condition is true for the household, or NULL. */
static const struct sw_rule *switched_off(struct sw_engine *e, uint32_t household)
{
    struct sw_frame f;

    sw_frame_for(e, household, &f);
    for (size_t k = 0; k < e->rules->n_rules; k++) {
        const struct sw_rule *r = &e->rules->rule[e->rules->order[k]];

        if (!r->enabled && r->subject == OF_HOUSEHOLD && !r->task &&
            sw_eval_truth(r->when, &f, NULL) == SW_TRUE)
            return r;
    }
    return NULL;
}

static struct sw_str reason_for(struct sw_engine *e, uint32_t household)
{
    const struct sw_rule *off = switched_off(e, household);
    double score = sw_score(e, household);

    if (off != NULL)
        return sw_arena_printf(&e->arena, "规则“%.*s”没有启用", SW_STR_ARG(off->label));
    if (!has_data(e, household))
        return SW_STR("近一年没有收到部门数据");
    if (score > 0)
        return sw_arena_printf(&e->arena, "只有%.4g分，没有规则够线", score);
    return SW_STR("有部门数据，没有规则成立");
}

void sw_check_missed(struct sw_engine *e, uint32_t household, bool is_new)
{
    struct sw_subject *st = sw_subject_of(e, household);
    bool was = st->monitored;

    sw_subject_mark_dirty(e, household);
    st->monitored = sw_is_monitored(e, household);
    if (e->ctx.replaying || is_new || was || !st->monitored || had_alert(e, household))
        return;
    sw_task_put(
        e, household, SW_STR(SW_TASK_MISSED),
        sw_arena_printf(&e->arena, "未经预警纳入监测：%.*s", SW_STR_ARG(reason_for(e, household))),
        0);
    sw_task_end(e, household, SW_STR(SW_TASK_MISSED));
}
