/* backlog.c - operations on the backlog: the cases that wait for their township's visit budget. */
#include <shouwang/api/call.h>
#include <shouwang/engine/setup.h>
#include <shouwang/view/backlog.h>

static enum sw_status backlog_show(struct sw_call *call)
{
    sw_backlog_put(sw_call_result(call), sw_arg_flag(call, "cases"));
    return SW_STATUS_OK;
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
