/* visits.c - counts the visit.done events by route: what they leave of this week's budget, and whom
 * they have found. Nothing is stored or charged, so the income list can never delay an alert. */
#include "engine/cases/visits.h"
#include "engine/notify/visit_budget.h"
#include "view/visit_plan.h"
#include <shouwang/engine/survey.h>
#include <shouwang/view/visits.h>

/* A case that opens within this many days after a visit found need is that visit's find. */
enum { FIND_DAYS = 30 };

enum route { BY_ALERT, BY_LIST, BY_SURVEY, BY_OTHER, ROUTES };

static const struct sw_result_type route_type = {
    "VisitRoute", SW_CHOICES(SW_CHOICE("alert", "预警入户"), SW_CHOICE("list", "收入排队"),
                             SW_CHOICE("survey", "集中排查"), SW_CHOICE("other", "日常走访"))};

/* ---- one household's visits --------------------------------------------------------------- */

/* All records of one day, because a cadre may both fill in the form and answer the case. */
struct visit {
    sw_day day;
    enum route route;
    bool is_rated, is_needy;
};

static enum route route_named(struct sw_str name)
{
    unsigned int route = BY_ALERT;

    while (route < BY_OTHER && !sw_str_is(name, route_type.choices[route].name))
        route++;
    return (enum route)route;
}

/* Adds a record to its day's visit. A visit that had a purpose or found need keeps its route, even
 * if the case that followed is answered on the same day. */
static void add_record(struct visit *v, struct sw_visit_record record)
{
    const enum route route = route_named(record.route);

    if (route == BY_LIST || route == BY_SURVEY || (v->route == BY_OTHER && !v->is_needy))
        v->route = route;
    v->is_rated |= record.is_rated;
    v->is_needy |= record.is_needy;
}

/* Replaces *v by the household's first visit after v->day. Returns false if none is up to `last`.
 */
static bool next_visit(const struct sw_engine *e, uint32_t household, sw_day last, struct visit *v)
{
    const struct sw_stream *st = &e->rules->schema->streams[e->rules->visit];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {
        .stream = e->rules->visit, .buffer = value, .need = UINT64_MAX, .since = v->day + 1};

    *v = (struct visit){.route = BY_OTHER};
    if (e->rules->visit == 0)
        return false;
    sw_history_open(sw_history_of(e, household), &c);
    while (sw_history_next(st, &c) && c.day <= last) {
        last = v->day = c.day;
        add_record(v, sw_visit_record_of(e, value));
    }
    return v->day != 0;
}

sw_day sw_list_visit_this_week(const struct sw_engine *e, uint32_t household)
{
    struct visit v = {.day = sw_monday(e->today) - 1};

    while (next_visit(e, household, e->today, &v)) {
        if (v.route == BY_LIST)
            return v.day;
    }
    return 0;
}

static bool awaits_alert_visit(const struct sw_engine *e, uint32_t household)
{
    const uint32_t open = sw_open_case(e, household);

    return open != SW_NONE && sw_case_awaits_visit(e, sw_case_at(e, open));
}

struct sw_str sw_visit_route_now(const struct sw_engine *e, uint32_t household)
{
    enum route route = BY_OTHER;

    if (sw_survey_awaits(e, household))
        route = BY_SURVEY;
    else if (awaits_alert_visit(e, household))
        route = BY_ALERT;
    else if (sw_suggested_purpose(e, household) != PURPOSE_NONE)
        route = BY_LIST;
    return sw_str(route_type.choices[route].name);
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
    struct visit v = {.day = monday - 7 - 1};

    while (next_visit(e, household, e->today, &v))
        (v.day < monday ? w->last_week : w->this_week)[v.route]++;
    if (awaits_alert_visit(e, household)) {
        w->this_week[BY_ALERT]++;
        w->has_backlog |= sw_is_in_backlog(e, sw_open_case(e, household));
    }
}

static bool is_village_of(const struct sw_engine *e, uint32_t area, uint32_t township)
{
    const uint32_t first = e->registry.area[area].first_household;

    return first != SW_NONE && sw_township_of(e, first) == township;
}

/* Computes a township's capacity. It expects at least as many alert visits as last week had. */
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

/* ---- visits and finds by route ------------------------------------------------------------ */

