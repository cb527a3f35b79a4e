/* workbench.c - the session and the totals that every page of the workbench needs. */
#include "workbench.h"
#include "api/uploads/uploads.h"
#include <shouwang/engine/setup.h>
#include <shouwang/store/query.h>
#include <shouwang/view/application.h>
#include <shouwang/view/area_totals.h>
#include <shouwang/view/feed.h>
#include <shouwang/view/match.h>
#include <shouwang/view/message.h>
#include <shouwang/view/reply.h>
#include <shouwang/view/review.h>
#include <shouwang/view/session.h>
#include <shouwang/view/warning.h>

struct sw_str sw_call_local_date(struct sw_call *call, sw_time at)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_engine_rules(sw_call_engine(call)))->zone;
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(zone, at), text);
    return sw_arena_printf(&call->arena, "%.10s", text);
}

struct sw_str sw_call_csrf_token(struct sw_call *call)
{
    return call->caller != SW_CALLER_PERSON || call->viewer->id.n == 0
               ? SW_STR("")
               : sw_call_sign(call, "form %s %s", call->viewer->phone.p, call->viewer->id.p);
}

static enum sw_status workbench_session(struct sw_call *call)
{
    sw_session_put(sw_call_result(call), sw_call_csrf_token(call));
    return SW_STATUS_OK;
}

/* ---- the map ------------------------------------------------------------------------------ */

static int64_t count_troubled_feeds(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    int64_t troubled = 0;

    for (const struct sw_json *f = sw_resource_read(&sw_feed_resource, e, &call->arena)->first;
         f != NULL; f = f->next)
        troubled += sw_json_is_true(f, "is_stale") || sw_json_first(f, "troubles") != NULL;
    return troubled;
}

static uint32_t count_applications(struct sw_call *call, const char *state)
{
    return sw_applications_count(sw_call_engine(call), call->viewer, state);
}

static int64_t count_unconfirmed_uploads(struct sw_call *call)
{
    int64_t n = 0;

    for (const struct sw_upload_job *job = sw_call_uploads(call)->first; job != NULL;
         job = job->next)
        n += job->state == SW_UPLOAD_READY && !job->is_confirmed;
    return n;
}

static int64_t count_refused_rows(struct sw_call *call)
{
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;
    int64_t n = 0;

    call->has_store_failed |= q == NULL || sw_query_refused_rows(q, &n, &err) != SW_OK;
    return n;
}

/* These are counted on the loop, because the child process cannot read the database. */
#define STORED_TOTALS(FIELD, FIELD_IF)                                                             \
    FIELD_IF(can_resolve, "upload_count", INTEGER, count_unconfirmed_uploads(call),                \
             "表格等待确认", "UPLOADS")                                                            \
    FIELD_IF(can_resolve, "refused_row_count", INTEGER, count_refused_rows(call), "没收下的行",    \
             "REFUSED ROWS")

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD("at", INSTANT, call->viewer->now, "数据截至", "TIME")                                    \
    FIELD("review_totals", LIST(OBJECT(sw_review_total_type)), sw_review_totals_put(out),          \
          "待办事项", "WAITING")                                                                   \
    FIELD("area_totals", LIST(OBJECT(sw_area_totals_type)), sw_area_totals_put(out), "各地",       \
          "AREAS")                                                                                 \
    FIELD_IF(can_manage, "application_count", INTEGER, count_applications(call, "waiting"),        \
             "农户申报", "APPLICATIONS")                                                           \
    FIELD_IF(can_manage, "unconfirmed_count", INTEGER, count_applications(call, "unconfirmed"),    \
             "未验证的申报", "UNCONFIRMED APPLICATIONS")                                           \
    FIELD_IF(can_resolve, "storm_count", INTEGER, counts.storms, "预警激增", "STORMS")             \
    FIELD_IF(can_resolve, "backlog_count", INTEGER, sw_backlog_size(e), "入户排队", "BACKLOG")     \
    FIELD_IF(can_resolve, "pending_count", INTEGER, counts.pending, "查无此户", "PENDING EVENTS")  \
    FIELD_IF(can_resolve, "mismatch_count", INTEGER, sw_resource_count(&sw_match_resource, e),     \
             "身份待核对", "MISMATCHES")                                                           \
    FIELD_IF(can_resolve, "troubled_feed_count", INTEGER, count_troubled_feeds(call), "报送异常",  \
             "TROUBLED FEEDS")                                                                     \
    FIELD_IF(can_resolve, "warning_count", INTEGER, sw_resource_count(&sw_warning_resource, e),    \
             "预警信号", "HAZARD WARNINGS")                                                        \
    FIELD_IF(can_resolve, "dead_count", INTEGER, sw_resource_count(&sw_dead_letter_resource, e),   \
             "短信未送达", "DEAD LETTERS")                                                         \
    FIELD_IF(can_resolve, "reply_count", INTEGER, sw_resource_count(&sw_reply_resource, e),        \
             "来信", "REPLIES")
static const struct sw_result_type map_type = {SW_FIELDS(STORED_TOTALS), .base = SW_RESULT(TOTALS)};

static enum sw_status put_totals(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    const struct sw_engine *e = sw_call_engine(call);
    bool can_manage = (call->viewer->permissions & SW_PERMISSION_MANAGE) != 0;
    bool can_resolve = sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR(""));
    struct sw_engine_counts counts;

    sw_engine_count(e, &counts);
    SW_PUT_FIELDS(out, TOTALS);
    return SW_STATUS_OK;
}

static enum sw_status workbench_map(struct sw_call *call)
{
    bool can_resolve = sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR(""));

    SW_PUT_FIELDS(sw_call_result(call), STORED_TOTALS);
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
        .handler = workbench_map,
        .result = &map_type,
    },
    {0},
};
