/* Fuzzes the secured endpoint as a department with a valid key. Each input line is a message, with
 * frames separated by tabs. Each message must get exactly one answer and leave no memory in use.
 * The register, which this feed may not change, must stay the same. The endpoint is the real one,
 * on a loopback port. */
#include "../unit/ruleset_help.h"
#include "../unit/service_help.h"
#include "base/os/log.h"
#include "replay.h"
#include "service/intake/curve_internal.h"
#include "service/intake/zframe_internal.h"
#include <ev.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

static const char schema[] = "schema: 1\n"
                             "feeds: {a: {source: /a, types: [case.act, registry.match], by: C1},\n"
                             "        b: {source: /b, types: [bill.paid], areas: ['1']}}\n"
                             "events: {bill.paid: {feed: a, fields: {yuan: {type: money}}}}\n";
static const char rules[] =
    "categories: {health: {label: h}}\nlevels: {red: {label: r}}\n"
    "rules: [{rule: r, level: red, label: r, category: health, score: 10, message: m,\n"
    "         when: 'bill.paid.this_year().count() >= 1'}]\n";

static struct sw_endpoint_conf endpoint_conf = {.memory = 64 << 20, .credit = 100};
static struct sw_router *router;
static void *dealer[2];

static void open_service(void)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema)},
                                      {"rules.yaml", sw_str(rules)}};
    struct sw_diag diag = {0};
    struct sw_service_conf conf = {
        .loop = endpoint_conf.loop,
        .backend = &sw_backend_sqlite,
        .where = ":memory:",
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = build_rules(files, SW_COUNTOF(files), &diag),
    };

    sw_diag_free(&diag);
    endpoint_conf.service = open_service_with(&conf);
    push_event(endpoint_conf.service, "registry.area", "area/1", "{\"name\":\"x\"}");
    push_event(endpoint_conf.service, "registry.household", "household/H", "{\"area\":\"1\"}");
    push_event(endpoint_conf.service, "registry.person", "person/P", "{\"household\":\"H\"}");
}

static void open_endpoint(void)
{
    static struct sw_curve key[3]; /* the keys of the two feeds and of the server */
    static struct sw_credential known[2];
    static struct sw_credentials all = {.at = known, .n = 2};
    char file[] = "/tmp/shouwang-fuzz-XXXXXX";
    char endpoint[SW_ENDPOINT_SIZE];
    int fd = mkstemp(file);
    struct sw_err err;

    sw_log_level = SW_LOG_ERROR;
    endpoint_conf.loop = ev_default_loop(0);
    endpoint_conf.zmq = sw_endpoints_context();
    endpoint_conf.credentials = &all;
    open_service();
    router = sw_router_open(&endpoint_conf);
    SW_ASSERT(sw_curve_make(&key[2], &err) == SW_OK && dprintf(fd, "%s", key[2].secret) > 0);
    SW_ASSERT(sw_router_listen(router, "tcp://127.0.0.1:*", file, endpoint, &err) == SW_OK);
    close(fd);
    unlink(file);
    for (size_t i = 0; i < SW_COUNTOF(dealer); i++) {
        SW_ASSERT(sw_curve_make(&key[i], &err) == SW_OK);
        known[i] = (struct sw_credential){
            {&"ab"[i], 1}, SW_CURVE_KEY, sw_str(key[i].public), SW_DAY_NEVER};
        dealer[i] = zframe_socket(endpoint_conf.zmq, ZMQ_DEALER, ZFRAME_MAX);
        curve_client(dealer[i], &key[i], key[2].public);
        SW_ASSERT(zframe_connect(dealer[i], endpoint, &err) == SW_OK);
    }
}

static void talk(void *socket, struct sw_str text)
{
    struct zframes answer = {0};
    struct sw_endpoint_counts counts;
    struct sw_str line;
    struct sw_str frame;
    uint64_t sent;
    int n = 0;

    sw_router_count(router, &counts);
    for (sent = counts.messages; n < 50 && sw_str_split(&text, '\n', &line); n++, sent++) {
        while (sw_str_split(&line, '\t', &frame))
            SW_ASSERT(zframe_send(socket, frame, line.p != NULL));
    }
    while (counts.messages < sent || counts.bytes > 0) {
        ev_run(endpoint_conf.loop, counts.bytes > 0 ? EVRUN_NOWAIT : EVRUN_ONCE);
        usleep(1); /* repeats are answered just before the loop would sleep */
        sw_router_count(router, &counts);
    }
    while (n > 0) {
        SW_ASSERT(zmq_poll(&(zmq_pollitem_t){socket, 0, ZMQ_POLLIN, 0}, 1, 60000) != 0);
        for (; zframes_receive(socket, &answer, 2); n--)
            SW_ASSERT(n > 0 && sw_str_is(zframes_at(&answer, 0), "SW1"));
    }
    zframes_free(&answer);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_engine_counts county;

    if (router == NULL)
        open_endpoint();
    for (size_t i = 0; i < SW_COUNTOF(dealer); i++)
        talk(dealer[i], (struct sw_str){(const char *)data, size});
    sw_engine_count(sw_service_engine(endpoint_conf.service), &county);
    SW_ASSERT(county.areas == 1 && county.households == 1 && county.persons == 1 &&
              county.cadres == 0);
    return 0;
}
