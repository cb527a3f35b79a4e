/* audit.c - operations that list and export the audit records, and the users' feedback, which is
 * stored in the same way. */
#include "api/api_internal.h"
#include "workbench.h"
#include <shouwang/report/local_time.h>
#include <shouwang/store/query.h>

enum { RECORDS_PER_PAGE_MAX = 1000 };

/* Writes the member "data" of a record, without the members that are used to verify credentials. */
static void put_data(struct sw_call *call, struct sw_str data, struct sw_jw *w)
{
    const struct sw_json *object = sw_call_parse(call, data);

    sw_jw_map(w, "data");
    for (const struct sw_json *m = object == NULL ? NULL : object->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "secret") || sw_str_is(m->key, "proof") || sw_str_is(m->key, "hash"))
            continue;
        sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
    sw_jw_end(w);
}

void sw_audit_put(struct sw_call *call, const struct sw_audit_row *record, struct sw_jw *w)
{
    struct sw_str name = sw_cadre_name(sw_call_engine(call), record->by);

    sw_jw_object(w);
    sw_jw_member_int(w, "seq", record->seq);
    sw_jw_member(w, "at", sw_call_local_minute(call, record->at));
    sw_jw_member(w, "kind", record->kind);
    sw_jw_member(w, "who", name.n > 0 ? name : record->by);
    sw_jw_flag(w, "is_own", sw_str_eq(record->by, sw_audit_author(call)));
    sw_jw_member(w, "subject", record->subject);
    put_data(call, record->data, w);
    sw_jw_end(w);
}

/* Lists the audit records of one kind, or of all if it is empty, newest first. The paging cursor is
 * the log position of the previous page's last record, so that every page is one index lookup.
 * There is deliberately no filter by author: the records must not serve to rank staff. */
static enum sw_status list_records(struct sw_call *call, const char *kind, struct sw_str subject)
{
    uint32_t limit = call->limit < RECORDS_PER_PAGE_MAX ? call->limit : RECORDS_PER_PAGE_MAX;
    const struct sw_audit_row *records =
        sw_audit_find(call, kind, subject, sw_arg_number(call, "cursor", 0), limit + 1);

    for (uint32_t i = 0; i < limit && records[i].seq != 0; i++)
        sw_audit_put(call, &records[i], &call->rows);
    if (records[limit].seq != 0)
        sw_jw_member(&call->w, "next_cursor",
                     sw_arena_printf(&call->arena, "%lld", (long long)records[limit - 1].seq));
    return SW_STATUS_OK;
}

static enum sw_status audit_list(struct sw_call *call)
{
    struct sw_str kind = sw_arg(call, "kind");
    struct sw_str subject = sw_arg(call, "subject");

    return list_records(call, kind.n == 0 && subject.n > 0 ? "viewed" : kind.p,
                        sw_audit_subject(call, subject));
}

static enum sw_status opinion_list(struct sw_call *call)
{
    return list_records(call, "opinion", SW_STR(""));
}

static void export_record(void *ctx, const struct sw_audit_row *record)
{
    struct sw_call *call = ctx;
    struct sw_str to = sw_arg(call, "to");
    char time[32];
    struct sw_str at = sw_str(sw_local_time(record->at, time));
    struct sw_str day = {at.p, strcspn(at.p, " ")};

    if (sw_str_cmp(day, sw_arg(call, "from")) < 0 || (to.n > 0 && sw_str_cmp(day, to) > 0) ||
        !sw_call_next_row(call))
        return;
    sw_jw_object(&call->rows);
    sw_jw_member_int(&call->rows, "seq", record->seq);
    sw_jw_member(&call->rows, "at", at);
    sw_jw_member(&call->rows, "kind", record->kind);
    sw_jw_member(&call->rows, "who", record->by);
    sw_jw_member(&call->rows, "subject", record->subject);
    put_data(call, record->data, &call->rows);
    sw_jw_end(&call->rows);
}

