/* audit.c - operations that list and export the audit records. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "core/engine/state/accounts.h"
#include "service/store/cursor.h"
#include "service/store/query.h"

enum { PAGE_RECORDS = 100, BATCH_RECORDS = 200 };

/* ---- fields: an item is a struct sw_audit_row, and the context is the call ---------------- */

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    static const char *const kinds[][2] = {
        {"viewed", "查看、导出"},
        {"command", "操作"},
        {SW_AUDIT_CHANGED, "改动"},
        {"refused", "被拒绝"},
        {"login", "登录"},
        {"login_failed", "登录失败"},
        {"login_limit", "登录受限"},
        {"device", "新设备"},
        {"phone_tested", "收到测试短信"},
        {"session_ended", "登录结束"},
        {"code", "管理员代取验证码"},
        {"logout", "挂失手机"},
        {"totp", "绑定动态口令"},
        {"totp_used", "输入动态口令"},
        {"totp_failed", "动态口令不对"},
        {"totp_reset", "解除动态口令"},
        {"setting", "修改设置"},
        {"token", "发令牌、大屏通行证"},
        {"token_revoked", "收回令牌、通行证"},
        {"key_rotated", "更换密钥"},
        {"request_key", "请求去重"},
    };

    (void)rules;
    if (i >= SW_COUNTOF(kinds))
        return false;
    *name = sw_str(kinds[i][0]);
    *label = sw_str(kinds[i][1]);
    return true;
}

static const struct sw_result_type kind_type = {"AuditKind", SW_RESULT_ENUM, .choice_at = kind_at};

/* Writes a record's data as texts, without its author and the members that verify credentials. */
static void put_attributes(const struct sw_result *out, const struct sw_json *data)
{
    struct sw_arena arena = {0};

    for (const struct sw_json *m = data != NULL ? data->first : NULL; m != NULL; m = m->next) {
        struct sw_buf json = {0};

        if (sw_str_is(m->key, "by") || sw_str_is(m->key, "secret") || sw_str_is(m->key, "proof") ||
            sw_str_is(m->key, "hash"))
            continue;
        if (m->kind != SW_JSTRING)
            sw_jw_value(&(struct sw_jw){.out = &json}, m);
        sw_jw_key_str(out->w, m->key);
        SW_PUT(out, TEXT, m->kind == SW_JSTRING ? m->text : sw_buf_move(&json, &arena));
    }
    sw_arena_free(&arena);
}

#define RECORD(FIELD, FIELD_IF)                                                                    \
    FIELD("seq", INTEGER, r->seq, .description = "The record's number.")                           \
    FIELD("at", INSTANT, r->at, "时间", "TIME")                                                    \
    FIELD("kind", ENUM(kind_type), r->kind, "类别", "KIND")                                        \
    FIELD("by", TEXT, r->by, "账号", "BY")                                                         \
    FIELD_IF(!sw_str_eq(name, r->by), "name", TEXT, name, "姓名", "NAME",                          \
             "Today's name. Exports, periods and pages of over 100 rows lack a cadre's.",          \
             .is_rare = true)                                                                      \
    FIELD("subject", TEXT, r->subject, "对象", "SUBJECT")                                          \
    FIELD_IF(op != NULL, "operation_text", TEXT, sw_str(_(op->summary)),                           \
             .description = "What the attribute \"operation\" does.")                              \
    FIELD_IF(cadre.n > 0, "cadre_name", TEXT, sw_account_label(l->out.engine, cadre, &arena),      \
             .description = "Today's name of the attribute \"cadre\".")                            \
    FIELD("attributes", MAP(TEXT), put_attributes(&l->out, data), "内容", "DETAILS")

static const struct sw_result_type record_type = {"AuditRecord", SW_FIELDS(RECORD)};

static void put_record(struct sw_listing *l, const void *item)
{
    const struct sw_audit_row *r = item;
    struct sw_arena arena = {0};
    struct sw_str name = sw_account_label(l->out.engine, r->by, &arena);
    const struct sw_json *data = sw_stored_json(r->data, &arena);
    const struct sw_operation *op = sw_operation_find(sw_json_text(data, "operation"));
    struct sw_str cadre = sw_json_text(data, "cadre");

    SW_PUT_FIELDS(&l->out, RECORD);
    sw_arena_free(&arena);
}

/* ---- selecting ---------------------------------------------------------------------------- */

static void offer(void *listing, const struct sw_audit_row *record)
{
    struct sw_listing *l = listing;

    *(int64_t *)l->shared = record->seq;
    sw_listing_offer(l, record);
}

