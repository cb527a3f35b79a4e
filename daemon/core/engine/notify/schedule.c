/* schedule.c - decides whether a notice is sent now or has to wait.
 *
 * Notices are scheduled when their input ends, so that those created together are handled together.
 * Notices caused by a new day or by new rules are scheduled only after the whole county has been
 * evaluated. A wrong parameter then shows in the number of alerts, before any message has been
 * sent. Corrections wait likewise, so that those of one retracted file share their texts.
 *
 * The checks are, in order: the storm guard, quiet hours, similar news sent a moment ago, and
 * the number of texts that the receiver has had today. One input handles a limited number of
 * notices, the most urgent first. Ticks follow at once for the rest. */
#include "core/engine/cases/changes/changes.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/state/work.h"

enum { DECIDED_AT_ONCE = 500 };

bool sw_notice_is_ready(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->waits == WAIT_TURN ||
           (n->waits == WAIT_NOTHING &&
            !((n->by_time || sw_is_correction(n->kind)) && sw_engine_due(e) <= e->today));
}

/* ---- scheduling one notice ---------------------------------------------------------------- */

/* Returns when the recipient of `n` last had news of the same kind, rule and area, or 0 if there
 * was none. An alert that was dropped or withdrawn does not count, nor does one below `level`. */
static sw_time last_similar(struct sw_engine *e, const struct sw_notice *n, uint8_t level)
{
    const struct sw_notice *at = e->notify->notices.at;
    sw_time last = 0;

    for (uint32_t i = sw_notices_to(e, n->to); i != SW_NONE; i = at[i].next_to) {
        const sw_time when = at[i].sent.at > at[i].since ? at[i].sent.at : at[i].since;

        if (at[i].kind == n->kind && at[i].waits == WAIT_FINISHED && at[i].place == n->place &&
            at[i].rule == n->rule && when > last && sw_notice_level(e, &at[i]) >= level &&
            (at[i].sent.knows != KNOWS_NOTHING || sw_is_correction(n->kind)))
            last = when;
    }
    return last;
}

/* Returns the time until which news waits to be grouped with similar news. It lies in the past if
 * the notice need not wait. */
static sw_time gathers_until(struct sw_engine *e, const struct sw_notice *n)
{
    sw_time until;

    if (!sw_is_bundled_news(n->kind))
        return 0;
    until = sw_bundling_end(e, n, last_similar(e, n, 0));
    return until <= e->now && e->rules->sending.group_first_waits ? sw_bundling_end(e, n, n->since)
                                                                  : until;
}

/* Works like gathers_until() for red news. The first alert of a burst leaves at once, and so does
 * one that repeats a lost text. */
static sw_time red_gathers_until(struct sw_engine *e, const struct sw_notice *n)
{
    if (!(sw_is_bundled_red(e, n) || sw_calls_off_emergency(e, n)) || n->sent.losses > 0)
        return 0;
    return last_similar(e, n, sw_notice_level(e, n)) +
           e->rules->sending.group_red_seconds * SW_SECOND;
}

/* Delays a notice until `until`, and adds a step to its case with the reason, the receiver and the
 * new time. An example is "免打扰时段，给王干部的消息推迟到2026-03-02 07:00" (quiet hours: the
 * message to Cadre Wang is postponed until that time). */
static void delay(struct sw_engine *e, struct sw_notice *n, enum sw_wait waits, sw_time until,
                  const char *why)
{
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(until, sw_zone_offset(e->rules->schema->zone, until), text);
    sw_notice_wait(e, n, waits, until,
                   sw_arena_printf(&e->arena, "%s，给%.*s的消息推迟到%.10s %.5s", why,
                                   SW_STR_ARG(sw_receiver_name(e, n->to)), text, text + 11));
}

static void delay_for_digest(struct sw_engine *e, struct sw_notice *n)
{
    const sw_time until = sw_bundling_end(e, n, n->since);

    delay(e, n, WAIT_BUDGET, until > e->now ? until : e->now, "今天的短信多，几件合成一条");
}

/* Lets the repeat of a ladder's text wait. It is dropped instead if it would outlast the emergency,
 * or if an escalation waits behind it, which would then miss the morning's digest. */
