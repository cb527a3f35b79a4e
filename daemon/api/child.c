/* child.c - runs slow queries in a child process, so that they never hold up the daemon's loop.
 *
 * A forked child has a copy of the current engine. It must not use SQLite, whose locks belong to
 * the parent's writer thread, so for a query on the database the child executes `shouwangd
 * --worker`. Either way it writes a three-digit status and the result's JSON to a pipe. Before
 * that, it may write one dot for each percent of its progress, and the child of an export
 * its audit records, each a line of JSON.
 *
 * A spreadsheet of a result from the loop or from a worker is made by a second child.
 *
 * An export of the engine can be as large as the engine. Its child also fills in the names and
 * formats the result, and the daemon sends that from a spool without parsing it.
 *
 * A client that has waited a few seconds gets status 202. When it repeats the request, it is
 * attached to the same child again. A child whose client does not return is killed. */
#include "api/api_internal.h"
#include "api/output/local_time.h"
#include "api/output/progress_bar.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "base/text/scan.h"
#include "service/subprocess/subprocess.h"
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

enum {
    /* The most child processes that run queries at once. With two, a short list need not wait for a
     * long preview. */
    RUNNING_MAX = 2,
    QUEUE_MAX = 128,
    PER_CALLER_MAX = 12,
    /* a child process is killed after running a query for this many seconds without progress */
    RUN_SECONDS = 300,
    ANSWER_SECONDS = 5,
    RETURN_SECONDS = 15,
    STATUS_DIGITS = 3
};

struct sw_child {
    struct sw_child *next;
    struct sw_call *call;
    /* JSON with the operation and its arguments, which `shouwangd --worker` reads */
    struct sw_str request;
    /* The call has its result already, and the child converts that to CSV or a workbook. */
    bool only_formats;
    bool is_cancelled; /* it was started before an erasure or purge, so its result is not sent */
    bool is_started;   /* otherwise the call is still queued */
    struct sw_subprocess process;
    ev_timer timer;
};

/* ---- in the child ------------------------------------------------------------------------- */

/* Sends the result to the parent process: the status as three digits, then the spooled rows or body
 * in `first`, which may be NULL, and then call->out. Returns the child's exit status. */
static int write_result(const struct sw_call *call, struct sw_spool *first)
{
    FILE *out = fdopen(STDOUT_FILENO, "w"); /* stdout may hold bytes that the parent has buffered */
    bool good;

    if (out == NULL)
        return 1;
    fprintf(out, "%03u", (unsigned int)call->status % 1000);
    good = first == NULL || sw_spool_copy(first, out);
    good = good && (call->out.n == 0 || fwrite(call->out.p, call->out.n, 1, out) == 1);
    return fclose(out) != 0 || !good;
}

static void advance_to(struct sw_call *call, unsigned int percent)
{
    for (; call->percent < percent; call->percent++) {
        if (call->is_in_child && sw_file_write_all(STDOUT_FILENO, ".", 1, NULL) != SW_OK)
            _exit(1); /* the result could not be sent either */
    }
    if (call->has_console)
        sw_progress_bar_show(sw_str(call->op->name), call->percent, 100);
}

void sw_call_progress(void *ctx, uint64_t done, uint64_t total)
{
    struct sw_call *call = ctx;
    const unsigned int end = call->stage_end == 0 ? 100 : call->stage_end;
    const uint64_t span = end - call->stage_start;
    const unsigned int percent =
        done >= total ? end : call->stage_start + (unsigned int)(span * done / total);

    if (percent > call->percent)
        advance_to(call, percent);
}

void sw_call_stage(struct sw_call *call, unsigned int percent)
{
    advance_to(call, call->stage_end);
    call->stage_start = call->percent;
    call->stage_end = percent > call->percent ? percent : call->percent;
}

static int handle_and_write(struct sw_call *call, enum sw_status status)
{
    call->is_in_child = true;
    sw_call_seal(call, status == SW_STATUS_OK ? sw_call_handle(call) : status);
    return write_result(call, NULL);
}

/* Writes the call's finished result in the format that the client gets. */
static int format_and_write(struct sw_call *call)
{
    struct sw_json *result;
    struct sw_buf records = {0};
    struct sw_err err;

    sw_call_reveal_result(call);
    sw_audit_put_listed(call, &records);
    if (sw_file_write_all(STDOUT_FILENO, records.p, records.n, NULL) != SW_OK)
        return 1;
    sw_buf_free(&records);
    if (call->client_formats ||
        (call->output == SW_OUTPUT_JSON && (call->batches == NULL || call->takes_batches)))
        return write_result(call, call->batches);
    if (sw_json_parse(&call->arena, sw_buf_view(&call->out), &result, &err) != SW_OK ||
        sw_call_format(call, result, &err) != SW_OK) {
        sw_call_seal(call, sw_call_error(call, &err));
        return write_result(call, NULL);
    }
    sw_buf_clear(&call->out);
    return write_result(call, call->body);
}

