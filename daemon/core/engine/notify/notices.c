/* notices.c - the table of notices, which records the news that each receiver is due to get, or has
 * got, about each case. A notice is either waiting or finished.
 *
 * News for a receiver is merged into a notice that has not been sent yet. A withdrawal cancels such
 * a notice, and neither message is sent. schedule.c decides when a notice is sent. */
#include "core/engine/cases/changes/changes.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* Each cadre and chat group has a list of the notices addressed to it. The notices of a closed case
 * stay in those lists for this many days. */
enum { REMEMBERED_DAYS = 183 };

void sw_notice_mark_dirty(struct sw_engine *e, const struct sw_notice *n)
{
    sw_mark_dirty(e, TABLE_NOTICE, (uint64_t)(n - e->notify->notices.at));
}

uint32_t sw_notices_waiting(const struct sw_engine *e)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->notify->notices.n; i++)
        n += e->notify->notices.at[i].waits != WAIT_FINISHED;
    return n;
}

struct sw_str sw_receiver_name(const struct sw_engine *e, uint32_t to)
{
    const struct sw_registry *r = &e->registry;

    return sw_registry_text(r, (to & TEAM_BIT) != 0 ? r->team[to & ~TEAM_BIT].name
                                                    : r->cadre[to].name);
}

uint8_t sw_notice_level(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->index == SW_NONE ? 0 : sw_case_at(e, n->index)->level;
}

bool sw_notice_is_urgent(const struct sw_engine *e, const struct sw_notice *n)
{
    if (n->index == SW_NONE)
        return n->kind == NOTICE_WARNING || n->kind == NOTICE_EMERGENCY ||
               n->kind == NOTICE_UNACKNOWLEDGED;
    return sw_level_is_urgent(e, sw_notice_level(e, n)) || sw_is_unacknowledged(e, n->index) ||
           sw_calls_off_emergency(e, n);
}

/* ---- the lists by receiver and by case ---------------------------------------------------- */

struct sw_receiver *sw_receiver_of(struct sw_engine *e, uint32_t to)
{
    struct sw_notify *m = e->notify;
    uint32_t i = (to & ~TEAM_BIT) * 2 + (to >> 31);

    while (m->receivers.n <= i)
        *SW_ADD(m->receivers) = (struct sw_receiver){.first = SW_NONE};
    return &m->receivers.at[i];
}

static bool matters(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = n->index == SW_NONE ? NULL : sw_case_at(e, n->index);

    return n->waits != WAIT_FINISHED ||
           (c != NULL && (c->closed == SW_DAY_NEVER || e->today - c->closed <= REMEMBERED_DAYS));
}

uint32_t sw_notices_to(struct sw_engine *e, uint32_t to)
{
    struct sw_receiver *r = sw_receiver_of(e, to);
    uint32_t *link = &r->first;

    while (*link != SW_NONE) {
        struct sw_notice *n = &e->notify->notices.at[*link];

        if (matters(e, n)) {
            link = &n->next_to;
        } else {
            *link = n->next_to;
            n->next_to = NOT_LINKED;
        }
    }
    return r->first;
}

struct sw_notice_bundle sw_notices_collect(struct sw_engine *e, uint32_t to,
                                           sw_notice_filter *filter, const void *ctx)
{
    struct sw_notice *at = e->notify->notices.at;
    const uint32_t first = sw_notices_to(e, to);
    struct sw_notice_bundle b = {0};
    size_t most = 0;
    int64_t key;

    for (uint32_t i = first; i != SW_NONE; i = at[i].next_to)
        most++;
    /* An empty arena returns NULL for zero elements, which qsort() must not be given. */
    b.at = SW_ARENA_ARRAY(&e->arena, struct sw_due, most + 1);
    for (uint32_t i = first; i != SW_NONE; i = at[i].next_to) {
        if (filter(e, &at[i], ctx, &key))
            b.at[b.n++] = (struct sw_due){key, i};
    }
    qsort(b.at, b.n, sizeof(*b.at), sw_due_order);
    return b;
}

