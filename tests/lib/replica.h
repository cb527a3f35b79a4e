/* replica.h - checks log replay. A second engine (the replica) replays the inputs of a live engine
 * and loads its persisted event rows. It must end up with the same facts without making any
 * decision. */
#ifndef TESTS_REPLICA_H
#define TESTS_REPLICA_H

#include "core/engine/notify/notify.h"
#include "core/engine/notify/tracking/tracking.h"
#include "tap.h"

struct replica {
    struct sw_engine *e;
    uint32_t compared, differs, unread;
};

/* Replays an input that the live engine has applied with effects `fx`. For a change of rules, set
 * the new rules on the replica first. */
static inline void replica_apply(struct replica *l, const struct sw_input *in,
                                 const struct sw_effects *fx)
{
    l->unread += !sw_engine_replay(l->e, in);
    for (size_t i = 0; i < fx->persisted.n; i++) {
        const struct sw_persisted_row *row = &fx->persisted.at[i];
        struct sw_cell cells[SW_PERSISTED_COLUMNS];

        sw_row_unpack(row->cells, cells, row->n);
        if (row->table == SW_PERSISTED_EVENTS && cells[0].i == in->seq)
            sw_engine_load_row(l->e, row->table, cells);
    }
}

/* Compares the replica's facts with the live engine's and counts a mismatch. Call it only when no
 * tick is due. */
static inline void replica_compare(struct replica *l, const struct sw_engine *lived)
{
    l->compared++;
    if (sw_engine_facts(l->e) != sw_engine_facts(lived) && l->differs++ == 0)
        note("other facts after input %lld", (long long)lived->ctx.seq);
}

/* Checks whether any household or place has been evaluated. */
static inline bool replica_has_hits(const struct sw_engine *e)
{
    bool any = false;

    for (uint32_t h = 0; h < sw_household_count(e); h++)
        any = any || sw_subject_of(e, h)->hits != NULL || sw_subject_of(e, h)->due != SW_DAY_NEVER;
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        any = any || sw_subject_of(e, AREA_BIT | a)->hits != NULL ||
              sw_subject_of(e, AREA_BIT | a)->due != SW_DAY_NEVER;
    return any;
}

/* Runs the three final checks and frees the replica's engine. */
static inline void replica_end(struct replica *l)
{
    const struct sw_engine *e = l->e;
    uint64_t facts = sw_engine_facts(e);
    struct sw_engine_counts counts;
    bool is_read;

    sw_engine_count(e, &counts);
    ok_named(l->compared > 0 && l->differs == 0 && l->unread == 0,
             "who only learns the log knows the same facts");
    ok_named(counts.evaluations + sw_case_count(e) + sw_n_notices(e) + sw_n_unconfirmed(e) == 0 &&
                 sw_timer_at(e, 0) == NULL && sw_engine_due(e) == SW_DAY_NEVER &&
                 !replica_has_hits(e),
             "and has evaluated no household");
    is_read = sw_engine_replay(
        l->e, &(struct sw_input){e->ctx.seq + 1, e->ctx.received, SW_IN_EVENT, SW_STR("{}")});
    ok_named(!is_read && sw_engine_facts(e) == facts,
             "what cannot be read any more is reported and changes nothing");
    sw_engine_free(l->e);
}

#endif
