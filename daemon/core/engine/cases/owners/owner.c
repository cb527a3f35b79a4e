/* owner.c - determines the owner of a case.
 *
 * A case's route (people.yaml, rules/messages/routes.c) lists roles, the nearest first. The *owner*
 * is the first person found in them: typically the household's cadre, or else the team of the
 * village, the township or the county. The *acting* person is the owner, or a stand-in while the
 * owner is absent. Both follow from today's register, so they are recomputed whenever it may have
 * changed (reassign.c). At every moment a case has one owner, or is on the county's list of cases
 * without one. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/household.h"
#include "core/rules/permission.h"

/* ---- finding people by role --------------------------------------------------------------- */

/* Returns the kind of an area. An area below village level counts as a village. */
static enum sw_subject_kind kind_of(const struct sw_engine *e, uint32_t area)
{
    enum sw_subject_kind kind = sw_subject_kind(e, AREA_BIT | area);

    return kind == SUBJECT_KINDS ? OF_VILLAGE : kind;
}

/* Checks whether the team has the role `r` of people.yaml. The register may give a team's role by
 * name or by label; a team for which it gives none has the default role. */
static bool has_role(const struct sw_engine *e, uint32_t team, const struct sw_role *r)
{
    struct sw_str named = sw_registry_text(&e->registry, e->registry.team[team].role);

    return named.n == 0 ? sw_role_is_default(&e->rules->routing, r)
                        : sw_str_eq(named, r->name) || sw_str_eq(named, r->label);
}

bool sw_is_usual(const struct sw_engine *e, uint32_t area, uint32_t team)
{
    const struct sw_routing *w = &e->rules->routing;

    for (size_t i = 0; i < w->n_roles; i++) {
        if (sw_role_is_default(w, &w->role[i]) && w->role[i].of == kind_of(e, area) &&
            has_role(e, team, &w->role[i]))
            return true;
    }
    return false;
}

uint32_t sw_area_leader(const struct sw_engine *e, uint32_t area)
{
    const struct sw_registry *r = &e->registry;
    uint32_t team;

    for (uint32_t at = r->area[area].assignment;
         (team = sw_assigned_next(r, e->today, &at)) != SW_NONE;) {
        if (sw_is_usual(e, area, team) && r->team[team].leader != SW_NONE)
            return r->team[team].leader;
    }
    return SW_NONE;
}

struct sw_search sw_search_for(const struct sw_engine *e, uint32_t subject, uint8_t role)
{
    struct sw_search s = {
        .role = sw_role_at(e, role), .area = SW_NONE, .at = SW_NONE, .team = SW_NONE};

    if (s.role->of != OF_HOUSEHOLD) {
        s.area = sw_place_of(e, subject);
        s.at = s.area == SW_NONE ? SW_NONE : e->registry.area[s.area].assignment;
        /* Only a household has a cadre assigned to it; for an area, the search finds no person. */
    } else if (!sw_is_area(subject))
        s.at = e->registry.household[subject].assignment;
    return s;
}

static bool found_cadre(const struct sw_engine *e, struct sw_search *s)
{
    s->cadre = sw_assigned_next(&e->registry, e->today, &s->at);
    return s->cadre != SW_NONE;
}

bool sw_search_next(const struct sw_engine *e, struct sw_search *s)
{
    const struct sw_registry *r = &e->registry;

    if (s->role->of == OF_HOUSEHOLD)
        return found_cadre(e, s);
    while (s->area != SW_NONE) {
        bool here = kind_of(e, s->area) == s->role->of;
        uint32_t team = here ? sw_assigned_next(r, e->today, &s->at) : SW_NONE;

        if (team != SW_NONE && has_role(e, team, s->role)) {
            s->team = team;
            s->cadre = r->team[team].leader;
            return true;
        }
        if (team != SW_NONE)
            continue;
        if (s->team != SW_NONE)
            return false;
        s->area = r->area[s->area].parent;
        s->at = s->area == SW_NONE ? SW_NONE : r->area[s->area].assignment;
    }
    return false;
}

uint32_t sw_stands_in_on(const struct sw_engine *e, uint32_t cadre, sw_day day)
{
    for (int n = 0; n < STAND_INS_MAX && cadre != SW_NONE; n++) {
        const struct sw_absence *away = sw_cadre_absence(&e->registry, cadre, day);

        if (away == NULL)
            return cadre;
        cadre = away->stand_in;
    }
    return SW_NONE;
}

