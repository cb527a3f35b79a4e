/* income.h - the income list: each village's households, ranked by what is left of their income per
 * head. It finds families who sink without any event that raises an alert. Layer: view. */
#ifndef VIEW_INCOME_H
#define VIEW_INCOME_H

#include "api/resource.h"
#include "core/engine/state/frame/income.h"

/* Listing takes several microseconds per household, which is too slow for the daemon's loop. */
extern const struct sw_resource sw_income_resource;
/* The members that the list writes to its context, if it has one. That is a struct sw_result. */
extern const struct sw_result_type sw_income_totals_type;

/* Adds this week's work from the income list, among the viewer's own households, to the open
 * object. "low_incomes" has the rows of those to visit. To stay quick it stops after the village in
 * which it has seen 2 000 households, and then sets "more_villages". */
void sw_income_week_put(const struct sw_result *out);

#endif
