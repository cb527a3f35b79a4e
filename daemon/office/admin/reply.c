/* reply.c - records hardship that was reported in a text message or by telephone. */
#include "api/call.h"
#include "office/admin/admin_internal.h"
#include <shouwang/model/registry.h>

static enum sw_status reply_assign(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_review_item *item = sw_review_find(e, sw_arg_number(call, "review", 0));

    if (item == NULL || !sw_review_is_visible(e, sw_call_viewer(call), item))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such review item"));
    /* If the clerk gives no reason for assigning the reply to a household, record a Chinese default
     * that means "found out which household it is". */
    if (sw_arg(call, "reason").n == 0)
        sw_arg_set(call, "reason", SW_STR("查明是哪户"));
    return sw_call_event_command(call);
}

/* Returns the enum field `name` of the event type self.report, or NULL if the schema has none. */
static const struct sw_field *report_field(struct sw_call *call, const char *name)
{
    const struct sw_stream *st = sw_schema_stream(sw_call_schema(call), SW_STR("self.report"));
    const struct sw_field *f = st == NULL ? NULL : sw_stream_field(st, sw_str(name), NULL);

    return f != NULL && f->type == SW_FENUM ? f : NULL;
}

static enum sw_status reply_record(struct sw_call *call)
{
    const struct sw_field *channel = report_field(call, "channel");
    bool has_hotline = channel != NULL && sw_enum_find(channel->of, SW_STR("hotline")) >= 0;
    struct sw_str household = sw_arg(call, "household");
    struct sw_json *data = SW_OBJECT(call, {"kind", sw_arg(call, "kind")},
                                     {"channel", sw_str(has_hotline ? "hotline" : "")});

    /* An event about an unknown household would wait for its registration, unseen by the caller. */
    if (sw_registry_household(sw_call_registry(call), household) == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no household %.*s"),
                            SW_STR_ARG(household));
    if (sw_arg_flag(call, "proxy"))
        sw_call_add_bool(call, data, "proxy", true);
    sw_call_submit(call, "self.report", sw_call_subject(call, "household", household), data);
    sw_call_note(call, _("The report is recorded, and the rules now decide who follows it up."));
    return SW_STATUS_OK;
}

#define REPLY SW_ARG_NUMERIC_ID("review", "NUMBER", N_("the reply's number in `review list`"))

const struct sw_operation sw_reply_operations[] = {
    {
        .name = "reply assign",
        .summary = N_("Record a listed reply as a report about a household"),
        .details = N_("A cadre's reply counts as a lead, and any other as the household's own "
                      "report. It is refused if no case is open and the rules would open none."),
        .args = SW_ARGS(REPLY, SW_ARG_HOUSEHOLD,
                        {"kind", "KIND",
                         .help = N_("the kind of hardship, as in self.report; by default other")},
                        SW_ARG_BY(true), SW_ARG_REASON(false)),
        .example = "2 H100421 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "household",
        .refuses_tokens = true,
        .handler = reply_assign,
        .state_of = sw_review_state_of,
        .event = "reply.place",
    },
    {
        .name = "reply record",
        .summary = N_("Record a hardship that a family has reported by telephone"),
        .args = SW_ARGS(
            SW_ARG_HOUSEHOLD,
            {"kind", "KIND", N_("a kind of hardship in `workbench session`"), .is_required = true},
            {"proxy", NULL, N_("somebody else has called on the family's behalf"),
             .type = SW_ARG_FLAG}),
        .example = "H100421 --kind ill",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "household",
        .handler = reply_record,
    },
    {0},
};
