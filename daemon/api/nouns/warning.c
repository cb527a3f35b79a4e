/* warning.c - operations on hazard warnings that the engine could not handle without a person. */
#include <shouwang/api/call.h>
#include <shouwang/view/warning.h>

const struct sw_operation sw_warning_operations[] = {
    {
        .name = "warning list",
        .summary = N_("List the hazard warnings that a person has to review"),
        .details = N_("These are warnings of an unknown kind, and updates or cancellations that "
                      "match no earlier warning or several."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/warnings",
        .handler = sw_call_list,
        .resource = &sw_warning_resource,
    },
    {
        .name = "warning close",
        .summary = N_("Record that a hazard warning was reviewed"),
        .args = SW_ARGS(
            SW_ARG_NUMERIC_ID("warning", "WARNING", N_("the warning's number in `warning list`")),
            SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 已问过气象台",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .event = SW_WARNING_DONE,
    },
    {0},
};
