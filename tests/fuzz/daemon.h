/* daemon.h - the real daemon with a small county and the shipped rules, inside a fuzz target. It
 * listens only on unix sockets in a temporary folder, and has no gateway.
 *
 * Township 610999101000 has household H1 with case 100, H3 without a case, their cadre C1, the
 * village's team leader C2 and the township officer C3. The other township has H2 with case 101 and
 * its cadre C5. C4 is the county officer.
 *
 * Inputs change the county, so a failure may need earlier inputs too. The county is replaced after
 * INPUTS_PER_COUNTY of them. */
#ifndef TESTS_FUZZ_DAEMON_H
#define TESTS_FUZZ_DAEMON_H

int daemon_main(int argc, char **argv);
#define main daemon_main
#include "main.c" /* NOLINT(bugprone-suspicious-include) */
#undef main

#include "base/os/clock.h"
#include "base/os/file.h"
#include "replay.h"
#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>

enum { INPUTS_PER_COUNTY = 500, USERS = 5, REQUEST_MAX = 16 << 10 };
#define MORNING (INT64_C(1795399200) * SW_SECOND) /* Monday, 2026-11-23, ten o'clock */

struct login {
    char cookie[64], token[128]; /* empty until the user has logged in */
};

struct response {
    int status;
    const char *head;
    struct sw_str body;
};

static struct {
    struct sw_daemon daemon;
    char folder[64], config[96];
    sw_time opened;
    unsigned inputs;
    ev_child reaper;
    struct login login[USERS];
    struct sw_arena arena; /* for the current input */
} county;

#define TEXT(...) sw_arena_printf(&county.arena, __VA_ARGS__)

/* These two replace base/os/clock.c, so that every county begins on the same morning. */
sw_time sw_monotonic(void)
{
    struct timespec ts;

    clock_gettime(CLOCK_MONOTONIC, &ts);
    return (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
}

sw_time sw_uptime(void)
{
    return sw_realtime();
}

sw_time sw_realtime(void)
{
    return MORNING + (county.opened == 0 ? 3600 * SW_SECOND : sw_monotonic() - county.opened);
}

/* Serves as the daemon's worker if the daemon has executed this program as one. */
int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    if (strcmp(**argv, "shouwangd") == 0)
        exit(daemon_main(*argc, *argv));
    signal(SIGPIPE, SIG_IGN);
    sw_i18n_init();
    sw_operations_use(sw_all_operations);
    return 0;
}

/* ---- requests ----------------------------------------------------------------------------- */

/* Prints the response and aborts, unless `holds`. */
static void require(bool holds, const char *what, struct response r)
{
    if (holds)
        return;
    fprintf(stderr, "fatal: expected %s, got %d\n%s\n%.*s\n", what, r.status, r.head,
            SW_STR_ARG(r.body));
    abort();
}

static void on_response_bytes(struct ev_loop *loop, ev_io *w, int events)
{
    char bytes[1 << 16];
    ssize_t n = read(w->fd, bytes, sizeof(bytes));

    (void)events;
    if (n > 0)
        sw_buf_str(w->data, (struct sw_str){bytes, (size_t)n});
    else if (n == 0 || errno != EINTR)
        ev_io_stop(loop, w);
}

/* Writes `text` to a socket, and runs the daemon until it hangs up. Returns what it has sent. */
static struct sw_str exchange(const char *socket_name, struct sw_str text)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    struct sw_buf received = {0};
    ev_io reader = {.data = &received};

    snprintf(address.sun_path, sizeof(address.sun_path), "%s/%s", county.folder, socket_name);
    SW_ASSERT(connect(fd, (struct sockaddr *)&address, sizeof(address)) == 0);
    SW_ASSERT(sw_file_write_all(fd, text.p, text.n, NULL) == SW_OK);
    ev_io_init(&reader, on_response_bytes, fd, EV_READ);
    ev_io_start(county.daemon.loop, &reader);
    while (ev_is_active(&reader))
        ev_run(county.daemon.loop, EVRUN_ONCE);
    close(fd);
    sw_daemon_wait_for_engine(&county.daemon);
    SW_ASSERT(!county.daemon.failed);
    return sw_buf_move(&received, &county.arena);
}

/* Sends a request to the socket "pages" or "control", again while the status is 202. `line` is the
 * method and the target, and each of the `headers` ends with CR LF. The status is 0 if the server
 * hung up without an answer. */
static struct response request(const char *socket_name, struct sw_str line, struct sw_str headers,
                               struct sw_str body)
{
    struct sw_buf text = {0};
    struct response r;

