/* param_order.h - checks that a change keeps the lines of `rising_params` in order. Layer: rules.
 */
#ifndef RULES_PARAM_ORDER_H
#define RULES_PARAM_ORDER_H

#include <shouwang/rules/ruleset.h>

/* Adds an error for each pair of parameters that is in the wrong order on `today` or later, unless
 * the rules `old` have that fault already. */
void sw_check_changed_order(const struct sw_ruleset *rs, const struct sw_ruleset *old, sw_day today,
                            struct sw_diag *diag);

#endif
