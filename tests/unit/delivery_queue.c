/* Tests a gateway queue on a fake clock: fairness, rate limits, batches, pauses and probes. */
#include "delivery_help.h"
#include "service/delivery/gateway_queue_internal.h"

static struct sw_gateways *gateways;
static struct sw_items items;
static struct sw_gateway_queue queue;
static sw_time ahead; /* the wall clock minus `now` */
static sw_time now;
static enum sw_http_end ends; /* how every request ends */

static void begin(const char *rates)
{
    char config[400];

    snprintf(config, sizeof(config), "sms: {profile: kannel, secrets: {password: x}%s}\n", rates);
    gateways = help_gateways(config, "rules/gateways", NULL);
    items = (struct sw_items){.n = 0};
    now = 1000 * SW_SECOND;
    sw_gateway_queue_init(&queue, SW_STR("sms"), &items);
    sw_gateway_queue_use(&queue, sw_gateway_at(gateways, 0), now);
}

static void end(void)
{
    sw_gateway_queue_free(&queue);
    sw_items_free(&items);
    sw_gateways_free(gateways);
}

/* Queues one message per character, using the character as the phone number. A space means a group
 * chat. */
static void add(const char *phones, enum sw_rank rank)
{
    for (const char *p = phones; *p != '\0'; p++) {
        char id[24];
        struct sw_item *it;

        snprintf(id, sizeof(id), "%llu", (unsigned long long)items.arrivals);
        it = sw_item_new(&items, &(struct sw_message_row){.id = sw_str(id),
                                                          .to = {p, *p != ' '},
                                                          .body = sw_str(phones),
                                                          .rank = (uint8_t)rank});
        it->queue = &queue;
        it->recipient = sw_recipient_index(&queue, it->m.to);
        sw_gateway_queue_put(it, now, now);
    }
}

/* Advances the clock as the outbox would and returns the next item, or NULL if none will ever be
 * due. */
static struct sw_item *next(void)
{
    struct sw_item *it = NULL;

    while (it == NULL) {
        sw_time at = sw_gateway_queue_due(&queue) > sw_gateway_queue_open_at(&queue)
                         ? sw_gateway_queue_due(&queue)
                         : sw_gateway_queue_open_at(&queue);

        if (at == SW_QUEUE_CLOSED)
            return NULL;
        now = at > now ? at : now;
        it = sw_gateway_queue_take(&queue, now);
    }
    it->attempts++;
    sw_gateway_queue_begin(&queue, now);
    sw_recipient_begin(&queue, it->recipient, now);
    return it;
}

static void answer(struct sw_item *it, enum sw_answer a, sw_time wait)
{
    const struct sw_outcome outcome = {
        .answer = a, .end = ends, .wait = wait, .detail = SW_STR("why")};

    SW_ASSERT(it != NULL);
    sw_gateway_queue_end(&queue);
    sw_gateway_queue_record_outcome(&queue,
                                    it->m.to.n == 0 ? NULL : &queue.recipients.at[it->recipient],
                                    &outcome, now, now + ahead);
    sw_recipient_end(it, &outcome, now);
    if (a == SW_ANSWER_ACCEPTED || a == SW_ANSWER_PERMANENT)
        sw_item_free(&items, it);
    else
        sw_gateway_queue_put(it, now + wait, now);
}

/* Checks the recipients of the next requests; a dot in `want` marks a wait. Phone x always fails,
 * and phone y is rate-limited. */
static void goes(const char *want, const char *name)
{
    struct sw_buf got = {0};
    struct sw_item *it;

    for (sw_time was = now; got.n < strlen(want) && (it = next()) != NULL; was = now) {
        char to = it->m.to.p[0];

        sw_buf_printf(&got, "%s%c", now > was ? "." : "", to);
        answer(it,
               to == 'x'   ? SW_ANSWER_RETRY
               : to == 'y' ? SW_ANSWER_RECIPIENT_LIMITED
                           : SW_ANSWER_ACCEPTED,
               0);
    }
    is_str_named(sw_buf_view(&got), want, name);
    sw_buf_free(&got);
}