struct sw_notice *sw_bundled_notice(const struct sw_engine *e, const struct sw_notice_bundle *b,
                                    size_t i)
{
    return &e->notify->notices.at[(uint32_t)b->at[i].who];
}

static void link_to_receiver(struct sw_engine *e, struct sw_notice *n)
{
    struct sw_receiver *r = sw_receiver_of(e, n->to);

    if (n->next_to != NOT_LINKED)
        return;
    n->next_to = r->first;
    r->first = (uint32_t)(n - e->notify->notices.at);
}

struct sw_notice *sw_first_notice(const struct sw_engine *e, uint32_t index)
{
    const uint32_t first = sw_case_at(e, index)->notices;

    return first == SW_NONE ? NULL : &e->notify->notices.at[first];
}

struct sw_notice *sw_next_notice(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->next == SW_NONE ? NULL : &e->notify->notices.at[n->next];
}

void sw_notices_relink(struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n))
        link_to_receiver(e, n);
}

/* Links notice `i` into the list of its case and the list of its receiver. */
static void link_notice(struct sw_engine *e, uint32_t i)
{
    struct sw_notice *n = &e->notify->notices.at[i];
    uint32_t *link = n->index == SW_NONE ? NULL : sw_case_notice_list(e, n->index);

    n->next_to = NOT_LINKED;
    link_to_receiver(e, n);
    n->next = SW_NONE;
    while (link != NULL && *link != SW_NONE)
        link = &e->notify->notices.at[*link].next;
    if (link != NULL)
        *link = i;
}

struct sw_notice *sw_notice_of(const struct sw_engine *e, uint32_t to, uint32_t index)
{
    struct sw_notice *n = sw_first_notice(e, index);

    while (n != NULL && n->to != to)
        n = sw_next_notice(e, n);
    return n;
}

struct sw_notice *sw_notice_of_sent(const struct sw_engine *e, const struct sw_sent *s)
{
    struct sw_notice *n =
        s->index == SW_NONE || s->mention == MENTION_WORDS ? NULL : sw_first_notice(e, s->index);

    for (; n != NULL; n = sw_next_notice(e, n)) {
        if (n->sent.message == s->id || (n->sent.message > s->id && (n->to & TEAM_BIT) == 0 &&
                                         e->registry.cadre[n->to].phone == s->phone))
            return n;
    }
    return NULL;
}

bool sw_is_held(const struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits == WAIT_STORM && sw_is_first(n->kind))
            return true;
    }
    return false;
}

bool sw_notice_has_held_sibling(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_notice *m = sw_first_notice(e, n->index);

    while (m != NULL && (m == n || m->waits != WAIT_STORM || m->holder != n->holder))
        m = sw_next_notice(e, m);
    return m != NULL;
}

/* ---- changes of state --------------------------------------------------------------------- */

bool sw_notice_awaits_withdrawal(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_alert *a = sw_alert_find(e, n->alert);

    if (n->index == SW_NONE)
        return false;
    return sw_case_awaits_withdrawal(e, sw_case_at(e, n->index)) ||
           (a != NULL && sw_alert_awaits_withdrawal(e, a) && !n->has_request &&
            !n->has_ladder_step &&
            (n->kind == NOTICE_CORRECTED || n->kind == NOTICE_RISE || n->kind == NOTICE_CAUSE));
}

void sw_notice_renew(struct sw_engine *e, struct sw_notice *n)
{
    struct sw_notify *m = e->notify;

    sw_notice_mark_dirty(e, n);
    sw_storm_leave(e, n);
    n->waits = WAIT_NOTHING;
    if (n->kind != NOTICE_STORM)
        n->holder = SW_NONE;
    if (sw_notice_awaits_withdrawal(e, n)) {
        n->waits = WAIT_APPROVAL;
        n->until = SW_TIME_NEVER;
        n->waited = true;
    } else {
        *SW_ADD(m->fresh) = (uint32_t)(n - m->notices.at);
    }
}

void sw_notice_wait(struct sw_engine *e, struct sw_notice *n, enum sw_wait waits, sw_time until,
                    struct sw_str why)
{
    enum sw_step step = waits == WAIT_STORM ? STEP_HELD : STEP_DEFERRED;
    bool has_step = waits == WAIT_STORM && sw_notice_has_held_sibling(e, n);

