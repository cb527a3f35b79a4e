/* household_operations.c - operations on registered households: listing, ending and assigning them.
 */
#include "api/access/audit.h"
#include "api/call.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/monitoring/routine.h"
#include "office/register/register_internal.h"
#include <shouwang/model/registry.h>

static enum sw_status household_list(struct sw_call *call)
{
    if (call->api != NULL && !call->is_in_child &&
        sw_household_list_is_slow(sw_call_engine(call), &call->args))
        return sw_call_in_child(call, sw_call_list);
    return sw_call_list(call);
}

/* Returns the index of the household's newest case, or else of its routine case, or SW_NONE. */
static uint32_t newest_case_of(const struct sw_engine *e, uint32_t household)
{
    const uint32_t index = sw_subject_of(e, household)->newest_case;

    return index != SW_NONE ? index : sw_newest_routine_case(e, household);
}

/* Says how to print the file of a family that leaves. */
static enum sw_status offer_file(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const uint32_t h = sw_registry_household(&e->registry, sw_arg(call, "household"));
    const uint32_t index = h == SW_NONE ? SW_NONE : newest_case_of(e, h);

    if (index == SW_NONE)
        sw_call_note(call, _("Print its records for the other county: shouwang household show %s"),
                     sw_arg(call, "household").p);
    else
        sw_call_note(call,
                     _("Print its file for the other county: shouwang form print file --cases %u"),
                     sw_case_at(e, index)->number);
    return SW_STATUS_OK;
}

static enum sw_status set_ended(struct sw_call *call, bool ends)
{
    const struct sw_registry *r = sw_call_registry(call);
    const char *id = sw_arg(call, "household").p;
    uint32_t h = sw_registry_household(r, sw_str(id));
    const struct sw_str to = ends ? sw_arg(call, "to") : SW_STR("");
    struct sw_json *data = SW_OBJECT(call, {"by", sw_arg(call, "by")},
                                     {"reason", sw_arg(call, "reason")}, {"moved_to", to});

    if (h == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%s: no such household"), id);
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
    sw_call_note(call, ends ? _("%s has ended") : _("%s is back in the register"), id);
    if (to.n > 0)
        sw_call_then(call, offer_file);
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

/* Returns the id of the household's assignment that is in force today, and stores its last day if
 * it has one, and its cadre or SW_NONE. Returns a new id if there is no such assignment. */
static struct sw_str assignment_id(struct sw_call *call, struct sw_str household,
                                   char until[SW_DATE_SIZE], uint32_t *holder)
{
    const struct sw_registry *reg = sw_call_registry(call);
    const struct sw_assignment *all = reg->assignment;
    uint32_t h = sw_registry_household(reg, household);
    uint32_t at = h == SW_NONE ? SW_NONE : reg->household[h].assignment;
    sw_day today = sw_engine_day(sw_call_engine(call));

    while (at != SW_NONE && (all[at].ended || all[at].from > today || all[at].until < today))
        at = all[at].older;
    *holder = at == SW_NONE ? SW_NONE : sw_assignment_holder(reg, &all[at]);
    if (at != SW_NONE && all[at].until != SW_DAY_NEVER)
        sw_date_format(all[at].until, until);
    for (uint32_t id = 0; at != SW_NONE && id < reg->assignment_id.count; id++) {
        if (reg->current_assignment[id] == at)
            return sw_arena_str(&call->arena, sw_intern_text(&reg->assignment_id, id));
    }
    return sw_call_sign(call, "assignment %.*s", SW_STR_ARG(household));
}

#define UNCHANGED(FIELD, FIELD_IF) FIELD_IF(true, "is_unchanged", BOOLEAN, true, NULL)

/* Handles `household assign`: assigns a household to another cadre by changing its current
 * assignment, so the previous cadre loses it. */
static enum sw_status household_assign(struct sw_call *call)
{
    struct sw_str cadre = sw_arg(call, "cadre");
    struct sw_case_row row = {.household = sw_arg(call, "household")};
    bool is_case = sw_arg(call, "case").n > 0;
    char until[SW_DATE_SIZE] = "";
    const struct sw_json *data;
    struct sw_str id;
    uint32_t holder;

    if (is_case == (row.household.n > 0))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("name either a household or a case"));
    if (!sw_call_may(call, SW_PERMISSION_MANAGE, is_case ? "case" : "household",
                     is_case ? sw_arg(call, "case") : row.household) ||
        (is_case && !sw_engine_case(sw_call_engine(call), sw_arg_number(call, "case", 0), &row)))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this case does not exist or is not yours"));
    if (sw_cadre_name(sw_call_engine(call), cadre).n == 0)
        return sw_call_fail(
            call, SW_STATUS_INVALID,
            _("no cadre has this name or phone; for a shared name, give the phone"));
    if (row.household.n == 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this case is about an area, whose work team is responsible"));
    id = sw_call_subject(call, "assignment", assignment_id(call, row.household, until, &holder));
    if (holder == sw_intern_find(&sw_call_registry(call)->cadre_id, cadre)) {
        SW_PUT_FIELDS(sw_call_result(call), UNCHANGED);
        sw_call_note(call, _("Nothing has changed: %.*s is this household's cadre already."),
                     SW_STR_ARG(sw_cadre_name(sw_call_engine(call), cadre)));
    }
    data =
        SW_OBJECT(call, {"household", row.household}, {"cadre", cadre}, {"until", sw_str(until)});
    sw_call_submit(call, "registry.assignment", id, data);
    return SW_STATUS_OK;
}

const struct sw_operation sw_household_operations[] = {
    {
        .name = "household list",
        .is_common = true,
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
        .details =
            N_("Another officer is notified. With --to, a yellow case ends too: print its file "
               "for the other county. An orange or red case stays open. An import that "
               "still lists the household does not bring it back."),
        .args = SW_ARGS(SW_ARG_HOUSEHOLD,
                        {"to", "COUNTY", N_("the county to which the whole family has moved"),
                         .type = SW_ARG_TEXT},
                        SW_ARGS_SIGNED),
        .scope = "household",
        .example = "H100007 --to 青山县 --by 王芳 --reason 随子女迁居",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .handler = household_end,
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
        .refuses_tokens = true,
        .handler = household_assign,
        .result = SW_RESULT(UNCHANGED),
    },
    {0},
};
