/* hits.c - finds and adds the hits of a subject, and computes from them its score.
 * Most subjects have no hits. */
#include "base/number.h"
#include "core/engine/state/persist.h"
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

double sw_score_of_hits(const struct sw_ruleset *rs, const struct sw_hit *hits, size_t n,
                        sw_day day)
{
    double sum[CATEGORIES_MAX];
    double total = 0;

    if (n == 0)
        return 0;
    memset(sum, 0, rs->n_categories * sizeof(sum[0]));
    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &rs->rule[hits[i].rule];

        if (!r->task && sw_hit_counted(&hits[i], day))
            sum[r->category] += hits[i].score;
    }
    for (size_t c = 0; c < rs->n_categories; c++)
        total += sum[c] < rs->category[c].cap ? sum[c] : rs->category[c].cap;
    return sw_hundredths(total);
}

double sw_score_since(const struct sw_engine *e, uint32_t subject, sw_day day)
{
    const struct sw_subject *st = sw_subject_of(e, subject);

    return sw_score_of_hits(e->rules, st->hits, st->n_hits, day);
}

double sw_score(const struct sw_engine *e, uint32_t subject)
{
    return sw_score_since(e, subject, SW_DAY_NEVER);
}
