/* case_plan_internal.h - the plan (一户一策) of a monitored household. Private to view/. */
#ifndef VIEW_CASE_PLAN_INTERNAL_H
#define VIEW_CASE_PLAN_INTERNAL_H

#include "core/result/result.h"

extern const struct sw_result_type sw_plan_type;

/* Checks whether the subject is a monitored household with a routine or other open case. */
bool sw_has_plan(const struct sw_engine *e, uint32_t subject);
/* Writes the fields of sw_plan_type for such a household. */
void sw_plan_put(const struct sw_result *out, uint32_t household);
/* Returns the day by which a monitored household is to be visited: today if neither its entry nor a
 * visit has a date, and SW_DAY_NEVER if the rules set no interval. */
sw_day sw_plan_next_visit(struct sw_engine *e, uint32_t household);

#endif
