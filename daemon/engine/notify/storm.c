/* storm.c - the storm guard, which holds the alerts of a rule that suddenly raises far more than it
 * usually does in a day.
 *
 * The usual number is the 90th percentile of the recent days that had alerts. Alerts beyond
 * `factor` times that number, and beyond `least`, are held: their cases open, but no message is
 * sent until a supervisor releases or discards the storm. The county is notified at once, and is
 * reminded by storm_review.c. Alerts caused by events are held from the moment the bound is passed.
 * Alerts caused by a new day, rule or parameter are counted before any is sent, and are held as a
 * whole.
 *
 * A local disaster is not a storm. That covers alerts caused by an event over the whole area, and
 * alerts caused by events that nearly all lie in one village or township. Each household has only
 * one case, so many such alerts mean many affected households. */
#include "engine/notify/notify_internal.h"
#include "engine/state/records.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

enum {
    DISASTER_DAYS = 7,
    /* A storm can be in the alerts of one rule or in the total of all rules. The minimum number of
     * alerts for the second kind is this many times that for the first. */
    COUNTY_LEAST = 5
};

static uint32_t bound_of(const struct sw_engine *e, uint32_t rule, uint32_t usual)
{
    const struct sw_sending *m = &e->rules->sending;
    double least = m->storm_least * (rule == SW_NONE ? COUNTY_LEAST : 1.0);
    double bound = m->storm_factor * usual;

    return (uint32_t)(bound > least ? bound : least);
}

/* ---- local disasters ---------------------------------------------------------------------- */

bool sw_rules_share(const struct sw_ruleset *rs, uint32_t a, uint32_t b)
{
    for (uint32_t s = 0; s < rs->schema->n_streams && a != SW_NONE && b != SW_NONE; s++) {
        const struct sw_rule_set *of_area = &rs->area_by_stream[s];
        const struct sw_rule_set *of_household = &rs->by_stream[s];

        if ((sw_rules_has(of_area, a) && sw_rules_has(of_household, b)) ||
            (sw_rules_has(of_household, a) && sw_rules_has(of_area, b)))
            return true;
    }
    return false;
}

static bool has_event(const struct sw_engine *e, uint32_t place, const struct sw_stream *st)
{
    for (uint32_t a = place; a != SW_NONE; a = e->registry.area[a].parent) {
        if (sw_first_record_day(e, AREA_BIT | a, st->id, e->today - DISASTER_DAYS) <= e->today)
            return true;
    }
    return false;
}

bool sw_is_disaster(const struct sw_engine *e, uint32_t place, uint32_t rule)
{
    const struct sw_schema *schema = e->rules->schema;

    for (uint32_t s = 0; s < schema->n_streams; s++) {
        if ((sw_rules_has(&e->rules->by_stream[s], rule) ||
             sw_rules_has(&e->rules->area_by_stream[s], rule)) &&
            has_event(e, place, &schema->streams[s]))
            return true;
    }
    return false;
}

/* ---- holding ------------------------------------------------------------------------------ */

struct sw_str sw_storm_label(struct sw_engine *e, const struct sw_storm *s)
{
    uint32_t rule = sw_rule_by_text(e, s->rule);
    uint32_t of_tasks = sw_tasks_rule(e, s);

    if (of_tasks != SW_NONE)
        return sw_arena_printf(&e->arena, "%.*s（待办）",
                               SW_STR_ARG(e->rules->rule[of_tasks].label));
    return s->rule == SW_NONE ? SW_STR("全县")
           : rule == SW_NONE  ? sw_registry_text(&e->registry, s->rule)
                              : e->rules->rule[rule].label;
}

