/* recipient_queue.c - chooses the next message within a gateway queue.
 *
 *   ITEM_LATER ──(due)──► ITEM_READY, in its recipient's queue ──(its turn)──► ITEM_TAKEN
 *
 * Within each urgency rank, recipients take turns, so a phone with a thousand messages does not
 * delay a phone with one. A recipient that is failing or has reached a rate limit sleeps and takes
 * no turns. The most urgent rank goes first, except for one turn in SHARE, so that a flood of red
 * alerts does not make the other messages expire. Lesser ranks reach a rate limit sooner, and a
 * provider's refusal of one of them does not stop a more urgent message from being tried. */
#include "gateway_queue_internal.h"
#include <stdlib.h>

enum { SHARE = 16 };

uint32_t sw_recipient_index(struct sw_gateway_queue *queue, struct sw_str receiver)
{
    uint32_t i = sw_intern_add(&queue->receivers, receiver);

    if (i == queue->recipients.n)
        *SW_ADD(queue->recipients) = (struct sw_recipient_queue){.failures = 0};
    return i;
}

sw_time sw_recipient_open_at(const struct sw_gateway_queue *queue, uint32_t recipient,
                             enum sw_rank rank)
{
    const struct sw_recipient_queue *l = &queue->recipients.at[recipient];
    sw_time at = sw_rates_allow(queue->gw, SW_SCOPE_RECIPIENT, rank, &l->started);

    if (l->failures > 0 && l->in_flight > 0)
        return SW_QUEUE_CLOSED;
    at = at > l->limited_until[rank] ? at : l->limited_until[rank];
    return at > l->paused_until ? at : l->paused_until;
}

/* Adds a recipient who has due messages to the gateway's round-robin order of recipients or, if the
 * recipient is paused or rate-limited, schedules the time to resume. Must be called after every
 * change to the recipient's queue. */
static void schedule_recipient(struct sw_gateway_queue *queue, uint32_t recipient, sw_time now)
{
    struct sw_recipient_queue *l = &queue->recipients.at[recipient];

    for (enum sw_rank rank = 0; rank < SW_RANKS; rank++) {
        const sw_time at = sw_recipient_open_at(queue, recipient, rank);

        if (l->ready[rank].n == 0 || l->has_turn[rank] || at == SW_QUEUE_CLOSED)
            continue;
        if (at <= now) {
            l->has_turn[rank] = true;
            sw_heap_push(&queue->turns[rank], queue->turns_given++, recipient);
        } else if (l->wakes[rank] != at) {
            l->wakes[rank] = at;
            sw_heap_push(&queue->asleep, at, recipient);
        }
    }
}

void sw_recipient_begin(struct sw_gateway_queue *queue, uint32_t recipient, sw_time now)
{
    queue->recipients.at[recipient].in_flight++;
    sw_rates_record(queue->gw, SW_SCOPE_RECIPIENT, &queue->recipients.at[recipient].started, now);
}

void sw_recipient_end(const struct sw_item *it, const struct sw_outcome *outcome, sw_time now)
{
    struct sw_recipient_queue *l = &it->queue->recipients.at[it->recipient];

    l->in_flight--;
    if (outcome != NULL && outcome->answer != SW_ANSWER_ACCEPTED &&
        outcome->end != SW_HTTP_UNKNOWN && l->started.times.n > 0)
        /* A message that was certainly not accepted does not count against the recipient's rate
         * limit. */
        l->started.times.n--;
    if (outcome != NULL && outcome->answer == SW_ANSWER_RETRY && it->m.to.n > 0) {
        if (l->paused_until <= now)
            l->paused_until = now + sw_pause_after(++l->failures);
    } else if (outcome != NULL) {
        l->failures = 0;
        for (size_t rank = it->m.rank;
             rank < SW_RANKS && outcome->answer == SW_ANSWER_RECIPIENT_LIMITED; rank++)
            l->limited_until[rank] = now + (outcome->wait > SW_SECOND ? outcome->wait : SW_SECOND);
    }
    schedule_recipient(it->queue, it->recipient, now);
}

/* ---- queueing ----------------------------------------------------------------------------- */

static void make_ready(struct sw_item *it, sw_time now)
{
    it->state = ITEM_READY;
    sw_heap_push(&it->queue->recipients.at[it->recipient].ready[it->m.rank], 0, it->handle);
    schedule_recipient(it->queue, it->recipient, now);
}

/* Links a message with the one that was queued just before it if both have the same text, so that
 * they can be sent in one request. The recipients of one alert are queued consecutively, so no
 * other message is compared. */
static void find_twin(struct sw_item *it)
{
    struct sw_item *before = sw_item_find(it->queue->items, it->queue->newest);

    if (before != NULL && before != it && before->attempts == 0 && it->m.to.n > 0 &&
        sw_str_eq(before->m.body, it->m.body) && sw_str_eq(before->m.kind, it->m.kind))
        sw_item_twin(it, before);
    it->queue->newest = it->handle;
}

void sw_gateway_queue_put(struct sw_item *it, sw_time due, sw_time now)
{
    it->queue->waiting++;
    it->state = ITEM_LATER;
    if (it->attempts == 0)
        find_twin(it);
    if (due <= now)
        make_ready(it, now);
    else
        sw_heap_push(&it->queue->later, due, it->handle);
}

