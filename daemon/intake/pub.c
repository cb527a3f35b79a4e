/* pub.c - a PUB socket. The daemon publishes changes of cases with it, and a department's publisher
 * its events. Messages are not stored for absent subscribers. */
#include "curve.h"
#include "zframe.h"
#include <shouwang/base/mem.h>
#include <shouwang/intake/endpoints.h>
#include <stdlib.h>

enum { SEND_QUEUE_MAX = 10000 };

struct sw_pub {
    void *socket, *zap;
    const char *subscriber;
};

struct sw_pub *sw_pub_open(void *ctx, const struct sw_curve *own, const char *subscriber)
{
    struct sw_pub *p = sw_calloc(1, sizeof(*p));

    p->socket = zframe_socket(ctx, ZMQ_PUB, ZFRAME_SECURED_MAX);
    zframe_option(p->socket, ZMQ_SNDHWM, SEND_QUEUE_MAX);
    if (own != NULL) {
        p->zap = curve_zap_open(ctx);
        p->subscriber = subscriber;
        curve_server(p->socket, own);
    }
    return p;
}

enum sw_code sw_pub_listen(struct sw_pub *p, const char *endpoint, char bound[SW_ENDPOINT_SIZE],
                           struct sw_err *err)
{
    return zframe_bind(p->socket, endpoint, bound, err);
}

static bool admits(void *ctx, struct sw_str key, struct sw_str from)
{
    const struct sw_pub *p = ctx;

    (void)from;
    return sw_str_is(key, p->subscriber);
}

void sw_pub_admit(struct sw_pub *p)
{
    if (p->zap != NULL)
        curve_zap_answer(p->zap, admits, p);
    zframe_events(p->socket); /* makes ZeroMQ process pending subscriptions */
}

void sw_pub_send(struct sw_pub *p, struct sw_str type, struct sw_str body)
{
    if (p != NULL && zframe_send(p->socket, type, true))
        zframe_send(p->socket, body, false);
}

void sw_pub_close(struct sw_pub *p)
{
    if (p == NULL)
        return;
    zmq_close(p->socket);
    if (p->zap != NULL)
        zmq_close(p->zap);
    free(p);
}
