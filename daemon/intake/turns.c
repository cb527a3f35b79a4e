/* fair_queue.c - submits events in round-robin order over feeds and their connections, one round
 * per iteration of the event loop. */
#include "turns.h"
#include <shouwang/base/i18n.h>
#include <shouwang/engine/hint.h>
#include <stdlib.h>

enum {
    EVENTS_PER_TURN = 16,
    HINT_EVERY = 3, /* events submitted between two steps of a prefetch hint */
    /* how many events ahead prefetching starts */
    HINT_AHEAD = HINT_EVERY * (SW_HINT_STEPS + 1),
    /* A token holds the event's index in these low bits, and the message's number above them. */
    INDEX_BITS = 16
};

static struct line *line_of(struct turns *t, struct sw_str feed)
{
    for (uint32_t i = 0; i < t->lines.n; i++) {
        if (sw_str_eq(t->lines.at[i].feed, feed))
            return &t->lines.at[i];
    }
    *SW_ADD(t->lines) = (struct line){.feed = feed};
    return &t->lines.at[t->lines.n - 1];
}

static void line_up(struct line *line, struct peer *peer)
{
    peer->behind = NULL;
    *(line->first == NULL ? &line->first : &line->last->behind) = peer;
    line->last = peer;
}

/* ---- messages ---- */

static size_t size_of(const struct letter *l)
{
    return sizeof(*l) + l->frames.bytes.cap + l->frames.cap * sizeof(*l->frames.end);
}

static void free_letter(struct letter *l)
{
    if (l == NULL)
        return;
    for (uint32_t i = 0; i < l->explained.n; i++)
        free(l->explained.at[i].text);
    free(l->explained.at);
    free(l->unexplained.at);
    free(l->later);
    zframes_free(&l->frames);
    free(l);
}

static void refuse(struct letter *l, uint32_t index, const char *reason, struct sw_str text)
{
    l->refused++;
    if (l->explained.n < EXPLAINED)
        *SW_ADD(l->explained) = (struct refusal){index, reason, sw_str_dup(text)};
    else
        sw_ranges_add(&l->unexplained, index, index);
}

static void answer_if_done(struct turns *t, struct letter *l)
{
    if (l->offered < l->events || (!t->is_mute && l->answered < l->events))
        return;
    for (uint32_t i = 0; i < l->frames.dropped; i++)
        refuse(l, l->events + i, sw_refusal_name(SW_REFUSED_TOO_MANY),
               sw_str(_("a message carries at most 1000 events")));
    l->peer->outstanding--;
    line_of(t, l->peer->feed)->bytes -= size_of(l);
    t->bytes -= size_of(l);
    t->letters.at[l->number] = NULL;
    *SW_ADD(t->unused) = l->number;
    t->answer(t->ctx, l);
    free_letter(l);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct turns *t = ctx;
    struct letter *l = t->letters.at[token >> INDEX_BITS];

    l->answered++;
    switch (a->kind) {
    case SW_ACK_STORED:
        l->stored++;
        l->waiting += a->reason[0] != '\0';
        break;
    case SW_ACK_REPEATED: l->repeated++; break;
    case SW_ACK_LATER:
        if (l->later == NULL)
            l->later = sw_str_dup(a->text);
        break;
    case SW_ACK_REFUSED: refuse(l, (uint16_t)token, a->reason, a->text); break;
    }
    answer_if_done(t, l);
}

/* ---- submitting events ---- */

static struct sw_str event_at(const struct letter *l, uint32_t index)
{
    return zframes_at(&l->frames, l->frames.n - l->events + index);
}

/* Submits the next `n` events of a message. Returns false if the service had no capacity for all of
 * them. The engine gets hints about the following events, so that it can prefetch their households'
 * memory. */
static bool offer(struct turns *t, struct letter *l, uint32_t n)
{
    struct sw_offer o = {
        .source = &t->source, .kind = SW_IN_EVENT, .backfill = l->history, .feed = l->peer->feed};
    struct sw_hint hint[EVENTS_PER_TURN];
    const uint32_t from = l->offered;
    uint32_t begun = 1;

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_engine *e = sw_service_engine(t->service);

        for (; begun < n && begun <= i + HINT_AHEAD; begun++)
            sw_hint_begin(e, &hint[begun], event_at(l, from + begun));
        for (uint32_t k = i + HINT_EVERY; k + 1 < begun; k += HINT_EVERY)
            sw_hint_step(e, &hint[k]);
        o.token = (uint64_t)l->number << INDEX_BITS | l->offered;
        o.body = event_at(l, l->offered);
        if (!sw_service_push(t->service, &o))
            return false;
        /* Increment only after the push, or a result delivered inside it could free the message. */
        l->offered++;
        t->events++;
    }
    return true;
}