    sw_notice_mark_dirty(e, n);
    n->waits = (uint8_t)waits;
    n->until = until;
    n->waited = n->passed_guard = true;
    sw_timer_set(e, until, SW_TIMER_NOTICE, (uint32_t)(n - e->notify->notices.at));
    if (n->index != SW_NONE && why.n > 0 && !has_step)
        sw_step_by(e, n->index, step, SW_STR("engine"), why);
}

/* Notes which alerts have really been sent, because the notice of one is dropped. */
static void forget_unsent_alerts(struct sw_engine *e, uint32_t index)
{
    uint32_t last = 0;

    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->kind != NOTICE_WITHDRAWN && n->sent.alert > last)
            last = n->sent.alert;
    }
    sw_alerts_note_unsent(e, index, last);
}

uint32_t sw_last_alert_texted(const struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    uint32_t last = 0;

    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if ((n->to & TEAM_BIT) == 0 && n->sent.alert > last && sw_is_same_person(e, n->to, cadre))
            last = n->sent.alert;
    }
    return sw_answer_covers_any(e, sw_case_at(e, index), last) ? last : 0;
}

/* Notes which alerts the message of `n` has shown. News stands for all that the case has, and any
 * other message for those up to its own. */
static void note_shown(struct sw_engine *e, struct sw_notice *n)
{
    const bool is_news = sw_is_alert(n->kind) || n->kind == NOTICE_HANDOVER ||
                         n->kind == NOTICE_COPY || n->kind == NOTICE_UNACKNOWLEDGED;
    const uint32_t shown = is_news                 ? sw_newest_alert_id(e, sw_case_at(e, n->index))
                           : sw_is_prompt(n->kind) ? n->alert
                                                   : 0;

    if (sw_is_preliminary(n->kind) || shown <= n->sent.alert)
        return;
    n->sent.alert = shown;
    if (sw_is_alert(n->kind))
        sw_alerts_note_queued(e, n->index, shown);
}

/* Takes a newcomer's first request to act on a case for that person's alert. */
static void note_first_news(const struct sw_engine *e, struct sw_notice *n)
{
    if (n->sent.at != 0)
        return;
    n->sent.at = e->now;
    n->sent.rule = n->rule;
}

static void note_sent(struct sw_engine *e, struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    struct sw_hit *named = n->rule == SW_NONE ? NULL : sw_hit_find(e, c->subject, n->rule);

    note_shown(e, n);
    if (named != NULL && !named->is_named) {
        sw_subject_mark_dirty(e, c->subject);
        named->is_named = true;
    }
    if (sw_is_alert(n->kind) && !sw_is_preliminary(n->kind))
        sw_visits_note_announced(e, n->index);
    if (n->kind == NOTICE_ALERT || n->kind == NOTICE_CORRECTED)
        n->sent.rule = n->rule;
    if (n->kind == NOTICE_CAUSE || n->kind == NOTICE_HANDOVER)
        note_first_news(e, n);
    /* The reader learns the level from one of these, and may later need its correction. */
    if ((n->kind == NOTICE_CAUSE || n->kind == NOTICE_HANDOVER || n->kind == NOTICE_COPY) &&
        c->level > n->sent.level)
        n->sent.level = c->level;
    if (n->kind != NOTICE_ALERT && n->kind != NOTICE_RISE && n->kind != NOTICE_CORRECTED)
        return;
    n->sent.at = e->now;
    n->sent.level = c->level;
}

