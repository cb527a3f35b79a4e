/* team.h - the members of a village's work team, who share its cases without owning them. */
#ifndef ENGINE_CASES_TEAM_H
#define ENGINE_CASES_TEAM_H

#include "core/engine/cases/cases.h"

/* Checks whether a role of people.yaml is that of a team's members: a village's role, other than
 * the leader's, that may see the village's cases with their names. */
bool sw_is_member_role(const struct sw_engine *e, uint8_t role);
/* Returns the member of the case's team, or the stand-in, who has this phone, or else SW_NONE. */
uint32_t sw_team_member_of_phone(const struct sw_engine *e, const struct sw_case *c,
                                 uint32_t phone);

#endif
