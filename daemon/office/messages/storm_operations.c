/* storm_operations.c - operations on storms: rules that suddenly raise far more alerts than usual.
 */
#include "api/call.h"
#include "office/messages/storm.h"

static enum sw_status storm_summary(struct sw_call *call)
{
    sw_storm_summary_put(sw_call_result(call));
    return SW_STATUS_OK;
}

#define STORM SW_ARG_NUMERIC_ID("storm", "STORM", N_("the storm's number in `storm list`"))

const struct sw_operation sw_storm_operations[] = {
    {
        .name = "storm list",
        .is_common = true,
        .summary = N_("List the storms, newest first, and how many cases each holds"),
        .details = N_(
            "A storm begins when a rule raises far more alerts than usual, and at go-live. "
            "Unless a supervisor releases it, each township gets one day's visits from it every "
            "morning, the most serious first. It never holds an emergency. If a wrong file caused "
            "it, use `event retract`, and then `case withdraw` for the cases that remain."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/storms",
        .handler = sw_call_list,
        .resource = &sw_storm_resource,
    },
    {
        .name = "storm summary",
        .is_common = true,
        .summary = N_("Count the held cases by level and township"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = storm_summary,
        .result = &sw_storm_summary_type,
    },
    {
        .name = "storm release",
        .is_common = true,
        .summary = N_("Send the alerts that a storm holds"),
        .args = SW_ARGS(STORM, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 雹灾属实",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .event = "storm.release",
    },
    {0},
};