/* Checks whether a child writes the finished body. It may replace pseudonyms, because the daemon
 * records these calls in the audit log whatever they contain. */
static bool writes_body(const struct sw_child *c)
{
    const struct sw_call *call = c->call;

    if (c->only_formats || call->op->place == SW_RUNS_ON_DATABASE)
        return c->only_formats;
    return sw_call_is_export(call) ||
           (call->caller == SW_CALLER_LOCAL && sw_call_needs_child(call) &&
            (call->op->audit != NULL || call->op->place == SW_RUNS_ON_ENGINE));
}

static int write_body(const struct sw_child *c)
{
    struct sw_call *call = c->call;

    call->is_in_child = call->is_audited = true;
    call->status = SW_STATUS_OK; /* it is 202 if the client has had to wait */
    if (!call->client_formats)
        sw_batches_begin(call);
    if (!c->only_formats)
        sw_call_seal(call, sw_call_handle(call));
    return call->status == SW_STATUS_OK ? format_and_write(call) : write_result(call, NULL);
}

int sw_worker_main(void)
{
    struct sw_buf text = {0};
    struct sw_arena arena = {0};
    struct sw_json *request = NULL;
    const struct sw_operation *op = NULL;
    int code = 2;

    if (sw_file_read("/dev/stdin", SIZE_MAX / 2, &text, NULL) == SW_OK &&
        sw_json_parse(&arena, sw_buf_view(&text), &request, NULL) == SW_OK)
        op = sw_operation_find(sw_json_text(request, "operation"));
    if (op != NULL && op->place == SW_RUNS_ON_DATABASE) {
        struct sw_call *call =
            sw_call_new(op, NULL, sw_arena_str(&arena, sw_json_text(request, "config")).p);

        call->caller = (enum sw_caller_kind)sw_json_int(request, "caller");
        if (call->caller != SW_CALLER_LOCAL)
            sw_call_set_viewer(call, &(struct sw_viewer){.permissions = (unsigned int)sw_json_int(
                                                             request, "permissions")});
        call->output = (enum sw_output)sw_json_int(request, "output");
        sw_language_use((enum sw_language)sw_json_int(request, "language"));
        sw_local_time_configure(call->config_path);
        sw_call_add_json(call, sw_json_text(request, "args"));
        code = handle_and_write(call, sw_call_config(call) == NULL ? SW_STATUS_FAILED
                                                                   : sw_call_check_args(call));
        sw_call_free(call);
    }
    sw_buf_free(&text);
    sw_arena_free(&arena);
    return code;
}

/* Runs the call in the forked child process, writes its result to stdout and returns the exit code.
 * For a query on the database, the child executes `shouwangd --worker` instead, and passes the
 * request in an in-memory file, because other users could read a command line. */
static int run_child(void *ctx)
{
    struct sw_child *c = ctx;
    int input;

    sw_language_use(c->call->language);
    if (writes_body(c))
        return write_body(c);
    if (c->call->op->place != SW_RUNS_ON_DATABASE)
        return handle_and_write(c->call, SW_STATUS_OK);
    input = memfd_create("request", MFD_CLOEXEC);
    if (sw_file_write_all(input, c->request.p, c->request.n, NULL) == SW_OK &&
        dup2(input, STDIN_FILENO) >= 0)
        execl("/proc/self/exe", "shouwangd", "--worker", (char *)NULL);
    return 127;
}

/* ---- in the parent ------------------------------------------------------------------------ */

static void start_queued(struct sw_calls *calls);

/* Removes a child process from the list of queries and finishes its call. The call's result is the
 * child's output or, if `error` is set, a failure with that text. */
static void finish(struct sw_child *c, const char *error)
{
    struct sw_call *call = c->call;
    struct sw_child **link = &call->api->calls->children;
    enum sw_language before = sw_language_use(call->language);
    struct sw_str output = sw_buf_view(&c->process.output);
    int64_t status = SW_STATUS_UNAVAILABLE;

    ev_timer_stop(call->api->loop, &c->timer);
    while (*link != c)
        link = &(*link)->next;
    *link = c->next;
    if (error != NULL) {
        sw_call_fail(call, SW_STATUS_UNAVAILABLE, "%s", _(error));
    } else if (sw_str_int(sw_str_sub(output, 0, STATUS_DIGITS), &status)) {
        call->status = (enum sw_status)status;
        sw_buf_clear(&call->out);
        sw_buf_str(&call->out, sw_str_sub(output, STATUS_DIGITS, output.n));
    }
    if (c->only_formats && error != NULL)
        sw_call_seal(call, SW_STATUS_UNAVAILABLE);
    sw_language_use(before);
    sw_subprocess_stop(&c->process);
    if (c->only_formats) {
        sw_call_respond(call);
        sw_call_free(call);
    } else {
        sw_call_finish(call, (enum sw_status)status);
    }
}

