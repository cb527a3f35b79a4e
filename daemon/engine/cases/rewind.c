/* rewind.c - returns a subject and its case to the checkpoint of a retracted file.
 *
 * A trial evaluates today's facts as if they had all arrived just after the checkpoint. If that
 * alerts nobody and keeps the level, then every change of the case was the file's doing. Otherwise
 * the case is corrected as after a single retraction (corrections.c), and listed as an exception.
 */
#include "engine/cases/cases_internal.h"
#include "engine/evaluate/edits.h"
#include "engine/state/departures.h"
#include <stdlib.h>

struct rewind {
    struct sw_engine *e;
    struct sw_checkpoint *p;
    struct sw_subject *st;
    struct sw_subject trial; /* its first hits correspond to those of `st` */
    sw_day day;              /* of the checkpoint */
    bool was_open;           /* the checkpoint has an open case */
    bool has_news;           /* something other than the file has raised an alert, or would have */
};

/* ---- the trial ---------------------------------------------------------------------------- */

/* Checks whether all of a rule's events since the checkpoint came from the retracted file. Returns
 * false if that is unknown. It is known only for a rule that alerts on every event (`each_time`)
 * and reads no area's events, and only if the checkpoint records an earlier case. */
static bool is_reported_by_file_alone(const struct rewind *r, uint32_t rule)
{
    const struct sw_ruleset *rs = r->e->rules;

    for (uint32_t i = 0; i < rs->schema->n_streams; i++) {
        if (rs->schema->streams[i].scope == SW_AREA && sw_rules_has(&rs->by_stream[i], rule))
            return false;
    }
    return rs->rule[rule].each_time && r->p->index != SW_NONE && !r->p->has_repeat &&
           !sw_is_area(r->p->subject);
}

/* Gives a hit of the trial the state that it had at the checkpoint. */
static void set_back(struct rewind *r, struct sw_hit *hit)
{
    const struct sw_rule *rule = &r->e->rules->rule[hit->rule];
    const struct sw_hit now = *hit;

    if (sw_checkpoint_hit(r->e, r->p, hit)) {
        /* The cause may have ended and come back in the days between. */
        r->has_news |= !rule->is_summand && sw_hit_counts(&now) && now.since > r->day &&
                       now.since != r->p->retracted;
        r->has_news |= rule->each_time && r->p->has_repeat && !r->was_open;
    } else if (!sw_hit_counts(hit)) {
        if (is_reported_by_file_alone(r, hit->rule))
            return;
        /* A cause that has come and gone may have been true. But a sum also crosses its line and
         * back between the rows of one file. */
        r->has_news |= !rule->is_summand && r->st->has_open_case && hit->since >= r->day &&
                       sw_hit_counted(hit, r->day + (rule->again != NULL));
    } else if (hit->since >= r->day) {
        hit->noted = 0;
        if (hit->state == HIT_KEPT)
            return;
        /* It has to meet its `when` again, and not merely fail its `clear`. */
        hit->state = HIT_WAITING;
        hit->since -= rule->wait;
    }
}

static void run_trial(struct rewind *r)
{
    struct sw_engine *e = r->e;

    r->trial = *r->st;
    r->trial.hits = SW_ARENA_ARRAY(&e->arena, struct sw_hit, e->rules->n_rules + 1);
    r->trial.level = r->p->was.level;
    r->trial.coping_since = r->p->coping_since;
    r->trial.spent = r->p->spent;
    for (size_t i = 0; i < r->st->n_hits; i++) {
        r->trial.hits[i] = r->st->hits[i];
        if (!e->rules->rule[r->st->hits[i].rule].task)
            set_back(r, &r->trial.hits[i]);
    }
    r->has_news |= sw_evaluate_state(e, r->p->subject, &r->trial);
    for (size_t i = 0; i < r->st->n_hits; i++) {
        /* A silent feed keeps a hit from beginning, but does not end one. */
        if (r->trial.hits[i].state == HIT_HELD && sw_is_cause(e, &r->st->hits[i])) {
            r->trial.hits[i] = r->st->hits[i];
            r->has_news |= !e->rules->rule[r->st->hits[i].rule].is_summand;
        }
    }
    r->trial.level = sw_level_of_hits(e->rules, r->trial.hits, r->trial.n_hits, r->p->was.level);
    r->has_news |= r->trial.level > r->p->was.level;
    /* A household that has ended gets no new case below orange. */
    if (!r->was_open && sw_subject_has_ended(e, r->p->subject) &&
        !sw_level_is_serious(e, r->trial.level) && r->trial.level > 0 &&
        r->trial.level == r->p->was.level)
        r->has_news = false;
    /* Without the file that brought it back, a family in another county would have got none. */
    if (!r->was_open && r->st->has_open_case && sw_is_handed_over(e, r->p->subject))
        r->has_news = false;
}

