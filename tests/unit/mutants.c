/* Sends a thousand mutated messages through the real router and service, and loads a thousand
 * mutated rule files. Nothing may crash or leak (this also runs under ASan and UBSan), every
 * message must be answered, every refusal must have a reason, and valid input must still be
 * accepted. MUTANTS=n changes the count. */
#include "../lib/tap.h"
#include "base/text/utf8.h"
#include "core/rules/describe/describe.h"
#include "service/intake/endpoints.h"
#include "service_help.h"
#include <ev.h>
#include <shouwang/base/json.h>
#include <time.h>
#include <unistd.h>
#include <zmq.h>

/* Bills are spread over many households, because one long history would be slow to re-read. */
enum { PARTS_MAX = 8, HOUSEHOLDS = 100 };
/* With more unanswered messages than this, the router may drop answers (protocol.md). */
enum { UNANSWERED_MAX = 100 };

/* ---- mutating ----------------------------------------------------------------------------- */

static const char *const tokens[] = {"{",
                                     "}",
                                     "[",
                                     "]",
                                     "\"",
                                     ":",
                                     ",",
                                     "-",
                                     "1e999",
                                     "\\u0000",
                                     "\xff",
                                     "\n",
                                     "  ",
                                     "null",
                                     "true",
                                     "0",
                                     "99999999999999999999",
                                     "SW1",
                                     "EVENTS",
                                     "household/",
                                     "\xe5\xae",
                                     "\t",
                                     "&x",
                                     "*x",
                                     "!!",
                                     "#",
                                     "- ",
                                     "? ",
                                     ">",
                                     "|",
                                     "'",
                                     "{{",
                                     "}}",
                                     "p.",
                                     "days("};

/* Applies one to four mutations: changes a byte, doubles or removes a range, or inserts a token. */
static void mutate(struct tap_random *r, struct sw_buf *b)
{
    for (uint32_t n = 1 + tap_below(r, 4); n > 0; n--) {
        size_t at = tap_below(r, (uint32_t)b->n + 1);
        size_t length = tap_below(r, 20);
        struct sw_buf out = {0};
        const char *token = tokens[tap_below(r, SW_COUNTOF(tokens))];
        uint32_t kind = tap_below(r, 4);

        if (at + length > b->n)
            length = b->n - at;
        sw_buf_put(&out, b->p, at);
        if (kind == 0)
            sw_buf_char(&out, (char)tap_below(r, 256));
        else if (kind == 1)
            sw_buf_put(&out, b->p + at, length);
        else if (kind == 2)
            sw_buf_cstr(&out, token);
        if (kind == 1)
            length = 0;
        sw_buf_put(&out, b->p + at + length, b->n - at - length);
        sw_buf_free(b);
        *b = out;
    }
}

/* ---- frames ------------------------------------------------------------------------------- */

struct world {
    struct ev_loop *loop;
    struct sw_service *service;
    struct sw_router *router;
    void *zmq, *socket;
    uint64_t sent, answers, refused, without_reason, broken;
    char command[16]; /* the second frame of the latest answer */
};

static sw_time on_now(void *ctx)
{
    (void)ctx;
    return INT64_C(1795233600) * SW_SECOND;
}

