/* corrections.c - updates a case when a record, rule or parameter value behind it is retracted.
 *
 * If the case never had another cause and is still unanswered, it ends as withdrawn. If the same
 * risk then appears after all, the case reopens under the number that people know. If another cause
 * supports the case, it stays open. Each person who was notified gets one correction. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/evaluate/edits.h"

enum { BACK_DAYS = 30 };

/* Returns the highest level that the case would have reached if the retracted event had never
 * arrived, or 0 if there would have been no case. While informants are being asked, returns the
 * case's current level. */
static uint8_t true_level(const struct sw_engine *e, const struct sw_case *c)
{
    /* With no cause left, one that ended on the first day would have ended the case, or was an
     * earlier case's. */
    const bool skips_first_day =
        c->level == 0 && e->rules->workflow->move[c->state][ON_OVER].next != WORKFLOW_REFUSED;
    uint8_t level = sw_level_since(e, c->subject, sw_local_day(e, c->opened) + skips_first_day);

    /* A case that has relapsed would be awaiting its checks, even if it never had a true cause. */
    if (level == 0 && sw_case_waits(e, c) && c->verdict == VERDICT_NONE && c->verdict_by != SW_NONE)
        level = 1;
    return level > c->level && !sw_case_is_asking(e, c) ? level : c->level;
}

static void forget_notified(struct sw_engine *e, uint32_t index, bool keeps_causes)
{
    struct sw_case *c = sw_case_edit(e, index);
    const struct sw_subject *st = sw_subject_of(e, c->subject);
    size_t n;
    struct sw_hit *hits = sw_hits(e, c->subject, &n);

    sw_subject_mark_dirty(e, c->subject);
    /* Let the hits raise a new alert, unless the subject has had a later case, or an earlier
     * finding covers them again. */
    for (size_t i = 0; i < n && st->newest_case == index && st->coping_since == SW_DAY_NEVER; i++) {
        if (!keeps_causes || !sw_is_cause(e, &hits[i]))
            hits[i].noted = 0;
    }
    c->alerted_level = 0;
    c->alerted_at = 0;
}

void sw_case_forget_notified(struct sw_engine *e, uint32_t index)
{
    forget_notified(e, index, false);
}

void sw_case_note_withdrawal_sent(struct sw_engine *e, uint32_t index)
{
    const uint32_t subject = sw_case_at(e, index)->subject;

    forget_notified(e, index,
                    sw_subject_of(e, subject)->level > 0 && !sw_subject_has_ended(e, subject));
}

/* Checks whether a retraction has ended a hit whose rule was named in an earlier message. Clears
 * `is_named` on each such hit, so that it is corrected only once. */
static bool clear_wrong_names(struct sw_engine *e, uint32_t subject)
{
    size_t n;
    struct sw_hit *hits = sw_hits(e, subject, &n);
    bool any = false;

    sw_subject_mark_dirty(e, subject);
    for (size_t i = 0; i < n; i++) {
        bool is_wrong = hits[i].is_named && hits[i].state == HIT_OFF && hits[i].noted == 0;

        any |= is_wrong;
        hits[i].is_named = hits[i].is_named && !is_wrong;
    }
    return any;
}

/* For each enum sw_removal, the kind and text of the step that is added to a case when one of its
 * hits ends for that reason. */
static const struct {
    enum sw_step step;
    const char *text;
} steps[] = {
    [REMOVAL_RETRACTED] = {STEP_WITHDRAWN, "触发的记录已被撤销"},
    [REMOVAL_REPLACED] = {STEP_REPLACED, "部门新报的数替换了触发的记录"},
    [REMOVAL_UNLISTED] = {STEP_UNLISTED, "部门新报的名单里已没有触发的记录"},
    [REMOVAL_RULES] = {STEP_WITHDRAWN, "规则或标准改了，按现在的不成立"},
};

/* Lowers the case's last alert and its visits to `level`, which is the correct one after a
 * retraction. Returns true if people were alerted about a higher level. */
