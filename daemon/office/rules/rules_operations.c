/* rules_operations.c - operations on the county's rules: trying, activating and restoring them. */
#include "api/access/audit.h"
#include "api/api.h"
#include "core/explain/backtest/backtest.h"
#include "office/rules/rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/activate.h"

static enum sw_status rules_reload(struct sw_call *call)
{
    int64_t restored = sw_arg_number(call, "restored", 0);
    struct sw_activation_request request = {.origin = sw_str(restored > 0 ? "rollback" : "reload"),
                                            .by = sw_audit_author(call),
                                            .remark = sw_arg(call, "by"),
                                            .reason = sw_arg(call, "reason"),
                                            .releases = sw_arg_flag(call, "release")};
    bool needs_author = request.releases || restored > 0;

    if ((needs_author || request.remark.n + request.reason.n > 0) &&
        (request.remark.n == 0 || request.reason.n == 0))
        return sw_call_fail(
            call, SW_STATUS_INVALID,
            _("--by and --reason are both required: they are recorded with the change"));
    if (restored > 0 && (sw_call_restored_tuning(call, restored, &request.tuned) != SW_STATUS_OK ||
                         sw_call_regain_settings(call, restored, &request.tuned) != SW_STATUS_OK))
        return SW_STATUS_NOT_FOUND;
    if (sw_arg_flag(call, "try_merged")) {
        request.tried_folder = call->api->config->merged_rules;
        /* A standby that has taken over must not activate the outdated edits in its folder. */
        request.must_be_active = call->api->lock != NULL && !call->api->last_reload_good;
    }
    request.after = sw_arg_number(call, "pulled", 0);
    if (request.after != 0)
        request.origin = SW_STR(SW_ORIGIN_PULL);
    sw_audit_about(call, "rules", sw_arg(call, "restored"));
    return sw_call_activate(call, request);
}

#define TRIED_RULES                                                                                \
    {"rules", "FOLDER|NUMBER",                                                                     \
     N_("a folder or an activation's number; by default the configured folder"),                   \
     .is_positional = true},                                                                       \
        SW_ARG_CHANGES

const struct sw_operation sw_rules_operations[] = {
    {
        .name = "rules preview",
        .is_common = true,
        .summary = N_("Show the households that new rules would affect"),
        .details = N_("The rules are tried on a copy of the county. Nothing is changed or sent. "
                      "--changes applies to the active rules, and only that needs the daemon. Over "
                      "HTTP, give changes or the rollback_activation of `tuning show`."),
        .args = SW_ARGS(TRIED_RULES,
                        {"date", "DATE", N_("compare at the end of this day, up to a year ahead"),
                         .type = SW_ARG_DATE},
                        {"limit", "N", N_("list at most this many households; by default 20"),
                         .type = SW_ARG_NUMBER}),
        .example = "--limit 50",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .audit = "list/preview",
        .accepts_post = true,
        .handler = sw_rules_preview,
        .result = &sw_rules_preview_type,
        .render = sw_preview_render,
    },
    {
        .name = "rules backtest",
        .is_common = true,
        .summary = N_("Show the levels that rules would have given, and the families missed"),
        .details =
            N_("The rules are run over the stored past, as it was known on each day, and "
               "compared with the active ones. A family is confirmed in need when a visit "
               "finds need or the county begins to monitor it. The rules find it if they "
               "give it a level during its need. Nothing is "
               "changed or sent, and the daemon need not be running. With --changes, such "
               "as {\"params\":{\"yellow_line\":\"20\"},\"rules\":{\"hospital_bills\":false}}, "
               "and over HTTP, it starts from the active rules."),
        .args = SW_ARGS(
            TRIED_RULES,
            {"with", "FILE",
             .help = N_("add the events or rows of this file, without storing them")},
            {"feed", "FEED", N_("the feed or layout, if the file name does not identify it"),
             .kind = "feed"},
            {"curve", "PARAMETER", .help = N_("try this parameter over its allowed range")},
            {"values", "LIST", .help = N_("the values for --curve instead, separated by commas")},
            {"from", "DATE", N_("count from this day; by default the last 365 days"),
             .type = SW_ARG_DATE},
            {"rises", NULL,
             N_("list every rise of a household's level (in CSV, instead of the families)"),
             .type = SW_ARG_FLAG}),
        .example = "--curve yellow_line",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .is_long = true,
        .permission = SW_PERMISSION_TUNE,
        .audit = "list/backtest",
        .accepts_post = true,
        .handler = sw_rules_backtest,
        .render = sw_backtest_render,
        .result = &sw_backtest_type,
    },
    {
        .name = "rules history",
        .is_common = true,
        .summary = N_("List when rules were activated, by whom, why and with what effect"),
        .example = "--limit 5",
        .place = SW_RUNS_ON_DATABASE,
        .is_quick = true,
        .handler = sw_call_list_with_names,
        .resource = &sw_activation_resource,
        .default_limit = 100,
    },
    {
        .name = "rules reload",
        .is_common = true,
        .summary = N_("Make the daemon read the rules, gateways and credentials again"),
        .details = N_("The old rules stay active if the new ones do not compile, fail a test or "
                      "exceed a limit. --release needs --by and --reason."),
        .args =
            SW_ARGS(SW_ARG_BY(false), SW_ARG_REASON(false), SW_ARG_RELEASE,
                    {"restored", "NUMBER",
                     N_("set by `rules rollback`: the activation whose files it has restored"),
                     .type = SW_ARG_NUMBER},
                    {"pulled", "NUMBER",
                     N_("set by `rules pull`: the activation whose changes it has written"),
                     .type = SW_ARG_NUMBER},
                    {"try_merged", NULL,
                     N_("set by an upgrade: only check and preview the folder that it has merged"),
                     .type = SW_ARG_FLAG}),
        .example = "--by 王芳 --reason 县专班第3次会议",
        .kind = SW_OP_COMMAND,
        .may_be_anonymous = true,
        .handler = rules_reload,
    },
    {0},
};
