/* token.c - API tokens for other systems and wall screens. daemon/doc/reference/http-api.md
 * describes their use.
 *
 * A token reads "swt_NAME_SECRET". It is stored as an audit record of kind "token" with its area,
 * operations, last day and a keyed hash. The hash covers the secret and all these limits, so a
 * record that was published as an event by somebody without the county's key admits no request.
 *
 * A revocation is a record of kind "token_revoked" with the same subject. It applies whichever of
 * the two records is newer, so a name is used only once, and publishing the original record again
 * changes nothing. Neither retention nor erasure deletes records of these kinds. */
#include "api/access/token.h"
#include "api/access/audit.h"
#include "api/api.h"
#include "base/crypto/crypt.h"
#include "base/text/scan.h"
#include <fnmatch.h>

enum { REQUESTS_PER_MINUTE = 600 };

/* ---- which operations a token may call ---------------------------------------------------- */

enum sw_token_access sw_token_access(const struct sw_operation *op)
{
    /* The permissions whose operations count as sensitive for an API token. SW_PERMISSION_RESOLVE
     * is among them because the lists of problems to resolve hold phone numbers, free text and
     * parts of identity numbers. */
    const unsigned int sensitive =
        SW_PERMISSION_EXPORT | SW_PERMISSION_TUNE | SW_PERMISSION_RESOLVE;

    if (op->permission == 0 || op->refuses_tokens || op->needs_person ||
        (op->kind == SW_OP_COMMAND && (op->permission & SW_PERMISSION_TUNE) != 0))
        return SW_TOKEN_NEVER;
    if ((op->permission & sensitive) != 0 || op->needs_fresh_login)
        return SW_TOKEN_IF_NAMED;
    return SW_TOKEN_IF_MATCHED;
}

bool sw_token_pattern_allows(const char *pattern, const struct sw_operation *op)
{
    if (sw_token_access(op) != SW_TOKEN_IF_MATCHED)
        return sw_token_access(op) == SW_TOKEN_IF_NAMED && strcmp(pattern, op->name) == 0;
    return fnmatch(pattern, op->name, 0) == 0 ||
           (strcmp(pattern, SW_TOKEN_QUERIES) == 0 && op->kind != SW_OP_COMMAND);
}

/* Checks whether an operation shows inputs as they were sent, so that any part may be free text. */
static bool shows_raw_input(const struct sw_operation *op)
{
    return op->kind != SW_OP_COMMAND && op->needs_fresh_login &&
           op->permission == SW_PERMISSION_RESOLVE;
}

/* Returns true if one of the token's comma-separated `patterns` allows the call's operation.
 * `schema openapi`, the description of the API, is always allowed. */
static bool allows_call(struct sw_call *call, struct sw_str patterns)
{
    bool is_allowed = strcmp(call->op->name, "schema openapi") == 0;
    struct sw_str pattern;

    while (!is_allowed && sw_str_split(&patterns, ',', &pattern))
        is_allowed = sw_token_pattern_allows(sw_arena_str(&call->arena, pattern).p, call->op) &&
                     (!sw_call_needs_fresh_login(call) || sw_str_is(pattern, call->op->name));
    return is_allowed;
}

/* ---- stored tokens ------------------------------------------------------------------------ */

sw_day sw_token_today(struct sw_call *call)
{
    return sw_zone_day(sw_call_schema(call)->zone, sw_call_viewer(call)->now);
}

struct sw_str sw_token_hash(struct sw_call *call, const struct sw_api_token *t,
                            struct sw_str secret)
{
    return sw_call_sign(call, "token %zu:%.*s %zu:%.*s %zu:%.*s %zu:%.*s %.*s", t->name.n,
                        SW_STR_ARG(t->name), t->area.n, SW_STR_ARG(t->area), t->allow.n,
                        SW_STR_ARG(t->allow), t->last_day.n, SW_STR_ARG(t->last_day),
                        SW_STR_ARG(secret));
}

