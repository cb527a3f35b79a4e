/* task.h - tasks: things to find out or do for a household, which raise no alert.
 * Layer: view. */
#ifndef VIEW_TASK_H
#define VIEW_TASK_H

#include "api/resource.h"

/* The open tasks. A listing needs a viewer, and its `context` is a struct sw_result that receives
 * the members of sw_task_totals_type. */
extern const struct sw_resource sw_task_resource;
extern const struct sw_result_type sw_task_type, sw_task_totals_type;

/* Writes the open tasks of the household with this index into the open array, oldest first. */
void sw_tasks_of_household_put(const struct sw_result *out, uint32_t household);
/* Writes the oldest `most` open tasks of the viewer's own households into the open array, except
 * those that sw_income_week_put() lists. Returns whether there are more. */
bool sw_own_tasks_put(const struct sw_result *out, uint32_t most);

#endif
