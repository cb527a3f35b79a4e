/* outbox_internal.h - what outbox.c and flight.c share. Private to delivery. */
#ifndef DELIVERY_OUTBOX_INTERNAL_H
#define DELIVERY_OUTBOX_INTERNAL_H

#include "lane.h"
#include <ev.h>

/* One request, from its leases to its answer. */
struct sw_flight {
    struct sw_outbox *outbox;
    struct sw_lane *lane;
    uint32_t uses; /* the outbox's, when it left */
    uint32_t n;
    const struct sw_message_row *m[]; /* of its items */
};

struct sw_outbox {
    struct ev_loop *loop;
    struct sw_courier *courier;
    struct sw_outbox_sink sink;
    uint64_t seed;
    uint32_t uses; /* how often it was given gateways */
    ev_timer timer;
    bool is_woken; /* the timer is set for now */
    struct sw_intern names;
    SW_ROWS(struct sw_lane *) lanes; /* numbered as `names` */
    uint32_t turn;                   /* the lane that is asked first */
    struct sw_items items;
    struct sw_heap expiry;
    bool is_draining;
    sw_time dropped; /* what was made until then is not sent any more */
    sw_time last_run;
};

struct sw_moment {
    sw_time log;     /* expiry, and what goes into the store */
    sw_time steady;  /* leases, retries, pauses and rates */
    bool is_certain; /* else nothing is sent */
};

struct sw_moment sw_outbox_clocks(const struct sw_outbox *o);
/* Something has changed: the scheduler looks in the loop's next turn. */
void sw_outbox_wake(struct sw_outbox *o);

bool sw_message_is_over(const struct sw_outbox *o, const struct sw_message_row *m, sw_time now);
/* True: its time is over, the sink was told, and it is gone. It must not be waiting. */
bool sw_item_expires(struct sw_outbox *o, struct sw_item *it, sw_time now);

/* Of an item that has its place in lane and line, with room for `most`. */
struct sw_flight *sw_flight_new(struct sw_outbox *o, struct sw_item *first, uint32_t most);
void sw_flight_add(struct sw_flight *f, struct sw_item *it);
/* Its leases are on disk. It frees itself; the sink is not called from inside. */
void sw_flight_send(struct sw_flight *f);

#endif
