/* backlog.c - operations on the backlog: the cases that were open when the county went live. */
#include "setting.h"
#include <shouwang/api/pages.h>
#include <shouwang/engine/setup.h>
#include <shouwang/report/text_table.h>

static const struct sw_column township_columns[] = {
    {.key = "name", "乡镇", "TOWNSHIP"},
    {.key = "held", "待发", "WAITING", SW_FORMAT_NUMBER},
    {.key = "red", "红色", "RED", SW_FORMAT_NUMBER},
};

static enum sw_status backlog_show(struct sw_call *call)
{
    sw_time next;

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    next = sw_backlog_put(sw_call_engine(call), &call->w);
    if (next != SW_TIME_NEVER)
        sw_jw_member(&call->w, "next", sw_call_local_minute(call, next));
    return SW_STATUS_OK;
}

static void print_backlog(const struct sw_json *r, FILE *out)
{
    if (sw_json_int(r, "held") == 0) {
        fprintf(out, "%s\n", _("there is no backlog"));
        return;
    }
    sw_rows_print(township_columns, SW_COUNTOF(township_columns), sw_json_get(r, "townships"), out);
    fprintf(out,
            sw_str_is(sw_json_text(r, "period"), "week")
                ? _("%lld cases wait; each township gets %lld a week, the most urgent first\n")
                : _("%lld cases wait; each township gets %lld a working day, the most urgent "
                    "first\n"),
            (long long)sw_json_int(r, "held"), (long long)sw_json_int(r, "per_township"));
    if (sw_json_text(r, "next").n > 0)
        fprintf(out, _("next release: %.*s\n"), SW_STR_ARG(sw_json_text(r, "next")));
}

static enum sw_status backlog_rate(struct sw_call *call)
{
    long long visits = sw_arg_number(call, "visits", 0);
    const struct sw_setting rate = {
        .file = "messages.yaml",
        .key = SW_STR("visit_budget"),
        .value =
            sw_arena_printf(&call->arena, "{\"per_township\":%lld,\"period\":\"week\"}", visits)};

    return sw_call_change_settings(
        call, &rate, 1, sw_arena_printf(&call->arena, "入户名额：每个乡镇每周%lld户", visits));
}

static enum sw_status backlog_release(struct sw_call *call)
{
    sw_call_submit(call, SW_BACKLOG_RELEASE, SW_STR("backlog/county"), &call->args);
    return SW_STATUS_OK;
}

const struct sw_operation sw_backlog_operations[] = {
    {
        .name = "backlog show",
        .summary = N_("Count the cases from before go-live that still wait for their turn"),
        .details = N_("They are sent each working morning, the most urgent first, as far as each "
                      "township's visits allow. A deadline starts when its alert is sent."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = backlog_show,
        .render = print_backlog,
    },
    {
        .name = "backlog rate",
        .summary = N_("Set how many held cases each township gets per week"),
        .details = N_("This sets visit_budget of messages.yaml, which also limits the red cases "
                      "that leave an undecided storm."),
        .args = SW_ARGS({"visits", "N", N_("visits per township and week"), SW_ARG_NUMBER,
                         .is_required = true, .is_positional = true}),
        .example = "20",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = backlog_rate,
    },
    {
        .name = "backlog release",
        .summary = N_("Send the whole backlog now"),
        .args = SW_ARGS(SW_ARGS_SIGNED),
        .example = "--by 王芳 --reason 集中排查月",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = backlog_release,
    },
    {0},
};
