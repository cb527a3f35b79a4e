/* household.c - operations on registered households: listing and ending them. */
#include "engine/review/roll.h"
#include "workbench.h"
#include <shouwang/model/registry.h>
#include <shouwang/view/household.h>

static enum sw_status household_list(struct sw_call *call)
{
    if (call->api != NULL && !call->is_in_child &&
        sw_household_list_is_slow(sw_call_engine(call), &call->args))
        return sw_call_in_child(call, sw_call_list);
    return sw_call_list(call);
}

static enum sw_status set_ended(struct sw_call *call, bool ends)
{
    const struct sw_registry *r = sw_call_registry(call);
    const char *id = sw_arg(call, "household").p;
    uint32_t h = sw_registry_household(r, sw_str(id));
    struct sw_json *data =
        SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")});

    if (h == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%s: no such household"), id);
    if (ends && !sw_arg_flag(call, "no_handover") &&
        (sw_open_case(sw_call_engine(call), h) != SW_NONE ||
         sw_is_on_roll(sw_call_engine(call), h)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("%s is monitored or has an open case. If it has moved to another "
                              "county, use `household hand-over`; otherwise add --no-handover"),
                            id);
    if (!ends && r->household[h].is_empty)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("%s has no member left: register one, or reverse the report of the "
                              "death or departure"),
                            id);
    if (!ends && r->household[h].standing.ended == SW_END_RETRACTED)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("%s came with an import that was retracted: import it again"), id);
    sw_call_add_bool(call, data, "ended", ends);
    sw_call_submit(call, "registry.household", sw_arena_printf(&call->arena, "household/%s", id),
                   data);
    sw_call_note(call,
                 ends ? _("%s has ended. If it has moved to another county, send its records there "
                          "with `household hand-over`")
                      : _("%s is back in the register"),
                 id);
    sw_call_then(call, sw_call_drop_notes_if_held);
    return SW_STATUS_OK;
}

static enum sw_status household_end(struct sw_call *call)
{
    return set_ended(call, true);
}

static enum sw_status household_restore(struct sw_call *call)
{
    return set_ended(call, false);
}

const struct sw_operation sw_household_operations[] = {
    {
        .name = "household list",
        .summary = N_("List or search the registered households"),
        .details = N_("CSV and workbooks also have a column for each fact of schema.yaml. A search "
                      "includes ended households, has whole matches first, and stops at 500 unless "
                      "the limit is higher."),
        .example = "--monitored --format csv",
        .place = SW_RUNS_ON_ENGINE,
        .is_quick = true,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/households",
        .handler = household_list,
        .resource = &sw_household_resource,
    },
    {
        .name = "household export",
        .summary = N_("Export the roll in the columns of the national system"),
        .details = N_("There is one row for each person. The file can be corrected and imported."),
        .example = "--monitored --format csv",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_EXPORT,
        .scope = "area",
        .needs_fresh_login = true,
        .audit = "export/roll",
        .handler = sw_call_list,
        .resource = &sw_resident_resource,
        .omits_empty_columns = true,
    },
    {
        .name = "household to-enter",
        .summary = N_("List what still has to be typed into the national system"),
        .details = N_("A row leaves the list when an imported register has the same values."),
        .example = "--format csv",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_EXPORT,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/to-enter",
        .handler = sw_call_list,
        .resource = &sw_to_enter_resource,
    },
    {
        .name = "household end",
        .summary = N_("Take a household off the roll, and keep its history"),
        .details = N_("An orange or red case stays open until a person closes it. An import that "
                      "still lists the household does not bring it back."),
        .args =
            SW_ARGS(SW_ARG_HOUSEHOLD,
                    {"no_handover", NULL, N_("no other county takes over its case or monitoring"),
                     .type = SW_ARG_FLAG},
                    SW_ARGS_SIGNED),
        .scope = "household",
        .example = "H100007 --by 王芳 --reason 重复登记",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .handler = household_end,
    },
    {
        .name = "household hand-over",
        .summary = N_("Export a family that moves to another county"),
        .details =
            N_("Save the output as a file, which the other county imports with `event import "
               "--village`. The household, its case and its monitoring end here when a second "
               "person confirms that in `review list`. Repeat it if records arrive later."),
        .args = SW_ARGS(SW_ARG_HOUSEHOLD,
                        {"to", "COUNTY", N_("the other county's name"), .is_required = true},
                        SW_ARG_BY(true)),
        .scope = "household",
        .example = "H100007 --to 青山县 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_EXPORT,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .audit = "export/handover",
        .handler = sw_household_hand_over,
    },
    {
        .name = "household restore",
        .summary = N_("Put an ended household back on the roll"),
        .args = SW_ARGS(SW_ARG_HOUSEHOLD, SW_ARGS_SIGNED),
        .scope = "household",
        .example = "H100007 --by 王芳 --reason 又迁回来了",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = household_restore,
    },
    {
        .name = "household assign",
        .summary = N_("Make a cadre responsible for a household"),
        .args =
            SW_ARGS(SW_ARG_CADRE,
                    {"household", "HOUSEHOLD", N_("the household to assign"), .kind = "household"},
                    {"case", "CASE", N_("assign the household of this case"), SW_ARG_NUMBER,
                     .kind = "case"}),
        .example = "C1 --household H100421",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .handler = sw_household_assign,
    },
    {0},
};
