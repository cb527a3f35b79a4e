/* Tests the sender against a gateway that uses access tokens: how often a token is fetched, stale
 * and refused tokens, polls that wait for capacity, and a reload or shutdown in the middle of a
 * request. */
#include "delivery_help.h"
#include "service/delivery/sender.h"
#include "virtual_time.h"

static const char profile[] =
    "profile: p\nversion: 1\nkind: sms\nparams: {base: {required: true}}\n"
    "input: {mobiles: required}\n"
    "token: {request: {url: \"${base}/token\"}, value: $.token, ttl: $.ttl}\n"
    "request: {url: \"${base}/send?${token}\", body: {json: {list: mobiles}}}\n"
    "response: {success: {status: 200, all: [{path: $.code, eq: 0}]}, code: $.code,\n"
    "  message_id: $.id, classes: {stale_token: [{code: 1}], clock: [{code: 2}],\n"
    "    default: permanent}}\n"
    "limits: {batch: 9}\n"
    "receipts: none\ninbound: none\n"
    "variants:\n"
    "  dated: {sign: [{t: {now: unix_ms}}], request: {body: {json: [at, \"${t}\"]}}}\n"
    "  nonce: {sign: [{n: {random_hex: 16}}], request: {body: {json: [\"${n}\"]}}}\n"
    "  each: {receipts: {poll: {after_s: [1, 1], request: {url: "
    "\"${base}/${gateway_id}?${token}\"}},\n"
    "    lists: {delivered: $.got}}}\n"
    "  all: {inbound: {poll: {every_s: 1, request: {url: \"${base}/replies?${token}\"}},\n"
    "    items: $, from: $.f, text: $.t, dedup: $.t}}\n";

static const struct sw_message_row good = {{"1-0", 3}, .to = {"13800138000", 11}};
static const struct sw_message_row bad = {{"1-1", 3}, .to = {"110", 3}};

static struct ev_loop *loop;
static struct sw_httpd *httpd;
static struct sw_http *http;
static struct sw_sender *sender;
static const struct sw_gateway *gw;
static struct {
    int tokens, oldest_good, ttl, sends, polls;
    bool refuses;
    char sent[64];
    struct sw_buf next_poll; /* the response to the next poll, if not empty */
} server;
static struct sw_buf reported;
static int awaited, times_full;
static bool is_done;

static void serve(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    const char *body = "{\"code\":0,\"id\":\"g7\"}";
    int64_t token = 0;
    char text[64];

    (void)ctx;
    server.sends += sw_str_is(in->path, "/send");
    if (sw_str_is(in->path, "/token")) {
        snprintf(text, sizeof(text), "{\"token\":%d,\"ttl\":%d}", ++server.tokens, server.ttl);
        body = server.refuses ? "{\"code\":9}" : text;
    } else if (!sw_str_int(in->query, &token) || token < server.oldest_good) {
        body = "{\"code\":1}";
    } else if (sw_str_has(in->body, "\"at\"") && !sw_str_has(in->body, "\"1000000")) {
        body = "{\"code\":2}";
    } else if (sw_str_is(in->path, "/g7")) {
        body = "{\"got\":[\"+8613800138000\"]}";
    } else if (sw_str_is(in->path, "/replies") && server.next_poll.n > 0) {
        sw_exchange_answer(x, 200, "application/json", sw_buf_view(&server.next_poll));
        sw_buf_free(&server.next_poll);
        return;
    } else if (sw_str_is(in->path, "/replies")) {
        body = server.polls++ == 0 ? "[{\"f\":\"1\",\"t\":\"a\"},{\"f\":\"13800138000\"}]" : "[]";
    } else {
        snprintf(server.sent, sizeof(server.sent), "%.*s", SW_STR_ARG(in->body));
    }
    sw_exchange_answer(x, 200, "application/json", sw_str(body));
}

static void on_done(void *n, const struct sw_outcome *each)
{
    for (size_t i = 0; i < *(size_t *)n; i++)
        sw_buf_printf(&reported, "%s ", each[i].class);
    is_done = --awaited == 0;
}