uint32_t sw_storm_of(struct sw_engine *e, uint32_t rule)
{
    struct sw_notify *m = e->notify;
    const struct sw_zone *zone = e->rules->schema->zone;
    uint32_t name = rule == SW_NONE ? SW_NONE : sw_alerts_name(e, rule);
    uint32_t usual = sw_alerts_usual(e, rule);

    for (uint32_t i = m->storms.n; i-- > 0;) {
        if (m->storms.at[i].state == STORM_HELD && m->storms.at[i].rule == name &&
            sw_zone_day(zone, m->storms.at[i].at) == sw_zone_day(zone, e->now))
            return i;
    }
    *SW_ADD(m->storms) = (struct sw_storm){.at = e->now,
                                           .rule = name,
                                           .by = SW_NONE,
                                           .reason = SW_NONE,
                                           .usual = usual,
                                           .bound = bound_of(e, rule, usual)};
    return m->storms.n - 1;
}

bool sw_storm_hold(struct sw_engine *e, struct sw_notice *n, uint32_t number, struct sw_str why)
{
    struct sw_storm *s = &e->notify->storms.at[number];
    bool is_new;

    n->holder = number;
    sw_mark_dirty(e, TABLE_STORM, number);
    is_new = !sw_notice_has_held_sibling(e, n, WAIT_STORM);
    if (is_new) {
        s->left++;
        s->held++;
        s->red += sw_level_is_urgent(e, sw_notice_level(e, n));
    }
    if (sw_is_first(n->kind) || n->kind == NOTICE_RISE)
        /* Pause the case's deadline, which must not run before a cadre has been notified of it. */
        sw_clock_pause(e, n->index, SW_TIME_NEVER);
    sw_notice_wait(e, n, WAIT_STORM, SW_TIME_NEVER, why);
    return is_new;
}

/* Holds a notice in today's storm for the rule. */
static void hold(struct sw_engine *e, struct sw_notice *n, uint32_t rule)
{
    uint32_t number = sw_storm_of(e, rule);
    const struct sw_storm *s = &e->notify->storms.at[number];
    struct sw_str why = sw_arena_printf(
        &e->arena, "预警激增%u：%.*s今日%u户，平常一天%u户，暂扣待县里放行", number + 1,
        SW_STR_ARG(sw_storm_label(e, s)), sw_alerts_of(e, rule)->n, s->usual);

    if (!sw_storm_hold(e, n, number, why))
        return;
    sw_alerts_edit(e, rule)->held++;
    if (rule < OF_CORRECTIONS)
        sw_alerts_edit(e, SW_NONE)->held++;
}

bool sw_storm_is_too_much(struct sw_engine *e, uint32_t rule)
{
    const struct sw_alerts *a = sw_alerts_of(e, rule);

    return !a->released &&
           a->n - (rule == SW_NONE ? a->held : 0) > bound_of(e, rule, sw_alerts_usual(e, rule));
}

static bool is_guarded(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->waits == WAIT_NOTHING && sw_notice_is_ready(e, n) && n->index != SW_NONE &&
           !n->waited &&
           (sw_is_alert(n->kind) ? n->rule != SW_NONE && !n->of_disaster
                                 : sw_is_correction(n->kind) && n->by_time);
}

/* Adds to today's alert counts the cases that have a new notice which withdraws or corrects an
 * earlier message because of a new day or new rules. Each case counts once. */
static void count_corrections(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t last = SW_NONE;

    /* The notices are sorted by case, so comparing with the previous one counts each case once. */
    for (uint32_t i = 0; i < m->fresh.n; i++) {
        const struct sw_notice *n = &m->notices.at[m->fresh.at[i]];

        if (!is_guarded(e, n) || !sw_is_correction(n->kind) || n->index == last)
            continue;
        sw_alerts_edit(e, OF_CORRECTIONS)->n++;
        last = n->index;
    }
}

static struct sw_str storm_event(struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = &e->notify->storms.at[number];
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(e, &hook, "storm.held");

    sw_jw_member_int(w, "storm", number + 1);
    sw_jw_member(w, "rule", sw_storm_label(e, s));
    sw_jw_member_int(w, "households", s->held);
    sw_jw_member_int(w, "red", s->red);
    sw_jw_member_int(w, "usual", s->usual);
    return sw_webhook_end(e, &hook);
}