static enum sw_status audit_export(struct sw_call *call)
{
    struct sw_query *query = sw_call_database(call);
    struct sw_err err;

    if (query == NULL)
        return SW_STATUS_FAILED;
    if (sw_query_audit(query, &(struct sw_audit_row){.seq = 0}, INT32_MAX, export_record, call,
                       &err) != SW_OK)
        return sw_call_error(call, &err);
    return SW_STATUS_OK;
}

static enum sw_status audit_record(struct sw_call *call)
{
    sw_audit_use(call, sw_arg(call, "operation").p, sw_arg(call, "kind").p,
                 sw_arg(call, "subject"));
    call->is_audited = true;
    return SW_STATUS_OK;
}

static void format_data(const struct sw_json *row, struct sw_buf *out)
{
    for (const struct sw_json *m = sw_json_first(row, "data"); m != NULL; m = m->next) {
        if (!sw_str_is(m->key, "by"))
            sw_buf_printf(out, "%s%.*s=%.*s", out->n > 0 ? " " : "", SW_STR_ARG(m->key),
                          SW_STR_ARG(m->text));
    }
}

const struct sw_column sw_audit_columns[] = {
    {.key = "at", "时间", "TIME"},
    {.key = "kind", "类别", "KIND"},
    {.key = "who", "谁", "BY"},
    {.key = "subject", "对象", "SUBJECT"},
    {.key = "data", "内容", "DETAILS", .formatter = format_data},
};

const struct sw_operation sw_audit_operations[] = {
    {
        .name = "audit list",
        .summary = N_("List audit records, such as views of cases, newest first"),
        .args = SW_ARGS(
            {"kind", "KIND", N_("the kind of record"),
             .choices =
                 "viewed|command|refused|login|login_failed|login_limit|device|session_ended|"
                 "code|logout|totp|totp_used|totp_failed|totp_reset|opinion|assigned|pass|"
                 "pass_ended|proposed|declined|token|token_revoked|token_command",
             .is_positional = true},
            {"subject", "SUBJECT", N_("only records about this object, such as case/107"),
             .type = SW_ARG_TEXT}),
        .example = "viewed --subject case/100",
        .permission = SW_PERMISSION_AUDIT,
        .audit = "list/audit",
        .refuses_tokens = true,
        .handler = audit_list,
        SW_COLUMNS(sw_audit_columns),
    },
    {
        .name = "audit export",
        .summary = N_("Export all audit records of a period, with the ids of the accounts"),
        .args = SW_ARGS(
            {"from", "DATE", N_("the first day of the period"), SW_ARG_DATE, .is_required = true},
            {"to", "DATE", N_("the last day of the period"), .type = SW_ARG_DATE}),
        .example = "--from 2026-01-01 --format csv",
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_AUDIT,
        .needs_fresh_login = true,
        .audit = "export/audit",
        .refuses_tokens = true,
        .handler = audit_export,
        SW_COLUMNS(sw_audit_columns),
    },
    {
        .name = "audit record",
        .summary = N_("Record that this account runs a command; the tool does so by itself"),
        .args = SW_ARGS({"operation", "OPERATION", N_("the name of the command"),
                         .is_required = true, .is_positional = true},
                        {"kind", "KIND", N_("the kind of record"), .choices = "viewed|command",
                         .is_required = true},
                        {"subject", "SUBJECT", N_("the object of the command, such as case/107"),
                         .is_required = true}),
        .example = "'case show' --kind viewed --subject case/100",
        .kind = SW_OP_COMMAND,
        .handler = audit_record,
    },
    {
        .name = "opinion list",
        .summary = N_("List the feedback that users have sent from the pages, newest first"),
        .example = "",
        .permission = SW_PERMISSION_RESOLVE,
        .handler = opinion_list,
        SW_COLUMNS(sw_audit_columns),
    },
    {0},
};
