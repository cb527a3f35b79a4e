/* delivery.c - creates the outbox, and connects it to the county. */
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "interface/shouwangd/daemon.h"

/* Sets *at to the county's time (see sw_service_clock()), which the outbox uses to send and expire
 * messages. Returns false if no message may be sent: a standby may have taken over, or a backup was
 * restored and no operator has allowed sending since. */
static bool county_clock(void *ctx, sw_time *at)
{
    const struct sw_daemon *d = ctx;

    *at = d->service == NULL ? sw_realtime() : sw_service_now(d->service);
    return sw_lock_is_held(d->api.lock) &&
           (d->service == NULL || !sw_engine_restored(sw_service_engine(d->service)).holds);
}

static void on_outbox_change(void *ctx, const struct sw_outbox_change *c, uint64_t token)
{
    struct sw_daemon *d = ctx;

    /* The service is NULL during shutdown. The outbox update is then dropped, and the message's
     * lease expires by itself. */
    if (d->service != NULL)
        sw_service_outbox(d->service, c, token, (struct sw_str){NULL, 0});
}

static void on_delivery_status(void *ctx, struct sw_str body, const struct sw_outbox_change *c)
{
    struct sw_daemon *d = ctx;

    if (d->service != NULL)
        sw_service_outbox(d->service, c, 0, body);
}

static bool is_paused(void *ctx, struct sw_str gateway)
{
    const struct sw_daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service) ||
           sw_engine_paused(sw_service_engine(d->service), gateway) > 0;
}

static enum sw_departure departure(void *ctx, const struct sw_message_row *m, bool may_have_arrived,
                                   sw_time now)
{
    const struct sw_daemon *d = ctx;

    return sw_engine_departure(sw_service_engine(d->service), m, may_have_arrived, now);
}

static struct sw_str cases_of(void *ctx, struct sw_str message, struct sw_arena *arena)
{
    const struct sw_daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service)
               ? SW_STR("-")
               : sw_message_cases(sw_service_engine(d->service), message, arena);
}

static sw_time silent_since(void *ctx, struct sw_str gateway)
{
    const struct sw_daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service)
               ? 0
               : sw_engine_silent_since(sw_service_engine(d->service), gateway,
                                        sw_service_now(d->service));
}

static const struct sw_ruleset *active_rules(void *ctx)
{
    const struct sw_daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service)
               ? NULL
               : sw_engine_rules(sw_service_engine(d->service));
}

static bool on_polled(void *ctx, enum sw_input_kind kind, struct sw_str body)
{
    static const struct sw_source source = {.name = "poll"};
    struct sw_daemon *d = ctx;

    return d->service != NULL &&
           sw_service_push(d->service,
                           &(struct sw_offer){.source = &source, .kind = kind, .body = body});
}

void sw_daemon_open_delivery(struct sw_daemon *d)
{
    struct sw_outbox_sink sink = {
        d,         on_outbox_change, on_delivery_status, county_clock, is_paused,
        on_polled, departure,        cases_of,           silent_since, active_rules};
    uint64_t seed;

    sw_random(&seed, sizeof(seed));
    d->http = sw_http_new(d->loop, d->config->ca_file);
    d->outbox = sw_outbox_new(d->loop, d->http, d->gateways, sink, seed);
}
