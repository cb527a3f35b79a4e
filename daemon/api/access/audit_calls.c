/* audit_calls.c - decides which audit record a finished call leaves: a refusal, a command, or a
 * read of personal details. A person's or token's read that must be on disk before its result is
 * recorded earlier, in call.c. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "base/os/clock.h"
#include "base/text/utf8.h"
#include "service/config/config.h"
#include <pwd.h>
#include <stdlib.h>
#include <syslog.h>
#include <unistd.h>

/* Rate limits for the audit records of refused requests. The records of unauthenticated callers
 * take at most about 0.5 MB of disk a day. */
enum { PER_ACCOUNT_HOUR = 60, PER_NETWORK_HOUR = 10, OF_STRANGERS_DAY = 1000 };
enum { REMARK_CHARACTERS = 40, LOGIN_NAME_MAX_BYTES = 32 };
/* The limits keep a record within the size of an event, whatever the arguments are. */
enum { ID_BYTES = 64, ID_LIST_BYTES = 1000 };

struct sw_str sw_audit_local_account(struct sw_call *call, uid_t uid, struct sw_str sudo_user)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-@";
    const struct passwd *user = getpwuid(uid);
    struct sw_str name = user != NULL ? sw_str(user->pw_name)
                                      : sw_arena_printf(&call->arena, "%lu", (unsigned long)uid);

    if (sudo_user.n == 0 || sudo_user.n > LOGIN_NAME_MAX_BYTES ||
        strspn(sudo_user.p, plain) != sudo_user.n || (uid != 0 && uid != geteuid()))
        return sw_call_subject(call, "unix", name);
    return sw_arena_printf(&call->arena, "unix/%s as %s", sudo_user.p, name.p);
}

bool sw_audit_may_record_refusal(struct sw_call *call)
{
    struct sw_limit network =
        sw_limit(call, PER_NETWORK_HOUR, SW_HOUR, "refusals of network %s", sw_limit_network(call));
    bool may;

    if (call->account.n > 0)
        may = sw_limit_take(call, sw_limit(call, PER_ACCOUNT_HOUR, SW_HOUR, "refusals of %.*s",
                                           SW_STR_ARG(call->account)));
    else
        may = sw_limit_take(call, network) &&
              sw_limit_take(call, sw_limit(call, OF_STRANGERS_DAY, SW_DAY, "refusals"));
    call->api->access.records_skipped += !may;
    return may;
}

struct sw_str sw_audit_object(struct sw_call *call)
{
    const struct sw_arg *arg;

    for (size_t i = 0; (arg = sw_operation_arg(call->op, i)) != NULL; i++) {
        struct sw_str kind = sw_str(arg->kind != NULL ? arg->kind : arg->name);
        struct sw_str id = arg->is_repeated ? SW_STR("") : sw_arg(call, arg->name);
        int64_t number;

        if (sw_str_is(kind, "case") && sw_str_int(id, &number))
            return sw_arena_printf(&call->arena, "case/%lld", (long long)number);
        if (id.n > 0 && (sw_str_is(kind, "household") || sw_str_is(kind, "person")))
            return sw_arena_printf(&call->arena, "%s/%s", kind.p, id.p);
    }
    return SW_STR("");
}

bool sw_call_is_download(const struct sw_call *call)
{
    return sw_call_is_export(call) || (call->output == SW_OUTPUT_CSV &&
                                       sw_str_starts(sw_str(call->op->audit), SW_STR("list/")));
}

/* Returns the subject of the record of a call that is about `object`, which may be empty. */
static struct sw_str subject_of(struct sw_call *call, struct sw_str object)
{
    const struct sw_operation *op = call->op;
    struct sw_str declared = sw_str(op->audit);

    if (sw_call_is_download(call))
        return sw_export_subject(call);
    if (object.n > 0)
        return object;
    if (sw_str_has(declared, "/"))
        return declared;
    return sw_arena_printf(&call->arena, "%s/%s", op->kind == SW_OP_COMMAND ? "command" : "list",
                           op->name);
}

struct sw_str sw_audit_list_name(struct sw_call *call)
{
    return subject_of(call, SW_STR(""));
}

static const char *kind_of(const struct sw_call *call)
{
    return call->op->kind == SW_OP_COMMAND && !sw_call_is_dry_run(call) ? "command" : "viewed";
}

/* Returns a local user's --by. It is a person's name, so it is left out while records wait in the
 * unencrypted file. */
static struct sw_str remark_of(struct sw_call *call)
{
    sw_time now;

    return call->caller == SW_CALLER_LOCAL && call->op->kind == SW_OP_COMMAND &&
                   sw_audit_queue_is_live(call->api, &now)
               ? sw_utf8_prefix(sw_json_text(&call->args, "by"), REMARK_CHARACTERS)
               : SW_STR("");
}

