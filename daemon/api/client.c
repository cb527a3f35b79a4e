/* client.c - sends a call to the daemon as an HTTP request on its control socket. */
#include "api/api_internal.h"
#include "api/output/progress_bar.h"
#include "base/text/i18n.h"
#include "service/config/config.h"
#include "service/delivery/http.h"
#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { RESPONSE_MAX = 1 << 30 };
/* The daemon answers every request within half a minute, except that requests wait while it
 * rebuilds its engine. That takes as long as reading the whole log. */
enum { TIMEOUT_SECONDS = 900 };

struct response {
    struct ev_loop *loop;
    struct sw_arena *arena;
    struct sw_err *err;
    int status; /* HTTP status of the daemon's response; 0 if there was none */
    struct sw_str body;
    /* Receives a successful response if `is_formatted`, and otherwise its batches of rows. */
    struct sw_spool **spool;
    bool is_formatted;
    struct sw_buf rest; /* what follows the last batch */
};

/* Returns whether the daemon accepts connections on its control socket. It connects without
 * libcurl, whose error would not show that a permission is missing. */
bool sw_daemon_is_up(const struct sw_config *config, struct sw_err *err)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int error;

    snprintf(address.sun_path, sizeof(address.sun_path), "%s", config->control);
    error = connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0 ? 0 : errno;
    close(fd);
    if (error == EACCES)
        sw_fail(err, SW_EIO,
                _("%s is for the service's account and its group only; run this as root or by sudo "
                  "-u shouwang"),
                config->control);
    else if (error != 0)
        sw_fail(err, SW_EIO, "%s: %s", config->control, _(strerror(error)));
    return error == 0;
}

static void on_bytes(void *ctx, struct sw_str bytes)
{
    struct response *r = ctx;
    const char *end =
        r->is_formatted ? bytes.p + bytes.n - 1 : memrchr(bytes.p, SW_BATCH_END, bytes.n);
    const size_t n = end == NULL ? 0 : (size_t)(end - bytes.p) + 1;

    if (n > 0) {
        if (*r->spool == NULL)
            *r->spool = sw_spool_new();
        sw_spool_put(*r->spool, sw_buf_view(&r->rest));
        sw_spool_put(*r->spool, sw_str_sub(bytes, 0, n));
        sw_buf_clear(&r->rest);
    }
    sw_buf_str(&r->rest, sw_str_sub(bytes, n, bytes.n));
}

static void on_done(void *ctx, const struct sw_http_result *result)
{
    struct response *r = ctx;

    r->status = result->end == SW_HTTP_ANSWERED ? result->status : 0;
    if (r->status == SW_STATUS_OK && r->spool != NULL)
        r->body = r->is_formatted ? SW_STR("{}") : sw_arena_str(r->arena, sw_buf_view(&r->rest));
    else if (r->status != 0)
        r->body = sw_arena_str(r->arena, result->body);
    else
        sw_fail(r->err, SW_EIO, "%s", result->error);
    sw_buf_free(&r->rest);
    ev_break(r->loop, EVBREAK_ALL);
}

static void put_query(const struct sw_json *args, struct sw_buf *url)
{
    char separator = '?';

    for (const struct sw_json *m = args == NULL ? NULL : args->first; m != NULL; m = m->next) {
        bool is_array = m->kind == SW_JARRAY;

        for (const struct sw_json *v = is_array ? m->first : m; v != NULL;
             v = is_array ? v->next : NULL) {
            sw_buf_printf(url, "%c%.*s=", separator, SW_STR_ARG(m->key));
            sw_url_encode(url, v->text);
            separator = '&';
        }
    }
}

/* Repeats the request while the daemon works on it, and shows how far that is. */
static void exchange(struct sw_call *call, const struct sw_http_request *request,
                     struct response *r)
{
    struct sw_http *http;

