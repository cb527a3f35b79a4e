/* storm.c - the storm guard, which holds the alerts of a rule that suddenly raises far more than it
 * usually does in a day.
 *
 * The usual number is the 90th percentile of the recent days that had alerts. Alerts beyond
 * `factor` times that number, beyond `least`, and beyond twice the last month's busiest day are
 * held: their cases open, but their messages wait until a supervisor releases or discards the
 * storm, or until their turn comes (storm_queue.c). Alerts caused by events are held from the
 * moment the bound is passed. Alerts caused by a new day, rule or parameter are counted before any
 * is sent, and are held as a whole. The cases that a new county starts with are a storm too. An
 * emergency is not counted, and neither it nor a red alert is held.
 *
 * A local disaster is not a storm. That covers alerts caused by an event over the whole area, and
 * alerts caused by events that nearly all lie in one village or township. Each household has only
 * one case, so many such alerts mean many affected households. */
#include "base/i18n.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/state/records.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

enum {
    DISASTER_DAYS = 7,
    /* A storm can be in the alerts of one rule or in the total of all rules. The minimum number of
     * alerts for the second kind is this many times that for the first. */
    COUNTY_LEAST = 5,
    /* The longest gap between a department's monthly tables, allowing for a week of holidays. */
    PEAK_DAYS = 40
};

/* A storm is named after the rule that caused it. The alerts found when a county goes live come
 * from many rules, so their storm gets this name, which no rule can have. */
#define GO_LIVE "*go-live"
/* The rows of a file are separate inputs, so the county's text waits this long for the rest. */
#define REPORT_DELAY (5 * 60 * SW_SECOND)

/* Returns the most alerts that the rule raised on one of the last PEAK_DAYS. Held ones count if a
 * supervisor has released their storm, on whichever day. */
static uint32_t peak_of(struct sw_engine *e, uint32_t rule)
{
    const uint32_t name = sw_alerts_name(e, rule);
    uint32_t peak = sw_alerts_peak(e, rule, PEAK_DAYS);

    for (uint32_t i = sw_n_storms(e); i-- > 0;) {
        const struct sw_storm *s = sw_storm_get(e, i);
        const bool is_part = rule == SW_NONE && sw_rule_by_text(e, s->rule) != SW_NONE;

        if (sw_local_day(e, s->at) < e->today - PEAK_DAYS)
            break;
        if (s->state == STORM_RELEASED && s->bound + s->held > peak &&
            (is_part || s->rule == (rule == SW_NONE ? SW_NONE : name)))
            peak = s->bound + s->held;
    }
    return peak;
}

static uint32_t bound_of(struct sw_engine *e, uint32_t rule, uint32_t usual)
{
    const struct sw_sending *m = &e->rules->sending;
    double least = m->storm_least * (rule == SW_NONE ? COUNTY_LEAST : 1.0);
    double bound = m->storm_factor * usual;
    double monthly = m->storm_peak_factor * peak_of(e, rule);

    bound = monthly > bound ? monthly : bound;
    return (uint32_t)(bound > least ? bound : least);
}

/* ---- local disasters ---------------------------------------------------------------------- */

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

/* ---- the county's text -------------------------------------------------------------------- */

static struct sw_str report_text(struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = &e->notify->storms.at[number];

    return sw_office_text(e, sw_arena_printf(&e->arena, "预警激增（激增号%u）", number + 1),
                          s->left, sw_storm_label(e, s),
                          SW_STR("预警暂扣未发，请核对后放行或作废"));
}

static struct sw_str report_event(struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = &e->notify->storms.at[number];
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(e, &hook, "storm.held");

    sw_jw_member_int(w, "storm", number + 1);
    sw_jw_member(w, "rule", sw_storm_label(e, s));
    sw_jw_member_int(w, "households", s->left);
    sw_jw_member_int(w, "usual", s->usual);
    return sw_webhook_end(e, &hook);
}