/* Submits up to EVENTS_PER_TURN events of the feed's first peer, and moves that peer to the end of
 * the queue. Returns false if the service has no capacity for this feed. */
static bool take_turn(struct turns *t, struct line *line)
{
    struct peer *peer = line->first;
    uint32_t left = EVENTS_PER_TURN;
    uint64_t before = t->events;
    bool has_room = true;

    while (has_room && left > 0 && peer->first != NULL) {
        struct letter *l = peer->first;
        uint32_t n = l->events - l->offered < left ? l->events - l->offered : left;

        has_room = offer(t, l, n);
        left -= n > 0 ? n : 1;
        if (l->offered == l->events) {
            peer->first = l->next;
            answer_if_done(t, l);
        }
    }
    if (has_room || t->events > before) { /* a peer that submitted nothing stays first */
        line->first = peer->behind;
        if (peer->first != NULL)
            line_up(line, peer);
    }
    return has_room;
}

static void on_round(struct ev_loop *loop, ev_check *w, int revents)
{
    struct turns *t = SW_CONTAINER(w, struct turns, round);
    bool goes_on = false;

    (void)revents;
    if (!ev_is_active(&t->awake))
        return;
    t->rounds++;
    for (uint32_t i = 0; i < t->lines.n; i++) {
        struct line *line = &t->lines.at[(t->rounds + i) % t->lines.n];

        goes_on |= line->first != NULL && take_turn(t, line) && line->first != NULL;
    }
    if (!goes_on)
        ev_idle_stop(loop, &t->awake);
}

static void stay_awake(struct ev_loop *loop, ev_idle *w, int revents)
{
    (void)loop;
    (void)w;
    (void)revents;
}

static void wake(void *ctx)
{
    struct turns *t = ctx;

    if (ev_is_active(&t->round))
        ev_idle_start(t->loop, &t->awake);
}

/* ---- functions for endpoints ---- */

void turns_start(struct turns *t, const char *door)
{
    t->source = (struct sw_source){door, t, t->is_mute ? NULL : on_ack, wake};
    ev_idle_init(&t->awake, stay_awake);
    ev_check_init(&t->round, on_round);
    /* Run after the sockets and the writer's completions, so that this round sees new messages and
     * freed capacity. */
    ev_set_priority(&t->round, EV_MINPRI);
    ev_check_start(t->loop, &t->round);
}

bool turns_have_room(struct turns *t, struct sw_str feed)
{
    size_t own = line_of(t, feed)->bytes;

    return own == 0 || own + t->bytes < t->memory;
}

void turns_add(struct turns *t, struct peer *peer, const struct zframes *m, uint32_t events)
{
    struct line *line = line_of(t, peer->feed);
    struct letter *l = sw_malloc(sizeof(*l));

    if (t->unused.n == 0) {
        *SW_ADD(t->unused) = t->letters.n;
        *SW_ADD(t->letters) = NULL;
    }
    *l = (struct letter){.peer = peer,
                         .frames = zframes_copy(m),
                         .events = events,
                         .number = t->unused.at[--t->unused.n],
                         .history = peer->history};
    t->letters.at[l->number] = l;
    t->bytes += size_of(l);
    line->bytes += size_of(l);
    peer->outstanding++;
    if (peer->first == NULL)
        line_up(line, peer);
    *(peer->first == NULL ? &peer->first : &peer->last->next) = l;
    peer->last = l;
    wake(t);
}

void turns_stop(struct turns *t)
{
    ev_check_stop(t->loop, &t->round);
    ev_idle_stop(t->loop, &t->awake);
}

void turns_free(struct turns *t)
{
    turns_stop(t);
    for (uint32_t i = 0; i < t->letters.n; i++)
        free_letter(t->letters.at[i]);
    free(t->letters.at);
    free(t->unused.at);
    free(t->lines.at);
}
