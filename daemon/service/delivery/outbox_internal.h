/* outbox_internal.h - the declarations shared by outbox.c and attempt.c. Private to delivery/. */
#ifndef DELIVERY_OUTBOX_INTERNAL_H
#define DELIVERY_OUTBOX_INTERNAL_H

#include "gateway_queue_internal.h"
#include <ev.h>

/* One request to a gateway and the messages that it carries. It exists from the time when they are
 * marked as `sending` until the response arrives. */
struct sw_outbox_attempt {
    struct sw_outbox *outbox;
    struct sw_gateway_queue *queue;
    /* the outbox's count of gateway reloads when the request was sent, to detect a reload before
     * the response */
    uint32_t uses;
    uint32_t n;
    /* the `n` messages of the request; each points to the member `m` of a struct sw_item */
    const struct sw_message_row *m[];
};

struct sw_outbox {
    struct ev_loop *loop;
    struct sw_sender *sender;
    struct sw_outbox_sink sink;
    uint64_t seed;
    /* How often the outbox has been given a new set of gateways by sw_outbox_use(). It shows
     * whether the gateways were reloaded while a request was in flight. */
    uint32_t uses;
    ev_timer timer;
    bool is_woken; /* the scheduler is about to run */
    struct sw_intern names;
    /* one queue of waiting messages for each gateway; the table `names` maps a gateway's name to
     * its index here */
    SW_ROWS(struct sw_gateway_queue *) queues;
    uint32_t turn; /* round-robin counter that selects the next gateway queue */
    struct sw_items items;
    struct sw_heap expiry;
    /* heap of (time, handle): when each red alert will have waited too long */
    struct sw_heap patience;
    bool is_draining;
    sw_time dropped; /* messages created up to this time are dropped instead of sent */
    sw_time last_run;
};

struct sw_outbox_time {
    /* the current time on the service's calendar clock, used for expiry and for times that are
     * stored */
    sw_time log;
    sw_time steady; /* the monotonic clock, for retries, pauses and rate limits */
    /* false if the service suspects that its calendar clock is wrong; nothing is sent then */
    bool is_certain;
};

/* Returns the current time on the service's calendar clock and on the monotonic clock. */
struct sw_outbox_time sw_outbox_clocks(const struct sw_outbox *o);
/* Returns the SMS segments that the provider of a queue's gateway bills for a message. */
uint32_t sw_outbox_segments(const struct sw_outbox *o, const struct sw_gateway_queue *queue,
                            const struct sw_message_row *m);
/* Makes the scheduler run in the next iteration of the event loop. */
void sw_outbox_wake(struct sw_outbox *o);

/* Checks whether a message must no longer be sent, because it has expired by `now` or was created
 * at or before the time given to sw_outbox_drop(). */
bool sw_message_is_expired(const struct sw_outbox *o, const struct sw_message_row *m, sw_time now);
/* Ends a message that has expired or is dropped: reports its final status through the outbox's
 * `finish` callback, frees the item and returns true. Returns false for any other message. The item
 * must already have been taken off its queue. */
bool sw_item_expire_if_due(struct sw_outbox *o, struct sw_item *it, sw_time now);
/* Checks whether a message that was taken from its queue may be sent now. If not, ends it or puts
 * it back. */
bool sw_item_may_leave(struct sw_outbox *o, struct sw_item *it, struct sw_outbox_time now);

/* Creates an attempt, which is one request to a gateway, for the message `first`, with capacity for
 * `most` messages. The caller counts the request against the gateway's and the recipients'
 * limits. */
struct sw_outbox_attempt *sw_outbox_attempt_new(struct sw_outbox *o, struct sw_item *first,
                                                uint32_t most);
/* Adds a message to a request that is being prepared, marks the message as being sent (ITEM_TAKEN),
 * and increments its number of attempts. */
void sw_outbox_attempt_add(struct sw_outbox_attempt *attempt, struct sw_item *it);
/* Sends the request for an attempt whose messages have been committed as `sending`. The attempt
 * frees itself when it ends. The outbox's `change` and `finish` callbacks are never called from
 * inside this call. */
void sw_outbox_attempt_send(struct sw_outbox_attempt *attempt);

#endif
