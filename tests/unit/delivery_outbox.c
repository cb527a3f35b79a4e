/* Tests the outbox scheduler on a real event loop, against a server that is fast, slow, failing,
 * hanging or dead, and a store that commits after a delay. */
#include "base/os/log.h"
#include "delivery_double.h"
#include "virtual_time.h"

/* ---- gateways and messages ---------------------------------------------------------------- */

static const char *const hook =
    "profile: hook\nversion: 1\nkind: webhook\nsecrets: [key]\nparams: {url: {required: true}}\n"
    "input: {event: required, msg_id: required}\n"
    "request: {method: POST, url: \"${url}\", headers: {webhook-id: \"${msg_id}\", X-Key: "
    "\"${key}\"}, body: {json_value: event}, timeout_s: 1}\n"
    "response:\n  parse: none\n  success: {status: 2xx}\n  classes: {rate_limited: [{status: "
    "[429]}], disabled: [{status: [410]}], permanent: [{status: [400]}], default: retry}\n"
    "retry: {delays_s: [0, 1, 1, 10], jitter: 0.2}\nreceipts: none\ninbound: none\n";

/* An SMS vendor that takes two phones in a request, and one request a second from each account. */
static const char *const vendor =
    "profile: vendor\nversion: 1\nkind: sms\n"
    "params: {url: {required: true}, customer: {required: true}}\n"
    "input: {text: required, mobiles: required, msg_id: required}\n"
    "sign: [{phones: {join: mobiles, sep: \",\"}}]\n"
    "request:\n  url: \"${url}\"\n  headers: {webhook-id: \"${msg_id}\"}\n"
    "  query: {to: \"${phones}\", text: \"${text}\"}\n"
    "response:\n  parse: none\n  success: {status: 2xx}\n"
    "  classes: {rate_limited: [{status: [429]}], default: retry}\n"
    "limits:\n  batch: 2\n  account: \"${customer}\"\n"
    "  rate: [{scope: account, count: 1, window_s: 1}]\n"
    "retry: {delays_s: [0, 1]}\nreceipts: none\ninbound: none\n";

static void put_vendor(struct sw_buf *config, const char *name, const char *path,
                       const char *account)
{
    sw_buf_printf(config,
                  "%s: {profile: vendor, params: {url: \"http://127.0.0.1:%u%s\", customer: %s}}\n",
                  name, sw_httpd_port(httpd), path, account);
}

static struct sw_gateways *make_gateways(void)
{
    static const struct {
        const char *name, *path, *extra;
    } rows[] = {
        {"ok", "/ok", ""},       {"late", "/late", ", concurrency: 5"},
        {"e500", "/500", ""},    {"e410", "/410", ""},
        {"e429", "/429", ""},    {"e400", "/400", ""},
        {"flip", "/flip", ""},   {"once", "/once", ""},
        {"never", "/never", ""}, {"rated", "/ok", ", rate: [{count: 3, window_s: 1}]"},
    };
    struct sw_buf config = {0};
    struct sw_gateways *g;

    for (size_t i = 0; i < SW_COUNTOF(rows); i++)
        sw_buf_printf(&config,
                      "%s: {profile: hook, params: {url: \"http://127.0.0.1:%u%s\"}, secrets: "
                      "{key: hunter2}%s}\n",
                      rows[i].name, sw_httpd_port(httpd), rows[i].path, rows[i].extra);
    sw_buf_printf(&config,
                  "dead: {profile: hook, params: {url: \"http://127.0.0.1:%u/\"}, secrets: {key: "
                  "hunter2}}\n",
                  dead_port());
    put_vendor(&config, "sms", "/ok", "county");
    put_vendor(&config, "sms2", "/ok", "county");
    put_vendor(&config, "city", "/ok", "city");
    put_vendor(&config, "busy", "/429", "town");
    g = help_gateways(config.p, help_folder, NULL);
    if (g == NULL)
        abort();
    sw_buf_free(&config);
    return g;
}

static struct sw_gateways *gateways;

