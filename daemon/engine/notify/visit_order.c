/* visit_order.c - decides which household visits are ordered now, and which wait in the backlog for
 * their township's visit budget.
 *
 * A case *wants* a visit (sw_case.visit_wanted) from the request for its alert until the visit is
 * ordered. Meanwhile no message may send a cadre there. Every path to an order ranks the cases and
 * calls sw_visits_grant(): new alerts here, a supervisor's release of a storm here, and the morning
 * review in storm_review.c. Emergencies are ordered at once and are not charged. */
#include "engine/notify/notify_internal.h"
#include <shouwang/engine/setup.h>
#include <stdlib.h>

bool sw_is_emergency(const struct sw_engine *e, uint32_t index)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, sw_case_at(e, index)->subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && e->rules->rule[hits[i].rule].emergency)
            return true;
    }
    return false;
}

/* Checks whether the notice would be the first to send its receiver to the household. */
static bool is_order(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->index != SW_NONE && n->waits != WAIT_FINISHED &&
           sw_case_at(e, n->index)->visit_wanted != 0 &&
           (n->kind == NOTICE_ALERT || n->kind == NOTICE_RISE || n->kind == NOTICE_CAUSE ||
            n->kind == NOTICE_HANDOVER);
}

void sw_visit_want(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_notice *at = e->notify->notices.at;
    uint32_t i = c->notices;

    while (i != SW_NONE && (at[i].kind != NOTICE_ALERT || at[i].waits == WAIT_FINISHED))
        i = at[i].next;
    if (i != SW_NONE && c->visit_wanted == 0 && !sw_is_area(c->subject))
        sw_case_begin_visit_wait(e, index);
}

void sw_visit_order(struct sw_engine *e, uint32_t index)
{
    if (sw_case_at(e, index)->visit_wanted == 0)
        return;
    sw_case_end_visit_wait(e, index);
    /* The level may have risen during the wait, so the time that was left before it is no guide. */
    if (sw_budget_limits_all(e) && sw_clock_is_held(sw_case_at(e, index))) {
        sw_clock_restart(e, index);
        sw_case_changed(e, index);
    }
}

/* ---- ranking ------------------------------------------------------------------------------ */

/* Checks whether the case's level comes from a fact that needs no points, such as a dangerous house
 * or a child out of school, or whether a cause sets a deadline of its own. */
static bool has_hard_cause(const struct sw_engine *e, const struct sw_case *c)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &e->rules->rule[hits[i].rule];

        if (sw_is_cause(e, &hits[i]) &&
            ((r->hard >= sw_case_level(c) && r->again == NULL) || sw_term_is_set(&r->deadline)))
            return true;
    }
    return false;
}

/* Describes the case of the notice `n` for ranking. */
static struct sw_waiting describe(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    sw_time since = c->visit_wanted != 0 ? c->visit_wanted : n->since;

    return (struct sw_waiting){
        .score = sw_score(e, c->subject),
        .index = n->index,
        .notice = (uint32_t)(n - e->notify->notices.at),
        .township = sw_township_of(e, c->subject),
        .days = sw_calendar_between(e->rules->calendar, sw_local_day(e, since), e->today),
        .level = sw_case_level(c),
        .has_hard_cause = has_hard_cause(e, c),
        .is_visit = c->visit_wanted != 0,
    };
}

static int by_rank(const void *a, const void *b)
{
    const struct sw_waiting *x = a;
    const struct sw_waiting *y = b;

    if (x->township != y->township)
        return x->township < y->township ? -1 : 1;
    if (x->level != y->level)
        return x->level > y->level ? -1 : 1;
    if (x->days != y->days && (x->days >= LONG_WAIT_DAYS || y->days >= LONG_WAIT_DAYS))
        return x->days > y->days ? -1 : 1;
    if (x->has_hard_cause != y->has_hard_cause)
        return x->has_hard_cause ? -1 : 1;
    if (x->score != y->score)
        return x->score > y->score ? -1 : 1;
    return x->index < y->index ? -1 : x->index > y->index;
}

