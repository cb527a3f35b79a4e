/* storm.c - the storm guard, which holds the alerts of a rule that suddenly raises far more than it
 * usually does in a day.
 *
 * The usual number is the 90th percentile of the recent days that had alerts. Alerts beyond
 * `factor` times that number, beyond `least`, and beyond twice the last month's busiest day are
 * held: their cases open, but their messages wait until a supervisor releases the storm, or until
 * their turn comes (storm_queue.c). Alerts caused by events are held from the moment the
 * bound is passed. Alerts caused by a new day, rule or parameter are counted before any
 * is sent, and are held as a whole. The cases that a new county starts with are a storm too. An
 * emergency is not counted, and neither it nor a red alert is held.
 *
 * A local disaster is not a storm. That covers alerts caused by an event over the whole area, and
 * alerts caused by events that nearly all lie in one village or township. Each household has only
 * one case, so many such alerts mean many affected households. The first rows of a sorted table
 * look like that too, so the alerts beyond the bound wait until all its rows have been counted. */
#include "base/text/i18n.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/state/records.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

enum {
    DISASTER_DAYS = 7,
    /* A storm can be in the alerts of one rule or in the total of all rules. The minimum number of
     * alerts for the second kind is this many times that for the first. */
    COUNTY_LEAST = 5,
    /* The longest gap between a department's monthly tables, allowing for a week of holidays. */
    PEAK_DAYS = 40,
    /* This many scattered alerts are a storm, whatever the rest of their table says. Further ones
     * are held at once, so that the table's end does not have to hold tens of thousands. */
    SURELY_WIDE = 1000
};

/* A storm is named after the rule that caused it. The alerts found when a county goes live come
 * from many rules, so their storm gets this name, which no rule can have. */
#define GO_LIVE "*go-live"
/* The rows of a file are separate inputs, so the county's text waits this long for the rest. */
#define REPORT_DELAY (5 * 60 * SW_SECOND)
/* The longest wait for the end of a table, which never comes if its import is lost. */
#define TABLE_PATIENCE (10 * 60 * SW_SECOND)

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

    if (e->rules->rule[rule].is_survey)
        return true; /* it is meant to reach every village on one day */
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
    /* The storms of tasks and of corrections are not named after a rule. */
    const bool has_new_alerts = s->rule == SW_NONE || sw_rule_by_text(e, s->rule) != SW_NONE;

    if (sw_storm_is_go_live(e, s))
        return sw_office_text(e, SW_STR("预警排队待发"), s->left, sw_storm_label(e, s),
                              SW_STR("每天早上发一批，也可以核对后全部放行"));
    return sw_office_text(e, sw_arena_printf(&e->arena, "预警激增（激增号%u）", number + 1),
                          s->left, sw_storm_label(e, s),
                          has_new_alerts ? SW_STR("预警暂扣未发，导错请撤回文件并撤销个案")
                                         : SW_STR("预警暂扣未发，请核对后放行"));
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

    sw_notify_county(e, NOTICE_STORM, report_text(e, number), report_event(e, number), SW_STR(""));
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

struct sw_str sw_storm_title(struct sw_engine *e, uint32_t number)
{
    const struct sw_storm *s = sw_storm_get(e, number);

    return sw_storm_is_go_live(e, s) ? sw_storm_label(e, s)
                                     : sw_arena_printf(&e->arena, "预警激增%u", number + 1);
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
    const uint32_t index = sw_notice_get(e, first)->index;
    const bool is_new = hold_notice(e, &e->notify->notices.at[first], number, why);

    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if ((n->waits == WAIT_NOTHING && sw_reports_causes(n->kind)) ||
            (n->waits == WAIT_STORM && n->holder != number))
            hold_notice(e, n, number, why);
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

