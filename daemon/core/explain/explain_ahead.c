/* explain_ahead.c - forecasts how the rules of one subject change if no new event arrives.
 *
 * The forecast jumps from the explained day to the next day on which any rule can change, evaluates
 * the affected rules, and updates copies of their hits in the same way as engine/evaluate/ does.
 * tests/unit/engine_explain.c checks that the two agree. Each rule has its own next day, so a rule
 * that depends on today's date does not cause the other rules to be evaluated daily. */
#include "explain_internal.h"
#include <shouwang/base/mem.h>

/* Limits the work of forecasting when a subject's rules will change, because the daemon is blocked
 * meanwhile. The unit is one bytecode instruction, and WORK_MAX takes about 100 ms. Each evaluation
 * is charged a fixed overhead on top of its instructions; the overhead is higher for an area,
 * because preparing its evaluation involves counting all its households. */
enum { WORK_MAX = 10000000, WORK_OF_HOUSEHOLD = 20, WORK_OF_AREA = 20000 };

enum sw_verdict_of sw_condition_of(const struct sw_prog *condition, struct sw_frame *f,
                                   const char **error)
{
    const char *why = NULL;
    enum sw_truth t = sw_eval_truth(condition, f, &why);

    if (error != NULL)
        *error = why;
    if (why != NULL)
        return OF_ERROR;
    return t == SW_TRUE ? OF_TRUE : t == SW_FALSE ? OF_FALSE : OF_UNKNOWN;
}

static void schedule(struct sw_ahead *a, sw_day day)
{
    if (day < a->next_day)
        a->next_day = day;
}

/* ---- one rule on one day ------------------------------------------------------------------ */

static enum sw_verdict_of verdict(struct sw_page *p, const struct sw_rule *r, struct sw_ahead *a)
{
    sw_day day = p->view->today;

    if (r->enabled && day < r->from)
        schedule(a, r->from);
    else if (r->enabled && day <= r->until && r->until != SW_DAY_NEVER)
        schedule(a, r->until + 1);
    return sw_rule_in_force(r, day) ? sw_condition_of(r->when, &p->frame, NULL) : OF_FALSE;
}

static enum sw_truth taken_as(const struct sw_rule *r, enum sw_verdict_of v)
{
    if (v == OF_UNKNOWN && r->unknown != SW_UNKNOWN_TASK)
        return r->unknown == SW_UNKNOWN_TRUE ? SW_TRUE : SW_FALSE;
    return v == OF_TRUE ? SW_TRUE : v == OF_FALSE ? SW_FALSE : SW_TRUTH_UNKNOWN;
}

/* Updates a rule's simulated hit in a forecast, for a day on which the rule's condition is true.
 * The hit starts to add to the score once the rule's waiting period is over. Assumes that a feed
 * that is reporting today continues to report. */
static void turn_on(struct sw_ahead *a, const struct sw_rule *r, sw_day day)
{
    bool counted = sw_hit_counts(&a->hit);

    if (a->hit.state == HIT_DENIED)
        return;
    if (a->hit.state == HIT_OFF) {
        a->hit.state = HIT_WAITING;
        a->hit.since = day;
    }
    if (!counted && day - a->hit.since < r->wait)
        schedule(a, a->hit.since + r->wait);
    else
        a->hit.state = !counted && a->held_by != SW_NONE ? HIT_HELD : HIT_ON;
}

static void turn_off(struct sw_page *p, struct sw_ahead *a, const struct sw_rule *r, sw_day day)
{
    if (a->hit.state == HIT_ON && r->clear != NULL && sw_rule_in_force(r, day) &&
        sw_condition_of(r->clear, &p->frame, NULL) != OF_TRUE)
        return;
    if (a->hit.state == HIT_ON && r->keep > 0) {
        a->hit.state = HIT_KEPT;
        a->hit.ended = day;
    }
    if (a->hit.state == HIT_KEPT && day - a->hit.ended < r->keep)
        schedule(a, a->hit.ended + r->keep);
    else
        a->hit.state = HIT_OFF;
}

/* Updates a rule's simulated hit in a forecast, given that its condition has the truth value `t` on
 * the simulated day. If the forecast did not start from the current day, the earlier state of the
 * hit is unknown, so the hit simply follows the condition. */
static void move_hit(struct sw_page *p, uint32_t rule, enum sw_truth t)
{
    const struct sw_rule *r = &p->view->rules->rule[rule];
    struct sw_ahead *a = &p->ahead[rule];
    sw_day day = p->view->today;

    if (!p->is_today)
        a->hit.state = t == SW_TRUE ? HIT_ON : HIT_OFF;
    else if (t == SW_TRUE)
        turn_on(a, r, day);
    else if (t == SW_FALSE && a->hit.state != HIT_OFF && a->hit.pin == 0)
        turn_off(p, a, r, day);
    else if (t == SW_TRUTH_UNKNOWN && a->hit.state == HIT_WAITING)
        schedule(a, a->hit.since + r->wait > day ? a->hit.since + r->wait : day + 1);
}

