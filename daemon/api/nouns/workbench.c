/* workbench.c - the operations behind the workbench's own views. They return labels and dates that
 * are ready for display, and only for the caller's areas. */
#include "workbench.h"
#include "api/uploads/uploads.h"
#include <shouwang/engine/applications.h>
#include <shouwang/engine/household.h>
#include <shouwang/engine/setup.h>
#include <shouwang/engine/staff.h>
#include <shouwang/engine/worklist.h>
#include <shouwang/store/query.h>
#include <shouwang/view/message.h>
#include <shouwang/view/reply.h>
#include <shouwang/view/warning.h>

struct sw_str sw_call_local_minute(struct sw_call *call, sw_time at)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_engine_rules(sw_call_engine(call)))->zone;
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(zone, at), text);
    return sw_arena_printf(&call->arena, "%.10s %.5s", text, text + 11);
}

struct sw_str sw_call_local_date(struct sw_call *call, sw_time at)
{
    return sw_arena_printf(&call->arena, "%.10s", sw_call_local_minute(call, at).p);
}

struct sw_str sw_call_csrf_token(struct sw_call *call)
{
    return call->caller != SW_CALLER_PERSON || call->viewer->id.n == 0
               ? SW_STR("")
               : sw_call_sign(call, "form %s %s", call->viewer->phone.p, call->viewer->id.p);
}

static enum sw_status workbench_session(struct sw_call *call)
{
    const struct sw_viewer *viewer = sw_call_viewer(call);

    sw_jw_member(&call->w, "name", viewer->name);
    sw_jw_member(&call->w, "role", viewer->role);
    sw_jw_member(&call->w, "token", sw_call_csrf_token(call));
    sw_jw_member(&call->w, "today", sw_call_local_date(call, viewer->now));
    sw_jw_member_bool(&call->w, "in_setup", sw_engine_in_setup(sw_call_engine(call)));
    sw_viewer_put(sw_call_engine(call), viewer, &call->w);
    return SW_STATUS_OK;
}

/* ---- the map ------------------------------------------------------------------------------ */

static int64_t count_unfinished(struct sw_call *call, const struct sw_county_list *list)
{
    int64_t n = 0;

    for (const struct sw_json *row = sw_list_read(sw_call_engine(call), list, &call->arena)->first;
         row != NULL; row = row->next)
        n += list->finished_state == NULL ||
             !sw_str_is(sw_json_text(row, "state"), list->finished_state);
    return n;
}

/* Writes how many items of each kind wait for a decision of the county office. */
static void put_decisions(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_engine_counts counts;
    int64_t troubled = 0;

    sw_engine_count(e, &counts);
    for (const struct sw_json *f = sw_list_read(e, &sw_list_feeds, &call->arena)->first; f != NULL;
         f = f->next)
        troubled += sw_json_is_true(f, "stale") || sw_json_first(f, "troubles") != NULL;
    sw_jw_member_int(&call->w, "staff_proposals", sw_proposals_waiting(e, call->viewer));
    sw_jw_member_int(&call->w, "storms", (int64_t)counts.storms);
    sw_jw_member_int(&call->w, "backlog", sw_backlog_size(e));
    sw_jw_member_int(&call->w, "pending", (int64_t)counts.pending);
    sw_jw_member_int(&call->w, "mismatches", count_unfinished(call, &sw_list_mismatches));
    sw_jw_member_int(&call->w, "feeds", troubled);
    sw_jw_member_int(&call->w, "warnings", sw_resource_count(&sw_warning_resource, e));
    sw_jw_member_int(&call->w, "dead", sw_resource_count(&sw_dead_letter_resource, e));
    sw_jw_member_int(&call->w, "replies", sw_resource_count(&sw_reply_resource, e));
}

static uint32_t count_applications(struct sw_call *call, const char *state)
{
    return sw_viewer_applications(sw_call_engine(call), call->viewer,
                                  &(struct sw_application_filter){.state = sw_str(state)}, NULL);
}

