/* routine.c - checks that every monitored household has a case, and that routine cases are quiet.
 */
#include "core/engine/cases/monitoring/routine.h"
#include "simulation.h"

static bool is_on_roll(const struct sw_engine *e, uint32_t household)
{
    return sw_household_is_current(&e->registry.household[household]) &&
           sw_is_monitored(e, household);
}

/* A receipt is a text about no case. It leaves only a notice that has never carried anything. */
static bool is_quiet(const struct sw_engine *e, const struct sw_case *c)
{
    for (uint32_t i = c->notices; i != SW_NONE; i = sw_notice_get(e, i)->next) {
        const struct sw_notice *n = sw_notice_get(e, i);

        if (n->waits != WAIT_FINISHED || n->sent.message != 0)
            return false;
    }
    return c->level == 0 && c->wake == SW_TIME_NEVER && c->due == 0;
}

void check_routine(struct checker *c, const struct sw_engine *e)
{
    if (exempt(c, EX_EVALUATION_DUE, sw_engine_due(e) <= e->today))
        return;
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        c->applied[INV_MONITORED_CASE] += is_on_roll(e, h);
        if (is_on_roll(e, h) && sw_open_case(e, h) == SW_NONE && sw_routine_case(e, h) == SW_NONE)
            violated(c, INV_MONITORED_CASE, "%.*s has none",
                     SW_STR_ARG(sw_intern_text(&e->registry.household_id, h)));
    }
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        const struct sw_case *one = sw_case_at(e, i);

        if (one->kind != CASE_ROUTINE || one->closed != SW_DAY_NEVER)
            continue;
        c->applied[INV_ROUTINE_QUIET]++;
        if (!is_on_roll(e, one->subject) || sw_routine_case(e, one->subject) != i)
            violated(c, INV_ROUTINE_QUIET, "case %u should have closed", one->number);
        if (one->acting != sw_charge_of(e, one).acting)
            violated(c, INV_ROUTINE_QUIET, "case %u has the wrong owner", one->number);
        if (!is_quiet(e, one))
            violated(c, INV_ROUTINE_QUIET, "case %u is not quiet", one->number);
    }
}
