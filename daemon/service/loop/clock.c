/* clock.c - the county's time: when the system clock is trusted, and how the engine catches up from
 * the log's last moment to the present.
 *
 * Days cannot be undone once they are in the log, and a machine may boot with any date. While
 * it runs, leaps.c checks its clock against the uptime. After a boot there is only the log:
 *
 *     ───────────── log's time ──── plus AHEAD (a week) ────────────────────────►
 *     behind:            │ near:          │ far ahead:
 *     time stops, but    │ the clock is   │ time stops, but alerts are sent, until an
 *     alerts are sent    │ trusted        │ event or a person confirms the clock
 *
 * If the engine has missed more than GAP, an outage is logged first. Notifications that fell due
 * during the outage are sent when it ends. */
#include "base/os/log.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "service_internal.h"

#define HOUR (3600 * SW_SECOND)
#define DAY  (24 * HOUR)
#define YEAR (365 * DAY)
/* the system clock is trusted up to this far ahead of the log's latest time */
#define AHEAD (7 * DAY)
/* While the log is empty, the system clock is trusted up to this long after the earliest plausible
 * date (sw_service_conf.earliest). */
#define AT_FIRST (10 * YEAR)
/* The system clock counts as wrong once it is more than this behind the log's latest time. A
 * smaller step back is an ordinary adjustment. */
#define BEHIND HOUR
#define GAP    HOUR

/* The longest time, in seconds, that the engine catches up with the clock before the event loop
 * serves its sockets again. The limit is a time and not a number of clock ticks, because the cost
 * of one tick varies widely. Several senders may each use it up in one turn of the loop. */
#define TURN 0.01
/* Catching up waits for a busy writer once the open batch holds this many bytes of effects. */
enum { BATCH_BYTES = 2 << 20 };

/* ---- the clock ---------------------------------------------------------------------------- */

sw_time sw_service_clock(const struct sw_service *p, sw_time *off)
{
    sw_time leap;
    sw_time wall = sw_service_checked_time(p, &leap);
    bool is_new = p->now == 0;
    sw_time log = is_new ? p->conf.earliest : p->now;

    *off = 0;
    if (sw_engine_in_backfill(p->engine) || log == 0)
        return wall > log ? wall : log;
    if (wall < log - (is_new ? 0 : BEHIND) || wall > log + (is_new ? AT_FIRST : AHEAD))
        *off = wall - log;
    return *off > 0 || wall < log ? log : wall;
}

void sw_service_confirm_clock(struct sw_service *p)
{
    sw_time wall = p->conf.hooks.now(p->conf.hooks.ctx);

    sw_service_forget_boot(p);
    if (wall > p->now)
        p->now = wall;
    sw_service_more_to_do(p);
}

sw_time sw_service_now(const struct sw_service *p)
{
    sw_time off;

    return sw_service_clock(p, &off);
}

sw_time sw_service_leap(const struct sw_service *p)
{
    sw_time leap;

    sw_service_checked_time(p, &leap);
    return leap;
}

bool sw_service_confirms_clock(const struct sw_service *p, const struct sw_offer *o)
{
    const struct sw_envelope *env = &o->event;
    sw_time off;
    sw_time wall = sw_service_clock(p, &off) + off;

    if (!env->has_time ||
        sw_schema_stream(sw_ruleset_schema(sw_engine_rules(p->engine)), env->type) == NULL)
        return false;
    if (sw_service_leap(p) != 0)
        return o->feed.n > 0 && !o->is_row && sw_service_confirms_leap(p, env->time);
    return off > 0 && env->time > wall - 2 * DAY && env->time < wall + DAY;
}

/* Returns true if the system clock is currently distrusted, and the event's time is plausible as
 * the real time. It must be less than a day after a clock that is far ahead or, if the clock is
 * behind, less than a year after the log's latest time. */
static bool may_be_now(const struct sw_service *p, const struct sw_envelope *env)
{
    sw_time off;
    sw_time log = sw_service_clock(p, &off);
    sw_time event_time = env->has_known && env->known > env->time ? env->known : env->time;

    if (sw_service_leap(p) > 0)
        off += sw_service_leap(p);
    return off != 0 && event_time < log + (off > 0 ? off + DAY : YEAR);
}

bool sw_service_is_ahead(struct sw_service *p, const struct sw_offer *o, enum sw_refusal why)
{
    return why == SW_REFUSED_NOT_YET && o->is_valid && may_be_now(p, &o->event);
}

/* Logs the state of the clock whenever it changes. */
static void log_clock_state(struct sw_service *p, sw_time off)
{
    static const char *const words[] = {
        "the clock is behind the log's time, which waits for it",
        "the clock is right again",
        ("the clock is more than a week ahead of the log, whose time waits until an event or "
         "`shouwang clock confirm` confirms it"),
    };
    int is = (off > 0) - (off < 0);

    if (is == p->clock_state)
        return;
    p->clock_state = is;
    sw_log(is == 0 ? SW_LOG_INFO : SW_LOG_ERROR, "store", words[is + 1], "seconds=%lld",
           (long long)(off / SW_SECOND));
}

