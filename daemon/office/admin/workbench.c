/* workbench.c - the session and the totals that every page of the workbench needs. */
#include "api/access/session.h"
#include "api/daemon.h"
#include "office/admin/admin_internal.h"
#include "office/benefits/benefits.h"
#include "office/reports/reports.h"

static enum sw_status workbench_session(struct sw_call *call)
{
    sw_session_put(sw_call_result(call), sw_call_csrf_token(call),
                   call->api == NULL ? NULL : call->api->gateways);
    return SW_STATUS_OK;
}

/* ---- the map ------------------------------------------------------------------------------ */

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD("at", INSTANT, call->viewer->now, "数据截至", "TIME")                                    \
    FIELD("review_totals", LIST(OBJECT(sw_review_total_type)), sw_review_totals_put(out),          \
          "待办事项", "WAITING")                                                                   \
    FIELD_IF((call->viewer->permissions & SW_PERMISSION_RESOLVE) != 0, "missing_lists",            \
             LIST(OBJECT(sw_missing_list_type)), sw_missing_lists_put(out),                        \
             "还没有报全的部门名单", "MISSING LISTS")                                              \
    FIELD("area_totals", LIST(OBJECT(sw_area_totals_type)), sw_area_totals_put(out), "各地",       \
          "AREAS")

static enum sw_status put_totals(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);

    SW_PUT_FIELDS(out, TOTALS);
    return SW_STATUS_OK;
}

static enum sw_status workbench_map(struct sw_call *call)
{
    return sw_call_in_child(call, put_totals);
}

/* ---- cases and households ----------------------------------------------------------------- */

const struct sw_operation sw_workbench_operations[] = {
    {
        .name = "workbench session",
        .summary = N_("Show the caller's name, permissions and areas, and the county's labels"),
        .details = N_("A logged-in person must repeat the member \"csrf_token\" in the header "
                      "X-CSRF-Token of every command."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH | SW_PERMISSION_AUDIT,
        .filters_by_area = true,
        .handler = workbench_session,
        .result = &sw_session_type,
    },
    {
        .name = "workbench map",
        .summary = N_("Count households and open cases per area, and waiting decisions"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .counts_queues = true,
        .handler = workbench_map,
        .result = SW_RESULT(TOTALS),
    },
    {0},
};
