/* outbox_internal.h - the declarations shared by outbox.c and attempt.c. Private to delivery/. */
#ifndef DELIVERY_OUTBOX_INTERNAL_H
#define DELIVERY_OUTBOX_INTERNAL_H

#include "gateway_queue.h"
#include <ev.h>

/* One request and its messages, from the leasing of the messages to the response. */
struct sw_outbox_attempt {
    struct sw_outbox *outbox;
    struct sw_gateway_queue *queue;
    uint32_t uses; /* value of sw_outbox.uses when the request was sent */
    uint32_t n;
    const struct sw_message_row *m[]; /* points to the member `m` of each of the `n` items */
};

struct sw_outbox {
    struct ev_loop *loop;
    struct sw_sender *sender;
    struct sw_outbox_sink sink;
    uint64_t seed;
    uint32_t uses; /* number of calls to sw_outbox_use(), to detect a reload during a request */
    ev_timer timer;
    bool is_woken; /* the timer is already set to fire immediately */
    struct sw_intern names;
    SW_ROWS(struct sw_gateway_queue *) queues; /* indexed by the gateway's number in `names` */
    uint32_t turn; /* round-robin counter that selects the next gateway queue */
    struct sw_items items;
    struct sw_heap expiry;
    bool is_draining;
    sw_time dropped; /* messages created up to this time are dropped instead of sent */
    sw_time last_run;
};

struct sw_outbox_time {
    sw_time log;     /* the service's clock, for expiry and for times that are stored */
    sw_time steady;  /* the monotonic clock, for retries, pauses and rate limits */
    bool is_certain; /* false if the service's clock is in doubt; nothing is sent then */
};

/* Reads both clocks. */
struct sw_outbox_time sw_outbox_clocks(const struct sw_outbox *o);
/* Makes the scheduler run in the next iteration of the event loop. */
void sw_outbox_wake(struct sw_outbox *o);

/* Checks whether a message has expired by `now` or falls under sw_outbox_drop(). */
bool sw_message_is_expired(const struct sw_outbox *o, const struct sw_message_row *m, sw_time now);
/* If the item has expired or is dropped, reports its final status to the sink, frees it and returns
 * true. The item must already have been taken off its queue. */
bool sw_item_expire_if_due(struct sw_outbox *o, struct sw_item *it, sw_time now);

/* Creates an attempt for the item `first`, with capacity for `most` items. The caller counts the
 * request against the gateway's and the recipients' limits. */
struct sw_outbox_attempt *sw_outbox_attempt_new(struct sw_outbox *o, struct sw_item *first,
                                                uint32_t most);
/* Adds an item to an attempt, marks it as taken and increments its attempt count. */
void sw_outbox_attempt_add(struct sw_outbox_attempt *attempt, struct sw_item *it);
/* Sends an attempt whose leases are on disk. The attempt frees itself when it ends. The sink
 * receives no change or status from inside this call. */
void sw_outbox_attempt_send(struct sw_outbox_attempt *attempt);

#endif