    r->loop = ev_loop_new(EVFLAG_AUTO);
    http = sw_http_new(r->loop, NULL);
    do {
        sw_http_send(http, request, on_done, r);
        ev_run(r->loop, 0);
        if (r->status == SW_STATUS_STILL_RUNNING && call->has_console)
            sw_progress_bar_show(sw_str(call->op->name),
                                 (uint64_t)sw_json_int(sw_call_parse(call, r->body), "percent"),
                                 100);
    } while (r->status == SW_STATUS_STILL_RUNNING);
    sw_http_free(http);
    ev_loop_destroy(r->loop);
}

/* Returns the user that ran this program through sudo, or an empty string. */
static struct sw_str sudo_user(void)
{
    struct sw_str name = sw_str(getenv("SUDO_USER"));

    return name.n > 0 && strpbrk(name.p, "\r\n") == NULL ? name : SW_STR("");
}

enum sw_status sw_call_daemon(struct sw_call *call, const char *name, const struct sw_json *args,
                              struct sw_json **result, struct sw_err *err)
{
    const struct sw_operation *op = sw_operation_find(sw_str(name));
    const struct sw_config *config = sw_call_config(call);
    const bool is_spooled = op == call->op && args == &call->args && sw_call_can_batch(call);
    const bool wants_body = is_spooled && sw_call_is_spreadsheet(call);
    /* Some handlers that can run in the CLI write their results according to its output format. */
    const enum sw_output output = op == call->op && !wants_body && op->place == SW_RUNS_ON_DATABASE
                                      ? call->output
                                      : SW_OUTPUT_JSON;
    const struct sw_http_header headers[] = {
        {SW_STR("Accept-Language"), sw_speaks_chinese() ? SW_STR("zh-CN") : SW_STR("en")},
        {SW_STR("Content-Type"), SW_STR("application/json")},
        {SW_STR("X-Output"), sw_arena_printf(&call->arena, "%d", (int)output)},
        {SW_STR("X-Batches"), sw_str(is_spooled ? "1" : "0")},
        {SW_STR("Prefer"), sw_str(sw_progress_bar_is_visible() ? "wait=1" : "wait=5")},
        {SW_STR("X-Sudo-User"), sudo_user()}};
    struct sw_http_request request = {.method = sw_str(sw_operation_method(op)),
                                      .headers = headers,
                                      .n_headers = SW_COUNTOF(headers),
                                      .timeout = TIMEOUT_SECONDS * SW_SECOND,
                                      .answer_max = RESPONSE_MAX,
                                      .on_bytes = is_spooled ? on_bytes : NULL};
    struct response r = {.arena = &call->arena, .err = err, .is_formatted = wants_body};
    struct sw_buf text = {0};

    *result = NULL;
    sw_fail(err, SW_EINVALID, _("the configuration cannot be used"));
    if (config == NULL || !sw_daemon_is_up(config, err))
        return SW_STATUS_UNAVAILABLE;
    if (op->kind == SW_OP_COMMAND && args != NULL)
        sw_jw_value(&(struct sw_jw){.out = &text}, args);
    request.body = sw_buf_move(&text, &call->arena);
    sw_buf_cstr(&text, "http://localhost");
    sw_operation_path(op, &text);
    if (op->kind != SW_OP_COMMAND)
        put_query(args, &text);
    if (wants_body) /* after the argument "limit", which every list has */
        sw_buf_cstr(&text, call->is_workbook ? "&format=xlsx" : "&format=csv");
    request.url = sw_buf_move(&text, &call->arena);
    request.socket = config->control;
    if (is_spooled)
        r.spool = wants_body ? &call->body : &call->batches;
    exchange(call, &request, &r);
    if (r.status != 0 && sw_json_parse(&call->arena, r.body, result, NULL) != SW_OK) {
        *result = NULL;
        sw_fail(err, SW_EIO, "%d %.*s", r.status, SW_STR_ARG(sw_str_trim(r.body)));
    }
    return *result == NULL ? SW_STATUS_UNAVAILABLE : (enum sw_status)r.status;
}
