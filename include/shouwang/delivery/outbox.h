/* outbox.h - the scheduler of messages: who is due, which gateway has room, what came of it.
 * Layer: delivery. The durable queue is the store's; this is an index in memory, rebuilt from it.
 *
 *   new ──► pending ──► sending (leased) ──► final word as an input: engine/fates.h
 *              ▲             │
 *              └── retry ◄───┘ not sent, unknown, rate limited
 *
 * A message is leased (committed as `sending`) before its request leaves; a crash in between means
 * the lease runs out and the message is sent again with the same id: at least once, never
 * silently lost. One slow gateway holds up only its own lane, one bad number only its own line. */
#ifndef SHOUWANG_DELIVERY_OUTBOX_H
#define SHOUWANG_DELIVERY_OUTBOX_H

#include <shouwang/base/hist.h>
#include <shouwang/delivery/sender.h>
#include <shouwang/engine/fates.h>

struct sw_outbox;

/* How the outbox makes its decisions durable; called on the loop's thread, from its timer and from
 * the ends of requests, never from inside add, claim or committed. Both may call back into the
 * outbox (these three) before they return. */
struct sw_outbox_sink {
    void *ctx;
    /* Commit `c` (strings are copied); `sw_outbox_committed(o, token)` is called when it is on
     * disk. token 0: nobody waits. */
    void (*change)(void *ctx, const struct sw_outbox_change *c, uint64_t token);
    /* The last word on a message: an input {"message","state","detail"} (SW_IN_FATE), and the
     * change to final with it. */
    void (*fate)(void *ctx, struct sw_str body, const struct sw_outbox_change *c);
    /* The time by which messages were made and expire; false: it is in doubt, nothing is sent. */
    bool (*clock)(void *ctx, sw_time *now);
    /* Somebody has stopped this gateway; asked at least once a second. NULL: nobody can. */
    bool (*is_paused)(void *ctx, struct sw_str gateway);
    sw_courier_heard heard; /* or NULL */
};

/* `http` stays the caller's and must outlive the outbox; `gateways`: as below. `seed` for jitter.
 */
struct sw_outbox *sw_outbox_new(struct ev_loop *loop, struct sw_http *http,
                                const struct sw_gateways *gateways, struct sw_outbox_sink sink,
                                uint64_t seed);
/* The gateways from now on; the caller may free them. Nothing that waits or is under way is lost,
 * rates go on counting, and what was put off for failures is tried at once. */
void sw_outbox_use(struct sw_outbox *o, const struct sw_gateways *gateways);
/* Requests under way are left to end unheard; their leases stay in the store. */
void sw_outbox_free(struct sw_outbox *o);

/* Before a new message is committed: true when it can be sent as soon as it is on disk. *lease is
 * then to be committed together with it (one commit less before the request leaves), and
 * sw_outbox_add(…, true) must follow: the claim holds a place in the gateway's window. *lease
 * borrows the message's id. */
bool sw_outbox_claim(struct sw_outbox *o, const struct sw_message_row *m,
                     struct sw_outbox_change *lease);
/* A message is on disk (new, or read back at start); copied. `claimed`: by the call above, send it
 * now. A row read back as `sending` waits until its old lease (next_at) has run out. Messages for a
 * gateway that is not configured wait until it is; those whose time is over expire. A row that is
 * `final` takes the message of its id out, and the sink hears no more of it, unless it is under
 * way. */
void sw_outbox_add(struct sw_outbox *o, const struct sw_outbox_row *m, bool claimed);
void sw_outbox_committed(struct sw_outbox *o, uint64_t token);

/* Messages made until then end as dropped. */
void sw_outbox_drop(struct sw_outbox *o, sw_time until);
/* Stop giving out leases; what is leased or under way may finish. */
void sw_outbox_drain(struct sw_outbox *o);
size_t sw_outbox_in_flight(const struct sw_outbox *o); /* leased or under way; polls too */

enum { SW_AGES = 7, SW_ANSWER_CLASSES = 24 };
extern const int32_t sw_age_minutes[SW_AGES - 1]; /* where each age but the last ends */

struct sw_lane_counts { /* of one gateway, since the start */
    struct sw_str gateway;
    bool is_configured;
    size_t waiting, by_age[SW_AGES];
    sw_time oldest;                /* for how long the oldest of them has, µs */
    size_t in_flight;              /* requests */
    uint64_t ended[SW_FATE_OTHER]; /* by the outbox's last word */
    uint64_t retried;
    uint64_t repeated; /* attempts for messages that may have arrived before */
    struct {
        const char *class; /* sw_outcome's; NULL: there are no more */
        uint64_t n;
    } answers[SW_ANSWER_CLASSES];
    sw_time down_since;          /* takes no messages and is tried now and then; 0: it works */
    struct sw_str why;           /* valid until the next turn of the loop */
    const struct sw_hist *taken; /* from an event's arrival to the gateway's word of acceptance */
};
/* *n entries, to be free()d: the gateways, and names of none for which messages wait or expired.
 * Looks at every message. */
struct sw_lane_counts *sw_outbox_count(const struct sw_outbox *o, size_t *n);
/* When the scheduler last ran, by CLOCK_MONOTONIC, at least every second while the loop turns; for
 * the watchdog. */
sw_time sw_outbox_last_run(const struct sw_outbox *o);

#endif