static void rank(struct sw_ranking *r)
{
    qsort(r->at, r->n, sizeof(*r->at), by_rank);
    for (struct sw_waiting *w = r->at; w < SW_ARRAY_END(r->at, r->n); w++)
        w->rank = w > r->at && w[-1].township == w->township ? w[-1].rank + 1 : 1;
}

const struct sw_notice *sw_notice_in_line(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = c->notices; i != SW_NONE; i = at[i].next) {
        const struct sw_storm *s = at[i].waits == WAIT_STORM ? sw_storm_get(e, at[i].holder) : NULL;

        if (s == NULL || s->state == STORM_DISCARDED)
            continue;
        if (sw_is_backlog(e, s) ? at[i].kind != NOTICE_COPY || c->visit_wanted == 0
            : s->state == STORM_RELEASED
                ? is_order(e, &at[i])
                : sw_is_alert(at[i].kind) && sw_level_is_urgent(e, c->level) &&
                      sw_storm_grace_end(e, s) <= e->now)
            return &at[i];
    }
    return NULL;
}

struct sw_ranking sw_waiting_ranked_in(struct sw_engine *e, uint32_t part, uint32_t parts,
                                       uint8_t level)
{
    struct sw_ranking r = {SW_ARENA_ARRAY(&e->arena, struct sw_waiting, sw_open_count(e) + 1), 0};

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        const struct sw_notice *n;

        if (sw_case_level(c) >= level &&
            (parts == 1 || sw_township_of(e, c->subject) % parts == part) &&
            (n = sw_notice_in_line(e, sw_open_index(e, i))) != NULL)
            r.at[r.n++] = describe(e, n);
    }
    rank(&r);
    return r;
}

struct sw_ranking sw_waiting_ranked(struct sw_engine *e)
{
    return sw_waiting_ranked_in(e, 0, 1, 0);
}

/* ---- filling the budget ------------------------------------------------------------------- */

static bool is_quiet_for(const struct sw_engine *e, const struct sw_notice *n)
{
    return !sw_level_is_urgent(e, sw_notice_level(e, n)) && sw_quiet_until(e, n) != 0;
}

void sw_visits_grant(struct sw_engine *e, struct sw_ranking *r, bool gathers)
{
    /* The heavier visits of this township that stay in line. The budget is kept free for them. */
    uint32_t ahead = 0;
    sw_time burst_end = 0;

    for (struct sw_waiting *w = r->at; w < SW_ARRAY_END(r->at, r->n); w++) {
        bool is_red = sw_level_is_urgent(e, w->level);

        if (w->rank == 1) {
            ahead = 0;
            burst_end = gathers ? sw_visit_burst_end(e, w->township) : 0;
        }
        /* An alert that a supervisor has silenced is not sent now, and so counts against the visit
         * budget only when the silence ends. */
        if (!w->is_visit || sw_silence_of(e, sw_notice_get(e, w->notice)) != SW_NONE)
            continue;
        if (w->may_leave && sw_is_emergency(e, w->index)) {
            sw_visit_order(e, w->index);
            continue;
        }
        w->may_leave = w->may_leave && sw_visit_budget_left(e, w->township, is_red) > ahead;
        if (w->may_leave && burst_end != 0) {
            w->may_leave = false;
            w->retry_at = burst_end;
        } else if (w->may_leave) {
            sw_visit_budget_charge(e, w->township);
            sw_visit_order(e, w->index);
        } else {
            ahead++;
        }
    }
}

/* Moves the case's unsent orders and their copies into the backlog, and pauses its deadline. Those
 * that a silence or an undecided storm holds stay there. The budget is tried again at `retry_at`,
 * or by the morning review if that is 0. */
