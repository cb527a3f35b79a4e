/* schedule.c - the two queues of future work: subjects that are due on a day, and timers that fire
 * at an instant.
 *
 * Entries are never removed from the middle of a queue. The subject, or the module that owns a
 * timer, stores the day or instant itself, and an entry that no longer matches it is skipped. */
#include "core/engine/state/forecast.h"
#include "core/engine/state/saving/persist.h"
#include "core/model/register/members.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_schedule {
    /* The subjects to evaluate, as (day, subject), earliest first. An entry is obsolete if its day
     * differs from the subject's `queued`. */
    struct sw_heap due;
    /* The timers, earliest first. Each entry's `who` is its enum sw_timer_kind << 32 | its
     * index. */
    struct sw_heap timers;
};

struct sw_schedule *sw_schedule_new(void)
{
    return sw_calloc(1, sizeof(struct sw_schedule));
}

void sw_schedule_free(struct sw_schedule *s)
{
    sw_heap_free(&s->due);
    sw_heap_free(&s->timers);
    free(s);
}

void sw_schedule_clear(struct sw_schedule *s)
{
    s->due.n = s->timers.n = 0;
}

void sw_schedule_walk(struct sw_walk *w, struct sw_schedule *s)
{
    sw_walk_heap(w, &s->due);
    sw_walk_heap(w, &s->timers);
}

/* ---- subjects that are due ---------------------------------------------------------------- */

void sw_set_due(struct sw_engine *e, uint32_t subject, sw_day day)
{
    struct sw_subject *st = sw_subject_of(e, subject);

    if (st->due == day || sw_skips_evaluation(e))
        return;
    if (sw_is_area(subject))
        sw_subject_mark_dirty(e, subject);
    st->due = day;
    /* The subject is already queued for evaluation on `day` or earlier, so add no entry. If the
     * existing entry comes up too early, sw_take_due() queues the subject again. */
    if (day >= st->queued)
        return;
    st->queued = day;
    sw_heap_push(&e->schedule->due, day, subject);
}

sw_day sw_engine_due(const struct sw_engine *e)
{
    const struct sw_due *top = sw_heap_top(&e->schedule->due);

    return top == NULL ? SW_DAY_NEVER : (sw_day)top->when;
}

void sw_households_due(struct sw_engine *e)
{
    for (uint32_t h = 0; h < sw_household_count(e); h++)
        sw_set_due(e, h, e->today);
}

void sw_all_due(struct sw_engine *e)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s))
        sw_set_due(e, s, e->today);
}

static void queue_again(struct sw_engine *e, uint32_t subject)
{
    const sw_day day = sw_subject_of(e, subject)->queued;

    if (day != SW_DAY_NEVER)
        sw_heap_push(&e->schedule->due, day, subject);
}

void sw_keep_due_in(struct sw_engine *e, uint32_t area)
{
    e->schedule->due.n = 0;
    for (uint32_t h = SW_NONE; (h = sw_area_next_any(&e->registry, area, h)) != SW_NONE;)
        queue_again(e, h);
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        queue_again(e, AREA_BIT | a);
}

uint32_t sw_take_due(struct sw_engine *e)
{
    const struct sw_due *top;

    while ((top = sw_heap_top(&e->schedule->due)) != NULL && top->when <= e->today) {
        uint32_t subject = (uint32_t)top->who;
        struct sw_subject *st = sw_subject_of(e, subject);
        sw_day queued = (sw_day)top->when;
        sw_day due = st->due;

        sw_heap_pop(&e->schedule->due);
        /* An entry is obsolete if its subject has since been queued for another day. */
        if (sw_stands_still(e, subject) || st->queued != queued)
            continue;
        if (sw_is_area(subject))
            sw_subject_mark_dirty(e, subject);
        st->queued = st->due = SW_DAY_NEVER;
        if (due <= e->today)
            return subject;
        sw_set_due(e, subject, due);
    }
    return SW_NONE;
}

void sw_nothing_due(struct sw_engine *e)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        if (sw_is_area(s))
            sw_subject_mark_dirty(e, s);
        sw_subject_of(e, s)->due = sw_subject_of(e, s)->queued = SW_DAY_NEVER;
    }
    e->schedule->due.n = 0;
}

/* ---- timers ------------------------------------------------------------------------------- */

void sw_timer_set(struct sw_engine *e, sw_time when, enum sw_timer_kind what, uint32_t index)
{
    SW_ASSERT(what < SW_TIMER_KINDS);
    if (when != SW_TIME_NEVER)
        sw_heap_push(&e->schedule->timers, when, (uint64_t)what << 32 | index);
}

const struct sw_due *sw_timer_at(const struct sw_engine *e, size_t i)
{
    return i < e->schedule->timers.n ? &e->schedule->timers.at[i] : NULL;
}

void sw_timer_pop(struct sw_engine *e)
{
    sw_heap_pop(&e->schedule->timers);
}