/* Checks whether the trial lacks the subject's i-th hit because of an unconfirmed retraction, move
 * or merge. Unlike an added record, such an edit cannot be left out of a trial. */
static bool is_lost_by_edit(const struct rewind *r, size_t i)
{
    const struct sw_edit *edit = sw_edit_of_pin(r->e, r->p->subject, r->st->hits[i].pin);

    return edit != NULL && edit->kind == EDIT_OTHER && !sw_hit_counts(&r->trial.hits[i]);
}

/* Checks whether the subject's i-th hit is a cause only because of the file. */
static bool is_unfounded(const struct rewind *r, size_t i)
{
    return sw_is_cause(r->e, &r->st->hits[i]) && !sw_hit_counts(&r->trial.hits[i]) &&
           !is_lost_by_edit(r, i);
}

/* Checks whether the file has prolonged a cause, or hidden a cause or points whose return
 * would pass for news, or changed the points that rank a question. None of these leaves a step. */
static bool has_silent_effect(const struct rewind *r)
{
    if (r->was_open && sw_case_is_asking(r->e, &r->p->was) &&
        sw_score_of_hits(r->e->rules, r->trial.hits, r->trial.n_hits, SW_DAY_NEVER) !=
            sw_score(r->e, r->p->subject))
        return true;
    for (size_t i = 0; i < r->st->n_hits; i++) {
        if (is_unfounded(r, i) && r->trial.level < r->st->level)
            return true;
    }
    for (size_t i = 0; i < r->trial.n_hits; i++) {
        if (sw_is_cause(r->e, &r->trial.hits[i]) &&
            (i >= r->st->n_hits || !sw_hit_counts(&r->st->hits[i]) ||
             (r->st->coping_since != SW_DAY_NEVER &&
              r->trial.hits[i].score > r->st->hits[i].score)))
            return true;
    }
    return false;
}

/* ---- whether the case can return ---------------------------------------------------------- */

static bool is_same_case(const struct rewind *r)
{
    return r->was_open && r->st->newest_case == r->p->index;
}

/* Checks whether the subject's newest case has come since the checkpoint, and still has a level.
 * If it has none, something other than the retraction has ended its causes. */
static bool has_extra_case(const struct rewind *r)
{
    return r->st->level > 0 && r->st->newest_case != SW_NONE &&
           (r->st->newest_case != r->p->index || sw_case_is_withdrawn(&r->p->was)) &&
           !sw_case_is_withdrawn(sw_case_at(r->e, r->st->newest_case));
}

/* Returns the case before `index` if that has also come since the checkpoint, and else SW_NONE. The
 * rows of one file can open and end several cases. */
static uint32_t earlier_extra_case(const struct rewind *r, uint32_t index)
{
    const uint32_t earlier = sw_case_at(r->e, index)->earlier;

    if (earlier == SW_NONE || sw_case_at(r->e, earlier)->opened < r->p->at)
        return SW_NONE;
    return earlier == r->p->index ? SW_NONE : earlier;
}

static bool is_decided(const struct sw_engine *e, const struct sw_case *c)
{
    if (c->closed != SW_DAY_NEVER)
        return c->verdict_by != SW_NONE || sw_vote_count(c, VOTE_COPES) > 0;
    return e->rules->workflow->move[c->state][ON_WITHDRAWN].next == WORKFLOW_REFUSED;
}

