/* names.c - the names of places and households as they appear in texts, and the lookup of ids by
 * name. */
#include "engine/state/state.h"
#include <shouwang/base/json.h>
#include <shouwang/base/utf8.h>

struct sw_str sw_place_name(struct sw_engine *e, uint32_t subject, bool with_town)
{
    const struct sw_registry *r = &e->registry;
    uint32_t area = sw_place_of(e, subject);
    uint32_t town = area == SW_NONE ? SW_NONE : r->area[area].parent;

    if (town == SW_NONE || r->area[town].parent == SW_NONE)
        /* Do not put the parent area's name before this area's name if there is no parent, or if
         * the parent is the county rather than a township. */
        with_town = false;
    return sw_arena_printf(&e->arena, "%.*s%.*s",
                           SW_STR_ARG(with_town ? sw_area_name(r, town) : SW_STR("")),
                           SW_STR_ARG(sw_area_name(r, area)));
}

struct sw_str sw_head_name(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_registry *r = &e->registry;
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    uint32_t name = e->rules->fact[FACT_NAME];

    if (name == SW_NONE || sw_is_area(subject))
        return SW_STR("");
    sw_history_facts(&r->household[subject].history, &e->rules->schema->streams[SW_FACTS], e->today,
                     value, until);
    return value[name].kind == SW_KSTRING ? sw_value_text(value[name]) : SW_STR("");
}

struct sw_str sw_masked_name(struct sw_engine *e, uint32_t subject)
{
    struct sw_str name = sw_head_name(e, subject);

    return name.n == 0 ? SW_STR("")
                       : sw_arena_printf(&e->arena, "%.*s*", SW_STR_ARG(sw_utf8_prefix(name, 1)));
}

/* ---- from names to ids -------------------------------------------------------------------- */

static bool drop_end(struct sw_str *s, struct sw_str end)
{
    bool there = end.n > 0 && s->n >= end.n && memcmp(s->p + s->n - end.n, end.p, end.n) == 0;

    if (there)
        s->n -= end.n;
    return there;
}

/* Checks whether `name` is the area's name, optionally preceded by the names of the areas that
 * contain it: 东沟村, 大溪镇东沟村 or 平川县大溪镇东沟村. */
static bool is_called(const struct sw_registry *r, uint32_t area, struct sw_str name)
{
    for (; area != SW_NONE && drop_end(&name, sw_area_name(r, area)); area = r->area[area].parent) {
        if (name.n == 0)
            return true;
    }
    return false;
}

static void put_called(struct sw_jw *w, const char *kind, struct sw_str id)
{
    sw_jw_object(w);
    sw_jw_member(w, "kind", sw_str(kind));
    sw_jw_member(w, "id", id);
    sw_jw_end(w);
}

void sw_engine_find_by_name(const struct sw_engine *e, struct sw_str name, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    struct sw_jw w = {.out = out};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < r->area_code.count; i++) {
        if (r->area[i].is == i && !r->area[i].is_part && is_called(r, i, name))
            put_called(&w, "area", sw_area_code(r, i));
    }
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        if (sw_str_eq(sw_registry_text(r, r->cadre[i].name), name) ||
            sw_str_eq(sw_registry_text(r, r->cadre[i].phone), name))
            put_called(&w, "cadre", sw_intern_text(&r->cadre_id, i));
    }
    for (uint32_t i = 0; i < r->team_id.count; i++) {
        if (sw_str_eq(sw_registry_text(r, r->team[i].name), name))
            put_called(&w, "team", sw_intern_text(&r->team_id, i));
    }
    sw_jw_end(&w);
}
