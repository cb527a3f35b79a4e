/* call.c - the life cycle of a call: its environment, where it runs, and its result. */
#include "api/access/audit.h"
#include "api/access/totp.h"
#include "api/api_internal.h"
#include "api/output/progress_bar.h"
#include "api/output/result_table.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/review.h"
#include "service/config/config.h"
#include "service/loop/reload/rulecheck.h"
#include "service/store/query.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

struct sw_call *sw_call_new(const struct sw_operation *op, struct sw_api *api,
                            const char *config_path)
{
    struct sw_call *call = sw_calloc(1, sizeof(*call));

    call->op = op;
    call->api = api;
    call->config_path = api != NULL ? api->config->path : config_path;
    call->args.kind = SW_JOBJECT;
    call->w.out = &call->out;
    call->rows.out = &call->row_text;
    sw_jw_object(&call->w);
    sw_jw_array(&call->rows);
    return call;
}

void sw_call_set_viewer(struct sw_call *call, const struct sw_viewer *viewer)
{
    struct sw_viewer *copy = SW_ARENA_NEW(&call->arena, struct sw_viewer);
    struct sw_str *const text[] = {&copy->id, &copy->name, &copy->phone, &copy->role};

    *copy = *viewer;
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        *text[i] = sw_arena_str(&call->arena, *text[i]);
    call->viewer = copy;
}

static void close_text(struct sw_call *call)
{
    if (call->text != NULL)
        fclose(call->text);
    call->text = NULL;
}

void sw_call_free(struct sw_call *call)
{
    sw_call_release_key(call);
    close_text(call);
    sw_result_close(&call->result);
    sw_buf_free(&call->paging.cursor);
    sw_spool_free(call->batches);
    sw_spool_free(call->body);
    free(call->captured);
    free(call->listed.at);
    if (call->engine != NULL)
        sw_engine_free(call->engine);
    /* In the daemon all calls share one database connection, which must stay open. */
    if (call->api == NULL)
        sw_query_close(call->query);
    sw_directory_free(call->directory);
    sw_ruleset_free(call->rules);
    sw_config_free(call->config);
    sw_buf_free(&call->out);
    sw_buf_free(&call->row_text);
    sw_buf_free(&call->detail);
    sw_buf_free(&call->notes);
    sw_arena_free(&call->arena);
    free(call);
}

/* ---- the environment ---------------------------------------------------------------------- */

void sw_call_hand_over(struct sw_call *from, struct sw_call *to, bool keeps_database)
{
    to->config = from->config;
    to->rules = from->rules;
    to->has_compiled_rules = from->has_compiled_rules;
    to->is_audited = from->is_audited;
    from->config = NULL;
    from->rules = NULL;
    if (!keeps_database || from->query == NULL)
        return;
    to->query = from->query;
    to->directory = from->directory;
    to->last_identity = from->last_identity;
    from->query = NULL;
    from->directory = NULL;
}

const struct sw_config *sw_call_config(struct sw_call *call)
{
    struct sw_diag diag = {0};

    if (call->api != NULL)
        return call->api->config;
    if (call->config == NULL)
        call->config = sw_config_load(call->config_path, &diag);
    /* Print diagnostics only if loading failed. Mere warnings are left to `shouwang config
     * check`. */
    if (call->config == NULL && call->has_console)
        sw_diag_print(&diag, stderr);
    else if (call->config == NULL)
        sw_diag_format(&diag, &call->detail);
    sw_diag_free(&diag);
    return call->config;
}

const struct sw_ruleset *sw_call_rules(struct sw_call *call)
{
    struct sw_diag diag = {0};

    if (call->api != NULL)
        return sw_engine_rules(sw_call_engine(call));
    if (!call->has_compiled_rules && sw_call_config(call) != NULL)
        call->rules = sw_rules_compile(call->config->rules, &diag);
    call->has_compiled_rules = true;
    sw_diag_free(&diag);
    return call->rules;
}