static void step(struct sw_page *p, uint32_t rule)
{
    const struct sw_rule *r = &p->view->rules->rule[rule];
    struct sw_ahead *a = &p->ahead[rule];
    sw_day day = p->view->today;
    enum sw_verdict_of v;

    a->next_day = SW_DAY_NEVER;
    p->frame.horizon = SW_DAY_NEVER;
    v = verdict(p, r, a);
    move_hit(p, rule, taken_as(r, v));
    schedule(a, p->frame.horizon);
    sw_frame_set_fired(p->view, rule, sw_hit_counts(&a->hit));
    if (day == p->day) {
        a->first = v;
        if (!p->is_today)
            a->counted = sw_hit_counts(&a->hit);
    } else if (a->when_day == SW_DAY_NEVER && v != a->first) {
        a->when_day = day;
        a->when_to = v;
    }
    if (a->hit_day == SW_DAY_NEVER && sw_hit_counts(&a->hit) != a->counted)
        a->hit_day = day;
}

/* ---- advancing through the days ----------------------------------------------------------- */

static void mark_referenced(struct sw_page *p, const struct sw_prog *prog)
{
    const uint32_t *index = NULL;
    size_t n = prog == NULL ? 0 : sw_prog_rules(prog, &index);

    for (size_t i = 0; i < n; i++)
        p->ahead[index[i]].is_referenced = true;
}

static bool uses_fired(const struct sw_rule *r)
{
    const uint32_t *index;

    return sw_prog_rules(r->when, &index) > 0 ||
           (r->clear != NULL && sw_prog_rules(r->clear, &index) > 0);
}

static void begin(struct sw_page *p)
{
    size_t n = p->view->rules->n_rules;
    size_t n_hits;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n_hits);

    p->ahead = sw_calloc(n + 1, sizeof(*p->ahead));
    for (uint32_t i = 0; i < n; i++) {
        p->ahead[i].when_day = p->ahead[i].hit_day = SW_DAY_NEVER;
        p->ahead[i].held_by = SW_NONE;
        p->ahead[i].next_day = SW_DAY_NEVER;
        if (!sw_on_page(p, i))
            continue;
        p->ahead[i].next_day = p->day;
        if (p->is_today)
            p->ahead[i].held_by = sw_rule_held_by(p->view, p->subject, &p->view->rules->rule[i]);
        mark_referenced(p, p->view->rules->rule[i].when);
        mark_referenced(p, p->view->rules->rule[i].clear);
    }
    for (size_t i = 0; i < n_hits && p->is_today; i++) {
        p->ahead[hits[i].rule].hit = hits[i];
        p->ahead[hits[i].rule].counted = sw_hit_counts(&hits[i]);
    }
}

/* Returns true if the forecast need not evaluate the rule again. No other rule may refer to it. In
 * addition, either the user asked about a different rule, or the forecast has found both the day on
 * which its condition changes and the day on which it starts or stops adding to the score. */
static bool is_done(const struct sw_page *p, uint32_t rule)
{
    const struct sw_ahead *a = &p->ahead[rule];

    if (a->is_referenced)
        return false;
    return (p->rule != SW_NONE && p->rule != rule) ||
           (a->when_day != SW_DAY_NEVER && a->hit_day != SW_DAY_NEVER);
}

/* Sets the date of the engine copy p->view and of the evaluation context p->frame to the simulated
 * `day`. The rule function fired() then returns the state of the simulated hits. */
static void set_day(struct sw_page *p, sw_day day)
{
    sw_arena_reset(&p->view->arena);
    p->view->today = day;
    sw_frame_for(p->view, p->subject, &p->frame);
    p->budget = p->frame.budget;
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++)
        sw_frame_set_fired(p->view, i, sw_hit_counts(&p->ahead[i].hit));
}

static sw_day next_day(const struct sw_page *p)
{
    sw_day day = SW_DAY_NEVER;

    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (p->ahead[i].next_day < day && !is_done(p, i))
            day = p->ahead[i].next_day;
    }
    return day;
}

void sw_look_ahead(struct sw_page *p)
{
    sw_day last = p->day + AHEAD_DAYS;
    uint32_t each = sw_is_area(p->subject) ? WORK_OF_AREA : WORK_OF_HOUSEHOLD;
    uint64_t spent = 0;
    sw_day day;

    begin(p);
    for (day = p->day; day <= last && spent < WORK_MAX; day = next_day(p)) {
        set_day(p, day);
        for (size_t k = 0; k < p->view->rules->n_rules; k++) {
            uint32_t rule = p->view->rules->order[k];
            const struct sw_ahead *a = &p->ahead[rule];

            if (!sw_on_page(p, rule))
                continue;
            if (day == p->day || (!is_done(p, rule) && (a->next_day <= day ||
                                                        uses_fired(&p->view->rules->rule[rule])))) {
                p->frame.budget = p->budget;
                step(p, rule);
                spent += each + p->budget - p->frame.budget;
            }
        }
    }
    p->looked_until = day <= last ? day - 1 : last;
}