/* Finishes the call that a child process ran, provided that the child has closed its output pipe
 * and exited, and that a client is waiting for the result. */
static void finish_if_done(void *child)
{
    struct sw_child *c = child;
    struct sw_calls *calls = c->call->api->calls;
    int code = sw_subprocess_exit_code(&c->process);

    if (c->call->client == NULL || !c->is_started || sw_subprocess_is_running(&c->process) ||
        sw_service_is_rebuilding(c->call->api->service))
        return;
    if (code != 0 && !c->is_cancelled)
        sw_log(SW_LOG_WARN, "api", "a child process gave no result", "exit=%d operation=\"%s\"",
               code, c->call->op->name);
    finish(c, c->is_cancelled    ? N_("the daemon is busy; try again in a moment")
              : code == 0        ? NULL
              : code == -SIGALRM ? N_("the query took too long and was stopped; try again later")
                                 : N_("the query failed; the reason is in the service's log"));
    start_queued(calls);
}

/* Counts the dots of progress, queues audit records, and moves what has arrived of a successful
 * export's body into the call's spool. */
static void on_output(void *child)
{
    struct sw_child *c = child;
    struct sw_buf *output = &c->process.output;
    struct sw_str rest = sw_buf_view(output);

    for (size_t end;;) {
        if (sw_str_drop_front(&rest, ".")) {
            c->call->percent++;
        } else if (sw_str_starts(rest, SW_STR("{")) &&
                   (end = sw_str_find(rest, SW_STR("\n"))) < rest.n) {
            sw_audit_queue_add(c->call->api, sw_str_sub(rest, 0, end + 1));
            rest = sw_str_sub(rest, end + 1, rest.n);
        } else {
            break;
        }
    }
    if (rest.n < output->n) {
        sw_subprocess_renew(&c->process);
        memmove(output->p, rest.p, rest.n);
        output->n = rest.n;
    }
    if (c->call->body == NULL || !sw_str_starts(sw_buf_view(output), SW_STR("200")))
        return;
    sw_spool_put(c->call->body, sw_str_sub(sw_buf_view(output), STATUS_DIGITS, output->n));
    output->n = STATUS_DIGITS;
}

static bool spawn(struct sw_child *c)
{
    c->process = (struct sw_subprocess){.loop = c->call->api->loop,
                                        .seconds = RUN_SECONDS,
                                        .received = on_output,
                                        .done = finish_if_done,
                                        .ctx = c};
    c->is_started =
        sw_subprocess_start(&c->process, (struct sw_process){.run = run_child, .ctx = c});
    if (c->is_started && writes_body(c))
        c->call->body = sw_spool_new();
    return c->is_started;
}

static void start_queued(struct sw_calls *calls)
{
    struct sw_child *next;
    int ordinary = RUNNING_MAX, long_ones = 1, asking = RUNNING_MAX; /* the free places */

    for (struct sw_child *c = calls->children; c != NULL; c = next) {
        const struct sw_operation *op = c->call->op;
        const bool is_long = op->is_long && !c->call->is_short;
        int *places = is_long ? &long_ones : op->asks_daemon ? &asking : &ordinary;

        next = c->next;
        if (*places == 0)
            continue;
        if (c->is_started || spawn(c))
            --*places;
        else
            finish(c, N_("the daemon is busy; try again in a moment"));
    }
}

static void restart_timer(struct sw_child *c)
{
    const unsigned int wanted = c->call->wait_seconds;

    c->timer.repeat = c->call->client == NULL                 ? RETURN_SECONDS
                      : wanted > 0 && wanted < ANSWER_SECONDS ? wanted
                                                              : ANSWER_SECONDS;
    ev_timer_again(c->call->api->loop, &c->timer);
}

static void on_timeout(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_child *c = SW_CONTAINER(w, struct sw_child, timer);
    struct sw_calls *calls = c->call->api->calls;

    (void)loop;
    if (sw_service_is_rebuilding(c->call->api->service))
        return;
    if (events == EV_CUSTOM) { /* from sw_children_resume() */
        finish_if_done(c);
    } else if (c->call->client != NULL) {
        c->call->status = SW_STATUS_STILL_RUNNING;
        sw_call_respond(c->call);
        restart_timer(c);
    } else {
        finish(c, N_("the daemon is busy; try again in a moment"));
        start_queued(calls);
    }
}

