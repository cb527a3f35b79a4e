/* income_course_internal.h - a household's income over time. Private to view/. */
#ifndef VIEW_INCOME_COURSE_INTERNAL_H
#define VIEW_INCOME_COURSE_INTERNAL_H

#include "core/result/result.h"

extern const struct sw_result_type sw_income_point_type, sw_income_statement_type;

/* Writes the points of the household's latest period of monitoring into an open array. Writes none
 * if the register has neither the date of entry nor that of exit. */
void sw_income_course_put(const struct sw_result *out, uint32_t household);
/* Writes the household's last six statements of income into an open array, newest first. */
void sw_income_statements_put(const struct sw_result *out, uint32_t household);

#endif
