/* evaluate.c - evaluates one household or area on one day: from rules to hits (hits.c), from their
 * score to a level (level.c), and from both to the causes that need an alert (news.c).
 *
 * The next day on which time alone can change any of this becomes the subject's due day. */
#include "core/engine/evaluate/evaluation_internal.h"

/* ---- unconfirmed edits -------------------------------------------------------------------- */

struct sw_hit_list sw_evaluate_trial(struct sw_engine *e, uint32_t subject,
                                     const struct sw_occasion *why, struct sw_hit_list from,
                                     sw_day *due)
{
    struct sw_subject *st = sw_subject_of(e, subject);
    const struct sw_subject real = *st;
    struct sw_hit_list result = {SW_ARENA_ARRAY(&e->arena, struct sw_hit, e->rules->n_rules + 1),
                                 0};
    struct sw_frame frame;
    struct evaluation j = {.e = e,
                           .subject = subject,
                           .frame = &frame,
                           .read_new = why->read_new,
                           .by_time = why->by_time && e->ctx.event_day == SW_DAY_NEVER,
                           .is_trial = true,
                           .due = *due};

    st->hits = memcpy(result.at, from.at, from.n * sizeof(*from.at));
    st->n_hits = (uint16_t)from.n;
    st->borrows_hits = true;
    sw_hits_step(&j, sw_subject_kind(e, subject), why->rules);
    due_by(&j, j.frame->horizon);
    *due = j.due;
    result.n = st->n_hits;
    *st = real;
    return result;
}

/* Evaluates the rules, and then pins the hits that unconfirmed edits have cost. */
static void step_and_pin(struct evaluation *j, struct sw_occasion why, bool is_protected)
{
    const struct sw_hit_list before = sw_hits_copy(j->e, j->subject);

    if (sw_has_pins(j->e, j->subject))
        why.rules = NULL;
    sw_hits_step(j, sw_subject_kind(j->e, j->subject), why.rules);
    due_by(j, j->frame->horizon);
    due_by(j, sw_pins_update(j->e, j->subject, &why, before, is_protected));
}

/* Corrects j->found, in which a hit counts as lost although it was pinned afterwards. `before` and
 * `found` date from the start of the evaluation. */
static void recount_causes(struct evaluation *j, struct sw_hit_list before,
                           struct sw_evaluation found)
{
    bool has_loss = false;
    size_t n;
    const struct sw_hit *hits = sw_hits(j->e, j->subject, &n);

    for (size_t i = 0; i < n; i++) {
        const bool counted = i < before.n && sw_hit_counts(&before.at[i]);

        has_loss |= counted && !sw_hit_counts(&hits[i]);
        if (sw_hit_counts(&hits[i])) /* an unconfirmed income must not make a new cost look small */
            sw_hit_note_gain(j, &hits[i], counted ? before.at[i].score : 0);
        if (!counted && sw_is_cause(j->e, &hits[i])) {
            sw_rules_add(&j->begun, hits[i].rule);
            j->found.gained_cause = true;
        }
    }
    found.gained_cause = j->found.gained_cause;
    if (!has_loss)
        j->found = found;
}

/* Takes the place of sw_hits_step() for a subject that has unconfirmed edits, or may be getting
 * one.
 */
static void step_edited(struct evaluation *j, const struct sw_occasion *why)
{
    const bool is_protected = sw_is_protected(j->e, j->subject);
    const struct sw_hit_list before = sw_hits_copy(j->e, j->subject);
    const struct sw_evaluation found = j->found;

    sw_edits_prune(j->e, j->subject);
    step_and_pin(j, *why, is_protected);
    /* A hit that has begun lasts until its rule's `clear` condition is met, which the edit may not
     * bring about. Nobody is asked about a pin that the next evaluation would find needless. */
    if (sw_has_pins(j->e, j->subject))
        step_and_pin(j, *why, is_protected);
    recount_causes(j, before, found);
    due_by(j, sw_edits_settle(j->e, j->subject, &j->found));
    sw_frame_for_rules(j->e, j->subject, why->rules, j->frame);
}

