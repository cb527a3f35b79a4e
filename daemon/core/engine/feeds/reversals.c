/* reversals.c - finds the reversals that have missed their event, among those that are no rows. */
#include "core/engine/feeds/feeds_internal.h"

bool sw_reversal_has_missed(const struct sw_engine *e, struct sw_str event, int64_t *budget,
                            struct sw_arena *arena)
{
    const struct sw_pending_event *pending;
    struct sw_envelope env;
    struct sw_event ev;
    struct sw_err err;

    if (sw_envelope_read(arena, event, &env, &err) != SW_ACCEPTED || env.reverses.n == 0 ||
        (sw_event_read(arena, e->rules->schema, &e->registry, &env, e->now, &ev, &err) !=
             SW_ACCEPTED &&
         ev.missing.n == 0) ||
        ev.is_area ||
        (ev.missing.n == 0 && sw_history_has(sw_history_of(e, ev.subject), ev.reverses)))
        return false;
    pending = sw_pending_with_key(e, ev.reverses);
    if (pending != NULL)
        return !pending->withdrawn;
    if (*budget <= 0)
        return true;
    *budget -= sw_household_count(e);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (h + 2 < sw_household_count(e))
            sw_history_prefetch(sw_history_of(e, h + 2));
        if (sw_history_state(sw_history_of(e, h), ev.reverses, NULL) == SW_RECORD_LIVE)
            return true;
    }
    return false;
}
