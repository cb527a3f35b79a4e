/* recipients.c - decides which people and chat groups are notified about a case: its owner, the
 * roles that its route in people.yaml names, and the next person in place of a cadre whose phone is
 * unreachable. texts.c supplies the wording. */
#include "core/engine/cases/owners/team.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/notify/tracking_internal.h"

/* ---- handling one request ----------------------------------------------------------------- */

enum { RECEIVERS_MAX = 48 };

/* The state of handling one notification request. It ensures that no phone or chat group gets the
 * same news twice. */
struct fanout {
    struct sw_engine *e;
    struct sw_notice_request is;
    /* The recipients that have already been notified for this request. A phone is stored as the id
     * of its number in the register's string table, and a chat group as TEAM_BIT | the team's
     * index. */
    uint32_t notified[RECEIVERS_MAX];
    uint32_t queued[RECEIVERS_MAX]; /* the cadres and chat groups whose notices have the news */
    size_t n, n_queued;
    bool only_owed; /* leave out those who have a text of the latest alert */
};

/* Adds a phone or chat group to the recipients that have been notified for the current request, so
 * that none gets the same news twice. Returns false if it is already among them or there is no
 * space for more. */
static bool is_new(struct fanout *t, uint32_t receiver)
{
    for (size_t i = 0; i < t->n; i++) {
        if (t->notified[i] == receiver)
            return false;
    }
    if (t->n == RECEIVERS_MAX)
        return false;
    t->notified[t->n++] = receiver;
    return true;
}

/* Checks whether a request for those who are owed a text leaves out this receiver, who has one
 * already, has had all attempts, or gets a hand-over instead. */
static bool is_skipped(const struct fanout *t, uint32_t to)
{
    const struct sw_case *c = sw_case_at(t->e, t->is.index);

    return t->only_owed && (!sw_is_owed(t->e, to, t->is.index, t->is.kind) ||
                            (to == c->acting && sw_awaits_handover(t->e, c)));
}

/* Queues the request's notice for one receiver. No storm holds a text that is owed, and it waits
 * for no further morning than the others. */
static void queue(struct fanout *t, uint32_t to)
{
    struct sw_notice *n;

    sw_notice_queue(t->e, to, &t->is);
    if (t->n_queued < RECEIVERS_MAX)
        t->queued[t->n_queued++] = to;
    n = sw_notice_of(t->e, to, t->is.index);
    sw_notice_mark_dirty(t->e, n);
    if (!t->only_owed) {
        n->sent.losses = sw_is_alert(t->is.kind) ? 0 : n->sent.losses; /* news has all attempts */
        return;
    }
    n->passed_guard = true;
    n->missed = sw_is_preliminary(n->kind) && sw_is_past_digest(t->e);
}

/* Checks whether the team has a chat group that is to hear of the case. A group gets orange and red
 * cases, and lesser ones only if the team has no leader who could get them. */
static bool is_for_group(const struct fanout *t, uint32_t team)
{
    const struct sw_engine *e = t->e;

    return e->registry.team[team].gateway != SW_NONE &&
           (sw_level_is_serious(e, sw_case_at(e, t->is.index)->level) ||
            e->registry.team[team].leader == SW_NONE);
}

/* Queues a notice for the team's chat group, if it is to hear of the case. */
static void notify_group(struct fanout *t, uint32_t team)
{
    if (is_for_group(t, team) && !is_skipped(t, TEAM_BIT | team))
        queue(t, TEAM_BIT | team);
}

static void record_pass_on(struct fanout *t, uint32_t cadre, const char *then,
                           struct sw_str receiver)
{
    struct sw_engine *e = t->e;
    struct sw_str name = sw_receiver_name(e, cadre);

    if (sw_phone_is_bad(e, cadre))
        sw_step(e, t->is.index, STEP_BAD_NUMBER, "%.*s的手机号连续%u次送不到，%s%.*s",
                SW_STR_ARG(name), sw_phone_failures(e, cadre), then, SW_STR_ARG(receiver));
    else
        sw_step(e, t->is.index, STEP_NOT_SENT, "给%.*s的消息发不出去，%s%.*s", SW_STR_ARG(name),
                then, SW_STR_ARG(receiver));
}

