/* audit.c - operations that list and export the audit records. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "base/text/word_list.h"
#include "core/engine/state/accounts.h"
#include "office/admin/admin_internal.h"
#include "office/register/register.h"
#include "service/store/cursor.h"
#include "service/store/query.h"

enum { PAGE_RECORDS = 100 };

/* ---- fields: an item is a struct sw_audit_row, and the context is the call ---------------- */

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    static const char *const kinds[][2] = {
        {"viewed", "查看、导出"},
        {SW_AUDIT_PRINTED, "打印表格"},
        {SW_AUDIT_LISTED, "在名单里查看、导出"},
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
        {SW_AUDIT_RULES, "启用标准"},
        {"setting", "修改设置"},
        {"token", "发令牌、大屏通行证"},
        {"token_revoked", "收回令牌、通行证"},
        {"key_rotated", "更换密钥"},
    };

    (void)rules;
    if (i >= SW_COUNTOF(kinds))
        return false;
    *name = sw_str(kinds[i][0]);
    *label = sw_str(kinds[i][1]);
    return true;
}

static const struct sw_result_type kind_type = {"AuditKind", SW_RESULT_ENUM, .choice_at = kind_at};

/* Writes a record's data as texts, without its author, the members that verify credentials, and
 * those that other fields show. */
static void put_attributes(const struct sw_result *out, const struct sw_json *data)
{
    static const char *const hidden[] = {"by",     "secret",     "proof",  "hash",
                                         "values", "households", "signer", NULL};
    struct sw_arena arena = {0};

    for (const struct sw_json *m = data != NULL ? data->first : NULL; m != NULL; m = m->next) {
        struct sw_buf json = {0};

        if (sw_word_is_among(m->key, hidden))
            continue;
        if (m->kind != SW_JSTRING)
            sw_jw_value(&(struct sw_jw){.out = &json}, m);
        sw_jw_key_str(out->w, m->key);
        SW_PUT(out, TEXT, m->kind == SW_JSTRING ? m->text : sw_buf_move(&json, &arena));
    }
    sw_arena_free(&arena);
}

/* Returns the words for a record's operation. They are empty for a command that only the
 * command-line tool knows. */
static struct sw_str operation_text(struct sw_str name)
{
    const struct sw_operation *op = sw_operation_find(name);

    if (op != NULL)
        return sw_str(_(op->summary));
    return sw_str(sw_str_is(name, "page")   ? "打开网页"
                  : sw_str_is(name, "form") ? "在网页上提交"
                                            : "");
}

/* Returns the action, in words. */
static struct sw_str action_of(const struct sw_audit_row *r, const struct sw_json *data,
                               bool shows_sensitive, struct sw_arena *arena)
{
    const bool is_change = sw_str_is(r->kind, SW_AUDIT_CHANGED);
    const struct sw_str none = SW_STR("");
    const struct sw_member_text parts[] = {
        {"",
         is_change ? sw_json_text(data, "what") : operation_text(sw_json_text(data, "operation"))},
        {"", sw_json_text(data, "forms")},
        {"", shows_sensitive ? sw_json_text(sw_json_get(data, "values"), "type") : none},
        {"预警 ", sw_json_word(data, "case")},
        {"通报 ", is_change ? sw_json_word(data, "review") : none},
        {"导入 ", sw_json_text(data, "import")},
        {"", sw_str_is(r->kind, "command") && sw_json_get(data, "status") != NULL
                 ? SW_STR("没有办成")
                 : none}};
    struct sw_buf text = {0};

    for (size_t i = 0; i < SW_COUNTOF(parts); i++) {
        if (parts[i].text.n > 0)
            sw_buf_printf(&text, "%s%s%.*s", text.n > 0 ? "，" : "", parts[i].key,
                          SW_STR_ARG(parts[i].text));
    }
    return sw_buf_move(&text, arena);
}

/* Checks whether the caller has the permission `details` for the whole county. */
static bool may_read_details(struct sw_call *call)
{
    if (call->api == NULL && call->caller != SW_CALLER_LOCAL) /* in a worker */
        return (call->viewer->permissions & SW_PERMISSION_DETAILS) != 0;
    return sw_call_may(call, SW_PERMISSION_DETAILS, "area", SW_STR(""));
}

