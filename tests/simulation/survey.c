/* survey.c - checks that a survey round freezes every household of its area. */
#include "core/engine/cases/monitoring/survey.h"
#include "core/engine/state/work.h"
#include "simulation.h"
#include <stdlib.h>

static void check_round(struct checker *c, const struct sw_engine *e, const struct sw_round *round)
{
    struct sw_surveyed one;

    for (uint32_t h = sw_area_next(&e->registry, round->area, SW_NONE); h != SW_NONE;
         h = sw_area_next(&e->registry, round->area, h)) {
        const bool is_set_aside =
            sw_work_is_set_aside(e, sw_work_key(e, (struct sw_work){WORK_EVALUATION, h}));
        const bool is_left_out = !sw_surveyed_read(e, round, h, &one) ||
                                 (round->percent == 100 && !one.was[FROZEN_DRAWN]);

        c->applied[INV_FROZEN] += !is_set_aside;
        if (is_left_out && !exempt(c, EX_SET_ASIDE, is_set_aside))
            violated(c, INV_FROZEN, "%.*s is left out",
                     SW_STR_ARG(sw_intern_text(&e->registry.household_id, h)));
    }
}

void check_survey(struct checker *c, const struct sw_engine *e)
{
    struct sw_rounds rounds = sw_rounds_read(e);

    for (uint32_t i = 0; i < rounds.all.n; i++) {
        if (rounds.all.at[i].day == e->today &&
            !exempt(c, EX_ROUND_DUE, sw_engine_due(e) <= e->today))
            check_round(c, e, &rounds.all.at[i]);
    }
    free(rounds.all.at);
}
