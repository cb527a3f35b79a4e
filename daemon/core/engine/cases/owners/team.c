/* team.c - recognises the members of a village's work team. */
#include "core/engine/cases/owners/team.h"
#include "core/rules/permission.h"

bool sw_is_member_role(const struct sw_engine *e, uint8_t role)
{
    const struct sw_role *r = sw_role_at(e, role);

    return r->of == OF_VILLAGE && (r->permissions & SW_PERMISSION_DETAILS) != 0 &&
           !sw_role_is_default(&e->rules->routing, r);
}

uint32_t sw_team_member_of_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone)
{
    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        struct sw_search s;

        if (!sw_is_member_role(e, role))
            continue;
        s = sw_search_for(e, c->subject, role);
        while (sw_search_next(e, &s)) {
            const uint32_t stand_in = sw_stands_in(e, s.cadre);

            if (s.cadre != SW_NONE && e->registry.cadre[s.cadre].phone == phone)
                return s.cadre;
            if (stand_in != SW_NONE && e->registry.cadre[stand_in].phone == phone)
                return stand_in;
        }
    }
    return SW_NONE;
}
