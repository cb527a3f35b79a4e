/* visit_capacity.c - reads the visit.done events, and computes what they leave of this week's
 * budget. Nothing is stored or charged, so the income list can never delay an alert. */
#include "core/engine/income_list/visit_list.h"
#include "core/engine/notify/storms/storms.h"

/* The visits of one township. This week's alerts include those that are still to be visited. */
struct workload {
    uint32_t this_week[ROUTES], last_week[ROUTES];
    bool has_held_case;
};

static void add_workload(const struct sw_engine *e, uint32_t household, struct workload *w)
{
    const sw_day monday = sw_monday(e->today);
    struct sw_visit v = {.day = monday - 7 - 1};

    while (sw_visit_next(e, household, e->today, &v))
        (v.day < monday ? w->last_week : w->this_week)[v.route]++;
    if (sw_awaits_alert_visit(e, household)) {
        w->this_week[BY_ALERT]++;
        w->has_held_case |= sw_is_held(e, sw_open_case(e, household));
    }
}

/* Adds the households of a village, unless a held case has settled the matter. */
static void add_village(const struct sw_engine *e, uint32_t area, struct workload *w)
{
    enum { AHEAD = 4 }; /* most of the time would be spent waiting for histories in memory */
    const struct sw_household *all = e->registry.household;
    uint32_t soon = e->registry.area[area].first_household;
    uint32_t fetched = 0;

    for (uint32_t h = soon; h != SW_NONE && !w->has_held_case; h = all[h].next_in_area) {
        for (; soon != SW_NONE && fetched <= AHEAD; soon = all[soon].next_in_area, fetched++)
            sw_history_prefetch(&all[soon].history);
        add_workload(e, h, w);
        fetched--;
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
    struct workload w = {.has_held_case = false};
    uint32_t taken;

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        if (!is_village_of(e, area, township))
            continue;
        capacity.n_villages++;
        add_village(e, area, &w);
    }
    taken = w.this_week[BY_ALERT] > w.last_week[BY_ALERT] ? w.this_week[BY_ALERT]
                                                          : w.last_week[BY_ALERT];
    taken += w.this_week[BY_OTHER];
    if (!w.has_held_case && taken < sw_visits_per_week(e))
        capacity.visits = sw_visits_per_week(e) - taken;
    return capacity;
}

uint32_t sw_visit_share(const struct sw_engine *e, uint32_t village, uint32_t most,
                        struct sw_visit_capacity *capacity, uint64_t *turn)
{
    const uint32_t township = sw_township_of(e, e->registry.area[village].first_household);
    uint64_t week = (uint64_t)sw_monday(e->today) / 7;
    uint64_t visits;

    if (capacity->n_villages == 0 || capacity->township != township)
        *capacity = capacity_of(e, township);
    SW_ASSERT(capacity->n_villages > 0);
    for (uint32_t area = 0; area < village; area++)
        week += is_village_of(e, area, township);
    visits = (uint64_t)most * capacity->n_villages;
    visits = visits < capacity->visits ? visits : capacity->visits;
    /* The remainder goes to other villages each week. */
    *turn = week * visits / capacity->n_villages;
    return (uint32_t)((week + 1) * visits / capacity->n_villages - *turn);
}