static void delay_ladder_text(struct sw_engine *e, struct sw_notice *n, sw_time until)
{
    if (n->has_escalation || until >= sw_emergency_until(e, n->index))
        sw_notice_finish(e, n, STEP_NOT_SENT,
                         sw_arena_printf(&e->arena, "不久前已经发给%.*s，这次不再发",
                                         SW_STR_ARG(sw_receiver_name(e, n->to))));
    else
        delay(e, n, WAIT_GROUP, until, "已经发过，再发的合成一条");
}

static void schedule(struct sw_engine *e, struct sw_notice *n)
{
    bool to_group = (n->to & TEAM_BIT) != 0;
    bool urgent = sw_notice_is_urgent(e, n);
    sw_time until;

    if (n->kind == NOTICE_ENDED) {
        sw_ending_schedule(e, n);
        return;
    }
    if (n->kind == NOTICE_WORDS) {
        sw_words_schedule(e, n);
        return;
    }
    if (sw_notice_drop_if_obsolete(e, n))
        return;
    if (sw_is_preliminary(n->kind)) {
        sw_morning_wait(e, n);
        return;
    }
    if (sw_is_for_overdue_digest(e, n) && sw_was_reported_lately(e, n))
        sw_notice_finish(e, n, STEP_NOT_SENT,
                         sw_arena_printf(&e->arena, "%d天内已经点名报过，不再重复",
                                         e->rules->sending.repeat_days));
    else if (sw_is_for_overdue_digest(e, n))
        delay(e, n, WAIT_OVERDUE, sw_daily_text_at(e, n), "督办每天汇总一次");
    else if ((!urgent || sw_can_wait_for_morning(e, n)) &&
             (until = sw_quiet_until(e, n, e->now)) != 0)
        delay(e, n, WAIT_QUIET, until, "免打扰时段");
    else if (n->kind == NOTICE_UNACKNOWLEDGED && (until = sw_ladder_text_at(e, n)) > e->now)
        delay_ladder_text(e, n, until);
    else if (n->kind == NOTICE_UNACKNOWLEDGED)
        sw_ladder_schedule(e, n);
    else if (n->missed && !sw_is_rationed_reminder(e, n))
        sw_notice_wait(e, n, WAIT_BUDGET, e->now, SW_STR(""));
    else if (sw_is_bundled_reminder(e, n))
        sw_reminder_schedule(e, n);
    else if ((until = urgent ? red_gathers_until(e, n) : gathers_until(e, n)) > e->now)
        delay(e, n, WAIT_GROUP, until, "同村同因的合并成一条");
    else if (!urgent && !to_group && n->index != SW_NONE && !sw_budget_allows(e, n->to))
        delay_for_digest(e, n);
    else
        sw_send_group(e, n);
}

/* ---- the send queue ----------------------------------------------------------------------- */

/* Returns the notice's key in the send queue: the highest level first, then the earliest deadline.
 * Notices that a storm holds get a negative key and come before all others, so that a storm's
 * notices are released together and can then be grouped. */
static int64_t queue_key(const struct sw_engine *e, const struct sw_notice *n)
{
    const int64_t latest = (INT64_C(1) << 56) - 1;
    sw_time due = n->index == SW_NONE ? 0 : sw_case_at(e, n->index)->due;

    return ((int64_t)(LEVELS_MAX - sw_notice_level(e, n)) << 56 |
            (due == 0 || due > latest ? latest : due)) -
           (n->waits == WAIT_STORM ? INT64_MAX : 0);
}

void sw_send_queue_push(struct sw_engine *e, const struct sw_notice *n)
{
    sw_heap_push(&e->notify->queue, queue_key(e, n), (uint64_t)(n - e->notify->notices.at));
}

void sw_send_queue_rebuild(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;

    m->queue.n = 0;
    for (uint32_t i = 0; i < m->notices.n; i++) {
        const struct sw_notice *n = &m->notices.at[i];

        if (n->waits == WAIT_TURN ||
            (n->waits == WAIT_STORM && m->storms.at[n->holder].state != STORM_HELD))
            sw_send_queue_push(e, n);
    }
}

void sw_notice_make_due(struct sw_engine *e, struct sw_notice *n)
{
    sw_notice_mark_dirty(e, n);
    sw_storm_leave(e, n);
    if (n->index != SW_NONE && !n->of_disaster) /* the family may have moved meanwhile */
        n->place = sw_place_of(e, sw_case_at(e, n->index)->subject);
    n->waits = WAIT_TURN;
    if (n->kind != NOTICE_STORM)
        n->holder = SW_NONE;
    sw_send_queue_push(e, n);
}