struct sw_api_token sw_token_find(struct sw_call *call, struct sw_str name)
{
    const struct sw_audit_row *record =
        sw_audit_find(call, "token", sw_call_subject(call, "token", name), 0, 1);
    bool is_revoked =
        sw_audit_find(call, "token_revoked", sw_call_subject(call, "token", name), 0, 1)->seq != 0;
    const struct sw_json *data = sw_call_parse(call, record->data);
    struct sw_api_token t = {.name = name, .record = record, .data = data};
    sw_day last_day;

    if (record->seq == 0 || call->has_store_failed)
        return t;
    t.area = sw_json_text(data, "area");
    t.allow = sw_json_text(data, "allow");
    t.last_day = sw_json_text(data, "last_day");
    t.hash = sw_json_text(data, "hash");
    t.state = t.last_day.n == 0 ||
                      (sw_date_parse(t.last_day, &last_day) && sw_token_today(call) <= last_day)
                  ? "valid"
                  : "expired";
    if (is_revoked)
        t.state = "revoked";
    return t;
}

/* ---- authentication ----------------------------------------------------------------------- */

/* Makes the calling token the call's viewer, which determines what the call may see and do. It gets
 * the permission that this operation needs, and only in the token's area. A token for part of the
 * county can get no permissions other than to use the workbench, manage and export. Returns false
 * if the area does not exist. */
static bool set_viewer(struct sw_call *call, struct sw_str area)
{
    struct sw_viewer viewer;

    if (!sw_viewer_screen(sw_call_engine(call), area, sw_call_viewer(call)->now, &viewer))
        return false;
    viewer.permissions = SW_PERMISSION_WORKBENCH | call->op->permission | sw_call_permission(call);
    if (sw_viewer_permissions(sw_call_engine(call), &viewer, SW_STR("")) == 0)
        viewer.permissions &= SW_PERMISSION_WORKBENCH | SW_PERMISSION_MANAGE | SW_PERMISSION_EXPORT;
    viewer.place[0].permissions = viewer.permissions;
    viewer.id = viewer.name = call->account;
    viewer.number = SW_NONE;
    sw_call_set_viewer(call, &viewer);
    return true;
}

enum sw_status sw_token_authenticate(struct sw_call *call, struct sw_str text,
                                     struct sw_token_grant *grant)
{
    struct sw_str secret = sw_str_sub(text, strlen(SW_TOKEN_PREFIX), text.n);
    struct sw_api_token t = {.state = NULL};
    struct sw_str name;

    call->caller = SW_CALLER_TOKEN;
    if (call->api->calls->is_stopping)
        return sw_call_fail_unavailable(call);
    if (sw_str_starts(text, SW_STR(SW_TOKEN_PREFIX)) && sw_str_split(&secret, '_', &name))
        t = sw_token_find(call, name);
    if (t.state == NULL || !sw_is_same_secret(t.hash, sw_token_hash(call, &t, secret)))
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED,
                            _("a valid API token is required: Authorization: Bearer TOKEN"));
    call->account = sw_call_subject(call, "token", t.name);
    if (strcmp(t.state, "valid") != 0)
        return sw_call_refuse(call, "token_ended", _("this token is expired or revoked"));
    /* After a restore, refuse all tokens until messages are released. The operator
     * first has to repeat the revocations that the backup lacks. */
    if (sw_engine_restored(sw_call_engine(call)).holds)
        return sw_call_refuse(call, "restored",
                              _("a backup was restored; tokens work again after `shouwang message "
                                "release`"));
    if (sw_call_rate_limit(call, sw_call_subject(call, "token", t.name), REQUESTS_PER_MINUTE,
                           call->op->kind == SW_OP_COMMAND) != SW_STATUS_OK)
        return SW_STATUS_TOO_MANY_REQUESTS;
    *grant = (struct sw_token_grant){t.area, t.allow};
    return SW_STATUS_OK;
}

enum sw_status sw_token_authorize(struct sw_call *call, struct sw_token_grant grant)
{
    call->has_free_text = sw_str_lists(grant.allow, ',', SW_STR(SW_TOKEN_FREE_TEXT));
    if (!allows_call(call, grant.allow) || !set_viewer(call, grant.area))
        return sw_call_forbid(call);
    if (shows_raw_input(call->op) && !call->has_free_text)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this shows free text, for which the token needs --allow free-text"));
    return SW_STATUS_OK;
}
