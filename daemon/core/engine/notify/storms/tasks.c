/* tasks.c - the storm guard for tasks that a new day or new rules raise.
 *
 * A rule that needs a fact which no household has, or that contains a mistake, would put every
 * household on the county's task list. Such tasks are therefore stored hidden at first. When every
 * subject has been evaluated, they are shown rule by rule, or held as a storm if there are far more
 * than usual. The bound is the same as for alerts. A rule that is meant to list many households,
 * such as those due for a visit, opts out with `storm: false`. */
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include <stdlib.h>

bool sw_storm_holds_tasks(const struct sw_engine *e, const struct sw_storm *s)
{
    return s->rule != SW_NONE &&
           sw_str_starts(sw_registry_text(&e->registry, s->rule), SW_STR(TASK_PREFIX));
}

uint32_t sw_tasks_rule(const struct sw_engine *e, const struct sw_storm *s)
{
    struct sw_str name = s->rule == SW_NONE ? SW_STR("") : sw_registry_text(&e->registry, s->rule);

    return sw_str_drop_front(&name, TASK_PREFIX) ? sw_rule_find(e->rules, name) : SW_NONE;
}

/* Adds a household's tasks to the totals in `n`: n[rule] counts the new tasks, and
 * n[n_rules + rule] those that a storm holds. Returns true if it has a new one. */
static bool count(const struct sw_engine *e, uint32_t household, uint32_t *n)
{
    const struct sw_subject *st = sw_subject_of(e, household);
    bool has_new = false;

    for (uint16_t i = 0; i < st->n_hits; i++) {
        const struct sw_hit *hit = &st->hits[i];

        if (hit->task == TASK_NEW) {
            n[hit->rule]++;
            has_new = true;
        } else if (hit->task == TASK_HELD) {
            n[e->rules->n_rules + hit->rule]++;
        }
    }
    return has_new;
}

/* Sets the state of a household's new, still hidden tasks to the element of `to` for their rule:
 * TASK_OPEN to show one on the task list, or TASK_HELD to hold it for review as part of a storm. */
static void set_new_states(struct sw_engine *e, uint32_t household, const uint32_t *to)
{
    struct sw_subject *st = sw_subject_of(e, household);

    sw_subject_mark_dirty(e, household);
    for (uint16_t i = 0; i < st->n_hits; i++) {
        if (st->hits[i].task == TASK_NEW)
            st->hits[i].task = (uint8_t)to[st->hits[i].rule];
    }
}

/* Puts on the task list the `n` tasks that a rule has raised since the start of the day of `since`,
 * which were stored as hidden. */
static void publish_tasks(struct sw_engine *e, uint32_t rule, sw_time since, uint32_t n)
{
    sw_fx_task(e, &(struct sw_task_row){
                      .rule = sw_arena_str(&e->ctx.fx->arena, e->rules->rule[rule].name),
                      .opened = sw_local_midnight(e, sw_local_day(e, since)),
                      .n = n,
                  });
}

static void hold(struct sw_engine *e, uint32_t rule, uint32_t n)
{
    uint32_t number = sw_storm_of(e, OF_TASKS + rule, true);
    struct sw_storm *s = &e->notify->storms.at[number];

    sw_mark_dirty(e, TABLE_STORM, number);
    sw_alerts_edit(e, OF_TASKS + rule)->held += n;
    s->held += n;
    s->left += n;
}

/* Updates each storm of tasks with the number of tasks that it still holds for review, since some
 * may have ended by themselves. `held` gives that number for each rule index. */
static void recount(struct sw_engine *e, const uint32_t *held)
{
    struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->storms.n; i++) {
        struct sw_storm *s = &m->storms.at[i];
        uint32_t rule = sw_tasks_rule(e, s);

        if (s->state != STORM_HELD || !sw_storm_holds_tasks(e, s))
            continue;
        s->left = rule == SW_NONE ? 0 : held[rule];
    }
}

void sw_tasks_loaded(struct sw_engine *e)
{
    uint32_t *n = SW_ARENA_ARRAY(&e->arena, uint32_t, 2 * e->rules->n_rules);

    for (uint32_t h = 0; h < sw_household_count(e); h++)
        count(e, h, n);
    recount(e, n + e->rules->n_rules);
    /* Tasks that were loaded from the database may still be hidden, awaiting the check whether
     * their rule has raised far more than usual. Request that check. */
    sw_task_recount_request(e);
}

void sw_tasks_guard(struct sw_engine *e)
{
    uint32_t *n;
    uint32_t *to;
    SW_ROWS(uint32_t) with_new = {0}; /* the households that have new tasks */

    if (!sw_task_recount_take(e))
        return;
    n = SW_ARENA_ARRAY(&e->arena, uint32_t, 2 * e->rules->n_rules);
    to = SW_ARENA_ARRAY(&e->arena, uint32_t, e->rules->n_rules);
    for (uint32_t h = 0, all = sw_household_count(e); h < all; h++) {
        if (count(e, h, n))
            *SW_ADD(with_new) = h;
    }
    for (uint32_t r = 0; r < e->rules->n_rules; r++) {
        if (n[r] == 0)
            continue;
        sw_alerts_edit(e, OF_TASKS + r)->n += n[r];
        to[r] = e->rules->rule[r].storm && !e->ctx.backfill && sw_storm_is_too_much(e, OF_TASKS + r)
                    ? TASK_HELD
                    : TASK_OPEN;
        if (to[r] == TASK_HELD)
            hold(e, r, n[r]);
        else
            publish_tasks(e, r, e->now, n[r]);
        n[e->rules->n_rules + r] += to[r] == TASK_HELD ? n[r] : 0;
    }
    for (uint32_t i = 0; i < with_new.n; i++)
        set_new_states(e, with_new.at[i], to);
    free(with_new.at);
    recount(e, n + e->rules->n_rules);
}

void sw_tasks_release(struct sw_engine *e, struct sw_storm *s)
{
    const uint32_t rule = sw_tasks_rule(e, s);

    if (rule == SW_NONE)
        return;
    publish_tasks(e, rule, s->at, s->left);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct sw_subject *st = sw_subject_of(e, h);

        for (uint16_t i = 0; i < st->n_hits; i++) {
            if (st->hits[i].rule != rule || st->hits[i].task != TASK_HELD)
                continue;
            sw_subject_mark_dirty(e, h);
            st->hits[i].task = TASK_OPEN;
        }
    }
    s->left = 0;
}
