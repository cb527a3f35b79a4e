/* own_households.c - a user's access to households, and the phone's lists of them: the user's own,
 * and those whose savings an informant estimates. */
#include "core/engine/submissions/fact_corrections.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/register/register_internal.h"
#include <stdlib.h>

/* ---- access ------------------------------------------------------------------------------- */

/* Checks whether the viewer is this cadre, or stands in for them today. */
static bool works_for(const struct sw_engine *e, const struct sw_viewer *v, uint32_t cadre)
{
    return sw_viewer_is(e, v, cadre) || sw_viewer_is(e, v, sw_stands_in(e, cadre));
}

bool sw_viewer_is_cadre_of(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id)
{
    uint32_t h = sw_registry_household(&e->registry, id);
    uint32_t at = h == SW_NONE ? SW_NONE : e->registry.household[h].assignment;

    for (uint32_t cadre; (cadre = sw_assigned_next(&e->registry, e->today, &at)) != SW_NONE;) {
        if (works_for(e, v, cadre))
            return true;
    }
    return false;
}

enum sw_household_access sw_viewer_access(const struct sw_engine *e, const struct sw_viewer *v,
                                          struct sw_str id)
{
    uint32_t h = sw_registry_household(&e->registry, id);

    if (h == SW_NONE || e->registry.household[h].merged_into != SW_NONE)
        return SW_ACCESS_NONE;
    if ((sw_viewer_permissions_in(e, v, sw_place_of(e, h)) & SW_PERMISSION_WORKBENCH) != 0)
        return SW_ACCESS_STAFF;
    return sw_access_by_roles(e, h, v->number);
}

/* Returns the access that the viewer's roles in the teams of one village give to its households. */
static enum sw_household_access access_in_village(const struct sw_engine *e,
                                                  const struct sw_viewer *v, uint32_t area)
{
    enum sw_household_access best = SW_ACCESS_NONE;

    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        struct sw_search s = sw_search_for(e, AREA_BIT | area, role);

        while (s.role->of == OF_VILLAGE && sw_search_next(e, &s)) {
            if (works_for(e, v, s.cadre) && sw_access_of_role(e, role) > best)
                best = sw_access_of_role(e, role);
        }
    }
    return best;
}

/* Returns the next household that is assigned to the viewer, or SW_NONE. Start with *at = 0. */
static uint32_t next_assigned(const struct sw_engine *e, const struct sw_viewer *v, uint32_t *at)
{
    while (*at < e->registry.assignments) {
        const struct sw_assignment *a = &e->registry.assignment[(*at)++];

        if (!a->of_area && sw_assignment_in_force(a, e->today) && works_for(e, v, a->who))
            return a->subject;
    }
    return SW_NONE;
}

/* ---- lists -------------------------------------------------------------------------------- */

/* Checks whether the household's savings were estimated this year. An estimate that waits for
 * approval counts, because an informant must not learn that the household has a level. */
static bool is_estimated(const struct sw_engine *e, uint32_t household)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value};
    uint32_t field;

    if (sw_stream_field(st, SW_STR("cushion"), &field) == NULL)
        return false;
    c.need = UINT64_C(1) << field;
    sw_history_open(&e->registry.household[household].history, &c);
    while (sw_history_next(st, &c)) {
        if (value[field].kind != SW_KUNKNOWN &&
            sw_civil_of(c.day).year == sw_civil_of(e->today).year)
            return true;
    }
    return false;
}

/* Returns the household's rank in a list, which is sorted with the highest rank first, or 0 if it
 * has left the register. */
static uint8_t rank_of(const struct sw_engine *e, const struct sw_household_filter *f, uint32_t h)
{
    if (!sw_household_is_current(&e->registry.household[h]))
        return 0;
    if (f->set == SW_HOUSEHOLDS_INFORMED)
        return is_estimated(e, h) ? 1 : 2;
    return (uint8_t)(1 + (sw_open_case(e, h) == SW_NONE ? 0 : sw_subject_of(e, h)->level));
}

/* Checks whether all households that live directly in the area belong to the filter's set. */
static bool covers_area(const struct sw_engine *e, const struct sw_viewer *v,
                        const struct sw_household_filter *f, uint32_t area)
{
    return access_in_village(e, v, area) ==
           (f->set == SW_HOUSEHOLDS_OWN ? SW_ACCESS_STAFF : SW_ACCESS_INFORMANT);
}

/* Returns the ranks of those households that have the filter's name, and frees `rank`. An informant
 * may know only the heads' names. */