/* Holds the message "night" back, and calls off the message "old". */
static enum sw_departure sink_departure(void *ctx, const struct sw_message_row *m,
                                        bool may_have_arrived, sw_time now)
{
    (void)ctx;
    (void)now;
    (void)may_have_arrived;
    if (sw_str_is(m->id, "old"))
        return SW_DEPART_NEVER;
    return sw_str_is(m->id, "night") ? SW_DEPART_LATER : SW_DEPART_NOW;
}

static void begin(double commits_take)
{
    const struct sw_outbox_sink sink = {NULL, sink_change,    sink_status, sink_clock, NULL,
                                        NULL, sink_departure, NULL,        NULL,       NULL};

    memset(records, 0, sizeof(records));
    memset(&served, 0, sizeof(served));
    n_records = n_statuses = n_commits = 0;
    commit_takes = commits_take;
    gateways = make_gateways();
    outbox = sw_outbox_new(loop, http, gateways, sink, 42);
}

/* The linker sends the outbox's requests through here, so that those in flight can be counted. */
static size_t in_flight;

struct flight {
    sw_http_done done;
    void *ctx;
};

static void land(void *ctx, const struct sw_http_result *result)
{
    const struct flight f = *(struct flight *)ctx;

    free(ctx);
    in_flight--;
    f.done(f.ctx, result);
}

typeof(sw_http_send) __real_sw_http_send, __wrap_sw_http_send;

void __wrap_sw_http_send(struct sw_http *h, const struct sw_http_request *r, sw_http_done done,
                         void *ctx)
{
    struct flight *f = sw_malloc(sizeof(*f));

    *f = (struct flight){done, ctx};
    in_flight++;
    __real_sw_http_send(h, r, land, f);
}

/* Waits for all requests to finish, so that none leaks into the next test. */
static void end(void)
{
    static bool never;
    double until = ev_time() + 3.;

    sw_outbox_free(outbox);
    outbox = NULL;
    for (size_t i = 0; i < served.n_hanging; i++)
        sw_exchange_answer(served.hanging[i], 200, "text/plain", SW_STR(""));
    while (in_flight > 0 && ev_time() < until)
        help_run(loop, &never, 0.02);
    help_rest(loop, 0.05);
    sw_gateways_free(gateways);
}

static struct sw_message_row message(const char *gateway, const char *id)
{
    return (struct sw_message_row){.id = sw_str(id),
                                   .gateway = sw_str(gateway),
                                   .body = SW_STR("{\"a\":1}"),
                                   .created = 1000,
                                   .expires = now_us() + 3600 * SW_SECOND};
}

static void add(const char *gateway, size_t n)
{
    static unsigned int number;

    for (size_t i = 0; i < n; i++) {
        struct sw_outbox_row row = {.state = SW_OUT_PENDING};
        char id[24];

        snprintf(id, sizeof(id), "%s-%u", gateway, number++);
        row.message = message(gateway, id);
        sw_outbox_add(outbox, &row, false);
    }
}

/* Queues the same text each time, with the phone number as its id. */
static void add_sms(const char *gateway, const char *phone)
{
    struct sw_outbox_row row = {.message = message(gateway, phone)};

    row.message.to = sw_str(phone);
    row.message.body = SW_STR("{\"text\":\"hello\"}");
    sw_outbox_add(outbox, &row, false);
}

static bool wait_statuses(size_t n, double seconds)
{
    double until = ev_time() + seconds;

    while (n_statuses < n && ev_time() < until)
        help_rest(loop, 0.005);
    return n_statuses >= n;
}

static struct sw_gateway_counts counts_of(const char *gateway)
{
    size_t n;
    struct sw_gateway_counts *all = sw_outbox_count(outbox, &n);
    struct sw_gateway_counts found = {.waiting = SIZE_MAX};

    for (size_t i = 0; i < n; i++) {
        if (sw_str_is(all[i].gateway, gateway))
            found = all[i];
    }
    free(all);
    return found;
}

static bool all_once(const char *state)
{
    for (size_t i = 0; i < n_records; i++) {
        if (records[i].statuses != 1 || strcmp(records[i].state, state) != 0)
            return false;
    }
    return true;
}

