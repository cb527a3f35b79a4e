/* omitted_staff.c - finds the staff whom a table omits although they stay responsible.
 *
 * Omitted staff are only reported, and keep their posts. A table of one unit's cadres looks like a
 * full list, and ending a post by mistake would leave families without anybody to notify. */
#include "findings_internal.h"

/* Widens f->staff_area until it contains `area`. */
static void include_area(struct sw_findings *f, const struct sw_registry *r, uint32_t area)
{
    if (area == SW_NONE)
        return;
    if (f->staff_area == SW_NONE)
        f->staff_area = area;
    while (!sw_area_within(r, area, f->staff_area) && r->area[f->staff_area].parent != SW_NONE)
        f->staff_area = r->area[f->staff_area].parent;
}

void sw_staff_coverage_note(struct sw_findings *f, const struct sw_json *data)
{
    const struct sw_registry *r = &f->view.registry;
    uint32_t household;

    if (f->change.entity == SW_ETEAM)
        sw_intern_add(&f->roles, sw_json_text(data, "role"));
    if (f->change.entity != SW_EASSIGNMENT)
        return;
    household = sw_registry_household(r, sw_json_text(data, "household"));
    f->assigns_households |= household != SW_NONE;
    include_area(f, r,
                 household != SW_NONE ? r->household[household].area
                                      : sw_registry_area(r, sw_json_text(data, "area")));
}

/* Checks whether the table is about the area and the role of an assignment. A table without
 * assignments is about all roles. */
static bool is_covered(const struct sw_findings *f, const struct sw_registry *r,
                       const struct sw_assignment *a, uint32_t area)
{
    uint32_t role = a->of_area ? r->team[a->who].role : SW_NONE;
    struct sw_str role_name = role == SW_NONE ? SW_STR("") : sw_registry_text(r, role);
    bool has_role =
        a->of_area ? sw_intern_find(&f->roles, role_name) != SW_NONE : f->assigns_households;
    bool has_area = f->plan->n_covered == 0 && f->staff_area != SW_NONE &&
                    sw_area_within(r, area, f->staff_area);

    for (uint32_t i = 0; i < f->plan->n_covered; i++)
        has_area |= sw_area_within(r, area, f->plan->covered[i]);
    return has_area && (has_role || f->rows[SW_EASSIGNMENT] == 0);
}

void sw_omitted_staff_find(struct sw_findings *f)
{
    const struct sw_registry *r = &f->view.registry;

    for (uint32_t i = 0; f->rows[SW_ECADRE] > 0 && i < r->assignment_id.count; i++) {
        const struct sw_assignment *a = &r->assignment[r->current_assignment[i]];
        const uint32_t cadre = sw_assignment_holder(r, a);
        const uint32_t area = a->of_area ? a->subject : r->household[a->subject].area;
        struct sw_str id;

        if (!sw_assignment_in_force(a, f->view.today) || cadre == SW_NONE || area == SW_NONE ||
            (!a->of_area && !sw_household_is_current(&r->household[a->subject])) ||
            !is_covered(f, r, a, area))
            continue;
        id = sw_intern_text(&r->cadre_id, cadre);
        if (!sw_table_lists(f, SW_EASSIGNMENT, sw_intern_text(&r->assignment_id, i)) &&
            sw_table_note(f, SW_ECADRE, id))
            sw_finding_add(f, (struct sw_example){FINDING_OMITTED, SW_ECADRE, .id = id,
                                                  .detail = sw_area_name(r, area)});
    }
}