/* A Chinese table has the words of the page, and an English one has the codes. */
#define RECORD(FIELD, FIELD_IF)                                                                    \
    FIELD("seq", INTEGER, r->seq, .description = "The record's number.")                           \
    FIELD("at", INSTANT, r->at, "时间", "TIME")                                                    \
    FIELD("kind", ENUM(kind_type), r->kind, "类别", "KIND")                                        \
    FIELD("by", TEXT, r->by, "账号", "BY")                                                         \
    FIELD_IF(!sw_str_eq(name, r->by), "name", TEXT, name, "姓名", "NAME", "Today's name.",         \
             .is_rare = true)                                                                      \
    FIELD("subject", TEXT, r->subject, NULL, "SUBJECT")                                            \
    FIELD_IF(words.n > 0, "operation_text", TEXT, words,                                           \
             .description = "What the attribute \"operation\" does.")                              \
    FIELD_IF(cadre.n > 0, "cadre_name", TEXT, sw_account_label(l->out.engine, cadre, &arena),      \
             .description = "Today's name of the attribute \"cadre\".")                            \
    FIELD("attributes", MAP(TEXT), put_attributes(&l->out, data), NULL, "DETAILS")                 \
    FIELD_IF(household != SW_NONE, "household", HOUSEHOLD, household, "户编号", "HOUSEHOLD",       \
             .is_wide = true)                                                                      \
    FIELD("object_text", TEXT, sw_audit_object_text(l->out.engine, r, data, &arena), "对象", NULL) \
    FIELD("action_text", TEXT, action_of(r, data, shows_sensitive, &arena), "做了什么", NULL)      \
    FIELD_IF(operation.n > 0 && words.n == 0, "local_command", TEXT, operation, "本机命令", NULL,  \
             "A command that the command-line tool has run by itself.", .is_rare = true)           \
    FIELD_IF(remark.n > 0, "remark", TEXT, sw_account_label(l->out.engine, remark, &arena),        \
             "备注", "REMARK", "Whom the operator has named with --by.", .is_wide = true)          \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)),                                       \
          sw_stored_changes_put(&l->out, changes, shows_sensitive), "改动", "CHANGES",             \
          "Without the permission `details`, a member's facts and a report's fields are only "     \
          "counted.",                                                                              \
          .is_rare = true)                                                                         \
    FIELD_IF(address.n > 0, "address", TEXT, address, "来源地址", NULL, .is_rare = true)

static const struct sw_result_type record_type = {"AuditRecord", SW_FIELDS(RECORD)};

static void put_record(struct sw_listing *l, const void *item)
{
    const struct sw_audit_row *r = item;
    struct sw_arena arena = {0};
    struct sw_str name = sw_account_label(l->out.engine, r->by, &arena);
    const struct sw_json *data = sw_stored_json(r->data, &arena);
    const struct sw_str operation = sw_json_text(data, "operation");
    const struct sw_str words = operation_text(operation);
    const struct sw_str address = sw_json_text(data, "address");
    struct sw_str cadre = sw_json_text(data, "cadre");
    const struct sw_str remark = sw_json_text(data, "remark");
    const struct sw_json *changes = sw_json_first(sw_json_get(data, "values"), "changes");
    const uint32_t household = sw_audit_search_household(l->shared, r);
    const bool shows_sensitive = changes != NULL && may_read_details(l->context);

    SW_PUT_FIELDS(&l->out, RECORD);
    sw_arena_free(&arena);
}

/* ---- selecting ---------------------------------------------------------------------------- */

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
    .each = sw_audit_search,
    SW_FILTERS(
        {{"kind", "KIND", N_("the kind of record"), .is_positional = true}, .values = &kind_type},
        {.arg = {"subject", "SUBJECT",
                 .help = N_("only records about this object, such as case/107; household/ID "
                            "includes its cases and the lists that showed it")}},
        {{"from", "DATE", N_("the first day of the period"), .type = SW_ARG_DATE},
         .matches = is_from},
        {{"to", "DATE", N_("the last day of the period"), .type = SW_ARG_DATE},
         .matches = is_until}),
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};

/* ---- operations --------------------------------------------------------------------------- */

/* Lists records. Any process but the daemon loads the engine, for the names. Only the daemon can
 * pseudonymise an id, which the subject may need. */
static enum sw_status list_records(struct sw_call *call)
{
    const bool is_short = call->paging.limit <= QUICK_ROWS_MAX;
    const bool has_subject = sw_json_text(&call->args, "subject").n > 0;

    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    if (call->has_console && (is_short || has_subject) && sw_daemon_is_up(call->config, NULL))
        return sw_call_forward(call);
    if (sw_call_database(call) == NULL || sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    return sw_call_list_from(call, call);
}

static enum sw_status audit_record(struct sw_call *call)
{
    for (const struct sw_json *v = sw_arg_values(call, "shown"); v != NULL; v = v->next)
        sw_audit_add_listed(call, v->text);
    if (!sw_str_is(sw_arg(call, "kind"), SW_AUDIT_LISTED))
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
        .args =
            SW_ARGS({"operation", "OPERATION", N_("the name of the command"), .is_required = true,
                     .is_positional = true},
                    {"kind", "KIND", N_("the kind of record"), .choices = "viewed|command|listed",
                     .is_required = true},
                    {"subject", "SUBJECT", N_("the object of the command, such as case/107"),
                     .is_required = true},
                    {"shown", "SUBJECT",
                     N_("a household or person that the result has named, such as household/H1"),
                     .is_repeated = true}),
        .example = "'case show' --kind viewed --subject case/100",
        .kind = SW_OP_COMMAND,
        .handler = audit_record,
    },
    {0},
};