static void notify_county(struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = &e->notify->storms.at[number];
    const struct sw_pair pairs[] = {
        {"rule", sw_storm_label(e, s)},
        {"count", sw_arena_printf(&e->arena, "%u", s->held)},
        {"usual", sw_arena_printf(&e->arena, "%u", s->usual)},
        {"number", sw_arena_printf(&e->arena, "%u", number + 1)},
    };

    sw_notify_county(e, NOTICE_STORM,
                     sw_fill(e, e->rules->wording.text[TEXT_STORM_ALERT], pairs, SW_COUNTOF(pairs)),
                     storm_event(e, number));
}

void sw_storms_notify(struct sw_engine *e, uint32_t from)
{
    if (from < e->notify->storms.n)
        sw_storm_review_plan(e);
    for (; from < e->notify->storms.n; from++)
        notify_county(e, from);
}

void sw_storm_guard(struct sw_engine *e)
{
    enum { UNKNOWN, NO, YES };
    struct sw_notify *m = e->notify;
    uint32_t storms = m->storms.n;
    /* Caches for each rule whether its alerts nearly all lie in one village or township. Such
     * alerts are a local disaster and are not held. */
    uint8_t *local = NULL;
    /* The case whose notice a storm held last. Holding it may bring the county's total of alerts
     * back below the threshold for a storm, but the case's other notices must be held too. */
    uint32_t held = SW_NONE;

    count_corrections(e);
    for (uint32_t i = 0; i < m->fresh.n && e->rules->sending.storm_factor != 0; i++) {
        struct sw_notice *n = &m->notices.at[m->fresh.at[i]];
        bool by_rule;

        if (!is_guarded(e, n))
            continue;
        if (sw_is_correction(n->kind)) {
            if (sw_storm_is_too_much(e, OF_CORRECTIONS))
                hold(e, n, OF_CORRECTIONS);
            continue;
        }
        by_rule = sw_storm_is_too_much(e, n->rule);
        if (!by_rule && n->index != held && !sw_storm_is_too_much(e, SW_NONE))
            continue;
        if (local == NULL)
            local = SW_ARENA_ARRAY(&e->arena, uint8_t, e->rules->n_rules);
        if (local[n->rule] == UNKNOWN)
            local[n->rule] =
                sw_alerts_of(e, n->rule)->n > (uint32_t)e->rules->sending.storm_least &&
                        sw_alerts_are_local(e, n->rule)
                    ? YES
                    : NO;
        if (!n->by_standard && local[n->rule] == YES)
            continue;
        hold(e, n, by_rule ? n->rule : SW_NONE);
        held = n->index;
    }
    sw_storms_notify(e, storms);
}

/* ---- releasing and discarding ------------------------------------------------------------- */

/* Stops the hits that began since the case's last alert from raising an alert for as long as they
 * last, because their storm was discarded. If the subject has no other cause for an alert, its
 * level is cleared at once. */
static void dismiss(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    sw_day last = c->alerted_at == 0 ? INT32_MIN : sw_local_day(e, c->alerted_at);
    size_t n;
    struct sw_hit *hits = sw_hits(e, c->subject, &n);

    sw_subject_mark_dirty(e, c->subject);
    for (size_t i = 0; i < n; i++) {
        if (sw_hit_counts(&hits[i]) && hits[i].since > last)
            hits[i].noted = SW_DAY_NEVER;
    }
    if (!sw_has_causes(e, c->subject))
        sw_level_set(e, c->subject, 0);
}

/* Finishes a storm's hold on a case about which no message has been sent. With `discard` the case
 * is closed, if the workflow allows that; otherwise its deadline starts to run. */
static void end_case(struct sw_engine *e, uint32_t index, bool discard)
{
    if (discard && e->rules->workflow->move[sw_case_at(e, index)->state][ON_DISCARDED].next !=
                       WORKFLOW_REFUSED)
        sw_case_by_engine(e, index, ON_DISCARDED);
    else
        sw_clock_resume(e, index);
    sw_case_changed(e, index);
}

/* Puts the notices that a storm (SW_NONE: any storm) holds into the send queue. They are then
 * handled over several ticks, because a storm at the end of a month can hold tens of thousands. */