/* Checks whether a person's answer prevents the withdrawal of any case opened since the
 * checkpoint. */
static bool is_extra_case_decided(const struct rewind *r)
{
    for (uint32_t i = r->st->newest_case; i != SW_NONE; i = earlier_extra_case(r, i)) {
        if (is_decided(r->e, sw_case_at(r->e, i)))
            return true;
    }
    return false;
}

static enum sw_exception find_obstacle(const struct rewind *r)
{
    const struct sw_checkpoint *p = r->p;

    if (p->exception > EXCEPTION_OTHER_CAUSE)
        return (enum sw_exception)p->exception;
    if ((has_extra_case(r) || (r->was_open && !is_same_case(r))) && is_extra_case_decided(r))
        return EXCEPTION_ACTED;
    if (r->has_news)
        return EXCEPTION_OTHER_CAUSE;
    for (size_t i = 0; i < r->st->n_hits; i++) {
        if (is_lost_by_edit(r, i))
            return EXCEPTION_OTHER_CAUSE;
    }
    if (r->st->has_open_case && !is_same_case(r) && !has_extra_case(r))
        return EXCEPTION_OTHER_CAUSE;
    if (!r->was_open)
        return EXCEPTION_NONE;
    if (!r->st->has_open_case && sw_subject_has_ended(r->e, p->subject) &&
        !sw_level_is_serious(r->e, p->was.level))
        return EXCEPTION_OTHER_CAUSE;
    return r->trial.level == p->was.level ? EXCEPTION_NONE : EXCEPTION_OTHER_CAUSE;
}

/* Checks whether a serious case would lose a level or a serious cause or, if it `returns`, would
 * end, change its state or gain time. */
static bool eases_serious_case(const struct rewind *r, bool returns)
{
    const struct sw_case *was = &r->p->was;
    const struct sw_case *c;

    if (!sw_has_serious_case(r->e, r->p->subject))
        return false;
    for (size_t i = 0; i < r->st->n_hits; i++) {
        if (is_unfounded(r, i) &&
            (r->trial.level < r->st->level ||
             sw_level_is_serious(r->e, r->e->rules->rule[r->st->hits[i].rule].hard)))
            return true;
        /* The cause would hang on a colleague's edit, which this act's author may confirm. */
        if (returns && sw_hit_counts(&r->st->hits[i]) && r->trial.hits[i].pin != 0 &&
            r->trial.hits[i].pin != r->st->hits[i].pin)
            return true;
    }
    c = sw_case_at(r->e, r->st->newest_case);
    return returns && (!is_same_case(r) || was->level < c->level || was->state != c->state ||
                       was->due > c->due || (c->has_new_alert && !was->has_new_alert) ||
                       (sw_clock_due(c) != 0 && !sw_clock_is_held(was) && sw_clock_due(was) == 0));
}

/* ---- returning ---------------------------------------------------------------------------- */

static void retract_hit(struct sw_hit *hit)
{
    hit->state = HIT_OFF;
    hit->score = 0;
    hit->ended = hit->noted = 0;
    hit->pin = 0;
}

/* Takes back the points that the file had added without changing the open case. An evaluation
 * would take their loss for that of the case's cause, and correct or withdraw the case. */
static void drop_points(const struct rewind *r)
{
    if (!r->st->has_open_case || eases_serious_case(r, false))
        return;
    for (size_t i = 0; i < r->st->n_hits; i++) {
        if (is_unfounded(r, i) && r->e->rules->rule[r->st->hits[i].rule].hard == 0) {
            retract_hit(&r->st->hits[i]);
            sw_change_of(r->e, r->st->newest_case)->has_new_grounds = true;
            sw_case_changed(r->e, r->st->newest_case);
        }
    }
}

