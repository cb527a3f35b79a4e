/* evaluations.c - carries the results of evaluations over to a new engine; see evaluations.h. */
#include "core/engine/erase/evaluations.h"
#include "core/engine/pipeline_internal.h"
#include <stdlib.h>

struct evaluation {
    size_t id_length;
    sw_day due;
    uint32_t extent; /* see extent_of() */
    uint32_t hits;   /* how many of sw_evaluations.hits are this household's */
};

struct points {
    double score;
    uint32_t rule;
};

/* An erasure changes the indexes of the register, so the households are found by their ids. */
struct sw_evaluations {
    SW_ROWS(struct evaluation) households;
    struct sw_buf ids;
    SW_ROWS(struct points) hits; /* those whose points may be unsaved */
};

/* Returns a number that falls when a household loses an event or a member. */
static uint32_t extent_of(const struct sw_registry *r, uint32_t household)
{
    uint32_t n = sw_history_length(&r->household[household].history);

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household)
        n++;
    return n;
}

struct sw_evaluations *sw_evaluations_copy(const struct sw_engine *e)
{
    struct sw_evaluations *all = sw_calloc(1, sizeof(*all));

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const struct sw_str id = sw_intern_text(&e->registry.household_id, h);
        const uint32_t before = all->hits.n;
        size_t n;
        const struct sw_hit *hits = sw_hits(e, h, &n);

        for (size_t i = 0; i < n; i++) {
            if (hits[i].is_recomputed)
                *SW_ADD(all->hits) = (struct points){hits[i].score, hits[i].rule};
        }
        sw_buf_str(&all->ids, id);
        *SW_ADD(all->households) = (struct evaluation){
            id.n, sw_subject_of(e, h)->due, extent_of(&e->registry, h), all->hits.n - before};
    }
    return all;
}

void sw_evaluations_restore(const struct sw_evaluations *all, struct sw_engine *e,
                            bool after_erasure)
{
    size_t id_at = 0;
    uint32_t first_hit = 0;

    for (uint32_t i = 0; i < all->households.n; i++) {
        const struct evaluation *was = &all->households.at[i];
        const uint32_t h = sw_intern_find(
            &e->registry.household_id, sw_str_sub(sw_buf_view(&all->ids), id_at, was->id_length));
        const uint32_t end = first_hit + was->hits;

        if (h != SW_NONE && (!after_erasure || extent_of(&e->registry, h) == was->extent)) {
            for (uint32_t k = first_hit; k < end; k++) {
                struct sw_hit *hit = sw_hit_find(e, h, all->hits.at[k].rule);

                if (hit != NULL) {
                    hit->score = all->hits.at[k].score;
                    hit->is_recomputed = true;
                }
            }
            sw_set_due(e, h, was->due);
        }
        id_at += was->id_length;
        first_hit = end;
    }
}

void sw_evaluations_free(struct sw_evaluations *all)
{
    if (all == NULL)
        return;
    free(all->households.at);
    sw_buf_free(&all->ids);
    free(all->hits.at);
    free(all);
}