static void queue_held(struct sw_engine *e, uint32_t number)
{
    const struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->notices.n; i++) {
        if (m->notices.at[i].waits == WAIT_STORM &&
            (number == SW_NONE || m->notices.at[i].holder == number))
            sw_send_queue_push(e, &m->notices.at[i]);
    }
}

void sw_storm_recheck(struct sw_engine *e)
{
    e->notify->recheck = false;
    queue_held(e, SW_NONE);
}

void sw_storm_leave(struct sw_engine *e, const struct sw_notice *n)
{
    if (n->waits == WAIT_STORM && !sw_notice_has_held_sibling(e, n, WAIT_STORM))
        e->notify->storms.at[n->holder].left--;
}

static void hold_again(struct sw_engine *e, uint32_t number)
{
    sw_mark_dirty(e, TABLE_STORM, number);
    e->notify->storms.at[number].state = STORM_HELD;
    e->notify->storms.at[number].ended = 0;
    sw_storm_review_plan(e);
}

void sw_storms_end(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->storms.n; i++) {
        struct sw_storm *s = &m->storms.at[i];

        if (s->state == STORM_DISCARDED && s->left > 0 && m->queue.n == 0)
            /* The discarded storm still has serious cases, which a discard does not drop, so it
             * holds them again. */
            hold_again(e, i);
        if (s->state != STORM_HELD || s->left > 0)
            continue;
        s->state = STORM_OVER;
        s->ended = e->now;
        sw_mark_dirty(e, TABLE_STORM, i);
    }
}

/* Drops a case's held notices that new rules have made obsolete. The case is closed if it has no
 * cause left and no message about it was sent. */
static void recheck_case(struct sw_engine *e, uint32_t index)
{
    struct sw_notice *at = e->notify->notices.at;
    bool is_unknown = false;

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits == WAIT_STORM && sw_notice_drop_if_obsolete(e, &at[i]))
            is_unknown = is_unknown || sw_is_first(at[i].kind);
    }
    if (is_unknown && !sw_has_causes(e, sw_case_at(e, index)->subject))
        end_case(e, index, true);
}

void sw_storm_release_case(struct sw_engine *e, uint32_t index, uint32_t number)
{
    struct sw_notice *at = e->notify->notices.at;
    bool is_backlog = sw_is_backlog(e, sw_storm_get(e, number));
    /* true if the storm held the first message about the case, so that nobody knows of it yet */
    bool is_unknown = false;

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits != WAIT_STORM || at[i].holder != number)
            continue;
        is_unknown = is_unknown || sw_is_first(at[i].kind);
        /* This morning's questions to informants have been sent already. Mark a question from the
         * backlog as missed, so that it does not wait until the next morning. */
        at[i].missed |= is_backlog && at[i].kind == NOTICE_QUESTION;
        sw_notice_make_due(e, &at[i]);
    }
    if (is_unknown)
        end_case(e, index, false);
    /* The cadre may have changed while the case was held. The new one has no notice yet. */
    if (is_backlog && sw_case_at(e, index)->acting != sw_case_at(e, index)->notified)
        sw_handover_at(e, e->now);
}

/* Checks whether discarding the storm `number` must leave this case held: it is above the lowest
 * level (orange or red), a rule that caused it is still true, and the storm holds an alert about
 * it. */
static bool is_spared(const struct sw_engine *e, uint32_t index, uint32_t number)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_notice *at = e->notify->notices.at;
    uint8_t level = sw_subject_of(e, c->subject)->level;
    uint32_t i = c->notices;

    while (i != SW_NONE &&
           (at[i].waits != WAIT_STORM || at[i].holder != number || !sw_is_alert(at[i].kind)))
        i = at[i].next;
    return i != SW_NONE && c->closed == SW_DAY_NEVER &&
           (level > 1 || sw_level_is_urgent(e, level)) && sw_has_causes(e, c->subject);
}

/* Adds a step to the case `index` that records a supervisor's decision about the storm `number`,
 * with the supervisor's reason. */