static void restore_subject(const struct rewind *r)
{
    struct sw_engine *e = r->e;

    for (size_t i = 0; i < r->trial.n_hits; i++) {
        const struct sw_hit *wanted = &r->trial.hits[i];

        if (sw_is_cause(e, wanted)) {
            struct sw_hit *hit = sw_hit_of(e, r->p->subject, wanted->rule);
            const uint32_t n = hit->n;

            *hit = *wanted;
            hit->n = n;
        } else if (i < r->st->n_hits && is_unfounded(r, i)) {
            retract_hit(&r->st->hits[i]);
        }
    }
    if (r->trial.level < r->st->level)
        sw_retract_alerts(e, r->p->subject, r->trial.level);
    else if (r->trial.level > r->st->level && r->was_open)
        sw_record_decision(e, r->p->subject, ALERT_RAISED, r->trial.level, SW_STR(""));
    sw_level_set(e, r->p->subject, r->trial.level);
    r->st->coping_since = r->trial.coping_since;
    r->st->spent = r->trial.spent;
}

static void withdraw_extra_case(const struct rewind *r, uint32_t index)
{
    struct sw_engine *e = r->e;
    const struct sw_workflow *l = e->rules->workflow;
    struct sw_case *c = sw_case_edit(e, index);

    c->level = r->st->level;
    sw_step(e, index, STEP_WITHDRAWN, "触发的记录已被撤销");
    if (c->closed == SW_DAY_NEVER) {
        sw_clear_wrong_names(e, c->subject);
        sw_case_request_notice(e, index, NOTICE_WITHDRAWN, NOTIFY_PREVIOUS, SW_NONE);
        sw_case_by_engine(e, index, ON_WITHDRAWN);
    } else if (l->move[l->start][ON_WITHDRAWN].outcome < l->n_outcomes) {
        c->outcome = l->move[l->start][ON_WITHDRAWN].outcome;
        c->cleared = SW_DAY_NEVER;
    }
    sw_case_changed(e, index);
}

/* Withdraws every case opened since the checkpoint, because the case that was open then is about to
 * reopen. */
static void withdraw_successors(const struct rewind *r)
{
    uint32_t next;

    for (uint32_t i = r->st->newest_case; i != SW_NONE; i = next) {
        next = earlier_extra_case(r, i);
        sw_case_edit(r->e, i)->earlier = SW_NONE;
        if (!sw_case_is_withdrawn(sw_case_at(r->e, i)))
            withdraw_extra_case(r, i);
    }
}

/* Notifies people of a case that has returned from the state `left`. */
static void announce(const struct rewind *r, const struct sw_case *left)
{
    struct sw_engine *e = r->e;
    const uint32_t index = r->p->index;
    const struct sw_case *c = sw_case_at(e, index);
    const bool is_wrong = sw_clear_wrong_names(e, c->subject);
    /* An alert that still waits will name the right level. A new notice could jump the queue. */
    const bool is_in_line =
        sw_case_is_unanswered(e, left) && sw_clock_is_held(left) && sw_clock_is_held(&r->p->was);

    if (left->closed == SW_DAY_NEVER && left->state != c->state) {
        sw_case_request_notice(e, index, NOTICE_WITHDRAWN, NOTIFY_PREVIOUS, SW_NONE);
    } else if (sw_case_is_asking(e, c)) {
        return;
    } else if (left->closed != SW_DAY_NEVER && sw_clock_is_held(&r->p->was)) {
        sw_case_request_notice(e, index, NOTICE_ALERT, NOTIFY_ALL, SW_NONE);
    } else if (left->closed != SW_DAY_NEVER || (left->level < c->level && !is_in_line)) {
        sw_case_request_notice(e, index, NOTICE_CAUSE, NOTIFY_ALL, SW_NONE);
    } else {
        sw_case_request_notice(e, index, NOTICE_CORRECTED, NOTIFY_PREVIOUS, SW_NONE);
        e->cases->requests.at[e->cases->requests.n - 1].is_wrong = is_wrong;
    }
}

/* Gives the case its deadline back. Returns false if a wait has to begin again instead, because
 * messages cannot be unsent, nor the steps of the days between be made up for. */
