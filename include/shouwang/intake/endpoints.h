/* endpoints.h - the ZeroMQ doors: how events come in, and where cases are told. The wire protocol
 * is in daemon/intake/protocol.md. Layer: intake. */
#ifndef SHOUWANG_INTAKE_ENDPOINTS_H
#define SHOUWANG_INTAKE_ENDPOINTS_H

#include <shouwang/intake/credentials.h>
#include <sys/types.h>

struct ev_loop;
struct sw_router;
struct sw_sub;
struct sw_pub;

enum { SW_ENDPOINT_SIZE = 256, SW_TOPICS_MAX = 16 };

/* What it points to outlives the door; but the part is closed first, for it answers through it. */
struct sw_door_conf {
    struct ev_loop *loop;
    void *zmq; /* sw_doors_context() */
    struct sw_service *service;
    size_t memory;   /* bytes it may hold of what has come and is not answered */
    uint32_t credit; /* events that a router's peer is asked not to have more of unanswered */
    /* A router with these is secured: it speaks CURVE with feeds alone, one to a context. NULL: it
     * is the county's own, and whoever can connect may say anything. */
    struct sw_credentials *credentials;
};

struct sw_door_counts {
    uint64_t messages, events, bad_frames, answers, unreachable;
    uint64_t no_room;             /* how often a feed had all the memory it may have */
    uint64_t cut, bad_handshakes; /* connections that we ended, or that did not come about */
    uint64_t connections, bytes;  /* now: that stand; of messages that are not answered */
};

/* The acknowledged door: a ROUTER socket, on any number of endpoints. A secured one has a key for
 * each, else `key_file` is NULL. `bound`: the endpoint with a wild-card port filled in. */
struct sw_router *sw_router_open(const struct sw_door_conf *conf);
enum sw_code sw_router_listen(struct sw_router *r, const char *endpoint, const char *key_file,
                              char bound[SW_ENDPOINT_SIZE], struct sw_err *err) SW_MUST_USE;
void sw_router_count(const struct sw_router *r, struct sw_door_counts *out);
/* No more reading; answers still go out until sw_router_close(). Both do nothing with NULL. */
void sw_router_drain(struct sw_router *r);
void sw_router_close(struct sw_router *r);

struct sw_subscription {
    const char *connect;
    const char *feed;           /* whose publisher it is; NULL: the county's own */
    const char *key, *key_file; /* its public key and our secret one; NULL: in the clear */
    const char *topic[SW_TOPICS_MAX];
    size_t n_topics; /* 0: all */
};

/* The door without answers: a SUB socket connected to a publisher. `to` outlives it. */
enum sw_code sw_sub_open(struct sw_sub **out, const struct sw_door_conf *conf,
                         const struct sw_subscription *to, struct sw_err *err) SW_MUST_USE;
void sw_sub_count(const struct sw_sub *s, struct sw_door_counts *sum); /* adds to it */
void sw_sub_close(struct sw_sub *s);

/* The way out, best effort: a PUB socket. Frames: type, CloudEvent. With `own` (else NULL) it is
 * secured, for the one `subscriber` of that public key, who is let in by the next sw_pub_admit().
 */
struct sw_pub *sw_pub_open(void *ctx, const struct sw_curve *own, const char *subscriber);
enum sw_code sw_pub_listen(struct sw_pub *p, const char *endpoint, char bound[SW_ENDPOINT_SIZE],
                           struct sw_err *err) SW_MUST_USE;
void sw_pub_admit(struct sw_pub *p);
/* Whoever is too slow misses some: nothing waits here. NULL: does nothing. */
void sw_pub_send(struct sw_pub *p, struct sw_str type, struct sw_str body);
void sw_pub_close(struct sw_pub *p);

/* Only whom we admit can connect there: a socket in a folder, and no port. */
bool sw_door_is_guarded(struct sw_str endpoint);
/* The group of that name; none of it: NULL. SW_ENOTFOUND with what to do. */
enum sw_code sw_door_group(const char *name, gid_t *gid, struct sw_err *err) SW_MUST_USE;
/* Who may connect to a guarded endpoint that is bound: our user and this group, NULL: that of our
 * process. Of others it changes nothing. */
enum sw_code sw_door_admit(const char *endpoint, const char *group, struct sw_err *err) SW_MUST_USE;

/* A zmq context for all. */
void *sw_doors_context(void);
void sw_doors_context_free(void *ctx);

#endif
