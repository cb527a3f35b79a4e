/* api_arguments.c - fuzzes the arguments and the handler of every operation that the daemon serves.
 * No call may cause an internal error, and a stranger must be refused.
 *
 * Input: a line "STATUS CALLER OPERATION", lines NAME=VALUE, an empty line, then a JSON body.
 * STATUS is checked only in a replay. So that the fuzzer need not guess names, an unknown OPERATION
 * selects one by its hash, and a NAME of one character selects an argument by its position.
 *
 * CALLER is a user of daemon.h, "local" for the control socket, or "cli" for the command line while
 * the daemon is down. Only the last shows the fuzzer the coverage of slow queries, which the daemon
 * runs in child processes. Any other word is a stranger. */
#include "api/api.h"
#include "daemon.h"
#include "service/delivery/http.h"

static const struct sw_operation *choose_operation(struct sw_str name)
{
    const struct sw_operation *op = sw_operation_find(name);
    size_t n = 1;

    while (sw_operation_at(n) != NULL)
        n++;
    return op != NULL ? op
                      : sw_operation_at(sw_siphash((struct sw_hash_key){0, 0}, name.p, name.n) % n);
}

/* Takes the next argument from *rest. Returns false at the empty line. */
static bool take_argument(const struct sw_operation *op, struct sw_str *rest, struct sw_str *name,
                          struct sw_str *value)
{
    size_t n = 0;

    *value = take_until(rest, '\n');
    if (value->n == 0)
        return false;
    *name = take_until(value, '=');
    while (sw_operation_arg(op, n) != NULL)
        n++;
    if (name->n == 1 && n > 0)
        *name = sw_str(sw_operation_arg(op, (uint8_t)(name->p[0] - '0') % n)->name);
    return true;
}

static void on_result(void *client, struct sw_call *call)
{
    *(struct response *)client =
        (struct response){(int)call->status, "\nContent-Type: application/json",
                          sw_arena_str(&county.arena, sw_buf_view(&call->out))};
}

/* Runs a query in this process, as the CLI does. Of other operations, checks only the arguments. */
static struct response call_directly(const struct sw_operation *op, struct sw_str rest)
{
    struct sw_call *call = sw_call_new(op, NULL, write_config("absent"));
    struct response r = {0, "", SW_STR("")};
    struct sw_str name, value;

    while (take_argument(op, &rest, &name, &value))
        sw_call_add_arg(call, name, value);
    sw_call_add_json(call, rest);
    if ((op->place == SW_RUNS_ON_ENGINE || op->place == SW_RUNS_ON_DATABASE) &&
        op->kind != SW_OP_COMMAND) {
        call->client = &r;
        call->respond = on_result;
        sw_call_run(call);
    } else {
        r.status = (int)sw_call_check_args(call);
        sw_call_free(call);
    }
    return r;
}

static struct response call_over_http(const struct sw_operation *op, struct sw_str caller,
                                      struct sw_str rest)
{
    bool is_local = sw_str_is(caller, "local");
    struct login *login = log_in(caller);
    struct sw_buf line = {0};
    struct sw_str name, value;
    struct response r;

    sw_buf_printf(&line, "%s ", sw_operation_method(op));
    sw_operation_path(op, &line);
    for (char separator = '?'; take_argument(op, &rest, &name, &value); separator = '&') {
        sw_buf_char(&line, separator);
        sw_url_encode(&line, name);
        sw_buf_char(&line, '=');
        sw_url_encode(&line, value);
    }
    r = request(is_local ? "control" : "pages", sw_buf_move(&line, &county.arena),
                headers_of(login), rest);
    require(is_local || login != NULL || r.status != SW_STATUS_OK, "a refusal", r);
    if (login != NULL && r.status == SW_STATUS_UNAUTHORIZED)
        login->cookie[0] = '\0'; /* the session has ended */
    return r;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_str rest = {(const char *)data, size};
    struct sw_str line = take_until(&rest, '\n');
    struct sw_str expected = take_until(&line, ' ');
    struct sw_str caller = take_until(&line, ' ');
    const struct sw_operation *op = choose_operation(line);

    if (size > REQUEST_MAX)
        return 0;
    begin_input();
    check_response(sw_str_is(caller, "cli") ? call_directly(op, rest)
                                            : call_over_http(op, caller, rest),
                   expected);
    return 0;
}
