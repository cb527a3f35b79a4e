/* fair_queue_internal.h - holds the messages that an endpoint has received, and submits their
 * events to the service fairly. Private to intake/.
 *
 * Feeds take turns, and so do the connections of each feed, a few events at a time. A single event
 * therefore waits for one round, not for another feed's month-end batch. The events of one
 * connection stay in order. */
#ifndef INTAKE_FAIR_QUEUE_INTERNAL_H
#define INTAKE_FAIR_QUEUE_INTERNAL_H

#include "base/ranges.h"
#include "peers_internal.h"
#include "service/loop/service.h"
#include "zframe_internal.h"
#include <ev.h>
#include <shouwang/base/mem.h>

/* The most refused events of one message for which the answer gives a reason. This equals the
 * default number of events that publisher.c puts in one message. */
enum { EXPLAINED = 200 };

struct refusal {
    uint32_t index; /* position of the event in its message, from 0 */
    const char *reason;
    char *text;
};

/* One received message, from its arrival to its answer. Owned by the queue. */
struct queued_message {
    struct queued_message *next; /* next message of the same peer */
    struct peer *peer;
    /* the frames of the received message; the last `events` of them hold one event each */
    struct zframes frames;
    uint32_t events, offered, answered;
    /* The numbers of this message's events that were stored, were repeats, and were refused.
     * `waiting` counts the stored events whose subject is not registered yet, and `passed_over`
     * the feed's own messages of which its layouts want nothing. */
    uint32_t stored, repeated, refused, waiting, passed_over;
    SW_ROWS(struct refusal) explained;
    struct sw_ranges unexplained;
    /* why the service could not take one of this message's events for now, so that the sender must
     * resend the message; NULL if that has not happened */
    char *later;
    uint32_t number; /* index of this message in fair_queue.messages */
    bool backfill;
};

/* The peers of one feed that have events to submit, in round-robin order. */
struct feed_queue {
    struct sw_str feed;
    struct peer *first, *last;
    size_t bytes; /* memory used by the feed's messages */
};

/* The queue of one endpoint. The endpoint sets the members up to `is_mute` and calls
 * fair_queue_start(). */
struct fair_queue {
    struct ev_loop *loop;
    struct sw_service *service;
    size_t memory; /* most bytes for all messages together */
    /* Called when every event of a message has a result. For a message without events, called when
     * its turn comes. */
    void (*answer)(void *ctx, const struct queued_message *msg);
    void *ctx;
    bool is_mute; /* the endpoint sends no answers, so a message is done once it is submitted */

    struct sw_source source;
    struct sw_source unreadable_source; /* lists the messages whose events cannot be taken */
    ev_check round;
    /* idle watcher that stops the event loop from sleeping while more events can be submitted */
    ev_idle keep_running;
    SW_ROWS(struct feed_queue) feeds;
    /* all queued messages, indexed by their `number`; NULL for unused numbers */
    SW_ROWS(struct queued_message *) messages;
    SW_ROWS(uint32_t) unused; /* the unused message numbers */
    size_t bytes;
    uint64_t rounds, events;
};

/* Starts the queue. `endpoint` is the name under which refused inputs are listed, and is
 * borrowed. */
void fair_queue_start(struct fair_queue *q, const char *endpoint);
/* Checks whether a feed may queue another message. A feed may hold as much memory as is still free,
 * so a feed that holds little is never locked out (Choudhury and Hahne's dynamic threshold). */
bool fair_queue_has_capacity(struct fair_queue *q, struct sw_str feed);
/* Lists a message whose events cannot be taken among the refused inputs, because its sender may
 * never read an answer. Its frames are not kept, since names in them could not be found. */
void fair_queue_list_unreadable(struct fair_queue *q, struct sw_str feed, enum sw_refusal why,
                                const char *text);
/* Queues a copy of `m`, whose last `events` frames are events, and refuses the frames that it has
 * dropped. `peer` must stay valid until the message is answered. */
void fair_queue_add(struct fair_queue *q, struct peer *peer, const struct zframes *m,
                    uint32_t events);
/* Stops submitting events. Results of events that were already submitted are still delivered. */
void fair_queue_stop(struct fair_queue *q);
/* Frees all messages. Must be called after the service is closed, since results refer to them. */
void fair_queue_free(struct fair_queue *q);

#endif