    sw_notify_take(e, false);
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
    for (struct sw_notice *m = sw_first_notice(e, n->index); m != NULL; m = sw_next_notice(e, m)) {
        if (m->waits == WAIT_NOTHING && m->passed_guard && sw_is_alert(m->kind))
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

/* Makes the new notice `first` wait for the end of the table that is being stored, with the others
 * that hold_case() would hold. The wait ends before midnight, when the counts begin again. Returns
 * false if there is no table to wait for. */
static bool await_table(struct sw_engine *e, const struct sw_notice *first)
{
    const sw_time day_ends = sw_local_midnight(e, e->today + 1) - SW_SECOND;
    const sw_time until = e->notify->table_until < day_ends ? e->notify->table_until : day_ends;

    if (until <= e->now || first->by_time)
        return false;
    for (struct sw_notice *n = sw_first_notice(e, first->index); n != NULL;
         n = sw_next_notice(e, n)) {
        const bool had_passed = n->passed_guard;

        if (n == first || (n->waits == WAIT_NOTHING && sw_reports_causes(n->kind)))
            sw_notice_wait(e, n, WAIT_TABLE, until, SW_STR(""));
        n->passed_guard = had_passed;
    }
    return true;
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
    if ((spread[n->rule] == SPREAD_LOCAL || sw_alerts_of(e, n->rule)->n <= SURELY_WIDE) &&
        await_table(e, n))
        return;
    if (n->by_standard || spread[n->rule] == SPREAD_WIDE)
        hold(e, i, by_rule ? n->rule : SW_NONE);
}

/* Lets the notices of a case pass that wait for the end of a table. */
static void stop_awaiting_table(struct sw_engine *e, uint32_t index)
{
    for (struct sw_notice *n = sw_first_notice(e, index); n != NULL; n = sw_next_notice(e, n)) {
        if (n->waits != WAIT_TABLE)
            continue;
        n->passed_guard = true;
        sw_notice_renew(e, n);
    }
}

/* Keeps a held case's notices together when it gets one that is no part of a flood. A new alert
 * releases the case, and a question to one more informant waits with it. */
static void keep_together(struct sw_engine *e, struct sw_notice *n)
{
    uint32_t number;

    if (n->waits != WAIT_NOTHING || !sw_is_alert(n->kind) || !sw_notice_is_ready(e, n))
        return;
    number = sw_storm_holding(e, n->index);
    if (!sw_is_preliminary(n->kind)) {
        stop_awaiting_table(e, n->index);
        sw_storm_release_early(e, n->index, "有了新情况");
    } else if (sw_is_held(e, n->index) && sw_storm_get(e, number)->state == STORM_HELD) {
        hold_notice(e, n, number, SW_STR(""));
    }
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

/* ---- tables ------------------------------------------------------------------------------- */

bool sw_engine_in_table(const struct sw_engine *e)
{
    return e->ctx.received < e->notify->table_until;
}

void sw_storm_begin_table(struct sw_engine *e)
{
    e->notify->table_until = e->ctx.received + TABLE_PATIENCE;
}

void sw_storm_end_table(struct sw_engine *e)
{
    e->notify->table_until = 0;
    if (!e->ctx.replaying)
        sw_storm_evaluate_table(e);
}

void sw_storm_evaluate_table(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint8_t *spread = SW_ARENA_ARRAY(&e->arena, uint8_t, e->rules->n_rules + 1);
    const uint32_t first = m->fresh.n;

    for (uint32_t i = 0; i < m->notices.n; i++) {
        if (m->notices.at[i].waits == WAIT_TABLE)
            sw_notice_renew(e, &m->notices.at[i]);
    }
    /* The storms of single rules come first, since the county's total leaves out what they hold. */
    for (int by_total = 0; by_total < 2 && e->rules->sending.storm_factor != 0; by_total++) {
        for (uint32_t i = first; i < m->fresh.n; i++) {
            const struct sw_notice *n = sw_notice_get(e, m->fresh.at[i]);

            if (is_guarded(e, n) && (by_total || sw_storm_is_too_much(e, n->rule)))
                guard(e, m->fresh.at[i], spread);
        }
    }
}

/* ---- releasing ---------------------------------------------------------------------------- */

void sw_storm_queue_held(struct sw_engine *e, uint32_t number)
{
    const struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->notices.n; i++) {
        if (m->notices.at[i].waits == WAIT_STORM &&
            (number == SW_NONE || m->notices.at[i].holder == number))
            sw_send_queue_push(e, &m->notices.at[i]);
    }
}

void sw_storm_leave(struct sw_engine *e, const struct sw_notice *n)
{
    if (n->waits == WAIT_STORM && !sw_notice_has_held_sibling(e, n))
        e->notify->storms.at[n->holder].left--;
}

void sw_storms_end(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;

    for (uint32_t i = 0; i < m->storms.n; i++) {
        struct sw_storm *s = &m->storms.at[i];

        if (s->state != STORM_HELD || s->left > 0)
            continue;
        s->state = STORM_OVER;
        s->ended = e->now;
        sw_mark_dirty(e, TABLE_STORM, i);
    }
}

void sw_storm_handle_notice(struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_storm *s = sw_storm_get(e, n->holder);

    if (s->state == STORM_HELD) {
        /* New rules may have made the case red, or its notices obsolete. */
        if (sw_skips_storms(e, n->index))
            sw_storm_release_early(e, n->index, "紧急情况");
        sw_storm_drop_obsolete(e, n->index);
        return;
    }
    sw_step_by(e, n->index, STEP_RELEASED, sw_registry_text(&e->registry, s->by),
               sw_arena_printf(&e->arena, "%s放行：%.*s", sw_storm_title(e, n->holder).p,
                               SW_STR_ARG(sw_registry_text(&e->registry, s->reason))));
    sw_storm_release_case(e, n->index);
}

bool sw_notice_is_first_held(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_notice *first = n->waits == WAIT_STORM ? sw_first_notice(e, n->index) : NULL;

    while (first != NULL && (first->waits != WAIT_STORM || first->holder != n->holder))
        first = sw_next_notice(e, first);
    return first == n;
}

enum sw_verdict sw_storm_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_storm *s;
    struct sw_str by;
    struct sw_str reason;
    uint32_t number, rule;

    e->ctx.why = sw_command_read_numbered(env, "storm", e->notify->storms.n, &number, &by, &reason,
                                          e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    s = &e->notify->storms.at[number];
    if (s->state != STORM_HELD)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("storm %u is %s already"), number + 1,
                         sw_storm_states[s->state]);
    s->by = sw_intern_add(&e->registry.texts, by);
    s->reason = sw_intern_add(&e->registry.texts, reason);
    s->state = STORM_RELEASED;
    s->ended = e->now;
    sw_mark_dirty(e, TABLE_STORM, number);
    rule = sw_rule_by_text(e, s->rule);
    if ((rule != SW_NONE || s->rule == SW_NONE) && sw_local_day(e, s->at) == e->notify->alerts_day)
        sw_alerts_edit(e, rule)->released = true;
    sw_tasks_release(e, s);
    sw_storm_queue_held(e, number);
    return SW_VERDICT_ACCEPTED;
}