/* ---- tests -------------------------------------------------------------------------------- */

static double last_beat, longest_gap;

static void on_beat(struct ev_loop *l, ev_timer *w, int events)
{
    double now = ev_time();

    (void)l;
    (void)w;
    (void)events;
    longest_gap = now - last_beat > longest_gap ? now - last_beat : longest_gap;
    last_beat = now;
}

/* Full queues for dead, hanging, failing and slow gateways do not delay a healthy gateway. */
static void test_isolation(void)
{
    static const char *const bad[] = {"dead", "never", "e500", "e410", "late"};
    struct sw_gateway_counts never;
    ev_timer beat;
    double began = ev_time();
    size_t good = 0;

    begin(0.002);
    ev_timer_init(&beat, on_beat, 0.005, 0.005);
    ev_timer_start(loop, &beat);
    last_beat = ev_time();
    for (size_t i = 0; i < SW_COUNTOF(bad); i++)
        add(bad[i], 60);
    add("ok", 60);
    while (good < 60 && ev_time() < began + 5.) {
        help_rest(loop, 0.005);
        good = counts_of("ok").ended[SW_DELIVERY_ACCEPTED];
    }
    note("60 good messages in %.0f ms, longest gap of the loop %.0f ms",
         (ev_time() - began) * 1000., longest_gap * 1000.);
    ok(good == 60 && ev_time() - began < 1.);
    ok_named(longest_gap < 0.2, "the loop never stood still");
    never = counts_of("never");
    ok(never.in_flight > 0 && never.waiting > 40 && never.ended[SW_DELIVERY_ACCEPTED] == 0);
    is_int(never.by_age[SW_AGES - 1], never.waiting);
    ok_named(counts_of("dead").retried <= 8 && counts_of("dead").retried >= 3,
             "a dead gateway costs few attempts");
    ok(counts_of("e410").down_since > 0);
    is_str(counts_of("e410").why, "HTTP 410");
    is_int(counts_of("ok").down_since, 0);
    ok(!sent_without_lease);
    help_rest(loop, 1.3); /* lets the hanging requests time out */
    ok(counts_of("never").retried > 0);
    is_int(counts_of("late").ended[SW_DELIVERY_ACCEPTED], 60);
    ev_timer_stop(loop, &beat);
    end();
}

static void test_window(void)
{
    begin(0.001);
    add("late", 40);
    ok(wait_statuses(40, 5.));
    is_int(served.most_open, 5);
    ok(all_once("accepted"));
    ok(!sent_without_lease);
    end();
}

/* In a long queue, red alerts go first, then other alerts, then reminders. */
static void test_urgent(void)
{
    struct sw_outbox_row row = {.state = SW_OUT_PENDING};
    size_t before[SW_RANKS] = {0};

    begin(0.001);
    for (int i = 0; i < 60; i++) {
        char id[24];

        snprintf(id, sizeof(id), "%d-%d", i == 50 ? SW_RANK_URGENT : i < 40 ? 2 : 1, i);
        row.message = message("late", id);
        row.message.rank = (uint8_t)(id[0] - '0');
        sw_outbox_add(outbox, &row, false);
    }
    ok(wait_statuses(60, 10.));
    for (size_t i = 0; i < n_records; i++) {
        before[0] += records[i].changed_at < record_of(SW_STR("0-50"))->changed_at;
        before[1] += records[i].id[0] == '2' &&
                     records[i].changed_at < record_of(SW_STR("1-59"))->changed_at;
    }
    ok_named(before[0] <= 5, "the most urgent waits for none but those under way");
    ok_named(before[1] <= 5, "and alerts for no reminder");
    end();
}

static void test_rate(void)
{
    begin(0.001);
    add("rated", 7);
    ok(wait_statuses(7, 5.));
    is_int(served.requests, 7);
    for (size_t i = 3; i < 7; i++)
        ok_named(served.times[i] - served.times[i - 3] >= 0.99, "at most three in any second");
    ok(served.times[6] - served.times[0] < 2.5);
    end();
}