/* Repeats the request or question that has waited behind `n`, if the case still needs it. */
static void release_request(struct sw_engine *e, struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    if (n->has_request && sw_case_is_asking(e, c)) {
        sw_notice_outdate(e, n);
        sw_handover_at(e, e->now);
    } else if (n->has_request && c->closed == SW_DAY_NEVER && n->to == c->acting) {
        sw_case_request_notice(e, n->index, NOTICE_ASK, NOTIFY_CADRE, n->to);
    }
    n->has_request = false;
    if (n->has_ladder_step && sw_is_unacknowledged(e, n->index))
        sw_case_request_notice(e, n->index, NOTICE_UNACKNOWLEDGED, NOTIFY_CADRE, n->to);
    else if (n->has_escalation && c->closed == SW_DAY_NEVER && sw_case_is_unanswered(e, c))
        sw_case_request_notice(e, n->index, NOTICE_ESCALATE, NOTIFY_CADRE, n->to);
    n->has_ladder_step = n->has_escalation = false;
}

/* Checks whether the held duties of a case begin as the notice `n` is finished: it has notified
 * somebody of them, or no other notice is left that could. */
static bool releases_duties(const struct sw_engine *e, const struct sw_notice *n, bool is_sent)
{
    const struct sw_notice *waiting = sw_first_notice(e, n->index);

    if (is_sent && n->kind != NOTICE_ADVISORY &&
        (sw_is_alert(n->kind) || n->kind == NOTICE_HANDOVER))
        return true;
    while (waiting != NULL && (waiting->waits == WAIT_FINISHED || sw_is_prompt(waiting->kind)))
        waiting = sw_next_notice(e, waiting);
    return waiting == NULL && !sw_is_prompt(n->kind);
}

/* Returns what the receiver of `n` knows of its case once the notice has been sent. */
static enum sw_knowledge knowledge_after(const struct sw_engine *e, const struct sw_notice *n)
{
    if (n->kind == NOTICE_WITHDRAWN ||
        (n->kind == NOTICE_ENDED && sw_case_is_withdrawn(sw_case_at(e, n->index))))
        return KNOWS_NOTHING;
    return sw_is_preliminary(n->kind) && (n->to & TEAM_BIT) == 0 && n->sent.knows != KNOWS_ALERT
               ? KNOWS_QUESTION
               : KNOWS_ALERT;
}

void sw_notice_finish(struct sw_engine *e, struct sw_notice *n, enum sw_step step,
                      struct sw_str why)
{
    sw_notice_mark_dirty(e, n);
    sw_storm_leave(e, n);
    n->waits = WAIT_FINISHED;
    /* A notice that concerns no case is never reused, so its text is freed. */
    if (n->index == SW_NONE) {
        n->to = SW_NONE;
        free(n->text);
        free(n->topic);
        n->text = n->topic = NULL;
        return;
    }
    if (step == STEP_SENT) {
        n->sent.knows = (uint8_t)knowledge_after(e, n);
        n->sent.message = sw_newest_message(e);
        n->sent.news = sw_is_prompt(n->kind) ? n->sent.news : n->sent.message;
        n->sent.reminded_at = n->kind == NOTICE_REMIND || n->kind == NOTICE_ESCALATE ? e->now : 0;
    } else if (!sw_is_prompt(n->kind) && sw_case_is_unanswered(e, sw_case_at(e, n->index))) {
        sw_handover_at(e, e->now); /* the receiver, or a successor, may now lack a text */
    }
    release_request(e, n);
    if (step == STEP_SENT && n->sent.knows == KNOWS_NOTHING &&
        sw_case_is_withdrawn(sw_case_at(e, n->index)))
        sw_case_note_withdrawal_sent(e, n->index);
    else if (step == STEP_SENT && n->sent.knows != KNOWS_NOTHING)
        note_sent(e, n);
    else if (sw_is_alert(n->kind))
        forget_unsent_alerts(e, n->index);
    if (why.n > 0)
        sw_step_by(e, n->index, step, SW_STR("engine"), why);
    if (releases_duties(e, n, step == STEP_SENT))
        sw_duties_release(e, n->index);
}

/* ---- adding notices ----------------------------------------------------------------------- */

static bool looks_after(const struct sw_engine *e, uint32_t cadre, uint32_t subject)
{
    uint32_t at = sw_is_area(subject) ? SW_NONE : e->registry.household[subject].assignment;
    uint32_t assignee;

    while ((assignee = sw_assigned_next(&e->registry, e->today, &at)) != SW_NONE) {
        if (assignee == cadre)
            return true;
    }
    return false;
}

