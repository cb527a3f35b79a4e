/* gateway_queue.h - the queue of one gateway. gateway_queue.c decides when the next request may
 * start, and recipient_queue.c decides which message goes next.
 *
 * Private to delivery/ and owned by the outbox. There is no I/O and no clock here: all times are
 * arguments, in microseconds of the monotonic clock. */
#ifndef DELIVERY_GATEWAY_QUEUE_H
#define DELIVERY_GATEWAY_QUEUE_H

#include "items.h"
#include <shouwang/base/heap.h>
#include <shouwang/base/intern.h>
#include <shouwang/delivery/outbox.h>

#define SW_QUEUE_CLOSED INT64_MAX /* a time meaning "not until the state changes" */

/* The start times of recent requests. This enforces a rate limit exactly over any window, whereas a
 * token bucket can let twice the count through within one window. */
struct sw_rate_log {
    SW_ROWS(sw_time) times;
    uint32_t retained; /* how many times to retain: the highest count of any applicable limit */
};

/* The messages waiting for one phone number. All messages without a recipient, such as those for a
 * group chat, share one queue, which failures never pause. */
struct sw_recipient_queue {
    struct sw_heap ready[SW_RANKS]; /* handles of due items, by urgency, in order of arrival */
    struct sw_rate_log started;
    sw_time paused_until;
    sw_time wakes;    /* time of this queue's newest entry in the `asleep` heap */
    uint64_t request; /* handle of the first item of the last request to this recipient */
    uint32_t in_flight;
    uint32_t failures; /* consecutive failed attempts */
    bool has_turn[SW_RANKS];
};

struct sw_gateway_queue {
    char *name;
    uint32_t number;             /* index of this queue in the outbox */
    const struct sw_gateway *gw; /* NULL if no gateway of this name is configured */

    const struct sw_items *items;
    struct sw_intern receivers;
    /* indexed by the recipient's number in `receivers` */
    SW_ROWS(struct sw_recipient_queue) recipients;
    /* per urgency, the recipients in round-robin order: (turn number, recipient) */
    struct sw_heap turns[SW_RANKS];
    struct sw_heap asleep; /* paused or rate-limited recipients: (wake-up time, recipient) */
    struct sw_heap later;  /* items that are not due yet: (due time, handle) */
    int64_t turns_given, turns_taken;
    uint64_t newest; /* handle of the most recently queued untried item */
    size_t waiting;

    uint32_t in_flight; /* requests that are leased or in flight */
    uint32_t window;    /* current limit of `in_flight`; a failure halves it, a success adds one */
    uint32_t failures;  /* consecutive failed requests */
    uint32_t strikes;   /* the consecutive failures that count towards the circuit breaker */
    uint32_t refusals;  /* messages rejected permanently since the last accepted one */
    sw_time paused_until;
    sw_time failing_since; /* time of the first of the current failures or rejections */
    char why[400];         /* description of the last failure */
    bool is_disabled;
    struct sw_rate_log started, of_account;
    /* the first queue of the same account, whose `of_account` is the shared log */
    struct sw_gateway_queue *account;

    struct sw_hist taken;
    struct sw_gateway_counts counts;
};

/* ---- gateway_queue.c ---------------------------------------------------------------------- */

/* Initialises an empty queue that has no gateway yet. `name` is copied and `items` is borrowed. */
void sw_gateway_queue_init(struct sw_gateway_queue *queue, struct sw_str name,
                           const struct sw_items *items);
/* Frees the queue's memory, but neither its items nor the struct itself. */
void sw_gateway_queue_free(struct sw_gateway_queue *queue);
/* Assigns a gateway to the queue, or NULL if it is no longer configured. A gateway that was down is
 * tried at once, because the new configuration may have fixed it. */
void sw_gateway_queue_use(struct sw_gateway_queue *queue, const struct sw_gateway *gw, sw_time now);
/* Returns the earliest time at which another request may start, or SW_QUEUE_CLOSED if the
 * concurrency limit is reached. */
sw_time sw_gateway_queue_open_at(const struct sw_gateway_queue *queue);
/* Counts a starting request against the concurrency and rate limits. */
void sw_gateway_queue_begin(struct sw_gateway_queue *queue, sw_time now);
/* Releases the concurrency slot of a finished or abandoned request. */
void sw_gateway_queue_end(struct sw_gateway_queue *queue);
/* Updates the concurrency limit, pause and circuit breaker with the outcome of a request.
 * `recipient` is NULL for a message without a recipient. */
void sw_gateway_queue_record_outcome(struct sw_gateway_queue *queue,
                                     const struct sw_recipient_queue *recipient,
                                     const struct sw_outcome *outcome, sw_time now);
/* Fills *out with the queue's statistics, except the ages of its messages. `ahead` is the wall
 * clock minus the monotonic clock. */
void sw_gateway_queue_count(const struct sw_gateway_queue *queue, sw_time ahead,
                            struct sw_gateway_counts *out);

/* Returns the pause after this many consecutive failures: none for the first two, then 1 s,
 * doubling up to a minute. */
sw_time sw_pause_after(uint32_t failures);
/* Returns the earliest time at which the gateway's rate limits of `scope` allow another request,
 * given the log `b`. Returns 0 if no limit has been reached. */
sw_time sw_rates_allow(const struct sw_gateway *gw, enum sw_rate_scope scope,
                       const struct sw_rate_log *b);
/* Records the start of a request in the log `b`, if the gateway has a rate limit of `scope`. */
void sw_rates_record(const struct sw_gateway *gw, enum sw_rate_scope scope, struct sw_rate_log *b,
                     sw_time now);

/* ---- recipient_queue.c -------------------------------------------------------------------- */

/* Returns the index of the queue for `receiver`, creating the queue if necessary. */
uint32_t sw_recipient_index(struct sw_gateway_queue *queue, struct sw_str receiver);
/* Returns the earliest time at which a message may be sent to this recipient. Returns
 * SW_QUEUE_CLOSED while a request to a failing recipient is in flight. */
sw_time sw_recipient_open_at(const struct sw_gateway_queue *queue, uint32_t recipient);
/* Counts a starting request against the recipient's rate limits. */
void sw_recipient_begin(struct sw_gateway_queue *queue, uint32_t recipient, sw_time now);
/* Updates the recipient's failure count and pause when the item's request has ended. `outcome` is
 * NULL if the request was not sent or its result cannot be attributed to this item. */
void sw_recipient_end(const struct sw_item *it, const struct sw_outcome *outcome, sw_time now);

/* Queues an item, which becomes eligible for sending at `due`. */
void sw_gateway_queue_put(struct sw_item *it, sw_time due, sw_time now);
/* Removes and returns the next item to send, or NULL if none is eligible. Takes amortised
 * logarithmic time in the number of waiting items. */
struct sw_item *sw_gateway_queue_take(struct sw_gateway_queue *queue, sw_time now);
/* Removes and returns an item for another recipient that can share a request with `first`, which
 * was just taken. Returns NULL if there is none. */
struct sw_item *sw_gateway_queue_take_twin(struct sw_item *first, sw_time now);
/* Returns a lower bound for the time at which an item becomes eligible: 0 if one may be eligible
 * now, or SW_QUEUE_CLOSED if nothing is scheduled. */
sw_time sw_gateway_queue_due(const struct sw_gateway_queue *queue);
/* Cancels all retry delays and the pauses of failing recipients. */
void sw_gateway_queue_cancel_delays(struct sw_gateway_queue *queue, sw_time now);
/* Frees the recipient queues and the heaps of a gateway queue. */
void sw_recipients_free(struct sw_gateway_queue *queue);

#endif
