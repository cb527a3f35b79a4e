/* setup.c - describes a county that is being set up, and its backlog. */
#include "view/viewer.h"
#include <shouwang/base/utf8.h>
#include <shouwang/engine/setup.h>
#include <stdlib.h>

enum { AREAS_NAMED = 30 };

bool sw_viewer_first_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out)
{
    sw_viewer_administrator(e, now, out);
    out->id = SW_STR(SW_FIRST_ADMINISTRATOR);
    out->name = SW_STR("首位管理员");
    out->permissions &= ~(unsigned int)(SW_PERMISSION_EXPORT | SW_PERMISSION_AUDIT);
    for (size_t i = 0; i < out->n_places; i++)
        out->place[i].permissions = out->permissions;
    return e->ctx.setup;
}

/* ---- the checks --------------------------------------------------------------------------- */

/* Checks whether a team's leader can log in and decide for the whole county. If so, stores the id
 * under which that person logs in in *id. */
static bool supervises(const struct sw_engine *e, uint32_t leader, struct sw_str *id)
{
    const struct sw_intern *ids = &e->registry.cadre_id;
    struct sw_arena arena = {0};
    struct sw_viewer v;
    bool is = leader != SW_NONE &&
              sw_viewer_find(e, sw_intern_text(ids, leader), e->now, &arena, &v) &&
              (sw_viewer_permissions_in(e, &v, SW_NONE) & SW_PERMISSION_RESOLVE) != 0;

    if (is)
        *id = sw_intern_text(ids, sw_intern_find(ids, v.id));
    sw_arena_free(&arena);
    return is;
}

size_t sw_setup_supervisors(const struct sw_engine *e, struct sw_str ids[SW_SUPERVISORS_MAX])
{
    const struct sw_registry *r = &e->registry;
    size_t n = 0;

    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        uint32_t at = r->area[a].parent == SW_NONE ? r->area[a].assignment : SW_NONE;
        uint32_t team;

        while (n < SW_SUPERVISORS_MAX && (team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            size_t first = 0;

            if (!supervises(e, r->team[team].leader, &ids[n]))
                continue;
            while (!sw_str_eq(ids[first], ids[n]))
                first++;
            n += first == n;
        }
    }
    return n;
}

static bool has_officer(const struct sw_engine *e, uint32_t area)
{
    uint32_t at = e->registry.area[area].assignment;
    uint32_t team;

    while ((team = sw_assigned_next(&e->registry, e->today, &at)) != SW_NONE) {
        if (sw_is_usual(e, area, team) && e->registry.team[team].leader != SW_NONE)
            return true;
    }
    return false;
}

/* Checks whether a village has somebody in the role that the default route asks first, or needs
 * nobody because that route asks no village role. */
static bool has_informant(const struct sw_engine *e, uint32_t area)
{
    const struct sw_role_list *ask = &e->rules->routing.route[e->rules->routing.n_routes - 1].ask;
    struct sw_search s;

    if (ask->n == 0 || e->rules->routing.role[ask->role[0]].of != OF_VILLAGE)
        return true;
    for (s = sw_search_for(e, AREA_BIT | area, ask->role[0]); sw_search_next(e, &s);) {
        if (s.cadre != SW_NONE)
            return true;
    }
    return false;
}

/* Returns an area's name, preceded by that of its township if it lies in one. */
static struct sw_str full_name(struct sw_engine *view, uint32_t area)
{
    const struct sw_registry *r = &view->registry;
    uint32_t township = sw_township_of(view, AREA_BIT | area);

    return sw_arena_printf(&view->arena, "%.*s%.*s",
                           SW_STR_ARG(township == area ? SW_STR("") : sw_area_name(r, township)),
                           SW_STR_ARG(sw_area_name(r, area)));
}

/* Writes the member `key` with the areas of one kind that fail `is_staffed`. Returns the number of
 * all areas of that kind. */
static uint32_t put_unstaffed(struct sw_engine *view, const char *key, enum sw_subject_kind kind,
                              bool (*is_staffed)(const struct sw_engine *e, uint32_t area),
                              struct sw_jw *w)
{
    uint32_t all = 0;
    uint32_t lacking = 0;

    sw_jw_map(w, key);
    sw_jw_list(w, "first");
    for (uint32_t a = 0; a < sw_area_count(view); a++) {
        if (sw_subject_kind(view, AREA_BIT | a) != kind)
            continue;
        all++;
        if (is_staffed(view, a) || lacking++ >= AREAS_NAMED)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "code", sw_area_code(&view->registry, a));
        sw_jw_member(w, "name", full_name(view, a));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_member_int(w, "count", lacking);
    sw_jw_end(w);
    return all;
}

/* Writes the county and the signature. A signature names the county if it contains the first two
 * characters of its name, as 清岭乡村振兴 does for 清岭县. */
