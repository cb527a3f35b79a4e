/* visit_budget.c - counts the visits that each township was ordered in the current day or week
 * (`visit_budget:` in messages.yaml). visit_order.c decides which cases get them. */
#include "engine/notify/notify_internal.h"
#include <shouwang/engine/setup.h>

enum { WORKDAYS = 5 };

/* Orders that follow each other within this time belong to one burst, such as the rows of a file.
 */
#define BURST (5 * 60 * SW_SECOND)

sw_day sw_monday(sw_day day)
{
    return day - (sw_weekday(day) + 6) % 7;
}

/* Returns the first day of the budget period that contains `day`. */
static sw_day period_of(const struct sw_engine *e, sw_day day)
{
    return e->rules->sending.visit_period == VISITS_PER_WEEK ? sw_monday(day) : day;
}

uint32_t sw_visits_per_day(const struct sw_engine *e)
{
    uint32_t budget = (uint32_t)e->rules->sending.visits_per_township;

    return e->rules->sending.visit_period == VISITS_PER_WEEK ? (budget + WORKDAYS - 1) / WORKDAYS
                                                             : budget;
}

/* Returns a period's budget without the third of one day's that is reserved for red cases. */
static uint32_t unreserved(const struct sw_engine *e)
{
    const struct sw_sending *m = &e->rules->sending;

    return (uint32_t)m->visits_per_township -
           (m->visit_scope == VISITS_ALL ? (sw_visits_per_day(e) + 1) / 3 : 0);
}

uint32_t sw_visits_per_week(const struct sw_engine *e)
{
    return unreserved(e) * (e->rules->sending.visit_period == VISITS_PER_WEEK ? 1 : WORKDAYS);
}

/* Returns how many visits of the current period may have been used by today. Red cases may use all.
 * The others must leave some for a red case that comes later: the reserve, and the
 * days of a weekly budget that have not begun. */
static uint32_t allowed(const struct sw_engine *e, bool is_red)
{
    const struct sw_sending *m = &e->rules->sending;
    uint32_t budget = (uint32_t)m->visits_per_township;
    uint32_t days = (uint32_t)(e->today - sw_monday(e->today) + 1);
    uint32_t so_far =
        m->visit_period == VISITS_PER_WEEK ? (budget * days + WORKDAYS - 1) / WORKDAYS : budget;
    uint32_t most = unreserved(e);

    return is_red ? budget : so_far < most ? so_far : most;
}

static uint32_t used(const struct sw_engine *e, uint32_t township)
{
    const struct sw_notify *m = e->notify;

    return township < m->visits.n && m->visits.at[township].day >= period_of(e, e->today)
               ? m->visits.at[township].n
               : 0;
}

uint32_t sw_visit_budget_left(const struct sw_engine *e, uint32_t township, bool is_red)
{
    return allowed(e, is_red) > used(e, township) ? allowed(e, is_red) - used(e, township) : 0;
}

sw_time sw_visit_burst_end(const struct sw_engine *e, uint32_t township)
{
    uint32_t n = used(e, township);

    if (n == 0 || n * 2 < allowed(e, true) || e->notify->visits.at[township].at + BURST <= e->now)
        return 0;
    return e->notify->visits.at[township].at + BURST;
}

struct sw_visit_count *sw_visit_count_of(struct sw_engine *e, uint32_t area)
{
    struct sw_notify *m = e->notify;

    while (m->visits.n <= area)
        *SW_ADD(m->visits) = (struct sw_visit_count){.n = 0};
    return &m->visits.at[area];
}

void sw_visit_budget_charge(struct sw_engine *e, uint32_t township)
{
    struct sw_visit_count *count;

    if (township == SW_NONE)
        return;
    count = sw_visit_count_of(e, township);
    count->n = used(e, township) + 1;
    count->day = e->today;
    count->at = e->now;
    sw_mark_dirty(e, TABLE_VISITS, township);
}

/* Checks whether `n` is the first alert of a visit that was ordered, but of which nobody has heard.
 * An alert that is left for a cadre's digest does not count. */
static bool is_unsent_order(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    const struct sw_notice *at = e->notify->notices.at;
    const struct sw_notice *first = NULL;

    for (uint32_t i = c->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].sent != 0)
            return false;
        if (first == NULL && at[i].kind == NOTICE_ALERT && at[i].waits == WAIT_NOTHING &&
            !at[i].missed)
            first = &at[i];
    }
    return n == first && c->visit_wanted == 0 && sw_case_waits(e, c) && !sw_is_area(c->subject) &&
           !sw_is_emergency(e, n->index);
}

void sw_visit_budget_carry_over(struct sw_engine *e)
{
    const struct sw_notify *m = e->notify;
    uint32_t *unsent = SW_ARENA_ARRAY(&e->arena, uint32_t, m->visits.n + 1);

    for (uint32_t i = 0; i < m->fresh.n && sw_budget_limits_all(e); i++) {
        const struct sw_notice *n = &m->notices.at[m->fresh.at[i]];
        uint32_t township;

        if (n->index == SW_NONE || !n->waited || !is_unsent_order(e, n))
            continue;
        township = sw_township_of(e, sw_case_at(e, n->index)->subject);
        if (township < m->visits.n && used(e, township) == 0)
            unsent[township]++;
    }
    for (uint32_t township = 0; township < m->visits.n; township++) {
        /* More orders than were charged come from "send all now", which is free. */
        if (unsent[township] > m->visits.at[township].n)
            continue;
        for (uint32_t i = 0; i < unsent[township]; i++)
            sw_visit_budget_charge(e, township);
    }
}

/* ---- persisted rows ----------------------------------------------------------------------- */

static const struct sw_member columns[] = {
    WHICH("township", IS_AREA),
    COLUMN("day", struct sw_visit_count, day, IS_DAY),
    COLUMN("n", struct sw_visit_count, n, IS_INT),
    COLUMN("at", struct sw_visit_count, at, IS_TIME),
    COLUMN("reported", struct sw_visit_count, reported, IS_DAY),
};

static void persist_row(struct sw_engine *e, uint64_t township)
{
    if (e->notify->visits.at[township].n > 0 || e->notify->visits.at[township].reported > 0)
        sw_put_row(e, &sw_visit_count_table, &e->notify->visits.at[township], township, false);
}

/* Loads one township's count of visits from its database row. A township that was given a new code
 * has a row under each code; the later one counts. */
static bool load_row(struct sw_engine *e, void *object, uint64_t township)
{
    const struct sw_visit_count *row = object;
    struct sw_visit_count *count;
    sw_day reported;

    if ((uint32_t)township == SW_NONE)
        return false;
    count = sw_visit_count_of(e, (uint32_t)township);
    reported = row->reported > count->reported ? row->reported : count->reported;
    if (row->day > count->day || (row->day == count->day && row->n > count->n))
        *count = *row;
    count->reported = reported;
    return true;
}

const struct sw_persisted_table sw_visit_count_table = {
    TABLE("visit_count", TABLE_VISITS, columns, 1, sizeof(struct sw_visit_count)), persist_row,
    load_row};
