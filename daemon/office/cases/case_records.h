/* case_records.h - the reported events behind a case. Layer: view. */
#ifndef VIEW_CASE_RECORDS_H
#define VIEW_CASE_RECORDS_H

#include "office/register/household.h"

extern const struct sw_result_type sw_case_record_type;

/* Returns the level that the rule `name` sets by comparing the sum of other rules' points with a
 * line. Returns 0 for any other rule, and if there is none of that name. */
int sw_sum_line_level(const struct sw_engine *e, struct sw_str name);

/* Writes to the open array the most important events that the causes of the case `number` read, the
 * new ones first, and returns the number of the others. `causes` is the first of the objects from
 * sw_engine_case_causes(). The caller checks that the viewer may see the subject's events. */
uint32_t sw_case_records_put(const struct sw_result *out, int64_t number,
                             const struct sw_json *causes, const struct sw_record_author *authors);

#endif
