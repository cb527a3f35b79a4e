/* recipient_queue.c - chooses the next message within a gateway queue.
 *
 *   ITEM_LATER ──(due)──► ITEM_READY, in its recipient's queue ──(its turn)──► ITEM_TAKEN
 *
 * Within each urgency rank, recipients take turns, so a phone with a thousand messages does not
 * delay a phone with one. A recipient that is failing or has reached a rate limit sleeps and takes
 * no turns. The most urgent rank goes first, except for one turn in SHARE, so that a flood of red
 * alerts does not make the other messages expire. */
#include "lane.h"
#include <stdlib.h>

enum { SHARE = 16 };

uint32_t sw_line_of(struct sw_lane *lane, struct sw_str receiver)
{
    uint32_t i = sw_intern_add(&lane->receivers, receiver);

    if (i == lane->lines.n)
        *SW_ADD(lane->lines) = (struct sw_line){.failures = 0};
    return i;
}

sw_time sw_line_open_at(const struct sw_lane *lane, uint32_t line)
{
    const struct sw_line *l = &lane->lines.at[line];
    sw_time at = sw_rates_allow(lane->gw, SW_SCOPE_RECIPIENT, &l->begun);

    if (l->failures > 0 && l->in_flight > 0)
        return SW_LANE_CLOSED;
    return at > l->paused_until ? at : l->paused_until;
}

/* Puts a recipient with due messages into the rotation, or schedules its wake-up if it is paused.
 * Must be called after every change to the recipient's queue. */
static void line_up(struct sw_lane *lane, uint32_t line, sw_time now)
{
    struct sw_line *l = &lane->lines.at[line];
    sw_time at = sw_line_open_at(lane, line);

    for (size_t rank = 0; rank < SW_RANKS && at != SW_LANE_CLOSED; rank++) {
        if (l->ready[rank].n == 0 || l->has_turn[rank])
            continue;
        if (at <= now) {
            l->has_turn[rank] = true;
            sw_heap_push(&lane->turns[rank], lane->turns_given++, line);
        } else if (l->wakes != at) {
            l->wakes = at;
            sw_heap_push(&lane->asleep, at, line);
        }
    }
}

void sw_line_begin(struct sw_lane *lane, uint32_t line, sw_time now)
{
    lane->lines.at[line].in_flight++;
    sw_rates_note(lane->gw, SW_SCOPE_RECIPIENT, &lane->lines.at[line].begun, now);
}

void sw_line_end(const struct sw_item *it, const struct sw_outcome *what, sw_time now)
{
    struct sw_line *l = &it->lane->lines.at[it->line];

    l->in_flight--;
    if (what != NULL && what->answer != SW_ANSWER_ACCEPTED && what->end != SW_HTTP_UNKNOWN &&
        l->begun.times.n > 0)
        /* an undelivered message does not count against the phone's limit */
        l->begun.times.n--;
    if (what != NULL && what->answer == SW_ANSWER_RETRY && it->m.to.n > 0) {
        if (l->paused_until <= now)
            l->paused_until = now + sw_pause_after(++l->failures);
    } else if (what != NULL) {
        l->failures = 0;
        if (what->answer == SW_ANSWER_RECIPIENT_LIMITED)
            l->paused_until = now + (what->wait > SW_SECOND ? what->wait : SW_SECOND);
    }
    line_up(it->lane, it->line, now);
}

/* ---- queueing ---- */

static void make_ready(struct sw_item *it, sw_time now)
{
    it->state = ITEM_READY;
    sw_heap_push(&it->lane->lines.at[it->line].ready[it->m.rank], 0, it->handle);
    line_up(it->lane, it->line, now);
}

/* Links an item with the previous one if both have the same text, so that they can share a request.
 * The recipients of one alert are queued consecutively, so no other item is compared. */
static void find_twin(struct sw_item *it)
{
    struct sw_item *before = sw_item_find(it->lane->items, it->lane->newest);

    if (before != NULL && before != it && before->attempts == 0 && it->m.to.n > 0 &&
        sw_str_eq(before->m.body, it->m.body) && sw_str_eq(before->m.kind, it->m.kind))
        sw_item_twin(it, before);
    it->lane->newest = it->handle;
}

void sw_lines_put(struct sw_item *it, sw_time due, sw_time now)
{
    it->lane->waiting++;
    it->state = ITEM_LATER;
    if (it->attempts == 0)
        find_twin(it);
    if (due <= now)
        make_ready(it, now);
    else
        sw_heap_push(&it->lane->later, due, it->handle);
}