static void hold(struct sw_engine *e, uint32_t index, sw_time retry_at)
{
    struct sw_notice *at = e->notify->notices.at;
    struct sw_str why = retry_at != 0 ? SW_STR("本乡镇一下子来了很多预警，等几分钟，排好先后再发")
                                      : SW_STR("本乡镇的入户名额不够，排队等候，时限从发出时算起");

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        struct sw_notice *n = &at[i];
        bool is_copy = n->kind == NOTICE_COPY && n->waits != WAIT_FINISHED;

        if (!(is_copy || is_order(e, n)) || n->waits == WAIT_SILENCE ||
            (n->waits == WAIT_STORM && sw_storm_get(e, n->holder)->state != STORM_RELEASED))
            continue;
        sw_storm_leave(e, n);
        n->kind = is_copy ? NOTICE_COPY : NOTICE_ALERT;
        sw_storm_hold(e, n, sw_backlog_open(e), why);
        if (retry_at != 0)
            sw_notice_wait(e, n, WAIT_STORM, retry_at, SW_STR(""));
    }
    sw_case_changed(e, index);
}

/* Orders the case's visit if that is still to do, and sends all that the backlog holds about it. */
static void leave_backlog(struct sw_engine *e, uint32_t index, const char *why)
{
    sw_visit_order(e, index);
    if (!sw_is_in_backlog(e, index))
        return;
    sw_step(e, index, STEP_RELEASED, "%s", why);
    sw_storm_release_case(e, index, sw_backlog_find(e));
}

/* Returns the cases that want a visit and have a new order that would be sent now, in ascending
 * order. Orders at once the visits that the budget does not limit. */
static struct sw_ranking collect_new(struct sw_engine *e)
{
    const struct sw_notify *m = e->notify;
    struct sw_ranking r = {SW_ARENA_ARRAY(&e->arena, struct sw_waiting, m->fresh.n + 1), 0};

    for (uint32_t i = 0; i < m->fresh.n; i++) {
        const struct sw_notice *n = &m->notices.at[m->fresh.at[i]];

        if (n->waits != WAIT_NOTHING || !sw_notice_is_ready(e, n) || !is_order(e, n) ||
            (r.n > 0 && r.at[r.n - 1].index == n->index))
            continue;
        if (!sw_budget_limits_all(e) || sw_is_emergency(e, n->index)) {
            leave_backlog(e, n->index, "有了新情况，不再排队");
        } else if (!is_quiet_for(e, n) && sw_silence_of(e, n) == SW_NONE) {
            r.at[r.n] = describe(e, n);
            r.at[r.n++].may_leave = true;
        } else if (sw_is_in_backlog(e, n->index)) {
            hold(e, n->index, 0);
        }
    }
    return r;
}

static int by_index(const void *key, const void *element)
{
    uint32_t x = *(const uint32_t *)key;
    uint32_t y = ((const struct sw_waiting *)element)->index;

    return x < y ? -1 : x > y;
}

/* Returns the cases of `fresh`, which is in ascending order, together with the visits that already
 * wait in their townships. Skips the search where no budget is left to compete for. */
static struct sw_ranking add_rivals(struct sw_engine *e, struct sw_ranking fresh)
{
    bool *is_contested = SW_ARENA_ARRAY(&e->arena, bool, sw_area_count(e) + 1);
    struct sw_ranking r = {NULL, fresh.n};
    bool any = false;

    for (const struct sw_waiting *w = fresh.at; w < SW_ARRAY_END(fresh.at, fresh.n); w++) {
        if (w->township != SW_NONE &&
            sw_visit_budget_left(e, w->township, sw_level_is_urgent(e, w->level)) > 0)
            any = is_contested[w->township] = true;
    }
    if (!any || !sw_storms_hold_any(e))
        return fresh;
    r.at = SW_ARENA_ARRAY(&e->arena, struct sw_waiting, fresh.n + sw_open_count(e));
    memcpy(r.at, fresh.at, fresh.n * sizeof(*r.at));
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        uint32_t index = sw_open_index(e, i);
        const struct sw_case *c = sw_case_at(e, index);
        const struct sw_notice *n;

        if (c->visit_wanted != 0 && is_contested[sw_township_of(e, c->subject)] &&
            (n = sw_notice_in_line(e, index)) != NULL &&
            bsearch(&index, fresh.at, fresh.n, sizeof(*fresh.at), by_index) == NULL)
            r.at[r.n++] = describe(e, n);
    }
    return r;
}