static void test_turns(void)
{
    begin("");
    add("cc", SW_RANK_REMINDER);
    add("bb", SW_RANK_ALERT);
    for (int i = 0; i < 32; i++)
        add("a", SW_RANK_URGENT);
    goes("aaaaaaaaaaaaaaabaaaaaaaaaaaaaaacaabc", "red first, and nobody starves");
    add("aaaabbc", SW_RANK_ALERT);
    goes("abcabaa", "phones take turns");
    add("xxxxxxxx", SW_RANK_URGENT);
    goes("xxx.x.x", "a bad number is tried less and less");
    add("yyaba", SW_RANK_REMINDER);
    goes("yaba.y", "and holds up nobody, nor does one that has had enough");
    end();
}

static void test_twins(void)
{
    struct sw_buf got = {0};
    struct sw_item *first;

    begin("");
    add("y", SW_RANK_ALERT);
    goes("y", "a phone that is closed");
    add("abaycb", SW_RANK_ALERT);
    add("d", SW_RANK_ALERT);
    first = next();
    for (const struct sw_item *it = first; it != NULL; it = sw_gateway_queue_take_twin(first, now))
        sw_buf_str(&got, it->m.to);
    is_str_named(sw_buf_view(&got), "abc", "one text, each open phone once");
    goes("bda.y", "the others go alone");
    sw_buf_free(&got);
    end();
}

static sw_time down_since(void)
{
    struct sw_gateway_counts counts;

    sw_gateway_queue_count(&queue, &counts);
    return counts.down_since;
}

static void test_breaker(void)
{
    const sw_time pauses[] = {1, 2, 4, 8, 16, 32, 60, 60};
    struct sw_item *it[4];
    sw_time was;

    begin("");
    add("                    ", SW_RANK_ALERT);
    for (size_t i = 0; i < 4; i++)
        it[i] = next();
    for (size_t i = 0; i < 4; i++)
        answer(it[i], SW_ANSWER_RETRY, 3600 * SW_SECOND);
    for (size_t i = 0; i < SW_COUNTOF(pauses); i++) {
        was = now;
        it[0] = next();
        is_int(now - was, pauses[i] * SW_SECOND);
        ok_named(next() == NULL, "one probe at a time");
        ahead += 600 * SW_SECOND;
        answer(it[0], SW_ANSWER_RETRY, 3600 * SW_SECOND);
    }
    is_int_named(down_since(), 1000 * SW_SECOND, "an outage keeps its start when the clock leaps");
    ahead = 0;
    answer(next(), SW_ANSWER_DISABLED, 0);
    is_int(sw_gateway_queue_open_at(&queue), now + 300 * SW_SECOND);
    answer(next(), SW_ANSWER_ACCEPTED, 0);
    was = now;
    for (int i = 0; i < 18; i++) {
        is_int_named(down_since(), i < 5 ? 0 : was, "who refuses all is out of order");
        answer(next(), SW_ANSWER_PERMANENT, 0);
    }
    is_int(queue.window, 4);
    is_int_named(now, was, "what was put off goes when the gateway is back");
    answer(next(), SW_ANSWER_DISABLED, 0);
    sw_gateway_queue_use(&queue, queue.gw, now);
    answer(next(), SW_ANSWER_ACCEPTED, 0);
    ok_named(now == was && down_since() == 0, "a reload tries at once");
    end();
}

static void test_account(void)
{
    struct sw_gateway_queue other;

    begin(", rate: [{scope: account, count: 3, window_s: 1}]");
    sw_gateway_queue_init(&other, SW_STR("other"), &items);
    sw_gateway_queue_use(&other, queue.gw, now);
    other.account = &queue;
    sw_gateway_queue_begin(&other, now);
    add("abcdef", SW_RANK_ALERT);
    goes("ab.cde.f", "two gateways, one account");
    sw_gateway_queue_free(&other);
    end();
}