const struct sw_ruleset *sw_call_valid_rules(struct sw_call *call)
{
    const struct sw_ruleset *rules = sw_call_rules(call);

    if (rules == NULL && call->config != NULL)
        sw_call_fail(call, SW_STATUS_FAILED,
                     _("%s: these rules cannot be used; `shouwang rules check` says why"),
                     call->config->rules);
    return rules;
}

static struct sw_query *open_database(const struct sw_config *config, struct sw_err *err)
{
    struct sw_query *query;

    if (sw_query_open(&query, config->database, err) != SW_OK)
        return NULL;
    sw_query_key_file(query, config->key_file);
    return query;
}

struct sw_query *sw_api_database(struct sw_api *api, struct sw_err *err)
{
    struct sw_calls *calls = api->calls;

    /* Limit each query to one second, so that a slow disk cannot block the event loop. */
    if (calls->query == NULL && (calls->query = open_database(api->config, err)) != NULL)
        sw_query_limit(calls->query, SW_SECOND);
    return calls->query;
}

struct sw_query *sw_call_database(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    struct sw_err err;

    if (call->api != NULL && call->api->calls->is_stopping) {
        sw_call_fail(call, SW_STATUS_UNAVAILABLE, _("the daemon is stopping"));
        return NULL;
    }
    if (call->api == NULL && (config == NULL || call->query != NULL))
        return call->query;
    call->query =
        call->api != NULL ? sw_api_database(call->api, &err) : open_database(config, &err);
    if (call->query == NULL)
        sw_call_error(call, &err);
    return call->query;
}

const struct sw_engine *sw_call_engine(struct sw_call *call)
{
    struct sw_err err;
    int64_t position;

    if (call->api != NULL)
        return sw_service_engine(call->api->service);
    if (call->engine == NULL && sw_call_database(call) != NULL &&
        sw_query_engine(call->query, call->config->snapshot, &call->engine, &position, &err) !=
            SW_OK) {
        sw_call_error(call, &err);
        call->engine = NULL;
    }
    return call->engine;
}

const struct sw_registry *sw_call_registry(struct sw_call *call)
{
    return sw_engine_registry(sw_call_engine(call));
}

const struct sw_schema *sw_call_schema(struct sw_call *call)
{
    return sw_ruleset_schema(sw_call_rules(call));
}

sw_time sw_call_time(const struct sw_call *call)
{
    return sw_realtime() - (call->api == NULL ? 0 : sw_service_leap(call->api->service));
}

struct sw_str sw_call_local_date(struct sw_call *call, sw_time at)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_engine_rules(sw_call_engine(call)))->zone;
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(zone, at), text);
    return sw_arena_printf(&call->arena, "%.10s", text);
}

const struct sw_viewer *sw_call_viewer(struct sw_call *call)
{
    if (call->viewer == NULL) {
        struct sw_viewer *viewer = SW_ARENA_NEW(&call->arena, struct sw_viewer);

        sw_viewer_administrator(sw_call_engine(call),
                                call->api != NULL ? sw_service_now(call->api->service)
                                                  : (sw_time)time(NULL) * SW_SECOND,
                                viewer);
        call->viewer = viewer;
    }
    return call->viewer;
}

struct sw_str sw_call_author(struct sw_call *call)
{
    if (call->caller == SW_CALLER_LOCAL)
        return SW_STR("operator");
    if (call->viewer == NULL || call->viewer->id.n == 0)
        return SW_STR("anonymous");
    return sw_call_subject(call, "account", call->viewer->id);
}

const struct sw_json *sw_call_parse(struct sw_call *call, struct sw_str text)
{
    struct sw_json *root;

    return sw_json_parse(&call->arena, sw_arena_str(&call->arena, text), &root, NULL) == SW_OK
               ? root
               : NULL;
}

