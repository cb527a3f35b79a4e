/* owners.c - the list of households and areas that need a responsible cadre and have none. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>

enum { ROWS_MAX = 10000 };

#define ROW(COLUMN)                                                                                \
    COLUMN("household", sw_cell_name(&r->household_id, sw_is_area(subject) ? SW_NONE : subject),   \
           "户", "HOUSEHOLD")                                                                      \
    COLUMN("area", sw_cell_text(place == SW_NONE ? SW_STR("") : sw_area_code(r, place)), NULL)     \
    COLUMN("place", sw_cell_text(sw_place_name(e, subject, true)), "地点", "PLACE")                \
    COLUMN("name", sw_cell_text(sw_head_pseudonym(e, subject)), "户主", "NAME")                    \
    COLUMN("level", sw_cell_text(e->rules->level[st->level].name), "等级", "LEVEL",                \
           SW_FORMAT_WORD)                                                                         \
    COLUMN("owner", sw_cell_name(&r->cadre_id, charge.owner), NULL)                                \
    COLUMN("acting", sw_cell_name(&r->cadre_id, charge.acting), NULL)                              \
    COLUMN("acting_name", sw_cell_text(acting), "眼下", "FOR NOW", .order = 1,                     \
           .none = N_("NOBODY"))                                                                   \
    COLUMN("role", sw_cell_text(role), "角色", "ROLE", .order = 1)                                 \
    COLUMN("case", SW_CELL_IF(c.number != 0, sw_cell_int(c.number)), "个案", "CASE",               \
           SW_FORMAT_NUMBER)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

/* Writes a subject's row, with the cadres who are in charge of its open case, or who would be if a
 * case were opened now. */
static void put_subject(struct sw_engine *e, struct sw_jw *w, uint32_t subject)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_subject *st = sw_subject_of(e, subject);
    struct sw_case c = {.subject = subject, .level = st->level};
    uint32_t place = sw_place_of(e, subject);
    uint32_t open = sw_open_case(e, subject);
    struct sw_case charge;
    struct sw_str acting;
    struct sw_str role;

    c.route = sw_route_for(e, &c);
    if (open != SW_NONE)
        c = *sw_case_at(e, open);
    charge = sw_charge_of(e, &c);
    acting =
        charge.acting == SW_NONE ? SW_STR("") : sw_registry_text(r, r->cadre[charge.acting].name);
    role = charge.owner == SW_NONE ? SW_STR("") : sw_role_at(e, charge.role)->label;
    SW_PUT_ROW(w, columns, ROW);
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    uint32_t n = 0;

    for (uint32_t a = 0; a < sw_area_count(e) && n < ROWS_MAX; a++) {
        if (sw_is_ownerless(e, AREA_BIT | a)) {
            put_subject(e, w, AREA_BIT | a);
            n++;
        }
    }
    for (uint32_t h = 0; h < sw_household_count(e) && n < ROWS_MAX; h++) {
        if (sw_owner_is_missing(e, h)) {
            put_subject(e, w, h);
            n++;
        }
        sw_arena_reset(&e->arena);
    }
}

const struct sw_county_list sw_list_owners = {columns, SW_COUNTOF(columns), .put = put};