/* Returns the nearest area at or above `place` that has a team, or `place` itself if none has. */
static uint32_t area_of_team(const struct sw_engine *e, uint32_t place)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t a = place; a != SW_NONE; a = r->area[a].parent) {
        uint32_t at = r->area[a].assignment;

        if (sw_assigned_next(r, e->today, &at) != SW_NONE)
            return a;
    }
    return place;
}

/* Adds a notice that has no content yet and sends nothing. */
static struct sw_notice *add(struct sw_engine *e, uint32_t to, uint32_t index)
{
    struct sw_notify *m = e->notify;
    const uint32_t i = m->notices.n;
    const uint32_t id = i == 0 ? 1 : m->notices.at[i - 1].id + 1;

    *SW_ADD(m->notices) = (struct sw_notice){.since = e->now,
                                             .id = id,
                                             .to = to,
                                             .index = index,
                                             .rule = SW_NONE,
                                             .sent.rule = SW_NONE,
                                             .place = SW_NONE,
                                             .holder = SW_NONE,
                                             .sender = SW_NONE,
                                             .kind = NOTICE_COPY,
                                             .waits = WAIT_FINISHED};
    link_notice(e, i);
    sw_notice_mark_dirty(e, &m->notices.at[i]);
    return &m->notices.at[i];
}

/* Returns the receiver's notice about the case, adding it if there is none. */
static struct sw_notice *notice_for(struct sw_engine *e, uint32_t to, uint32_t index)
{
    struct sw_notice *n = sw_notice_of(e, to, index);

    return n != NULL ? n : add(e, to, index);
}

void sw_notice_allow_answer(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    struct sw_notice *n = notice_for(e, cadre, index);

    if (!n->answers)
        sw_notice_mark_dirty(e, n);
    n->answers = true;
}

/* Sets the kind, cause and place of a notice from the request `t`. */
static void set_content(struct sw_engine *e, struct sw_notice *n, const struct sw_notice_request *t)
{
    uint32_t subject = sw_case_at(e, n->index)->subject;

    sw_notice_mark_dirty(e, n);
    n->kind = t->kind;
    n->place = sw_place_of(e, subject);
    n->rule = t->rule;
    n->alert = t->alert;
    n->by_time = t->by_time;
    n->by_standard = t->by_standard;
    n->by_hand = t->by_hand;
    n->of_disaster = n->rule != SW_NONE && !n->by_standard && sw_is_disaster(e, n->place, n->rule);
    /* A team hears of a disaster in one text for all its villages. */
    if (n->of_disaster && ((n->to & TEAM_BIT) != 0 || (n->to != sw_case_at(e, n->index)->owner &&
                                                       !looks_after(e, n->to, subject))))
        n->place = area_of_team(e, n->place);
}

/* Returns the kind that an unsent notice of kind `old` has once one of kind `now` is merged into
 * it. Neither is a reminder. */
static uint8_t merged_kind(uint8_t old, uint8_t now)
{
    static const uint8_t rank[NOTICE_STORM] = {
        [NOTICE_WITHDRAWN] = 1, [NOTICE_ADVISORY] = 2, [NOTICE_QUESTION] = 3,  [NOTICE_ASK] = 4,
        [NOTICE_COPY] = 5,      [NOTICE_HANDOVER] = 6, [NOTICE_CORRECTED] = 6, [NOTICE_CAUSE] = 7,
        [NOTICE_RISE] = 8,      [NOTICE_ALERT] = 9,
    };

    /* A copy asks for nothing, so it cannot stand for a question. */
    return rank[now] > rank[old] || (old == NOTICE_COPY && now == NOTICE_QUESTION) ? now : old;
}

/* Checks whether the last alert that the receiver got needs a correction: its cause was wrong or no
 * longer exists, or its level was higher than the case's is now. */
