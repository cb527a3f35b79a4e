/* Tests fairness at intake, counted in events rather than time. A month-end flood over many
 * connections must not delay another feed or connection, or use more than its share of memory. */
#include "../lib/tap.h"
#include "ruleset_help.h"
#include "service/intake/fair_queue_internal.h"
#include "service_help.h"

enum { CONNECTIONS = 8, EVENTS = 500, TURN = 32, MEMORY = 4 << 20 };

static const char schema[] = "schema: 1\nfeeds: {a: {source: a}, b: {source: b}}\n"
                             "events: {a.x: {feed: a}, b.x: {feed: b}}\n";
static const char rules[] =
    "categories: {c: {label: c}}\nlevels: {red: {label: r}}\n"
    "rules: [{rule: r, level: red, label: r, category: c, score: 10, message: m,\n"
    "         when: 'b.x.this_year().count() >= 1'}]\n";

static struct fair_queue queue;
static struct peer flood[CONNECTIONS], urgent, other;
static uint64_t sent, answered;

static void add(struct peer *peer, const char *feed, uint32_t events)
{
    size_t end[EVENTS];
    struct zframes m = {.end = end};

    for (; m.n < events; end[m.n++] = m.bytes.n, sent++)
        sw_buf_printf(&m.bytes,
                      "{\"specversion\":\"1.0\",\"source\":\"%s\",\"id\":\"%d\",\"type\":\"%s.x\","
                      "\"subject\":\"household/H%d\",\"data\":{}}",
                      feed, (int)sent, feed, (int)sent % 500);
    peer->feed = sw_str(feed);
    fair_queue_add(&queue, peer, &m, events);
    sw_buf_free(&m.bytes);
}

static void on_answer(void *ctx, const struct queued_message *l)
{
    (void)ctx;
    answered += l->stored;
}

/* Returns the number of events that are processed before this peer's queue is empty. */
static uint64_t wait_for(const struct peer *peer)
{
    uint64_t before = queue.events;

    while (peer->first != NULL)
        ev_run(queue.loop, EVRUN_ONCE);
    return queue.events - before;
}

static void open_county(void)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema)},
                                      {"rules.yaml", sw_str(rules)}};
    struct sw_diag diag = {0};
    struct sw_service_conf conf = {
        .loop = ev_default_loop(0),
        .backend = &sw_backend_sqlite,
        .where = ":memory:",
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = build_rules(files, SW_COUNTOF(files), &diag),
    };
    char subject[32];

    sw_diag_free(&diag);
    queue = (struct fair_queue){.loop = conf.loop,
                                .service = open_service_with(&conf),
                                .memory = MEMORY,
                                .answer = on_answer};
    push_event(queue.service, "registry.area", "area/1", "{\"name\":\"x\"}");
    for (int i = 0; i < 500; i++) {
        snprintf(subject, sizeof(subject), "household/H%d", i);
        push_event(queue.service, "registry.household", subject, "{\"area\":\"1\"}");
    }
    fair_queue_start(&queue, "test");
}

int main(void)
{
    open_county();
    for (size_t i = 0; fair_queue_has_capacity(&queue, SW_STR("a")); i++)
        add(&flood[i % CONNECTIONS], "a", EVENTS);
    ok_named(sent > 12000 && queue.bytes < MEMORY / 2 + 100000, "a flood gets half of the memory");
    for (int i = 0; i < 50; i++)
        ev_run(queue.loop, EVRUN_ONCE);
    add(&other, "b", 1);
    ok_named(fair_queue_has_capacity(&queue, SW_STR("b")), "another feed has space");
    ok_named(wait_for(&other) <= TURN + 1,
             "and waits for one turn of the flood, on however many connections");
    add(&urgent, "a", 1);
    ok_named(wait_for(&urgent) <= CONNECTIONS * TURN + 1,
             "another connection for one turn of each");
    while (queue.bytes > 0)
        ev_run(queue.loop, EVRUN_ONCE);
    is_int_named((int64_t)answered, (int64_t)sent, "in the end all is stored");
    fair_queue_stop(&queue);
    sw_service_close(queue.service);
    fair_queue_free(&queue);
    return done_testing();
}
