/* storm_queue.c - how cases leave a storm that no supervisor has released.
 *
 * Each morning, on holidays too, a storm *drains*: it releases one day's visits of each township,
 * the most serious first. A storm takes in cases on one day only and drains independently of other
 * storms, so every wait has a bound. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include <stdlib.h>

/* Storms drain this many minutes before the morning's texts, so that their questions join those. */
enum { MINUTES_BEFORE_DIGEST = 30 };

bool sw_skips_storms(const struct sw_engine *e, uint32_t index)
{
    return sw_level_is_urgent(e, sw_case_at(e, index)->level) || sw_is_emergency(e, index);
}

uint32_t sw_storm_holding(const struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits == WAIT_STORM)
            return n->holder;
    }
    return SW_NONE;
}

uint32_t sw_held_case_count(const struct sw_engine *e)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < sw_n_storms(e); i++) {
        if (!sw_storm_holds_tasks(e, sw_storm_get(e, i)))
            n += sw_storm_get(e, i)->left;
    }
    return n;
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

/* Describes the case of the held notice `n` for ranking. */
static struct sw_waiting describe(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return (struct sw_waiting){
        .score = sw_score(e, c->subject),
        .index = n->index,
        .storm = n->holder,
        .township = sw_township_of(e, c->subject),
        .level = sw_case_level(c),
        .has_hard_cause = has_hard_cause(e, c),
    };
}

static int by_rank(const void *a, const void *b)
{
    const struct sw_waiting *x = a;
    const struct sw_waiting *y = b;

    if (x->storm != y->storm)
        return x->storm < y->storm ? -1 : 1;
    if (x->township != y->township)
        return x->township < y->township ? -1 : 1;
    if (x->level != y->level)
        return x->level > y->level ? -1 : 1;
    if (x->has_hard_cause != y->has_hard_cause)
        return x->has_hard_cause ? -1 : 1;
    if (x->score != y->score)
        return x->score > y->score ? -1 : 1;
    return x->index < y->index ? -1 : x->index > y->index;
}

static sw_time morning_of(const struct sw_engine *e, sw_day day)
{
    const sw_time minute = e->rules->sending.digest_at - MINUTES_BEFORE_DIGEST;

    return sw_local_midnight(e, day) + (minute > 0 ? minute : 0) * 60 * SW_SECOND;
}

/* Returns when the storm will release a ranked case by itself, or 0 if it is not draining. */
static sw_time expected_release(const struct sw_engine *e, const struct sw_waiting *w)
{
    const sw_time next = sw_storm_drain_wanted(e, w->storm);
    const sw_day days = (sw_day)((w->rank - 1) / sw_visits_per_day(e));

    if (next == SW_TIME_NEVER)
        return 0;
    return days == 0 ? next : morning_of(e, sw_local_day(e, next) + days);
}

struct sw_ranking sw_waiting_ranked(struct sw_engine *e)
{
    const uint32_t held = sw_held_case_count(e);
    struct sw_ranking r = {SW_ARENA_ARRAY(&e->arena, struct sw_waiting, held + 1), 0};
    sw_day since = e->today;
    int32_t days = 0;

    /* Held notices are mostly recent, so search from the end. */
    for (uint32_t i = sw_n_notices(e); i-- > 0 && r.n < held;) {
        const struct sw_notice *n = sw_notice_get(e, i);

        if (!sw_notice_is_first_held(e, n))
            continue;
        if (sw_local_day(e, n->since) != since) { /* a storm's cases share few days */
            since = sw_local_day(e, n->since);
            days = sw_calendar_between(e->rules->calendar, since, e->today);
        }
        r.at[r.n] = describe(e, n);
        r.at[r.n++].days = days;
    }
    qsort(r.at, r.n, sizeof(*r.at), by_rank);
    for (struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        const bool follows = w > r.at && w[-1].storm == w->storm && w[-1].township == w->township;

        w->rank = follows ? w[-1].rank + 1 : 1;
        w->expected = expected_release(e, w);
    }
    return r;
}

