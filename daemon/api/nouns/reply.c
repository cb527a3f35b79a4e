/* reply.c - operations on unhandled replies: text messages that a person has to read. */
#include <shouwang/api/call.h>

static enum sw_status reply_assign(struct sw_call *call)
{
    /* If the clerk gives no reason for assigning the reply to a household, record a Chinese default
     * that means "found out which household it is". */
    if (sw_arg(call, "reason").n == 0)
        sw_arg_set(call, "reason", SW_STR("查明是哪户"));
    return sw_call_event_command(call);
}

#define REPLY SW_ARG_ID("reply", "REPLY", N_("the reply's number in `reply list`"))

const struct sw_operation sw_reply_operations[] = {
    {
        .name = "reply list",
        .summary = N_("List the text messages that a person has to read, newest first"),
        .details = N_("These are replies that were not understood or were refused, messages from "
                      "unknown numbers, and requests for help."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/replies",
        .handler = sw_call_county_list,
        .list = &sw_list_replies,
        .old_names = "replies list",
        .old_path = "/api/v1/replies",
    },
    {
        .name = "reply close",
        .summary = N_("Record that a listed reply was answered"),
        .args = SW_ARGS(REPLY, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 已电话答复",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .event = "reply.done",
        .old_names = "replies done",
    },
    {
        .name = "reply assign",
        .summary = N_("Record a listed reply as a report about a household"),
        .details = N_("A cadre's reply counts as a lead, and any other as the household's own "
                      "report. It is refused if no case is open and the rules would open none."),
        .args = SW_ARGS(REPLY, SW_ARG_ID("household", "HOUSEHOLD", N_("the household's id")),
                        {"kind", "KIND",
                         .help = N_("the kind of hardship, as in self.report; by default other")},
                        SW_ARG_BY(true), SW_ARG_REASON(false)),
        .example = "2 H100421 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = reply_assign,
        .event = "reply.place",
        .old_names = "replies place",
    },
    {NULL},
};