struct sw_str sw_call_label(struct sw_call *call, const struct sw_result_type *type,
                            struct sw_str name)
{
    return sw_result_label(&(struct sw_result){.rules = sw_call_rules(call)}, type, name);
}

struct sw_str sw_call_subject(struct sw_call *call, const char *kind, struct sw_str id)
{
    return sw_arena_printf(&call->arena, "%s/%s", kind, sw_arena_str(&call->arena, id).p);
}

bool sw_call_may(struct sw_call *call, unsigned int permissions, const char *kind, struct sw_str id)
{
    struct sw_str subject = sw_call_subject(call, kind, id);

    return call->caller == SW_CALLER_LOCAL ||
           (sw_viewer_permissions(sw_call_engine(call), call->viewer, subject) & permissions) != 0;
}

/* ---- the result --------------------------------------------------------------------------- */

enum sw_status sw_call_fail(struct sw_call *call, enum sw_status status, const char *fmt, ...)
{
    va_list ap;

    if (call->has_console)
        sw_buf_cstr(&call->detail, "shouwang: ");
    va_start(ap, fmt);
    sw_buf_vprintf(&call->detail, fmt, ap);
    va_end(ap);
    if (call->has_console) {
        sw_progress_bar_hide();
        sw_log_text(SW_LOG_ERROR, sw_buf_view(&call->detail));
        sw_buf_clear(&call->detail);
    } else {
        sw_buf_char(&call->detail, '\n');
    }
    return status;
}

enum sw_status sw_call_error(struct sw_call *call, const struct sw_err *err)
{
    enum sw_status status = SW_STATUS_FAILED;

    if (err->code == SW_EINVALID)
        status = SW_STATUS_INVALID;
    else if (err->code == SW_ENOTFOUND)
        status = SW_STATUS_NOT_FOUND;
    else if (err->code == SW_EFULL || err->code == SW_EBUSY)
        status = SW_STATUS_UNAVAILABLE;
    return sw_call_fail(call, status, "%s", err->text);
}

enum sw_status sw_call_forbid(struct sw_call *call)
{
    sw_call_fail(call, SW_STATUS_FORBIDDEN, _("you have no permission for \"%s\""), call->op->name);
    if (call->caller == SW_CALLER_TOKEN && sw_call_is_export(call))
        sw_call_fail(call, SW_STATUS_FORBIDDEN,
                     _("this is an export, for which the token must name the operation"));
    return SW_STATUS_FORBIDDEN;
}

void sw_call_note(struct sw_call *call, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&call->notes, fmt, ap);
    va_end(ap);
    sw_buf_char(&call->notes, '\n');
}

static void put_result(struct sw_call *call)
{
    if (call->op->kind == SW_OP_COMMAND)
        sw_jw_member_bool(&call->w, "is_done", !call->is_unfinished);
    if (call->op->kind == SW_OP_COMMAND && call->review != 0)
        sw_jw_member_int(&call->w, "review", call->review);
    if ((call->api != NULL || call->is_in_child) && call->exit_code != 0)
        sw_jw_member_int(&call->w, "exit_code", call->exit_code);
    if (call->captured_size > 0)
        sw_jw_member(&call->w, "text", (struct sw_str){call->captured, call->captured_size});
    if (call->op->kind != SW_OP_LIST)
        return;
    sw_jw_end(&call->rows);
    sw_jw_key(&call->w, "items");
    sw_jw_raw(&call->w, sw_buf_view(&call->row_text));
    sw_buf_free(&call->row_text);
    if (call->paging.has_more)
        sw_jw_member(&call->w, "next_cursor", sw_buf_view(&call->paging.cursor));
}

