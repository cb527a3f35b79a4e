/* level.c - turns a score into a level. The level rises at once, and falls only after the score has
 * stayed below its `leave` threshold for the hold period. A retracted cause does not hold a
 * level. */
#include "core/engine/evaluate/evaluate_internal.h"
#include <math.h>

bool sw_level_is_urgent(const struct sw_engine *e, uint8_t level)
{
    return level == e->rules->n_levels;
}

bool sw_level_is_serious(const struct sw_engine *e, uint8_t level)
{
    return sw_ruleset_is_serious(e->rules, level);
}

/* Returns the highest minimum level (`hard`) that the rules of `n` hits impose, or 0. It considers
 * the hits in effect, and those that ended on `day` or later without being retracted. */
static uint8_t hard_level(const struct sw_ruleset *rs, const struct sw_hit *hits, size_t n,
                          sw_day day)
{
    uint8_t level = 0;

    for (size_t i = 0; i < n; i++) {
        uint8_t hard = rs->rule[hits[i].rule].hard;

        if (sw_hit_counted(&hits[i], day) && hard > level)
            level = hard;
    }
    return level;
}

static uint8_t held_level(const struct sw_engine *e, uint32_t subject, sw_day day)
{
    const struct sw_subject *st = sw_subject_of(e, subject);

    return hard_level(e->rules, st->hits, st->n_hits, day);
}

/* Returns the highest alert level, up to `most`, that the score reaches, or that `hard`, a minimum
 * level imposed by rules, demands. Each level has a threshold for entering it and one for leaving
 * it. The score is compared with the latter if `to_stay` is set, and otherwise with the former. */
static uint8_t reached(const struct sw_ruleset *rs, double score, uint8_t hard, uint8_t most,
                       bool to_stay)
{
    for (uint8_t l = most; l > 0; l--) {
        if (hard >= l || score >= (to_stay ? rs->level[l].leave : rs->level[l].enter))
            return l;
    }
    return 0;
}

uint8_t sw_level_since(const struct sw_engine *e, uint32_t subject, sw_day day)
{
    return reached(e->rules, sw_score_since(e, subject, day), held_level(e, subject, day),
                   (uint8_t)e->rules->n_levels, false);
}

uint8_t sw_level_of_hits(const struct sw_ruleset *rs, const struct sw_hit *hits, size_t n,
                         uint8_t held)
{
    const double score = sw_score_of_hits(rs, hits, n, SW_DAY_NEVER);
    const uint8_t hard = hard_level(rs, hits, n, SW_DAY_NEVER);
    const uint8_t entered = reached(rs, score, hard, (uint8_t)rs->n_levels, false);

    return entered >= held ? entered : reached(rs, score, hard, held, true);
}

bool sw_level_blocks_exit(struct sw_engine *e, uint32_t subject)
{
    const struct sw_subject *st = sw_subject_of(e, subject);
    struct sw_hit *blocking = SW_ARENA_ARRAY(&e->arena, struct sw_hit, st->n_hits + 1U);
    size_t n = 0;

    for (size_t i = 0; i < st->n_hits; i++) {
        if (!sw_is_cause(e, &st->hits[i]) || e->rules->rule[st->hits[i].rule].blocks_exit)
            blocking[n++] = st->hits[i];
    }
    return sw_level_is_serious(
        e, n == st->n_hits ? st->level : sw_level_of_hits(e->rules, blocking, n, st->level));
}

/* Checks whether points can reach or hold any level. In the shipped rules, only `hard` does. */
static bool has_thresholds(const struct sw_ruleset *rs)
{
    for (size_t l = 1; l <= rs->n_levels; l++) {
        if (isfinite(rs->level[l].enter) || isfinite(rs->level[l].leave))
            return true;
    }
    return false;
}

sw_day sw_level_step(struct sw_engine *e, uint32_t subject)
{
    const struct sw_ruleset *rs = e->rules;
    struct sw_subject *st = sw_subject_of(e, subject);
    double score = has_thresholds(rs) ? sw_score(e, subject) : 0;
    uint8_t hard = held_level(e, subject, SW_DAY_NEVER);
    uint8_t level = reached(rs, score, hard, (uint8_t)rs->n_levels, false);

    if (level >= st->level) {
        sw_level_set(e, subject, level);
    } else if (reached(rs, score, hard, st->level, true) == st->level) {
        st->low_since = SW_DAY_NEVER;
    } else {
        if (st->low_since == SW_DAY_NEVER)
            st->low_since = e->today;
        if (e->today - st->low_since >= rs->level[st->level].hold)
            sw_level_set(e, subject, reached(rs, score, hard, (uint8_t)(st->level - 1), true));
        else
            return st->low_since + rs->level[st->level].hold;
    }
    return SW_DAY_NEVER;
}

/* Returns the last day on which one of the subject's hits ended without being retracted, or
 * SW_DAY_NEVER if none did. */
static sw_day last_end(const struct sw_engine *e, uint32_t subject)
{
    sw_day last = SW_DAY_NEVER;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (hits[i].state == HIT_OFF && hits[i].ended != 0 &&
            (last == SW_DAY_NEVER || hits[i].ended > last))
            last = hits[i].ended;
    }
    return last;
}

sw_day sw_level_fall(struct sw_engine *e, uint32_t subject)
{
    const struct sw_ruleset *rs = e->rules;
    struct sw_subject *st = sw_subject_of(e, subject);
    uint8_t level = st->level;

    for (; level > 0; level--) {
        sw_day day = e->today - rs->level[level].hold + 1;

        if (reached(rs, sw_score_since(e, subject, day), held_level(e, subject, day), level,
                    true) == level)
            break;
    }
    if (level == st->level)
        return SW_DAY_NEVER;
    sw_level_set(e, subject, level);
    st->low_since = last_end(e, subject);
    return sw_level_step(e, subject);
}

void sw_level_roll_back(struct sw_engine *e, uint32_t subject)
{
    struct sw_subject *st = sw_subject_of(e, subject);
    sw_day low_since = st->low_since;

    sw_level_set(e, subject, (uint8_t)(st->rollback_level - 1));
    st->low_since = low_since;
    st->rollback_level = 0;
}

bool sw_level_carry(const struct sw_engine *e, const struct sw_ruleset *old, uint8_t *level)
{
    bool had = *level > 0;
    size_t found = 0;

    for (size_t l = 1; l <= e->rules->n_levels; l++) {
        if (*level > 0 && sw_str_eq(e->rules->level[l].name, old->level[*level].name))
            found = l;
    }
    *level = (uint8_t)found;
    return had && found == 0;
}
