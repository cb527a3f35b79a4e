/* level.c - gives a subject the highest level that the rules of its hits name. */
#include "core/engine/evaluate/evaluate_internal.h"

bool sw_level_is_urgent(const struct sw_engine *e, uint8_t level)
{
    return level == e->rules->n_levels;
}

bool sw_level_is_serious(const struct sw_engine *e, uint8_t level)
{
    return sw_ruleset_is_serious(e->rules, level);
}

uint8_t sw_level_of_hits(const struct sw_ruleset *rs, const struct sw_hit *hits, size_t n)
{
    uint8_t level = 0;

    for (size_t i = 0; i < n; i++) {
        uint8_t hard = rs->rule[hits[i].rule].hard;

        if (sw_hit_counts(&hits[i]) && hard > level)
            level = hard;
    }
    return level;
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
    return sw_level_is_serious(e, n == st->n_hits ? st->level
                                                  : sw_level_of_hits(e->rules, blocking, n));
}

void sw_level_update(struct sw_engine *e, uint32_t subject)
{
    const struct sw_subject *st = sw_subject_of(e, subject);

    sw_level_set(e, subject, sw_level_of_hits(e->rules, st->hits, st->n_hits));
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
