/* Tests the acknowledged ZeroMQ endpoint under a constant stream of signals. Every message, small
 * or large, must get exactly one complete answer. A ZeroMQ call interrupted by a signal has done
 * nothing and must be repeated, and the end of a large message is handled in the next loop
 * iteration. */
#include "service/intake/endpoints.h"
#include "../lib/tap.h"
#include "service/intake/publisher.h"
#include "service_help.h"
#include <ev.h>
#include <pthread.h>
#include <shouwang/base/mem.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <zmq.h>

enum { MESSAGES = 600, MANY = 1000, CREDIT = 4000, SIGNAL_EVERY = 20 /* microseconds */ };
enum { UNREAD = 600, REFUSED = 250 }; /* messages with unread answers; bad events in each */

static volatile sig_atomic_t signals;
static char endpoint[SW_ENDPOINT_SIZE];
static void *context;
static unsigned int answered, wrong, unexplained;

static void on_signal(int number)
{
    (void)number;
    signals++;
}

static void storm(long us)
{
    const struct sigaction act = {.sa_handler = on_signal};
    const struct itimerval every = {{0, us}, {0, us}};

    sigaction(SIGALRM, &act, NULL);
    setitimer(ITIMER_REAL, &every, NULL);
}

/* ---- the publisher, on a thread that blocks signals --------------------------------------- */

static size_t receive(void *socket, char part[8][64])
{
    size_t n = 0;
    int more = 1;
    size_t size = sizeof(more);

    while (more != 0) {
        char extra[64];
        char *to = n < 8 ? part[n] : extra;
        int length = zmq_recv(socket, to, 63, 0);

        if (length < 0)
            return 0;
        to[length < 63 ? length : 63] = '\0';
        n++;
        zmq_getsockopt(socket, ZMQ_RCVMORE, &more, &size);
    }
    return n;
}

/* Returns the number of events in a message: usually a few, sometimes at or near the maximum. */
static int events_in(unsigned int number)
{
    return number % 100 == 99 ? MANY - (int)(number / 100) : 1 + (int)(number % 20);
}

static void send_message(void *socket, unsigned int number)
{
    int events = events_in(number);
    char text[200];

    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "EVENTS", 6, ZMQ_SNDMORE);
    snprintf(text, sizeof(text), "%u", number);
    zmq_send(socket, text, strlen(text), ZMQ_SNDMORE);
    for (int i = 0; i < events; i++) {
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"%u-%d\",\"type\":"
                 "\"registry.cadre\",\"subject\":\"cadre/"
                 "C%u\",\"data\":{\"name\":\"王\",\"phone\":\"13800138000\"}}",
                 number, i, number);
        zmq_send(socket, text, strlen(text), i + 1 < events ? ZMQ_SNDMORE : 0);
    }
}

/* Checks that the frames are exactly an answer to message `number`. */
static bool is_answer(char part[8][64], size_t n, unsigned int number)
{
    return n == 6 && strcmp(part[0], "SW1") == 0 && strcmp(part[1], "ANSWER") == 0 &&
           (unsigned int)atoi(part[2]) == number &&
           atoi(part[3]) + atoi(part[4]) + atoi(part[5]) == events_in(number);
}

/* Sends 20 events of nearly 1 MiB. Eight of them fit into a message. */
static void check_oversized(void *socket)
{
    static const char event[1000000];
    char part[8][64];

    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "EVENTS", 6, ZMQ_SNDMORE);
    zmq_send(socket, "large", 5, ZMQ_SNDMORE);
    for (int i = 1; i <= 20; i++)
        zmq_send(socket, event, sizeof(event), i < 20 ? ZMQ_SNDMORE : 0);
    ok_named(receive(socket, part) == 6 + 20 * 3 && strcmp(part[5], "20") == 0,
             "the answer to an oversized message names every event");
}

static void *publish(void *done)
{
    const int patience = TAP_PATIENCE * 1000;
    void *socket = zmq_socket(context, ZMQ_DEALER);
    char part[8][64];
    size_t n;

    zmq_setsockopt(socket, ZMQ_RCVTIMEO, &patience, sizeof(patience));
    zmq_connect(socket, endpoint);
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "HELLO", 5, ZMQ_SNDMORE);
    zmq_send(socket, "history", 7, 0);
    ok_named(receive(socket, part) == 3 && strcmp(part[1], "ERROR") == 0,
             "an unknown mode is refused, and not taken for live");
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "HELLO", 5, ZMQ_SNDMORE);
    zmq_send(socket, "live", 4, 0);
    receive(socket, part);
    for (unsigned int i = 0; i < MESSAGES; i++) {
        send_message(socket, i);
        n = receive(socket, part);
        answered += n > 0;
        wrong += n > 0 && !is_answer(part, n, i);
        if (n == 0)
            break;
    }
    check_oversized(socket);
    zmq_close(socket);
    ev_async_send(ev_default_loop(0), done);
    return NULL;
}

