/* case_move.c - the effect of an answer that waits for a second person
 * (cases/second_person/held_moves.c). */
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/cases/second_person/visit_facts.h"
#include "core/engine/review/review.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    static const char *const results[] = {[MOVE_DENIES_ALERT] = "新的预警不再核实",
                                          [MOVE_CLOSES] = "个案办结",
                                          [MOVE_CLEARS] = "解除风险",
                                          [MOVE_MONITORS] = "纳入监测"};
    const struct sw_held_move move = sw_held_move_read(e, held);
    const struct sw_case *c;

    if (move.event == CASE_EVENTS)
        return SW_STR("复核个案的答复；个案已经有了变化");
    c = sw_case_at(e, sw_open_case(e, held->subject));
    return sw_arena_printf(&e->arena, "个案%u“%s”：%s", c->number, sw_case_event_label(move.event),
                           results[sw_move_effect(e, c, move.event)]);
}

static void approve(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_held_move move = sw_held_move_read(e, held);
    const struct sw_unconfirmed_visit visit = {held->subject, move.by,
                                               sw_review_find(e, held->item)->at};

    if (move.event != CASE_EVENTS)
        sw_held_move_apply(e, sw_open_case(e, held->subject), move, e->ctx.author.cadre);
    if (move.event == ON_NOT_TRUE)
        sw_visit_approve_facts(e, visit, e->ctx.author.cadre);
}

const struct sw_effect_kind sw_case_move_effect = {
    .name = HELD_MOVE,
    .describe = describe,
    .approve = approve,
};