void sw_call_seal(struct sw_call *call, enum sw_status status)
{
    struct sw_str rest = sw_str_trim(sw_buf_view(&call->notes));
    struct sw_str line;

    call->status = status;
    close_text(call);
    /* Log the details of an internal error instead of sending them to a remote caller, because they
     * can quote paths and lines of the configuration. */
    if (status == SW_STATUS_FAILED && call->caller != SW_CALLER_LOCAL) {
        sw_log_text(SW_LOG_ERROR, sw_str_trim(sw_buf_view(&call->detail)));
        sw_buf_clear(&call->detail);
        sw_call_fail(call, status, _("the query failed; the reason is in the service's log"));
    }
    if (status == SW_STATUS_OK)
        put_result(call);
    else
        sw_call_put_problem(call);
    if (call->faults.first != NULL) {
        sw_jw_key(&call->w, "faults");
        sw_jw_value(&call->w, &call->faults);
    }
    if (rest.n > 0 && status == SW_STATUS_OK) {
        sw_jw_list(&call->w, "notes");
        while (sw_str_split(&rest, '\n', &line))
            sw_jw_str(&call->w, line);
        sw_jw_end(&call->w);
    }
    sw_jw_end(&call->w);
    sw_call_trace(call);
}

void sw_call_respond(struct sw_call *call)
{
    enum sw_language before = sw_language_use(call->language);

    if (call->has_console)
        sw_progress_bar_hide();
    if (call->client != NULL)
        call->respond(call->client, call);
    call->client = NULL;
    sw_language_use(before);
}

/* Checks whether a finished call's result has yet to be converted by a child process. */
static bool needs_formatting(const struct sw_call *call)
{
    return call->status == SW_STATUS_OK && call->api != NULL && call->client != NULL &&
           call->body == NULL && !call->client_formats &&
           (call->is_workbook || sw_call_is_spreadsheet(call));
}

/* Reports that the command has left a proposal, or clears call->review if it has not. */
static void note_waiting_proposal(struct sw_call *call)
{
    const struct sw_review_item *item = sw_review_find(sw_call_engine(call), call->review);
    enum sw_language before;

    if (item == NULL || item->state != SW_REVIEW_WAITING ||
        (sw_review_kind_of(item)->approve == NULL && item->approver.cadre == SW_NONE)) {
        call->review = 0;
        return;
    }
    before = sw_language_use(call->language);
    sw_call_note(call,
                 _("Saved as review item %u. What it lists takes effect only when another officer "
                   "has approved it."),
                 item->number);
    sw_language_use(before);
}

void sw_call_finish(struct sw_call *call, enum sw_status status)
{
    sw_result_close(&call->result);
    if (call->has_store_failed) {
        enum sw_language before = sw_language_use(call->language);

        sw_buf_clear(&call->detail);
        status = sw_call_fail_unavailable(call);
        sw_language_use(before);
    }
    if (call->submission != NULL && status == SW_STATUS_OK) {
        sw_submission_start(call->submission);
        return;
    }
    if (call->review != 0 && status == SW_STATUS_OK)
        note_waiting_proposal(call);
    /* Build the call's final JSON, unless the query ran in a child process that has already built
     * it. That JSON is still replaced if the call has failed since, for example because its audit
     * record could not be stored. */
    if (call->status == SW_STATUS_PENDING || call->status == SW_STATUS_STILL_RUNNING ||
        (call->status == SW_STATUS_OK && status != SW_STATUS_OK))
        sw_call_seal(call, status);
    /* An export is audited whatever it contains, so its child may fill in the names. */
    if (!needs_formatting(call) || !sw_call_is_export(call))
        sw_call_reveal_result(call);
    sw_audit_finished(call);
    if (needs_formatting(call) && sw_child_format(call))
        return;
    sw_call_respond(call);
    sw_call_free(call);
}

/* ---- running ------------------------------------------------------------------------------ */

static enum sw_status run_handler(struct sw_call *call)
{
    if (sw_call_is_dry_run(call)) {
        call->is_unfinished = true;
        sw_call_note(call, _("dry run: nothing was changed"));
    }
    if (call->local_part != NULL)
        return call->local_part(call);
    return sw_call_is_dry_run(call) ? call->op->dry_run(call) : call->op->handler(call);
}