/* Gateways share a rate limit only if they use the same account. */
static void test_accounts(void)
{
    begin(-1.);
    add_sms("sms", "13800138001");
    add_sms("sms2", "13800138002");
    add_sms("city", "13800138003");
    ok(wait_statuses(3, 5.) && all_once("accepted"));
    ok_named(served.times[1] - served.times[0] < 0.5, "two accounts send at once");
    ok_named(served.times[2] - served.times[0] >= 0.9, "an account's second gateway waits");
    end();
}

/* Only untried messages share a request, so a retry does not join those that its batch left out. */
static void test_batch_retry(void)
{
    begin(-1.);
    add_sms("busy", "13800138001");
    add_sms("busy", "13800138002");
    add_sms("busy", "13800138003");
    ok(wait_statuses(3, 20.) && all_once("accepted"));
    is_int_named(served.requests, 4, "one refused batch, then each message alone");
    end();
}

/* A message expires on time even if its turn to be sent never comes. */
static void test_expiry_while_waiting(void)
{
    struct sw_outbox_row row = {.message = message("nosuch", "waiting")};

    log_clock.stands = row.message.expires - SW_SECOND;
    begin(-1.);
    sw_outbox_add(outbox, &row, false);
    ev_run(loop, EVRUN_ONCE);
    is_int(counts_of("nosuch").waiting, 1);
    log_clock.stands = row.message.expires;
    for (const sw_time ran = sw_outbox_last_run(outbox); sw_outbox_last_run(outbox) == ran;)
        ev_run(loop, EVRUN_ONCE);
    ok_named(n_statuses == 1 && all_once("expired"), "the scheduler's next run ends the message");
    is_int(counts_of("nosuch").waiting, 0);
    end();
    log_clock.stands = 0;
}

/* A 429 with Retry-After pauses the gateway for that long. No message is lost or changes its id. */
static void test_rate_limited(void)
{
    double began;

    begin(0.001);
    add("e429", 20);
    began = ev_time();
    ok(wait_statuses(20, 5.));
    ok(ev_time() - began >= 0.99);
    ok(all_once("accepted"));
    is_int(served.requests, 21);
    ok(served.times[20] - served.times[0] >= 0.99);
    end();
}

static void test_final_words(void)
{
    struct sw_outbox_row row = {.state = SW_OUT_PENDING};

    begin(-1.);
    add("e400", 3);
    add("nosuch", 2);
    row.message = message("dead", "past");
    row.message.expires = now_us() - 1;
    sw_outbox_add(outbox, &row, false);
    row.message = message("dead", "soon");
    row.message.expires = now_us() + SW_SECOND / 3;
    sw_outbox_add(outbox, &row, false);
    row.message = message("ok", "nobody");
    row.message.body = SW_STR("no json");
    sw_outbox_add(outbox, &row, false);
    is_int_named(n_statuses, 0, "nothing is reported from inside add()");
    ok(wait_statuses(6, 3.));
    is_str(sw_str(record_of(SW_STR("past"))->state), "expired");
    is_int(record_of(SW_STR("past"))->leases, 0);
    is_str(sw_str(record_of(SW_STR("soon"))->state), "expired");
    is_str(sw_str(record_of(SW_STR("soon"))->detail),
           "not accepted by the gateway in time (1 attempts)");
    is_str(sw_str(record_of(SW_STR("nobody"))->state), "unfit");
    is_str(sw_str(record_of(SW_STR("nobody"))->detail), "the event is not JSON");
    is_int(counts_of("e400").ended[SW_DELIVERY_REJECTED], 3);
    is_int_named(counts_of("nosuch").waiting, 2, "those of no gateway wait until there is one");
    for (size_t i = 0; i < n_records; i++) {
        ok(records[i].statuses == 1 && records[i].state[0] != '\0');
        ok(strstr(records[i].detail, "hunter2") == NULL);
    }
    end();
}

