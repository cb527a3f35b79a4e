/* income_operations.c - operations on the income list, which ranks each village's households by
 * their income per head. */
#include "api/call.h"
#include "office/register/income.h"

static enum sw_status income_list(struct sw_call *call)
{
    if (!sw_engine_has_income_line(sw_call_engine(call)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the rules have no income line yet; copy followup/ranking.yaml from "
                              "/usr/share/shouwang/rules and run `shouwang rules check`"));
    return sw_call_list_with_totals(call);
}

const struct sw_operation sw_income_operations[] = {
    {
        .name = "income list",
        .summary = N_("Rank each village's households by income per head"),
        .details = N_("Amounts are yuan per head and year. Households without support come first, "
                      "then those that are monitored or on an allowance and were visited recently, "
                      "each by income minus a part of the estimated losses. Those with an unknown "
                      "income come last."),
        .example = "--below",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/incomes",
        .handler = income_list,
        .resource = &sw_income_resource,
        .result = &sw_income_totals_type,
        .omits_empty_columns = true,
    },
    {0},
};
