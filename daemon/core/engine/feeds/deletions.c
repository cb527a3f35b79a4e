/* deletions.c - lets a family's evaluation wait after a captured delete, since its department may
 * only be reloading the table. The history changes at once. If the same contents return meanwhile,
 * the evaluation finds nothing new. Anything else that arrives is evaluated at once.
 *
 * The times are only in the snapshot. After a restart from the log, the family's own due day and
 * `removal` bring the evaluation about. */
#include "core/engine/feeds/feeds_internal.h"

constexpr sw_time WAIT = 3600 * SW_SECOND;
/* If more families than this lose rows within such a wait, they wait longer, but not until the next
 * night's reload. */
constexpr uint32_t FAMILIES_OF_RELOAD = 10;
constexpr sw_time LONG_WAIT = 20 * WAIT;

sw_time sw_deletions_wanted(const struct sw_engine *e, uint32_t household)
{
    const struct sw_deletions *all = &e->feeds->deletions;

    return household < all->family.n && all->family.at[household].until != 0
               ? all->family.at[household].until
               : SW_TIME_NEVER;
}

static void wait_for(struct sw_engine *e, uint32_t household, sw_time since, sw_time wait)
{
    struct sw_subject *subject = sw_subject_of(e, household);
    const sw_day latest = sw_local_day(e, since + wait) + 1;

    *SW_ELEMENT(e->feeds->deletions.family, household) = (struct sw_deletion){since, since + wait};
    sw_timer_set(e, since + wait, SW_TIMER_DELETIONS, household);
    sw_subject_mark_dirty(e, household);
    subject->removal = REMOVAL_RETRACTED;
    if (subject->due > latest)
        sw_set_due(e, household, latest);
}

void sw_deletions_fire(struct sw_engine *e, uint32_t household)
{
    struct sw_deletion *own = &e->feeds->deletions.family.at[household];

    if (own->until - own->since < LONG_WAIT && e->feeds->deletions.reloaded >= own->since) {
        wait_for(e, household, own->since, LONG_WAIT);
        return;
    }
    own->until = 0;
    sw_due_today(e, household, REMOVAL_RETRACTED);
    for (int kind = OF_VILLAGE; kind < SUBJECT_KINDS; kind++)
        sw_around_due(e, sw_place_of(e, household), &e->rules->of[kind], REMOVAL_RETRACTED);
}

void sw_deletions_skip_waits(struct sw_engine *e)
{
    e->ctx.skips_waits = true;
}

bool sw_evaluation_waits_for_reload(struct sw_engine *e, const struct sw_envelope *env,
                                    uint32_t household, bool has_returned)
{
    struct sw_deletions *all = &e->feeds->deletions;
    const bool waits = sw_deletions_wanted(e, household) != SW_TIME_NEVER;
    struct sw_position change;

    if (e->ctx.replaying || e->ctx.backfill || e->ctx.skips_waits ||
        !sw_position_read(env, &change))
        return false;
    if (change.after != SW_IMAGE_ABSENT || waits)
        return waits && (has_returned || change.after == SW_IMAGE_ABSENT);
    if (e->now - all->counted_since >= WAIT) {
        all->counted_since = e->now;
        all->counted = 0;
    }
    if (++all->counted > FAMILIES_OF_RELOAD)
        all->reloaded = e->now;
    wait_for(e, household, e->now, WAIT);
    return true;
}
