/* operations.c - serves the operation table over HTTP, under /api/v1.
 *
 * A query takes its arguments from the query string, and a command from a JSON body. Errors are
 * RFC 9457 problems. The parameter "format" selects JSON (the default), CSV, a workbook or a text
 * table. */
#include "api/access/audit.h"
#include "api/access/token.h"
#include "api/output/xlsx.h"
#include "api/response_log.h"
#include "api_internal.h"
#include "base/text/url.h"
#include <stdlib.h>

/* Returns the API operation that an HTTP request's path names, or NULL. */
static const struct sw_operation *find_operation(struct sw_str path)
{
    const struct sw_operation *op;
    struct sw_buf own = {0};

    for (size_t i = 0; (op = sw_operation_at(i)) != NULL; i++) {
        sw_buf_clear(&own);
        sw_operation_path(op, &own);
        if (sw_str_eq(path, sw_buf_view(&own)))
            break;
    }
    sw_buf_free(&own);
    return op;
}

static bool is_json(const struct sw_call *call)
{
    return call->output == SW_OUTPUT_JSON || call->client_formats;
}

static const char *media_type(const struct sw_call *call)
{
    return call->is_workbook               ? SW_XLSX_MEDIA_TYPE
           : is_json(call)                 ? "application/json"
           : call->output == SW_OUTPUT_CSV ? "text/csv; charset=utf-8"
                                           : "text/plain; charset=utf-8";
}

static void send_formatted(struct sw_exchange *x, struct sw_call *call)
{
    struct sw_json *result;
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);

    SW_ASSERT(out != NULL);
    if (sw_json_parse(&call->arena, sw_buf_view(&call->out), &result, NULL) == SW_OK)
        sw_operation_print(call->op, result, call->output, out);
    fclose(out);
    sw_exchange_answer(x, SW_STATUS_OK, media_type(call), (struct sw_str){text, size});
    free(text);
}

static void send_body(struct sw_exchange *x, struct sw_call *call)
{
    if (call->is_workbook)
        sw_exchange_set(
            x, "Content-Disposition",
            sw_arena_printf(&call->arena, "attachment; filename=\"%s.xlsx\"", call->op->name).p);
    sw_exchange_answer_spool(x, media_type(call), call->body);
    call->body = NULL;
}

static void respond_with_json(void *exchange, struct sw_call *call)
{
    if (call->status == SW_STATUS_STILL_RUNNING) {
        struct sw_str body = sw_arena_printf(&call->arena, "{\"percent\":%u}", call->percent);

        sw_trace_response("StillRunning", (int)call->status, body);
        sw_exchange_set(exchange, "Retry-After", "0");
        sw_exchange_answer(exchange, (int)call->status, "application/json", body);
    } else {
        if (call->status == SW_STATUS_TOO_MANY_REQUESTS && call->caller == SW_CALLER_TOKEN)
            sw_exchange_set(exchange, "Retry-After", "60");
        sw_exchange_answer(exchange, (int)call->status,
                           call->status == SW_STATUS_OK ? "application/json"
                                                        : "application/problem+json",
                           sw_buf_view(&call->out));
    }
}

/* Sends a finished API call's result over HTTP as JSON, CSV or text, or its error as an RFC 9457
 * problem document. It is the `respond` callback of calls whose client is a struct sw_exchange. */
static void respond_to_call(void *exchange, struct sw_call *call)
{
    if (call->status == SW_STATUS_OK && call->body != NULL)
        send_body(exchange, call);
    else if (call->status == SW_STATUS_OK && !is_json(call))
        send_formatted(exchange, call);
    else
        respond_with_json(exchange, call);
}

static bool is_confidential(const struct sw_operation *op, struct sw_str name)
{
    const struct sw_arg *arg;

    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++) {
        if (sw_str_is(name, arg->name))
            return arg->is_confidential;
    }
    return false;
}

static enum sw_status read_query(struct sw_call *call, struct sw_str rest)
{
    struct sw_str pair;

    while (sw_str_split(&rest, '&', &pair)) {
        struct sw_str encoded = pair;
        struct sw_buf decoded = {0};
        struct sw_str name = SW_STR("");
        struct sw_str value;

        if (!sw_str_split(&encoded, '=', &name) || name.n == 0)
            continue;
        if (is_confidential(call->op, name))
            return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                                _("%.*s must be sent in the body, and not in the URL"),
                                SW_STR_ARG(name));
        if (!sw_query_get(pair, sw_arena_str(&call->arena, name).p, &decoded))
            return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                                _("the query string must consist of percent-encoded name=value "
                                  "pairs"));
        value = sw_buf_move(&decoded, &call->arena);
        if (!sw_str_is(name, "format"))
            sw_call_add_arg(call, name, value);
        else if (sw_call_set_format(call, value) != SW_STATUS_OK)
            return SW_STATUS_BAD_ARGUMENTS;
    }
    return SW_STATUS_OK;
}

static enum sw_status check_operation(struct sw_call *call, struct sw_exchange *x,
                                      const struct sw_http_incoming *in)
{
    const char *method;

    if (call->op == NULL)
        return sw_call_refuse(
            call, "unknown_operation",
            _("there is no such operation; `shouwang schema openapi` lists them"));
    method = sw_operation_method(call->op);
    if (!sw_str_is(in->method, method) && !(method[0] == 'G' && sw_str_is(in->method, "HEAD")) &&
        !(call->op->accepts_post && sw_str_is(in->method, "POST"))) {
        sw_exchange_set(x, "Allow", method);
        return sw_call_fail(call, SW_STATUS_WRONG_METHOD, _("use the method %s"), method);
    }
    return SW_STATUS_OK;
}

