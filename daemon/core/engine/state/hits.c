/* hits.c - finds and adds the hits of a subject, and computes from them its score.
 * Most subjects have no hits. */
#include "base/text/number.h"
#include "core/engine/state/saving/persist.h"
#include <shouwang/base/mem.h>

struct sw_hit *sw_hit_of(struct sw_engine *e, uint32_t subject, uint32_t rule)
{
    struct sw_subject *st = sw_subject_of(e, subject);
    struct sw_hit *found = sw_hit_find(e, subject, rule);
    uint16_t n = st->n_hits;

    sw_subject_mark_dirty(e, subject);
    if (found != NULL)
        return found;
    if (!st->borrows_hits)
        st->hits = sw_realloc(st->hits, (n + 1U) * sizeof(*st->hits));
    st->hits[n] = (struct sw_hit){.rule = (uint16_t)rule, .n = n == 0 ? 0 : st->hits[n - 1].n + 1};
    st->n_hits++;
    return &st->hits[n];
}

double sw_score(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_subject *st = sw_subject_of(e, subject);
    double total = 0;

    for (size_t i = 0; i < st->n_hits; i++) {
        if (!e->rules->rule[st->hits[i].rule].task && sw_hit_counts(&st->hits[i]))
            total += st->hits[i].score;
    }
    return sw_hundredths(total);
}
