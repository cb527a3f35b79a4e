/* benefit.c - the list of what households could get and do not have. */
#include "api/call.h"
#include "office/benefits/benefits_internal.h"

const struct sw_operation sw_benefit_operations[] = {
    {
        .name = "benefit list",
        .summary = N_("List the benefits and basic guarantees that households may lack"),
        .details = N_("These are suggestions; the responsible office decides. Benefits that are "
                      "received or were refused are listed only on request."),
        .example = "--status gap --totals",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/benefits",
        .uses_county_term = true,
        .handler = sw_call_list_with_totals,
        .resource = &sw_claim_resource,
        .result = &sw_claim_totals_type,
        .prints_result = true,
        .default_limit = 50,
    },
    {0},
};
