/* own_visit.c - recognises a family's own cadre and team, whose visit can end an orange case.
 * Any member answers for the team.
 *
 * An officer can become either by assigning the household, entering a colleague's leave or moving
 * the household. The register and the case record who did that, and that person is an outsider. So
 * is anybody who has got a post or a phone, until another officer has closed the report of it. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/owners/team.h"
#include "core/engine/state/change_reports.h"

/* Checks whether `cadre` has entered the leave of `holder`, or that of a stand-in in between. */
static bool has_entered_leave(const struct sw_engine *e, uint32_t holder, uint32_t cadre)
{
    for (int n = 0; n < STAND_INS_MAX && holder != SW_NONE; n++) {
        const struct sw_absence *away = sw_cadre_absence(&e->registry, holder, e->today);

        if (away == NULL || sw_is_same_person(e, holder, cadre))
            return false;
        if (sw_is_same_person(e, away->entered_by, cadre))
            return true;
        holder = away->stand_in;
    }
    return false;
}

static bool does_work_of(const struct sw_engine *e, uint32_t holder, uint32_t cadre)
{
    return sw_is_same_person(e, holder, cadre) ||
           sw_is_same_person(e, sw_stands_in(e, holder), cadre);
}

/* Checks whether the cadre has taken over one of the assignments in the list that begins at `at`,
 * or has sent its holder on leave. */
static bool has_arranged(const struct sw_engine *e, uint32_t at, uint32_t cadre)
{
    const struct sw_registry *r = &e->registry;

    for (; at != SW_NONE; at = r->assignment[at].older) {
        const struct sw_assignment *a = &r->assignment[at];
        const uint32_t holder = sw_assignment_holder(r, a);

        if (sw_assignment_in_force(a, e->today) &&
            (has_entered_leave(e, holder, cadre) ||
             (sw_is_same_person(e, a->entered_by, cadre) && does_work_of(e, holder, cadre))))
            return true;
    }
    return false;
}

/* Checks whether the search has found the holder of a village's post who is neither responsible for
 * the case nor a member of the work team. */
static bool is_outside_team(const struct sw_engine *e, const struct sw_case *c,
                            const struct sw_search *s, uint8_t role)
{
    return s->role->of == OF_VILLAGE && !sw_is_member_role(e, role) &&
           (sw_case_roles(e, sw_case_find(e, c->number), s->cadre) & SW_IS(ROLE_TEAM)) == 0;
}

bool sw_is_own_visitor(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre)
{
    const struct sw_registry *r = &e->registry;
    const enum sw_subject_kind kind = sw_subject_kind(e, c->subject);

    if (sw_has_unchecked_post(e, cadre) || sw_is_same_person(e, c->moved_by, cadre) ||
        (!sw_is_area(c->subject) && has_arranged(e, r->household[c->subject].assignment, cadre)))
        return false;
    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        struct sw_search s = sw_search_for(e, c->subject, role);

        if ((s.role->of > OF_VILLAGE && s.role->of != kind) || sw_is_informant_role(e, c, role))
            continue;
        while (sw_search_next(e, &s)) {
            if (does_work_of(e, s.cadre, cadre) && !is_outside_team(e, c, &s, role))
                return s.area == SW_NONE || !has_arranged(e, r->area[s.area].assignment, cadre);
        }
    }
    return false;
}
