/* parameter.h - the parameters and rules that two people can change in the workbench. Layer: view.
 */
#ifndef VIEW_PARAMETER_H
#define VIEW_PARAMETER_H

#include "core/result/result.h"

extern const struct sw_result_type sw_parameter_type, sw_tunable_rule_type;

/* Writes each parameter, with its value on `today`, to the open list. */
void sw_parameters_put(const struct sw_result *out, sw_day today);
/* Writes each rule that can be switched off or on to the open list. Only the rule named `opened`
 * has its description, source and form. */
void sw_tunable_rules_put(const struct sw_result *out, struct sw_str opened);

#endif
