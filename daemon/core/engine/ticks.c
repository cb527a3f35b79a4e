/* ticks.c - the passing of time: new days, the subjects that are due on them, and timers.
 *
 * A tick states how far time has advanced, to a day's midnight or to an instant. All work that is
 * due by then is done in order, each piece at its own time. The state therefore shows neither how
 * often ticks came nor how long the machine was down. At one instant, a new day comes first, then
 * the subjects due on it, and then the timers. A tick does a bounded amount of work, and
 * sw_engine_next() asks for another tick for the rest. */
#include "base/crypto/checksum.h"
#include "base/text/i18n.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/notify/kinds/faults.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/forecast.h"
#include <stdlib.h>

/* Towards a tick's limit of work, evaluating one area counts as this many households. */
enum { AREA_WEIGHS = 25 };

/* ---- timers ------------------------------------------------------------------------------- */

static void fire_case(struct sw_engine *e, uint32_t index)
{
    sw_clock_fire(e, index, sw_is_held(e, index));
}

/* The handlers for each kind of timer. A queue entry fires only if `wanted` still returns its
 * instant, so a module moves or cancels a timer by changing the instant that it stores. */
static const struct {
    /* Returns the instant for which the timer with this index is now set, or SW_TIME_NEVER. */
    sw_time (*wanted)(const struct sw_engine *e, uint32_t index);
    void (*fire)(struct sw_engine *e, uint32_t index);
} timers[SW_TIMER_KINDS] = {
    [SW_TIMER_CASE] = {sw_clock_wanted, fire_case},
    [SW_TIMER_PEOPLE] = {sw_people_wanted, sw_people_fire},
    [SW_TIMER_NOTICE] = {sw_notice_wanted, sw_notice_fire},
    [SW_TIMER_STORMS] = {sw_storm_drain_wanted, sw_storm_drain_fire},
    [SW_TIMER_CHANNEL] = {sw_channel_wanted, sw_channel_fire},
    [SW_TIMER_ALIVE] = {sw_alive_wanted, sw_alive_fire},
    [SW_TIMER_EXPIRY] = {sw_expiry_wanted, sw_expiry_fire},
    [SW_TIMER_APPLICATIONS] = {sw_applications_wanted, sw_applications_fire},
    [SW_TIMER_REVIEWS] = {sw_reminders_wanted, sw_reminders_fire},
    [SW_TIMER_WEEKLY] = {sw_weekly_wanted, sw_weekly_fire},
    [SW_TIMER_EMERGENCIES] = {sw_emergencies_wanted, sw_emergencies_fire},
    [SW_TIMER_VILLAGES] = {sw_villages_wanted, sw_villages_fire},
    [SW_TIMER_ITEM_LADDER] = {sw_item_ladder_wanted, sw_item_ladders_fire},
    [SW_TIMER_FEEDS] = {sw_feeds_report_wanted, sw_feeds_report_fire},
    [SW_TIMER_PAUSES] = {sw_pauses_wanted, sw_pauses_fire},
    [SW_TIMER_LADDER] = {sw_ladder_wanted, sw_ladder_fire},
    [SW_TIMER_DELETIONS] = {sw_deletions_wanted, sw_deletions_fire},
};

/* Checks whether the forecast of one area leaves a timer out. Those are the timers of other areas'
 * cases, of counts for the county's officers, and of digests, which choose among all overdue cases.
 */
static bool stands_still(const struct sw_engine *e, uint64_t timer)
{
    uint32_t index = (uint32_t)timer;

    if (!sw_is_local_forecast(e))
        return false;
    switch (timer >> 32) {
    case SW_TIMER_CASE:
    case SW_TIMER_LADDER: break;
    case SW_TIMER_REVIEWS: return true;
    case SW_TIMER_PEOPLE: return index == PEOPLE_COUNT;
    case SW_TIMER_NOTICE:
        if (sw_notice_get(e, index)->waits == WAIT_OVERDUE)
            return true;
        index = sw_notice_get(e, index)->index;
        break;
    default: return false;
    }
    return index != SW_NONE && sw_stands_still(e, sw_case_at(e, index)->subject);
}

