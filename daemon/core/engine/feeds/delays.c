/* delays.c - measures how many days a feed's events usually take to arrive.
 *
 * Each day on which events arrive has a median delay, and the usual delay is the median of the
 * latest such days. A single delivery of old records, however large, therefore counts only once. */
#include "core/engine/feeds/feeds_internal.h"

/* Returns the lower median of a histogram of delays. */
static uint8_t median_of(const uint32_t seen[DELAY_DAYS_MAX + 1])
{
    uint64_t total = 0;
    uint8_t days = 0;

    for (size_t i = 0; i <= DELAY_DAYS_MAX; i++)
        total += seen[i];
    for (uint64_t n = seen[0]; 2 * n < total; n += seen[days])
        days++;
    return days;
}

void sw_delay_count(struct sw_engine *e, uint32_t feed, const struct sw_envelope *env,
                    const struct sw_event *ev)
{
    struct sw_delays *d = &e->feeds->watch[feed].delays;
    const int32_t days = e->today > ev->day ? e->today - ev->day : 0;

    /* Corrections and the rows of full lists repeat old dates, however promptly they are sent. */
    if (e->ctx.backfill || !env->has_time || env->reverses.n > 0 ||
        sw_json_get(env->whole, SW_ROW_KEY) != NULL || ev->stream->replaces != SW_REPLACES_NONE)
        return;
    if (d->day != 0 && d->day != e->today) {
        d->median[d->n++ % DELAY_RING_SIZE] = median_of(d->seen);
        memset(d->seen, 0, sizeof(d->seen));
    }
    d->day = e->today;
    d->seen[days < DELAY_DAYS_MAX ? days : DELAY_DAYS_MAX]++;
}

int32_t sw_feed_usual_delay(const struct sw_engine *e, uint32_t feed)
{
    const struct sw_delays *d = &e->feeds->watch[feed].delays;
    uint32_t medians[DELAY_DAYS_MAX + 1] = {0};

    if (d->day == 0)
        return -1;
    medians[median_of(d->seen)]++;
    for (uint32_t i = 0; i < d->n && i < DELAY_RING_SIZE; i++)
        medians[d->median[i]]++;
    return median_of(medians);
}
