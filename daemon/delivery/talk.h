/* talk.h - what sender.c and poll.c share: one request to a gateway, with the token that it needs.
 * Private to delivery. */
#ifndef DELIVERY_TALK_H
#define DELIVERY_TALK_H

#include "eval.h"
#include <ev.h>
#include <shouwang/delivery/sender.h>
#include <sys/queue.h>

struct sw_courier {
    struct ev_loop *loop;
    struct sw_http *http;
    struct sw_gateways *gateways;
    sw_courier_heard heard;
    void *ctx;
    LIST_HEAD(talks, talk) talks;
    LIST_HEAD(tokens, token) tokens;
    struct poller *pollers;
    bool is_draining;
};

/* Owner: itself, from sw_talk_new() until `end` has returned or the courier is freed. */
struct talk {
    const struct sw_gateway *gw;
    const struct request *request;
    struct sw_attempt attempt;
    struct sw_arena arena; /* for whatever is to live as long */
    /* Later, once. Either the request had a `result`, or it never left because of `failure`. */
    void (*end)(struct talk *t, const struct sw_http_result *result,
                const struct sw_outcome *failure);
    void *ctx;

    struct sw_courier *courier; /* NULL: it is gone, and libcurl still has the request */
    struct sw_gateways *held;
    LIST_ENTRY(talk) all;
    STAILQ_ENTRY(talk) waiting; /* for a token */
    bool is_with_curl, had_stale_token;
    ev_timer soon;             /* tells what was known at once: */
    struct sw_outcome failure; /* accepted: a file was written */
};

/* talk.c. Between the two the caller fills in the first members. */
struct talk *sw_talk_new(struct sw_courier *c, const struct sw_gateway *gw,
                         const struct request *request);
void sw_talk_begin(struct talk *t);
struct sw_outcome sw_unfit(struct sw_str why);
sw_time sw_steady_now(void);
void sw_tokens_forget(struct sw_courier *c); /* all but those that are being fetched */
void sw_talks_free(struct sw_courier *c);

/* poll.c */
void sw_polls_begin(struct sw_courier *c); /* for c->gateways */
/* `m` was accepted under `gateway_id`: it is asked about if its gateway wants to be asked. */
void sw_polls_follow(struct sw_courier *c, const struct sw_gateway *gw,
                     const struct sw_message_row *m, struct sw_str gateway_id);
void sw_polls_free(struct sw_courier *c);

#endif
