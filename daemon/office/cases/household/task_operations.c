/* task_operations.c - operations on tasks: things to find out or do for a household, which raise no
 * alert. */
#include "api/ids.h"
#include "core/engine/cases/household.h"
#include "office/cases/household/task.h"

static enum sw_status task_close(struct sw_call *call)
{
    sw_arg_set(call, "rule",
               sw_str(sw_call_rule(call, sw_call_rules(call), sw_arg(call, "rule").p)));
    return sw_call_event_command(call);
}

const struct sw_operation sw_task_operations[] = {
    {
        .name = "task list",
        .summary = N_("List the open tasks, such as visits that are due"),
        .example = "--area 610999101",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/tasks",
        .uses_county_term = true,
        .handler = sw_call_list_with_totals,
        .resource = &sw_task_resource,
        .result = &sw_task_totals_type,
        .default_limit = 50,
    },
    {
        .name = "task close",
        .summary = N_("Record that a task was done"),
        .details = N_("If the rule still holds after its cooldown, by default 30 days, the task is "
                      "listed again."),
        .args = SW_ARGS(SW_ARG_HOUSEHOLD,
                        {"rule", "RULE", N_("the rule's name in `task list`"), .is_required = true,
                         .is_positional = true},
                        SW_ARGS_SIGNED),
        .example = "H100430 loan --by 王芳 --reason 已提醒还款",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "household",
        .uses_county_term = true,
        .handler = task_close,
        .event = SW_TASK_DONE,
    },
    {0},
};