/* Passes a notice on to another responsible person, because the phone of `cadre` is unreachable.
 * `s` is a search for the holders of a role, positioned at that person. The notice goes to the chat
 * group of the person's team if that takes the case, and otherwise to the person. Returns false if
 * there is no group and the person cannot be reached either. */
static bool pass_to(struct fanout *t, uint32_t cadre, const struct sw_search *s)
{
    struct sw_engine *e = t->e;
    bool to_group = s->team != SW_NONE && is_for_group(t, s->team);
    uint32_t next = sw_stands_in(e, s->cadre);

    if (!to_group && (next == SW_NONE || next == cadre || sw_phone_is_bad(e, next)))
        return false;
    if (is_skipped(t, to_group ? TEAM_BIT | s->team : next))
        return true;
    record_pass_on(t, cadre, "同时通知", sw_receiver_name(e, to_group ? TEAM_BIT | s->team : next));
    if (to_group) {
        if (is_new(t, TEAM_BIT | s->team))
            notify_group(t, s->team);
        return true;
    }
    sw_notice_allow_answer(e, next, t->is.index);
    if (is_new(t, e->registry.cadre[next].phone))
        queue(t, next);
    return true;
}

/* Returns the position of the cadre's first role in the list of roles that may own the case
 * (`owner` of its route in people.yaml). Returns 0 if the cadre holds none of them. */
static uint8_t nearest_role(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre)
{
    const struct sw_role_list *roles = &sw_route_of(e, c)->owner;

    for (uint8_t i = 0; i < roles->n; i++) {
        if (sw_works_as(e, c->subject, roles->role[i], cadre))
            return i;
    }
    return 0;
}

static void pass_on(struct fanout *t, uint32_t cadre)
{
    const struct sw_case *c = sw_case_at(t->e, t->is.index);
    const struct sw_role_list *roles = &sw_route_of(t->e, c)->owner;

    for (uint8_t i = nearest_role(t->e, c, cadre); i < roles->n; i++) {
        struct sw_search s = sw_search_for(t->e, c->subject, roles->role[i]);

        while (s.role->of >= c->nearest && sw_search_next(t->e, &s)) {
            if (pass_to(t, cadre, &s))
                return;
        }
    }
    if (!t->only_owed)
        record_pass_on(t, cadre, "没有别的人可以通知", SW_STR(""));
}

/* Queues a notice for a cadre, and for the next responsible person too if the cadre's phone is
 * unreachable. A copy for information (NOTICE_COPY) does not entitle the cadre to answer and goes
 * to nobody else. */
static void notify_cadre(struct fanout *t, uint32_t cadre)
{
    const bool asks = t->is.kind != NOTICE_COPY;
    const struct sw_notice *n;

    if (cadre == SW_NONE)
        return;
    if (!is_skipped(t, cadre)) {
        if (asks)
            sw_notice_allow_answer(t->e, cadre, t->is.index);
        if (is_new(t, t->e->registry.cadre[cadre].phone))
            queue(t, cadre);
    }
    n = sw_notice_of(t->e, cadre, t->is.index);
    /* A ladder has its own next step. */
    if (asks && t->is.kind != NOTICE_UNACKNOWLEDGED && !t->e->ctx.backfill && n != NULL &&
        sw_notice_is_unreachable(t->e, n))
        pass_on(t, cadre);
}

/* Notifies every holder of a role, and their teams' chat groups. Returns false if the role is
 * vacant, or all its holders are on leave without a stand-in. */
static bool notify_role(struct fanout *t, uint8_t role)
{
    struct sw_search s = sw_search_for(t->e, sw_case_at(t->e, t->is.index)->subject, role);
    bool any = false;

    while (sw_search_next(t->e, &s)) {
        any |= s.cadre == SW_NONE || sw_stands_in(t->e, s.cadre) != SW_NONE;
        notify_cadre(t, sw_stands_in(t->e, s.cadre));
        if (s.team != SW_NONE && is_new(t, TEAM_BIT | s.team))
            notify_group(t, s.team);
    }
    return any;
}

/* Checks whether a holder of the role is at work in person. */
static bool is_present(const struct sw_engine *e, uint32_t subject, uint8_t role)
{
    struct sw_search s = sw_search_for(e, subject, role);

    while (sw_search_next(e, &s)) {
        if (s.cadre != SW_NONE && sw_stands_in(e, s.cadre) == s.cadre)
            return true;
    }
    return false;
}

