/* visit_capacity.c - reads the visit.done events, and computes what they leave of this week's
 * budget. Nothing is stored or charged, so the income list can never delay an alert. */
#include "engine/cases/visits.h"
#include "engine/notify/notify_internal.h"
#include "engine/notify/visit_list.h"
#include "engine/state/records.h"

/* ---- one household's visits --------------------------------------------------------------- */

sw_day sw_last_visit(const struct sw_engine *e, uint32_t household)
{
    struct sw_records r = sw_records_of(e, household, e->rules->visit, 0);
    sw_day last = 0;

    while (sw_records_next(&r) && r.day <= e->today)
        last = r.day;
    return last;
}

static enum sw_visit_route route_named(struct sw_str name)
{
    static const char *const names[BY_OTHER] = {"alert", "list", "survey"};
    unsigned int route = BY_ALERT;

    while (route < BY_OTHER && !sw_str_is(name, names[route]))
        route++;
    return (enum sw_visit_route)route;
}

/* Adds a record to its day's visit. A visit that had a purpose or found need keeps its route, even
 * if the case that followed is answered on the same day. */
static void add_record(struct sw_visit *v, struct sw_visit_record record)
{
    const enum sw_visit_route route = route_named(record.route);

    if (route == BY_LIST || route == BY_SURVEY || (v->route == BY_OTHER && !v->is_needy))
        v->route = route;
    v->is_rated |= record.is_rated;
    v->is_needy |= record.is_needy;
}

bool sw_visit_next(const struct sw_engine *e, uint32_t household, sw_day last, struct sw_visit *v)
{
    struct sw_records r = sw_records_of(e, household, e->rules->visit, v->day + 1);

    *v = (struct sw_visit){.route = BY_OTHER};
    while (sw_records_next(&r) && r.day <= last) {
        last = v->day = r.day;
        add_record(v, sw_visit_record_of(e, r.value));
    }
    return v->day != 0;
}

sw_day sw_list_visit_this_week(const struct sw_engine *e, uint32_t household)
{
    struct sw_visit v = {.day = sw_monday(e->today) - 1};

    while (sw_visit_next(e, household, e->today, &v)) {
        if (v.route == BY_LIST)
            return v.day;
    }
    return 0;
}

bool sw_awaits_alert_visit(const struct sw_engine *e, uint32_t household)
{
    const uint32_t open = sw_open_case(e, household);

    return open != SW_NONE && sw_case_awaits_visit(e, sw_case_at(e, open));
}

/* ---- what is left for the income list ----------------------------------------------------- */

/* The visits of one township. This week's alerts include those that are still to be visited. */
struct workload {
    uint32_t this_week[ROUTES], last_week[ROUTES];
    bool has_backlog;
};

static void add_workload(const struct sw_engine *e, uint32_t household, struct workload *w)
{
    const sw_day monday = sw_monday(e->today);
    struct sw_visit v = {.day = monday - 7 - 1};

    while (sw_visit_next(e, household, e->today, &v))
        (v.day < monday ? w->last_week : w->this_week)[v.route]++;
    if (sw_awaits_alert_visit(e, household)) {
        w->this_week[BY_ALERT]++;
        w->has_backlog |= sw_is_in_backlog(e, sw_open_case(e, household));
    }
}

static bool is_village_of(const struct sw_engine *e, uint32_t area, uint32_t township)
{
    const uint32_t first = e->registry.area[area].first_household;

    return first != SW_NONE && sw_township_of(e, first) == township;
}

/* Computes how many of a township's visits this week are left for the income list. Alerts are
 * assumed to need at least as many visits as they did last week. */
static struct sw_visit_capacity capacity_of(const struct sw_engine *e, uint32_t township)
{
    struct sw_visit_capacity capacity = {.township = township};
    struct workload w = {.has_backlog = false};
    uint32_t taken;

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        if (!is_village_of(e, area, township))
            continue;
        capacity.n_villages++;
        for (uint32_t h = e->registry.area[area].first_household; h != SW_NONE;
             h = e->registry.household[h].next_in_area)
            add_workload(e, h, &w);
    }
    taken = w.this_week[BY_ALERT] > w.last_week[BY_ALERT] ? w.this_week[BY_ALERT]
                                                          : w.last_week[BY_ALERT];
    taken += w.this_week[BY_OTHER];
    if (!w.has_backlog && taken < sw_visits_per_week(e))
        capacity.visits = sw_visits_per_week(e) - taken;
    return capacity;
}

uint32_t sw_visit_share(const struct sw_engine *e, uint32_t village,
                        struct sw_visit_capacity *capacity)
{
    const uint32_t township = sw_township_of(e, e->registry.area[village].first_household);
    uint32_t turn = (uint32_t)sw_monday(e->today) / 7;

    if (capacity->n_villages == 0 || capacity->township != township)
        *capacity = capacity_of(e, township);
    SW_ASSERT(capacity->n_villages > 0);
    for (uint32_t area = 0; area < village; area++)
        turn += is_village_of(e, area, township);
    /* The remainder goes to other villages each week. */
    return (capacity->visits + turn % capacity->n_villages) / capacity->n_villages;
}