static void note_decision(struct sw_engine *e, uint32_t index, uint32_t number, enum sw_step step,
                          const char *decision)
{
    const struct sw_storm *s = &e->notify->storms.at[number];
    const char *name =
        sw_is_backlog(e, s) ? "排队的预警" : sw_arena_printf(&e->arena, "预警激增%u", number + 1).p;

    sw_step_by(e, index, step, sw_registry_text(&e->registry, s->by),
               sw_arena_printf(&e->arena, "%s%s：%.*s", name, decision,
                               SW_STR_ARG(sw_registry_text(&e->registry, s->reason))));
}

/* Drops the notices that the storm holds about a case, and closes the case if no message about it
 * has been sent. */
static void discard_case(struct sw_engine *e, uint32_t index, uint32_t number)
{
    struct sw_notice *at = e->notify->notices.at;
    bool is_unknown = false;

    note_decision(e, index, number, STEP_DISCARDED, "作废，不再发送");
    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits != WAIT_STORM || at[i].holder != number)
            continue;
        is_unknown = is_unknown || sw_is_first(at[i].kind);
        sw_notice_finish(e, &at[i], STEP_NOT_SENT, SW_STR(""));
        at[i].discarded = true;
    }
    sw_mark_dirty(e, TABLE_STORM, number);
    e->notify->storms.at[number].discarded++;
    if (sw_case_at(e, index)->closed == SW_DAY_NEVER)
        dismiss(e, index);
    if (is_unknown)
        end_case(e, index, true);
}

void sw_storm_handle_notice(struct sw_engine *e, const struct sw_notice *n)
{
    uint8_t state = e->notify->storms.at[n->holder].state;

    if (state == STORM_HELD) {
        recheck_case(e, n->index);
    } else if (state == STORM_RELEASED) {
        note_decision(e, n->index, n->holder, STEP_RELEASED, "放行");
        sw_visit_release(e, n->index, n->holder);
    } else if (!is_spared(e, n->index, n->holder)) {
        discard_case(e, n->index, n->holder);
    }
}

/* Checks whether `n` is the first of its case's notices that its storm holds. This lets callers
 * count each case once. */
static bool is_first(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_notice *at = e->notify->notices.at;
    uint32_t i = sw_case_at(e, n->index)->notices;

    while (at[i].waits != WAIT_STORM || at[i].holder != n->holder)
        i = at[i].next;
    return &at[i] == n;
}

struct sw_storm_counts sw_storm_count(const struct sw_engine *e, uint32_t number)
{
    const struct sw_notify *m = e->notify;
    struct sw_storm_counts counts = {.held = {0}};

    for (uint32_t i = 0; i < m->notices.n; i++) {
        const struct sw_notice *n = &m->notices.at[i];

        if (n->waits != WAIT_STORM || n->holder != number || !is_first(e, n))
            continue;
        counts.held[sw_notice_level(e, n)]++;
        counts.spared[sw_notice_level(e, n)] += is_spared(e, n->index, number);
    }
    return counts;
}

void sw_storms_loaded(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->notices.n; i++) {
        if (m->notices.at[i].waits == WAIT_STORM)
            m->storms.at[m->notices.at[i].holder].left += is_first(e, &m->notices.at[i]);
    }
    sw_tasks_loaded(e);
}

void sw_storm_end(struct sw_engine *e, uint32_t number, bool release)
{
    struct sw_storm *s = &e->notify->storms.at[number];
    uint32_t rule = sw_rule_by_text(e, s->rule);

    sw_mark_dirty(e, TABLE_STORM, number);
    s->state = release ? STORM_RELEASED : STORM_DISCARDED;
    s->ended = e->now;
    if (release && (rule != SW_NONE || s->rule == SW_NONE) &&
        sw_local_day(e, s->at) == e->notify->alerts_day)
        sw_alerts_edit(e, rule)->released = true;
    sw_tasks_end(e, s, release);
    if (release && !sw_is_backlog(e, s))
        sw_visits_grant_storm(e, number);
    queue_held(e, number);
}

/* ---- undoing a discard -------------------------------------------------------------------- */

