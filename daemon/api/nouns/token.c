/* token.c - API tokens for the county's other systems. daemon/api/http.md describes their use.
 *
 * A token reads "swt_NAME_SECRET". It is stored as an audit record of kind "token" with its area,
 * operations, last day and a keyed hash. The hash covers the secret and all these limits, so a
 * record that was published as an event by somebody without the county's key admits no request.
 *
 * A revocation is a record of kind "token_revoked" with the same subject. It applies whichever of
 * the two records is newer, so a name is used only once, and publishing the original record again
 * changes nothing. Neither retention nor erasure deletes records of these kinds. */
#include "api/api_internal.h"
#include <fnmatch.h>
#include <shouwang/api/audit.h>
#include <shouwang/api/token.h>
#include <shouwang/base/crypt.h>

#define PREFIX "swt_"
/* In a token's list of allowed operations, this word stands for all queries. */
#define QUERIES "queries"
enum {
    SECRET_BYTES = 24,
    NAME_LENGTH_MAX = 32,
    /* the most digits in a token's name; more could look like a phone number and be
     * pseudonymised */
    NAME_DIGITS_MAX = 6,
    DAYS_MAX = 731,
    REQUESTS_PER_MINUTE = 600
};

/* ---- which operations a token may call ---------------------------------------------------- */

enum sw_token_access sw_token_access(const struct sw_operation *op)
{
    /* The permissions whose operations count as sensitive for an API token. SW_PERMISSION_RESOLVE
     * is among them because the lists of problems to resolve hold phone numbers, free text and
     * parts of identity numbers. */
    const unsigned int sensitive =
        SW_PERMISSION_EXPORT | SW_PERMISSION_TUNE | SW_PERMISSION_RESOLVE;

    if (op->permission == 0 || op->place == SW_RUNS_LOCALLY || op->refuses_tokens ||
        op->needs_person ||
        (op->kind == SW_OP_COMMAND && (op->permission & SW_PERMISSION_TUNE) != 0))
        return SW_TOKEN_NEVER;
    if ((op->permission & sensitive) != 0 || op->needs_fresh_login)
        return SW_TOKEN_IF_NAMED;
    return SW_TOKEN_IF_MATCHED;
}

static bool pattern_allows(const char *pattern, const struct sw_operation *op)
{
    if (sw_token_access(op) != SW_TOKEN_IF_MATCHED)
        return sw_token_access(op) == SW_TOKEN_IF_NAMED && strcmp(pattern, op->name) == 0;
    return fnmatch(pattern, op->name, 0) == 0 ||
           (strcmp(pattern, QUERIES) == 0 && op->kind != SW_OP_COMMAND);
}

/* Returns true if one of the token's comma-separated `patterns` allows the call's operation.
 * `schema openapi`, the description of the API, is always allowed. */
static bool allows_call(struct sw_call *call, struct sw_str patterns)
{
    bool is_allowed = strcmp(call->op->name, "schema openapi") == 0;
    struct sw_str pattern;

    while (!is_allowed && sw_str_split(&patterns, ',', &pattern))
        is_allowed = pattern_allows(sw_arena_str(&call->arena, pattern).p, call->op) &&
                     (!sw_call_needs_fresh_login(call) || sw_str_is(pattern, call->op->name));
    return is_allowed;
}

/* ---- stored tokens ------------------------------------------------------------------------ */

struct token {
    struct sw_str name, area, allow, last_day, hash;
    const char *state; /* "valid", "expired" or "revoked"; NULL if the token does not exist */
};

static struct sw_str subject_of(struct sw_call *call, struct sw_str name)
{
    return sw_arena_printf(&call->arena, "token/%.*s", SW_STR_ARG(name));
}

static sw_day today(struct sw_call *call)
{
    return sw_zone_day(sw_ruleset_schema(sw_call_rules(call))->zone, sw_call_viewer(call)->now);
}

static struct sw_str hash_of(struct sw_call *call, const struct token *t, struct sw_str secret)
{
    return sw_call_sign(call, "token %zu:%.*s %zu:%.*s %zu:%.*s %zu:%.*s %.*s", t->name.n,
                        SW_STR_ARG(t->name), t->area.n, SW_STR_ARG(t->area), t->allow.n,
                        SW_STR_ARG(t->allow), t->last_day.n, SW_STR_ARG(t->last_day),
                        SW_STR_ARG(secret));
}

static struct token find_token(struct sw_call *call, struct sw_str name)
{
    const struct sw_audit_row *record = sw_audit_find(call, "token", subject_of(call, name), 0, 1);
    bool is_revoked = sw_audit_find(call, "token_revoked", subject_of(call, name), 0, 1)->seq != 0;
    struct token t = {.name = name};
    const struct sw_json *data = sw_call_parse(call, record->data);
    sw_day last_day;

    if (record->seq == 0 || call->has_store_failed)
        return t;
    t.area = sw_json_text(data, "area");
    t.allow = sw_json_text(data, "allow");
    t.last_day = sw_json_text(data, "last_day");
    t.hash = sw_json_text(data, "hash");
    t.state = sw_date_parse(t.last_day, &last_day) && today(call) <= last_day ? "valid" : "expired";
    if (is_revoked)
        t.state = "revoked";
    return t;
}

