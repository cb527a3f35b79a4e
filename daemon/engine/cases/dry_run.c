/* dry_run.c - finds out whether an event would open a case, without changing the engine.
 *
 * A command that is refused must change nothing. If its outcome depends on the rules, the command
 * first records its event on a copy of the engine and evaluates the household there. */
#include "engine/cases/cases.h"
#include <stdlib.h>

struct sw_engine *sw_dry_run_open(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_history *history = &r->household[household].history;
    const uint32_t length = sw_history_length(history);
    const size_t size = r->household_id.count * sizeof(*r->household);
    struct sw_engine *copy = sw_shadow_new(e);
    struct sw_history *own;

    copy->ctx.is_shadow = false;
    copy->ctx.fx = sw_calloc(1, sizeof(*copy->ctx.fx));
    copy->ctx.dirty = sw_dirty_new(&sw_case_lookup);
    copy->schedule = sw_schedule_new();
    copy->registry.household = memcpy(sw_malloc(size), r->household, size);
    own = &copy->registry.household[household].history;
    *own = SW_HISTORY_NONE;
    if (length > 0)
        memcpy(sw_history_resize(own, length), sw_history_records(history), length);
    return copy;
}

bool sw_dry_run_opens_case(struct sw_engine *copy, uint32_t household)
{
    struct sw_evaluation found;
    bool risen, copes;

    if (!sw_evaluate_subject(copy, household, &(struct sw_occasion){.removal = REMOVAL_NONE},
                             &found))
        return false;
    /* Apply the same tests as sw_case_follow() does to open a case, or to restart one that is still
     * open. Keep the two functions in step. */
    copes = sw_answer_holds(copy, household);
    risen = sw_subject_of(copy, household)->level > found.level_before;
    return ((risen && !copes) || found.new_cause) &&
           (sw_open_case(copy, household) == SW_NONE || risen || copes);
}

void sw_dry_run_close(struct sw_engine *copy, uint32_t household)
{
    sw_history_free(&copy->registry.household[household].history);
    free(copy->registry.household);
    sw_effects_free(copy->ctx.fx);
    free(copy->ctx.fx);
    sw_dirty_free(copy->ctx.dirty);
    sw_schedule_free(copy->schedule);
    sw_shadow_free(copy);
}
