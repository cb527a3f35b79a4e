/* held_moves.c - keeps a move that needs a second person, where the workflow has no state to wait
 * in. That is the denial of a new alert, or a county's own short cut to an ending or to monitoring.
 *
 * The case and its deadline go on unchanged. A second person either gives the same answer, or
 * approves the review item. */
#include "core/engine/cases/cases_internal.h"

void sw_answer_hold(struct sw_engine *e, const struct sw_case *c, uint32_t by, const char *effect,
                    struct sw_str details)
{
    const struct sw_author sender = e->ctx.author;

    e->ctx.author = SW_NO_AUTHOR;
    e->ctx.author.cadre = by;
    e->ctx.author.act = (uint64_t)c->number << 32 | c->steps;
    if (by != SW_NONE)
        e->ctx.author.account =
            sw_intern_add(&e->registry.texts, sw_arena_printf(&e->arena, "account/%.*s",
                                                              SW_STR_ARG(sw_cadre_id(e, by))));
    sw_effect_hold(e, c->subject, effect, details);
    e->ctx.author = sender;
}

const struct sw_held_effect *sw_answer_held(const struct sw_engine *e, const struct sw_case *c,
                                            const char *effect)
{
    size_t n;
    const struct sw_held_effect *held = sw_effects_of(e, c->subject, &n);

    for (size_t i = 0; i < n && c->kind != CASE_ROUTINE; i++) {
        if (strcmp(held[i].effect, effect) == 0 &&
            sw_review_find(e, held[i].item)->state == SW_REVIEW_WAITING)
            return &held[i];
    }
    return NULL;
}

void sw_move_hold(struct sw_engine *e, uint32_t index, const struct sw_act *a)
{
    const struct sw_case *c = &e->cases->at[index];
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_monitored_kind *kind = sw_category_chosen(e, c, a);
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    if (sw_held_move_of(e, c).event == a->event)
        return;
    sw_jw_object(&w);
    sw_jw_member(&w, "state", l->state[c->state].name);
    sw_jw_member(&w, "event", sw_str(sw_case_event_name(a->event)));
    sw_jw_member(&w, "category", kind == NULL ? SW_STR("") : kind->name);
    sw_jw_end(&w);
    sw_effects_drop(e, c->subject, HELD_MOVE);
    sw_answer_hold(e, c, a->by, HELD_MOVE, sw_buf_move(&details, &e->arena));
    if (a->by != SW_NONE)
        sw_witness_request(e, index, a,
                           sw_level_is_urgent(e, c->level) &&
                                   !sw_is_above_village(sw_case_roles(e, index, a->by))
                               ? OF_TOWNSHIP
                               : OF_HOUSEHOLD);
}

struct sw_held_move sw_held_move_read(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_json *details = sw_review_details(e, held->details);
    const uint32_t index = sw_open_case(e, held->subject);
    const enum sw_case_event event = sw_workflow_event(sw_json_text(details, "event"));
    const struct sw_case *c = index == SW_NONE ? NULL : &e->cases->at[index];

    if (c == NULL || event == CASE_EVENTS || sw_move_effect(e, c, event) == MOVE_ORDINARY ||
        c->state != sw_workflow_state(e->rules->workflow, sw_json_text(details, "state")) ||
        (event != ON_NOT_TRUE && sw_procedure_refusal(e, c, event).n > 0))
        return (struct sw_held_move){.event = CASE_EVENTS, .by = SW_NONE};
    return (struct sw_held_move){event, sw_review_find(e, held->item)->author.cadre,
                                 sw_json_text(details, "category")};
}

struct sw_held_move sw_held_move_of(struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_held_effect *held = sw_answer_held(e, c, HELD_MOVE);

    if (held == NULL)
        return (struct sw_held_move){.event = CASE_EVENTS, .by = SW_NONE};
    return sw_held_move_read(e, held);
}