/* Sends invalid events without reading the answers, then lets a second client publish. Returns the
 * socket still open, because answers to a disconnected peer are dropped for a different reason. */
static void *stay_deaf(void *done)
{
    const int one = 1;
    void *socket = zmq_socket(context, ZMQ_DEALER);

    zmq_setsockopt(socket, ZMQ_RCVHWM, &one, sizeof(one));
    zmq_connect(socket, endpoint);
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "HELLO", 5, 0);
    for (int i = 0; i < UNREAD; i++) {
        zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
        zmq_send(socket, "EVENTS", 6, ZMQ_SNDMORE);
        zmq_send(socket, "x", 1, ZMQ_SNDMORE);
        for (int k = 0; k < REFUSED; k++)
            zmq_send(socket, "{}", 2, k + 1 < REFUSED ? ZMQ_SNDMORE : 0);
    }
    publish(done);
    return socket;
}

/* Spends the whole credit on messages of one event, and reads only when the daemon has answered
 * them all, as happens after a slow commit. */
static void test_whole_credit(struct ev_loop *loop, const struct sw_router *router)
{
    const int one = 1, unlimited = 0;
    void *socket = zmq_socket(context, ZMQ_DEALER);
    const time_t end = time(NULL) + TAP_PATIENCE;
    struct sw_endpoint_counts before, counts;
    unsigned int in_order = 0;
    char part[8][64];

    sw_router_count(router, &before);
    zmq_setsockopt(socket, ZMQ_RCVHWM, &one, sizeof(one));
    zmq_setsockopt(socket, ZMQ_SNDHWM, &unlimited, sizeof(unlimited));
    zmq_connect(socket, endpoint);
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "HELLO", 5, 0);
    for (unsigned int i = 0; i < CREDIT; i++)
        send_message(socket, 20 * i);
    do {
        ev_run(loop, EVRUN_NOWAIT);
        sw_router_count(router, &counts);
    } while ((counts.events < before.events + CREDIT || counts.bytes > 0) && time(NULL) < end);
    is_int_named(counts.unreachable, before.unreachable, "within the credit no answer is dropped");
    while (counts.unreachable == before.unreachable && in_order < CREDIT && time(NULL) < end) {
        ev_run(loop, EVRUN_NOWAIT);
        if (zmq_poll(&(zmq_pollitem_t){socket, 0, ZMQ_POLLIN, 0}, 1, 1) > 0)
            in_order += is_answer(part, receive(socket, part), 20 * in_order);
    }
    is_int_named(in_order, CREDIT, "and all arrive, in order");
    zmq_close(socket);
}

/* Selects the invalid events of a message. Every refusal must be reported, though not every one
 * with its reason. */
static bool is_bad(int i)
{
    return i % 3 == 0 || (i > 500 && i < 800);
}

static void on_refused(void *ctx, uint64_t mark, struct sw_str reason, struct sw_str text)
{
    (void)ctx;
    (void)text;
    answered++;
    wrong += !is_bad((int)mark);
    unexplained += sw_str_is(reason, "more");
}

static void on_stored(void *ctx, uint64_t mark)
{
    (void)ctx;
    answered++;
    wrong += is_bad((int)mark);
}

static void *publish_bad(void *done)
{
    struct sw_publisher_conf conf = {
        .endpoint = endpoint, .batch = MANY, .refused = on_refused, .stored = on_stored};
    struct sw_publisher *p;
    struct sw_err err;
    char text[200];
    enum sw_code rc = sw_publisher_open(&p, &conf, &err);

    for (int i = 0; i < MANY && rc == SW_OK; i++) {
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"source\":\"bad\",\"id\":\"%d\",\"type\":\"%s\","
                 "\"subject\":\"cadre/D\",\"data\":{\"name\":\"王\",\"phone\":\"13800138000\"}}",
                 i, is_bad(i) ? "none" : "registry.cadre");
        rc = sw_publish(p, sw_str(text), (uint64_t)i, &err);
    }
    if (rc != SW_OK || sw_publisher_flush(p, &err) != SW_OK)
        bail_out(NULL, err.text);
    sw_publisher_close(p);
    ev_async_send(ev_default_loop(0), done);
    return NULL;
}