static bool is_wrong(const struct sw_engine *e, const struct sw_notice *n,
                     const struct sw_notice_request *t)
{
    const struct sw_alert *a = sw_alert_find(e, t->alert);
    /* Its withdrawal also concerns the people who know it only from a call or an escalation. */
    const bool has_heard = n->sent.at != 0 || (a != nullptr && sw_alert_is_void(a));

    return n->sent.level > sw_case_at(e, n->index)->level ||
           (has_heard && t->is_wrong && n->sent.alert >= t->alert) ||
           (n->sent.at != 0 && n->sent.rule == SW_NONE);
}

static bool counts(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_hit *h =
        n->rule == SW_NONE ? NULL : sw_hit_find(e, sw_case_at(e, n->index)->subject, n->rule);

    return h != NULL && sw_hit_counts(h);
}

static void cancel_out(struct sw_engine *e, struct sw_notice *n, const char *why)
{
    sw_notice_finish(e, n, STEP_NOT_SENT,
                     sw_arena_printf(&e->arena, "给%.*s的消息还没有发出，%s，两相抵消，都不再发送",
                                     SW_STR_ARG(sw_receiver_name(e, n->to)), why));
}

bool sw_announces_serious_visit(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_is_alert(n->kind) && !sw_is_preliminary(n->kind) &&
           sw_level_is_serious(e, sw_case_at(e, n->index)->alerts.asked_level);
}

/* Checks whether every alert that the unsent notice `n` would add has lost its grounds, while its
 * receiver has been sent to the family for one that has not. */
static bool has_only_lost_news(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    if ((n->kind != NOTICE_RISE && n->kind != NOTICE_CAUSE) || n->sent.level < c->level)
        return false;
    SW_EACH_ALERT(a, e, c) {
        if (!a->is_groundless)
            return sw_alert_is_open(a) && a->id <= n->sent.alert && a->id < n->alert;
    }
    return false;
}

/* Drops the unsent notice `n` if the correction `t` makes it needless. Returns as merge() does. */
static bool merge_correction(struct sw_engine *e, struct sw_notice *n,
                             const struct sw_notice_request *t)
{
    if (n->kind == NOTICE_ASK || sw_is_prompt(n->kind)) {
        sw_notice_mark_dirty(e, n);
        n->has_request = n->kind == NOTICE_ASK && is_wrong(e, n, t);
        return !is_wrong(e, n, t);
    }
    if (n->kind == NOTICE_CORRECTED && t->alert != 0 && is_wrong(e, n, t))
        n->alert = t->alert;
    if (has_only_lost_news(e, n)) {
        cancel_out(e, n, "原因已撤销");
        return !is_wrong(e, n, t);
    }
    if (sw_announces_serious_visit(e, n)) {
        sw_notice_mark_dirty(e, n);
        n->rule = n->kind == NOTICE_ALERT || counts(e, n) ? n->rule : t->rule;
        return true;
    }
    if ((n->kind == NOTICE_RISE && n->sent.level >= sw_notice_level(e, n)) ||
        (n->kind == NOTICE_CAUSE && !counts(e, n)) ||
        (n->kind == NOTICE_COPY && n->waits == WAIT_STORM && !sw_is_held(e, n->index)))
        cancel_out(e, n, "原因已撤销");
    return n->waits != WAIT_FINISHED || !is_wrong(e, n, t);
}

/* Checks whether a storm holds the notice, or may do so at the end of a table. */
static bool is_withheld(const struct sw_notice *n)
{
    return n->waits == WAIT_STORM || n->waits == WAIT_TABLE;
}

/* Returns the rule that a waiting notice names once the request `t` has joined it. */
static uint32_t merged_cause(const struct sw_engine *e, const struct sw_notice *n,
                             const struct sw_notice_request *t)
{
    if (t->kind == NOTICE_QUESTION && sw_is_alert(n->kind) && !sw_is_preliminary(n->kind))
        return n->rule;
    /* A storm holds a notice by its rule, and must not hold other news with it. */
    if (!sw_is_alert(n->kind) || is_withheld(n))
        return t->rule;
    return sw_graver_cause(e, sw_case_at(e, n->index)->subject, t->rule, n->rule);
}

/* Gives the unsent notice `n` the content of the request `t` too, and schedules it afresh if the
 * reason for its wait may no longer apply. */