static void wake(struct sw_gateway_queue *queue, sw_time until, sw_time now)
{
    const struct sw_due *top;

    while ((top = sw_heap_top(&queue->later)) != NULL && top->when <= until) {
        struct sw_item *it = sw_item_find(queue->items, top->who);

        sw_heap_pop(&queue->later);
        if (it != NULL)
            make_ready(it, now);
    }
    while ((top = sw_heap_top(&queue->asleep)) != NULL && top->when <= now) {
        uint32_t recipient = (uint32_t)top->who;

        sw_heap_pop(&queue->asleep);
        schedule_recipient(queue, recipient, now);
    }
}

void sw_gateway_queue_cancel_delays(struct sw_gateway_queue *queue, sw_time now)
{
    wake(queue, INT64_MAX, now);
    for (uint32_t i = 0; i < queue->recipients.n; i++) {
        struct sw_recipient_queue *l = &queue->recipients.at[i];

        l->paused_until = 0;
        memset(l->limited_until, 0, sizeof(l->limited_until));
        schedule_recipient(queue, i, now);
    }
}

sw_time sw_gateway_queue_due(const struct sw_gateway_queue *queue)
{
    const struct sw_due *item = sw_heap_top(&queue->later);
    const struct sw_due *recipient = sw_heap_top(&queue->asleep);
    sw_time at = item == NULL ? SW_QUEUE_CLOSED : item->when;

    for (enum sw_rank rank = 0; rank < SW_RANKS; rank++) {
        if (queue->turns[rank].n > 0 && sw_gateway_queue_allows(queue, rank) < at)
            at = sw_gateway_queue_allows(queue, rank);
    }
    return recipient != NULL && recipient->when < at ? recipient->when : at;
}

/* ---- dequeueing --------------------------------------------------------------------------- */

static struct sw_item *take(struct sw_item *it, const struct sw_item *first)
{
    it->state = ITEM_TAKEN;
    it->queue->waiting--;
    it->queue->recipients.at[it->recipient].request = first->handle;
    return it;
}

static struct sw_item *pop_ready(const struct sw_gateway_queue *queue, struct sw_heap *ready)
{
    while (ready->n > 0) {
        struct sw_item *it = sw_item_find(queue->items, sw_heap_top(ready)->who);

        sw_heap_pop(ready);
        if (it != NULL && it->state == ITEM_READY)
            return it;
    }
    return NULL;
}

static struct sw_item *take_of_rank(struct sw_gateway_queue *queue, enum sw_rank rank, sw_time now)
{
    struct sw_item *it = NULL;

    if (sw_gateway_queue_allows(queue, rank) > now)
        return NULL;
    while (it == NULL && queue->turns[rank].n > 0) {
        uint32_t recipient = (uint32_t)sw_heap_top(&queue->turns[rank])->who;

        sw_heap_pop(&queue->turns[rank]);
        queue->recipients.at[recipient].has_turn[rank] = false;
        if (sw_recipient_open_at(queue, recipient, rank) <= now)
            it = pop_ready(queue, &queue->recipients.at[recipient].ready[rank]);
        schedule_recipient(queue, recipient, now);
    }
    return it;
}

struct sw_item *sw_gateway_queue_take(struct sw_gateway_queue *queue, sw_time now)
{
    int64_t turn = queue->turns_taken + 1;
    struct sw_item *it = NULL;

    wake(queue, now, now);
    if (turn % SHARE == 0)
        it = take_of_rank(queue, (enum sw_rank)(1 + (turn / SHARE - 1) % (SW_RANKS - 1)), now);
    for (enum sw_rank rank = 0; it == NULL && rank < SW_RANKS; rank++)
        it = take_of_rank(queue, rank, now);
    if (it == NULL)
        return NULL;
    queue->turns_taken = turn;
    return take(it, it);
}

/* Removes and returns a due message with the same text as `first` that can join its request, or
 * NULL if there is none. A candidate that cannot join is unlinked from the others and sent alone
 * later, so no candidate is examined twice. */
struct sw_item *sw_gateway_queue_take_twin(struct sw_item *first, sw_time now)
{
    const struct sw_gateway_queue *queue = first->queue;

    while (first->twin != first && queue->recipients.at[first->recipient].failures == 0) {
        struct sw_item *it = first->twin;
        const struct sw_recipient_queue *l = &queue->recipients.at[it->recipient];

        sw_item_twin(it, NULL);
        if (it->state == ITEM_READY && l->request != first->handle && l->failures == 0 &&
            sw_recipient_open_at(queue, it->recipient, it->m.rank) <= now)
            return take(it, first);
    }
    return NULL;
}

void sw_recipients_free(struct sw_gateway_queue *queue)
{
    for (size_t rank = 0; rank < SW_RANKS; rank++) {
        sw_heap_free(&queue->turns[rank]);
        for (uint32_t i = 0; i < queue->recipients.n; i++)
            sw_heap_free(&queue->recipients.at[i].ready[rank]);
    }
    for (uint32_t i = 0; i < queue->recipients.n; i++)
        free(queue->recipients.at[i].started.times.at);
    free(queue->recipients.at);
    sw_intern_free(&queue->receivers);
    sw_heap_free(&queue->asleep);
    sw_heap_free(&queue->later);
}