static uint8_t *keep_named(const struct sw_engine *e, const struct sw_household_filter *f,
                           uint8_t *rank)
{
    const uint32_t all = sw_household_count(e);
    uint8_t *named = sw_calloc((size_t)all + 1, 1);
    bool *areas = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*areas));
    struct sw_found *found = sw_calloc((size_t)all + 1, sizeof(*found));

    for (uint32_t h = 0; h < all; h++) {
        if (rank[h] != 0)
            areas[sw_place_of(e, h) == SW_NONE ? sw_area_count(e) : sw_place_of(e, h)] = true;
    }
    for (uint32_t i = sw_search_names(e, areas, f->name, found, all); i-- > 0;) {
        if (f->set == SW_HOUSEHOLDS_OWN || found[i].person == SW_NONE)
            named[found[i].household] = rank[found[i].household];
    }
    free(found);
    free(areas);
    free(rank);
    return named;
}

/* Returns rank_of() for each household of the filter's set, and 0 for all others. The caller frees
 * the array. */
static uint8_t *rank_households(const struct sw_engine *e, const struct sw_viewer *v,
                                const struct sw_household_filter *f)
{
    const struct sw_registry *r = &e->registry;
    uint8_t *rank = sw_calloc((size_t)sw_household_count(e) + 1, 1);

    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (r->area[a].first_household == SW_NONE || !covers_area(e, v, f, a))
            continue;
        for (uint32_t h = r->area[a].first_household; h != SW_NONE;
             h = r->household[h].next_in_area)
            rank[h] = rank_of(e, f, h);
    }
    for (uint32_t at = 0, h;
         f->set == SW_HOUSEHOLDS_OWN && (h = next_assigned(e, v, &at)) != SW_NONE;)
        rank[h] = rank_of(e, f, h);
    return f->name.n > 0 ? keep_named(e, f, rank) : rank;
}

uint8_t *sw_own_households(const struct sw_engine *e, const struct sw_viewer *v)
{
    return rank_households(e, v, &(struct sw_household_filter){.set = SW_HOUSEHOLDS_OWN});
}

uint32_t sw_viewer_household_count(const struct sw_engine *e, const struct sw_viewer *v,
                                   enum sw_household_set set)
{
    uint8_t *rank = rank_households(e, v, &(struct sw_household_filter){.set = set});
    uint32_t n = 0;

    for (uint32_t h = sw_household_count(e); h-- > 0;)
        n += rank[h] != 0;
    free(rank);
    return n;
}

/* All that an informant may know of a household. */
#define INFORMED(FIELD, FIELD_IF)                                                                  \
    FIELD("household", HOUSEHOLD, h, NULL)                                                         \
    FIELD("is_estimated", BOOLEAN, is_estimated(out->engine, h), NULL)

static void put_listed(const struct sw_result *out, enum sw_household_set set, uint32_t h)
{
    if (set == SW_HOUSEHOLDS_INFORMED)
        SW_PUT_OBJECT(out, INFORMED);
    else
        SW_PUT(out, OBJECT(sw_household_row_type), sw_household_put(out, h));
}

struct sw_household_page sw_viewer_households(const struct sw_result *out,
                                              const struct sw_household_filter *filter)
{
    const struct sw_engine *e = out->engine;
    uint8_t *rank = rank_households(e, out->viewer, filter);
    const uint32_t count = sw_household_count(e);
    struct sw_household_page page = {0};
    uint32_t shown = 0;

    for (int wanted = (int)e->rules->n_levels + 1; wanted > 0; wanted--) {
        for (const uint8_t *p = rank; (p = memchr(p, wanted, (size_t)(rank + count - p))) != NULL;
             p++) {
            const uint32_t h = (uint32_t)(p - rank);
            /* An estimate moves a household to the end, which must not shift the others. */
            const uint32_t position = filter->set != SW_HOUSEHOLDS_INFORMED ? page.total
                                      : wanted == 1                         ? count + h
                                                                            : h;

            page.total++;
            if (position < filter->skip || page.next != 0)
                continue;
            if (shown++ < filter->most)
                put_listed(out, filter->set, h);
            else
                page.next = position;
        }
    }
    free(rank);
    return page;
}

/* ---- reporting a family ------------------------------------------------------------------- */

bool *sw_reportable_villages(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    const struct sw_viewer *v = out->viewer;
    const struct sw_registry *r = &e->registry;
    bool *is_own = SW_ARENA_ARRAY(&e->arena, bool, sw_area_count(e) + 1);

    for (uint32_t at = 0, h; (h = next_assigned(e, v, &at)) != SW_NONE;) {
        if (r->household[h].area != SW_NONE)
            is_own[r->household[h].area] = true;
    }
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        is_own[a] = r->area[a].first_household != SW_NONE &&
                    (is_own[a] || access_in_village(e, v, a) != SW_ACCESS_NONE ||
                     sw_reader_may(out, SW_PERMISSION_WORKBENCH, a));
    return is_own;
}

void sw_viewer_villages(const struct sw_result *out)
{
    const bool *is_own = sw_reportable_villages(out);

    for (uint32_t a = 0; a < sw_area_count(out->engine); a++) {
        if (is_own[a])
            SW_PUT(out, AREA, a);
    }
}