uint32_t sw_stands_in(const struct sw_engine *e, uint32_t cadre)
{
    return sw_stands_in_on(e, cadre, e->today);
}

bool sw_is_same_person(const struct sw_engine *e, uint32_t a, uint32_t b)
{
    return a != SW_NONE && b != SW_NONE && e->registry.cadre[a].phone == e->registry.cadre[b].phone;
}

/* The people who are not to get a case. */
struct exclusion {
    uint32_t person; /* one cadre, or SW_NONE */
    bool of_refused; /* also those who may not give the approval for which the case waits */
};

static bool is_excluded(const struct sw_engine *e, const struct sw_case *c, struct exclusion but,
                        uint32_t cadre)
{
    return sw_is_same_person(e, cadre, but.person) ||
           (but.of_refused && sw_approver_refusal(e, c, cadre).n > 0);
}

/* Returns a copy of the case with `owner`, `role` and `acting` set from people.yaml and today's
 * register. */
static struct sw_case charge_but(const struct sw_engine *e, const struct sw_case *c,
                                 struct exclusion but)
{
    const struct sw_role_list *roles = &sw_route_of(e, c)->owner;
    struct sw_case charge = *c;

    charge.owner = charge.acting = SW_NONE;
    charge.role = 0;
    for (uint8_t i = 0; i < roles->n && charge.acting == SW_NONE; i++) {
        struct sw_search s = sw_search_for(e, c->subject, roles->role[i]);

        if (s.role->of < c->nearest)
            /* Skip this role as a candidate for owning the case, because the case has been passed
             * up to a higher administrative level than the role's. */
            continue;
        while (charge.acting == SW_NONE && sw_search_next(e, &s)) {
            if (is_excluded(e, c, but, s.cadre) || is_excluded(e, c, but, sw_stands_in(e, s.cadre)))
                continue;
            if (charge.owner == SW_NONE && s.cadre != SW_NONE) {
                charge.owner = s.cadre;
                charge.role = roles->role[i];
            }
            charge.acting = sw_stands_in(e, s.cadre);
        }
    }
    if (charge.acting == SW_NONE)
        /* The owner is absent, but keeps the case because no other person is available. */
        charge.acting = charge.owner;
    return charge;
}

/* Returns a copy of the case with the owner and the acting person that it should have today. While
 * a proposal awaits approval, those who may not give it are passed over. If there is no other
 * person, one of them keeps the case, because only a case with an owner is escalated until a
 * decision is made. */
struct sw_case sw_charge_of(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];
    const struct exclusion but = {SW_NONE, st->role == ROLE_OTHER || st->approval > 0};
    struct sw_case charge = *c;

    if (c->nearest < OF_TOWNSHIP && sw_waits_for_township(e, c)) {
        charge.nearest = OF_TOWNSHIP;
        charge = charge_but(e, &charge, but);
        if (charge.owner != SW_NONE)
            return charge;
    }
    charge = charge_but(e, c, but);
    return but.of_refused && charge.owner == SW_NONE
               ? charge_but(e, c, (struct exclusion){SW_NONE, false})
               : charge;
}

uint32_t sw_nearest_other(const struct sw_engine *e, const struct sw_case *c,
                          enum sw_subject_kind least, uint32_t but)
{
    struct sw_case from = *c;

    from.nearest = (uint8_t)least;
    return charge_but(e, &from, (struct exclusion){but, false}).acting;
}

struct sw_case sw_household_charge(const struct sw_engine *e, uint32_t household)
{
    struct sw_case c = {.subject = household, .level = sw_subject_of(e, household)->level};
    uint32_t open = sw_open_case(e, household);

    if (open != SW_NONE)
        return *sw_case_at(e, open);
    c.route = sw_route_for(e, &c);
    return sw_charge_of(e, &c);
}

bool sw_household_is_owned(const struct sw_engine *e, uint32_t household)
{
    return sw_household_charge(e, household).owner != SW_NONE;
}

bool sw_works_as(const struct sw_engine *e, uint32_t subject, uint8_t role, uint32_t cadre)
{
    struct sw_search s = sw_search_for(e, subject, role);

    /* A role that has only the audit permission takes no part in cases. */
    if (s.role->permissions == SW_PERMISSION_AUDIT &&
        !sw_role_is_default(&e->rules->routing, s.role))
        return false;
    while (sw_search_next(e, &s)) {
        if (s.cadre == cadre || sw_stands_in(e, s.cadre) == cadre)
            return true;
    }
    return false;
}