/* Returns the earliest timer that is still valid, or NULL. Timers that were moved or cancelled are
 * dropped from the front of the queue on the way. */
static const struct sw_due *next_timer(struct sw_engine *e)
{
    const struct sw_due *top;

    while ((top = sw_timer_at(e, 0)) != NULL &&
           (timers[top->who >> 32].wanted(e, (uint32_t)top->who) != top->when ||
            stands_still(e, top->who)))
        sw_timer_pop(e);
    return top;
}

void sw_timers_drop_stale(struct sw_engine *e)
{
    next_timer(e);
}

/* Advances the engine's time to `when`, but not beyond the arrival time of the current input. First
 * sends the messages that are due at the old time. Returns false, without advancing, if there were
 * more of them than one tick may send, or if one of them now waits for a time before `when`. */
static bool advance_to(struct sw_engine *e, sw_time when)
{
    if (when > e->ctx.received)
        when = e->ctx.received;
    if (when <= e->now)
        return true;
    if (!sw_flush_cases(e) || (next_timer(e) != NULL && next_timer(e)->when < when))
        return false;
    e->now = when;
    return true;
}

/* Fires a timer that has left the queue, unless its work is set aside. */
static void fire(struct sw_engine *e, uint64_t timer)
{
    const uint32_t index = (uint32_t)timer;
    bool begins;

    switch (timer >> 32) {
    case SW_TIMER_CASE:
    case SW_TIMER_LADDER:
        begins = sw_work_begin(e, WORK_DEADLINE, sw_case_at(e, index)->subject);
        break;
    case SW_TIMER_NOTICE: begins = sw_notice_begin_work(e, sw_notice_get(e, index)); break;
    default: begins = sw_work_begin(e, WORK_TIMER, timer); break;
    }
    if (!begins)
        return;
    timers[timer >> 32].fire(e, index);
    sw_notify_take_requests(e);
    sw_work_end(e);
}

/* Fires the timers of the ladders whose steps are due within sw_ladder_leeway(). */
static void fire_close_ladders(struct sw_engine *e)
{
    enum { LADDERS_MAX = 1000 };
    SW_ROWS(struct sw_due) ladders = {0}, others = {0};
    const struct sw_due *top;

    while (ladders.n < LADDERS_MAX && (top = next_timer(e)) != NULL &&
           top->when <= e->now + sw_ladder_leeway(e)) {
        if (top->who >> 32 == SW_TIMER_LADDER)
            *SW_ADD(ladders) = *top;
        else
            *SW_ADD(others) = *top;
        sw_timer_pop(e);
    }
    for (uint32_t i = 0; i < others.n; i++)
        sw_timer_set(e, others.at[i].when, (enum sw_timer_kind)(others.at[i].who >> 32),
                     (uint32_t)others.at[i].who);
    for (uint32_t i = 0; i < ladders.n; i++) {
        if (sw_ladder_wanted(e, (uint32_t)ladders.at[i].who) == ladders.at[i].when)
            fire(e, ladders.at[i].who);
    }
    free(ladders.at);
    free(others.at);
}

/* Fires the timers that are due before `end`, in order. Returns false if another tick is needed to
 * finish. */