/* Checks whether any new notice may enter the send queue now. Those caused by a new day or new
 * rules must wait until every subject has been evaluated, which can take many ticks. */
static bool is_any_ready(const struct sw_engine *e)
{
    const struct sw_notify *m = e->notify;
    uint32_t i = 0;

    while (i < m->fresh.n && !sw_notice_is_ready(e, &m->notices.at[m->fresh.at[i]]))
        i++;
    return i < m->fresh.n;
}

void sw_notices_sort_new(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    struct sw_heap order = {.n = 0};

    for (uint32_t i = 0; i < m->fresh.n; i++)
        sw_heap_push(&order, m->notices.at[m->fresh.at[i]].index, m->fresh.at[i]);
    for (uint32_t i = 0; i < m->fresh.n; i++) {
        m->fresh.at[i] = (uint32_t)sw_heap_top(&order)->who;
        sw_heap_pop(&order);
    }
    sw_heap_free(&order);
}

/* Moves the new notices that are ready into the send queue, and leaves the others for later. */
static void queue_fresh(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t n_left = 0;

    for (uint32_t i = 0; i < m->fresh.n; i++) {
        struct sw_notice *n = &m->notices.at[m->fresh.at[i]];

        if (n->waits != WAIT_NOTHING)
            continue;
        if (sw_notice_is_ready(e, n))
            sw_notice_make_due(e, n);
        else
            m->fresh.at[n_left++] = m->fresh.at[i];
    }
    m->fresh.n = n_left;
}

/* Checks whether a change of its case may end the wait of a reminder or of a ladder's text. */
static bool is_prompt_outdated(struct sw_engine *e, const struct sw_notice *n)
{
    if (!sw_is_prompt(n->kind) || n->waits != WAIT_GROUP)
        return false;
    return n->kind == NOTICE_UNACKNOWLEDGED ? n->has_escalation || sw_ladder_text_at(e, n) == 0
                                            : sw_local_day(e, n->until) > e->today;
}

/* Reschedules the delayed news about each case that has changed and is now red. Normally the alert
 * for the rise to red does that, in combine() in notices.c. But a case that returns to red within
 * the cooldown raises no new alert.
 *
 * Also reschedules a changed case's reminders that wait for another day, since the case may now be
 * red or answered, and the texts of its ladder that are no longer mere repeats. */
static void follow_changed_cases(struct sw_engine *e)
{
    uint32_t index;

    for (uint32_t k = 0; (index = sw_changed_case(e, k)) != SW_NONE; k++) {
        const bool is_red = sw_level_is_urgent(e, sw_case_at(e, index)->level);

        for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
            if ((is_red && sw_is_news(n->kind) &&
                 (n->waits == WAIT_QUIET || n->waits == WAIT_GROUP || n->waits == WAIT_BUDGET)) ||
                (n->waits == WAIT_TABLE && sw_skips_storms(e, index)) || is_prompt_outdated(e, n))
                sw_notice_renew(e, n);
        }
    }
}

/* Checks whether an answer or a level has overtaken the correction `n`, while it waited. */
static bool is_overtaken(const struct sw_engine *e, const struct sw_case *c,
                         const struct sw_notice *n)
{
    const struct sw_alert *a = sw_alert_find(e, n->alert);

    if (a != NULL && a->ending == ENDING_WITHDRAWN)
        return false;
    return !sw_case_is_unanswered(e, c) ||
           (!c->alerts.is_groundless && c->level > 0 && c->level >= n->sent.level);
}

/* Holds the unsent notices of each changed case that awaits its withdrawal, and reschedules them
 * once it no longer does. */
static void follow_withdrawals(struct sw_engine *e)
{
    uint32_t index;

    for (uint32_t k = 0; (index = sw_changed_case(e, k)) != SW_NONE; k++) {
        const struct sw_case *c = sw_case_at(e, index);

        sw_case_stop_awaiting_withdrawal(e, index, -1);
        for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
            const bool awaits = n->waits != WAIT_FINISHED && sw_notice_awaits_withdrawal(e, n);

            if (n->waits == WAIT_FINISHED || awaits == (n->waits == WAIT_APPROVAL))
                continue;
            if (!awaits && n->kind == NOTICE_CORRECTED && is_overtaken(e, c, n))
                sw_notice_finish(e, n, STEP_NOT_SENT, SW_STR(""));
            else
                sw_notice_renew(e, n);
        }
    }
}

