/* rogue.c - misbehaving peers for the ZeroMQ endpoints.
 *
 *   rogue endless ENDPOINT [KEY_FILE SERVER_KEY]  sends 1 GiB; prints whether it was cut off
 *   rogue deaf ENDPOINT KEY_FILE SERVER_KEY       sends rubbish and never reads, until killed
 *   rogue flood ENDPOINT KEY_FILE SERVER_KEY      likewise with large events, ignoring its credit
 *   rogue lossy FROM TO                           forwards a feed but drops every 100th message
 *   rogue say AT                                  publishes stdin once it has a subscriber
 *   rogue hear ENDPOINT KEY_FILE SERVER_KEY       prints whether it is allowed to subscribe */
#include "intake/curve.h"
#include "intake/zframe.h"
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <unistd.h>

static void *context;
static void *monitor;
static char bytes[60000];

static void *call(int type, int events, char **argv)
{
    void *socket = zframe_socket(context, type, ZFRAME_MAX);
    struct sw_curve own;

    if (argv[1] != NULL) {
        SW_ASSERT(sw_curve_load(&own, argv[1], NULL) == SW_OK);
        curve_client(socket, &own, argv[2]);
    }
    zframe_option(socket, ZMQ_RCVHWM, 1);
    zframe_option(socket, ZMQ_SNDHWM, 4);
    zframe_option(socket, ZMQ_RCVBUF, 4096);
    monitor = zframe_monitor(context, socket, events);
    SW_ASSERT(zmq_connect(socket, argv[0]) == 0);
    return socket;
}

/* Returns the next socket monitor event, or 0 if none arrives within a minute. */
static int next_event(void)
{
    int value;

    zmq_poll(&(zmq_pollitem_t){monitor, 0, ZMQ_POLLIN, 0}, 1, 60000);
    return zframe_monitored(monitor, &value);
}

static void send_events(void *socket, int n, size_t size)
{
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "HELLO", 5, 0);
    zmq_send(socket, "SW1", 3, ZMQ_SNDMORE);
    zmq_send(socket, "EVENTS", 6, ZMQ_SNDMORE);
    zmq_send(socket, "tag", 3, ZMQ_SNDMORE);
    for (int i = 0; i < n; i++)
        zmq_send_const(socket, bytes, size, i + 1 < n ? ZMQ_SNDMORE : 0);
}

static void endless(char **argv)
{
    send_events(call(ZMQ_DEALER, ZMQ_EVENT_DISCONNECTED, argv), (1 << 30) / sizeof(bytes),
                sizeof(bytes));
    puts(next_event() != 0 ? "cut" : "not cut");
}

static void deaf(char **argv)
{
    for (void *socket = call(ZMQ_DEALER, 0, argv);; usleep(1000))
        send_events(socket, 200, 2);
}

static void flood(char **argv)
{
    for (void *socket = call(ZMQ_DEALER, 0, argv);;)
        send_events(socket, 100, 400);
}

static void lossy(char **argv)
{
    void *from = zframe_socket(context, ZMQ_SUB, ZFRAME_MAX);
    void *to = zframe_socket(context, ZMQ_PUB, ZFRAME_MAX);
    struct zframes m = {0};

    zframe_option(to, ZMQ_SNDHWM, 100000);
    zframe_option(from, ZMQ_RECONNECT_IVL, 2);
    zmq_setsockopt(from, ZMQ_SUBSCRIBE, "", 0);
    SW_ASSERT(zmq_connect(from, argv[0]) == 0 && zmq_bind(to, argv[1]) == 0);
    for (unsigned int n = 0; zmq_poll(&(zmq_pollitem_t){from, 0, ZMQ_POLLIN, 0}, 1, 10) >= 0;
         zframe_events(to)) {
        while (zframes_receive(from, &m, 2)) {
            if (++n % 100 != 0)
                zframe_send(to, zframes_at(&m, 1), false);
        }
    }
}

static void say(char **argv)
{
    void *socket = zframe_socket(context, ZMQ_XPUB, ZFRAME_MAX);

    zframe_option(socket, ZMQ_SNDHWM, 0);
    SW_ASSERT(zmq_bind(socket, argv[0]) == 0 && zmq_recv(socket, bytes, 1, 0) == 1);
    while (fgets(bytes, sizeof(bytes), stdin) != NULL)
        zmq_send(socket, bytes, strlen(bytes), 0);
    pause();
}

static void hear(char **argv)
{
    call(ZMQ_SUB, ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH, argv);
    puts(next_event() == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH ? "kept out" : "not kept out");
}

int main(int argc, char **argv)
{
    static const struct {
        const char *name;
        void (*run)(char **argv);
    } kinds[] = {{"endless", endless}, {"deaf", deaf}, {"flood", flood},
                 {"lossy", lossy},     {"say", say},   {"hear", hear}};

    context = sw_endpoints_context();
    memset(bytes, 'x', sizeof(bytes));
    for (size_t i = 0; argc > 2 && i < SW_COUNTOF(kinds); i++) {
        if (strcmp(argv[1], kinds[i].name) == 0) {
            kinds[i].run(argv + 2);
            _exit(fflush(stdout));
        }
    }
    return 2;
}
