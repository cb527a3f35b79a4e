/* extensions.c - keeps the deadline of a serious case when an outsider reports help.
 *
 * The answer is recorded and the case moves, so no help is delayed. Only the weeks or months that
 * the new state allows wait for a second person, who answers too or approves the review item. */
#include "core/engine/cases/cases_internal.h"

static bool is_help(enum sw_case_event event)
{
    return event == ON_MEASURE || event == ON_GREEN || event == ON_PAPERS;
}

bool sw_extension_is_seconded(const struct sw_engine *e, const struct sw_case *c,
                              enum sw_case_event event, uint32_t by)
{
    const struct sw_held_effect *held = sw_answer_held(e, c, HELD_EXTENSION);

    return held != NULL && (is_help(event) || event == ON_NEEDS_HELP) &&
           !sw_account_is(e, sw_review_find(e, held->item)->author, by);
}

/* Checks whether the action claims, on one person's word, that help is under way. Withdrawing one's
 * own proposal does, and so does a finding of need that leaves the case in its state. */
static bool claims_help(const struct sw_engine *e, const struct sw_act *a,
                        const struct sw_case *before, const struct sw_case *c)
{
    if (a->event == ON_DISAGREED)
        return sw_is_same_person(e, a->by, before->proposer);
    return is_help(a->event) || (a->event == ON_NEEDS_HELP && c->state == before->state);
}

/* Checks whether the case's state gives time for help, and asks nobody for an answer. */
static bool is_for_help(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];

    return !st->waits && !st->asks && !st->cleared && st->lasts == 0;
}

void sw_extension_guard(struct sw_engine *e, uint32_t index, const struct sw_act *a,
                        const struct sw_case *before)
{
    const struct sw_case *c = sw_case_at(e, index);
    const bool ends_alert = sw_case_has_new_alert(e, before) && !sw_case_has_new_alert(e, c);
    const bool has_moved = c->state != before->state;
    bool is_held;

    if (e->ctx.backfill || c->closed != SW_DAY_NEVER ||
        !sw_level_is_serious(e, sw_subject_of(e, c->subject)->level) ||
        sw_is_own_visitor(e, c, a->by))
        return;
    is_held = claims_help(e, a, before, c) && is_for_help(e, c) &&
              sw_step_keep_deadline(e, index, before);
    /* An answer that leaves the case as it is, such as one more measure of help, is routine. It
     * needs no review item or message. */
    if (!has_moved && !ends_alert)
        return;
    if (is_held)
        sw_answer_hold(
            e, c, a->by, HELD_EXTENSION,
            sw_arena_printf(&e->arena, "{\"case\":%u,\"level\":%u}", c->number, c->level));
    if (is_held || ends_alert || is_help(a->event))
        sw_witness_request(e, index, a, OF_HOUSEHOLD);
}

void sw_extension_grant(struct sw_engine *e, uint32_t index)
{
    sw_effects_drop(e, sw_case_at(e, index)->subject, HELD_EXTENSION);
    sw_step_begin(e, index);
    sw_case_changed(e, index);
}