static bool fire_before(struct sw_engine *e, sw_time end)
{
    const size_t steps = e->ctx.fx->steps.n;
    const struct sw_due *top;
    int n = 0;

    while ((top = next_timer(e)) != NULL && top->when < end) {
        struct sw_due due = *top;
        sw_day day = sw_local_day(e, due.when);

        if (n == DUE_PER_TICK || e->ctx.fx->steps.n - steps >= STEPS_PER_TICK ||
            !advance_to(e, due.when))
            return false;
        top = next_timer(e);
        if (top == NULL || top->when != due.when || top->who != due.who)
            /* Start over, because advance_to() sent messages that added an earlier timer or
             * cancelled this one. */
            continue;
        sw_timer_pop(e);
        /* One tick fires only a limited number of timers. Count this one towards the limit, unless
         * it belongs to a notice, because most of those timers do little work. */
        n += due.who >> 32 != SW_TIMER_NOTICE;
        /* Advance the date if the timer lies on a day whose midnight had no tick of its own. */
        if (day > e->today)
            e->today = day;
        /* `by_time` records that the last evaluation of rules was caused by a new day or new rules.
         * Clear it before firing a timer, so that the timer's work is not attributed to an
         * evaluation earlier in this tick. */
        e->ctx.by_time = false;
        fire(e, due.who);
        if (due.who >> 32 == SW_TIMER_LADDER)
            fire_close_ladders(e);
        sw_arena_reset(&e->arena);
        if ((due.who >> 32 == SW_TIMER_EXPIRY || due.who >> 32 == SW_TIMER_DELETIONS) &&
            sw_engine_due(e) <= e->today)
            /* This timer has made subjects due for evaluation. Stop firing timers, so that they are
             * evaluated before time advances. */
            return false;
    }
    return true;
}

/* ---- days --------------------------------------------------------------------------------- */

/* Runs a job of the new day, unless the job with this number is set aside. A job that a replay
 * repeats must not be skipped, and is called directly. */
static void run_daily(struct sw_engine *e, uint32_t number, void (*job)(struct sw_engine *e))
{
    if (sw_work_begin(e, WORK_DAILY, number))
        job(e);
    sw_work_end(e);
}

static bool begin_day(struct sw_engine *e, sw_day day)
{
    uint32_t area;

    if (!advance_to(e, sw_local_midnight(e, day)))
        return false;
    e->today = day;
    while ((area = sw_registry_recode(&e->registry, day)) != SW_NONE)
        sw_follow_recode(e, area);
    if (sw_people_pass_day(e))
        sw_owners_mark_changed(e);
    run_daily(e, 0, sw_owners_pass_day);
    /* Save the changed rows before sw_alerts_pass_day() starts the new day, because the changed
     * counts of alerts have to be saved under the day that is ending. */
    sw_persist_dirty(e);
    sw_alerts_pass_day(e);
    sw_feeds_pass_day(e);
    sw_feeds_notify(e);
    run_daily(e, 1, sw_messages_pass_day);
    run_daily(e, 2, sw_reviews_pass_day);
    run_daily(e, 3, sw_alive_pass_day);
    run_daily(e, 4, sw_unhandled_pass_day);
    run_daily(e, 5, sw_applications_pass_day);
    run_daily(e, 6, sw_weekly_pass_day);
    return true;
}

/* Evaluates the subjects that are due today, up to the limit of one tick. Returns false if some are
 * left. */
static bool evaluate_due(struct sw_engine *e)
{
    const size_t steps = e->ctx.fx->steps.n;
    uint32_t subject;

    for (int n = 0; n < DUE_PER_TICK && e->ctx.fx->steps.n - steps < STEPS_PER_TICK &&
                    (subject = sw_take_due(e)) != SW_NONE;
         n += sw_is_area(subject) ? AREA_WEIGHS : 1) {
        if (!sw_evaluation_begin_work(e, subject))
            continue;
        sw_assess_due(e, subject);
        sw_notify_take_requests(e);
        sw_work_end(e);
        sw_arena_reset(&e->arena);
    }
    return sw_engine_due(e) > e->today;
}

/* ---- inputs ------------------------------------------------------------------------------- */

static uint64_t fingerprint_of(const struct sw_input *in)
{
    const uint64_t head[] = {(uint64_t)in->now, (uint64_t)in->seq << 8 | in->kind};

    return sw_checksum(sw_checksum(0, head, sizeof(head)), in->body.p, in->body.n);
}

void sw_input_remember(struct sw_engine *e, const struct sw_input *in)
{
    e->pipeline->last_input = fingerprint_of(in);
}

bool sw_engine_ends_with(const struct sw_engine *e, const struct sw_input *in)
{
    return e->pipeline->last_input == fingerprint_of(in);
}

/* Stores the number and arrival time of a new input, and normally advances the engine's time to
 * that arrival. A tick is excepted, because it advances the time step by step. So is an input such
 * as a delivery report that arrives while ticks for missed time are still to come. */