static bool calm(struct sw_engine *e, uint32_t index, uint8_t level)
{
    struct sw_case *c = sw_case_edit(e, index);

    if (level == 0 || e->rules->workflow->state[c->state].cleared)
        return false;
    sw_visits_lower(e, index, level);
    if (c->alerted_level <= level)
        return false;
    c->alerted_level = level;
    return true;
}

/* Checks whether a visit is owed even without the retracted data. */
static bool has_founded_visit(const struct sw_engine *e, const struct sw_case *c,
                              const struct sw_evaluation *f)
{
    for (const struct sw_duty *d = &c->duty[DUTY_YELLOW]; d < c->duty + DUTY_KINDS; d++) {
        if (d->raised != 0 &&
            ((d->is_from_merge && f->removal == REMOVAL_RETRACTED) ||
             sw_level_since(e, c->subject, sw_local_day(e, d->raised)) >= d->level))
            return true;
    }
    return false;
}

void sw_case_correct(struct sw_engine *e, uint32_t index, const struct sw_evaluation *f)
{
    struct sw_case *c = sw_case_edit(e, index);
    uint8_t level = true_level(e, c);
    bool ends = e->rules->workflow->move[c->state][ON_WITHDRAWN].next != WORKFLOW_REFUSED;
    const bool was_unanswered = sw_case_is_unanswered(e, c);
    bool was_wrong = clear_wrong_names(e, c->subject);

    /* If the retraction has lowered nothing, a higher alert did not rest on it. */
    if (f->removal == REMOVAL_RETRACTED && c->level == f->level_before && c->alerted_level > level)
        level = c->alerted_level;
    for (const struct sw_duty *d = &c->duty[DUTY_YELLOW]; d < c->duty + DUTY_KINDS; d++) {
        if (f->removal == REMOVAL_RETRACTED && d->level > level && d->is_from_merge)
            level = d->level;
    }
    sw_step_by(e, index, steps[f->removal].step, SW_STR("engine"), sw_str(steps[f->removal].text));
    sw_change_of(e, index)->is_correction = true;
    if (!sw_level_is_serious(e, c->level) && !has_founded_visit(e, c, f))
        sw_new_alert_end(e, index);
    if (!ends || level > 0) {
        if (!calm(e, index, level) && !was_unanswered)
            return;
        /* The subject's score has fallen to no level, but even without the retracted data it had an
         * alert that no person has examined. Keep that alert's level on the case. */
        if (c->level == 0)
            c->alerted_level = level;
        sw_case_request_notice(e, index, NOTICE_CORRECTED, NOTIFY_PREVIOUS, SW_NONE);
        e->cases->requests.at[e->cases->requests.n - 1].is_wrong = was_wrong;
        return;
    }
    sw_case_request_notice(e, index, NOTICE_WITHDRAWN, NOTIFY_PREVIOUS, SW_NONE);
    sw_case_by_engine(e, index, ON_WITHDRAWN);
}

/* Checks whether the cost that was the case's last news is gone, and none has taken its place. */
static bool is_cost_retracted(struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_history *h = sw_history_of(e, c->subject);

    return (!sw_history_has(h, c->cost_event) || sw_history_is_reversed(h, c->cost_event)) &&
           sw_score(e, c->subject) <= c->known_score;
}

/* Calls off the news of a large cost that passed no line: its unsent texts, and the visit that it
 * alone had asked for. One person's retraction leaves the texts, and asks a second about the visit.
 */
static void withdraw_cost(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_case_edit(e, index);
    bool ends_visit = sw_case_has_new_alert(e, c);

    for (size_t kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++)
        ends_visit &= c->duty[kind].raised == 0 || c->duty[kind].raised == c->news_at;
    if (sw_needs_second_person(e)) {
        if (ends_visit)
            sw_effect_hold(e, c->subject, LOWERING_EFFECT, SW_STR("{}"));
        return;
    }
    c->cost_event = 0;
    sw_step(e, index, STEP_WITHDRAWN, "新增的大额花销已被撤销");
    sw_change_of(e, index)->is_correction = true;
    if (ends_visit)
        sw_new_alert_end(e, index);
    sw_case_request_notice(e, index, NOTICE_CORRECTED, NOTIFY_PREVIOUS, SW_NONE);
    e->cases->requests.at[e->cases->requests.n - 1].is_wrong = ends_visit;
    e->cases->requests.at[e->cases->requests.n - 1].withdraws_cost = true;
    sw_case_changed(e, index);
}