/* Due times after a failure lie within ± a fifth of the schedule and differ between messages. */
static void test_jitter(void)
{
    double least = 1e9;
    double most = 0.;
    size_t n = 0;

    begin(-1.);
    add("flip", 400);
    for (double until = ev_time() + 3.; served.requests < 400 && ev_time() < until;)
        help_rest(loop, 0.01);
    for (size_t i = 0; i < n_records; i++) {
        double delay = (double)(records[i].next_at - records[i].changed_at) / 1e6;

        if (records[i].retries != 1 || records[i].leases != 1)
            continue;
        n++;
        least = delay < least ? delay : least;
        most = delay > most ? delay : most;
    }
    note("%zu delays from %.3f to %.3f s", n, least, most);
    ok(n > 100);
    ok(least >= 0.79 && least < 0.85 && most <= 1.2 && most > 1.15);
    ok(wait_statuses(300, 3.));
    end();
}

/* The log's clock is frozen while the system clock is in doubt. Failed messages must still be
 * retried, and must not expire by the wall clock. */
static void test_standing_clock(void)
{
    struct sw_outbox_row row = {.state = SW_OUT_PENDING};

    log_clock.stands = now_us() - 40 * 86400 * SW_SECOND;
    begin(0.001);
    for (size_t i = 0; i < 6; i++) {
        char id[8];

        snprintf(id, sizeof(id), "w-%zu", i);
        row.message = message("once", id);
        row.message.expires = log_clock.stands + 1;
        sw_outbox_add(outbox, &row, false);
    }
    ok(wait_statuses(6, 5.));
    ok(all_once("accepted"));
    ok_named(served.requests > 6, "some were tried again");
    end();
    log_clock.stands = 0;
}

static void test_clock_in_doubt(void)
{
    struct sw_message_row m = message("ok", "now");
    struct sw_outbox_change lease;

    begin(0.001);
    log_clock.in_doubt = true;
    add("ok", 5);
    help_rest(loop, 0.3);
    is_int(served.requests, 0);
    is_int(n_statuses, 0);
    ok(!sw_outbox_claim(outbox, &m, &lease));
    log_clock.in_doubt = false;
    ok_named(wait_statuses(5, 8.), "it looks at the clock by itself");
    ok(all_once("accepted"));
    end();
}

static void test_claim(void)
{
    struct sw_outbox_change lease;
    struct sw_outbox_row row = {.state = SW_OUT_SENDING};
    struct sw_message_row m[6];
    char ids[6][8];
    size_t claimed = 0;

    begin(0.001);
    for (size_t i = 0; i < 6; i++) {
        snprintf(ids[i], sizeof(ids[i]), "c-%zu", i);
        m[i] = message("late", ids[i]);
        claimed += sw_outbox_claim(outbox, &m[i], &lease);
    }
    is_int_named(claimed, 5, "as many as the window holds");
    is_str(lease.message, "c-4");
    ok(lease.state == SW_OUT_SENDING && lease.attempts == 1 && lease.next_at > now_us());
    is_int(sw_outbox_in_flight(outbox), 5);
    for (size_t i = 0; i < 6; i++) {
        record_of(m[i].id)->is_leased = i < 5; /* leased in the same commit as the input */
        row.message = m[i];
        row.attempts = i < 5;
        row.next_at = i < 5 ? lease.next_at : 0;
        sw_outbox_add(outbox, &row, i < 5);
    }
    ok(wait_statuses(6, 3.));
    ok(all_once("accepted"));
    is_int(record_of(SW_STR("c-0"))->leases, 0);
    is_int(record_of(SW_STR("c-5"))->leases, 1);
    ok(!sent_without_lease);
    m[0] = message("ok", "unfit");
    m[0].body = SW_STR("no json");
    ok(sw_outbox_claim(outbox, &m[0], &lease));
    row.message = m[0];
    sw_outbox_add(outbox, &row, true);
    is_int_named(n_statuses, 6, "nothing is reported from inside add()");
    ok(wait_statuses(7, 1.));
    is_str(sw_str(record_of(SW_STR("unfit"))->state), "unfit");
    is_int(sw_outbox_in_flight(outbox), 0);
    m[0] = message("nosuch", "x");
    ok(!sw_outbox_claim(outbox, &m[0], &lease));
    m[0] = message("ok", "x");
    m[0].expires = 1;
    ok(!sw_outbox_claim(outbox, &m[0], &lease));
    sw_outbox_drain(outbox);
    m[0] = message("ok", "x");
    ok(!sw_outbox_claim(outbox, &m[0], &lease));
    end();
}