static void combine(struct sw_engine *e, struct sw_notice *n, const struct sw_notice_request *t)
{
    const uint8_t old = n->kind;
    const uint32_t place = n->place;
    const uint32_t rule = merged_cause(e, n, t);
    const bool was_withheld = is_withheld(n);

    set_content(e, n, t);
    n->kind = merged_kind(old, t->kind);
    n->place = place;
    n->rule = rule;
    /* Asking again is no news of the family, so the case keeps its place in its storm. */
    if (n->waits == WAIT_NOTHING || n->waits == WAIT_TURN ||
        (n->waits == WAIT_STORM && sw_is_first(old) && sw_is_preliminary(t->kind)))
        return;
    if (was_withheld || sw_level_is_urgent(e, sw_notice_level(e, n)) ||
        (n->kind != old && (sw_is_preliminary(old) || sw_is_preliminary(n->kind)))) {
        /* A storm must not hold an alert that it has let pass, merely because it got worse. */
        n->waited = n->passed_guard = sw_is_alert(old) && !sw_is_preliminary(old) && !was_withheld;
        /* An advisory that becomes a question as it falls due must not wait for another morning. */
        n->missed |= n->waits == WAIT_MORNING && sw_is_preliminary(n->kind) && n->until <= e->now;
        sw_notice_renew(e, n);
    }
}

/* Merges two kinds of which one is a step of a ladder. That follows news, takes the place of a
 * reminder, and goes ahead of an escalation. Returns as merge() does. */
static bool merge_ladder_step(struct sw_engine *e, struct sw_notice *n, uint8_t kind)
{
    const uint8_t other = kind == NOTICE_UNACKNOWLEDGED ? n->kind : kind;

    sw_notice_mark_dirty(e, n);
    n->has_ladder_step |= !sw_is_prompt(other);
    n->has_escalation |= other == NOTICE_ESCALATE;
    return sw_is_prompt(other) ? n->kind == NOTICE_UNACKNOWLEDGED : n->kind == other;
}

/* Merges the request `t` into the unsent notice `n` for the same receiver. News, which includes a
 * correction, comes before a request, and a request before a reminder. Returns true if that has
 * dealt with `t`, and false if the caller has to put it in the place of `n`. */
static bool merge(struct sw_engine *e, struct sw_notice *n, const struct sw_notice_request *t)
{
    const uint8_t old = n->kind;

    if (t->kind == NOTICE_WITHDRAWN) {
        /* An informant who voted, and whose order to visit a storm still held, need not hear of the
         * withdrawal. */
        const bool has_only_voted =
            n->sent.knows == KNOWS_QUESTION && old == NOTICE_ALERT && n->waits == WAIT_STORM;

        cancel_out(e, n, "原因已撤销");
        return n->sent.knows == KNOWS_NOTHING || has_only_voted;
    }
    if (t->kind == NOTICE_CORRECTED) {
        sw_notice_mark_dirty(e, n);
        n->has_ladder_step |= old == NOTICE_UNACKNOWLEDGED && is_wrong(e, n, t);
        return merge_correction(e, n, t);
    }
    if (t->kind == NOTICE_UNACKNOWLEDGED || old == NOTICE_UNACKNOWLEDGED)
        return merge_ladder_step(e, n, t->kind);
    sw_notice_mark_dirty(e, n);
    if (sw_is_prompt(t->kind) && sw_is_prompt(old))
        n->alert = t->alert;
    if (sw_is_prompt(t->kind) || sw_is_prompt(old))
        return sw_is_prompt(t->kind) && !(t->by_hand && sw_is_rationed_reminder(e, n));
    if (old == NOTICE_WITHDRAWN) {
        n->has_request =
            t->kind == NOTICE_ASK ||
            (sw_is_preliminary(t->kind) && n->sent.knows == KNOWS_ALERT && n->waits != WAIT_STORM);
        if (n->has_request)
            return true;
        if (n->sent.knows != KNOWS_NOTHING && !sw_notice_is_lost(e, n) && n->sent.rule == t->rule &&
            n->sent.level == sw_notice_level(e, n) && !sw_is_preliminary(t->kind)) {
            n->kind = NOTICE_ALERT;
            cancel_out(e, n, "原因又成立了");
            return true;
        }
    }
    if (old == NOTICE_ASK || t->kind == NOTICE_ASK)
        n->has_request = sw_is_news(merged_kind(old, t->kind));
    /* The step may follow a visit. The alert then gives its news without asking for another. */
    if (t->kind == NOTICE_ASK && old == NOTICE_ALERT && n->waits != WAIT_STORM &&
        !sw_case_is_unanswered(e, sw_case_at(e, n->index)))
        n->kind = NOTICE_COPY;
    if (!sw_is_news(old) || t->kind != NOTICE_ASK)
        combine(e, n, t);
    return true;
}

