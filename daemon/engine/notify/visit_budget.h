/* visit_budget.h - what the income list needs to know of the alerts' visit budget. */
#ifndef ENGINE_NOTIFY_VISIT_BUDGET_H
#define ENGINE_NOTIFY_VISIT_BUDGET_H

#include "engine/notify/notify.h"

/* Returns a township's visits for a whole week, without those that are reserved for red cases. */
uint32_t sw_visits_per_week(const struct sw_engine *e);

#endif