/* After a restart, messages leased by the previous process wait for the lease; pending ones are
 * sent at once. */
static void test_restart(void)
{
    struct sw_outbox_row leased = {.state = SW_OUT_SENDING, .attempts = 2};
    struct sw_outbox_row pending = {.state = SW_OUT_PENDING, .attempts = 1, .next_at = 5};
    double began = ev_time();

    begin(0.001);
    leased.message = message("ok", "leased");
    leased.next_at = now_us() + SW_SECOND / 2;
    pending.message = message("ok", "pending");
    sw_outbox_add(outbox, &leased, false);
    sw_outbox_add(outbox, &pending, false);
    ok(wait_statuses(1, 2.));
    ok(ev_time() - began < 0.4);
    is_str(sw_str(record_of(SW_STR("pending"))->state), "accepted");
    is_int(record_of(SW_STR("pending"))->attempts, 2);
    ok(wait_statuses(2, 2.));
    ok(ev_time() - began >= 0.49);
    is_int(record_of(SW_STR("leased"))->attempts, 3);
    is_int(record_of(SW_STR("leased"))->requests, 1);
    end();
}

static void test_drain(void)
{
    sw_time ran;

    begin(0.001);
    ran = sw_outbox_last_run(outbox);
    add("late", 30);
    help_rest(loop, 0.02);
    ok(sw_outbox_in_flight(outbox) == 5);
    sw_outbox_drain(outbox);
    help_rest(loop, 0.3);
    is_int(sw_outbox_in_flight(outbox), 0);
    ok(n_statuses >= 5 && n_statuses <= 6);
    ok(sw_outbox_last_run(outbox) > ran);
    end();
}

/* Freeing the outbox while requests are in progress is safe. */
static void test_gone(void)
{
    begin(0.001);
    add("late", 5);
    add("dead", 2);
    help_rest(loop, 0.02);
    ok(in_flight > 0);
    end();
    is_int(in_flight, 0);
}

/* With a random mix of gateways and commit delays, each message finishes once and none is sent
 * without a lease. */
static void test_mixture(void)
{
    static const char *const lanes[] = {"ok", "late", "e400", "once", "e429"};
    struct tap_random random = tap_seed();
    size_t n = 0;

    begin(0.);
    for (int i = 0; i < 60; i++) {
        size_t some = 1 + tap_below(&random, 5);

        commit_takes = tap_below(&random, 3) == 0 ? -1. : (double)tap_below(&random, 20) / 1000.;
        add(lanes[tap_below(&random, SW_COUNTOF(lanes))], some);
        n += some;
        if (tap_below(&random, 3) == 0)
            help_rest(loop, (double)tap_below(&random, 10) / 1000.);
    }
    ok(wait_statuses(n, 20.));
    is_int(n_records, n);
    for (size_t i = 0; i < n_records; i++) {
        if (records[i].statuses != 1)
            note("%s: %u delivery statuses", records[i].id, records[i].statuses);
    }
    is_int(n_statuses, n);
    ok(!sent_without_lease);
    is_int(sw_outbox_in_flight(outbox), 0);
    end();
}

/* Withdrawn messages: a waiting one is dropped, a leased one is not sent, and one in progress is
 * not retried. */
static void test_withdrawn(void)
{
    static const char *const ids[] = {"flying", "leased", "waiting"};

    begin(-1.);
    for (size_t i = 0; i < SW_COUNTOF(ids); i++) {
        sw_outbox_add(outbox, &(struct sw_outbox_row){.message = message("never", ids[i])}, false);
        while (i < 2 && (record_of(sw_str(ids[i]))->leases == 0 || served.requests == 0))
            ev_run(loop, EVRUN_ONCE);
        commit_takes = 0.05;
    }
    for (size_t i = 0; i < SW_COUNTOF(ids); i++)
        sw_outbox_add(outbox,
                      &(struct sw_outbox_row){.message.id = sw_str(ids[i]), .state = SW_OUT_FINAL},
                      false);
    while (sw_outbox_in_flight(outbox) > 0)
        ev_run(loop, EVRUN_ONCE);
    is_int(served.requests, 1);
    is_int(n_statuses + counts_of("never").waiting, 0);
    end();
}