static void open_world(struct world *w)
{
    struct sw_service_conf conf = {
        .loop = ev_default_loop(EVFLAG_AUTO),
        .backend = &sw_backend_sqlite,
        .where = ":memory:",
        .hooks = {w, on_now, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = shipped_rules(),
    };
    char endpoint[SW_ENDPOINT_SIZE];
    struct sw_err err;

    *w = (struct world){.loop = conf.loop, .zmq = sw_endpoints_context()};
    if (sw_service_open(&w->service, &conf, &err) != SW_OK)
        bail_out(NULL, err.text);
    w->router = sw_router_open(
        &(struct sw_endpoint_conf){w->loop, w->zmq, w->service, 64 << 20, 4000, NULL});
    if (sw_router_listen(w->router, "tcp://127.0.0.1:*", NULL, endpoint, &err) != SW_OK)
        bail_out(NULL, err.text);
    w->socket = zmq_socket(w->zmq, ZMQ_DEALER);
    zmq_connect(w->socket, endpoint);
}

static void send_parts(struct world *w, struct sw_buf *part, size_t n)
{
    for (size_t i = 0; i < n; i++)
        zmq_send(w->socket, part[i].p == NULL ? "" : part[i].p, part[i].n,
                 i + 1 < n ? ZMQ_SNDMORE : 0);
    w->sent++;
}

/* Receives one answer into `part`, if there is one, and returns the number of frames. */
static size_t receive(struct world *w, struct sw_buf *part)
{
    size_t n = 0;
    int more = 1;

    while (more) {
        zmq_msg_t m;

        zmq_msg_init(&m);
        if (zmq_msg_recv(&m, w->socket, ZMQ_DONTWAIT) < 0) {
            zmq_msg_close(&m);
            return 0;
        }
        if (n < PARTS_MAX) {
            sw_buf_clear(&part[n]);
            sw_buf_put(&part[n++], zmq_msg_data(&m), zmq_msg_size(&m));
        }
        more = zmq_msg_more(&m);
        zmq_msg_close(&m);
    }
    return n;
}

static void turn(struct world *w)
{
    struct sw_buf part[PARTS_MAX] = {{0}};
    size_t n;

    ev_run(w->loop, EVRUN_NOWAIT);
    while ((n = receive(w, part)) > 0) {
        w->answers++;
        snprintf(w->command, sizeof(w->command), "%.*s", SW_STR_ARG(sw_buf_view(&part[1])));
        w->broken += !sw_str_is(sw_buf_view(&part[0]), "SW1");
        if (n >= 6 && sw_str_is(sw_buf_view(&part[1]), "ANSWER") &&
            !sw_str_is(sw_buf_view(&part[5]), "0")) {
            w->refused++;
            w->without_reason += n < 7 || part[6].n == 0;
        }
    }
    for (size_t i = 0; i < PARTS_MAX; i++)
        sw_buf_free(&part[i]);
}

/* Runs the loop until fewer than `limit` messages are unanswered. */
static void await_answers(struct world *w, uint64_t limit)
{
    time_t end = time(NULL) + TAP_PATIENCE;

    for (turn(w); w->answers + limit <= w->sent; turn(w)) {
        if (time(NULL) > end)
            bail_out(NULL, "a message was not answered");
        usleep(1000);
    }
}

/* Sends the frames once all earlier messages are answered. Returns true if the daemon answers them
 * with `command`. */
static bool ask(struct world *w, const char *const *frames, size_t n, const char *command)
{
    await_answers(w, 1);
    for (size_t i = 0; i < n; i++)
        zmq_send(w->socket, frames[i], strlen(frames[i]), i + 1 < n ? ZMQ_SNDMORE : 0);
    w->sent++;
    await_answers(w, 1);
    return strcmp(w->command, command) == 0;
}

static const char area[] = "{\"specversion\":\"1.0\",\"id\":\"a\",\"source\":\"m\",\"type\":"
                           "\"registry.area\",\"subject\":\"area/1\",\"data\":{\"name\":\"x\"}}";
static const char household[] =
    "{\"specversion\":\"1.0\",\"id\":\"h%u\",\"source\":\"m\",\"type\":\"registry.household\","
    "\"subject\":\"household/"
    "H%u\",\"data\":{\"area\":\"1\",\"kind\":\"unstable\",\"members_n\":3}}";
static const char person[] =
    "{\"specversion\":\"1.0\",\"id\":\"p%u\",\"source\":\"m\",\"type\":\"registry.person\","
    "\"subject\":\"person/P%u\",\"data\":{\"household\":\"H%u\",\"name\":\"张三\"}}";
static const char bill[] =
    "{\"specversion\":\"1.0\",\"id\":\"%u\",\"source\":\"m\",\"type\":\"medical.bill\",\"subject\":"
    "\"household/"
    "H%u\",\"time\":\"2026-11-20T10:00:00+08:00\",\"data\":{\"person\":\"P%u\",\"kind\":"
    "\"inpatient\",\"self_paid\":123.45}}";

static void make_message(struct tap_random *r, struct sw_buf *part, uint32_t serial)
{
    uint32_t who = serial % HOUSEHOLDS;

    sw_buf_cstr(&part[0], "SW1");
    sw_buf_cstr(&part[1], "EVENTS");
    sw_buf_printf(&part[2], "t%u", serial);
    for (size_t i = 3; i < 6; i++)
        sw_buf_printf(&part[i], bill, serial * 3 + (uint32_t)i, who, who);
    if (tap_below(r, 5) == 0) /* sometimes mutate the protocol frames too */
        mutate(r, &part[tap_below(r, 3)]);
    mutate(r, &part[3 + tap_below(r, 3)]);
}

static bool register_household(struct world *w, uint32_t who)
{
    struct sw_buf one = {0};
    struct sw_buf two = {0};
    bool answered;

    sw_buf_printf(&one, household, who, who);
    sw_buf_printf(&two, person, who, who, who);
    answered = ask(w, (const char *[]){"SW1", "EVENTS", "r", area, one.p, two.p}, 6, "ANSWER");
    sw_buf_free(&one);
    sw_buf_free(&two);
    return answered;
}

static void test_frames(struct tap_random *r, uint32_t mutants)
{
    static const char *const hello[] = {"SW1", "HELLO", "live"};
    struct world w;
    struct sw_service_counts counts;
    int registered = 0;

    open_world(&w);
    ok_named(ask(&w, hello, 3, "CREDIT"), "the router greets");
    for (uint32_t h = 0; h < HOUSEHOLDS; h++)
        registered += register_household(&w, h);
    is_int_named(registered, HOUSEHOLDS, "a registry of households");
    for (uint32_t i = 0; i < mutants; i++) {
        struct sw_buf part[6] = {{0}};
        size_t n = tap_below(r, 20) == 0 ? 1 + tap_below(r, 6) : 6;

        make_message(r, part, i);
        send_parts(&w, part, n);
        await_answers(&w, UNANSWERED_MAX);
        for (size_t k = 0; k < 6; k++)
            sw_buf_free(&part[k]);
    }
    ok_named(ask(&w, hello, 3, "CREDIT"), "after the mutants it still greets");
    sw_service_count(w.service, &counts);
    note("%llu answers, %llu of them with refusals; %llu events stored, %llu refused",
         (unsigned long long)w.answers, (unsigned long long)w.refused,
         (unsigned long long)counts.accepted, (unsigned long long)counts.rejected);
    is_int_named(w.answers, w.sent, "every message has one answer");
    is_int_named(w.broken, 0, "every answer speaks the protocol");
    is_int_named(w.without_reason, 0, "every refusal has a reason");
    ok_named(counts.accepted > mutants && counts.rejected > mutants / 10,
             "sound events went in beside wounded ones");
    zmq_close(w.socket);
    sw_router_drain(w.router);
    sw_service_close(w.service);
    sw_router_close(w.router);
    sw_endpoints_context_free(w.zmq);
}

/* ---- rule files --------------------------------------------------------------------------- */

static void keep_utf8(struct sw_buf *text)
{
    for (size_t at = 0;
         (at += sw_utf8_check(sw_str_sub(sw_buf_view(text), at, SIZE_MAX))) < text->n;)
        text->p[at] = '?';
}

/* Writes a bundle {"name": text, …} in which one file is mutated. */
static void pack_mutant(struct tap_random *r, const struct sw_bundle *files, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};
    size_t victim = tap_below(r, (uint32_t)files->n);

    sw_jw_object(&w);
    for (size_t i = 0; i < files->n; i++) {
        struct sw_buf copy = {0};

        sw_buf_str(&copy, files->file[i].text);
        if (i == victim)
            mutate(r, &copy);
        keep_utf8(&copy); /* the bundle is JSON */
        sw_jw_key_str(&w, files->file[i].name);
        sw_jw_str(&w, sw_buf_view(&copy));
        sw_buf_free(&copy);
    }
    sw_jw_end(&w);
}

