/* dry_run.c - finds out whether an event would open a case, without changing the engine.
 *
 * A command that is refused must change nothing. If its outcome depends on the rules, the command
 * first records its event on a copy of the engine and evaluates the household there.
 *
 * Copying every household would take 40 ms in a large county. The copy therefore works on the
 * engine's own arrays, and the entries that it can change are put back afterwards. */
#include "core/engine/cases/cases.h"
#include <stdlib.h>

/* What a copy owns, and the engine's state that is put back when it is closed. */
struct dry_run {
    struct sw_effects fx;
    struct sw_history history;
    struct sw_subject household;
    struct sw_subject area[]; /* the household's events make the areas around it due */
};

/* Saves the household's history and state in `d`, and puts copies in their place. */
static void set_aside(const struct sw_engine *e, uint32_t household, struct dry_run *d)
{
    struct sw_history *history = &e->registry.household[household].history;
    struct sw_subject *st = sw_subject_of(e, household);

    d->history = *history;
    *history = sw_history_copy(&d->history);
    d->household = *st;
    st->is_touched = false;
    st->removal = REMOVAL_NONE;
    if (st->hits != NULL) {
        st->hits = sw_calloc(st->n_hits, sizeof(*st->hits));
        memcpy(st->hits, d->household.hits, st->n_hits * sizeof(*st->hits));
    }
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        d->area[a] = *sw_subject_of(e, AREA_BIT | a);
}

struct sw_engine *sw_dry_run_open(const struct sw_engine *e, uint32_t household)
{
    struct dry_run *d = sw_calloc(1, sizeof(*d) + sw_area_count(e) * sizeof(*d->area));
    struct sw_engine *copy = sw_view_open(e, e->rules, e->today);

    copy->evaluator = sw_evaluator_borrow(e->evaluator);
    copy->ctx.author = SW_NO_AUTHOR;
    copy->ctx.no_pruning = false;
    copy->ctx.fx = &d->fx;
    copy->ctx.dirty = sw_dirty_new(&sw_case_lookup);
    copy->schedule = sw_schedule_new();
    set_aside(e, household, d);
    return copy;
}

bool sw_dry_run_opens_case(struct sw_engine *copy, uint32_t household,
                           const struct sw_rule_set *read_new)
{
    struct sw_evaluation found;

    if (!sw_evaluate_subject(copy, household,
                             &(struct sw_occasion){.removal = REMOVAL_NONE, .read_new = read_new},
                             &found))
        return false;
    return found.new_level || (found.new_cause && (sw_open_case(copy, household) == SW_NONE ||
                                                   sw_answer_holds(copy, household)));
}

void sw_dry_run_close(struct sw_engine *copy, uint32_t household)
{
    struct dry_run *d = SW_CONTAINER(copy->ctx.fx, struct dry_run, fx);
    struct sw_subject *st = sw_subject_of(copy, household);

    sw_level_set(copy, household, d->household.level); /* restores the totals of each level */
    free(st->hits);
    *st = d->household;
    for (uint32_t a = 0; a < sw_area_count(copy); a++)
        *sw_subject_of(copy, AREA_BIT | a) = d->area[a];
    sw_history_free(&copy->registry.household[household].history);
    copy->registry.household[household].history = d->history;
    sw_effects_free(&d->fx);
    sw_dirty_free(copy->ctx.dirty);
    sw_schedule_free(copy->schedule);
    sw_evaluator_return(copy->evaluator);
    sw_view_close(copy);
    free(d);
}