/* If it is unknown whether a message arrived, its status must say so. */
static void test_unknown(void)
{
    struct sw_outbox_row row = {.message = message("never", "lost")};

    log_clock.stands = now_us();
    begin(-1.);
    sw_outbox_add(outbox, &row, false);
    while (served.requests == 0)
        ev_run(loop, EVRUN_ONCE);
    log_clock.stands = row.message.expires;
    ok(wait_statuses(1, 20.) && all_once("unknown"));
    end();
    log_clock.stands = 0;
}

/* A message that may not leave is not sent, even in a batch, and delays no other. */
static void test_departure(void)
{
    begin(-1.);
    add_sms("sms", "night");
    add_sms("sms", "13800138001");
    add_sms("sms", "old");
    ok(wait_statuses(2, 20.));
    is_int(counts_of("sms").ended[SW_DELIVERY_ACCEPTED], 1);
    is_int(counts_of("sms").ended[SW_DELIVERY_SUPERSEDED], 1);
    is_int(counts_of("sms").waiting, 1);
    end();
}

/* Gateways are removed and added while messages are waiting, leased and in progress. */
static void test_other_gateways(void)
{
    struct sw_diag diag = {0};

    begin(0.005);
    add("late", 40);
    add("once", 40);
    for (int i = 0; i < 20; i++) {
        help_rest(loop, 0.001 * i);
        sw_gateways_free(gateways);
        gateways = i % 2 == 0 ? sw_gateways_load(NULL, help_folder, &diag) : make_gateways();
        sw_outbox_use(outbox, gateways);
    }
    ok(wait_statuses(80, 20.) && all_once("accepted"));
    ok(!sent_without_lease);
    sw_diag_free(&diag);
    end();
}

/* The log of the tests above may name gateways and ids, but never secrets, texts or phone
 * numbers. */
static void test_log(void)
{
    static const char *const never[] = {"hunter2", "\"a\"", "no json"};
    char path[160];
    char *text = calloc(1, 1 << 20);
    FILE *f;

    fflush(stderr);
    snprintf(path, sizeof(path), "%s/log", help_folder);
    f = fopen(path, "r");
    ok(f != NULL && fread(text, 1, (1 << 20) - 1, f) > 0);
    if (f != NULL)
        fclose(f);
    ok(strstr(text, " status=rejected ") != NULL && strstr(text, " status=deferred ") != NULL);
    ok(strstr(text, "msg=\"gateway is out of order") != NULL);
    for (size_t i = 0; i < SW_COUNTOF(never); i++)
        ok_named(strstr(text, never[i]) == NULL, never[i]);
    free(text);
    help_remove("log");
}

int main(void)
{
    char path[160];

    help_begin();
    help_write("hook.yaml", hook, 0644);
    help_write("vendor.yaml", vendor, 0644);
    snprintf(path, sizeof(path), "%s/log", help_folder);
    sw_log_level = SW_LOG_DEBUG;
    if (freopen(path, "w", stderr) == NULL)
        return 1;
    loop = ev_loop_new(EVFLAG_AUTO);
    http = sw_http_new(loop, NULL);
    start_server();
    test_withdrawn();
    test_unknown();
    test_departure();
    test_other_gateways();
    test_window();
    test_urgent();
    test_rate();
    test_accounts();
    test_batch_retry();
    test_expiry_while_waiting();
    test_rate_limited();
    test_final_words();
    test_jitter();
    test_claim();
    test_standing_clock();
    test_clock_in_doubt();
    test_restart();
    test_drain();
    test_gone();
    test_mixture();
    test_isolation();
    sw_httpd_stop(httpd);
    sw_http_free(http);
    ev_loop_destroy(loop);
    test_log();
    help_remove("hook.yaml");
    help_remove("vendor.yaml");
    help_end();
    return done_testing();
}