static bool restore_clock(const struct rewind *r, const struct sw_case *left)
{
    struct sw_engine *e = r->e;
    const uint32_t index = r->p->index;
    const struct sw_case *was = &r->p->was;
    const bool has_moved = left->state != was->state;

    if (has_moved && sw_case_is_asking(e, was) &&
        (left->closed != SW_DAY_NEVER || sw_clock_due(was) <= e->now)) {
        sw_votes_clear(e, index, true);
        sw_case_ask_and_advise(e, index);
        return false;
    }
    if (sw_clock_is_held(was) && !(sw_clock_is_held(left) && !has_moved)) {
        if (has_moved || (left->level != was->level && !sw_case_is_asking(e, was)))
            sw_clock_restart(e, index);
        return false;
    }
    if (has_moved || left->due != was->due || left->clock.paused != was->clock.paused ||
        left->clock.spent != was->clock.spent)
        sw_clock_put_back(e, index, was);
    if (was->clock.paused != 0)
        return was->clock.until > e->now;
    return was->due > e->now ||
           e->rules->workflow->move[was->state][ON_DUE].next == WORKFLOW_REFUSED;
}

static enum sw_exception restore_case(const struct rewind *r)
{
    struct sw_engine *e = r->e;
    const uint32_t index = r->p->index;
    const struct sw_case *was = &r->p->was;
    struct sw_case *c = sw_case_edit(e, index);
    const struct sw_case left = *c;

    sw_step(e, index,
            left.closed != SW_DAY_NEVER ? STEP_RAISED
            : left.level < was->level   ? STEP_RISEN
            : left.level > was->level   ? STEP_LOWERED
                                        : STEP_CAUSE_GONE,
            "导入的文件已撤回，恢复到导入以前");
    if (left.closed != SW_DAY_NEVER)
        sw_case_reopen(e, index);
    c->level = was->level;
    c->state = was->state;
    c->outcome = was->outcome;
    c->verdict = was->verdict;
    c->seen_points = was->seen_points;
    c->reason = was->reason;
    c->cleared = was->cleared;
    c->checks = was->checks;
    c->nearest = was->nearest;
    c->has_new_alert = was->has_new_alert;
    sw_case_note_alert(e, index, was->alerted_level, was->alerted_at);
    sw_case_choose_route(e, index);
    if (c->level > left.level)
        sw_case_task_end(e, index);
    sw_change_of(e, index)->has_new_grounds = true;
    sw_case_changed(e, index);
    announce(r, &left);
    return restore_clock(r, &left) ? EXCEPTION_NONE : EXCEPTION_RESTARTED;
}

/* Takes the file's effects out of the checkpoints that later files have taken. */
static void rebase_later(const struct rewind *r)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(r->e, r->p->subject);

    for (struct sw_checkpoint *q = r->p + 1; q < SW_ARRAY_END(list.at, list.n); q++) {
        free(q->causes);
        q->causes = r->p->causes == NULL ? NULL : sw_strdup(r->p->causes);
        q->index = r->p->index;
        q->was = r->p->was;
        q->coping_since = r->p->coping_since;
        q->spent = r->p->spent;
        q->has_changed = false;
        q->exception = EXCEPTION_NONE;
        if (q->stage != CHECKPOINT_STANDS)
            q->stage = CHECKPOINT_DONE;
        sw_checkpoint_save(r->e, q);
    }
}

static void assess(const struct rewind *r, struct sw_occasion why)
{
    struct sw_evaluation found;

    if (sw_evaluate_subject(r->e, r->p->subject, &why, &found))
        sw_case_follow(r->e, r->p->subject, &found);
}

static enum sw_exception go_back(const struct rewind *r, const struct sw_occasion *why)
{
    const bool withdraws = has_extra_case(r);
    enum sw_exception exception = EXCEPTION_NONE;

    r->e->ctx.by_time = false;
    restore_subject(r);
    if (withdraws)
        withdraw_extra_case(r, r->st->newest_case);
    if (r->was_open && !is_same_case(r))
        withdraw_successors(r);
    if (r->was_open)
        exception = restore_case(r);
    rebase_later(r);
    assess(r, *why); /* for tasks, the due day and the shadow ruleset */
    return exception;
}