void sw_audit_use(struct sw_call *call, const char *operation, const char *kind,
                  struct sw_str subject)
{
    const struct sw_str remark = remark_of(call);

    if (sw_str_starts(subject, SW_STR("export/")) ||
        sw_limit_take(call,
                      sw_limit(call, 1, SW_HOUR, "use %s %s %.*s %.*s %.*s", kind, operation,
                               SW_STR_ARG(remark), SW_STR_ARG(call->account), SW_STR_ARG(subject))))
        sw_audit_note(call, kind, subject,
                      SW_OBJECT(call, {"operation", sw_str(operation)}, {"remark", remark}));
}

static void note_use(struct sw_call *call)
{
    sw_audit_use(call, call->op->name, kind_of(call), subject_of(call, sw_audit_object(call)));
}

static void note_refusal(struct sw_call *call)
{
    struct sw_str object = call->account.n > 0 ? sw_audit_object(call) : SW_STR("");

    call->api->access.refusals++;
    if (sw_audit_may_record_refusal(call))
        sw_audit_note(call, "refused", subject_of(call, object),
                      SW_OBJECT(call, {"operation", sw_str(call->op->name)},
                                {"status", sw_arena_printf(&call->arena, "%d", call->status)},
                                {"address", call->address}));
}

/* ---- commands ----------------------------------------------------------------------------- */

bool sw_call_is_audited_command(const struct sw_call *call)
{
    return call->op != NULL && call->op->kind == SW_OP_COMMAND && !sw_call_is_dry_run(call) &&
           (call->caller == SW_CALLER_LOCAL || call->op->permission != 0);
}

void sw_audit_about(struct sw_call *call, const char *kind, struct sw_str id)
{
    struct sw_json **end = &call->objects;

    while (*end != NULL && !sw_str_is((*end)->key, kind))
        end = &(*end)->next;
    if (*end == NULL)
        *end = SW_OBJECT(call, {kind, sw_arena_str(&call->arena, sw_utf8_cut(id, ID_LIST_BYTES))})
                   ->first;
}

/* Returns the kind of object that an argument identifies. Returns an empty text for a household or
 * person, whose id only the subject may hold, and for any other value, which may be a secret. */
static struct sw_str identified_kind(const struct sw_operation *op, const struct sw_arg *arg)
{
    struct sw_str kind = sw_str(arg->kind);

    if (sw_str_is(kind, "household") || sw_str_is(kind, "person") || strcmp(arg->name, "by") == 0)
        return SW_STR("");
    if (kind.n == 0 && arg->is_positional && arg->type == SW_ARG_NUMBER)
        return (struct sw_str){op->name, strcspn(op->name, " ")};
    return kind;
}

/* Returns an argument's values, separated by commas. */
static struct sw_str ids_of(struct sw_call *call, const struct sw_arg *arg)
{
    struct sw_buf ids = {0};

    if (!arg->is_repeated)
        return sw_arg(call, arg->name);
    for (const struct sw_json *v = sw_arg_values(call, arg->name); v != NULL; v = v->next)
        sw_buf_printf(&ids, "%s%.*s", ids.n > 0 ? "," : "", SW_STR_ARG(v->text));
    return sw_buf_move(&ids, &call->arena);
}

static struct sw_str subject_from(struct sw_call *call, struct sw_str kind, struct sw_str id)
{
    return sw_arena_printf(&call->arena, "%.*s/%.*s", SW_STR_ARG(kind),
                           SW_STR_ARG(sw_utf8_cut(id, ID_BYTES)));
}

/* Adds the ids among a command's arguments to call->objects, and returns its main object. That is
 * the first that there is of: a case, household or person; a positional id; what the handler has
 * named; any other id; the subject of its event. */
static struct sw_str collect_objects(struct sw_call *call)
{
    struct sw_str object = sw_audit_object(call);
    const struct sw_arg *arg;

    for (size_t i = 0; (arg = sw_operation_arg(call->op, i)) != NULL; i++) {
        struct sw_str kind = identified_kind(call->op, arg);
        struct sw_str ids = kind.n > 0 ? ids_of(call, arg) : kind;

        sw_audit_about(call, arg->name, ids);
        if (object.n == 0 && ids.n > 0 && arg->is_positional)
            object = subject_from(call, kind, ids);
    }
    if (object.n == 0 && call->objects != NULL)
        return subject_from(call, call->objects->key, call->objects->text);
    return object.n > 0 ? object : call->event_subject;
}