/* Gives a team's members the alert for their leader, if it is red or the leader is away. */
static void notify_members(struct fanout *t, uint8_t leader_role)
{
    const struct sw_engine *e = t->e;
    const struct sw_case *c = sw_case_at(e, t->is.index);

    if (sw_is_preliminary(t->is.kind) ||
        (!sw_level_is_urgent(e, c->level) && is_present(e, c->subject, leader_role)))
        return;
    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        if (sw_is_member_role(e, role))
            notify_role(t, role);
    }
}

/* Notifies the holders of a role or, if nobody is there, those of the next higher role. */
static void notify_nearest(struct fanout *t, const struct sw_route *r, uint8_t role)
{
    enum sw_subject_kind of = sw_role_at(t->e, role)->of;
    const bool is_filled = notify_role(t, role);

    if (of == OF_VILLAGE && sw_role_is_default(&t->e->rules->routing, sw_role_at(t->e, role)))
        notify_members(t, role);
    if (is_filled)
        return;
    for (uint8_t i = 0; i < r->owner.n; i++) {
        if (sw_role_at(t->e, r->owner.role[i])->of > of && notify_role(t, r->owner.role[i]))
            return;
    }
}

/* Records that those who did not get this alert lack the case's latest news. */
static void outdate_others(const struct fanout *t)
{
    for (struct sw_notice *n = sw_first_notice(t->e, t->is.index); n != NULL;
         n = sw_next_notice(t->e, n)) {
        size_t k = 0;

        while (k < t->n_queued && t->queued[k] != n->to)
            k++;
        if (k == t->n_queued)
            sw_notice_outdate(t->e, n);
    }
}

/* Notifies all who are in charge of the case. */
static void notify_in_charge(struct fanout *t)
{
    const struct sw_case *c = sw_case_at(t->e, t->is.index);
    const struct sw_route *r = sw_route_of(t->e, c);

    notify_cadre(t, c->acting);
    for (uint8_t i = 0; i < r->notify.n; i++)
        notify_nearest(t, r, r->notify.role[i]);
}

static void notify_route(struct fanout *t)
{
    struct sw_engine *e = t->e;
    const uint32_t index = t->is.index;
    const struct sw_case *c = sw_case_at(e, index);
    const bool is_alert = sw_is_alert(t->is.kind) && !sw_is_preliminary(t->is.kind);

    sw_case_choose_route(e, index);
    sw_assign_owner(e, index);
    if (e->ctx.backfill && c->owner != SW_NONE)
        sw_step(e, index, STEP_NOT_SENT, "补录历史数据，未发送");
    if (t->is.kind != NOTICE_ADVISORY)
        sw_case_note_informed(e, index, c->acting);
    notify_in_charge(t);
    if (t->is.kind == NOTICE_ALERT || t->is.kind == NOTICE_RISE) {
        const struct sw_role_list *copy = &sw_route_of(e, c)->copy;
        const struct sw_role_list *of_level = &e->rules->routing.copy[c->level];

        t->is.kind = NOTICE_COPY;
        for (uint8_t i = 0; i < copy->n; i++)
            notify_role(t, copy->role[i]);
        for (uint8_t i = 0; i < of_level->n; i++)
            notify_role(t, of_level->role[i]);
    }
    if (is_alert)
        outdate_others(t);
}

void sw_notify_owed(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind, uint32_t cadre)
{
    struct fanout t = {.e = e, .is = sw_notice_request_for(e, index, kind), .only_owed = true};

    if (cadre == SW_NONE)
        notify_in_charge(&t);
    else if (!is_skipped(&t, cadre))
        queue(&t, cadre);
}

static void notify_unaware(struct fanout *t)
{
    const struct sw_notice *n = sw_notice_of(t->e, t->is.to, t->is.index);

    if (n == NULL || n->waits == WAIT_FINISHED || !sw_is_alert(n->kind))
        notify_cadre(t, t->is.to);
}

static void notify_area(struct fanout *t)
{
    const struct sw_registry *r = &t->e->registry;
    const struct sw_case *c = sw_case_at(t->e, t->is.index);
    uint32_t at = r->area[t->is.to].assignment;
    uint32_t team;

    while ((team = sw_other_team(t->e, c, t->is.to, &at)) != SW_NONE) {
        notify_cadre(t, sw_stands_in(t->e, r->team[team].leader));
        notify_group(t, team);
    }
}