void sw_case_follow_retraction(struct sw_engine *e, uint32_t index, const struct sw_evaluation *f)
{
    const struct sw_case *c = sw_case_at(e, index);
    /* A level that the cost began may last without it, and then keeps its alert and its visit. */
    const bool keeps_rise = c->alerted_at == c->news_at && c->level >= f->level_before;

    if (c->cost_event != 0 && !keeps_rise && is_cost_retracted(e, c))
        withdraw_cost(e, index);
    else if (c->cost_event != 0 && f->review == 0)
        sw_case_edit(e, index)->cost_event = 0; /* the scores can no longer be compared */
    /* A wrongly ended case cannot reopen beside a newer one, so that one owes its visit. One file
     * may have ended it and brought its cause back, and then the retraction adds no cause. */
    while (sw_case_waits(e, sw_case_at(e, index)) && sw_case_ended_wrongly(e, c->earlier, f) &&
           (f->gained_cause || sw_case_at(e, c->earlier)->closed == sw_local_day(e, c->opened))) {
        c = sw_case_at(e, c->earlier);
        if (sw_case_is_asking(e, sw_case_at(e, index)))
            sw_case_stop_asking(e, index);
        if (c->duty[DUTY_STEP].raised == 0 && sw_duties_join(e, index, c))
            sw_step(e, index, STEP_DUE_MOVED, "办结个案%u所依据的记录已被撤销，沿用它的时限",
                    c->number);
        sw_case_changed(e, index);
    }
}

/* ---- reopening ---------------------------------------------------------------------------- */

bool sw_case_is_withdrawn(const struct sw_case *c)
{
    return c->closed != SW_DAY_NEVER && c->cleared == SW_DAY_NEVER && c->kind != CASE_ROUTINE;
}

bool sw_case_ended_wrongly(const struct sw_engine *e, uint32_t index, const struct sw_evaluation *f)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);
    const struct sw_hit *hits;
    size_t n;

    if (c == NULL || f->removal != REMOVAL_RETRACTED || e->today - c->closed > IMPORT_DAYS ||
        c->outcome != l->move[l->start][ON_OVER].outcome)
        return false;
    hits = sw_hits(e, c->subject, &n);
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && hits[i].ended >= sw_local_day(e, c->opened))
            return true;
    }
    return false;
}

uint32_t sw_case_to_reopen(const struct sw_engine *e, uint32_t subject,
                           const struct sw_evaluation *f)
{
    uint32_t index = sw_subject_of(e, subject)->newest_case;
    const struct sw_case *c = index == SW_NONE ? NULL : &e->cases->at[index];
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    if (sw_case_ended_wrongly(e, index, f))
        return index;
    if (c == NULL || !sw_case_is_withdrawn(c))
        return SW_NONE;
    /* Return the subject's withdrawn case, so that it is reopened, if a current hit began on or
     * before the day on which the case closed. That happens after a rollback of rules, for
     * example. */
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && hits[i].since <= c->closed)
            return index;
    }
    return e->today - c->closed <= (f->removal == REMOVAL_RETRACTED ? IMPORT_DAYS : BACK_DAYS)
               ? index
               : SW_NONE;
}

void sw_case_revive(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_case_edit(e, index);

    sw_case_reopen(e, index);
    c->state = e->rules->workflow->start;
    c->outcome = c->reason = 0;
    c->cleared = SW_DAY_NEVER;
    c->nearest = OF_HOUSEHOLD;
    c->has_aged_cause = false;
    sw_duties_reset(e, index);
    sw_case_changed(e, index);
}
