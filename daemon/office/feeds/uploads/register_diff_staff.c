/* register_diff_staff.c - finds the staff whom a table omits although they stay responsible.
 *
 * Omitted staff are only reported, and keep their posts. A table of one unit's cadres looks like a
 * full list, and ending a post by mistake would leave families without anybody to notify. */
#include "register_diff_internal.h"

enum { SEARCH_SLICE = 20000 /* assignments that one call of sw_diff_search_staff() looks at */ };

/* Widens d->staff_area until it contains `area`. */
static void include_area(struct sw_register_diff *d, const struct sw_registry *r, uint32_t area)
{
    if (area == SW_NONE)
        return;
    if (d->staff_area == SW_NONE)
        d->staff_area = area;
    while (!sw_area_within(r, area, d->staff_area) && r->area[d->staff_area].parent != SW_NONE)
        d->staff_area = r->area[d->staff_area].parent;
}

/* Marks a cadre as being in the table, and counts the row if it gives the cadre's phone to somebody
 * of another name. That is a corrected name, a successor or a mistyped number; only a person can
 * decide which. */
static void note_cadre(struct sw_register_diff *d, const struct sw_registry *r, uint32_t cadre,
                       const struct sw_json *data)
{
    const struct sw_cadre *c = &r->cadre[cadre];
    struct sw_str name = sw_json_text(data, "name");

    if (*DIFF_ELEMENT(d->cadre_mark, cadre))
        return;
    d->cadre_mark.at[cadre] = true;
    d->renamed += !c->is_retracted && name.n > 0 &&
                  !sw_str_eq(name, sw_registry_text(r, c->name)) &&
                  sw_str_eq(sw_json_text(data, "phone"), sw_registry_text(r, c->phone));
}

void sw_diff_note_staff(struct sw_register_diff *d, const struct sw_registry *r,
                        const struct sw_row_change *change, const struct sw_json *data)
{
    uint32_t household;

    if (change->entity == SW_ECADRE && change->entry != SW_NONE)
        note_cadre(d, r, change->entry, data);
    if (change->entity == SW_ETEAM)
        sw_intern_add(&d->roles, sw_json_text(data, "role"));
    if (change->entity != SW_EASSIGNMENT)
        return;
    if (change->entry != SW_NONE)
        *DIFF_ELEMENT(d->assignment_mark, change->entry) = true;
    household = sw_registry_household(r, sw_json_text(data, "household"));
    d->assigns_households |= household != SW_NONE;
    include_area(d, r,
                 household != SW_NONE ? r->household[household].area
                                      : sw_registry_area(r, sw_json_text(data, "area")));
}

/* Checks whether the table is about the area and the role of an assignment. A table without
 * assignments is about all roles. */
static bool is_covered(const struct sw_register_diff *d, const struct sw_registry *r,
                       const struct sw_assignment *a, uint32_t area)
{
    uint32_t role = a->of_area ? r->team[a->who].role : SW_NONE;
    struct sw_str role_name = role == SW_NONE ? SW_STR("") : sw_registry_text(r, role);
    bool has_role =
        a->of_area ? sw_intern_find(&d->roles, role_name) != SW_NONE : d->assigns_households;
    bool has_area =
        d->covered.n == 0 && d->staff_area != SW_NONE && sw_area_within(r, area, d->staff_area);

    for (uint32_t i = 0; i < d->covered.n; i++)
        has_area |= sw_area_within(r, area, d->covered.at[i]);
    return has_area && (has_role || d->rows[SW_EASSIGNMENT] == 0);
}

static void search_assignment(struct sw_register_diff *d, const struct sw_engine *e,
                              const struct sw_assignment *a)
{
    const struct sw_registry *r = &e->registry;
    uint32_t cadre = sw_assignment_holder(r, a);
    uint32_t area = a->of_area ? a->subject : r->household[a->subject].area;
    struct sw_diff_example *x;

    if (!sw_assignment_in_force(a, e->today) || cadre == SW_NONE || area == SW_NONE ||
        (!a->of_area && !sw_household_is_current(&r->household[a->subject])) ||
        *DIFF_ELEMENT(d->cadre_mark, cadre) || !is_covered(d, r, a, area))
        return;
    d->cadre_mark.at[cadre] = true;
    x = sw_diff_add_finding(d, SW_ECADRE, FINDING_OMITTED, sw_intern_text(&r->cadre_id, cadre), 0);
    if (x != NULL)
        x->detail = sw_arena_printf(&d->arena, "%.*s，%.*s",
                                    SW_STR_ARG(sw_registry_text(r, r->cadre[cadre].name)),
                                    SW_STR_ARG(sw_area_name(r, area)));
}

bool sw_diff_search_staff(struct sw_register_diff *d, const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    uint32_t end = d->rows[SW_ECADRE] > 0 ? r->assignment_id.count : 0;

    for (uint32_t n = 0; n < SEARCH_SLICE && d->searched_staff < end; n++) {
        uint32_t id = d->searched_staff++;

        if (!*DIFF_ELEMENT(d->assignment_mark, id))
            search_assignment(d, e, &r->assignment[r->current_assignment[id]]);
    }
    return d->searched_staff < end;
}
