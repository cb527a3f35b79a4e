/* viewer_cases.h - relates a user to the engine's cadres, areas and cases, by their indexes. */
#ifndef ENGINE_VIEWER_CASES_H
#define ENGINE_VIEWER_CASES_H

#include "core/engine/notify/notify.h"
#include "core/engine/viewer/viewer.h"

/* Returns whether the cadre with this index has the phone number of the web user `v`. */
static inline bool sw_viewer_is(const struct sw_engine *e, const struct sw_viewer *v,
                                uint32_t cadre)
{
    return cadre < e->registry.cadre_id.count && e->registry.cadre[cadre].phone == v->number;
}

/* Checks whether the reader is the operator, who has the machine. `v` may be NULL. */
static inline bool sw_viewer_is_operator(const struct sw_viewer *v)
{
    return v == NULL || (v->number == SW_NONE && v->permissions == SW_PERMISSION_ALL);
}

/* Returns the permissions (enum sw_permission) of the web user `v` in an area, or in the whole
 * county if `area` is SW_NONE. */
unsigned int sw_viewer_permissions_in(const struct sw_engine *e, const struct sw_viewer *v,
                                      uint32_t area);
/* Returns the index of the cadre record under which the web user `v` was asked to vote on the case,
 * or SW_NONE if the user was not asked. */
uint32_t sw_viewer_asked(const struct sw_engine *e, const struct sw_viewer *v,
                         const struct sw_case *c);
/* Returns the case's first notice that is addressed to the web user `v`, or NULL. */
const struct sw_notice *sw_viewer_notice(const struct sw_engine *e, const struct sw_viewer *v,
                                         const struct sw_case *c);

#endif