/* Replaces the C library's function, so that one thread can skip time without sleeping. */
static thread_local time_t skipped_seconds;

int clock_gettime(clockid_t clock, struct timespec *ts)
{
    int rc = (int)syscall(SYS_clock_gettime, clock, ts);

    ts->tv_sec += skipped_seconds;
    return rc;
}

/* Publishes several messages at once after a long idle period. */
static void *publish_after_pause(void *done)
{
    struct sw_publisher_conf conf = {.endpoint = endpoint,
                                     .batch = 2,
                                     .patience = TAP_PATIENCE * SW_SECOND,
                                     .stored = on_stored};
    struct sw_publisher *p;
    struct sw_err err;
    char text[200];
    enum sw_code rc = sw_publisher_open(&p, &conf, &err);

    for (int i = 0; i < 5 && rc == SW_OK; i++) {
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"source\":\"pause\",\"id\":\"%d\",\"type\":"
                 "\"registry.cadre\",\"subject\":\"cadre/"
                 "E\",\"data\":{\"name\":\"王\",\"phone\":\"13800138000\"}}",
                 i);
        rc = sw_publish(p, sw_str(text), 1, &err);
        if (rc == SW_OK && i == 0) {
            rc = sw_publisher_flush(p, &err);
            skipped_seconds = 8 * 3600;
        }
    }
    if (rc == SW_OK)
        rc = sw_publisher_flush(p, &err);
    if (rc != SW_OK)
        note("%s", err.text);
    sw_publisher_close(p);
    ev_async_send(ev_default_loop(0), done);
    return NULL;
}

static void on_put_off(void *ctx, struct sw_str why)
{
    snprintf(ctx, sizeof(((struct sw_err *)NULL)->text), "%.*s", SW_STR_ARG(why));
}

/* If the daemon is down, the publisher reports it before its timeout expires. */
static void test_nobody_there(void)
{
    struct sw_err reported = {.text = ""};
    struct sw_publisher_conf conf = {.endpoint = "ipc:///nowhere/events",
                                     .silence = SW_SECOND / 100,
                                     .patience = SW_SECOND / 2,
                                     .ctx = reported.text,
                                     .deferred = on_put_off};
    struct sw_publisher *p;
    struct sw_err err;

    SW_ASSERT(sw_publisher_open(&p, &conf, &err) == SW_OK);
    SW_ASSERT(sw_publish(p, SW_STR("{}"), 1, &err) == SW_OK);
    is_int_named(sw_publisher_flush(p, &err), SW_EUNKNOWN, "nobody is there");
    is_str_named(sw_str(reported.text), err.text, "which was said before");
    sw_publisher_close(p);
}

static void *publish_one(void *to)
{
    struct sw_publisher_conf conf = {.endpoint = to, .silence = SW_SECOND / 20};
    struct sw_publisher *p;
    struct sw_err err;

    if (sw_publisher_open(&p, &conf, &err) != SW_OK ||
        sw_publish(p, SW_STR("{}"), 1, &err) != SW_OK || sw_publisher_flush(p, &err) != SW_OK)
        bail_out(NULL, err.text);
    sw_publisher_close(p);
    return NULL;
}

/* Sends SW1 and the given words to the client with the routing id `id`. */
static void reply(void *socket, const char *id, const char *const *word)
{
    zmq_send(socket, id, 5, ZMQ_SNDMORE);
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    for (; *word != NULL; word++)
        zmq_send(socket, *word, strlen(*word), word[1] == NULL ? 0 : ZMQ_SNDMORE);
}

/* Plays a daemon that answers only HELLO, until events arrive. Returns how often it did. */
static int greet_until_events(void *socket, char part[8][64])
{
    int greetings = 0;

    while (receive(socket, part) > 2 && strcmp(part[2], "HELLO") == 0) {
        reply(socket, part[0], (const char *[]){"CREDIT", "100", NULL});
        greetings++;
    }
    return greetings;
}

static void test_busy_daemon(void)
{
    const int patience = TAP_PATIENCE * 1000;
    void *socket = zmq_socket(context, ZMQ_ROUTER);
    size_t size = sizeof(endpoint);
    char part[8][64];
    pthread_t thread;

    zmq_setsockopt(socket, ZMQ_RCVTIMEO, &patience, sizeof(patience));
    SW_ASSERT(zmq_bind(socket, "ipc://*") == 0);
    zmq_getsockopt(socket, ZMQ_LAST_ENDPOINT, endpoint, &size);
    SW_ASSERT(pthread_create(&thread, NULL, publish_one, endpoint) == 0);
    greet_until_events(socket, part);
    ok_named(greet_until_events(socket, part) >= 5,
             "a busy daemon does not get the events again at once");
    is_str_named(sw_str(part[2]), "EVENTS", "but after a long time, since an answer may be lost");
    reply(socket, part[0], (const char *[]){"ANSWER", "1", "1", "0", "0", NULL});
    pthread_join(thread, NULL);
    zmq_close(socket);
}