/* Any rule that loads must have a read-back. */
static void read_back(const struct sw_ruleset *rs, size_t rule)
{
    struct sw_buf text = {0};

    sw_rule_describe(rs, rule, &text);
    sw_buf_free(&text);
}

static void test_rules(struct tap_random *r, uint32_t mutants)
{
    struct sw_bundle *shipped = sw_bundle_load("rules", NULL);
    uint32_t refused = 0;
    uint32_t silent = 0;

    if (shipped == NULL)
        bail_out(NULL, "rules");
    for (uint32_t i = 0; i < mutants; i++) {
        struct sw_buf packed = {0};
        struct sw_diag diag = {0};
        struct sw_bundle *b;
        struct sw_ruleset *rs;

        pack_mutant(r, shipped, &packed);
        b = sw_bundle_unpack(sw_buf_view(&packed), NULL);
        rs = b == NULL ? NULL : sw_ruleset_build(b, "", &diag);
        refused += b != NULL && rs == NULL;
        silent += b != NULL && rs == NULL && (diag.first == NULL || diag.first->message.n == 0);
        for (size_t k = 0; rs != NULL && k < sw_ruleset_rules(rs); k++)
            read_back(rs, k);
        sw_ruleset_free(rs);
        sw_diag_free(&diag);
        sw_buf_free(&packed);
    }
    note("%u of %u mutated rule folders refused", refused, mutants);
    ok_named(refused > mutants / 10, "wounded rule files are refused");
    ok_named(refused < mutants, "unless the wound is harmless");
    is_int_named(silent, 0, "never without a finding");
    sw_bundle_free(shipped);
}

int main(void)
{
    struct tap_random r = tap_seed();
    const char *given = getenv("MUTANTS");
    uint32_t mutants = given == NULL ? 1000 / TAP_SLOW : (uint32_t)strtoul(given, NULL, 10);

    test_frames(&r, mutants);
    test_rules(&r, mutants);
    return done_testing();
}