static bool was_discarded(const struct sw_notice *n, uint32_t number)
{
    return n->discarded && n->holder == number;
}

/* Reopens, under its old number, a case that was closed by discarding its storm. Returns false if
 * no rule calls for an alert any more, or if the subject has had another case since. */
static bool reopen(struct sw_engine *e, const struct sw_notice *first)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_case *c = sw_case_at(e, first->index);
    const struct sw_subject *st = sw_subject_of(e, c->subject);
    bool asks = first->kind == NOTICE_QUESTION && l->asking != WORKFLOW_REFUSED;
    uint8_t state = asks ? l->asking : l->start;

    if (!sw_is_first(first->kind) || c->outcome != l->move[state][ON_DISCARDED].outcome ||
        st->newest_case != first->index || st->level == 0 || !sw_has_causes(e, c->subject))
        return false;
    sw_case_resume(e, first->index, state);
    sw_clock_start(e, first->index, sw_case_deadline(e, c->subject, state, c->level, e->now, NULL));
    return true;
}

/* Undoes the discarding of one case: the storm `number` holds its dropped notices again, unless the
 * case is closed and cannot be reopened. */
static void restore_case(struct sw_engine *e, const struct sw_notice *first, uint32_t number)
{
    struct sw_notice *at = e->notify->notices.at;
    uint32_t index = first->index;
    bool is_back = sw_case_at(e, index)->closed == SW_DAY_NEVER ||
                   first->kind == NOTICE_WITHDRAWN || reopen(e, first);

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (!was_discarded(&at[i], number))
            continue;
        sw_notice_mark_dirty(e, &at[i]);
        at[i].discarded = false;
        if (!is_back)
            continue;
        e->notify->storms.at[number].left += !sw_notice_has_held_sibling(e, &at[i], WAIT_STORM);
        sw_notice_wait(e, &at[i], WAIT_STORM, SW_TIME_NEVER, SW_STR(""));
        if (sw_is_first(at[i].kind) || at[i].kind == NOTICE_RISE)
            sw_clock_pause(e, index, SW_TIME_NEVER);
    }
    if (!is_back)
        return;
    sw_notices_relink(e, index);
    sw_visit_want(e, index);
    if (sw_is_alert(first->kind))
        sw_case_mark_notified(e, index, first->kind == NOTICE_ALERT || first->kind == NOTICE_RISE);
    note_decision(e, index, number, STEP_HELD, "撤回作废，重新扣住");
    sw_case_changed(e, index);
}

static void undo_discard(struct sw_engine *e, uint32_t number)
{
    struct sw_notify *m = e->notify;

    m->storms.at[number].discarded = 0;
    hold_again(e, number);
    sw_tasks_undo(e, &m->storms.at[number]);
    for (uint32_t i = 0; i < m->notices.n; i++) {
        if (was_discarded(&m->notices.at[i], number))
            restore_case(e, &m->notices.at[i], number);
    }
}

/* ---- commands ----------------------------------------------------------------------------- */

enum sw_verdict sw_storm_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    bool undo = sw_str_is(env->type, SW_STORM_UNDO);
    struct sw_storm *s;
    struct sw_str by;
    struct sw_str reason;
    uint32_t number;

    e->ctx.why = sw_command_read_numbered(env, "storm", e->notify->storms.n, &number, &by, &reason,
                                          e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    s = &e->notify->storms.at[number];
    if (sw_is_backlog(e, s))
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no %.*s"),
                         SW_STR_ARG(env->subject));
    if (undo && s->discarded == 0)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("storm %u has no discarded cases to bring back"),
                         number + 1);
    if (!undo && s->state != STORM_HELD)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("storm %u is %s already"), number + 1,
                         sw_storm_states[s->state]);
    s->by = sw_intern_add(&e->registry.texts, by);
    s->reason = sw_intern_add(&e->registry.texts, reason);
    if (undo)
        undo_discard(e, number);
    else
        sw_storm_end(e, number, sw_str_is(env->type, SW_STORM_RELEASE));
    return SW_VERDICT_ACCEPTED;
}