static bool on_heard(void *ctx, enum sw_input_kind kind, struct sw_str body)
{
    (void)ctx;
    if (times_full > 0 && times_full--)
        return false;
    sw_buf_printf(&reported, "%s%.*s ", kind == SW_IN_REPLY ? "reply" : "report", SW_STR_ARG(body));
    is_done = --awaited == 0;
    return true;
}

static void use(const char *variants)
{
    char config[128];
    struct sw_gateways *g;

    snprintf(config, sizeof(config),
             "sms: {profile: p, variants: [%s], params: {base: \"http://127.0.0.1:%d\"}}", variants,
             sw_httpd_port(httpd));
    g = help_gateways(config, help_folder, NULL);
    gw = sw_gateway_at(g, 0);
    sw_sender_use(sender, g);
    sw_gateways_free(g);
}

static void send_times(const struct sw_message_row *m, int n)
{
    static size_t one = 1;

    while (n-- > 0)
        sw_sender_send(sender, gw, &m, 1, on_done, &one);
}

static void expect(int calls, const char *what, const char *name)
{
    is_int_named(reported.n, 0, "nothing is reported from inside a call");
    awaited = calls;
    is_done = false;
    help_run(loop, &is_done, 30.);
    is_str_named(sw_str_trim(sw_buf_view(&reported)), what, name);
    sw_buf_free(&reported);
}

static sw_time second_time;

static bool second_clock(void *ctx, sw_time *now)
{
    (void)ctx;
    *now = second_time;
    return true;
}

static void test_second_clock(void)
{
    use("dated");
    sw_sender_use_clock(sender, second_clock);
    server.sends = 0;
    send_times(&good, 1);
    expect(1, "clock", "a gateway that agrees with neither clock");
    is_int_named(server.sends, 2, "is asked once with each");
    second_time = 1000000500 * SW_SECOND;
    send_times(&good, 1);
    expect(1, "accepted", "a wrong system clock stops no message");
}

static void test_tokens(void)
{
    server.ttl = 7200;
    use("");
    send_times(&good, 3);
    expect(3, "accepted accepted accepted", "three wait");
    is_int_named(server.tokens, 1, "for one token");
    server.oldest_good = 2;
    send_times(&good, 3);
    expect(3, "accepted accepted accepted", "a stale token costs no attempt");
    is_int_named(server.tokens, 2, "and one more token");
    server.oldest_good = 99;
    server.sends = server.ttl = 0;
    send_times(&good, 1);
    expect(1, "stale_token", "a gateway that likes none");
    is_int_named(server.sends, 2, "is asked twice");
    server.oldest_good = 0;
    server.refuses = true;
    send_times(&good, 2);
    expect(2, "disabled disabled", "its time is over, and a wrong secret is no message's fault");
    server.refuses = false;
    send_times(&good, 2);
    use("");
    expect(2, "accepted accepted", "a reload while they wait");
}

static void test_batch(void)
{
    size_t three = 3;

    sw_sender_send(sender, gw, (const struct sw_message_row *[]){&bad, &good, &bad}, 3, on_done,
                   &three);
    expect(1, "unfit accepted unfit", "bad numbers keep nobody back");
    is_str(sw_str(server.sent), "[\"13800138000\"]");
    send_times(&bad, 1);
    expect(1, "unfit", "one alone");
}

static void test_nonce(void)
{
    char before[sizeof(server.sent)];

    use("nonce");
    send_times(&good, 1);
    expect(1, "accepted", "with a nonce");
    memcpy(before, server.sent, sizeof(before));
    send_times(&good, 1);
    expect(1, "accepted", "and again");
    ok_named(strcmp(before, server.sent) != 0, "with another");
}

static void expect_ending(int calls, const char *end, const char *name)
{
    awaited = calls;
    is_done = false;
    help_run(loop, &is_done, 30.);
    is_str_named(sw_str_sub(sw_buf_view(&reported), reported.n - strlen(end), strlen(end)), end,
                 name);
    sw_buf_free(&reported);
}

