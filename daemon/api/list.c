/* list.c - connects a call with the typed results and the resources of office/. */
#include "api/api_internal.h"

const struct sw_result *sw_call_result(struct sw_call *call)
{
    if (call->result.w != NULL)
        return &call->result;
    if (call->api != NULL || call->engine != NULL) {
        call->result = sw_result_open(sw_call_engine(call), sw_call_viewer(call), &call->w);
        if (call->op->counts_queues && call->api != NULL)
            sw_outside_counts_use(call->result.engine, &call->api->calls->queue_counts);
    } else {
        /* A local command that has needed no configuration so far must work without one. */
        call->result.rules = call->config == NULL ? NULL : sw_call_rules(call);
        call->result.viewer = call->viewer;
        call->result.w = &call->w;
    }
    return &call->result;
}

struct sw_result sw_call_items(struct sw_call *call)
{
    struct sw_result items = *sw_call_result(call);

    items.w = &call->rows;
    return items;
}

/* Reports the writing of a list's rows as the first half of the work. sw_call_format() follows. */
static void on_progress(void *call, uint64_t done, uint64_t total)
{
    sw_call_progress(call, done, 2 * total);
}

enum sw_status sw_call_list_from(struct sw_call *call, void *context)
{
    struct sw_listing l = {
        .resource = call->op->resource,
        .out = sw_call_items(call),
        .args = &call->args,
        .permission =
            call->caller == SW_CALLER_LOCAL ? SW_PERMISSION_ALL : sw_call_permission(call),
        .paging = &call->paging,
        .query = call->query,
        .context = context,
        .progress = on_progress,
        .progress_ctx = call,
    };

    if (sw_listing_run(&l) != SW_OK)
        return sw_call_error(call, &l.err);
    if (call->paging.is_expired)
        return sw_call_refuse(call, "cursor_expired",
                              _("the list has changed; start again without a cursor"));
    if (!l.resource->is_uncounted)
        sw_jw_member_int(&call->w, "total", l.total);
    return SW_STATUS_OK;
}

enum sw_status sw_call_list(struct sw_call *call)
{
    if (sw_call_needs_child(call))
        return sw_call_in_child(call, sw_call_list);
    if (call->op->place == SW_RUNS_ON_DATABASE && sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    return sw_call_list_from(call, NULL);
}

enum sw_status sw_call_list_with_totals(struct sw_call *call)
{
    struct sw_result totals = *sw_call_result(call);

    if (sw_call_needs_child(call))
        return sw_call_in_child(call, sw_call_list_with_totals);
    return sw_call_list_from(call, &totals);
}

bool sw_call_prefers_daemon(struct sw_call *call)
{
    return call->has_console &&
           (call->op->kind != SW_OP_LIST || call->paging.limit <= QUICK_ROWS_MAX) &&
           sw_daemon_is_up(call->config, NULL);
}

enum sw_status sw_call_list_with_names(struct sw_call *call)
{
    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    if (sw_call_prefers_daemon(call))
        return sw_call_forward(call);
    return sw_call_database(call) == NULL ? SW_STATUS_FAILED : sw_call_list_from(call, call);
}
