/* storm.c - operations on storms: rules that suddenly raise far more alerts than usual. */
#include <shouwang/api/call.h>
#include <shouwang/report/text_table.h>

static const struct sw_column level_columns[] = {
    {.key = "level", "等级", "LEVEL", SW_FORMAT_WORD},
    {.key = "held", "扣住", "HELD", SW_FORMAT_NUMBER},
    {.key = "discard", "作废", "DISCARD", SW_FORMAT_NUMBER},
    {.key = "stay", "继续扣住", "STAY HELD", SW_FORMAT_NUMBER},
};

/* Writes the named storm's row of `storm list` as the result, to show what discarding its held
 * alerts would affect at each level. Fails if the storm is unknown or holds nothing. */
static enum sw_status storm_preview(struct sw_call *call)
{
    const struct sw_json *rows = sw_list_read(sw_call_engine(call), &sw_list_storms, &call->arena);
    struct sw_str number = sw_arg(call, "storm");
    const struct sw_json *row = sw_json_find(rows->first, "storm", number);

    if (row == NULL)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_arena_printf(&call->arena, "storm/%s", number.p)));
    if (!sw_str_is(sw_json_text(row, "state"), "held"))
        return sw_call_fail(call, SW_STATUS_CONFLICT, _("storm %.*s holds nothing"),
                            SW_STR_ARG(number));
    sw_jw_members(&call->w, row);
    return SW_STATUS_OK;
}

static void print_preview(const struct sw_json *storm, FILE *out)
{
    if (sw_json_first(storm, "levels") == NULL) {
        fprintf(out, _("the storm holds %.*s tasks and no cases\n"),
                SW_STR_ARG(sw_json_word(storm, "held")));
        return;
    }
    sw_rows_print(level_columns, SW_COUNTOF(level_columns), sw_json_get(storm, "levels"), out);
    fprintf(out, _("Cases above the lowest level stay held while their cause holds.\n"
                   "If a wrong file caused them, retract it: shouwang event retract FILE --by NAME "
                   "--reason TEXT\n"));
}

static enum sw_status storm_discard(struct sw_call *call)
{
    enum sw_status status = storm_preview(call);

    sw_call_note(call, _("done; to bring discarded cases back: shouwang storm undo %.*s"),
                 SW_STR_ARG(sw_arg(call, "storm")));
    return status == SW_STATUS_OK ? sw_call_event_command(call) : status;
}

#define STORM SW_ARG_ID("storm", "STORM", N_("the storm's number in `storm list`"))

const struct sw_operation sw_storm_operations[] = {
    {
        .name = "storm list",
        .summary = N_("List the storms, newest first, and how many cases each holds"),
        .details = N_("A storm begins when a rule raises far more alerts than usual. Its alerts "
                      "are held until a supervisor releases or discards them."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/storms",
        .handler = sw_call_county_list,
        .list = &sw_list_storms,
    },
    {
        .name = "storm preview",
        .summary = N_("Count, by level, the cases that discarding a storm would close"),
        .args = SW_ARGS(STORM),
        .example = "1",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = storm_preview,
        .render = print_preview,
    },
    {
        .name = "storm release",
        .summary = N_("Send the alerts that a storm holds"),
        .details =
            N_("Visits that exceed a township's budget move to the backlog: see `backlog show`."),
        .args = SW_ARGS(STORM, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 雹灾属实",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .event = "storm.release",
    },
    {
        .name = "storm discard",
        .summary = N_("Close a storm's held cases of the lowest level"),
        .args = SW_ARGS(STORM, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 阈值填错",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .handler = storm_discard,
        .event = "storm.discard",
        .render = print_preview,
    },
    {
        .name = "storm undo",
        .summary = N_("Undo a discard, so that its cases are open and held again"),
        .args = SW_ARGS(STORM, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 作废错了",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .event = "storm.undo",
    },
    {0},
};
