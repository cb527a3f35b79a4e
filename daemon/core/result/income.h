/* income.h - the type of a household's income, which pages, lists and explanations share.
 * Layer: result. */
#ifndef RESULT_INCOME_H
#define RESULT_INCOME_H

#include "core/engine/state/frame/income.h"
#include "core/result/result.h"

/* The fields of a struct sw_income that is named `income`. */
#define SW_INCOME_FIELDS(FIELD, FIELD_IF)                                                          \
    FIELD_IF(income.is_known, "income_per_head", AMOUNT, income.per_head * 100, "人均收入",        \
             "PER HEAD")                                                                           \
    FIELD_IF(income.is_known, "net_income", AMOUNT, income.net * 100, "减刚性支出后", "NET",       \
             "The income per head and year, minus recorded rigid costs.")                          \
    FIELD_IF(income.has_net_own, "net_own_income", AMOUNT, income.net_own * 100, "再减转移性收入", \
             "WITHOUT TRANSFERS")                                                                  \
    FIELD_IF(income.line > 0, "income_line", AMOUNT, income.line * 100, "监测线", "LINE",          \
             .is_wide = true)                                                                      \
    FIELD_IF(income.is_line_example, "is_line_example", BOOLEAN, true, "监测线是示例",             \
             "EXAMPLE LINE", .is_wide = true)                                                      \
    FIELD("is_below_line", BOOLEAN, income.is_below, "低于线", "BELOW")                            \
    FIELD_IF(income.own_remark.n > 0, "remark", TEXT, income.own_remark, "备注", "REMARK",         \
             .is_wide = true)

/* An object with those fields. Its cell says everything in one Chinese sentence. */
extern const struct sw_result_type sw_income_type;

/* Writes the income of a household for which sw_has_income() holds, into the open object.
 * Invalidates the frame from the last sw_frame_for() call. */
void sw_result_income(const struct sw_result *out, uint32_t household);

#endif