/* Queues the county's notices of a new storm for the time `at`. They are worded again when sent. */
static void queue_report(struct sw_engine *e, uint32_t number, sw_time at)
{
    const uint32_t first = sw_n_notices(e);

    sw_notify_county(e, NOTICE_STORM, report_text(e, number), report_event(e, number));
    for (uint32_t i = first; i < sw_n_notices(e); i++) {
        struct sw_notice *n = &e->notify->notices.at[i];

        n->holder = number;
        if (at > e->now)
            sw_notice_wait(e, n, WAIT_GROUP, at, SW_STR(""));
    }
}

void sw_storm_report_send(struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_storm *s = sw_storm_get(e, n->holder);
    struct sw_str text = report_text(e, n->holder);

    if (s->state != STORM_HELD || s->left == 0)
        return;
    if ((n->to & TEAM_BIT) != 0)
        text = sw_webhook_add_text(e, report_event(e, n->holder), text);
    sw_send_text(e, n->to, SW_NONE, sw_notice_kinds[NOTICE_STORM], text);
}

/* ---- holding ------------------------------------------------------------------------------ */

bool sw_storm_is_go_live(const struct sw_engine *e, const struct sw_storm *s)
{
    return s->rule != SW_NONE && sw_str_is(sw_registry_text(&e->registry, s->rule), GO_LIVE);
}

struct sw_str sw_storm_label(struct sw_engine *e, const struct sw_storm *s)
{
    uint32_t rule = sw_rule_by_text(e, s->rule);
    uint32_t of_tasks = sw_tasks_rule(e, s);

    if (sw_storm_is_go_live(e, s))
        return SW_STR("启用前的预警");
    if (of_tasks != SW_NONE)
        return sw_arena_printf(&e->arena, "%.*s（待办）",
                               SW_STR_ARG(e->rules->rule[of_tasks].label));
    return s->rule == SW_NONE ? SW_STR("全县")
           : rule == SW_NONE  ? sw_registry_text(&e->registry, s->rule)
                              : e->rules->rule[rule].label;
}

/* Returns the index of today's undecided storm with this rule name, or SW_NONE. */
static uint32_t find_storm(const struct sw_engine *e, uint32_t name)
{
    for (uint32_t i = sw_n_storms(e); i-- > 0;) {
        const struct sw_storm *s = sw_storm_get(e, i);

        if (s->state == STORM_HELD && s->rule == name &&
            sw_local_day(e, s->at) == sw_local_day(e, e->now))
            return i;
    }
    return SW_NONE;
}

static uint32_t add_storm(struct sw_engine *e, uint32_t name, sw_time drain_at)
{
    const uint32_t number = sw_n_storms(e);

    *SW_ADD(e->notify->storms) =
        (struct sw_storm){.at = e->now, .rule = name, .by = SW_NONE, .reason = SW_NONE};
    sw_storm_plan_drain(e, number, drain_at);
    return number;
}

uint32_t sw_storm_of(struct sw_engine *e, uint32_t rule, bool is_complete)
{
    const uint32_t name = rule == SW_NONE ? SW_NONE : sw_alerts_name(e, rule);
    uint32_t number = find_storm(e, name);
    struct sw_storm *s;

    if (number != SW_NONE)
        return number;
    number = add_storm(e, name, sw_storm_next_morning(e));
    s = &e->notify->storms.at[number];
    s->usual = sw_alerts_usual(e, rule);
    s->bound = bound_of(e, rule, s->usual);
    queue_report(e, number, is_complete ? e->now : e->now + REPORT_DELAY);
    return number;
}

/* Holds one notice. Returns true if the storm held no notice of that case yet. */
static bool hold_notice(struct sw_engine *e, struct sw_notice *n, uint32_t number,
                        struct sw_str why)
{
    struct sw_storm *s = &e->notify->storms.at[number];
    bool is_new;

    sw_storm_leave(e, n);
    n->holder = number;
    sw_mark_dirty(e, TABLE_STORM, number);
    is_new = !sw_notice_has_held_sibling(e, n);
    if (is_new) {
        s->left++;
        s->held++;
    }
    if (sw_is_alert(n->kind))
        sw_duties_hold(e, n->index, n->since);
    sw_notice_wait(e, n, WAIT_STORM, SW_TIME_NEVER, why);
    return is_new;
}

/* Holds the notice `first`, the new alerts and copies of its case, and what another storm holds of
 * it, so that they leave together. Returns true if the case is new to the storm. */