    sw_buf_printf(&text, "%.*s HTTP/1.0\r\nHost: localhost\r\nContent-Length: %zu\r\n%.*s\r\n",
                  SW_STR_ARG(line), body.n, SW_STR_ARG(headers));
    sw_buf_str(&text, body);
    do {
        struct sw_str all = exchange(socket_name, sw_buf_view(&text));
        const char *end = all.n == 0 ? NULL : memmem(all.p, all.n, "\r\n\r\n", 4);

        r = (struct response){0, "", SW_STR("")};
        if (end != NULL)
            r = (struct response){atoi(all.p + strlen("HTTP/1.1")),
                                  TEXT("%.*s", (int)(end - all.p), all.p).p,
                                  sw_str_sub(all, (size_t)(end - all.p) + 4, all.n)};
    } while (r.status == SW_STATUS_STILL_RUNNING);
    sw_buf_free(&text);
    return r;
}

/* Returns the parsed body, or NULL if it is not JSON. */
static const struct sw_json *json_of(struct response r)
{
    struct sw_json *root;

    return sw_json_parse(&county.arena, r.body, &root, NULL) == SW_OK ? root : NULL;
}

/* Checks what holds for every response. Without a fuzzer, also checks that the status is
 * `expected`, if that is a number, so that the corpus cannot stop reaching its handlers unnoticed.
 */
static void check_response(struct response r, struct sw_str expected)
{
    int64_t status;

    require(r.status != SW_STATUS_FAILED, "no internal error", r);
    if (r.body.n > 0 && strstr(r.head, "\nContent-Type: application/json") != NULL)
        require(json_of(r) != NULL, "JSON", r);
    if (r.body.n > 0 && strstr(r.head, "\nContent-Type: application/problem+json") != NULL)
        require(sw_json_text(json_of(r), "detail").n > 0, "a reason", r);
    if (IS_REPLAY && sw_str_int(expected, &status))
        require(r.status == status, TEXT("status %d", (int)status).p, r);
}

/* Returns the headers that identify a user, who may be NULL. */
static struct sw_str headers_of(const struct login *l)
{
    return l == NULL ? SW_STR("") : TEXT("Cookie: %s\r\nX-CSRF-Token: %s\r\n", l->cookie, l->token);
}

/* Returns the login of a user from "C1" to "C5", who logs in first if necessary. Returns NULL for
 * any other name, or if earlier inputs have locked the user out. */
static struct login *log_in(struct sw_str user)
{
    const struct sw_api *api = &county.daemon.api;
    const char *cookie, *field;
    struct sw_str phone;
    struct response r;
    struct login *l;

    if (user.n != 2 || user.p[0] != 'C' || user.p[1] < '1' || user.p[1] > '0' + USERS)
        return NULL;
    l = &county.login[user.p[1] - '1'];
    if (l->cookie[0] != '\0')
        return l;
    phone = TEXT("1380013800%c", user.p[1]);
    r = request("pages", SW_STR("POST /login"), SW_STR(""),
                TEXT("phone=%s&code=%s", phone.p, api->issue_login_code(api->pages, phone)));
    cookie = strstr(r.head, " sw=");
    if (cookie == NULL || sscanf(cookie, " %63[^;]", l->cookie) != 1)
        return NULL;
    r = request("pages", SW_STR("GET /me"), headers_of(l), SW_STR(""));
    field = strstr(sw_arena_str(&county.arena, r.body).p, "name=\"token\"");
    if (field != NULL)
        sscanf(field, "name=\"token\" value=\"%127[^\"]", l->token);
    return l;
}

/* ---- the county --------------------------------------------------------------------------- */

static void on_county_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    (void)token;
    require(ack->kind == SW_ACK_STORED, "a stored event", (struct response){0, "", ack->text});
    ++*(size_t *)ctx;
}