/* ---- releasing one case ------------------------------------------------------------------- */

static bool holds_alert(const struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits == WAIT_STORM && n->kind == NOTICE_ALERT)
            return true;
    }
    return false;
}

void sw_storm_release_case(struct sw_engine *e, uint32_t index)
{
    sw_duties_release(e, index);
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits != WAIT_STORM)
            continue;
        n->missed |= sw_is_past_digest(e) && sw_is_preliminary(n->kind);
        sw_notice_make_due(e, n);
    }
    sw_case_changed(e, index);
    /* People may have changed while the case was held. */
    sw_handover_at(e, e->now);
}

void sw_storm_release_early(struct sw_engine *e, uint32_t index, const char *why)
{
    if (sw_storm_holding(e, index) == SW_NONE)
        return;
    sw_step(e, index, STEP_RELEASED, "%s，不再排队", why);
    sw_storm_release_case(e, index);
}

static bool is_answered(const struct sw_engine *e, const struct sw_case *c)
{
    return !sw_case_has_new_alert(e, c) &&
           (!sw_case_waits(e, c) || e->rules->workflow->state[c->state].asks);
}

/* Returns the kind of notice that gives the news of the alert `n` and asks for no visit. */
static uint8_t kind_without_visit(const struct sw_case *c, const struct sw_notice *n)
{
    return n->to == c->acting ? NOTICE_HANDOVER : NOTICE_COPY;
}

/* Drops a visitor's alert about their own finding, if a confirmation will take its place. */
static void leave_to_confirmation(struct sw_engine *e, struct sw_notice *n)
{
    if (e->rules->sending.confirmations == CONFIRMATIONS_NONE)
        return;
    sw_notice_finish(e, n, STEP_NOT_SENT, SW_STR(""));
    n->sent.knows = KNOWS_ALERT;
}

void sw_alerts_follow_visit(struct sw_engine *e, uint32_t index, uint32_t visitor)
{
    const struct sw_case *c = sw_case_at(e, index);

    sw_notify_take_requests(e);
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        /* A question or advisory is dropped when it falls due. A copy in its place would give an
         * informant the cause. */
        if (n->waits == WAIT_FINISHED || n->waits == WAIT_STORM || !sw_is_alert(n->kind) ||
            sw_is_preliminary(n->kind))
            continue;
        sw_notice_mark_dirty(e, n);
        n->kind = kind_without_visit(c, n);
        if (n->to == visitor)
            leave_to_confirmation(e, n);
    }
}

bool sw_has_all_alerts(struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    const struct sw_notice *n = sw_notice_of(e, cadre, index);

    return n != NULL && n->waits == WAIT_FINISHED && n->sent.knows == KNOWS_ALERT;
}

void sw_alert_spare_visitor(struct sw_engine *e, uint32_t index, uint32_t visitor)
{
    struct sw_notice *n;

    sw_notify_take_requests(e);
    n = sw_notice_of(e, visitor, index);
    if (n != NULL && n->kind == NOTICE_CAUSE && n->waits == WAIT_NOTHING)
        leave_to_confirmation(e, n);
}

/* Settles the owner's unsent question or advisory once the case is answered. It becomes a
 * hand-over, unless the owner gave the finding. Returns true if a storm held that notice. */
static bool inform_owner(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_notice *n = sw_notice_of(e, c->acting, index);
    const bool was_held = n != NULL && n->waits == WAIT_STORM;

    if (n == NULL || n->waits == WAIT_FINISHED || !sw_is_preliminary(n->kind) ||
        c->closed != SW_DAY_NEVER || !is_answered(e, c) ||
        sw_open_question(e, c->subject) != SW_NONE)
        return false;
    sw_notice_mark_dirty(e, n);
    sw_case_note_informed(e, index, n->to);
    n->kind = NOTICE_HANDOVER;
    if (n->to == c->verdict_by) {
        sw_notice_finish(e, n, STEP_NOT_SENT, SW_STR(""));
    } else if (n->waits == WAIT_MORNING) {
        n->waited = false;
        sw_notice_renew(e, n);
    }
    return was_held;
}