static bool hold_case(struct sw_engine *e, uint32_t first, uint32_t number, struct sw_str why)
{
    struct sw_notice *at = e->notify->notices.at;
    const bool is_new = hold_notice(e, &at[first], number, why);

    for (uint32_t i = sw_case_at(e, at[first].index)->notices; i != SW_NONE; i = at[i].next) {
        const bool reports_risk = sw_is_alert(at[i].kind) || at[i].kind == NOTICE_COPY;

        if ((at[i].waits == WAIT_NOTHING && reports_risk) ||
            (at[i].waits == WAIT_STORM && at[i].holder != number))
            hold_notice(e, &at[i], number, why);
    }
    return is_new;
}

/* Holds the case of notice `i` in today's storm for the rule. Invalidates pointers to notices. */
static void hold(struct sw_engine *e, uint32_t i, uint32_t rule)
{
    uint32_t number = sw_storm_of(e, rule, sw_notice_get(e, i)->by_time);
    const struct sw_storm *s = &e->notify->storms.at[number];
    struct sw_str why = sw_arena_printf(
        &e->arena, "预警激增%u：%.*s今日%u户，平常一天%u户，暂扣待县里放行或排队发出", number + 1,
        SW_STR_ARG(sw_storm_label(e, s)), sw_alerts_of(e, rule)->n, s->usual);

    if (!hold_case(e, i, number, why))
        return;
    sw_alerts_edit(e, rule)->held++;
    if (rule < OF_CORRECTIONS)
        sw_alerts_edit(e, SW_NONE)->held++;
}

/* Returns the index of the storm of go-live, starting it if needed. It begins to drain at once. */
static uint32_t go_live_storm(struct sw_engine *e)
{
    const uint32_t name = sw_intern_add(&e->registry.texts, SW_STR(GO_LIVE));
    uint32_t number = find_storm(e, name);

    if (number == SW_NONE) {
        number = add_storm(e, name, e->ctx.received);
        queue_report(e, number, e->ctx.received + REPORT_DELAY);
    }
    return number;
}

void sw_storm_hold_go_live(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t n_others = 0;

    sw_notify_take_uncounted(e);
    sw_notices_sort_new(e);
    for (uint32_t k = 0; k < m->fresh.n; k++) {
        const uint32_t i = m->fresh.at[k];
        const struct sw_notice *n = sw_notice_get(e, i);

        if (n->waits == WAIT_NOTHING && sw_is_first(n->kind) && !sw_skips_storms(e, n->index))
            hold_case(e, i, go_live_storm(e),
                      SW_STR("启用前就有的预警，按本乡镇的入户名额排队发出"));
        else if (n->waits == WAIT_NOTHING)
            m->fresh.at[n_others++] = i;
    }
    m->fresh.n = n_others;
}

bool sw_storm_is_too_much(struct sw_engine *e, uint32_t rule)
{
    const struct sw_alerts *a = sw_alerts_of(e, rule);
    const uint32_t n = a->n - (rule == SW_NONE ? a->held : 0);

    return !a->released && n > (uint32_t)e->rules->sending.storm_least &&
           n > bound_of(e, rule, sw_alerts_usual(e, rule));
}

/* Checks whether the notice only passes a case that is under way up to an office. */
static bool passes_case_up(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return n->kind == NOTICE_ALERT && c->nearest != OF_HOUSEHOLD && !sw_is_held(e, n->index);
}

/* Checks whether the notice, or an alert about its case that is being scheduled again, has passed
 * the storm guard before. */
static bool has_passed_guard(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = sw_case_at(e, n->index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits == WAIT_NOTHING && at[i].passed_guard && sw_is_alert(at[i].kind))
            return true;
    }
    return n->passed_guard;
}

