/* requirement_internal.h - the conditions of a case's next step, and a household's basic
 * guarantees. Private to view/. */
#ifndef VIEW_REQUIREMENT_INTERNAL_H
#define VIEW_REQUIREMENT_INTERNAL_H

#include "core/engine/cases/monitoring/conditions.h"
#include "core/result/result.h"

extern const struct sw_result_type sw_requirement_type;

/* Writes each condition of the set, with its result for the case, into an open array. */
void sw_requirements_put(const struct sw_result *out, const struct sw_case *c, uint32_t set);
/* Writes the conditions that test a basic guarantee in the same way. The household needs no case.
 */
void sw_guarantees_put(const struct sw_result *out, uint32_t household);

#endif