/* Reschedules the notices whose quiet hours have been shortened by new rules. */
static void follow_quiet_hours(struct sw_engine *e)
{
    struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = 0; i < e->notify->notices.n; i++) {
        if (at[i].waits == WAIT_QUIET && sw_quiet_until(e, &at[i], e->now) < at[i].until)
            sw_notice_renew(e, &at[i]);
    }
}

bool sw_notices_flush(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    size_t steps;

    follow_withdrawals(e);
    sw_storms_follow(e);
    follow_changed_cases(e);
    if (e->ctx.outage)
        return true;
    if (m->recheck && sw_engine_due(e) > e->today) {
        m->recheck = false;
        sw_storm_queue_held(e, SW_NONE);
        follow_quiet_hours(e);
    }
    sw_tasks_guard(e);
    if (is_any_ready(e)) {
        sw_notices_sort_new(e);
        sw_storm_guard(e);
        queue_fresh(e);
    }
    steps = e->ctx.fx->steps.n;
    for (int n = 0;
         n < DECIDED_AT_ONCE && e->ctx.fx->steps.n - steps < STEPS_PER_TICK && m->queue.n > 0;
         n++) {
        bool is_held = sw_heap_top(&m->queue)->when < 0;
        struct sw_notice *next = &m->notices.at[(uint32_t)sw_heap_top(&m->queue)->who];

        sw_heap_pop(&m->queue);
        if (next->waits != (is_held ? WAIT_STORM : WAIT_TURN))
            /* Skip this stale entry of the send queue. Since its notice was queued, the notice has
             * been sent together with another one, or has changed state. */
            continue;
        if (!sw_notice_begin_work(e, next))
            continue;
        if (is_held)
            sw_storm_handle_notice(e, next);
        else
            schedule(e, next);
        sw_work_end(e);
    }
    sw_storms_end(e);
    return m->queue.n == 0;
}

/* ---- timers ------------------------------------------------------------------------------- */

bool sw_notice_begin_work(struct sw_engine *e, const struct sw_notice *n)
{
    if (n->index == SW_NONE)
        return sw_work_begin(e, WORK_TEXT, n->kind);
    if (sw_work_begin(e, WORK_NOTICE, sw_case_at(e, n->index)->subject))
        return true;
    if (sw_is_alert(n->kind))
        sw_emergency_report_unsent(e, sw_case_at(e, n->index)->subject, OBSTACLE_SET_ASIDE);
    return false;
}

sw_time sw_notice_wanted(const struct sw_engine *e, uint32_t i)
{
    const struct sw_notice *n = &e->notify->notices.at[i];

    return n->waits == WAIT_NOTHING || n->waits >= WAIT_TURN ? SW_TIME_NEVER : n->until;
}

void sw_notice_fire(struct sw_engine *e, uint32_t i)
{
    struct sw_notice *n = &e->notify->notices.at[i];

    if (n->waits == WAIT_BUDGET && !e->ctx.outage) {
        sw_send_digest(e, n->to);
    } else if (n->waits == WAIT_MORNING && !e->ctx.outage) {
        sw_morning_send(e, n->to);
    } else if (n->waits == WAIT_OVERDUE && !e->ctx.outage) {
        sw_overdue_send(e, n->to);
    } else if (n->waits == WAIT_TABLE) {
        sw_storm_evaluate_table(e);
    } else {
        n->missed = n->missed || n->waits == WAIT_BUDGET;
        sw_notice_renew(e, n);
    }
}

void sw_notices_after_outage(struct sw_engine *e)
{
    sw_storms_restore_timers(e);
    /* Levels and deadlines may have changed while the queue stood still. */
    sw_send_queue_rebuild(e);
    for (uint32_t i = 0; i < e->notify->fresh.n; i++) {
        struct sw_notice *n = &e->notify->notices.at[e->notify->fresh.at[i]];

        if (n->waits != WAIT_NOTHING ||
            !(sw_is_preliminary(n->kind) || (sw_is_prompt(n->kind) && (n->to & TEAM_BIT) == 0)))
            continue;
        sw_notice_mark_dirty(e, n);
        n->missed = true;
    }
}
