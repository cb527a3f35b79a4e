/* overview.c - the one-word operations `status`, `explain` and `why`. */
#include "core/explain/explain.h"
#include "office/admin/status.h"
#include "office/cases/explanation.h"
#include "office/cases/overview_internal.h"

static enum sw_status put_status(struct sw_call *call)
{
    sw_status_put(call->api, &call->w);
    return SW_STATUS_OK;
}

const struct sw_operation sw_overview_operations[] = {
    {
        .name = "status",
        .is_common = true,
        .summary = N_("Show the state of the daemon and the county"),
        .details = N_(
            "Lines with words in capitals need attention. Exits with 1 if events cannot come in or "
            "alerts cannot leave. While the daemon is down, it prints the counts in the database."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .handler = put_status,
        .result = &sw_status_type,
    },
    {
        .name = "explain",
        .is_common = true,
        .summary = N_("Explain the level of a household or area"),
        .details = N_("Shows the level, the score, the rules that hold and their records. With "
                      "--all it also shows which rules nearly hold, which facts are missing, and "
                      "the benefits. A later --date shows what holds if no new event arrives."),
        .args = SW_ARGS(
            {"household", "ID", N_("a household, person, case or area"), .is_positional = true},
            {"case", "CASE", N_("a case, instead of ID; people and tokens must use this"),
             SW_ARG_NUMBER, .kind = "case"},
            {"date", "DATE", N_("the day to explain; by default today"), .type = SW_ARG_DATE},
            {"rule", "RULE", .help = N_("only this rule, by its name or label")},
            {"all", NULL, N_("every rule and benefit, with each condition"), .type = SW_ARG_FLAG}),
        .example = "H100421",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .uses_county_term = true,
        .handler = sw_call_explain,
        .result = &sw_explanation_type,
        .render = sw_explanation_print,
    },
    {
        .name = "why",
        .is_common = true,
        .summary = N_("Show every decision about a case or household, and its cause"),
        .details =
            N_("Also shows why nothing was sent: rejected and pending events, and rules that "
               "are waiting. With --case it prints only that case's record, with every value "
               "that the rules read, for the paper file."),
        .args = SW_ARGS(
            {"id", "ID", N_("a case, message, household, person or area"), .is_positional = true},
            {"case", "CASE", N_("a case, instead of ID; people and tokens must use this"),
             SW_ARG_NUMBER, .kind = "case"}),
        .example = "H100421",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .uses_county_term = true,
        .handler = sw_call_why,
        .result = &sw_why_type,
    },
    {0},
};
