/* storm_review.c - handles a storm on which no supervisor has decided, and releases the backlog.
 *
 * One working day after a storm began, and then on each working morning, its red cases are released
 * as far as the townships' visit budgets allow. The backlog is released in the same way, but at
 * every level. The county is notified once of the size of the backlog of go-live.
 *
 * A large county is reviewed in several parts, each with some of its townships and in its own tick.
 */
#include "engine/notify/notify_internal.h"

enum { TOWNSHIPS_PER_PART = 10 };

bool sw_storms_hold_any(const struct sw_engine *e)
{
    uint32_t i = 0;

    while (i < e->notify->storms.n && e->notify->storms.at[i].left == 0)
        i++;
    return i < e->notify->storms.n;
}

sw_time sw_storm_grace_end(const struct sw_engine *e, const struct sw_storm *s)
{
    sw_time from;
    sw_time to;

    sw_calendar_hours(e->rules->calendar, &from, &to);
    return sw_work_add(e->rules->calendar, e->rules->schema->zone, s->at, to - from);
}

/* Returns the end of the quiet hours, or 0 outside them. */
static sw_time quiet_until(const struct sw_engine *e)
{
    return sw_quiet_until(e, &(struct sw_notice){.index = SW_NONE, .place = SW_NONE});
}

sw_time sw_storm_next_review(const struct sw_engine *e, const struct sw_storm *s)
{
    const struct sw_zone *zone = e->rules->schema->zone;
    sw_time at = sw_work_add(
        e->rules->calendar, zone,
        e->notify->reviewed == e->today ? sw_zone_midnight(zone, e->today + 1) : e->now, 0);

    if (!sw_is_backlog(e, s))
        return sw_storm_grace_end(e, s) > e->now ? sw_storm_grace_end(e, s) : at;
    if (e->notify->reviewed == 0)
        /* The backlog of go-live begins to leave at once. */
        at = e->now;
    else if (at <= e->now && sw_zone_day(zone, s->at) == e->today)
        /* The backlog has formed today because today's budget was used up. */
        at = sw_work_add(e->rules->calendar, zone, sw_zone_midnight(zone, e->today + 1), 0);
    return at <= e->now && quiet_until(e) != 0 ? quiet_until(e) : at;
}

/* Checks whether a review at this moment may release cases of the storm or backlog `s`. */
static bool is_overdue(const struct sw_engine *e, const struct sw_storm *s)
{
    return s->state == STORM_HELD &&
           (sw_is_backlog(e, s) ? quiet_until(e) == 0 : sw_storm_grace_end(e, s) <= e->now);
}

void sw_storm_review_plan(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    /* If a review of the undecided storms is already due, as after downtime, keep its time so that
     * it still runs. */
    sw_time at = m->review_at <= e->now ? m->review_at : SW_TIME_NEVER;

    for (uint32_t i = 0; i < m->storms.n; i++) {
        sw_time next = m->storms.at[i].state == STORM_HELD
                           ? sw_storm_next_review(e, &m->storms.at[i])
                           : SW_TIME_NEVER;

        at = next < at ? next : at;
    }
    m->review_at = at;
    sw_timer_set(e, at, SW_TIMER_STORMS, 0);
}

sw_time sw_storm_review_wanted(const struct sw_engine *e, uint32_t index)
{
    (void)index;
    return e->notify->review_at;
}

/* ---- releasing cases ---------------------------------------------------------------------- */

/* Releases the case from the backlog and from every storm that is flagged in `overdue`. */
static void release(struct sw_engine *e, uint32_t index, const bool *overdue)
{
    const struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        uint32_t storm = at[i].holder;

        if (at[i].waits != WAIT_STORM || !overdue[storm])
            continue;
        if (sw_is_backlog(e, sw_storm_get(e, storm)))
            sw_step(e, index, STEP_RELEASED, "排队轮到这一户，按本乡镇的入户名额发出");
        else if (sw_is_alert(at[i].kind) && sw_level_is_urgent(e, sw_case_at(e, index)->level))
            sw_step(e, index, STEP_RELEASED, "预警激增%u扣满一个工作日，按本乡镇的入户名额放出",
                    storm + 1);
        else
            continue;
        sw_storm_release_case(e, index, storm);
    }
}

/* Releases the waiting cases that the visit budgets suffice for. Questions and other messages
 * that order no visit are not charged, but leave at the same daily rate, so that thousands of them
 * do not reach the informants at once. */
static void release_in_turn(struct sw_engine *e, const bool *overdue, uint32_t parts)
{
    struct sw_ranking r = sw_waiting_ranked_in(e, e->notify->review_part, parts, 0);
    uint32_t others = 0;

    for (struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++)
        w->may_leave = overdue[sw_notice_get(e, w->notice)->holder];
    sw_visits_grant(e, &r, false);
    for (const struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        others = w->rank == 1 ? 0 : others;
        if (w->may_leave &&
            (w->is_visit || sw_is_emergency(e, w->index) || others++ < sw_visits_per_day(e)))
            release(e, w->index, overdue);
    }
}

/* ---- the review --------------------------------------------------------------------------- */

/* Drops the notices that storms hold about closed cases, and the held questions on cases for which
 * informants are no longer asked. They would otherwise use up a township's visits and be counted in
 * the reminder to the county. */
static void drop_overtaken(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->notify->notices.n; i++) {
        struct sw_notice *n = &e->notify->notices.at[i];
        const struct sw_case *c = n->waits == WAIT_STORM ? sw_case_at(e, n->index) : NULL;

        if (c != NULL &&
            (c->closed != SW_DAY_NEVER || (n->kind == NOTICE_QUESTION && !sw_case_is_asking(e, c))))
            sw_notice_drop_if_obsolete(e, n);
    }
}

static uint32_t count_parts(const struct sw_engine *e)
{
    const struct sw_area *area = e->registry.area;
    uint32_t townships = 0;

    for (uint32_t a = 0; a < sw_area_count(e); a++)
        townships += area[a].parent != SW_NONE && area[area[a].parent].parent == SW_NONE;
    return 1 + townships / TOWNSHIPS_PER_PART;
}

bool sw_storm_review_is_running(const struct sw_engine *e)
{
    return e->notify->review_part > 0;
}

void sw_storm_review_fire(struct sw_engine *e, uint32_t index)
{
    struct sw_notify *m = e->notify;
    uint32_t parts = count_parts(e);
    bool *overdue;

    (void)index;
    if (e->ctx.outage) {
        /* Do not review the undecided storms while the engine is catching up after downtime. The
         * review stays due, and sw_notices_after_outage() restarts its timer. */
        m->review_part = 0;
        return;
    }
    overdue = SW_ARENA_ARRAY(&e->arena, bool, m->storms.n + 1);
    for (uint32_t i = 0; i < m->storms.n; i++)
        overdue[i] = is_overdue(e, &m->storms.at[i]);
    if (m->review_part == 0)
        drop_overtaken(e);
    release_in_turn(e, overdue, parts);
    if (++m->review_part < parts) {
        sw_timer_set(e, m->review_at, SW_TIMER_STORMS, 0);
        return;
    }
    m->review_part = 0;
    sw_long_waits_report(e);
    if (m->reviewed == 0 && quiet_until(e) == 0)
        sw_backlog_report(e);
    for (uint32_t i = 0; i < m->storms.n; i++) {
        if (overdue[i])
            m->reviewed = e->today;
    }
    m->review_at = SW_TIME_NEVER;
    sw_storm_review_plan(e);
}