/* ---- the subject -------------------------------------------------------------------------- */

/* Checks whether the event being evaluated affects a rule whose points are pinned, that is, kept
 * until a second person confirms the change that would lower them (pins.c). */
static bool reaches_pinned_points(const struct evaluation *j)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(j->e, j->subject, &n);

    for (size_t i = 0; i < n && j->read_new != NULL; i++) {
        if (hits[i].pin != 0 && hits[i].score > 0 && sw_rules_has(j->read_new, hits[i].rule))
            return true;
    }
    return false;
}

static void follow_rollback(struct evaluation *j)
{
    const struct sw_subject *st = sw_subject_of(j->e, j->subject);

    j->found.is_rollback = st->rollback_level > 0;
    if (j->found.is_rollback)
        sw_level_roll_back(j->e, j->subject);
    /* The rollback of rules has lowered the level, so report that a change of rules ended a hit. */
    if (st->level < j->found.level_before) {
        j->found.removal = REMOVAL_RULES;
        j->found.lost_cause = true;
    }
}

bool sw_evaluate_subject(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                         struct sw_evaluation *now)
{
    struct sw_frame frame;
    struct evaluation j = {.e = e,
                           .subject = subject,
                           .frame = &frame,
                           .sweep = why->sweep,
                           .read_new = why->read_new,
                           .due = SW_DAY_NEVER};
    enum sw_subject_kind kind = sw_subject_kind(e, subject);
    struct sw_subject *st = sw_subject_of(e, subject);
    int32_t before = st->coping_since == SW_DAY_NEVER ? 0 : sw_weighted_hundredths(e, subject);
    const bool was_pinned = before > 0 && reaches_pinned_points(&j);

    if (sw_skips_evaluation(e))
        return false;
    if (kind == SUBJECT_KINDS)
        /* no rules apply to areas below village level, or to code aliases */
        return false;
    if (!sw_is_area(subject) && e->registry.household[subject].merged_into != SW_NONE)
        return false; /* this household no longer exists: it was merged into another */
    e->evaluator->evaluations++;
    sw_subject_mark_dirty(e, subject);
    j.found.level_before = st->level;
    j.found.removal = why->removal;
    j.by_time = why->by_time && e->ctx.event_day == SW_DAY_NEVER;
    j.removal = why->removal == REMOVAL_RULES ? REMOVAL_NONE : why->removal;
    follow_rollback(&j);
    if (sw_has_edits(e, subject) || sw_is_protected(e, subject))
        step_edited(&j, why);
    else
        sw_hits_step(&j, kind, why->rules);
    due_by(&j, sw_level_step(e, subject));
    j.found.lost_cause |= why->removal == REMOVAL_RULES || why->lost;
    if (sw_cause_was_retracted(&j.found) && !j.found.is_rollback)
        due_by(&j, sw_level_fall(e, subject));
    due_by(&j, j.frame->horizon);
    if (e->ctx.is_shadow) {
        st->due = j.due < st->due ? j.due : st->due;
        *now = j.found;
        return true;
    }
    /* Points that a pin has just released would hide those that the event has added. How many it
     * has added is unknown, so all count as new. */
    sw_note_spent(&j, why, was_pinned && !reaches_pinned_points(&j) ? 0 : before);
    sw_find_news(&j, why->by_time);
    if (sw_is_area(subject) && opens_tasks(&j))
        sw_task_update_lists(&j, why->rules != NULL);
    /* Schedule the subject's next evaluation. If only some rules were evaluated, the day may only
     * move earlier, because the other rules may need the day that is already set. */
    if (why->rules == NULL || j.due < st->due)
        sw_set_due(e, subject, j.due);
    sw_shadow_evaluate(e, subject, why, &j.found);
    e->ctx.by_time = why->by_time;
    *now = j.found;
    return true;
}