static void load_county(void)
{
#define EVENT(type, subject, ...)                                                                  \
    {                                                                                              \
        type, subject, #__VA_ARGS__                                                                \
    }
#define ENTRY(kind, id, ...) EVENT("registry." kind, kind "/" id, __VA_ARGS__)
    /* clang-format off */
    static const char *const events[][3] = {
        ENTRY("area", "610999000000", "name": "平川县"),
        ENTRY("area", "610999101000", "name": "大溪镇"),
        ENTRY("area", "610999102000", "name": "远山镇"),
        ENTRY("area", "610999101201", "name": "石桥村"),
        ENTRY("area", "610999102201", "name": "远山村"),
        ENTRY("cadre", "C1", "name": "王干部", "phone": "13800138001"),
        ENTRY("cadre", "C2", "name": "李队长", "phone": "13800138002"),
        ENTRY("cadre", "C3", "name": "周专干", "phone": "13800138003"),
        ENTRY("cadre", "C4", "name": "吴专干", "phone": "13800138004"),
        ENTRY("cadre", "C5", "name": "孙干部", "phone": "13800138005"),
        ENTRY("team", "T2", "name": "工作队", "leader": "C2"),
        ENTRY("team", "T3", "name": "镇专班", "leader": "C3"),
        ENTRY("team", "T4", "name": "县专班", "leader": "C4"),
        ENTRY("household", "H1", "area": "610999101201", "name": "张德福", "income_12m": 40000),
        ENTRY("household", "H2", "area": "610999102201", "name": "李有才", "kind": "unstable"),
        ENTRY("household", "H3", "area": "610999101201", "name": "王长贵", "kind": "out"),
        ENTRY("person", "P1", "household": "H1", "name": "张德福", "idno": "610999197001010013"),
        ENTRY("assignment", "A1", "household": "H1", "cadre": "C1"),
        ENTRY("assignment", "A2", "area": "610999101201", "team": "T2"),
        ENTRY("assignment", "A3", "area": "610999101000", "team": "T3"),
        ENTRY("assignment", "A4", "area": "610999000000", "team": "T4"),
        ENTRY("assignment", "A5", "household": "H2", "cadre": "C5"),
        ENTRY("assignment", "A6", "household": "H3", "cadre": "C1"),
        EVENT("house.lost", "household/H1", "cause": "flood", "damage": "collapsed"),
        EVENT("house.lost", "household/H2", "cause": "flood", "damage": "collapsed"),
    };
    /* clang-format on */
    static size_t stored;
    static const struct sw_source source = {"fuzz", &stored, on_county_ack, NULL};

    stored = 0;
    for (size_t i = 0; i < SW_COUNTOF(events); i++) {
        struct sw_str body = TEXT("{\"specversion\":\"1.0\",\"id\":\"e%zu\",\"source\":\"fuzz\","
                                  "\"type\":\"%s\",\"subject\":\"%s\",\"data\":{%s}}",
                                  i, events[i][0], events[i][1], events[i][2]);

        while (!sw_service_push(
            county.daemon.service,
            &(struct sw_offer){.source = &source, .kind = SW_IN_EVENT, .body = body}))
            ev_run(county.daemon.loop, EVRUN_ONCE);
    }
    while (stored < SW_COUNTOF(events))
        ev_run(county.daemon.loop, EVRUN_ONCE);
}

/* Aborts if a child process of the daemon has crashed or failed. The daemon itself kills some. */
static void on_child_ended(struct ev_loop *loop, ev_child *w, int events)
{
    (void)loop;
    (void)events;
    SW_ASSERT(WIFSIGNALED(w->rstatus) ? WTERMSIG(w->rstatus) == SIGKILL
                                      : WEXITSTATUS(w->rstatus) == 0 ||
                                            WEXITSTATUS(w->rstatus) == SW_PARSER_UNCONFINED);
}

/* Writes a configuration whose control socket has this name, and returns its path. */
static const char *write_config(const char *control)
{
    const char *path = TEXT("%s/%s.yaml", county.folder, control).p;
    struct sw_str text = TEXT(
        "data: data\nrules: rules\ncontrol: %s\nlog: {level: error}\n"
        "pages: {listen: %s/pages, address: 'http://127.0.0.1', requests_per_minute: 1000000}\n",
        control, county.folder);

    SW_ASSERT(sw_file_replace(path, text, NULL) == SW_OK);
    return path;
}

static void open_county(void)
{
    struct sw_daemon *d = &county.daemon;

    snprintf(county.folder, sizeof(county.folder), "%s/shouwang-fuzz-XXXXXX",
             access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
    SW_ASSERT(mkdtemp(county.folder) != NULL);
    SW_ASSERT(system(TEXT("cp -rL rules %s && mkdir %s/data", county.folder, county.folder).p) ==
              0);
    snprintf(county.config, sizeof(county.config), "%s", write_config("control"));
    county.opened = sw_monotonic();
    sw_local_time_configure(county.config);
    d->loop = ev_default_loop(EVFLAG_AUTO);
    SW_ASSERT(sw_daemon_load_config(d, county.config));
    sw_daemon_open_delivery(d);
    SW_ASSERT(sw_daemon_open_county(d) && sw_daemon_open_web(d) && sw_daemon_open_pages(d));
    ev_child_init(&county.reaper, on_child_ended, 0, 0);
    ev_child_start(d->loop, &county.reaper);
    load_county();
}

static void close_county(void)
{
    ev_child_stop(county.daemon.loop, &county.reaper);
    shut_down(&county.daemon);
    ev_loop_destroy(county.daemon.loop);
    SW_ASSERT(system(TEXT("rm -r %s", county.folder).p) == 0);
    sw_arena_free(&county.arena);
    memset(&county, 0, sizeof(county));
}

/* Opens a county if there is none or it is used up, and frees the strings of the last input. */
static void begin_input(void)
{
    if (county.inputs == 0) {
        open_county();
        atexit(close_county);
    } else if (county.inputs == INPUTS_PER_COUNTY) {
        close_county();
        open_county();
    }
    county.inputs++;
    sw_arena_reset(&county.arena);
}

/* Removes the text up to the next `separator` from *rest, and returns it. */
static struct sw_str take_until(struct sw_str *rest, char separator)
{
    struct sw_str text = SW_STR("");

    if (rest->n > 0)
        sw_str_split(rest, separator, &text);
    if (rest->n == 0)
        *rest = SW_STR("");
    return text;
}

#endif
