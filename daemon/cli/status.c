/* status.c - requests to the daemon, for the commands that are not in the operation table yet. */
#include "cli.h"
#include <errno.h>
#include <ev.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/url.h>
#include <shouwang/delivery/http.h>
#include <shouwang/model/calendar.h>
#include <shouwang/store/query.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { ANSWER_MAX = 16 << 20 };

/* ---- asking the daemon -------------------------------------------------------------------- */

struct request {
    struct ev_loop *loop;
    struct sw_buf *body;
    struct sw_err *err;
    int status;
};

static void on_done(void *ctx, const struct sw_http_result *result)
{
    struct request *r = ctx;

    if (result->end == SW_HTTP_ANSWERED) {
        r->status = result->status;
        sw_buf_str(r->body, result->body);
    } else {
        sw_fail(r->err, SW_EIO, "%s", result->error);
    }
    ev_break(r->loop, EVBREAK_ALL);
}

/* What curl has to say about a socket it cannot use helps nobody. */
static bool may_ask(const char *path, struct sw_err *err)
{
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int why;

    snprintf(at.sun_path, sizeof(at.sun_path), "%s", path);
    why = connect(fd, (const struct sockaddr *)&at, sizeof(at)) == 0 ? 0 : errno;
    close(fd);
    if (why == EACCES)
        sw_fail(err, SW_EIO,
                _("%s is for the service's account and its group only; run this as root or by sudo "
                  "-u shouwang"),
                path);
    else if (why != 0)
        sw_fail(err, SW_EIO, "%s: %s", path, strerror(why));
    return why == 0;
}

int cli_request(struct sw_call *c, const char *method, const char *path, struct sw_buf *body,
                struct sw_err *err)
{
    const struct sw_config *config = sw_call_config(c);
    struct request r = {.body = body, .err = err};
    struct sw_http_request request = {
        .method = sw_str(method), .timeout = 60 * SW_SECOND, .answer_max = ANSWER_MAX};
    struct sw_buf url = {0};
    struct sw_http *http;

    if (config == NULL || !may_ask(config->control, err))
        return 0;
    r.loop = ev_loop_new(EVFLAG_AUTO);
    http = sw_http_new(r.loop, NULL);
    sw_buf_printf(&url, "http://localhost%s", path);
    request.url = sw_buf_view(&url);
    request.socket = config->control;
    sw_http_send(http, &request, on_done, &r);
    ev_run(r.loop, 0);
    sw_http_free(http);
    ev_loop_destroy(r.loop);
    sw_buf_free(&url);
    return r.status;
}

bool cli_clock_is_right(struct sw_call *c)
{
    struct sw_arena arena = {0};
    struct sw_buf body = {0};
    struct sw_json *status = NULL;
    struct sw_err err;
    int64_t off = 0;
    char when[32];

    if (c->config != NULL && cli_request(c, "GET", "/api/v1/status", &body, &err) == 200 &&
        sw_json_parse(&arena, sw_buf_view(&body), &status, &err) == SW_OK)
        sw_str_int(sw_json_word(sw_json_get(status, "store"), "clock_off_s"), &off);
    sw_buf_free(&body);
    sw_arena_free(&arena);
    if (off != 0)
        cli_fail(_("this machine's clock says %s, which the daemon does not believe; set the clock "
                   "and try again, or, if it is right, `shouwang clock confirm`"),
                 sw_local_time((sw_time)time(NULL) * SW_SECOND, when));
    return off == 0;
}

static void show_lines(const struct sw_json *list)
{
    for (const struct sw_json *v = list->first; v != NULL; v = v->next) {
        struct sw_buf line = {0};
        struct sw_jw w = {.out = &line};

        sw_jw_value(&w, v);
        sw_buf_char(&line, '\n');
        fwrite(line.p, 1, line.n, stdout);
        sw_buf_free(&line);
    }
}

struct sw_json *cli_ask(struct sw_call *c, struct sw_arena *arena, const char *path, bool *is_there)
{
    struct sw_buf body = {0};
    struct sw_err err = {.code = SW_OK};
    struct sw_json *answer = NULL;
    int status = cli_request(c, "GET", path, &body, &err);

    if (status != 0 && status != 200)
        sw_fail(&err, SW_EIO, "%s: %d", path, status);
    if (is_there != NULL)
        *is_there = status != 404;
    if ((status != 404 || is_there == NULL) &&
        (status != 200 ||
         sw_json_parse(arena, sw_arena_str(arena, sw_buf_view(&body)), &answer, &err) != SW_OK))
        cli_fail(_("the daemon does not answer: %s"), err.text);
    sw_buf_free(&body);
    return answer;
}

int cli_show_member(struct sw_call *c, int argc, char **argv, const char *path, const char *member,
                    void (*show)(const struct sw_json *list))
{
    static const struct sw_json nothing = {0};
    struct sw_arena arena = {0};
    const struct sw_json *answer;

    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    answer = sw_call_config(c) == NULL ? NULL : cli_ask(c, &arena, path, NULL);
    if (answer != NULL) {
        const struct sw_json *list = member == NULL ? answer : sw_json_get(answer, member);

        ((c->output == SW_OUTPUT_JSON_LINES) ? show_lines : show)(list == NULL ? &nothing : list);
    }
    sw_arena_free(&arena);
    return answer == NULL ? CLI_FAILED : CLI_GOOD;
}

int cli_tell(struct sw_call *c, const char *path)
{
    struct sw_buf body = {0};
    struct sw_err err = {.code = SW_OK};
    int status = cli_request(c, "POST", path, &body, &err);
    if (body.n > 0)
        fwrite(body.p, 1, body.n, status == 200 ? stdout : stderr);
    sw_buf_free(&body);
    if (status == 0)
        return cli_fail(_("the daemon does not answer: %s"), err.text);
    if (status == 504) /* of a reload: anything else is decided at once */
        fprintf(stderr,
                _("The daemon is still trying the rules; `shouwang rules history` will name "
                  "them, or `shouwang status` why they wait\n"));
    return status == 200 || status == 504 ? CLI_GOOD : CLI_FAILED;
}
