/* owed.c - the one rule for who is owed a text: each person who is now in charge of an unanswered
 * alert, and has no text of it that was delivered or is under way. The person who handles a case is
 * owed one at any stage.
 *
 * A change of staff, a new number, a lost message and an erasure only record their fact and start
 * a timer, which compares all open cases with their notices. An import of three hundred changes of
 * staff therefore gives each newcomer one text. What is owed is worded when it leaves, and obeys
 * quiet hours like any other notice. */
#include "base/word_list.h"
#include "core/engine/notify/notify_internal.h"
#include <stdlib.h>

/* Cases that were answered during a backfill have had no message, and their clocks wait for one. A
 * cadre gets this many of them a day, the most urgent first. */
enum { NEW_A_DAY = 4 };

#define REPEAT_DELAY (10 * 60 * SW_SECOND)

/* Queues the texts that the case's people are owed, other than a hand-over. */
static void queue_for_case(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_notice *n = sw_notice_of(e, c->acting, index);
    const bool asks = e->rules->workflow->state[c->state].asks;

    for (size_t i = 0; i < ASKED_MAX && sw_case_is_asking(e, c); i++) {
        if (c->vote[i].answer == VOTE_NONE && c->vote[i].cadre != SW_NONE &&
            sw_has_charge(e, c, c->vote[i].cadre))
            sw_notify_owed(e, index, NOTICE_QUESTION, c->vote[i].cadre);
    }
    if (sw_case_is_unanswered(e, c))
        sw_notify_owed(e, index, sw_case_is_asking(e, c) ? NOTICE_ADVISORY : NOTICE_ALERT, SW_NONE);
    else if (n != NULL && n->sent.losses > 0 && (asks || c->verdict_by != c->acting))
        sw_notify_owed(e, index, asks ? NOTICE_ASK : NOTICE_HANDOVER, c->acting);
}

/* Hands cases to their cadres. In each element of `t`, `when` is the cadre above eight bits of
 * urgency, and `who` the case. At night all but an unanswered red alert wait for the morning, since
 * they may change hands again. */
static void queue_handovers(struct sw_engine *e, struct sw_due *t, size_t n)
{
    const sw_time quiet = sw_county_quiet_until(e);
    size_t n_new = 0;

    qsort(t, n, sizeof(*t), sw_due_order);
    for (size_t i = 0; i < n; i++) {
        const uint32_t index = (uint32_t)t[i].who;
        const struct sw_case *c = sw_case_at(e, index);

        if (i > 0 && t[i].when >> 8 != t[i - 1].when >> 8)
            n_new = 0;
        if (quiet != 0 && !(sw_level_is_urgent(e, c->level) && sw_case_is_unanswered(e, c))) {
            sw_handover_at(e, quiet);
        } else if (sw_duties_are_held(c) && ++n_new > NEW_A_DAY) {
            sw_handover_at(e, sw_digest_at(e));
        } else {
            sw_case_request_notice(e, index, NOTICE_HANDOVER, NOTIFY_CADRE, c->acting);
            sw_case_note_informed(e, index, c->acting);
        }
    }
}

/* Queues every text that is owed, except for cases that a storm holds. */
static void queue_owed(struct sw_engine *e)
{
    struct sw_due *t = SW_ARENA_ARRAY(&e->arena, struct sw_due, sw_open_count(e) + 1);
    size_t n = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const uint32_t index = sw_open_index(e, i);
        const struct sw_case *c = sw_case_at(e, index);

        if (sw_is_held(e, index))
            continue;
        /* Skip a case that has had no alert yet. Also skip all cases until the backfill has ended,
         * because ending it queues their first alerts. */
        if (c->notices != SW_NONE && !e->ctx.backfill && !sw_engine_is_ending_backfill(e))
            queue_for_case(e, index);
        if (c->acting != SW_NONE && sw_awaits_handover(e, c))
            t[n++] = (struct sw_due){(int64_t)c->acting << 8 | (LEVELS_MAX - c->level), index};
    }
    queue_handovers(e, t, n);
}

sw_time sw_people_wanted(const struct sw_engine *e, uint32_t task)
{
    return task == PEOPLE_HANDOVER ? sw_handover_due(e) : e->notify->count_at;
}

void sw_people_fire(struct sw_engine *e, uint32_t task)
{
    if (task == PEOPLE_HANDOVER) {
        sw_handover_clear(e);
        queue_owed(e);
    } else {
        e->notify->count_at = SW_TIME_NEVER;
        e->notify->owners_changed = false;
        sw_owners_count(e);
    }
}

/* ---- texts that have not arrived ---------------------------------------------------------- */

bool sw_notice_is_unreachable(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->sent.losses >= e->rules->routing.bad_number_after ||
           ((n->to & TEAM_BIT) == 0 && sw_phone_is_bad(e, n->to));
}

static void note_loss(struct sw_engine *e, struct sw_notice *n, int64_t id)
{
    if (n->sent.losses < UINT8_MAX)
        n->sent.losses++;
    n->has_alert = n->waits != WAIT_FINISHED && !sw_is_prompt(n->kind);
    sw_handover_at(e, e->now + REPEAT_DELAY);
    if (n->sent.message != id || n->waits != WAIT_FINISHED)
        return;
    if (sw_notice_is_unreachable(e, n)) {
        sw_case_pass_over(e, n->index, n->to);
    } else if (n->kind == NOTICE_WITHDRAWN || n->kind == NOTICE_ENDED) {
        n->sent.knows = KNOWS_ALERT; /* the reader still takes the case to be open */
        n->has_alert = n->kind == NOTICE_ENDED;
        sw_ending_queue(e, n);
    }
}

bool sw_is_repeated_if_lost(const struct sw_engine *e, const struct sw_unconfirmed *u)
{
    static const char *const dispensable[] = {"remind",       "escalate", "overdue",
                                              "confirmation", "clarify",  NULL};

    return u == NULL || !sw_word_is_among(sw_intern_text(&e->notify->names, u->kind), dispensable);
}

void sw_owed_follow_message(struct sw_engine *e, int64_t id, bool is_lost)
{
    const struct sw_sent *s;

    for (uint32_t i = 0; (s = sw_sent_at(e, id, i)) != NULL; i++) {
        struct sw_notice *n = sw_notice_of_sent(e, s);

        if (n == NULL || (!is_lost && n->sent.losses == 0))
            continue;
        sw_notice_mark_dirty(e, n);
        if (is_lost) {
            note_loss(e, n, id);
        } else {
            n->sent.losses = 0;
            n->has_alert |= n->sent.message == id;
        }
    }
}

void sw_notify_new_phone(struct sw_engine *e, uint32_t cadre, uint32_t old_phone)
{
    if (e->ctx.replaying || e->ctx.backfill || e->registry.cadre[cadre].phone == old_phone)
        return;
    for (uint32_t i = sw_notices_to(e, cadre); i != SW_NONE; i = sw_notice_get(e, i)->next_to) {
        struct sw_notice *n = &e->notify->notices.at[i];
        const struct sw_case *c = n->index == SW_NONE ? NULL : sw_case_at(e, n->index);

        if (c == NULL || sw_open_case(e, c->subject) != n->index ||
            (n->waits != WAIT_FINISHED && !sw_is_prompt(n->kind)))
            continue;
        sw_notice_mark_dirty(e, n);
        n->has_alert = false;
        n->sent.losses = 0;
        if (c->notified == cadre)
            sw_case_note_informed(e, n->index, SW_NONE);
        sw_handover_at(e, e->now);
    }
}