static bool is_listed(const struct sw_role_list *list, uint8_t role)
{
    return memchr(list->role, role, list->n) != NULL;
}

/* Checks whether the role is the default one of its level, or the case's route gives it work. */
static bool is_responsible_role(const struct sw_engine *e, const struct sw_case *c, uint8_t role)
{
    const struct sw_route *route = sw_route_of(e, c);

    return sw_role_is_default(&e->rules->routing, sw_role_at(e, role)) ||
           is_listed(&route->owner, role) || is_listed(&route->notify, role);
}

bool sw_is_informant_role(const struct sw_engine *e, const struct sw_case *c, uint8_t role)
{
    return sw_role_at(e, role)->permissions == 0 && !is_responsible_role(e, c, role);
}

/* Returns the bit of the workflow role in which holders of a role of people.yaml act on the case.
 * Members of a work team act as cadres, because the team's steps belong to its leader. */
static uint8_t workflow_role_of(const struct sw_engine *e, const struct sw_case *c, uint8_t role)
{
    const struct sw_role *r = sw_role_at(e, role);

    if (sw_is_informant_role(e, c, role))
        return SW_IS_INFORMANT;
    if (r->of == OF_VILLAGE && !is_responsible_role(e, c, role))
        return SW_IS(ROLE_CADRE);
    return (uint8_t)SW_IS(ROLE_CADRE + r->of - OF_HOUSEHOLD);
}

bool sw_is_above_village(uint8_t roles)
{
    return (roles & (SW_IS(ROLE_TOWNSHIP) | SW_IS(ROLE_COUNTY))) != 0;
}

uint8_t sw_case_roles(const struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    const struct sw_case *c = &e->cases->at[index];
    uint8_t roles = 0;

    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        if (sw_works_as(e, c->subject, role, cadre))
            roles |= workflow_role_of(e, c, role);
    }
    /* Duty lets a person answer as a cadre does. Rulings and approvals stay with the posts. */
    if ((roles & ~SW_IS_INFORMANT) == 0 && sw_is_called_on_duty(e, c, cadre))
        roles |= SW_IS(ROLE_CADRE);
    return roles;
}

bool sw_has_charge(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre)
{
    /* A closed case's `owner` and `acting` (the owner or a stand-in) are no longer updated. For a
     * closed case, only the roles that the cadre holds today are therefore checked. */
    bool is_over = e->rules->workflow->state[c->state].end;

    if (!is_over && (cadre == c->owner || cadre == c->acting))
        return true;
    for (size_t role = 0; role < e->rules->routing.n_roles; role++) {
        if (sw_works_as(e, c->subject, (uint8_t)role, cadre))
            return true;
    }
    return sw_is_called_on_duty(e, c, cadre);
}

bool sw_is_leader(const struct sw_engine *e, uint32_t cadre, uint32_t area)
{
    uint32_t at = e->registry.area[area].assignment;
    uint32_t team;

    while ((team = sw_assigned_next(&e->registry, e->today, &at)) != SW_NONE) {
        if (cadre != SW_NONE && e->registry.team[team].leader == cadre)
            return true;
    }
    return false;
}

bool sw_case_rise(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_case_edit(e, index);
    uint32_t area = sw_place_of(e, c->subject);
    struct sw_case higher = *c;

    if (area == SW_NONE)
        return false;
    higher.nearest = (uint8_t)(kind_of(e, area) + 1);
    if (c->owner != SW_NONE && sw_role_at(e, c->role)->of >= higher.nearest)
        higher.nearest = (uint8_t)(sw_role_at(e, c->role)->of + 1);
    if (sw_charge_of(e, &higher).owner == SW_NONE)
        return false;
    c->nearest = higher.nearest;
    return true;
}

uint32_t sw_other_team(const struct sw_engine *e, const struct sw_case *c, uint32_t area,
                       uint32_t *at)
{
    uint32_t team;

    while ((team = sw_assigned_next(&e->registry, e->today, at)) != SW_NONE) {
        uint32_t leader = sw_stands_in(e, e->registry.team[team].leader);

        if (leader != SW_NONE && leader != c->owner && leader != c->acting &&
            sw_is_usual(e, area, team))
            break;
    }
    return team;
}
