/* officers.c - the people whom a step of a red alert's ladder calls. */
#include "core/engine/cases/cases_internal.h"

void sw_people_add(const struct sw_engine *e, struct sw_people *p, uint32_t cadre)
{
    if (cadre != SW_NONE && p->n < SW_COUNTOF(p->at) && !sw_people_have(e, p, cadre))
        p->at[p->n++] = cadre;
}

bool sw_people_have(const struct sw_engine *e, const struct sw_people *p, uint32_t cadre)
{
    for (size_t i = 0; i < p->n; i++) {
        if (sw_is_same_person(e, p->at[i], cadre))
            return true;
    }
    return false;
}

static void add_holders(const struct sw_engine *e, struct sw_people *p, uint32_t subject,
                        uint8_t role)
{
    struct sw_search s = sw_search_for(e, subject, role);

    while (sw_search_next(e, &s))
        sw_people_add(e, p, sw_stands_in(e, s.cadre));
}

struct sw_people sw_people_in_charge(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_role_list *roles = &sw_route_of(e, c)->notify;
    struct sw_people p = {.n = 0};

    sw_people_add(e, &p, c->acting);
    for (uint8_t i = 0; i < roles->n; i++)
        add_holders(e, &p, c->subject, roles->role[i]);
    return p;
}

struct sw_people sw_officers_to_try(const struct sw_engine *e, uint32_t subject,
                                    enum sw_subject_kind level, sw_time at)
{
    const struct sw_routing *r = &e->rules->routing;
    struct sw_people p = {.n = 0};

    (void)at;
    for (uint8_t role = 0; role < (uint8_t)r->n_roles; role++) {
        if (r->role[role].of == level && sw_role_is_default(r, &r->role[role]))
            add_holders(e, &p, subject, role);
    }
    return p;
}
