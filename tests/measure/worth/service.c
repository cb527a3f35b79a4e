/* service.c - runs the daemon for a simulated county; see service.h. */
#include "service.h"
#include "../../lib/plain_db.h"
#include "base/text/message_form.h"
#include "base/text/url.h"
#include "base/text/utf8.h"
#include "core/rules/messages/texts.h"
#include "interface/web/httpd.h"
#include "service/delivery/http.h"
#include "service/intake/publisher.h"
#include "service/store/query.h"
#include <ev.h>
#include <fcntl.h>
#include <shouwang/base/json.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define TOKEN "what-only-the-gateway-knows"

enum { PATIENCE = 120 }; /* timeout in seconds for one simulated hour */

static struct {
    const char *build, *folder;
    struct sw_arena arena;
    pid_t pid;
    int clock;
    struct ev_loop *loop;
    struct sw_httpd *gateway;
    struct sw_http *http;
    struct sw_publisher *publisher;
    const char *port; /* path of the socket that takes replies */
    struct sw_db db;
    struct sw_query *query;
    struct sw_directory *directory; /* the values of the pseudonyms in texts */
    int64_t last_identity;
    sqlite3_stmt *texts, *new_texts, *matter;
    int64_t last_text, last_counted; /* ids of messages */
    int64_t made, superseded, replies;
    struct traffic arrived;
    struct sw_err err;
} s;

static void must(bool holds, const char *what)
{
    if (holds)
        return;
    fprintf(stderr, "%s: %s fails. %s\n", s.folder, what, s.err.text);
    exit(2);
}

static const char *path_of(const char *name)
{
    return sw_arena_printf(&s.arena, "%s/%s", s.folder, name).p;
}

/* ---- input -------------------------------------------------------------------------------- */

void service_clock(sw_time now)
{
    int64_t seconds = now / SW_SECOND;

    must(pwrite(s.clock, &seconds, sizeof(seconds), 0) == sizeof(seconds), "setting the clock");
    alarm(PATIENCE);
}

static void open_publisher(bool history)
{
    const struct sw_publisher_conf conf = {
        .endpoint = sw_arena_printf(&s.arena, "ipc://%s/events", s.folder).p,
        .backfill = history,
        .silence = 20 * SW_SECOND,
    };

    must(sw_publisher_open(&s.publisher, &conf, &s.err) == SW_OK, "connecting to the daemon");
}

void service_go_live(void)
{
    must(sw_publisher_flush(s.publisher, &s.err) == SW_OK &&
             sw_publisher_end_backfill(s.publisher, &s.err) == SW_OK,
         "going live");
    sw_publisher_close(s.publisher);
    open_publisher(false);
}

void service_publish(struct sw_str event)
{
    must(sw_publish(s.publisher, event, 0, &s.err) == SW_OK, "publishing");
}

static void on_replied(void *ctx, const struct sw_http_result *r)
{
    if (r->status != 200)
        sw_fail(&s.err, SW_EIO, "%d %.*s", r->status,
                SW_STR_ARG(r->error == NULL ? r->body : sw_str(r->error)));
    *(int *)ctx = r->end == SW_HTTP_ANSWERED ? r->status : -1;
}

void service_reply(uint64_t phone, const char *text)
{
    struct sw_http_request r = {.method = SW_STR("GET"), .socket = s.port};
    struct sw_buf url = {0};
    int status;

    sw_buf_printf(&url, "http://localhost/in/sms/mo/" TOKEN "?from=%llu&id=%lld&text=",
                  (unsigned long long)phone, (long long)++s.replies);
    for (; *text != '\0'; text++)
        sw_buf_printf(&url, "%%%02X", (unsigned int)(unsigned char)*text);
    r.url = sw_buf_view(&url);
    do {
        status = 0;
        sw_http_send(s.http, &r, on_replied, &status);
        while (status == 0)
            ev_run(s.loop, EVRUN_ONCE);
    } while (status < 0 || status >= 500); /* retry under the same id, as a gateway does */
    must(status == 200, "an answer");
    sw_buf_free(&url);
}

/* ---- output ------------------------------------------------------------------------------- */

static void on_text(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_buf text = {0};

    (void)ctx;
    must(sw_query_get(in->query, "text", &text), "reading a text at the gateway");
    s.arrived.texts++;
    s.arrived.segments += (int64_t)sw_sms_segments(sw_utf8_length(sw_buf_view(&text)));
    sw_buf_free(&text);
    sw_exchange_answer(x, 202, "text/plain", SW_STR("0: Accepted for delivery"));
}

struct traffic service_traffic(void)
{
    return s.arrived;
}

