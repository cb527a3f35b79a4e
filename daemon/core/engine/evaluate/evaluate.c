/* evaluate.c - evaluates one household or area on one day: from rules to hits (hits.c), from their
 * score to a level (level.c), and from both to the causes that need an alert (news.c).
 *
 * The next day on which time alone can change any of this becomes the subject's due day. */
#include "core/engine/evaluate/evaluation_internal.h"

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
    sw_hits_step(&j, kind, why->rules);
    sw_level_update(e, subject);
    j.found.lost_cause |= why->removal == REMOVAL_RULES;
    due_by(&j, j.frame->horizon);
    sw_note_spent(&j, why, before);
    sw_find_news(&j, why->by_time);
    /* Schedule the subject's next evaluation. If only some rules were evaluated, the day may only
     * move earlier, because the other rules may need the day that is already set. */
    if (why->rules == NULL || j.due < st->due)
        sw_set_due(e, subject, j.due);
    e->ctx.by_time = why->by_time;
    *now = j.found;
    return true;
}
