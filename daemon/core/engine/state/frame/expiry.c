/* expiry.c - area events that end at a given hour of their last day (`end_hour:` in schema.yaml).
 *
 * Rules count in whole days, so once the end hour has passed, they see yesterday as the event's
 * last day. A timer at the end hour has the area evaluated again. That timer is identified by its
 * time, in minutes since 1970. */
#include "core/engine/state/frame/frame_internal.h"
#include "core/engine/state/records.h"
#include "core/engine/state/state_internal.h"
#include <math.h>

#define MINUTE (60 * SW_SECOND)

sw_time sw_expiry_of(const struct sw_engine *e, const struct sw_stream *st,
                     const struct sw_value *field)
{
    const struct sw_value *day = st->end_hour == 0 ? NULL : &field[st->end - 1];
    const struct sw_value *hour = st->end_hour == 0 ? NULL : &field[st->end_hour - 1];

    if (day == NULL || day->kind == SW_KUNKNOWN || hour->kind == SW_KUNKNOWN || hour->d >= 24)
        return SW_TIME_NEVER;
    return sw_local_midnight(e, (sw_day)day->i) + lround(fmax(hour->d, 0) * 60) * MINUTE;
}

/* When a query asks about a past day, e->today is not the day of e->now, and the event lasts the
 * whole of that day. */
static bool has_ended_today(const struct sw_engine *e, const struct sw_stream *st,
                            const struct sw_value *field)
{
    return sw_expiry_of(e, st, field) <= e->now && field[st->end - 1].i == e->today &&
           sw_local_day(e, e->now) == e->today;
}

void sw_expiry_apply(const struct sw_engine *e, const struct sw_stream *st, struct sw_value *field)
{
    if (has_ended_today(e, st, field))
        field[st->end - 1].i--;
}

uint32_t sw_expired_today(const struct sw_engine *e, uint32_t area)
{
    const struct sw_schema *s = e->rules->schema;
    uint32_t n = 0;

    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        if (st->end_hour == 0)
            continue;
        for (struct sw_records r = sw_records_of(e, AREA_BIT | area, st->id, 0);
             sw_records_next(&r);)
            n += has_ended_today(e, st, r.value);
    }
    return n;
}

void sw_expiry_plan(struct sw_engine *e, const struct sw_stream *st, const struct sw_value *field)
{
    sw_time at = sw_expiry_of(e, st, field);

    if (at > e->now && at / MINUTE <= UINT32_MAX && !sw_skips_evaluation(e))
        sw_timer_set(e, at, SW_TIMER_EXPIRY, (uint32_t)(at / MINUTE));
}

sw_time sw_expiry_wanted(const struct sw_engine *e, uint32_t minute)
{
    (void)e;
    return minute * MINUTE;
}

void sw_expiries_each(struct sw_engine *e, sw_expiry_visit *visit)
{
    const struct sw_schema *s = e->rules->schema;

    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        for (uint32_t area = 0; st->end_hour != 0 && area < sw_area_count(e); area++) {
            struct sw_records r = sw_records_of(e, AREA_BIT | area, st->id, 0);

            while (sw_records_next(&r))
                visit(e, area, st, r.value);
        }
    }
}

static void plan(struct sw_engine *e, uint32_t area, const struct sw_stream *st,
                 const struct sw_value *field)
{
    (void)area;
    sw_expiry_plan(e, st, field);
}

void sw_expiries_plan(struct sw_engine *e)
{
    sw_expiries_each(e, plan);
}