void sw_visits_guard(struct sw_engine *e)
{
    struct sw_ranking r = collect_new(e);

    if (r.n == 0)
        return;
    r = add_rivals(e, r);
    rank(&r);
    sw_visits_grant(e, &r, true);
    for (const struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        if (w->may_leave)
            leave_backlog(e, w->index, "有了新情况，排到了前面，按本乡镇的入户名额发出");
        else if (sw_notice_get(e, w->notice)->waits == WAIT_NOTHING)
            hold(e, w->index, w->retry_at);
    }
}

/* ---- a supervisor's release --------------------------------------------------------------- */

void sw_visits_grant_storm(struct sw_engine *e, uint32_t number)
{
    struct sw_ranking r;

    if (!sw_budget_limits_all(e))
        return;
    r = sw_waiting_ranked(e);
    for (struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        const struct sw_notice *n = sw_notice_get(e, w->notice);

        w->may_leave = n->holder == number && (!is_quiet_for(e, n) || sw_is_emergency(e, w->index));
    }
    sw_visits_grant(e, &r, false);
}

void sw_visit_release(struct sw_engine *e, uint32_t index, uint32_t number)
{
    if (sw_case_at(e, index)->visit_wanted != 0 && sw_budget_limits_all(e) &&
        !sw_is_backlog(e, sw_storm_get(e, number)))
        hold(e, index, 0);
    else
        sw_visit_order(e, index);
    sw_storm_release_case(e, index, number);
    if (sw_case_at(e, index)->visit_wanted != 0 && sw_is_held(e, index))
        sw_clock_pause(e, index, SW_TIME_NEVER);
}

/* ---- following a waiting case ------------------------------------------------------------- */

/* Ends the wait of a case that has closed, or on which a cadre has reported without an order. */
static void end_wait(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_notice *at = e->notify->notices.at;

    sw_case_end_visit_wait(e, index);
    if (!sw_is_in_backlog(e, index))
        return;
    sw_step(e, index, STEP_NOT_SENT, "%s",
            c->closed != SW_DAY_NEVER ? "排队期间个案已结束，不再发送"
                                      : "排队期间已有人办理，不再派人入户");
    for (uint32_t i = c->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits != WAIT_STORM || !sw_is_backlog(e, sw_storm_get(e, at[i].holder)))
            continue;
        sw_notice_finish(e, &at[i], STEP_NOT_SENT, SW_STR(""));
        /* If another person made the visit, the cadre in charge still has to hear of the case. */
        if (at[i].to == c->notified && at[i].to != c->verdict_by && c->closed == SW_DAY_NEVER) {
            sw_case_note_informed(e, index, SW_NONE);
            sw_handover_at(e, e->now);
        }
    }
    if (sw_clock_is_held(c))
        sw_clock_resume(e, index);
    sw_case_changed(e, index);
}

void sw_visits_follow(struct sw_engine *e)
{
    uint32_t index;

    for (uint32_t i = 0; (index = sw_changed_case(e, i)) != SW_NONE; i++) {
        const struct sw_case *c = sw_case_at(e, index);

        if (c->visit_wanted == 0)
            continue;
        if (!sw_case_waits(e, c) || e->rules->workflow->state[c->state].asks) {
            end_wait(e, index);
        } else if (!sw_is_in_backlog(e, index)) {
            /* The held alert may have been dropped because its cadre has left. The new cadre's
             * hand-over then takes its place in line. */
            if (sw_budget_limits_all(e) && sw_clock_is_held(c) && !sw_is_held(e, index) &&
                c->acting != SW_NONE && c->acting != c->notified)
                sw_handover_at(e, e->now);
        } else if (sw_is_emergency(e, index)) {
            leave_backlog(e, index, "紧急情况，不再排队");
        } else if (sw_clock_pause(e, index, SW_TIME_NEVER)) {
            sw_case_changed(e, index);
        }
    }
}