/* Returns true if two API calls come from the same caller. All local callers count as one. Others
 * are compared by id and by area, because a public display of an area's totals (a "wall screen")
 * has no id. */
static bool is_same_caller(const struct sw_call *a, const struct sw_call *b)
{
    return a->caller == b->caller &&
           (a->caller == SW_CALLER_LOCAL || (sw_str_eq(a->viewer->id, b->viewer->id) &&
                                             a->viewer->place[0].area == b->viewer->place[0].area));
}

static struct sw_str describe(struct sw_call *call)
{
    struct sw_buf args = {0};
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_value(&(struct sw_jw){.out = &args}, &call->args);
    sw_jw_object(&w);
    sw_jw_member(&w, "operation", sw_str(call->op->name));
    sw_jw_member(&w, "config", sw_str(call->config_path));
    sw_jw_member(&w, "args", sw_buf_move(&args, &call->arena));
    sw_jw_member_int(&w, "caller", call->caller);
    if (call->caller != SW_CALLER_LOCAL)
        sw_jw_member_int(&w, "permissions",
                         sw_viewer_permissions(sw_call_engine(call), call->viewer, SW_STR("")));
    sw_jw_member_int(&w, "output", call->output);
    sw_jw_member_int(&w, "client_formats", call->client_formats);
    sw_jw_member_int(&w, "takes_batches", call->takes_batches);
    sw_jw_member_int(&w, "is_workbook", call->is_workbook);
    sw_jw_member_int(&w, "language",
                     sw_speaks_chinese() ? SW_LANGUAGE_CHINESE : SW_LANGUAGE_ENGLISH);
    sw_jw_end(&w);
    return sw_buf_move(&text, &call->arena);
}

static enum sw_status start(struct sw_call *call, bool only_formats)
{
    struct sw_calls *calls = call->api->calls;
    struct sw_child *c = SW_ARENA_NEW(&call->arena, struct sw_child);
    struct sw_child **end = &calls->children;

    sw_result_close(&call->result); /* the engine may change before the child is forked */
    c->call = call;
    c->only_formats = only_formats;
    c->request = describe(call);
    for (int queued = 0, own = 0; *end != NULL; end = &(*end)->next) {
        struct sw_child *earlier = *end;
        bool is_own = is_same_caller(earlier->call, call);

        if (is_own && earlier->call->client == NULL && sw_str_eq(earlier->request, c->request)) {
            earlier->call->client = call->client;
            earlier->call->respond = call->respond;
            sw_call_free(call);
            restart_timer(earlier);
            finish_if_done(earlier);
            return SW_STATUS_PENDING;
        }
        own += is_own && call->caller != SW_CALLER_LOCAL;
        if (++queued == QUEUE_MAX || own == PER_CALLER_MAX)
            return sw_call_fail(call, SW_STATUS_UNAVAILABLE,
                                _("the daemon is busy; try again in a moment"));
    }
    *end = c;
    ev_init(&c->timer, on_timeout);
    restart_timer(c);
    start_queued(calls);
    return SW_STATUS_PENDING;
}

enum sw_status sw_child_start(struct sw_call *call)
{
    if (call->op->counts_queues && sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")))
        call->api->calls->queue_counts = call->api->count_queues(call->api);
    return start(call, false);
}

bool sw_child_format(struct sw_call *call)
{
    enum sw_language before = sw_language_use(call->language);
    enum sw_status status =
        call->api->calls->is_stopping
            ? sw_call_fail(call, SW_STATUS_UNAVAILABLE, _("the daemon is stopping"))
            : start(call, true);

    if (status != SW_STATUS_PENDING)
        sw_call_seal(call, status);
    sw_language_use(before);
    return status == SW_STATUS_PENDING;
}

enum sw_status sw_call_in_child(struct sw_call *call, enum sw_status (*work)(struct sw_call *call))
{
    call->continuation = work;
    return sw_child_start(call);
}

void sw_children_cancel_outdated(struct sw_calls *calls)
{
    for (struct sw_child *c = calls->children; c != NULL; c = c->next) {
        c->is_cancelled =
            c->only_formats || (c->is_started && (writes_body(c) || c->call->op->is_long));
        if (c->is_cancelled)
            sw_subprocess_kill(&c->process);
    }
}

void sw_children_resume(struct sw_calls *calls)
{
    /* A child that has exited is finished by on_timeout(), in the loop's next iteration. */
    for (struct sw_child *c = calls->children; c != NULL; c = c->next) {
        restart_timer(c);
        ev_feed_event(c->call->api->loop, &c->timer, EV_CUSTOM);
    }
}

void sw_children_fail(struct sw_calls *calls)
{
    while (calls->children != NULL)
        finish(calls->children, N_("the daemon is stopping"));
}
