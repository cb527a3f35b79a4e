/* replica.h - checks log replay. A second engine (the replica) replays the inputs of a live engine
 * and loads its persisted event rows. It must end up with the same facts without making any
 * decision. */
#ifndef TESTS_LEARNT_H
#define TESTS_LEARNT_H

#include "engine/rooms.h"
#include "tap.h"

struct learnt {
    struct sw_engine *e;
    uint32_t compared, differs;
};

/* Replays an input that the live engine has applied with effects `fx`. For a change of rules, set
 * the new rules on the replica first. */
static inline void learnt_take(struct learnt *l, const struct sw_input *in,
                               const struct sw_effects *fx)
{
    sw_engine_learn(l->e, in);
    for (size_t i = 0; i < fx->kept.n; i++) {
        const struct sw_kept_row *row = &fx->kept.at[i];

        if (row->table == SW_KEPT_EVENTS && row->cell[0].i == in->seq)
            sw_engine_recall(l->e, row->table, row->cell);
    }
}

/* Compares the replica's facts with the live engine's and counts a mismatch. Call it only when no
 * tick is due. */
static inline void learnt_compare(struct learnt *l, const struct sw_engine *lived)
{
    l->compared++;
    if (sw_engine_facts(l->e) != sw_engine_facts(lived) && l->differs++ == 0)
        note("other facts after input %lld", (long long)lived->seq);
}

static inline bool learnt_hits(const struct sw_engine *e)
{
    bool any = false;

    for (uint32_t h = 0; h < e->households.n; h++)
        any = any || e->households.at[h].hits != NULL || e->households.at[h].due != SW_DAY_NEVER;
    for (uint32_t a = 0; a < e->places.n; a++)
        any = any || e->places.at[a].hits != NULL || e->places.at[a].due != SW_DAY_NEVER;
    return any;
}

/* Runs the three final checks and frees the replica's engine. */
static inline void learnt_end(struct learnt *l)
{
    const struct sw_engine *e = l->e;
    uint64_t facts = sw_engine_facts(e);

    ok_named(l->compared > 0 && l->differs == 0 && e->unread == 0,
             "who only learns the log knows the same facts");
    ok_named(e->judged + e->cases.n + e->notices.n + e->sent.n + e->wakes.n + e->due.n == 0 &&
                 !learnt_hits(e),
             "and has judged nobody");
    sw_engine_learn(l->e, &(struct sw_input){e->seq + 1, e->came, SW_IN_EVENT, SW_STR("{}")});
    ok_named(e->unread == 1 && sw_engine_facts(e) == facts,
             "what cannot be read any more is counted and changes nothing");
    sw_engine_free(l->e);
}

#endif