/* Sends further news about a case to the cadres and chat groups that already have a notice about
 * it, each phone once. Cadres that are no longer responsible for the case are skipped, and are owed
 * a new text if they return. */
static void notify_again(struct fanout *t)
{
    struct sw_engine *e = t->e;
    const uint32_t index = t->is.index;
    const struct sw_case *c = sw_case_at(e, index);
    const bool is_still_asking = t->is.kind == NOTICE_WITHDRAWN && sw_case_is_asking(e, c);

    if (t->is.kind == NOTICE_WITHDRAWN)
        sw_alerts_uncount(e, index);
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        const struct sw_asked *vote = sw_vote_of(c, n->to);

        /* This informant was not sent on a visit, and has voted or is still to vote. */
        if (vote != NULL && (vote->answer > VOTE_LATE || is_still_asking) &&
            sw_is_preliminary(n->kind))
            continue;
        if (is_still_asking && n->kind == NOTICE_ADVISORY)
            continue;
        if ((n->to & TEAM_BIT) == 0 && !sw_has_charge(e, c, n->to))
            sw_notice_outdate(e, n);
        else if ((n->to & TEAM_BIT) != 0 || is_new(t, e->registry.cadre[n->to].phone))
            sw_notice_queue(e, n->to, &t->is); /* it reuses `n`, so the pointer stays valid */
    }
}

/* Checks whether entry `i` in the queue of notification requests asks an informant about the same
 * case as the entry before it. Asking several informants about one household counts as one
 * alert. */
static bool asks_again(const struct sw_engine *e, uint32_t i)
{
    const struct sw_notice_request *t = sw_notice_request_at(e, i);

    return i > 0 && t->kind == NOTICE_QUESTION && sw_is_alert(t[-1].kind) &&
           t[-1].index == t->index;
}

static void notify_audience(struct fanout *t)
{
    switch ((enum sw_audience)t->is.whom) {
    case NOTIFY_ALL: notify_route(t); break;
    case NOTIFY_CADRE: notify_cadre(t, t->is.to); break;
    case NOTIFY_UNAWARE: notify_unaware(t); break;
    case NOTIFY_ROLE:
        notify_cadre(t, t->is.to);
        notify_role(t, sw_case_at(t->e, t->is.index)->role);
        break;
    case NOTIFY_AREA: notify_area(t); break;
    case NOTIFY_PREVIOUS: notify_again(t); break;
    case NOTIFY_NONE: sw_notices_relink(t->e, t->is.index); break;
    case NOTIFY_ALERTED: sw_endings_queue(t->e, &t->is); break;
    case NOTIFY_WITNESS: sw_witness_queue(t->e, &t->is); break;
    }
}

void sw_notify_take(struct sw_engine *e, bool counts)
{
    for (uint32_t i = 0; sw_notice_request_at(e, i) != NULL; i++) {
        struct fanout t = {.e = e, .is = *sw_notice_request_at(e, i)};

        if (counts && sw_is_alert(t.is.kind) && t.is.kind != NOTICE_ADVISORY && !asks_again(e, i))
            sw_alerts_count(e, &t.is);
        notify_audience(&t);
    }
    sw_notice_requests_clear(e);
}

void sw_notify_take_requests(struct sw_engine *e)
{
    /* Go-live loads a whole year of events in one day, so its alerts are not counted towards the
     * baseline for storm detection. */
    sw_notify_take(e, !e->ctx.setup);
}

uint32_t sw_county_cadre(const struct sw_engine *e, uint32_t index)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t area = index == SW_NONE ? 0 : sw_place_of(e, sw_case_at(e, index)->subject);

    return area >= r->area_code.count ? SW_NONE : sw_area_leader(e, sw_area_county(r, area));
}

uint32_t *sw_county_teams(struct sw_engine *e, size_t *n)
{
    const struct sw_registry *r = &e->registry;
    uint32_t *teams = SW_ARENA_ARRAY(&e->arena, uint32_t, r->assignments + 1);

    *n = 0;
    for (uint32_t area = 0; area < r->area_code.count; area++) {
        uint32_t at = r->area[area].parent == SW_NONE ? r->area[area].assignment : SW_NONE;

        while ((teams[*n] = sw_assigned_next(r, e->today, &at)) != SW_NONE)
            *n += sw_is_usual(e, area, teams[*n]);
    }
    return teams;
}