static pthread_t start_publisher(ev_async *done, void *(*run)(void *done))
{
    pthread_t thread;
    sigset_t all;
    sigset_t before;

    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    SW_ASSERT(pthread_create(&thread, NULL, run, done) == 0);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return thread;
}

/* ---- the endpoint ------------------------------------------------------------------------- */

static sw_time on_now(void *ctx)
{
    (void)ctx;
    return INT64_C(1795233600) * SW_SECOND;
}

static void on_done(struct ev_loop *loop, ev_async *w, int revents)
{
    (void)w;
    (void)revents;
    ev_break(loop, EVBREAK_ALL);
}

int main(void)
{
    struct sw_service_conf conf = {
        .loop = ev_default_loop(EVFLAG_AUTO),
        .backend = &sw_backend_sqlite,
        .where = ":memory:",
        .hooks = {NULL, on_now, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = shipped_rules(),
    };
    const char *any = "ipc://*"; /* the kernel buffers less for IPC than for TCP */
    struct sw_router *router;
    struct sw_endpoint_counts counts;
    struct sw_service *part;
    struct sw_err err;
    ev_async done;
    pthread_t thread;
    void *deaf;

    context = sw_endpoints_context();
    if (sw_service_open(&part, &conf, &err) != SW_OK)
        bail_out(NULL, err.text);
    router = sw_router_open(
        &(struct sw_endpoint_conf){conf.loop, context, part, 16 << 20, CREDIT, NULL});
    if (sw_router_listen(router, any, NULL, endpoint, &err) != SW_OK)
        bail_out(NULL, err.text);
    ev_async_init(&done, on_done);
    ev_async_start(conf.loop, &done);
    thread = start_publisher(&done, publish);
    storm(SIGNAL_EVERY);
    ev_run(conf.loop, 0);
    storm(0);
    pthread_join(thread, NULL);
    sw_router_count(router, &counts);
    note("%d signals in %u messages", (int)signals, MESSAGES);
    ok_named(signals > MESSAGES / 10, "signals came in between");
    is_int_named(answered, MESSAGES, "every message was answered");
    is_int_named(wrong, 0, "by a whole answer that is its own");
    is_int_named(counts.answers, MESSAGES + 1, "once each, like the oversized one");
    is_int_named(counts.unreachable, 0, "and no answer was dropped");

    answered = wrong = 0;
    thread = start_publisher(&done, stay_deaf);
    ev_run(conf.loop, 0);
    pthread_join(thread, &deaf);
    /* the second client may finish long before the first is processed */
    for (time_t end = time(NULL) + TAP_PATIENCE;; ev_run(conf.loop, EVRUN_NOWAIT)) {
        sw_router_count(router, &counts);
        /* Each publisher greets twice and sends an oversized message; the deaf one greets once. */
        if (counts.messages == 2 * (3 + MESSAGES) + 1 + UNREAD && counts.bytes == 0)
            break;
        if (time(NULL) > end)
            bail_out(NULL, "not every message was processed");
    }
    zmq_close(deaf);
    note("%d answers dropped", (int)counts.unreachable);
    ok_named(counts.unreachable > UNREAD / 4, "answers that are not read are not kept for ever");
    is_int_named(answered - wrong, MESSAGES, "others have theirs");

    answered = wrong = 0;
    thread = start_publisher(&done, publish_bad);
    ev_run(conf.loop, 0);
    pthread_join(thread, NULL);
    is_int_named(answered, MANY, "a message full of mistakes: each event has its word");
    is_int_named(wrong, 0, "and the right one");
    ok_named(unexplained > 200, "most without the reason");

    answered = wrong = 0;
    thread = start_publisher(&done, publish_after_pause);
    ev_run(conf.loop, 0);
    pthread_join(thread, NULL);
    is_int_named(answered, 5, "a pause longer than our patience is no silence of the daemon");
    test_whole_credit(conf.loop, router);
    test_nobody_there();
    test_busy_daemon();
    sw_router_drain(router);
    sw_service_close(part);
    sw_router_close(router);
    sw_endpoints_context_free(context);
    return done_testing();
}