struct tally {
    enum route route;
    uint32_t visits, found, unrated;
};

struct report {
    sw_day first, last;
    struct tally of[ROUTES];
};

/* Counts a household's visits. It is one find of a route however often that saw its need. The finds
 * of alerts come from their cases. */
static void count_visits(const struct sw_engine *e, uint32_t household, struct report *r)
{
    struct visit v = {.day = r->first - 1};
    bool is_found[ROUTES] = {false};

    while (next_visit(e, household, r->last, &v)) {
        r->of[v.route].visits++;
        if (v.route == BY_ALERT)
            continue;
        r->of[v.route].unrated += !v.is_rated;
        r->of[v.route].found += v.is_needy && !is_found[v.route];
        is_found[v.route] |= v.is_needy;
    }
}

/* Checks whether a confirmed case had its first visit in the report's period, and no other route
 * had just found the family. */
static bool is_find_of_alert(const struct sw_listing *l, const struct sw_case *c,
                             const struct report *r)
{
    const struct sw_engine *e = l->out.engine;
    const sw_day opened = sw_zone_day(e->rules->schema->zone, c->opened);
    struct visit v = {.day = opened - FIND_DAYS - 1};
    uint32_t household = c->subject;

    if (c->verdict != VERDICT_TRUE || c->kind != CASE_ALERT || sw_is_area(household))
        return false;
    household =
        sw_registry_household(&e->registry, sw_intern_text(&e->registry.household_id, household));
    if (household == SW_NONE || !sw_listing_covers(l, sw_place_of(e, household)))
        return false;
    while (next_visit(e, household, r->last, &v) && (v.route == BY_ALERT || !v.is_needy)) {
        if (v.route == BY_ALERT && v.day >= opened)
            return v.day >= r->first && v.day <= c->closed;
    }
    return false;
}

static void each_route(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;
    const struct sw_filter_value until = sw_listing_filter(l, "until");
    struct report r = {.first = (sw_day)sw_listing_filter(l, "from").number,
                       .last = until.text.n > 0 ? (sw_day)until.number : e->today};

    if (until.text.n > 0 && r.first > r.last) {
        sw_fail(&l->err, SW_EINVALID, _("the first day must not be after the last"));
        return;
    }
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (sw_listing_covers(l, sw_place_of(e, h)))
            count_visits(e, h, &r);
    }
    for (uint32_t i = 0; i < sw_case_count(e); i++)
        r.of[BY_ALERT].found += is_find_of_alert(l, sw_case_at(e, i), &r);
    for (unsigned int route = 0; route < ROUTES; route++) {
        r.of[route].route = (enum route)route;
        sw_listing_offer(l, &r.of[route]);
    }
}

#define TALLY(FIELD, FIELD_IF)                                                                     \
    FIELD("route", CHOICE(route_type), t->route, "走访来由", "ROUTE")                              \
    FIELD("visit_count", INTEGER, t->visits, "走访户次", "VISITS")                                 \
    FIELD("found_count", INTEGER, t->found, "确有困难", "FOUND")                                   \
    FIELD("unrated_count", INTEGER, t->unrated, "没记有无困难", "UNRATED",                         \
          "The visits that do not say whether the family is in need.")                             \
    FIELD_IF(t->found > 0, "visits_per_find", NUMBER, (double)(t->visits - t->unrated) / t->found, \
             "几次找到一户", "VISITS PER FIND", "Unrated visits are left out.")

static const struct sw_result_type tally_type = {"RouteYield", SW_FIELDS(TALLY)};

static void put_item(struct sw_listing *l, const void *item)
{
    const struct tally *t = item;

    SW_PUT_FIELDS(&l->out, TALLY);
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    (void)item;
    return l->area;
}

static struct sw_sort_key by_route(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(((const struct tally *)item)->route);
}

const struct sw_resource sw_visit_route_resource = {
    .type = &tally_type,
    .put = put_item,
    .each = each_route,
    .area_of = area_of,
    SW_FILTERS({.arg = {"from", "DATE", N_("the first day"), .type = SW_ARG_DATE}},
               {.arg = {"until", "DATE", N_("the last day"), .type = SW_ARG_DATE}}),
    SW_ORDERS({"route", by_route, .is_natural = true}),
};