enum sw_status sw_call_handle(struct sw_call *call)
{
    bool streams = call->has_console && call->output == SW_OUTPUT_TABLE;
    struct sw_text_measure before;
    enum sw_status status;

    if (call->continuation != NULL)
        return call->continuation(call);
    if (call->op->place == SW_RUNS_ON_ENGINE && sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    call->text = streams ? sw_call_open_console(call)
                         : open_memstream(&call->captured, &call->captured_size);
    SW_ASSERT(call->text != NULL);
    before = sw_text_measure_use((struct sw_text_measure){sw_call_revealed_width, call});
    status = run_handler(call);
    sw_text_measure_use(before);
    return status;
}

/* Queues the audit record that a query's operation declares. `object` is the case, area or other
 * object for which the caller's permission was checked. */
static void audit(struct sw_call *call, struct sw_str object)
{
    struct sw_str subject = sw_str(call->op->audit);

    if (sw_call_is_download(call))
        sw_audit_add(call, "viewed", sw_export_subject(call),
                     SW_OBJECT(call, {"area", sw_json_text(&call->args, "area")},
                               {"address", call->address}));
    else if (strchr(subject.p, '/') != NULL)
        sw_audit_view(call, subject);
    else
        sw_audit_view(call, object.n > 0 ? object : subject);
}

/* Queues the audit record for a query by an API token, once an hour for each operation or case. */
static void audit_token(struct sw_call *call, struct sw_str object)
{
    if (sw_str_starts(object, SW_STR("case/")))
        sw_audit_view(call, object);
    else
        sw_audit_view(call, sw_arena_printf(&call->arena, "list/%s", call->op->name));
}

static bool is_permitted(const struct sw_call *call, unsigned int held)
{
    return (held & call->op->permission) != 0 && (held & sw_call_permission(call)) != 0;
}

/* Checks the permission of a person or token, and queues the audit record if there is one. An
 * object outside the caller's area is reported as not found, so that its existence is not revealed.
 */
static enum sw_status authorize(struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    struct sw_str subject = SW_STR("");
    const struct sw_arg *arg;

    if (call->caller == SW_CALLER_LOCAL)
        return SW_STATUS_OK;
    for (size_t i = 0; op->scope != NULL && (arg = sw_operation_arg(op, i)) != NULL; i++) {
        struct sw_str id = strcmp(arg->name, op->scope) == 0 ? sw_arg(call, arg->name) : SW_STR("");

        if (id.n > 0)
            subject = sw_call_subject(call, arg->kind, id);
    }
    if ((op->filters_by_area && subject.n == 0) ||
        is_permitted(call, sw_viewer_permissions(sw_call_engine(call), call->viewer, subject))) {
        if (op->audit != NULL)
            audit(call, subject);
        else if (call->caller == SW_CALLER_TOKEN && !sw_call_is_audited_command(call))
            audit_token(call, subject);
        return SW_STATUS_OK;
    }
    if (subject.n > 0)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%s does not exist in your area"),
                            subject.p);
    return sw_call_refuse(call, "county_only", _("this needs a permission for the whole county"));
}

/* Returns whether the configuration requires a code from an authenticator app for this call. */
static bool requires_totp(struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    unsigned int used = op->permission & SW_PERMISSION_EXPORT;

    if (sw_call_is_export(call))
        used |= SW_PERMISSION_EXPORT;
    if (op->kind == SW_OP_COMMAND)
        used |= op->permission & SW_PERMISSION_TUNE;
    return call->caller == SW_CALLER_PERSON && (call->api->config->pages.totp & used) != 0 &&
           !sw_is_first_administrator(sw_call_engine(call), call->account);
}

static bool runs_on_loop(const struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    bool is_short = call->output != SW_OUTPUT_CSV && call->paging.limit <= QUICK_ROWS_MAX;

    return op->place == SW_RUNS_IN_DAEMON || (op->is_quick && (op->kind != SW_OP_LIST || is_short));
}