void sw_input_begin(struct sw_engine *e, const struct sw_input *in)
{
    bool any_time = in->kind == SW_IN_DELIVERY_REPORT || in->kind >= SW_IN_OUTAGE;

    e->ctx.seq = in->seq;
    e->ctx.received = in->now;
    if (in->kind != SW_IN_TICK && (!any_time || sw_engine_next_moment(e) > in->now))
        e->now = in->now;
}

/* ---- ticks -------------------------------------------------------------------------------- */

static bool read_tick(const struct sw_engine *e, struct sw_str body, sw_day *day, sw_time *when)
{
    const struct sw_zone *zone = e->rules->schema->zone;

    if (sw_date_parse(body, day))
        *when = sw_zone_midnight(zone, *day);
    else if (sw_rfc3339_parse(body, when))
        *day = sw_zone_day(zone, *when);
    else
        return false;
    return e->today == SW_DAY_NEVER || *day >= e->today;
}

/* Replays a tick from the log without making decisions. It only advances the day and time, applies
 * the changes of area codes that take effect, and updates the health of the feeds. */
static enum sw_verdict replay_tick(struct sw_engine *e, sw_day day, sw_time when)
{
    uint32_t area;

    if (e->today == SW_DAY_NEVER || day > e->today) {
        e->today = day;
        while ((area = sw_registry_recode(&e->registry, day)) != SW_NONE)
            sw_follow_recode(e, area);
        sw_feeds_pass_day(e);
        sw_feeds_notify(e);
    }
    when = when < e->ctx.received ? when : e->ctx.received;
    e->now = when > e->now ? when : e->now;
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_tick_apply(struct sw_engine *e, const struct sw_input *in)
{
    bool is_retracting = sw_retraction_progress(e) > 0;
    sw_time when;
    sw_day day;

    if (!read_tick(e, in->body, &day, &when))
        return sw_refuse(e, SW_REFUSED_BAD_DATE,
                         _("a tick must carry today's date or a later one"));
    if (day > e->today || is_retracting)
        sw_before_change(e, SW_NONE);
    if (day > e->today) {
        sw_retraction_finish(e);
        sw_batch_settle(e, NULL, SW_ANY_BATCH); /* a table that was broken off has no end */
    }
    sw_retraction_continue(e);
    if (e->ctx.replaying)
        return replay_tick(e, day, when);
    if (is_retracting && day == e->today)
        return SW_VERDICT_ACCEPTED;
    while (sw_engine_is_ending_backfill(e)) {
        sw_clocks_end_backfill(e);
        sw_storm_hold_go_live(e);
        if (day == e->today)
            return SW_VERDICT_ACCEPTED;
    }
    if (e->today == SW_DAY_NEVER || day > e->today) {
        if (!fire_before(e, sw_local_midnight(e, day)) || !begin_day(e, day))
            return SW_VERDICT_ACCEPTED;
        e->pipeline->spread = SW_DAY_NEVER;
    }
    if (sw_upgrade_is_pending(e))
        sw_upgrade_reevaluate(e);
    e->ctx.event_day = e->pipeline->spread;
    e->ctx.is_statement = e->pipeline->spread_is_statement;
    if (evaluate_due(e)) {
        e->ctx.event_day = e->pipeline->spread = SW_DAY_NEVER;
        if (e->ctx.upgrade_day != UPGRADE_PENDING)
            e->ctx.upgrade_day = SW_DAY_NEVER;
        if (fire_before(e, when + 1))
            advance_to(e, when);
    }
    return SW_VERDICT_ACCEPTED;
}

/* ---- backfill and outages ----------------------------------------------------------------- */

enum sw_verdict sw_mode_apply(struct sw_engine *e, const struct sw_input *in)
{
    bool begins = sw_str_is(in->body, "begin");