static enum sw_status put_totals(struct sw_call *call)
{
    sw_jw_member(&call->w, "at", sw_call_local_minute(call, call->viewer->now));
    sw_viewer_map(sw_call_engine(call), call->viewer, &call->w);
    if ((call->viewer->permissions & SW_PERMISSION_WORKBENCH) != 0)
        sw_jw_member_int(&call->w, "corrections",
                         sw_viewer_corrections(sw_call_engine(call), call->viewer, 0, &call->w));
    if ((call->viewer->permissions & SW_PERMISSION_MANAGE) != 0) {
        sw_jw_member_int(&call->w, "applications", count_applications(call, "waiting"));
        sw_jw_member_int(&call->w, "unconfirmed", count_applications(call, "unconfirmed"));
    }
    if (sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")))
        put_decisions(call);
    return SW_STATUS_OK;
}

/* Writes the number of files that wait for confirmation, and of rows that wait for correction. */
static void put_imports(struct sw_call *call)
{
    struct sw_query *q = sw_call_database(call);
    int64_t files = 0;
    int64_t rows = 0;
    struct sw_err err;

    for (const struct sw_upload_job *job = sw_call_uploads(call)->first; job != NULL;
         job = job->next)
        files += job->state == SW_UPLOAD_READY && !job->is_confirmed;
    call->has_store_failed |= q == NULL || sw_query_refused_rows(q, &rows, &err) != SW_OK;
    sw_jw_member_int(&call->w, "uploads", files);
    sw_jw_member_int(&call->w, "refused_rows", rows);
}

static enum sw_status workbench_map(struct sw_call *call)
{
    /* Count these here, because the child process that writes the other totals cannot read the
     * database. */
    if ((sw_call_viewer(call)->permissions & SW_PERMISSION_TUNE) != 0)
        sw_jw_member_int(&call->w, "proposals", sw_tuning_awaiting_approval(call));
    if (sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")))
        put_imports(call);
    return sw_call_in_child(call, put_totals);
}

/* ---- cases and households ----------------------------------------------------------------- */

static enum sw_status workbench_tasks(struct sw_call *call)
{
    const struct sw_viewer_filter filter = {
        .area = sw_arg(call, "area"),
        .rule = sw_arg(call, "rule"),
        .skip = call->offset,
        .most = call->limit,
    };

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    call->n_rows =
        sw_viewer_tasks(sw_call_engine(call), sw_call_viewer(call), &filter, &call->rows, &call->w);
    sw_jw_member_int(&call->w, "total", call->n_rows);
    return SW_STATUS_OK;
}

static enum sw_status put_found(struct sw_call *call)
{
    sw_engine_find_households(sw_call_engine(call), sw_call_viewer(call),
                              sw_str_trim(sw_arg(call, "text")), &call->w);
    return SW_STATUS_OK;
}

/* Handles `workbench search`. While the index is far behind, as just after a start, the search has
 * to examine most households and runs in a child process. */
static enum sw_status workbench_search(struct sw_call *call)
{
    enum { UNINDEXED_MAX = 1000 };

    return sw_engine_index_households(sw_call_engine(call), 0) > UNINDEXED_MAX
               ? sw_call_in_child(call, put_found)
               : put_found(call);
}

static const struct sw_column task_columns[] = {
    {.key = "since", "从哪天起", "SINCE"}, {.key = "place", "地点", "PLACE"},
    {.key = "name", "户主", "HEAD"},       {.key = "household", "户", "HOUSEHOLD"},
    {.key = "owner", "责任人", "OWNER"},   {.key = "text", "内容", "TEXT"},
};

const struct sw_operation sw_workbench_operations[] = {
    {
        .name = "workbench session",
        .summary = N_("Show the caller's name, permissions and areas, and the county's labels"),
        .details = N_("A logged-in person must repeat the member \"token\" in the header "
                      "X-CSRF-Token of every command."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH | SW_PERMISSION_AUDIT,
        .filters_by_area = true,
        .handler = workbench_session,
    },
    {
        .name = "workbench map",
        .summary = N_("Count households and open cases per area, and waiting decisions"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .handler = workbench_map,
    },
    {
        .name = "workbench tasks",
        .summary = N_("List the open tasks in the caller's areas, oldest first"),
        .args = SW_ARGS(
            {"area", "AREA", N_("only tasks in this area, given by its full code"), .kind = "area"},
            {"rule", "RULE", .help = N_("only the tasks of the rule with this name")}),
        .example = "--rule visit_monitored",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/tasks",
        .handler = workbench_tasks,
        SW_COLUMNS(task_columns),
    },
    {
        .name = "workbench search",
        .summary = N_("Find up to 50 households by name, phone, identity number or id"),
        .args = SW_ARGS({"text", "TEXT",
                         N_("a name or part of one, a whole number, or the last four or more "
                            "characters of an id"),
                         .is_required = true, .is_positional = true}),
        .example = "张三",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .audit = "list/households",
        .handler = workbench_search,
    },
    {0},
};