/* ---- a case that cannot return ------------------------------------------------------------ */

/* Evaluates the subject as after any retraction, except that a visit which was due before the file
 * gains no time. If `drops` is set, no `clear` condition keeps a cause that the file began. */
static void correct(const struct rewind *r, struct sw_occasion why, bool drops)
{
    struct sw_engine *e = r->e;
    const struct sw_case *was = &r->p->was;
    const sw_time due = r->was_open ? sw_case_at(e, r->p->index)->due : 0;
    const struct sw_case *c;

    for (size_t i = 0; drops && i < r->st->n_hits; i++) {
        struct sw_hit *hit = &r->st->hits[i];

        if (is_unfounded(r, i) && e->rules->rule[hit->rule].clear != NULL) {
            retract_hit(hit);
            why.lost = true;
        }
    }
    assess(r, why);
    if (!r->was_open || sw_open_case(e, r->p->subject) != r->p->index)
        return;
    c = sw_case_at(e, r->p->index);
    if (c->due != due && sw_clock_due(was) != 0 && sw_clock_due(c) > was->due &&
        !sw_case_is_asking(e, was) &&
        (c->state == was->state || (sw_case_waits(e, was) && sw_case_waits(e, c))))
        sw_clock_put_back(e, r->p->index, was);
}

/* ---- one checkpoint ----------------------------------------------------------------------- */

/* Checks whether a later checkpoint of the subject is about to be tried. */
static bool has_later_try(const struct rewind *r)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(r->e, r->p->subject);

    for (const struct sw_checkpoint *q = r->p + 1; q < SW_ARRAY_END(list.at, list.n); q++) {
        if (q->stage == r->p->stage)
            return true;
    }
    return false;
}

static void settle(struct rewind *r, const struct sw_occasion *why)
{
    struct sw_engine *e = r->e;
    struct sw_checkpoint *p = r->p;
    enum sw_exception exception;

    sw_subject_mark_dirty(e, p->subject);
    sw_edits_prune(e, p->subject);
    run_trial(r);
    exception = find_obstacle(r);
    if (exception != EXCEPTION_NONE && has_later_try(r)) {
        /* Leave the evaluation to that one, which may still get the case back. */
    } else if (!p->has_changed && !has_silent_effect(r)) {
        drop_points(r);
        assess(r, *why);
        exception = p->exception == EXCEPTION_MERGED ? EXCEPTION_MERGED : EXCEPTION_NONE;
    } else if (p->stage != CHECKPOINT_APPROVED &&
               eases_serious_case(r, exception == EXCEPTION_NONE)) {
        correct(r, *why, false);
        p->stage = CHECKPOINT_WAITS;
        p->act = e->ctx.author.act;
        if (sw_needs_second_person(e))
            sw_effect_hold(e, p->subject, LOWERING_EFFECT, SW_STR("{}"));
        return;
    } else if (exception == EXCEPTION_NONE) {
        exception = go_back(r, why);
    } else {
        correct(r, *why, exception != EXCEPTION_MERGED);
    }
    p->stage = CHECKPOINT_DONE;
    p->exception = (uint8_t)exception;
}

bool sw_rewind(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, subject);
    bool is_assessed = false;

    if (list.n == 0 || e->ctx.replaying || sw_subject_kind(e, subject) == SUBJECT_KINDS)
        return false;
    for (struct sw_checkpoint *p = list.at; p < SW_ARRAY_END(list.at, list.n); p++) {
        if (p->stage != CHECKPOINT_RETRACTED && p->stage != CHECKPOINT_APPROVED)
            continue;
        settle(&(struct rewind){.e = e,
                                .p = p,
                                .st = sw_subject_of(e, subject),
                                .day = sw_local_day(e, p->at),
                                .was_open = p->index != SW_NONE && p->was.closed == SW_DAY_NEVER},
               why);
        sw_checkpoint_save(e, p);
        is_assessed = true;
    }
    return is_assessed;
}
