/* status.c - how the daemon and the county are; reload; the request both need, and lists in its
 * answers. */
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

static void leave_out(struct sw_json *list, const char *state)
{
    for (struct sw_json **row = &list->first; *row != NULL;) {
        if (sw_str_is(sw_json_text(*row, "state"), state))
            *row = (*row)->next;
        else
            row = &(*row)->next;
    }
}

int cli_show_list(struct sw_call *c, int argc, char **argv, const struct sw_county_list *l)
{
    bool all = l->finished_state == NULL || cli_flag(&argc, argv, "--all");
    struct sw_arena arena = {0};
    struct sw_json *list;

    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    list = sw_call_config(c) == NULL ? NULL : cli_ask(c, &arena, l->path, NULL);
    if (list != NULL && !(c->output == SW_OUTPUT_JSON_LINES) && !all)
        leave_out(list, l->finished_state);
    if (list != NULL && (c->output == SW_OUTPUT_JSON_LINES))
        show_lines(list);
    else if (list != NULL)
        sw_rows_print(l->column, l->n, list, stdout);
    sw_arena_free(&arena);
    return list == NULL ? CLI_FAILED : CLI_GOOD;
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

static int ask_to(struct sw_call *c, int argc, char **argv, const char *path)
{
    return cli_unknown_options(argc, argv) || argc > 1 ? CLI_USAGE : cli_tell(c, path);
}

int cli_queue_release(struct sw_call *c, int argc, char **argv)
{
    return ask_to(c, argc, argv, "/-/release");
}

int cli_clock_confirm(struct sw_call *c, int argc, char **argv)
{
    return ask_to(c, argc, argv, "/-/clock");
}

static void show_setup(const struct sw_json *gateways)
{
    for (const struct sw_json *g = gateways->first; g != NULL; g = g->next) {
        struct sw_str setup = sw_json_text(g, "setup");

        if (setup.n > 0)
            printf("# %.*s\n%.*s\n", SW_STR_ARG(sw_json_text(g, "name")), SW_STR_ARG(setup));
    }
}

int cli_gateways_setup(struct sw_call *c, int argc, char **argv)
{
    return cli_show_member(c, argc, argv, "/api/v1/gateways", NULL, show_setup);
}

/* ---- showing ------------------------------------------------------------------------------ */

static struct sw_str number(const struct sw_json *object, const char *key)
{
    const struct sw_json *v = sw_json_get(object, key);

    return v == NULL ? SW_STR("-") : v->text;
}

static void put_levels(const struct sw_json *levels)
{
    for (const struct sw_json *l = levels == NULL ? NULL : levels->first; l != NULL; l = l->next)
        printf("  %s %.*s", sw_label(l->key), SW_STR_ARG(l->text));
    putchar('\n');
}

void cli_tell_gateway(const struct sw_json *g, struct sw_buf *out)
{
    char since[32];
    sw_time at;

    if (!sw_json_is_true(g, "configured"))
        sw_buf_cstr(out, _("(not configured)"));
    else if (sw_rfc3339_parse(sw_json_text(g, "paused_since"), &at))
        sw_buf_printf(out, _("PAUSED since %s: shouwang queue resume"), sw_local_time(at, since));
    else if (sw_rfc3339_parse(sw_json_text(g, "down_since"), &at))
        sw_buf_printf(out, _("TAKES NO MESSAGES since %s: %.*s"), sw_local_time(at, since),
                      SW_STR_ARG(sw_json_text(g, "why")));
    else
        sw_buf_cstr(out, _("works"));
}

static void put_gateways(const struct sw_json *list)
{
    /* P50, P99: from an event's arrival to acceptance. */
    static const struct sw_column columns[] = {
        {.key = "name", "网关", "GATEWAY"},
        {.key = "waiting", "待发送", "WAITING", SW_FORMAT_NUMBER, .none = "-"},
        {.key = "accepted", "已接受", "ACCEPTED", SW_FORMAT_NUMBER, .none = "-"},
        {.key = "retried", "重试", "RETRIED", SW_FORMAT_NUMBER, .none = "-"},
        {.key = "rejected", "被拒绝", "REJECTED", SW_FORMAT_NUMBER, .none = "-"},
        {.key = "expired", "已过期", "EXPIRED", SW_FORMAT_NUMBER, .none = "-"},
        {.key = "taken_p50_us", "P50 毫秒", "P50 MS", SW_FORMAT_MS, .none = "-"},
        {.key = "taken_p99_us", "P99 毫秒", "P99 MS", SW_FORMAT_MS, .none = "-"},
        {.key = "down_since", "状态", "STATE", .formatter = cli_tell_gateway},
    };

    if (list != NULL && list->count > 0)
        sw_rows_print(columns, SW_COUNTOF(columns), list, stdout);
}

int cli_gateways_list(struct sw_call *c, int argc, char **argv)
{
    return cli_show_member(c, argc, argv, "/api/v1/status", "gateways", put_gateways);
}

static void print_activation(void *ctx, const struct sw_activation *a)
{
    char when[32];

    (void)ctx;
    printf(_("            since %s, activation %lld%s%.*s%s%.*s\n"), sw_local_time(a->at, when),
           (long long)a->number, a->by.n > 0 ? _(", by ") : "", SW_STR_ARG(a->by),
           a->reason.n > 0 ? _(": ") : "", SW_STR_ARG(a->reason));
}

/* Prints nothing if the account may use the control socket but not read the database. */
static void show_activation(struct sw_call *c)
{
    struct sw_query *q;
    struct sw_err err;

    if (sw_query_open(&q, c->config->database, &err) != SW_OK)
        return;
    sw_query_activations(q, 0, 1, print_activation, NULL, &err);
    sw_query_close(q);
}

/* "rules  59 active (digest)", which edition of them, and what is odd about the numbers. */
static void put_rules(struct sw_call *c, const struct sw_json *rules)
{
    const struct sw_json *good = sw_json_get(rules, "last_reload_good");
    const struct sw_json *sets = sw_json_get(rules, "rulesets");
    const struct sw_json *warnings = sw_json_get(rules, "warnings");
    struct sw_str held = sw_json_text(rules, "held");
    struct sw_str line;

    printf(_("rules       %.*s active (%.12s)%s\n"), SW_STR_ARG(number(rules, "count")),
           sw_json_text(rules, "digest").p,
           held.n > 0                                ? _(" - the files on disk WAIT FOR A WORD")
           : good != NULL && good->kind == SW_JFALSE ? _(" - the files on disk were refused")
                                                     : "");
    while (held.n > 0 && sw_str_split(&held, '\n', &line))
        printf("            %.*s\n", SW_STR_ARG(line));
    show_activation(c);
    for (const struct sw_json *v = sets == NULL ? NULL : sets->first; v != NULL; v = v->next)
        printf(_("            %.*s %.*s (%.*s)\n"), SW_STR_ARG(sw_json_text(v, "name")),
               SW_STR_ARG(sw_json_text(v, "version")), SW_STR_ARG(sw_json_text(v, "file")));
    if (!sw_str_is(number(rules, "params"), "0"))
        printf(_("            parameters, edition %.*s\n"), SW_STR_ARG(number(rules, "params")));
    for (const struct sw_json *v = warnings == NULL ? NULL : warnings->first; v != NULL;
         v = v->next)
        printf(_("            warning, areas.yaml: %.*s\n"), SW_STR_ARG(v->text));
}

static void put_calendar(const struct sw_json *calendar)
{
    struct sw_buf text = {0};
    int64_t year;

    if (calendar == NULL || !sw_str_int(number(calendar, "missing"), &year) || year == 0)
        return;
    sw_provisional_put((int32_t)year, &text);
    printf(_("calendar    %s\n"), text.p);
    sw_buf_free(&text);
}

/* What is wrong with departments' data, and how much waits for them. */
static void put_feeds(const struct sw_json *feeds)
{
    for (const struct sw_json *f = feeds == NULL ? NULL : feeds->first; f != NULL; f = f->next) {
        const struct sw_json *troubles = sw_json_get(f, "troubles");
        struct sw_str heard = sw_json_text(f, "heard");

        if (sw_json_is_true(f, "stale"))
            printf(_("feed        %.*s is silent: last heard %.*s, expected every %.*s days; %.*s "
                     "alerts held\n"),
                   SW_STR_ARG(sw_json_text(f, "name")),
                   SW_STR_ARG(heard.n > 0 ? heard : sw_str(_("never"))),
                   SW_STR_ARG(number(f, "period_days")), SW_STR_ARG(number(f, "held")));
        for (const struct sw_json *t = troubles == NULL ? NULL : troubles->first; t != NULL;
             t = t->next) {
            if (!sw_str_is(sw_json_text(t, "trouble"), "silent"))
                printf(_("feed        %.*s: %.*s (since %.*s)\n"),
                       SW_STR_ARG(sw_json_text(f, "name")), SW_STR_ARG(sw_json_text(t, "text")),
                       SW_STR_ARG(sw_json_text(t, "since")));
        }
    }
}

static void put_gaps(const struct sw_json *gaps)
{
    if (sw_json_int(gaps, "open") > 0 || sw_json_int(gaps, "lost") > 0)
        printf(_("gaps        %.*s numbered events have not come, %.*s are lost: shouwang gaps "
                 "list\n"),
               SW_STR_ARG(number(gaps, "open")), SW_STR_ARG(number(gaps, "lost")));
}

/* Events about people nobody knows; serious ones first, because they may not wait. */
static void put_parked(const struct sw_json *county)
{
    struct sw_str n = number(county, "parked");
    struct sw_str red = number(county, "parked_red");

    if (!sw_str_is(red, "0") && !sw_str_is(red, "-"))
        printf(_("parked      %.*s SERIOUS events about people who are not registered: shouwang "
                 "parked list\n"),
               SW_STR_ARG(red));
    if (!sw_str_is(n, "0") && !sw_str_is(n, "-"))
        printf(_("parked      %.*s events wait for households and persons to be registered\n"),
               SW_STR_ARG(n));
    n = number(county, "doubtful");
    if (!sw_str_is(n, "0") && !sw_str_is(n, "-"))
        printf(_("doubtful    %.*s of them are about somebody to be decided on: shouwang mismatch "
                 "list\n"),
               SW_STR_ARG(n));
}

static void put_ownerless(const struct sw_json *county)
{
    struct sw_str n = number(county, "ownerless");

    if (!sw_str_is(n, "0") && !sw_str_is(n, "-"))
        printf(_("owners      %.*s households without a cadre of their own: shouwang owners "
                 "missing\n"),
               SW_STR_ARG(n));
}

static void put_clock(const struct sw_json *store)
{
    struct sw_str off = number(store, "clock_off_s");
    int64_t seconds = 0;

    if (!sw_str_int(off, &seconds) || seconds == 0)
        return;
    if (seconds > 0)
        printf(_("clock       %lld days AHEAD of the county's time: NOTHING IS SENT. If `date` is "
                 "right: shouwang clock confirm\n"),
               (long long)(seconds / 86400));
    else
        printf(_("clock       BEHIND the county's time, which waits for it: set the machine's "
                 "clock\n"));
}

static void put_restored(const struct sw_json *store)
{
    const struct sw_json *r = sw_json_get(store, "restored");
    int64_t from;
    char when[32];

    if (r == NULL || !sw_json_is_true(r, "holds") || !sw_str_int(number(r, "from_us"), &from))
        return;
    printf(
        _("restored    a backup of %s: NOTHING IS SENT until shouwang queue release. Departments "
          "send again what came after it\n"),
        sw_local_time(from, when));
}

static void put_quiet(const struct sw_json *county)
{
    struct sw_str storms = number(county, "storms");
    struct sw_str notices = number(county, "notices");
    struct sw_str dead = number(county, "dead_letters");

    if (!sw_str_is(storms, "0") && !sw_str_is(storms, "-"))
        printf(_("storms      %.*s HELD, nothing of them was sent: shouwang storm list\n"),
               SW_STR_ARG(storms));
    if (!sw_str_is(notices, "0") && !sw_str_is(notices, "-"))
        printf(_("notices     %.*s wait for their time\n"), SW_STR_ARG(notices));
    if (!sw_str_is(dead, "0") && !sw_str_is(dead, "-"))
        printf(_("messages    %.*s REACHED NOBODY: shouwang queue dead\n"), SW_STR_ARG(dead));
}

static void show(struct sw_call *c, const struct sw_json *status)
{
    const struct sw_json *county = sw_json_get(status, "county");
    const struct sw_json *inputs = sw_json_get(status, "inputs");
    const struct sw_json *store = sw_json_get(status, "store");

    printf(_("shouwangd %.*s, running for %.*s s\n"), SW_STR_ARG(sw_json_text(status, "version")),
           SW_STR_ARG(number(status, "uptime_s")));
    put_clock(store);
    put_restored(store);
    put_rules(c, sw_json_get(status, "rules"));
    printf(_("county      %.*s households, %.*s persons, %.*s areas, %.*s cadres, %.*s teams\n"),
           SW_STR_ARG(number(county, "households")), SW_STR_ARG(number(county, "persons")),
           SW_STR_ARG(number(county, "areas")), SW_STR_ARG(number(county, "cadres")),
           SW_STR_ARG(number(county, "teams")));
    printf(_("levels    "));
    put_levels(sw_json_get(county, "by_level"));
    printf(_("cases       %.*s open of %.*s, %.*s without an owner, %.*s overdue, %.*s paused\n"),
           SW_STR_ARG(number(county, "open_cases")), SW_STR_ARG(number(county, "cases")),
           SW_STR_ARG(number(county, "without_owner")), SW_STR_ARG(number(county, "overdue")),
           SW_STR_ARG(number(county, "paused")));
    put_ownerless(county);
    put_quiet(county);
    put_parked(county);
    printf(_("inputs      %.*s accepted, %.*s repeated, %.*s refused since start\n"),
           SW_STR_ARG(number(inputs, "accepted")), SW_STR_ARG(number(inputs, "duplicates")),
           SW_STR_ARG(number(inputs, "rejected")));
    printf(_("store       position %.*s, %.*s commits, slowest %.*s us\n"),
           SW_STR_ARG(number(store, "position")), SW_STR_ARG(number(store, "commits")),
           SW_STR_ARG(number(store, "commit_max_us")));
    if (sw_json_is_true(county, "in_history"))
        printf(_("history     being told; nothing is sent until `shouwang history end`\n"));
    if (sw_json_is_true(store, "damaged"))
        printf(_("store       DAMAGED: the log of the service says where; restore a backup\n"));
    if (sw_json_is_true(store, "full"))
        printf(_("store       CANNOT WRITE: nothing is acknowledged until the disk has room\n"));
    put_calendar(sw_json_get(status, "calendar"));
    put_feeds(sw_json_get(status, "feeds"));
    put_gaps(sw_json_get(status, "gaps"));
    put_gateways(sw_json_get(status, "gateways"));
}

static void on_count(void *ctx, struct sw_str name, int64_t count)
{
    (void)ctx;
    printf("  %-32.*s %lld\n", SW_STR_ARG(name), (long long)count);
}

/* Without a daemon the database still has something to say. */
static int show_store(struct sw_call *c, const struct sw_err *why)
{
    struct sw_query *q;
    struct sw_err err;

    printf(_("shouwangd does not answer (%s)\n"), why->text);
    if (sw_call_config(c) == NULL || sw_query_open(&q, c->config->database, &err) != SW_OK)
        return CLI_FAILED;
    printf(_("in the database:\n"));
    sw_query_counts(q, on_count, NULL, &err);
    sw_query_close(q);
    return CLI_FAILED;
}

int cli_status(struct sw_call *c, int argc, char **argv)
{
    struct sw_arena arena = {0};
    struct sw_buf body = {0};
    struct sw_err err = {.code = SW_OK};
    struct sw_json *status = NULL;
    int result = CLI_GOOD;
    int code;

    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    if (sw_call_config(c) == NULL)
        return CLI_FAILED;
    code = cli_request(c, "GET", "/api/v1/status", &body, &err);
    if (code == 503) /* it is starting or stopping, and says why */
        result = cli_fail("%.*s", SW_STR_ARG(sw_str_trim(sw_buf_view(&body))));
    else if (code != 200)
        result = show_store(c, &err);
    else if ((c->output == SW_OUTPUT_JSON_LINES))
        fwrite(body.p, 1, body.n, stdout);
    else if (sw_json_parse(&arena, sw_buf_view(&body), &status, &err) == SW_OK)
        show(c, status);
    sw_arena_free(&arena);
    sw_buf_free(&body);
    return result;
}