static void put_county(struct sw_engine *view, struct sw_jw *w)
{
    const struct sw_registry *r = &view->registry;
    struct sw_str signature = view->rules->wording.text[TEXT_SIGNATURE];
    uint32_t a = 0;

    sw_jw_member(w, "signature", signature);
    while (a < sw_area_count(view) && r->area[a].parent != SW_NONE)
        a++;
    if (a == sw_area_count(view))
        return;
    sw_jw_member(w, "county", sw_area_name(r, a));
    sw_jw_member(w, "county_code", sw_area_code(r, a));
    sw_jw_member_bool(
        w, "names_county",
        sw_str_has(signature, sw_arena_str(&view->arena, sw_utf8_prefix(sw_area_name(r, a), 2)).p));
}

void sw_setup_put(const struct sw_engine *e, struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    uint32_t townships = put_unstaffed(view, "without_officer", OF_TOWNSHIP, has_officer, w);
    uint32_t villages = put_unstaffed(view, "without_informant", OF_VILLAGE, has_informant, w);

    put_county(view, w);
    sw_jw_member_int(w, "townships", townships);
    sw_jw_member_int(w, "villages", villages);
    sw_jw_member_int(w, "provisional_year",
                     e->today == SW_DAY_NEVER ? 0 : sw_ruleset_missing_year(e->rules, e->today));
    sw_view_close(view);
}

/* ---- the backlog -------------------------------------------------------------------------- */

struct township {
    uint32_t area, held, red;
    int32_t longest;
};

static int fullest_first(const void *a, const void *b)
{
    const struct township *x = a;
    const struct township *y = b;

    if (x->held != y->held)
        return x->held > y->held ? -1 : 1;
    return x->area < y->area ? -1 : x->area > y->area;
}

static void put_townships(const struct sw_engine *e, struct township *all, struct sw_jw *w)
{
    qsort(all, sw_area_count(e), sizeof(*all), fullest_first);
    sw_jw_list(w, "townships");
    for (const struct township *t = all; t < all + sw_area_count(e) && t->held > 0; t++) {
        sw_jw_object(w);
        sw_jw_member(w, "name", sw_area_name(&e->registry, t->area));
        sw_jw_member_int(w, "held", t->held);
        sw_jw_member_int(w, "red", t->red);
        sw_jw_member_int(w, "longest", t->longest);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_levels(const struct sw_engine *e, const uint32_t *held, struct sw_jw *w)
{
    sw_jw_list(w, "levels");
    for (size_t level = e->rules->n_levels; level > 0; level--) {
        sw_jw_object(w);
        sw_jw_member(w, "label", e->rules->level[level].label);
        sw_jw_member_int(w, "held", held[level]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_cases(const struct sw_engine *e, const struct sw_ranking *r, struct sw_jw *w)
{
    sw_jw_list(w, "cases");
    for (const struct sw_waiting *c = r->at; c < r->at + r->n; c++) {
        sw_jw_object(w);
        if (c->township != SW_NONE)
            sw_jw_member(w, "township", sw_area_name(&e->registry, c->township));
        sw_jw_member_int(w, "rank", c->rank);
        sw_jw_member_int(w, "case", sw_case_number(e, c->index));
        sw_jw_member(w, "level", e->rules->level[c->level].name);
        sw_jw_member_int(w, "waited", c->days);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

int32_t sw_backlog_longest_red(const struct sw_engine *e)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    const struct sw_ranking r = sw_waiting_ranked(view);
    int32_t longest = 0;

    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++) {
        if (sw_level_is_urgent(e, c->level) && c->days > longest)
            longest = c->days;
    }
    sw_view_close(view);
    return longest;
}

sw_time sw_backlog_put(const struct sw_engine *e, bool lists_cases, struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    struct township *all = SW_ARENA_ARRAY(&view->arena, struct township, sw_area_count(e) + 1);
    const struct sw_ranking r = sw_waiting_ranked(view);
    uint32_t number = sw_backlog_find(e);
    uint32_t by_level[LEVELS_MAX + 1] = {0};
    uint32_t held = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        uint32_t area = sw_township_of(e, c->subject);

        if (area == SW_NONE || (!e->ctx.backfill && !sw_is_in_backlog(e, sw_open_index(e, i))))
            continue;
        all[area].area = area;
        all[area].held++;
        all[area].red += sw_level_is_urgent(e, c->level);
        by_level[sw_case_level(c)]++;
        held++;
    }
    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++) {
        if (c->township != SW_NONE && c->days > all[c->township].longest)
            all[c->township].longest = c->days;
    }
    sw_jw_member_int(w, "held", held);
    put_levels(e, by_level, w);
    put_townships(e, all, w);
    sw_jw_member_int(w, "per_township", e->rules->sending.visits_per_township);
    sw_jw_member(w, "period",
                 sw_str(e->rules->sending.visit_period == VISITS_PER_WEEK ? "week" : "day"));
    sw_jw_member(w, "scope", sw_str(sw_budget_limits_all(e) ? "all" : "held"));
    if (lists_cases)
        put_cases(e, &r, w);
    sw_view_close(view);
    return number == SW_NONE ? SW_TIME_NEVER : sw_storm_next_review(e, sw_storm_get(e, number));
}
