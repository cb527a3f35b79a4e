/* setup.c - describes a county that is being set up. */
#include "engine/notify/notify.h"
#include <shouwang/base/utf8.h>
#include <shouwang/engine/setup.h>

enum { AREAS_NAMED = 30 };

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
