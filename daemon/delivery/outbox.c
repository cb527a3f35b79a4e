/* outbox.c - the scheduler: starts the requests that are due and sleeps until the next one is.
 *
 * Only the timer callback takes messages off the gateway queues, a bounded number per run and from
 * each queue in turn. Every other entry point changes state and wakes the timer. So no wake-up is
 * lost, and a full, paused or dead gateway does not delay the others.
 *
 * Delays are measured on the monotonic clock, while creation and expiry use the service's clock.
 * The timer never sleeps longer than TICK, so that it notices when a gateway is resumed or the
 * clock is confirmed. */
#include "outbox_internal.h"
#include <shouwang/base/clock.h>
#include <stdlib.h>
#include <time.h>

#define TICK SW_SECOND
/* Caps the delay of a message loaded at start-up. No retry delay or lease is longer. */
#define WAIT_MAX (48 * 3600 * SW_SECOND)

enum { STARTS_PER_TURN = 64, EXPIRIES_PER_TURN = 256 };

const int32_t sw_age_minutes[SW_AGES - 1] = {1, 5, 20, 60, 6 * 60, 24 * 60};

struct sw_moment sw_outbox_clocks(const struct sw_outbox *o)
{
    struct sw_moment now;

    now.steady = sw_monotonic();
    now.is_certain = o->sink.clock(o->sink.ctx, &now.log);
    return now;
}

static struct sw_lane *lane_of(struct sw_outbox *o, struct sw_str gateway)
{
    uint32_t i = sw_intern_add(&o->names, gateway);

    if (i == o->lanes.n) {
        *SW_ADD(o->lanes) = sw_malloc(sizeof(struct sw_lane));
        sw_lane_init(o->lanes.at[i], gateway, &o->items);
        o->lanes.at[i]->number = i;
    }
    return o->lanes.at[i];
}

/* ---- timing ---- */

static sw_time open_at(const struct sw_outbox *o, const struct sw_lane *lane, struct sw_moment now)
{
    if (o->is_draining || !now.is_certain ||
        (o->sink.is_paused != NULL && o->sink.is_paused(o->sink.ctx, sw_str(lane->name))))
        return SW_LANE_CLOSED;
    return sw_lane_open_at(lane);
}

static sw_time starts_at(const struct sw_outbox *o, const struct sw_lane *lane,
                         struct sw_moment now)
{
    sw_time due = sw_lines_due(lane);
    sw_time open = due == SW_LANE_CLOSED ? due : open_at(o, lane, now);

    return due > open ? due : open;
}

static void sleep_for(struct sw_outbox *o, sw_time wait)
{
    o->is_woken = wait <= 0;
    ev_timer_stop(o->loop, &o->timer);
    ev_timer_set(&o->timer, o->is_woken ? -1. : (double)wait / (double)SW_SECOND, 0.);
    ev_timer_start(o->loop, &o->timer);
}

void sw_outbox_wake(struct sw_outbox *o)
{
    if (!o->is_woken)
        sleep_for(o, 0);
}

static sw_time time_to_sleep(const struct sw_outbox *o, struct sw_moment now)
{
    const struct sw_due *expiry = sw_heap_top(&o->expiry);
    sw_time wait = expiry != NULL && expiry->when < now.log + TICK ? expiry->when - now.log : TICK;

    for (uint32_t i = 0; i < o->lanes.n; i++) {
        sw_time in = starts_at(o, o->lanes.at[i], now) - now.steady;

        wait = in < wait ? in : wait;
    }
    return wait;
}

/* ---- one run of the scheduler ---- */

/* Returns the lease for an attempt. It lasts as long as the request can take, and is read only
 * after a restart, to avoid resending while the gateway may still be processing the request. */
static struct sw_outbox_change lease_of(const struct sw_lane *lane, const struct sw_message_row *m,
                                        uint32_t attempts, sw_time now)
{
    return (struct sw_outbox_change){
        .message = m->id,
        .state = SW_OUT_SENDING,
        .attempts = attempts,
        .next_at = now + sw_gateway_timeout(lane->gw),
    };
}

static void ask_lease(struct sw_outbox *o, const struct sw_item *it, uint64_t token,
                      struct sw_moment now)
{
    struct sw_outbox_change c = lease_of(it->lane, &it->m, it->attempts, now.log);

    sw_line_begin(it->lane, it->line, now.steady);
    o->sink.change(o->sink.ctx, &c, token);
}

static void start(struct sw_outbox *o, struct sw_item *first, struct sw_moment now)
{
    uint32_t most = first->twin == first ? 1 : sw_gateway_batch(first->lane->gw);
    struct sw_flight *f = sw_flight_new(o, first, most);
    struct sw_item *it;

    sw_lane_begin(first->lane, now.steady);
    while (f->n < most && (it = sw_lines_take_twin(first, now.steady)) != NULL) {
        if (sw_item_expires(o, it, now.log))
            continue;
        sw_flight_add(f, it);
        ask_lease(o, it, 0, now);
    }
    sw_item_twin(first, NULL);
    /* Commits are ordered, so the token of the last lease confirms all of them. */
    ask_lease(o, first, first->handle, now);
}

