/* forecast.c - lets a rehearsal live through the coming days without input.
 *
 * The service's own clock does the work, at the instants that the engine asks for, so no deadline
 * is computed a second time. Only the gateways are played here: without their reports, the engine
 * would take every text for lost. */
#include "core/engine/state/forecast.h"
#include "core/engine/notify/tracking/tracking.h"
#include "service/loop/rehearsal.h"
#include "service_internal.h"

static void report(struct sw_service *p, int64_t message, enum sw_delivery_status status)
{
    struct sw_arena *arena = &p->open->arena;

    sw_service_apply_own(p, SW_IN_DELIVERY_REPORT, p->now,
                         sw_arena_printf(arena, "{\"message\":\"%s\",\"state\":\"%s\"}",
                                         sw_sent_name(arena, message).p,
                                         sw_delivery_status_names[status]));
}

/* Delivers the texts that were under way when the rehearsal began, up to the message `last`. */
static void deliver_earlier(struct sw_service *p, int64_t last)
{
    for (uint32_t i = 0; i < sw_n_unconfirmed(p->engine); i++) {
        const struct sw_unconfirmed *u = sw_unconfirmed_get(p->engine, i);

        if (u->id <= last && u->body != NULL && !sw_delivery_statuses[u->status].is_lost)
            report(p, u->id, SW_DELIVERY_DELIVERED);
    }
}

/* Returns the first message after the one with the id `last`, or NULL. */
static const struct sw_sent *message_after(const struct sw_engine *e, int64_t last)
{
    uint32_t n;
    const struct sw_sent *all = sw_sent_list(e, &n);
    const size_t i = SW_FIRST(struct sw_sent, id, all, n, (uint64_t)last + 1);

    return i < n ? &all[i] : NULL;
}

/* Delivers the texts after the message `last`, and lets the calls ring out. Returns the last one.
 */
static int64_t deliver_new(struct sw_service *p, int64_t last)
{
    const struct sw_sent *s;

    while ((s = message_after(p->engine, last)) != NULL) {
        last = s->id;
        report(p, last, s->call == CALL_NONE ? SW_DELIVERY_DELIVERED : SW_DELIVERY_UNANSWERED);
    }
    sw_service_flush(p);
    return last;
}

void sw_service_forecast(struct sw_service *p, sw_time end, uint32_t area,
                         void (*observe)(void *ctx, const struct sw_effects *fx), void *ctx)
{
    uint32_t n;
    const struct sw_sent *sent = sw_sent_list(p->engine, &n);
    int64_t last = n == 0 ? 0 : sent[n - 1].id;
    sw_time next;

    p->observe = observe;
    p->observer = ctx;
    sw_forecast_begin(p->engine, area);
    sw_service_rehearse(p);
    p->now = sw_service_now(p);
    if (area != SW_NONE)
        sw_unconfirmed_leave_out(p->engine);
    deliver_earlier(p, last);
    last = deliver_new(p, last);
    while ((next = sw_engine_next(p->engine)) < end) {
        sw_service_catch_up(p, next > p->now ? next : p->now);
        last = deliver_new(p, last);
    }
}