/* ---- authentication ----------------------------------------------------------------------- */

/* Makes the API token `t` the call's viewer, which determines what the call may see and do. It gets
 * the permission that this operation needs, and only in the token's area. A token for part of the
 * county can get no permissions other than to use the workbench, manage and export. Returns false
 * if the area does not exist. */
static bool set_viewer(struct sw_call *call, const struct token *t)
{
    struct sw_viewer viewer;

    if (!sw_viewer_screen(sw_call_engine(call), t->area, sw_call_viewer(call)->now, &viewer))
        return false;
    viewer.permissions = SW_PERMISSION_WORKBENCH | call->op->permission | sw_call_permission(call);
    if (sw_viewer_permissions(sw_call_engine(call), &viewer, SW_STR("")) == 0)
        viewer.permissions &= SW_PERMISSION_WORKBENCH | SW_PERMISSION_MANAGE | SW_PERMISSION_EXPORT;
    viewer.place[0].permissions = viewer.permissions;
    viewer.id = viewer.name = subject_of(call, t->name);
    viewer.number = SW_NONE;
    sw_call_set_viewer(call, &viewer);
    return true;
}

enum sw_status sw_token_authenticate(struct sw_call *call, struct sw_str text)
{
    struct sw_str secret = sw_str_sub(text, strlen(PREFIX), text.n);
    struct token t = {.state = NULL};
    struct sw_str name;

    call->caller = SW_CALLER_TOKEN;
    if (call->api->calls->is_stopping)
        return sw_call_fail_unavailable(call);
    if (sw_str_starts(text, SW_STR(PREFIX)) && sw_str_split(&secret, '_', &name))
        t = find_token(call, name);
    if (t.state == NULL || !sw_is_same_secret(t.hash, hash_of(call, &t, secret)))
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED,
                            _("a valid API token is required: Authorization: Bearer TOKEN"));
    call->account = subject_of(call, t.name);
    if (strcmp(t.state, "valid") != 0)
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED, _("this token is expired or revoked"));
    /* After a restore, refuse all tokens until messages are released. The backup lacks later
     * revocations, and the administrator needs time to repeat them. */
    if (sw_engine_restored(sw_call_engine(call)).holds)
        return sw_call_fail(call, SW_STATUS_UNAVAILABLE,
                            _("a backup was restored; tokens work again after `shouwang message "
                              "release`"));
    if (sw_call_rate_limit(call, subject_of(call, t.name), REQUESTS_PER_MINUTE,
                           call->op->kind == SW_OP_COMMAND) != SW_STATUS_OK)
        return SW_STATUS_TOO_MANY_REQUESTS;
    if (!allows_call(call, t.allow) || !set_viewer(call, &t))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN, _("you have no permission for \"%s\""),
                            call->op->name);
    return SW_STATUS_OK;
}

/* ---- operations --------------------------------------------------------------------------- */

#define TOKEN(COLUMN)                                                                              \
    COLUMN("token", sw_cell_text(t.name), "名称", "NAME")                                          \
    COLUMN("state", sw_cell_text(sw_str(t.state)), "状态", "STATE", .formatter = format_state)     \
    COLUMN("last_day", sw_cell_text(t.last_day), "有效期至", "LAST DAY")                           \
    COLUMN("area", sw_cell_text(t.area), "地区", "AREA")                                           \
    COLUMN("allow", sw_cell_text(t.allow), "允许的操作", "OPERATIONS")

static void format_state(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str state = sw_json_text(row, "state");

    sw_buf_cstr(out, sw_str_is(state, "valid")     ? _("valid")
                     : sw_str_is(state, "revoked") ? _("revoked")
                                                   : _("past its last day"));
}

static const struct sw_column token_columns[] = {TOKEN(SW_COLUMN)};

static enum sw_status token_list(struct sw_call *call)
{
    for (const struct sw_audit_row *r = sw_audit_find(call, "token", SW_STR(""), 0, 1); r->seq != 0;
         r = sw_audit_find(call, "token", SW_STR(""), r->seq, 1)) {
        struct token t = find_token(call, sw_str_sub(r->subject, strlen("token/"), r->subject.n));

        if (t.state != NULL)
            SW_CALL_ROW(call, token_columns, TOKEN);
    }
    return SW_STATUS_OK;
}

static bool is_valid_name(struct sw_str name)
{
    size_t digits = 0;

    for (size_t i = 0; i < name.n; i++)
        digits += name.p[i] >= '0' && name.p[i] <= '9';
    return name.n <= NAME_LENGTH_MAX && digits <= NAME_DIGITS_MAX &&
           strspn(name.p, "abcdefghijklmnopqrstuvwxyz0123456789-") == name.n;
}

/* Sets *allow to the values of the call's argument "allow", joined by commas. Each is a pattern for
 * the operations that a new API token may call. Fails the call if a pattern contains a comma or
 * matches no such operation. */