/* Returns a subject in the form that records store. Only the daemon can hash the id of a household
 * or person, so another process takes the hash from one record that the daemon finds. */
static struct sw_str stored_subject(struct sw_listing *l, struct sw_str kind, struct sw_str typed)
{
    struct sw_call *call = l->context;
    struct sw_json *found;
    struct sw_err err;

    if (call->api != NULL)
        return sw_audit_subject(call, typed);
    if (!sw_str_starts(typed, SW_STR("household/")) && !sw_str_starts(typed, SW_STR("person/")))
        return typed;
    if (sw_call_daemon(call, call->op->name,
                       SW_OBJECT(call, {"kind", kind}, {"subject", typed}, {"limit", SW_STR("1")}),
                       &found, &err) != SW_STATUS_OK)
        sw_fail(&l->err, SW_EBUSY, _("only the running daemon can find a household's records"));
    else if (sw_json_first(found, "items") != NULL)
        return sw_json_text(sw_json_first(found, "items"), "subject");
    return typed;
}

/* Offers the records of the kind and subject, in batches from the cursor until the page is full. */
static void each_record(struct sw_listing *l)
{
    struct sw_str kind = sw_listing_filter(l, "kind").text;
    struct sw_str subject = sw_listing_filter(l, "subject").text;
    int64_t last = -l->paging->after.first;
    struct sw_audit_row like;

    /* Several kinds have to be sorted together, for which a list has too many records. */
    if (kind.n == 0 && sw_str_starts(subject, SW_STR("list/")))
        kind = SW_STR("viewed");
    like = (struct sw_audit_row){.kind = kind, .subject = stored_subject(l, kind, subject)};
    l->shared = &last;
    do {
        like.seq = last;
        sw_query_audit(l->query, &like, BATCH_RECORDS, offer, l, &l->err);
    } while (l->err.code == SW_OK && last != like.seq && !l->paging->has_more);
    l->shared = NULL;
}

static int64_t day_of(const struct sw_listing *l, const struct sw_audit_row *r)
{
    return l->out.rules == NULL ? r->at / SW_DAY
                                : sw_zone_day(sw_ruleset_schema(l->out.rules)->zone, r->at);
}

static bool is_from(const struct sw_listing *l, const void *item, struct sw_filter_value day)
{
    return day_of(l, item) >= day.number;
}

static bool is_until(const struct sw_listing *l, const void *item, struct sw_filter_value day)
{
    return day_of(l, item) <= day.number;
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-((const struct sw_audit_row *)item)->seq);
}

/* There is deliberately no filter by author: the records must not serve to rank staff. */
static const struct sw_resource record_resource = {
    .type = &record_type,
    .put = put_record,
    .each = each_record,
    SW_FILTERS(
        {{"kind", "KIND", N_("the kind of record"), .is_positional = true}, .values = &kind_type},
        {.arg = {"subject", "SUBJECT",
                 .help = N_("only records about this object, such as case/107")}},
        {{"from", "DATE", N_("the first day of the period"), .type = SW_ARG_DATE},
         .matches = is_from},
        {{"to", "DATE", N_("the last day of the period"), .type = SW_ARG_DATE},
         .matches = is_until}),
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};

/* ---- operations --------------------------------------------------------------------------- */

/* Lists records. A period has no index, so it is never searched on the daemon's loop. */
static enum sw_status list_records(struct sw_call *call)
{
    bool has_period =
        sw_json_get(&call->args, "from") != NULL || sw_json_get(&call->args, "to") != NULL;

    return call->api != NULL && has_period ? sw_child_start(call) : sw_call_list_with_names(call);
}

static enum sw_status audit_record(struct sw_call *call)
{
    sw_audit_use(call, sw_arg(call, "operation").p, sw_arg(call, "kind").p,
                 sw_arg(call, "subject"));
    call->is_audited = true;
    return SW_STATUS_OK;
}

const struct sw_operation sw_audit_operations[] = {
    {
        .name = "audit list",
        .summary = N_("List audit records, such as views of cases, newest first"),
        .example = "viewed --subject case/100",
        .permission = SW_PERMISSION_AUDIT,
        .audit = "list/audit",
        .refuses_tokens = true,
        .place = SW_RUNS_ON_DATABASE,
        .is_quick = true,
        .handler = list_records,
        .resource = &record_resource,
        .default_limit = PAGE_RECORDS,
        .omits_empty_columns = true,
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
    {0},
};