static void wake(struct sw_lane *lane, sw_time until, sw_time now)
{
    const struct sw_due *top;

    while ((top = sw_heap_top(&lane->later)) != NULL && top->when <= until) {
        struct sw_item *it = sw_item_find(lane->items, top->who);

        sw_heap_pop(&lane->later);
        if (it != NULL)
            make_ready(it, now);
    }
    while ((top = sw_heap_top(&lane->asleep)) != NULL && top->when <= now) {
        uint32_t line = (uint32_t)top->who;

        sw_heap_pop(&lane->asleep);
        line_up(lane, line, now);
    }
}

void sw_lines_flush(struct sw_lane *lane, sw_time now)
{
    wake(lane, INT64_MAX, now);
    for (uint32_t i = 0; i < lane->lines.n; i++) {
        if (lane->lines.at[i].failures > 0)
            lane->lines.at[i].paused_until = 0;
        line_up(lane, i, now);
    }
}

sw_time sw_lines_due(const struct sw_lane *lane)
{
    const struct sw_due *item = sw_heap_top(&lane->later);
    const struct sw_due *line = sw_heap_top(&lane->asleep);
    sw_time at = item == NULL ? SW_LANE_CLOSED : item->when;

    for (size_t rank = 0; rank < SW_RANKS; rank++) {
        if (lane->turns[rank].n > 0)
            return 0;
    }
    return line != NULL && line->when < at ? line->when : at;
}

/* ---- dequeueing ---- */

static struct sw_item *take(struct sw_item *it, const struct sw_item *first)
{
    it->state = ITEM_TAKEN;
    it->lane->waiting--;
    it->lane->lines.at[it->line].request = first->handle;
    return it;
}

static struct sw_item *pop_ready(const struct sw_lane *lane, struct sw_heap *ready)
{
    while (ready->n > 0) {
        struct sw_item *it = sw_item_find(lane->items, sw_heap_top(ready)->who);

        sw_heap_pop(ready);
        if (it != NULL && it->state == ITEM_READY)
            return it;
    }
    return NULL;
}

static struct sw_item *take_of_rank(struct sw_lane *lane, size_t rank, sw_time now)
{
    struct sw_item *it = NULL;

    while (it == NULL && lane->turns[rank].n > 0) {
        uint32_t line = (uint32_t)sw_heap_top(&lane->turns[rank])->who;

        sw_heap_pop(&lane->turns[rank]);
        lane->lines.at[line].has_turn[rank] = false;
        if (sw_line_open_at(lane, line) <= now)
            it = pop_ready(lane, &lane->lines.at[line].ready[rank]);
        line_up(lane, line, now);
    }
    return it;
}

struct sw_item *sw_lines_take(struct sw_lane *lane, sw_time now)
{
    int64_t turn = lane->turns_taken + 1;
    struct sw_item *it = NULL;

    wake(lane, now, now);
    if (turn % SHARE == 0)
        it = take_of_rank(lane, 1 + (size_t)(turn / SHARE - 1) % (SW_RANKS - 1), now);
    for (size_t rank = 0; it == NULL && rank < SW_RANKS; rank++)
        it = take_of_rank(lane, rank, now);
    if (it == NULL)
        return NULL;
    lane->turns_taken = turn;
    return take(it, it);
}

/* An item that cannot join this request leaves the ring too and is sent alone later, so no item is
 * examined twice. */
struct sw_item *sw_lines_take_twin(struct sw_item *first, sw_time now)
{
    const struct sw_lane *lane = first->lane;

    while (first->twin != first && lane->lines.at[first->line].failures == 0) {
        struct sw_item *it = first->twin;
        const struct sw_line *l = &lane->lines.at[it->line];

        sw_item_twin(it, NULL);
        if (it->state == ITEM_READY && l->request != first->handle && l->failures == 0 &&
            sw_line_open_at(lane, it->line) <= now)
            return take(it, first);
    }
    return NULL;
}

void sw_lines_free(struct sw_lane *lane)
{
    for (size_t rank = 0; rank < SW_RANKS; rank++) {
        sw_heap_free(&lane->turns[rank]);
        for (uint32_t i = 0; i < lane->lines.n; i++)
            sw_heap_free(&lane->lines.at[i].ready[rank]);
    }
    for (uint32_t i = 0; i < lane->lines.n; i++)
        free(lane->lines.at[i].begun.times.at);
    free(lane->lines.at);
    sw_intern_free(&lane->receivers);
    sw_heap_free(&lane->asleep);
    sw_heap_free(&lane->later);
}
