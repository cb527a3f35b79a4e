/* pending_space.c - finds the pending events of a subject, and decides whether another can wait.
 *
 * An acknowledged event is never pushed out. Instead each priority has space that no lower one can
 * take. A bill ranks by the sum of its subject's pending bills, in steps that double, so it is
 * refused only when thousands of bills about as large are waiting. */
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/model/events/imported.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- the index ---------------------------------------------------------------------------- */

void sw_pending_index_clear(struct sw_pending_index *x)
{
    free(x->newest);
    free(x->older.at);
    *x = (struct sw_pending_index){0};
}

void sw_pending_index_update(struct sw_feeds *m)
{
    struct sw_pending_index *x = &m->by_subject;

    if (m->pending.n > x->slots) {
        sw_pending_index_clear(x);
        x->slots = 2 * m->pending.n;
        x->newest = sw_calloc(x->slots, sizeof(*x->newest));
    }
    while (x->older.n < m->pending.n) {
        uint32_t *newest = &x->newest[m->pending.at[x->older.n].subject % x->slots];

        *SW_ADD(x->older) = *newest;
        *newest = x->older.n;
    }
}

struct sw_pending_event *sw_pending_of(const struct sw_feeds *m, uint64_t subject,
                                       const struct sw_pending_event *newer)
{
    const struct sw_pending_index *x = &m->by_subject;
    uint32_t at = newer != NULL   ? x->older.at[newer - m->pending.at]
                  : x->slots == 0 ? 0
                                  : x->newest[subject % x->slots];

    while (at != 0 && m->pending.at[at - 1].subject != subject)
        at = x->older.at[at - 1];
    return at == 0 ? NULL : &m->pending.at[at - 1];
}

/* ---- priorities --------------------------------------------------------------------------- */

/* How many events may be pending when one of this priority arrives. */
enum {
    SUM_STEPS = 7, /* sums from 1/128 of a large one rank above routine */
    SUM_STEP = 2000,
    ROUTINE = PENDING_EVENTS_MAX,
    HARDSHIP = ROUTINE + SUM_STEPS * SUM_STEP + PENDING_EVENTS_MAX,
    LARGE_SUM = HARDSHIP + PENDING_EVENTS_MAX,
    EMERGENCY = LARGE_SUM + PENDING_EVENTS_MAX,
};

/* Returns the priority of a bill or its reversal. A reversal ranks a step above the bills, so that
 * none of them stands for lack of space. */
static uint32_t priority_of_bill(const struct sw_engine *e, const struct sw_envelope *env,
                                 const struct sw_event *ev, uint64_t subject)
{
    const int64_t large = (int64_t)ev->stream->large * 100;
    bool reverses_one = false;
    uint32_t steps = 0;
    int64_t sum;

    if (!sw_event_amount(ev, &sum))
        sum = 0;
    for (const struct sw_pending_event *p = NULL;
         (p = sw_pending_of(e->feeds, subject, p)) != NULL;) {
        sum += sum < large ? sw_pending_amount(e, p) : 0;
        reverses_one |= p->key == ev->reverses;
    }
    if (sum >= large || sw_json_is_true(env->whole, SW_ROW_LARGE))
        return reverses_one ? LARGE_SUM + SUM_STEP : LARGE_SUM;
    while (steps < SUM_STEPS && sum >= large >> (SUM_STEPS - steps))
        steps++;
    return ROUTINE + (steps + reverses_one) * SUM_STEP;
}

/* Payments of help and entries of lists are routine. */
static uint32_t priority_of(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_event *ev, uint64_t subject)
{
    const struct sw_stream *st = ev->stream;

    if (sw_event_is_emergency(e, env))
        return EMERGENCY;
    if (st->large != 0)
        return priority_of_bill(e, env, ev, subject);
    return st->is_help || (st->replaces != SW_REPLACES_NONE && !sw_stream_can_raise_red(e, st->id))
               ? ROUTINE
               : HARDSHIP;
}

bool sw_pending_has_space(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev, uint64_t subject, size_t bytes)
{
    /* The rules that define the priorities may have changed since a replayed event was accepted. */
    const uint64_t most = e->ctx.replaying ? EMERGENCY : priority_of(e, env, ev, subject);

    return e->feeds->pending.n < most &&
           e->feeds->pending_bytes + bytes <= most * PENDING_EVENT_BYTES_MAX / PENDING_EVENTS_MAX;
}