/* Releases a case that somebody has answered without an alert. The others still hear of it, but are
 * no longer asked to visit. */
static void release_answered(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits != WAIT_STORM || n->kind != NOTICE_ALERT)
            continue;
        n->kind = kind_without_visit(c, n);
        if (n->to == c->verdict_by)
            sw_notice_finish(e, n, STEP_NOT_SENT, SW_STR(""));
    }
    sw_step(e, index, STEP_RELEASED, "排队期间已有人办理，不再派人入户");
    sw_storm_release_case(e, index);
}

void sw_storm_drop_obsolete(struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits == WAIT_STORM)
            sw_notice_drop_if_obsolete(e, n);
    }
}

/* Checks whether a request for the case's next step waits behind a notice that a storm holds. */
static bool holds_request(const struct sw_engine *e, uint32_t index)
{
    const struct sw_notice *n = sw_notice_of(e, sw_case_at(e, index)->acting, index);

    return n != NULL && n->has_request && n->waits == WAIT_STORM;
}

void sw_storms_follow(struct sw_engine *e)
{
    uint32_t index;

    for (uint32_t i = 0; (index = sw_changed_case(e, i)) != SW_NONE; i++) {
        const struct sw_case *c = sw_case_at(e, index);
        const bool held_owner = inform_owner(e, index);

        if (sw_storm_holding(e, index) == SW_NONE)
            continue;
        if (c->closed != SW_DAY_NEVER)
            sw_storm_drop_obsolete(e, index);
        else if (sw_skips_storms(e, index))
            sw_storm_release_early(e, index, "紧急情况");
        else if (is_answered(e, c) && (holds_alert(e, index) || held_owner))
            release_answered(e, index);
        else if (holds_request(e, index))
            sw_storm_release_early(e, index, "有下一步要办");
        else if (holds_alert(e, index))
            sw_duties_hold(e, index, e->now);
    }
}

/* ---- draining ----------------------------------------------------------------------------- */

sw_time sw_storm_next_morning(const struct sw_engine *e)
{
    const sw_day today = sw_local_day(e, e->now);

    return morning_of(e, morning_of(e, today) > e->now ? today : today + 1);
}

void sw_storm_plan_drain(struct sw_engine *e, uint32_t number, sw_time at)
{
    sw_mark_dirty(e, TABLE_STORM, number);
    e->notify->storms.at[number].drain_at = at;
    sw_timer_set(e, sw_storm_drain_wanted(e, number), SW_TIMER_STORMS, number);
}

void sw_storms_restore_timers(struct sw_engine *e)
{
    for (uint32_t i = 0; i < sw_n_storms(e); i++)
        sw_timer_set(e, sw_storm_drain_wanted(e, i), SW_TIMER_STORMS, i);
}

sw_time sw_storm_drain_wanted(const struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = sw_storm_get(e, number);

    return s->state == STORM_HELD && !sw_storm_holds_tasks(e, s) ? s->drain_at : SW_TIME_NEVER;
}

void sw_storm_drain_fire(struct sw_engine *e, uint32_t number)
{
    const sw_time quiet_until = sw_county_quiet_until(e);
    struct sw_ranking r;

    /* Release nothing while catching up on an outage, so that all the missed mornings together
     * release only one batch. sw_notices_after_outage() restarts the timer. */
    if (e->ctx.outage)
        return;
    if (quiet_until != 0) {
        sw_storm_plan_drain(e, number, quiet_until);
        return;
    }
    r = sw_waiting_ranked(e);
    for (const struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        if (w->storm != number || w->rank > sw_visits_per_day(e))
            continue;
        sw_step(e, w->index, STEP_RELEASED, "%s：排队轮到这一户", sw_storm_title(e, number).p);
        sw_storm_release_case(e, w->index);
    }
    sw_storm_plan_drain(e, number, morning_of(e, sw_local_day(e, e->now) + 1));
}