/* ---- catching up -------------------------------------------------------------------------- */

static void tick(struct sw_service *p, sw_time at, sw_time now)
{
    char text[SW_RFC3339_SIZE];

    sw_service_apply_own(p, SW_IN_TICK, now, sw_engine_tick(p->engine, at, text));
    if (!sw_service_is_filling(p))
        sw_service_flush(p);
}

/* Begins an outage in the engine if `is_out` is true, and ends it otherwise. During an outage the
 * engine sends no notifications; it is used while catching up with missed time. Returns true if the
 * state changed. */
static bool follow_outage(struct sw_service *p, sw_time now, bool is_out)
{
    if (is_out == sw_engine_in_outage(p->engine) || sw_engine_in_backfill(p->engine) ||
        sw_engine_day(p->engine) == SW_DAY_NEVER)
        return false;
    sw_service_apply_own(p, SW_IN_OUTAGE, now, is_out ? SW_STR("begin") : SW_STR("end"));
    return true;
}

void sw_service_use_voice(struct sw_service *p, struct sw_str gateway)
{
    snprintf(p->voice, sizeof(p->voice), "%.*s", SW_STR_ARG(gateway));
}

/* Logs a change of the gateway that places calls, so that a replay comes to the same decisions. */
static void follow_voice(struct sw_service *p, sw_time now)
{
    if (sw_engine_day(p->engine) != SW_DAY_NEVER &&
        !sw_str_is(sw_engine_voice(p->engine), p->voice))
        sw_service_apply_own(p, SW_IN_VOICE, now, sw_str(p->voice));
}

bool sw_service_catch_up(struct sw_service *p, sw_time now)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_engine_rules(p->engine))->zone;
    double until = 0;

    if (sw_engine_next_moment(p->engine) < now - GAP)
        follow_outage(p, now, true);
    follow_voice(p, now);
    for (;;) {
        bool first = sw_engine_day(p->engine) == SW_DAY_NEVER;
        sw_time next =
            first ? sw_zone_midnight(zone, sw_zone_day(zone, now)) : sw_engine_next(p->engine);

        if (next <= now) {
            if (p->conf.loop != NULL && p->with_writer >= PIPELINE &&
                p->open->fx.arena.used > BATCH_BYTES)
                return false;
            if (until == 0)
                until = ev_time() + TURN;
            else if (p->conf.loop != NULL && ev_time() > until)
                return false;
            tick(p, next, now);
            continue;
        }
        if (follow_outage(p, now, false))
            continue; /* the notifications that waited for the end of the outage are due now */
        if (p->live_pos > p->applied_pos)
            p->live_pos = p->applied_pos;
        if (p->next_rules == NULL)
            return true;
        sw_service_activate_waiting(p, now);
        if (p->must_activate)
            return false;
    }
}

bool sw_service_pass_time(struct sw_service *p)
{
    sw_time off;
    sw_time now;

    if (p->conf.loop == NULL)
        sw_service_rebuild_if_due(p);
    if (p->closing || p->dead || sw_service_awaits_rebuild(p))
        return false;
    if (sw_engine_in_backfill(p->engine)) {
        /* Resume any sender that was paused to keep the loop's last iteration short. A commit would
         * resume it too, but the open batch is waiting for that sender's next events. */
        if (p->conf.loop != NULL && p->with_writer < PIPELINE)
            sw_service_resume_sources(p);
        return false;
    }
    now = sw_service_clock(p, &off);
    if (p->is_rehearsal)
        return sw_engine_day(p->engine) != SW_DAY_NEVER && !sw_service_catch_up(p, now);
    log_clock_state(p, off);
    if (off == 0)
        sw_service_watch_leaps(p);
    else
        sw_service_forget_boot(p);
    if (sw_engine_day(p->engine) == SW_DAY_NEVER || p->with_writer >= PIPELINE)
        return false;
    if (!sw_service_catch_up(p, now))
        return true;
    sw_service_report_reject_rates(p, now);
    sw_service_flush_in_turn(p);
    sw_service_resume_sources(p);
    return sw_service_purge(p);
}

bool sw_service_end_backfill(struct sw_service *p, const struct sw_source *source)
{
    bool is_running = sw_engine_in_backfill(p->engine);

    if (sw_service_postpones(p, source))
        return false;
    if (is_running)
        sw_service_apply_own(p, SW_IN_BACKFILL, sw_service_now(p), SW_STR("end"));
    if (is_running || sw_engine_is_ending_backfill(p->engine))
        p->live_pos = INT64_MAX;
    if (p->pos >= p->live_pos)
        return true;
    sw_service_turn_away(p, source);
    if (is_running)
        sw_service_more_to_do(p);
    return false;
}