enum sw_status sw_http_read_args(struct sw_call *call, const struct sw_http_incoming *in)
{
    enum sw_language before = sw_language_use(call->language);
    enum sw_status status =
        in->body.n == 0 || sw_call_add_json(call, in->body)
            ? read_query(call, in->query)
            : sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                           _("the body must be a JSON object with one member per argument"));

    sw_language_use(before);
    return status;
}

struct sw_call *sw_http_call_new(struct sw_api *api, struct sw_exchange *x,
                                 const struct sw_http_incoming *in)
{
    struct sw_str language = sw_exchange_get(x, "Accept-Language");
    struct sw_call *call = sw_call_new(find_operation(in->path), api, NULL);
    struct sw_str wait = sw_exchange_get(x, "Prefer"); /* RFC 7240 */
    enum sw_language before;
    enum sw_status status;
    int64_t seconds;

    if (sw_str_drop_front(&wait, "wait=") && sw_str_int(wait, &seconds) && seconds > 0 &&
        seconds <= UINT8_MAX)
        call->wait_seconds = (unsigned int)seconds;
    call->client = x;
    call->respond = respond_to_call;
    call->idempotency_key = sw_arena_str(&call->arena, sw_exchange_get(x, "Idempotency-Key"));
    call->is_key_exclusive = call->idempotency_key.n > 0;
    if (language.n > 0)
        call->language =
            sw_str_starts(language, SW_STR("zh")) ? SW_LANGUAGE_CHINESE : SW_LANGUAGE_ENGLISH;
    before = sw_language_use(call->language);
    status = check_operation(call, x, in);
    sw_language_use(before);
    if (status != SW_STATUS_OK) {
        sw_call_finish(call, status);
        return NULL;
    }
    return call;
}

struct sw_call *sw_control_call_new(struct sw_api *api, struct sw_exchange *x,
                                    const struct sw_http_incoming *in)
{
    struct sw_call *call = sw_http_call_new(api, x, in);
    int64_t output;

    if (call == NULL)
        return NULL;
    if (sw_http_read_args(call, in) != SW_STATUS_OK) {
        sw_call_finish(call, SW_STATUS_BAD_ARGUMENTS);
        return NULL;
    }
    call->account =
        sw_audit_local_account(call, sw_exchange_uid(x), sw_exchange_get(x, "X-Sudo-User"));
    /* The CLI prints a result itself, but the handler has to know the format (api/client.c). */
    if (sw_str_int(sw_exchange_get(x, "X-Output"), &output) && output > SW_OUTPUT_JSON &&
        output <= SW_OUTPUT_CSV) {
        call->output = (enum sw_output)output;
        call->client_formats = true;
    }
    call->takes_batches = sw_str_is(sw_exchange_get(x, "X-Batches"), "1");
    return call;
}

static void on_control_request(void *api, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_call *call = sw_control_call_new(api, x, in);

    if (call != NULL)
        sw_call_run(call);
}

static void on_reader_request(void *api, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_call *call = sw_control_call_new(api, x, in);

    if (call == NULL)
        return;
    if (strcmp(call->op->name, "upload send") == 0 && sw_arg(call, "subscription").n > 0 &&
        sw_arg(call, "backfill").n == 0)
        sw_call_run(call);
    else
        sw_call_finish(call, sw_call_fail(call, SW_STATUS_FORBIDDEN,
                                          _("this socket takes only the reads of subscriptions")));
}

void sw_api_install_reader(struct sw_httpd *reader, struct sw_api *api)
{
    sw_httpd_route(reader, "/api/v1/", on_reader_request, api);
}

enum sw_status sw_http_admit_token(struct sw_call *call, struct sw_exchange *x,
                                   const struct sw_http_incoming *in)
{
    enum sw_language before = sw_language_use(call->language);
    struct sw_token_grant grant = {0};
    enum sw_status status = sw_token_authenticate(call, sw_exchange_bearer(x), &grant);

    if (status == SW_STATUS_OK)
        status = sw_http_read_args(call, in);
    if (status == SW_STATUS_OK)
        status = sw_token_authorize(call, grant);
    sw_language_use(before);
    /* A 401 response must name the authentication scheme (RFC 6750, section 3). */
    if (status == SW_STATUS_UNAUTHORIZED)
        sw_exchange_set(x, "WWW-Authenticate", "Bearer");
    return status;
}

static void on_token_request(void *api, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_call *call = sw_http_call_new(api, x, in);
    char address[SW_ADDRESS_SIZE];
    enum sw_status status;

    if (call == NULL)
        return;
    call->address = sw_arena_str(&call->arena, sw_exchange_from(x, address));
    status = sw_http_admit_token(call, x, in);
    if (status == SW_STATUS_OK)
        sw_call_run(call);
    else
        sw_call_finish(call, status);
}

void sw_operations_install(struct sw_httpd *control, struct sw_httpd *open, struct sw_api *api)
{
    if (open != NULL)
        sw_httpd_route(open, "/api/v1/", on_token_request, api);
    sw_httpd_route(control, "/api/v1/", on_control_request, api);
}
