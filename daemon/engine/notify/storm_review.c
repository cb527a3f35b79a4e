/* storm_review.c - handles a storm on which no supervisor has decided, and releases the backlog.
 *
 * One working day after a storm began, and then on each working morning, its red cases are released
 * as far as the townships' visit budgets allow. The county is reminded of the cases that are still
 * held. The backlog is released in the same way, but at every level and from the moment it is
 * formed, and the county is notified of its size once a week. */
#include "engine/notify/notify_internal.h"
#include <stdlib.h>

/* Returns the time one working day after the storm began. From then on its red cases are released
 * without a supervisor's decision. */
static sw_time grace_end(const struct sw_engine *e, const struct sw_storm *s)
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
        return grace_end(e, s) > e->now ? grace_end(e, s) : at;
    if (e->notify->reviewed == 0)
        at = e->now;
    return at <= e->now && quiet_until(e) != 0 ? quiet_until(e) : at;
}

/* Checks whether a review at this moment may release cases of the storm or backlog `s`. */
static bool is_overdue(const struct sw_engine *e, const struct sw_storm *s)
{
    return s->state == STORM_HELD &&
           (sw_is_backlog(e, s) ? quiet_until(e) == 0 : grace_end(e, s) <= e->now);
}

void sw_storm_review_plan(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    /* If a review of the undecided storms is already due, as after downtime, keep its time so that
     * it still runs. */
    sw_time at = m->review_at <= e->now ? m->review_at : SW_TIME_NEVER;

    for (uint32_t i = 0; i < m->storms.n && !e->ctx.is_legacy; i++) {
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

struct candidate {
    sw_time due; /* the case's deadline if it were released now */
    double score;
    uint32_t index, storm;
    uint8_t level;
};

static int by_urgency(const void *a, const void *b)
{
    const struct candidate *x = a;
    const struct candidate *y = b;

    if (x->level != y->level)
        return x->level > y->level ? -1 : 1;
    if (x->due != y->due)
        return x->due < y->due ? -1 : 1;
    if (x->score != y->score)
        return x->score > y->score ? -1 : 1;
    return x->index < y->index ? -1 : x->index > y->index;
}

/* Returns the index of an entry that is flagged in `overdue` and may release the case: the backlog,
 * or a storm that holds an alert about a red case. Returns SW_NONE if there is none. */
static uint32_t overdue_holder(const struct sw_engine *e, uint32_t index, const bool *overdue)
{
    const struct sw_notice *at = e->notify->notices.at;
    bool is_red = sw_level_is_urgent(e, sw_case_at(e, index)->level);

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits == WAIT_STORM && overdue[at[i].holder] &&
            ((is_red && sw_is_alert(at[i].kind)) ||
             sw_is_backlog(e, sw_storm_get(e, at[i].holder))))
            return at[i].holder;
    }
    return SW_NONE;
}

static void release_in_turn(struct sw_engine *e, const bool *overdue)
{
    struct candidate *all = SW_ARENA_ARRAY(&e->arena, struct candidate, sw_open_count(e) + 1);
    size_t n = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        uint32_t index = sw_open_index(e, i);
        const struct sw_case *c = sw_case_at(e, index);
        uint32_t storm = overdue_holder(e, index, overdue);
        sw_time due;

        if (storm == SW_NONE)
            continue;
        due = sw_case_deadline(e, c->subject, e->rules->workflow->start, sw_case_level(c), e->now,
                               NULL)
                  .at;
        all[n++] = (struct candidate){due == 0 ? SW_TIME_NEVER : due, sw_score(e, c->subject),
                                      index, storm, c->level};
    }
    qsort(all, n, sizeof(*all), by_urgency);
    for (const struct candidate *c = all; c < all + n; c++) {
        if (!sw_visit_budget_take(e, sw_case_at(e, c->index)->subject,
                                  sw_level_is_urgent(e, c->level)))
            continue;
        for (uint32_t storm = c->storm; storm != SW_NONE;
             storm = overdue_holder(e, c->index, overdue)) {
            if (sw_is_backlog(e, sw_storm_get(e, storm)))
                sw_step(e, c->index, STEP_RELEASED, "存量预警轮到这一户，按本乡镇的入户名额发出");
            else
                sw_step(e, c->index, STEP_RELEASED,
                        "预警激增%u扣满一个工作日，按本乡镇的入户名额放出", storm + 1);
            sw_storm_release_case(e, c->index, storm);
        }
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

/* Reminds the county, in one message, of all storms that have been undecided for over a working day
 * (`overdue`). The message gives the number of the oldest. */
static void remind_county(struct sw_engine *e, const bool *overdue)
{
    uint32_t oldest = SW_NONE;
    uint32_t held = 0;
    uint32_t red = 0;

    for (uint32_t i = e->notify->storms.n; i-- > 0;) {
        if (!overdue[i] || e->notify->storms.at[i].left == 0 || i == sw_backlog_find(e))
            continue;
        oldest = i;
        held += e->notify->storms.at[i].left;
        red += sw_storm_count(e, i).held[e->rules->n_levels];
    }
    if (oldest == SW_NONE)
        return;
    const struct sw_pair pairs[] = {
        {"count", sw_arena_printf(&e->arena, "%u", held)},
        {"level", e->rules->level[e->rules->n_levels].label},
        {"red", sw_arena_printf(&e->arena, "%u", red)},
        {"number", sw_arena_printf(&e->arena, "%u", oldest + 1)},
    };
    sw_notify_county(
        e, NOTICE_STORM,
        sw_fill(e, e->rules->wording.text[TEXT_STORM_REMINDER], pairs, SW_COUNTOF(pairs)),
        sw_storm_event(e, oldest));
}

void sw_storm_review_fire(struct sw_engine *e, uint32_t index)
{
    struct sw_notify *m = e->notify;
    bool *overdue;

    (void)index;
    if (e->ctx.outage)
        /* Do not review the undecided storms while the engine is catching up after downtime. The
         * review stays due, and sw_notices_after_outage() restarts its timer. */
        return;
    overdue = SW_ARENA_ARRAY(&e->arena, bool, m->storms.n + 1);
    for (uint32_t i = 0; i < m->storms.n; i++)
        overdue[i] = is_overdue(e, &m->storms.at[i]);
    drop_overtaken(e);
    release_in_turn(e, overdue);
    if (m->reviewed != e->today)
        remind_county(e, overdue);
    if (m->reviewed < sw_monday(e->today) && quiet_until(e) == 0)
        sw_backlog_report(e);
    for (uint32_t i = 0; i < m->storms.n; i++) {
        if (overdue[i])
            m->reviewed = e->today;
    }
    m->review_at = SW_TIME_NEVER;
    sw_storm_review_plan(e);
}