    if (in->kind == SW_IN_OUTAGE && sw_str_is(in->body, "restart")) {
        sw_send_queue_rebuild(e);
        sw_households_due(e);
        /* If the program was just upgraded, put off evaluating the households until the engine has
         * caught up on the time during which it was not running. */
        sw_upgrade_hold(e);
        return SW_VERDICT_ACCEPTED;
    }
    if (!begins && !sw_str_is(in->body, "end"))
        return sw_refuse(e, SW_REFUSED_ENVELOPE,
                         _("a backfill or outage input must be \"begin\" or \"end\""));
    if (in->kind == SW_IN_OUTAGE) {
        e->ctx.outage = begins;
        if (!begins)
            sw_notices_after_outage(e);
        return SW_VERDICT_ACCEPTED;
    }
    sw_backfill_set(e, begins);
    return SW_VERDICT_ACCEPTED;
}

/* ---- the next tick ------------------------------------------------------------------------ */

sw_time sw_engine_next(const struct sw_engine *e)
{
    if (e->today != SW_DAY_NEVER &&
        (sw_engine_due(e) <= e->today || sw_upgrade_is_pending(e) ||
         sw_engine_is_ending_backfill(e) || sw_retraction_progress(e) > 0 ||
         (sw_notices_are_queued(e) && !e->ctx.outage)))
        return sw_local_midnight(e, e->today);
    return sw_engine_next_moment(e);
}

sw_time sw_engine_next_moment(const struct sw_engine *e)
{
    const struct sw_zone *zone = e->rules->schema->zone;
    const struct sw_due *top = sw_timer_at(e, 0);
    sw_time midnight;

    if (e->today == SW_DAY_NEVER)
        return SW_TIME_NEVER;
    midnight = sw_zone_midnight(zone, e->today);
    /* If timers are overdue, ask for one tick at the engine's current time, which fires them
     * all. */
    if (top != NULL && top->when <= e->now)
        return e->now > midnight ? e->now : midnight;
    midnight = sw_zone_midnight(zone, e->today + 1);
    return top != NULL && top->when < midnight ? top->when : midnight;
}

/* Returns the instant at which this timer will cause a message about the case `index`, or
 * SW_TIME_NEVER if it will cause none. */
static sw_time notice_by(const struct sw_engine *e, const struct sw_due *timer, uint32_t index)
{
    uint32_t which = (uint32_t)timer->who;
    const struct sw_notice *n;

    if (timers[timer->who >> 32].wanted(e, which) != timer->when)
        return SW_TIME_NEVER;
    if (timer->who >> 32 == SW_TIMER_CASE && which == index && !sw_is_held(e, index))
        return sw_clock_next_notice(e, index);
    if (timer->who >> 32 == SW_TIMER_STORMS && which == sw_storm_holding(e, index))
        /* A storm holds back the case's alert, and this timer begins a morning on which the storm
         * drains. */
        return timer->when;
    n = timer->who >> 32 == SW_TIMER_NOTICE ? sw_notice_get(e, which) : NULL;
    if (n == NULL || n->index != index)
        return SW_TIME_NEVER;
    return timer->when;
}

sw_time sw_engine_case_next_notice(const struct sw_engine *e, int64_t number)
{
    uint32_t index = sw_case_find(e, number);
    sw_time first = SW_TIME_NEVER;

    if (index == SW_NONE || sw_case_at(e, index)->closed != SW_DAY_NEVER)
        return SW_TIME_NEVER;
    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = sw_notice_get(e, i)->next) {
        if (sw_notice_get(e, i)->waits == WAIT_NOTHING || sw_notice_get(e, i)->waits == WAIT_TURN)
            return e->now;
    }
    for (size_t i = 0; sw_timer_at(e, i) != NULL; i++) {
        sw_time at = notice_by(e, sw_timer_at(e, i), index);

        first = at < first ? at : first;
    }
    return first;
}

struct sw_str sw_engine_tick(const struct sw_engine *e, sw_time at, char text[SW_RFC3339_SIZE])
{
    const struct sw_zone *zone = e->rules->schema->zone;
    sw_day day = sw_zone_day(zone, at);

    return sw_str(sw_zone_midnight(zone, day) == at
                      ? sw_date_format(day, text)
                      : sw_rfc3339_format(at, sw_zone_offset(zone, at), text));
}