static void test_refused(void)
{
    begin(", rate: [{scope: recipient, count: 2, window_s: 86400}]");
    add("a", SW_RANK_URGENT);
    for (int i = 0; i < 5; i++)
        answer(next(), SW_ANSWER_DISABLED, 0);
    ok_named(now < 86400 * SW_SECOND, "probes do not use up a phone's day");
    for (int i = 0; i < 5; i++)
        answer(next(), SW_ANSWER_UNFIT, 0);
    ok_named(!queue.is_disabled && down_since() > 0, "who can carry nothing is out of order");
    end();
}

static void test_reserve(void)
{
    const char *const rates[] = {", rate: [{scope: recipient, count: 10, window_s: 86400}]",
                                 ", rate: [{scope: account, count: 10, window_s: 86400}]"};

    for (size_t i = 0; i < SW_COUNTOF(rates); i++) {
        begin(rates[i]);
        add("aaaaaaa", SW_RANK_REMINDER);
        goes("aaaaaa", "receipts use a part of a limit");
        add("aaa", SW_RANK_ALERT);
        goes("aa", "alerts a little more");
        add("aaa", SW_RANK_URGENT);
        goes("aa.aaa", "and the rest is kept for red");
        end();
    }
    begin("");
    add("a", SW_RANK_REMINDER);
    answer(next(), SW_ANSWER_RECIPIENT_LIMITED, 3600 * SW_SECOND);
    add("a", SW_RANK_URGENT);
    goes("a.a", "a refused receipt does not hold back a red alert");
    add("a", SW_RANK_URGENT);
    answer(next(), SW_ANSWER_RATE_LIMITED, 3600 * SW_SECOND);
    ok_named(down_since() > 0, "a gateway that closes for an hour is out of order");
    end();
}

/* With random responses, no rate limit is exceeded in any window and no message is lost. */
static void test_random(void)
{
    enum { REQUESTS = 20000, PHONES = 8 };
    static sw_time started[PHONES + 1][2 * REQUESTS];
    struct tap_random random = tap_seed();
    struct sw_item *flying[4] = {NULL};
    size_t n[PHONES + 1] = {0};
    size_t too_soon = 0;

    begin(", rate: [{count: 5, window_s: 2}, {scope: recipient, count: 2, window_s: 7}]");
    ends = SW_HTTP_UNKNOWN; /* so that each request counts towards its phone's limit */
    for (size_t step = 0; step < 10 * (size_t)REQUESTS && (step < REQUESTS || items.n > 0);
         step++) {
        struct sw_item **it = &flying[tap_below(&random, 4)];
        size_t to = tap_below(&random, PHONES);
        size_t a = tap_below(&random, 20);

        if (step < REQUESTS && tap_below(&random, 2) == 0)
            add((char[]){(char)('a' + to), 0}, (enum sw_rank)tap_below(&random, SW_RANKS));
        if (*it != NULL)
            answer(*it, a < SW_ANSWER_UNFIT ? (enum sw_answer)a : SW_ANSWER_ACCEPTED,
                   (sw_time)to * SW_SECOND);
        if ((*it = next()) == NULL)
            continue;
        to = (size_t)((*it)->m.to.p[0] - 'a');
        too_soon += n[to] >= 2 && now - started[to][n[to] - 2] < 7 * SW_SECOND;
        too_soon += n[PHONES] >= 5 && now - started[PHONES][n[PHONES] - 5] < 2 * SW_SECOND;
        started[to][n[to]++] = now;
        started[PHONES][n[PHONES]++] = now;
    }
    is_int(too_soon, 0);
    is_int(items.n + queue.waiting, 0);
    end();
}

int main(void)
{
    if (freopen("/dev/null", "w", stderr) == NULL)
        return 1;
    test_turns();
    test_twins();
    test_breaker();
    test_account();
    test_refused();
    test_reserve();
    test_random();
    return done_testing();
}
