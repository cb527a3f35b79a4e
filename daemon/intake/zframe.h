/* zframe.h - frames in or out, without waiting. Private to intake.
 *
 * Any call into ZeroMQ may end with EINTR before it did anything, when a signal comes at the wrong
 * moment: SIGCHLD when a snapshot is written is enough. Taken for "the peer is gone" or "there is
 * no more" in the middle of a message, that loses an answer, or takes the rest of one message for
 * the beginning of the next. Here such calls are made again. */
#ifndef INTAKE_ZFRAME_H
#define INTAKE_ZFRAME_H

#include <shouwang/intake/endpoints.h>
#include <zmq.h>

/* False: there is nobody, or no room. */
bool zframe_send(void *socket, struct sw_str s, bool more);
bool zframe_send_all(void *socket, const struct sw_str *frame, size_t n); /* as one message */
/* What of ZMQ_POLLIN and ZMQ_POLLOUT can be done now; 0 when the context is closing. */
int zframe_events(void *socket);

/* A message in memory of our own. It has people's numbers, so it is wiped there and in the library
 * when it is done with. Zero is an empty one. */
struct zframes {
    struct sw_buf bytes;
    size_t *end; /* of each frame in them */
    size_t n, cap;
    size_t dropped;          /* frames behind those */
    size_t size;             /* bytes of both */
    int fd;                  /* of the connection it came over, -1: none */
    char key[SW_CURVE_SIZE]; /* that its sender has proved to a server, else empty */
};

/* The next message in place of what *m had; frames beyond `most` are dropped. False: none has come.
 */
bool zframes_receive(void *socket, struct zframes *m, size_t most);
/* Empty where there is no such frame. */
struct sw_str zframes_at(const struct zframes *m, size_t i);
struct zframes zframes_copy(const struct zframes *m); /* no larger than it must be */
void zframes_clear(struct zframes *m);                /* keeps some room for the next */
void zframes_free(struct zframes *m);

/* ---- sockets -------------------------------------------------------------------------------- */

/* A larger frame ends its connection. ZeroMQ makes room for one as soon as its size is announced,
 * also by a stranger during the handshake. */
enum { ZFRAME_MAX = 1 << 20, ZFRAME_SECURED_MAX = 80 << 10 };

/* One that does not linger and finds out dead peers. */
void *zframe_socket(void *ctx, int type, int64_t frame_max);
void zframe_option(void *socket, int option, int value);
/* `bound` (SW_ENDPOINT_SIZE, or NULL) gets the endpoint with a wild-card port filled in. */
enum sw_code zframe_bind(void *socket, const char *endpoint, char *bound, struct sw_err *err);
enum sw_code zframe_connect(void *socket, const char *endpoint, struct sw_err *err);

/* A socket where these ZMQ_EVENT_… of another are told; the next of them, 0: there is none. */
void *zframe_monitor(void *ctx, void *socket, int events);
int zframe_monitored(void *monitor, int *value);
void zframe_monitor_close(void *socket, void *monitor);

#endif