static enum sw_status run_in_daemon(struct sw_call *call)
{
    enum sw_status status;

    if (call->api->calls->is_stopping)
        return sw_call_fail(call, SW_STATUS_UNAVAILABLE, _("the daemon is stopping"));
    if (call->caller != SW_CALLER_LOCAL && !is_permitted(call, call->viewer->permissions))
        return sw_call_forbid(call);
    if (call->caller != SW_CALLER_PERSON && call->op->needs_person)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("only a person who is logged in to the workbench may do this"));
    if (call->caller == SW_CALLER_PERSON && sw_call_needs_fresh_login(call) &&
        !call->has_fresh_login)
        return sw_call_refuse(call, "fresh_login_required",
                              _("verify your phone again to do this"));
    status = requires_totp(call) ? sw_totp_require(call) : SW_STATUS_OK;
    if (status == SW_STATUS_OK)
        status = sw_call_check_args(call);
    if (status == SW_STATUS_OK)
        status = authorize(call);
    if (status == SW_STATUS_OK)
        status = sw_call_claim_key(call);
    if (status != SW_STATUS_OK)
        return status;
    if (call->op->state_of != NULL)
        call->old_state = sw_arena_str(&call->arena, call->op->state_of(call));
    return runs_on_loop(call) ? sw_call_handle(call) : sw_child_start(call);
}

enum sw_status sw_call_forward(struct sw_call *call)
{
    struct sw_json *result;
    struct sw_err err;
    enum sw_status status = sw_call_daemon(call, call->op->name, &call->args, &result, &err);

    if (result == NULL)
        return sw_call_fail(call, status, _("the daemon does not answer: %s"), err.text);
    sw_buf_clear(&call->out);
    sw_jw_value(&(struct sw_jw){.out = &call->out}, result);
    call->exit_code = (int)sw_json_int(result, "exit_code");
    call->is_audited = true;
    call->is_revealed = true;
    return call->status = status;
}

/* Runs a call in the CLI process and writes its audit record, since the daemon never sees the
 * call. */
static enum sw_status handle_in_cli(struct sw_call *call)
{
    sw_audit_from_cli(call);
    sw_batches_begin(call);
    return sw_call_handle(call);
}

bool sw_call_needs_daemon_for_key(struct sw_call *call)
{
    struct sw_diag diag = {0};

    /* Load the configuration without reporting errors, because some queries need none. */
    if (call->config == NULL)
        call->config = sw_config_load(call->config_path, &diag);
    sw_diag_free(&diag);
    return call->config != NULL && access(call->config->key_file, R_OK) != 0 &&
           sw_daemon_is_up(call->config, NULL);
}

static enum sw_status run_outside_daemon(struct sw_call *call)
{
    enum sw_operation_place place = call->op->place;
    enum sw_status status = sw_call_check_args(call);

    if (status != SW_STATUS_OK)
        return status;
    if (place == SW_RUNS_LOCALLY && call->op->kind != SW_OP_COMMAND && call->op->audit == NULL)
        return sw_call_handle(call);
    if (place == SW_RUNS_ON_DATABASE && call->local_part == NULL &&
        sw_call_needs_daemon_for_key(call))
        return sw_call_forward(call);
    if (place == SW_RUNS_ON_DATABASE || place == SW_RUNS_LOCALLY)
        return handle_in_cli(call);
    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    if (place == SW_RUNS_ON_ENGINE && !sw_daemon_is_up(call->config, NULL))
        return handle_in_cli(call);
    return call->local_part != NULL ? sw_call_handle(call) : sw_call_forward(call);
}

void sw_call_run(struct sw_call *call)
{
    enum sw_language before = sw_language_use(call->language);
    enum sw_status status = call->api != NULL ? run_in_daemon(call) : run_outside_daemon(call);

    sw_language_use(before);
    if (status != SW_STATUS_PENDING)
        sw_call_finish(call, status);
}
