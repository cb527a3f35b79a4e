/* describe_parts.h - helpers for describing rules and parameters. Private to rules/. */
#ifndef RULES_DESCRIBE_PARTS_H
#define RULES_DESCRIBE_PARTS_H

#include "base/text/number.h"

#include "core/rules/describe/describe.h"
#include "core/rules/rules.h"

/* Formats a parameter value without its unit into `out`, and returns that text. */
struct sw_str sw_param_format(struct sw_value v, char out[SW_DOUBLE_SIZE]);
/* Checks whether two values of a parameter are equal or both unset. */
bool sw_param_equal(struct sw_value a, struct sw_value b);
/* Checks whether a value only stands in for the county's own: its source begins with 示例. */
bool sw_param_is_example(const struct sw_dated *d);

/* The type of a function that points *ids to some of the event streams that a compiled expression
 * uses, and returns their number. sw_prog_streams() and sw_prog_absences() have this type. */
typedef size_t sw_ids_of(const struct sw_prog *p, const uint16_t **ids);

#endif