static enum sw_status read_patterns(struct sw_call *call, struct sw_str *allow)
{
    for (const struct sw_json *v = sw_arg_values(call, "allow"); v != NULL; v = v->next) {
        const struct sw_operation *op;

        for (size_t i = 0; (op = sw_operation_at(i)) != NULL && !pattern_allows(v->text.p, op);
             i++) {}
        if (op == NULL || strchr(v->text.p, ',') != NULL)
            return sw_call_fail(call, SW_STATUS_INVALID,
                                _("\"%s\" matches no operation that a token may call"), v->text.p);
        *allow = v == sw_arg_values(call, "allow")
                     ? v->text
                     : sw_arena_printf(&call->arena, "%s,%s", allow->p, v->text.p);
    }
    return SW_STATUS_OK;
}

static enum sw_status token_create(struct sw_call *call)
{
    struct token t = {sw_arg(call, "token"), sw_arg(call, "area"), .allow = SW_STR(QUERIES)};
    int64_t days = sw_arg_number(call, "days", 0);
    char date[SW_DATE_SIZE];
    char random[SECRET_BYTES];
    struct sw_buf hex = {0};
    struct sw_viewer viewer;
    struct sw_str secret;

    if (!is_valid_name(t.name))
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("a token's name has up to %d lower-case letters, hyphens and digits, "
                              "with at most %d digits"),
                            NAME_LENGTH_MAX, NAME_DIGITS_MAX);
    if (days < 1 || days > DAYS_MAX)
        return sw_call_fail(call, SW_STATUS_INVALID, _("a token lasts from 1 to %d days"),
                            DAYS_MAX);
    if (!sw_viewer_screen(sw_call_engine(call), t.area, 0, &viewer))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_arena_printf(&call->arena, "area/%s", t.area.p)));
    if (find_token(call, t.name).state != NULL)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the name %s is taken; a token's name is never used again"),
                            t.name.p);
    if (read_patterns(call, &t.allow) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    sw_date_format(today(call) + (sw_day)days, date);
    t.last_day = sw_str(date);
    sw_random(random, sizeof(random));
    sw_hex_put(&hex, (struct sw_str){random, sizeof(random)});
    secret = sw_buf_move(&hex, &call->arena);
    sw_audit_add(call, "token", subject_of(call, t.name),
                 SW_OBJECT(call, {"area", t.area}, {"allow", t.allow}, {"last_day", t.last_day},
                           {"hash", hash_of(call, &t, secret)}, {"author", sw_arg(call, "by")}));
    sw_jw_member(&call->w, "last_day", t.last_day);
    sw_jw_member(&call->w, "token",
                 sw_arena_printf(&call->arena, PREFIX "%s_%s", t.name.p, secret.p));
    sw_call_note(call, _("this token is shown only once, and is valid until %s"), date);
    return SW_STATUS_OK;
}

static void print_token(const struct sw_json *result, FILE *out)
{
    fprintf(out, "%.*s\n", SW_STR_ARG(sw_json_text(result, "token")));
}

static enum sw_status token_revoke(struct sw_call *call)
{
    struct sw_str subject = subject_of(call, sw_arg(call, "token"));

    if (find_token(call, sw_arg(call, "token")).state == NULL)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"), SW_STR_ARG(subject));
    sw_audit_add(call, "token_revoked", subject, SW_OBJECT(call, {"author", sw_arg(call, "by")}));
    sw_call_note(call, _("%s is revoked"), subject.p);
    return SW_STATUS_OK;
}

#define NAME                                                                                       \
    {                                                                                              \
        "token", "NAME", N_("the token's name"), .is_required = true, .is_positional = true        \
    }

const struct sw_operation sw_token_operations[] = {
    {
        .name = "token list",
        .summary = N_("List the API tokens of other systems, newest first"),
        .example = "",
        .handler = token_list,
        SW_COLUMNS(token_columns),
    },
    {
        .name = "token create",
        .summary = N_("Create an API token for another system, and print it once"),
        .details = N_(
            "No wildcard covers exports, parameters or the county office's own "
            "lists and commands, such as replies and storms; name each of these. A token can never "
            "answer for a cadre, change parameters, read audit records or create tokens."),
        .args = SW_ARGS(NAME,
                        {"area", "AREA", N_("the full code or name of the area that it may access"),
                         .kind = "area", .is_required = true},
                        {"days", "N", N_("the number of days after which it expires"),
                         SW_ARG_NUMBER, .is_required = true},
                        {"allow", "OPERATION",
                         N_("an operation or a pattern such as \"silence *\"; by default "
                            "\"queries\", which allows reading only"),
                         .is_repeated = true},
                        SW_ARG_BY(false)),
        .example = "minzheng-2027 --area 610999101000 --days 365 --allow 'case list'",
        .kind = SW_OP_COMMAND,
        .handler = token_create,
        .render = print_token,
    },
    {
        .name = "token revoke",
        .summary = N_("Revoke an API token, at once and for good"),
        .args = SW_ARGS(NAME, SW_ARG_BY(false)),
        .example = "minzheng-2027",
        .kind = SW_OP_COMMAND,
        .handler = token_revoke,
    },
    {0},
};