static void test_bad_polls_are_reported(void)
{
    use("all");
    server.polls = 1;
    sw_buf_printf(&server.next_poll,
                  "[{\"f\":\"1\",\"t\":\"],\\\"\"},{\"f\":\"2\",\"t\":\"b\",\"x\":[1,2]},"
                  "{\"f\":\"3\",\"t\":\"%*s\"}]",
                  2 << 20, "");
    expect(3,
           "reply{\"gateway\":\"sms\",\"id\":\"],\\\"\",\"from\":\"1\",\"text\":\"],\\\"\"} "
           "reply{\"gateway\":\"sms\",\"id\":\"b\",\"from\":\"2\",\"text\":\"b\"} "
           "reply{\"gateway\":\"sms\",\"why\":\"the answer is longer than 1024 KiB: 2 entries "
           "were read and the rest is lost; ask for fewer at a time\",\"unread\":\"\"}",
           "of an oversized answer the whole entries count, and the loss is recorded");
    sw_buf_cstr(&server.next_poll, "[{\"f\":\"13800138000\",\"t\":a}]");
    expect_ending(1, "\"unread\":\"[{\\\"f\\\":\\\"<number>\\\",\\\"t\\\":a}]\"} ",
                  "an answer that is not JSON is recorded");
    for (int i = 0; i < 130; i++)
        sw_buf_cstr(&server.next_poll, i == 0 ? "[1" : i < 129 ? ",1" : ",1]");
    expect_ending(101, "\"30 more entries could not be read\",\"unread\":\"\"} ",
                  "unreadable entries beyond those that are kept are counted");
    use("");
    server.polls = 0;
}

static void test_polls(void)
{
    use("each");
    send_times(&good, 1);
    expect(1, "accepted", "one to ask about");
    use("each");
    expect(
        1,
        "report{\"gateway\":\"sms\",\"message\":\"1-0\",\"state\":\"delivered\",\"detail\":\"\"}",
        "also after a reload");
    times_full = 13; /* longer than the pause between polls */
    use("all");
    expect(2,
           "reply{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"1\",\"text\":\"a\"} "
           "reply{\"gateway\":\"sms\",\"why\":\"id, from or text is missing or "
           "malformed\",\"unread\":\"{\\\"f\\\":\\\"<number>\\\"}\"}",
           "what was fetched waits for space, good or bad");
    is_int_named(server.polls, 1, "and no more is fetched meanwhile");
    server.polls = 0;
    for (int i = 0; i < 1000 && !sw_sender_is_fetching(sender); i++)
        ev_run(loop, EVRUN_ONCE);
    sw_sender_drain(sender);
    times_full = 2;
    while (sw_sender_is_fetching(sender))
        ev_run(loop, EVRUN_ONCE);
    ok_named(reported.n > 0 && strstr(reported.p, "unread") != NULL,
             "a stop waits for what is handed out only once");
    sw_buf_free(&reported);
}

int main(void)
{
    help_begin();
    help_write("p.yaml", profile, 0644);
    loop = ev_loop_new(EVFLAG_AUTO);
    ok(sw_httpd_start(&httpd, loop, SW_STR("127.0.0.1:0"), 20, NULL) == SW_OK);
    sw_httpd_route(httpd, "/", serve, NULL);
    http = sw_http_new(loop, NULL);
    sender = sw_sender_new(loop, http, on_heard, NULL);
    test_tokens();
    test_batch();
    test_nonce();
    test_second_clock();
    test_bad_polls_are_reported();
    test_polls();
    send_times(&good, 2);
    send_times(&bad, 1);
    sw_sender_free(sender);
    help_rest(loop, 0.05);
    sw_http_free(http);
    is_int_named(reported.n, 0, "nothing is reported after it is freed");
    sw_httpd_stop(httpd);
    ev_loop_destroy(loop);
    help_remove("p.yaml");
    help_end();
    return done_testing();
}