static sqlite3_stmt *prepared(const char *sql)
{
    sqlite3_stmt *q = NULL;

    must(sqlite3_prepare_v2(s.db.handle, sql, -1, &q, NULL) == SQLITE_OK, sql);
    return q;
}

static const char *column(sqlite3_stmt *q, int i)
{
    return (const char *)sqlite3_column_text(q, i);
}

static void count_superseded(struct ev_loop *loop, ev_timer *timer, int events)
{
    (void)loop;
    (void)timer;
    (void)events;
    s.superseded = service_count("message where status = 'superseded'");
}

/* Counts only the new messages, because counting all of them each hour would take most of a run. */
static void count_made(void)
{
    sqlite3_bind_int64(s.new_texts, 1, s.last_counted);
    must(sqlite3_step(s.new_texts) == SQLITE_ROW, "counting texts");
    s.made += sqlite3_column_int64(s.new_texts, 0);
    s.last_counted = sqlite3_column_int64(s.new_texts, 1);
    must(sqlite3_reset(s.new_texts) == SQLITE_OK, "counting texts");
}

void service_await_texts(void)
{
    ev_timer timer;

    count_made();
    ev_timer_init(&timer, count_superseded, 0.1, 0.1);
    ev_timer_start(s.loop, &timer);
    while (s.arrived.texts + s.superseded < s.made)
        ev_run(s.loop, EVRUN_ONCE);
    ev_timer_stop(s.loop, &timer);
}

/* The daemon answers no event, not even a repeat, before it has caught up with its clock. Texts
 * arrive in any order, so they are read from the database to keep runs reproducible. */
void service_texts(void (*read)(void *ctx, const struct sw_message_row *m), void *ctx)
{
    must(sw_publisher_flush(s.publisher, &s.err) == SW_OK, "publishing");
    service_publish(SW_STR("{\"specversion\":\"1.0\",\"source\":\"clock\",\"id\":\"1\","
                           "\"type\":\"feed.heartbeat\",\"subject\":\"feed/乡镇\"}"));
    must(sw_publisher_flush(s.publisher, &s.err) == SW_OK, "publishing");
    must(sw_query_identities(s.query, s.directory, &s.last_identity, &s.err) == SW_OK,
         "reading names");
    sqlite3_bind_int64(s.texts, 1, s.last_text);
    while (sqlite3_step(s.texts) == SQLITE_ROW) {
        struct sw_arena arena = {0};
        struct sw_message_row m = {.number = sqlite3_column_int64(s.texts, 1),
                                   .kind = sw_str(column(s.texts, 2)),
                                   .to = sw_str(column(s.texts, 3)),
                                   .body = sw_text_unpack(sw_str(column(s.texts, 4)), NULL)};

        s.last_text = sqlite3_column_int64(s.texts, 0);
        m = sw_message_reveal(s.directory, &m, &arena);
        read(ctx, &m);
        sw_arena_free(&arena);
    }
    must(sqlite3_reset(s.texts) == SQLITE_OK, "reading texts");
    service_await_texts();
    ev_run(s.loop, EVRUN_NOWAIT);
}

bool service_case(int64_t number, struct matter *out)
{
    bool found;

    *out = (struct matter){0};
    sqlite3_bind_int64(s.matter, 1, number);
    found = sqlite3_step(s.matter) == SQLITE_ROW;
    if (found) {
        snprintf(out->household, sizeof(out->household), "%s", column(s.matter, 0));
        snprintf(out->state, sizeof(out->state), "%s", column(s.matter, 1));
        snprintf(out->level, sizeof(out->level), "%s", column(s.matter, 2));
        snprintf(out->owner, sizeof(out->owner), "%s", column(s.matter, 3));
    }
    must(sqlite3_reset(s.matter) == SQLITE_OK, "reading a case");
    return found;
}

/* Returns the first row of `income list` with the given options, or NULL if there is none. */
static const struct sw_json *list_incomes(struct sw_arena *arena, const char *options)
{
    const struct sw_str command =
        sw_arena_printf(arena, "'%s/shouwang' --config '%s' income list %s --format json", s.build,
                        path_of("shouwang.yaml"), options);
    FILE *list = popen(command.p, "r");
    struct sw_buf text = {0};
    struct sw_json *root = NULL;

    must(list != NULL, "listing incomes");
    for (int c; (c = getc_unlocked(list)) != EOF;)
        sw_buf_char(&text, (char)c);
    must(pclose(list) == 0 &&
             sw_json_parse(arena, sw_buf_move(&text, arena), &root, &s.err) == SW_OK &&
             sw_json_text(root, "next_cursor").n == 0,
         "listing incomes");
    return sw_json_first(root, "items");
}

static struct sw_str household_of(const struct sw_json *row)
{
    return sw_json_text(sw_json_get(row, "household"), "id");
}