/* Starts one request of each gateway queue in turn, until none can start or STARTS_PER_TURN is
 * reached. */
static void start_due(struct sw_outbox *o, struct sw_moment now)
{
    for (uint32_t left = STARTS_PER_TURN, idle = 0; left > 0 && idle < o->lanes.n;) {
        struct sw_lane *lane = o->lanes.at[o->turn++ % o->lanes.n];
        struct sw_item *it =
            starts_at(o, lane, now) > now.steady ? NULL : sw_lines_take(lane, now.steady);

        if (it == NULL) {
            idle++;
            continue;
        }
        if (!sw_item_expires(o, it, now.log))
            start(o, it, now);
        idle = 0;
        left--;
    }
}

static void watch_expiry(struct sw_outbox *o, const struct sw_item *it)
{
    if (sw_message_is_over(o, &it->m, 0))
        sw_heap_push(&o->expiry, 0, it->handle);
    else if (it->m.expires > 0)
        sw_heap_push(&o->expiry, it->m.expires, it->handle);
}

static void renew_expiry(struct sw_outbox *o)
{
    o->expiry.n = 0;
    for (uint32_t i = 0; i < o->items.slot.n; i++) {
        if (o->items.slot.at[i] != NULL)
            watch_expiry(o, o->items.slot.at[i]);
    }
}

/* Ends waiting messages that have expired. A message in flight may still be accepted; otherwise it
 * expires instead of being retried. The heap is rebuilt when most of its entries belong to finished
 * messages. */
static void expire_due(struct sw_outbox *o, sw_time now)
{
    for (int left = EXPIRIES_PER_TURN; left > 0; left--) {
        const struct sw_due *top = sw_heap_top(&o->expiry);
        struct sw_item *it;

        if (top == NULL || top->when > now)
            break;
        it = sw_item_find(&o->items, top->who);
        sw_heap_pop(&o->expiry);
        if (it == NULL || it->state == ITEM_TAKEN)
            continue;
        it->state = ITEM_TAKEN;
        it->lane->waiting--;
        sw_item_expires(o, it, now);
    }
    if (o->expiry.n > 2 * (size_t)o->items.slot.n)
        renew_expiry(o);
}

static void on_timer(struct ev_loop *loop, ev_timer *timer, int events)
{
    struct sw_outbox *o = SW_CONTAINER(timer, struct sw_outbox, timer);
    struct sw_moment now = sw_outbox_clocks(o);

    (void)loop;
    (void)events;
    o->last_run = now.steady;
    expire_due(o, now.log);
    start_due(o, now);
    sleep_for(o, time_to_sleep(o, now));
}

/* ---- public functions ---- */

/* Gateways that send batches are never claimed, because the messages for the other recipients are
 * created a moment later and should share the request. */
bool sw_outbox_claim(struct sw_outbox *o, const struct sw_message_row *m,
                     struct sw_outbox_change *lease)
{
    struct sw_lane *lane = lane_of(o, m->gateway);
    struct sw_moment now = sw_outbox_clocks(o);
    uint32_t line = sw_line_of(lane, m->to);

    if (open_at(o, lane, now) > now.steady || sw_lines_due(lane) <= now.steady ||
        sw_line_open_at(lane, line) > now.steady || sw_gateway_batch(lane->gw) > 1 ||
        sw_message_is_over(o, m, now.log))
        return false;
    sw_lane_begin(lane, now.steady);
    sw_line_begin(lane, line, now.steady);
    *lease = lease_of(lane, m, 1, now.log);
    return true;
}

static void withdraw(struct sw_outbox *o, struct sw_str id)
{
    struct sw_item *it = sw_item_called(&o->items, id);

    if (it != NULL && it->state == ITEM_TAKEN) {
        it->is_ended = true;
    } else if (it != NULL) {
        it->lane->waiting--;
        sw_item_free(&o->items, it);
    }
}

void sw_outbox_add(struct sw_outbox *o, const struct sw_outbox_row *m, bool claimed)
{
    struct sw_moment now;
    struct sw_item *it;
    sw_time wait;

    if (m->state == SW_OUT_FINAL) {
        withdraw(o, m->message.id);
        return;
    }
    it = sw_item_new(&o->items, &m->message);
    it->lane = lane_of(o, it->m.gateway);
    it->line = sw_line_of(it->lane, it->m.to);
    watch_expiry(o, it);
    if (claimed) {
        sw_flight_send(sw_flight_new(o, it, 1));
        return;
    }
    now = sw_outbox_clocks(o);
    wait = m->next_at - now.log;
    it->attempts = m->attempts;
    it->may_have_arrived = m->state == SW_OUT_SENDING;
    sw_lines_put(it, now.steady + (wait > WAIT_MAX ? WAIT_MAX : wait), now.steady);
    sw_outbox_wake(o);
}