static void note_command(struct sw_call *call)
{
    /* The ids of a failed command may be anything that was typed, such as a name. */
    const bool has_failed = call->status != SW_STATUS_OK;
    struct sw_str object = has_failed ? sw_audit_object(call) : collect_objects(call);
    struct sw_json *data;

    sw_audit_about(call, "remark", remark_of(call));
    if (has_failed)
        sw_audit_about(call, "status", sw_arena_printf(&call->arena, "%d", call->status));
    data = SW_OBJECT(call, {"operation", sw_str(call->op->name)});
    data->first->next = call->objects;
    if (call->op->state_of != NULL)
        sw_audit_values_add(call, data,
                            (struct sw_field_change){SW_STR("state"), SW_STR("状态"),
                                                     call->old_state,
                                                     .after = call->op->state_of(call)});
    sw_audit_note(call, "command", subject_of(call, object), data);
}

/* ---- finished calls ----------------------------------------------------------------------- */

/* Returns whether a call was refused for lack of a permission or a valid credential. That includes
 * "not found" for an identified caller, because requests for another area's objects get that
 * status. A browser that is merely not logged in yet is not counted. */
static bool is_refusal(const struct sw_call *call)
{
    if (call->caller == SW_CALLER_LOCAL)
        return call->status == SW_STATUS_FORBIDDEN;
    return call->status == SW_STATUS_FORBIDDEN ||
           (call->status == SW_STATUS_NOT_FOUND && call->account.n > 0) ||
           (call->status == SW_STATUS_UNAUTHORIZED &&
            (call->caller == SW_CALLER_TOKEN || call->account.n > 0));
}

static void note_listed(struct sw_call *call)
{
    struct sw_buf lines = {0};

    sw_audit_put_listed(call, &lines);
    if (lines.n > 0)
        sw_audit_queue_add(call->api, sw_buf_view(&lines));
    sw_buf_free(&lines);
}

void sw_audit_finished(struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    bool is_local = call->caller == SW_CALLER_LOCAL;

    if (call->api == NULL || op == NULL || call->api->calls->is_stopping)
        return;
    note_listed(call);
    if (is_refusal(call))
        note_refusal(call);
    /* A command that has failed may still have stored some of its events. */
    else if (call->status != SW_STATUS_OK && call->event_subject.n > 0 &&
             sw_call_is_audited_command(call))
        note_command(call);
    if (call->status != SW_STATUS_OK || call->is_audited)
        return;
    if (sw_call_is_dry_run(call))
        note_use(call);
    else if (sw_call_is_audited_command(call))
        note_command(call);
    else if (is_local && (op->audit != NULL || op->place != SW_RUNS_IN_DAEMON))
        note_use(call);
}

/* ---- in the command-line tool ------------------------------------------------------------- */

/* Leaves the record of a CLI call in the file beside the database or, failing that, in the system
 * log. It names no household or person, because only the daemon can hide their ids. */
static void record_without_daemon(struct sw_call *call, struct sw_str object)
{
    struct sw_str account = sw_audit_local_account(call, getuid(), sw_str(getenv("SUDO_USER")));
    struct sw_buf line = {0};

    if (!sw_str_starts(object, SW_STR("case/")))
        object = SW_STR("");
    sw_audit_line_put(&line, kind_of(call), subject_of(call, object),
                      SW_OBJECT(call, {"by", account}, {"operation", sw_str(call->op->name)}),
                      sw_realtime());
    if (!sw_audit_file_append(call->config, sw_buf_view(&line)))
        syslog(LOG_AUTHPRIV | LOG_NOTICE, "audit: %s", line.p);
    sw_buf_free(&line);
}

void sw_audit_from_cli(struct sw_call *call)
{
    struct sw_str object = sw_audit_object(call);
    struct sw_diag diag = {0};
    struct sw_json *result;
    struct sw_err err;

    if (!call->has_console || call->is_audited)
        return;
    call->is_audited = true;
    /* Load the configuration without reporting errors, because some commands need none. */
    if (call->config == NULL)
        call->config = sw_config_load(call->config_path, &diag);
    sw_diag_free(&diag);
    if (call->config != NULL &&
        sw_call_daemon(call, "audit record",
                       SW_OBJECT(call, {"operation", sw_str(call->op->name)},
                                 {"kind", sw_str(kind_of(call))},
                                 {"subject", subject_of(call, object)},
                                 {"by", sw_json_text(&call->args, "by")}),
                       &result, &err) != SW_STATUS_OK)
        record_without_daemon(call, object);
}

void sw_audit_reveal(struct sw_call *call)
{
    if (call->api == NULL)
        sw_audit_from_cli(call);
    else if (!call->is_audited && call->op != NULL && call->op->kind != SW_OP_COMMAND &&
             !call->api->calls->is_stopping) {
        note_use(call);
        call->is_audited = true;
    }
}