void service_suggested(void (*each)(void *ctx, struct sw_str household), void *ctx)
{
    struct sw_arena arena = {0};

    for (const struct sw_json *row = list_incomes(&arena, "--due"); row != NULL; row = row->next) {
        if (sw_json_is_true(row, "is_visit_due"))
            each(ctx, household_of(row));
    }
    sw_arena_free(&arena);
}

double service_share_before(struct sw_str village, struct sw_str household)
{
    struct sw_arena arena = {0};
    const struct sw_json *row =
        list_incomes(&arena, sw_arena_printf(&arena, "--area %.*s", SW_STR_ARG(village)).p);
    double share;

    while (row != NULL && !sw_str_eq(household_of(row), household))
        row = row->next;
    share = row == NULL ? 1
                        : (double)(sw_json_int(row, "rank") - 1) /
                              (double)sw_json_int(row, "household_count");
    sw_arena_free(&arena);
    return share;
}

int64_t service_count(const char *rows)
{
    sqlite3_stmt *q = prepared(sw_arena_printf(&s.arena, "select count(*) from %s", rows).p);
    int64_t n;

    must(sqlite3_step(q) == SQLITE_ROW, rows);
    n = sqlite3_column_int64(q, 0);
    sqlite3_finalize(q);
    return n;
}

/* ---- starting and stopping ---------------------------------------------------------------- */

static void configure(const char *rules)
{
    FILE *f = fopen(path_of("shouwang.yaml"), "w");

    must(f != NULL, "writing the configuration");
    s.port = path_of("http");
    fprintf(f,
            "data: .\nrules: \"%s\"\nlog: {level: error}\n"
            "intake: {router: [\"ipc://%s/events\"]}\nhttp: {listen: \"%s\"}\n"
            "gateways:\n  sms: {profile: kannel, params: {base: \"http://127.0.0.1:%u\"},"
            " secrets: {password: password, path_token: " TOKEN "}}\n",
            rules, s.folder, s.port, (unsigned int)sw_httpd_port(s.gateway));
    fclose(f);
}

static void become_daemon(const char *build)
{
    const char *program = sw_arena_printf(&s.arena, "%s/shouwangd", build).p;

    prctl(PR_SET_PDEATHSIG, SIGKILL);
    setenv("CLOCK_AT", path_of("clock"), 1);
    setenv("LD_LIBRARY_PATH", sw_arena_printf(&s.arena, "%s/tests/system/e2e", build).p, 1);
    setenv("LD_PRELOAD", "clock.so", 1);
    setenv("ASAN_OPTIONS", "verify_asan_link_order=0", 1);
    execl(program, program, "--config", path_of("shouwang.yaml"), (char *)NULL);
    _exit(127);
}

void service_start(const char *build, const char *folder, const char *rules, sw_time now,
                   bool history)
{
    s.build = build;
    s.folder = folder;
    s.loop = ev_loop_new(EVFLAG_AUTO);
    s.http = sw_http_new(s.loop, NULL);
    must(sw_httpd_start(&s.gateway, s.loop, SW_STR("127.0.0.1:0"), 16, &s.err) == SW_OK,
         "the gateway");
    sw_httpd_route(s.gateway, "/cgi-bin/sendsms", on_text, NULL);
    configure(rules);
    s.clock = open(path_of("clock"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    service_clock(now);
    s.pid = fork();
    if (s.pid == 0)
        become_daemon(build);
    for (; access(s.port, F_OK) != 0; usleep(10000))
        must(s.pid > 0 && waitpid(s.pid, NULL, WNOHANG) == 0, "starting the daemon");
    open_publisher(history);
    must(plain_open_views(&s.db, path_of("shouwang.db"), path_of("shouwang.key"), NULL) == SW_OK,
         "opening the database");
    must(sw_query_open(&s.query, path_of("shouwang.db"), &s.err) == SW_OK, "opening the database");
    s.directory = sw_directory_new();
    s.last_identity = 0;
    s.texts = prepared("select id, number, kind, receiver, body from message where id > ?");
    s.new_texts = prepared("select count(*), coalesce(max(id), ?1) from message where id > ?1");
    s.matter = prepared("select household, state, level, owner from cases where number = ?");
}

void service_stop(void)
{
    int status = 0;

    sqlite3_finalize(s.texts);
    sqlite3_finalize(s.new_texts);
    sqlite3_finalize(s.matter);
    sw_db_close(&s.db);
    sw_query_close(s.query);
    sw_directory_free(s.directory);
    sw_publisher_close(s.publisher);
    sw_http_free(s.http);
    sw_httpd_stop(s.gateway);
    kill(s.pid, SIGTERM);
    must(waitpid(s.pid, &status, 0) == s.pid && status == 0, "stopping the daemon");
}