void sw_outbox_committed(struct sw_outbox *o, uint64_t token)
{
    struct sw_item *it = sw_item_find(&o->items, token);

    if (it != NULL && it->flight != NULL)
        sw_flight_send(it->flight);
}

void sw_outbox_drop(struct sw_outbox *o, sw_time until)
{
    o->dropped = until;
    renew_expiry(o);
    sw_outbox_wake(o);
}

void sw_outbox_drain(struct sw_outbox *o)
{
    o->is_draining = true;
    sw_courier_drain(o->courier);
}

size_t sw_outbox_in_flight(const struct sw_outbox *o)
{
    size_t n = sw_courier_is_fetching(o->courier);

    for (uint32_t i = 0; i < o->lanes.n; i++)
        n += o->lanes.at[i]->in_flight;
    return n;
}

static void count_age(struct sw_lane_counts *c, sw_time created, sw_time now)
{
    size_t age = 0;

    while (age < SW_AGES - 1 && now - created >= SW_SECOND * 60 * sw_age_minutes[age])
        age++;
    c->by_age[age]++;
    if (now - created > c->oldest)
        c->oldest = now - created;
}

struct sw_lane_counts *sw_outbox_count(const struct sw_outbox *o, size_t *n)
{
    struct sw_lane_counts *out = sw_calloc((size_t)o->lanes.n + 1, sizeof(*out));
    struct sw_moment now = sw_outbox_clocks(o);

    for (uint32_t i = 0; i < o->lanes.n; i++)
        sw_lane_count(o->lanes.at[i], now.log - now.steady, &out[i]);
    for (uint32_t i = 0; i < o->items.slot.n; i++) {
        const struct sw_item *it = o->items.slot.at[i];

        if (it != NULL && it->state != ITEM_TAKEN)
            count_age(&out[it->lane->number], it->m.created, now.log);
    }
    *n = 0;
    for (uint32_t i = 0; i < o->lanes.n; i++) {
        if (out[i].is_configured || out[i].waiting + out[i].ended[SW_FATE_EXPIRED] > 0)
            out[(*n)++] = out[i];
    }
    return out;
}

sw_time sw_outbox_last_run(const struct sw_outbox *o)
{
    return o->last_run;
}

/* ---- creating, reloading and freeing ---- */

static struct sw_lane *first_of_account(const struct sw_outbox *o, struct sw_lane *lane)
{
    for (uint32_t i = 0; i < lane->number && lane->gw != NULL; i++) {
        const struct sw_gateway *other = o->lanes.at[i]->gw;

        if (other != NULL && sw_str_eq(sw_gateway_account(other), sw_gateway_account(lane->gw)))
            return o->lanes.at[i];
    }
    return lane;
}

void sw_outbox_use(struct sw_outbox *o, const struct sw_gateways *gateways)
{
    sw_time now = sw_outbox_clocks(o).steady;

    o->uses++;
    sw_courier_use(o->courier, gateways);
    for (size_t i = 0; i < sw_gateways_count(gateways); i++)
        lane_of(o, sw_gateway_name(sw_gateway_at(gateways, i)));
    for (uint32_t i = 0; i < o->lanes.n; i++) {
        struct sw_lane *lane = o->lanes.at[i];

        sw_lane_use(lane, sw_gateway_find(gateways, sw_str(lane->name)), now);
        lane->account = first_of_account(o, lane);
    }
    sw_outbox_wake(o);
}

struct sw_outbox *sw_outbox_new(struct ev_loop *loop, struct sw_http *http,
                                const struct sw_gateways *gateways, struct sw_outbox_sink sink,
                                uint64_t seed)
{
    struct sw_outbox *o = sw_calloc(1, sizeof(*o));

    o->loop = loop;
    o->courier = sw_courier_new(loop, http, sink.heard, sink.ctx);
    o->sink = sink;
    o->seed = seed;
    o->last_run = sw_outbox_clocks(o).steady;
    ev_timer_init(&o->timer, on_timer, 0., 0.);
    sw_outbox_use(o, gateways);
    return o;
}

void sw_outbox_free(struct sw_outbox *o)
{
    if (o == NULL)
        return;
    sw_courier_free(o->courier);
    for (uint32_t i = 0; i < o->items.slot.n; i++) {
        struct sw_flight *f = o->items.slot.at[i] == NULL ? NULL : o->items.slot.at[i]->flight;

        if (f != NULL && --f->n == 0)
            free(f);
    }
    for (uint32_t i = 0; i < o->lanes.n; i++) {
        sw_lane_free(o->lanes.at[i]);
        free(o->lanes.at[i]);
    }
    ev_timer_stop(o->loop, &o->timer);
    sw_items_free(&o->items);
    sw_heap_free(&o->expiry);
    sw_intern_free(&o->names);
    free(o->lanes.at);
    free(o);
}