static bool is_guarded(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->waits == WAIT_NOTHING && sw_notice_is_ready(e, n) && n->index != SW_NONE &&
           !has_passed_guard(e, n) &&
           (sw_is_alert(n->kind) ? n->rule != SW_NONE && !n->of_disaster
                                 : sw_is_correction(n->kind) && n->by_time) &&
           !sw_skips_storms(e, n->index) && !passes_case_up(e, n);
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

/* Whether a rule's alerts nearly all lie in one village or township. */
enum spread { SPREAD_UNKNOWN, SPREAD_WIDE, SPREAD_LOCAL };

/* Checks whether the notice is an orange or red alert that no change of rules has caused. It never
 * waits because of yellow alerts, or those of other rules. */
static bool is_ordinary_and_serious(const struct sw_engine *e, const struct sw_notice *n)
{
    return !n->by_standard && sw_level_is_serious(e, sw_notice_level(e, n));
}

/* Holds the case of the new notice `i` if it is part of a flood. `spread` caches an enum spread for
 * each rule. */
static void guard(struct sw_engine *e, uint32_t i, uint8_t *spread)
{
    const struct sw_notice *n = sw_notice_get(e, i);
    bool by_rule;

    if (sw_is_correction(n->kind)) {
        if (sw_storm_is_too_much(e, OF_CORRECTIONS))
            hold(e, i, OF_CORRECTIONS);
        return;
    }
    by_rule = sw_storm_is_too_much(e, n->rule);
    if (!by_rule && (is_ordinary_and_serious(e, n) || !sw_storm_is_too_much(e, SW_NONE)))
        return;
    if (is_ordinary_and_serious(e, n) &&
        sw_alerts_serious(e, n->rule) <= bound_of(e, n->rule, sw_alerts_usual(e, n->rule)))
        return;
    if (spread[n->rule] == SPREAD_UNKNOWN) {
        const bool are_many = sw_alerts_of(e, n->rule)->n > (uint32_t)e->rules->sending.storm_least;

        spread[n->rule] = are_many && sw_alerts_are_local(e, n->rule) ? SPREAD_LOCAL : SPREAD_WIDE;
    }
    if (n->by_standard || spread[n->rule] == SPREAD_WIDE)
        hold(e, i, by_rule ? n->rule : SW_NONE);
}

/* Keeps a held case's notices together when it gets one that is no part of a flood. A new alert
 * releases the case, and a question to one more informant waits with it. */
static void keep_together(struct sw_engine *e, struct sw_notice *n)
{
    uint32_t number;

    if (n->waits != WAIT_NOTHING || !sw_is_alert(n->kind) || !sw_notice_is_ready(e, n))
        return;
    number = sw_storm_holding(e, n->index);
    if (!sw_is_preliminary(n->kind))
        sw_storm_release_early(e, n->index, "有了新情况");
    else if (sw_is_held(e, n->index) && sw_storm_get(e, number)->state == STORM_HELD)
        hold_notice(e, n, number, SW_STR(""));
}

void sw_storm_guard(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint8_t *spread = SW_ARENA_ARRAY(&e->arena, uint8_t, e->rules->n_rules + 1);

    count_corrections(e);
    for (uint32_t i = 0; i < m->fresh.n && e->rules->sending.storm_factor != 0; i++) {
        if (is_guarded(e, sw_notice_get(e, m->fresh.at[i])))
            guard(e, m->fresh.at[i], spread);
    }
    for (uint32_t i = 0; i < m->fresh.n; i++)
        keep_together(e, &m->notices.at[m->fresh.at[i]]);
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

/* Closes a held case about which no message has been sent, if the workflow allows that. */
static void end_case(struct sw_engine *e, uint32_t index)
{
    if (e->rules->workflow->move[sw_case_at(e, index)->state][ON_DISCARDED].next !=
        WORKFLOW_REFUSED)
        sw_case_by_engine(e, index, ON_DISCARDED);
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
    if (n->waits == WAIT_STORM && !sw_notice_has_held_sibling(e, n))
        e->notify->storms.at[n->holder].left--;
}

static void hold_again(struct sw_engine *e, uint32_t number)
{
    struct sw_storm *s = &e->notify->storms.at[number];

    s->state = STORM_HELD;
    s->ended = 0;
    sw_storm_plan_drain(e, number, s->drain_at > e->now ? s->drain_at : sw_storm_next_morning(e));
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

/* Adapts a held case to new rules, which may have made it red or its notices obsolete. The
 * case is closed if it has no cause left and no message about it was sent. */
static void recheck_case(struct sw_engine *e, uint32_t index)
{
    if (sw_skips_storms(e, index))
        sw_storm_release_early(e, index, "紧急情况");
    if (!sw_storm_drop_obsolete(e, index) || sw_is_held(e, index))
        return;
    if (sw_has_causes(e, sw_case_at(e, index)->subject))
        sw_handover_at(e, e->now); /* the receivers have left, so notify their successor */
    else
        end_case(e, index);
}

/* Checks whether discarding the storm `number` must leave this case held: it is above the lowest
 * level, a rule that caused it is still true, and the storm holds an alert about
 * it. */
static bool is_spared(const struct sw_engine *e, uint32_t index, uint32_t number)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_notice *at = e->notify->notices.at;
    uint32_t i = c->notices;

    while (i != SW_NONE &&
           (at[i].waits != WAIT_STORM || at[i].holder != number || !sw_is_alert(at[i].kind)))
        i = at[i].next;
    return i != SW_NONE && c->closed == SW_DAY_NEVER && sw_subject_of(e, c->subject)->level > 1 &&
           sw_has_causes(e, c->subject);
}

/* Adds a step to the case `index` that records a supervisor's decision about the storm `number`,
 * with the supervisor's reason. */
static void note_decision(struct sw_engine *e, uint32_t index, uint32_t number, enum sw_step step,
                          const char *decision)
{
    const struct sw_storm *s = &e->notify->storms.at[number];

    sw_step_by(e, index, step, sw_registry_text(&e->registry, s->by),
               sw_arena_printf(&e->arena, "预警激增%u%s：%.*s", number + 1, decision,
                               SW_STR_ARG(sw_registry_text(&e->registry, s->reason))));
}

/* Drops the notices that the storm holds about a case, and closes the case if no message about it
 * has been sent. */
static void discard_case(struct sw_engine *e, uint32_t index, uint32_t number)
{
    struct sw_notice *at = e->notify->notices.at;
    bool is_unknown = false;

    note_decision(e, index, number, STEP_DISCARDED, "作废，不再发送");
    sw_visits_discard(e, index);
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
        end_case(e, index);
}

void sw_storm_handle_notice(struct sw_engine *e, const struct sw_notice *n)
{
    uint8_t state = e->notify->storms.at[n->holder].state;

    if (state == STORM_HELD) {
        recheck_case(e, n->index);
    } else if (state == STORM_RELEASED) {
        note_decision(e, n->index, n->holder, STEP_RELEASED, "放行");
        sw_storm_release_case(e, n->index);
    } else if (!is_spared(e, n->index, n->holder)) {
        discard_case(e, n->index, n->holder);
    }
}

bool sw_notice_is_first_held(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_notice *at = e->notify->notices.at;
    uint32_t i;

    if (n->waits != WAIT_STORM)
        return false;
    i = sw_case_at(e, n->index)->notices;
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

        if (n->holder != number || !sw_notice_is_first_held(e, n))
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
        if (sw_notice_is_first_held(e, &m->notices.at[i]))
            m->storms.at[m->notices.at[i].holder].left++;
    }
    sw_tasks_loaded(e);
}

/* Releases or discards everything that a storm holds. */
static void decide(struct sw_engine *e, uint32_t number, bool release)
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
    bool asks = sw_is_preliminary(first->kind) && l->asking != WORKFLOW_REFUSED;
    uint8_t state = asks ? l->asking : l->start;

    if (!sw_is_first(first->kind) || c->outcome != l->move[state][ON_DISCARDED].outcome ||
        st->newest_case != first->index || st->level == 0 || !sw_has_causes(e, c->subject))
        return false;
    sw_case_resume(e, first->index, state);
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
        e->notify->storms.at[number].left += !sw_notice_has_held_sibling(e, &at[i]);
        sw_notice_wait(e, &at[i], WAIT_STORM, SW_TIME_NEVER, SW_STR(""));
        if (at[i].kind == NOTICE_RISE)
            sw_visit_add(e, index);
        if (sw_is_alert(at[i].kind))
            sw_duties_hold(e, index, at[i].since);
    }
    if (!is_back)
        return;
    sw_notices_relink(e, index);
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
        decide(e, number, sw_str_is(env->type, SW_STORM_RELEASE));
    return SW_VERDICT_ACCEPTED;
}
