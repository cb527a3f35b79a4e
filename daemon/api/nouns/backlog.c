/* backlog.c - operations on the backlog: the cases that wait for their township's visit budget. */
#include "setting.h"
#include <shouwang/api/pages.h>
#include <shouwang/engine/setup.h>
#include <shouwang/view/backlog.h>

static enum sw_status backlog_show(struct sw_call *call)
{
    sw_backlog_put(sw_call_result(call), sw_arg_flag(call, "cases"));
    return SW_STATUS_OK;
}

static enum sw_status backlog_rate(struct sw_call *call)
{
    long long visits = sw_arg_number(call, "visits", 0);
    struct sw_setting rate = {.file = "messages.yaml", .key = SW_STR("visit_budget")};
    bool is_daily = sw_str_is(sw_arg(call, "period"), "day");
    bool limits_all = sw_str_is(sw_arg(call, "scope"), "all");

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    if (sw_arg(call, "scope").n == 0)
        limits_all = sw_budget_limits_all(sw_call_engine(call));
    rate.value =
        sw_arena_printf(&call->arena, "{\"per_township\":%lld,\"period\":\"%s\",\"scope\":\"%s\"}",
                        visits, is_daily ? "day" : "week", limits_all ? "all" : "held");
    return sw_call_change_settings(
        call, &rate, 1,
        sw_arena_printf(&call->arena, "入户名额：每个乡镇每%s%lld户，%s", is_daily ? "天" : "周",
                        visits, limits_all ? "管所有的入户" : "只管存量和扣住的"));
}

static enum sw_status backlog_release(struct sw_call *call)
{
    sw_call_submit(call, SW_BACKLOG_RELEASE, SW_STR("backlog/county"), &call->args);
    return SW_STATUS_OK;
}

const struct sw_operation sw_backlog_operations[] = {
    {
        .name = "backlog show",
        .summary = N_("Show the cases that wait for their township's visit budget"),
        .details = N_("They are sent each working morning, the most urgent first, as far as each "
                      "township's visits allow. A deadline starts when its alert is sent."),
        .args = SW_ARGS({"cases", NULL, N_("list each case with its rank and waiting time"),
                         .type = SW_ARG_FLAG}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = backlog_show,
        .result = &sw_backlog_type,
    },
    {
        .name = "backlog rate",
        .summary = N_("Set how many visits each township is ordered"),
        .details = N_("This sets visit_budget of messages.yaml. Emergencies never wait for it."),
        .args = SW_ARGS({"visits", "N", N_("visits per township and period"), SW_ARG_NUMBER,
                         .is_required = true, .is_positional = true},
                        {"period", "PERIOD", N_("the period of the budget; by default a week"),
                         .choices = "day|week"},
                        {"scope", "SCOPE",
                         N_("limit all visits, or only held cases; by default as before"),
                         .choices = "all|held"}),
        .example = "20",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = backlog_rate,
    },
    {
        .name = "backlog release",
        .summary = N_("Send the whole backlog now, beyond the visit budget"),
        .args = SW_ARGS(SW_ARGS_SIGNED),
        .example = "--by 王芳 --reason 集中排查月",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = backlog_release,
    },
    {0},
};