/* Checks whether a storm still holds the case's alert, in which case no reminder is sent. If so,
 * records that as a step. */
static bool is_alert_withheld(struct sw_engine *e, uint32_t to, uint32_t index)
{
    if (!sw_is_held(e, index))
        return false;
    sw_step(e, index, STEP_NOT_SENT, "预警本身还扣着没有发，不催%.*s",
            SW_STR_ARG(sw_receiver_name(e, to)));
    return true;
}

void sw_notice_queue(struct sw_engine *e, uint32_t to, const struct sw_notice_request *t)
{
    struct sw_notice *n = notice_for(e, to, t->index);

    if (e->ctx.backfill || (sw_is_prompt(t->kind) && is_alert_withheld(e, to, t->index)))
        return;
    /* News about a case that had ended means that it was reopened, so the unsent notice of its end
     * is dropped. */
    if (n->kind == NOTICE_ENDED && n->waits != WAIT_FINISHED)
        sw_notice_finish(e, n, STEP_NOT_SENT, SW_STR(""));
    if (n->waits != WAIT_FINISHED
            ? merge(e, n, t)
            : (t->kind == NOTICE_CORRECTED && !is_wrong(e, n, t)) ||
                  (t->kind == NOTICE_WITHDRAWN && n->sent.knows == KNOWS_NOTHING))
        return;
    set_content(e, n, t);
    n->since = e->now;
    n->waited = n->passed_guard = n->missed = false;
    sw_notice_renew(e, n);
    link_to_receiver(e, n);
}

void sw_notice_queue_text(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind,
                          struct sw_str text)
{
    struct sw_notice *n;

    if (e->ctx.backfill)
        return;
    n = add(e, to, SW_NONE);
    n->text = sw_str_dup(text);
    n->kind = (uint8_t)kind;
    sw_notice_renew(e, n);
}

/* ---- loading ------------------------------------------------------------------------------ */

void sw_notice_loaded(struct sw_engine *e, uint32_t i)
{
    struct sw_notice *n = &e->notify->notices.at[i];

    link_notice(e, i);
    if (n->waits == WAIT_NOTHING)
        sw_notice_renew(e, n);
}

/* ---- new rules ---------------------------------------------------------------------------- */

/* Adapts the rule indexes and levels in notices to a new ruleset. `now` maps the index of each rule
 * of `old` to its new index, or to SW_NONE. The database refers to rules and levels by name, so a
 * row is rewritten only if one of its names has gone. */
void sw_notices_carry(struct sw_engine *e, const struct sw_ruleset *old, const uint32_t *now)
{
    struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->notices.n; i++) {
        struct sw_notice *n = &m->notices.at[i];

        if (sw_level_carry(e, old, &n->sent.level) ||
            (n->rule != SW_NONE && now[n->rule] == SW_NONE) ||
            (n->sent.rule != SW_NONE && now[n->sent.rule] == SW_NONE))
            sw_notice_mark_dirty(e, n);
        n->rule = n->rule == SW_NONE ? SW_NONE : now[n->rule];
        n->sent.rule = n->sent.rule == SW_NONE ? SW_NONE : now[n->sent.rule];
    }
    m->recheck = true;
    /* The rules have changed. Have the tasks that storms hold back counted again, so that those of
     * removed rules are no longer held. */
    sw_task_recount_request(e);
}
