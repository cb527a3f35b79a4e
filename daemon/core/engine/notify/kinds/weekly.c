/* weekly.c - asks people once a week for the visits that no alert has ordered: to the families of
 * the income list and those with tasks. Cases have their own reminders.
 *
 * Ranking a village takes milliseconds, so the county is done in parts, one a second. Each part
 * looks for work in the next few areas. A person who is found to have some gets a text about all
 * of it, including that in other areas. */
#include "core/engine/cases/visits.h"
#include "core/engine/income_list/visit_list.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/state/forecast.h"
#include "core/engine/state/frame/income.h"
#include <stdlib.h>

/* A part ends once it has ranked this many households, or sent this many texts. */
enum { HOUSEHOLDS_PER_PART = 500, TEXTS_PER_PART = 25 };

/* how long to postpone the texts while the engine catches up after downtime */
#define RETRY (60 * SW_SECOND)

/* One reason for one person to see a household. */
struct job {
    int64_t order; /* the result of visit_order() */
    uint32_t subject, cadre;
    enum sw_purpose purpose; /* why it is on the income list, or PURPOSE_NONE for a task */
};

struct jobs {
    SW_ROWS(struct job) all;
};

/* The state of one firing of the timer. */
struct part {
    struct sw_engine *e;
    struct sw_village_ranking ranking;
    bool *is_ranked;    /* by area */
    struct jobs visits; /* everybody's jobs in those areas */
    uint32_t n_households, n_texts;
};

/* ---- visits ------------------------------------------------------------------------------- */

/* Returns the words for an open task, or an empty string if there is none. An unknown income does
 * not count, because the income list asks for it in turn. */
static struct sw_str task_of(const struct sw_engine *e, uint32_t household)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *rule = &e->rules->rule[hits[i].rule];

        if (hits[i].task == TASK_OPEN && !sw_str_is(rule->name, SW_INCOME_UNKNOWN_RULE))
            return rule->sms.n > 0 ? rule->sms : rule->label;
    }
    return SW_STR("");
}

/* Checks whether the household needs a visit that no alert orders. */
static bool needs_visit(const struct sw_engine *e, const struct sw_ranked *x)
{
    const uint32_t open = sw_open_case(e, x->household);

    if (sw_awaits_alert_visit(e, x->household) || (open != SW_NONE && sw_is_held(e, open)))
        return false;
    return x->purpose != PURPOSE_NONE || task_of(e, x->household).n > 0;
}

/* Returns the household's rank. The income list is shuffled weekly instead, so that a text
 * does not reveal which family has the least. */
static int64_t visit_order(const struct sw_engine *e, const struct sw_ranked *x)
{
    const struct sw_hash_key week = {(uint64_t)sw_monday(e->today), 0};

    return x->purpose == PURPOSE_NONE ? x->rank : (uint32_t)sw_siphash(week, x->id.p, x->id.n);
}

/* Gives a job to the household's cadres and its work team's leader, or to their stand-ins. */
static void assign(struct part *p, struct job job)
{
    const struct sw_routing *routing = &p->e->rules->routing;

    for (uint8_t role = 0; role < (uint8_t)routing->n_roles; role++) {
        struct sw_search s = sw_search_for(p->e, job.subject, role);

        while (s.role->of <= OF_VILLAGE && sw_role_is_default(routing, s.role) &&
               sw_search_next(p->e, &s)) {
            job.cadre = sw_stands_in(p->e, s.cadre);
            if (job.cadre != SW_NONE)
                *SW_ADD(p->visits.all) = job;
        }
    }
}

/* Adds the area's jobs to p->visits, unless they are there already. */
static void find_visits(struct part *p, uint32_t area)
{
    struct sw_engine *view;

    if (area == SW_NONE || p->is_ranked[area] || p->n_households >= WEEK_HOUSEHOLDS_MAX)
        return;
    p->is_ranked[area] = true;
    view = sw_view_open(p->e, p->e->rules, p->e->today);
    sw_village_rank(view, area, &p->ranking);
    sw_view_close(view);
    p->n_households += p->ranking.all.n;
    for (uint32_t i = 0; i < p->ranking.all.n; i++) {
        const struct sw_ranked *x = &p->ranking.all.at[i];

        if (needs_visit(p->e, x))
            assign(p, (struct job){visit_order(p->e, x), x->household, SW_NONE, x->purpose});
    }
}

static void add_visits(struct part *p, uint32_t cadre, struct jobs *out)
{
    const struct sw_engine *e = p->e;
    const struct sw_registry *r = &e->registry;

    for (const struct sw_assignment *a = r->assignment;
         a < SW_ARRAY_END(r->assignment, r->assignments); a++) {
        if (sw_assignment_in_force(a, e->today) &&
            sw_stands_in(e, sw_assignment_holder(r, a)) == cadre)
            find_visits(p, a->of_area ? a->subject : sw_place_of(e, a->subject));
    }
    for (uint32_t i = 0; i < p->visits.all.n; i++) {
        if (p->visits.all.at[i].cadre == cadre)
            *SW_ADD(out->all) = p->visits.all.at[i];
    }
}

/* ---- one person's text -------------------------------------------------------------------- */

static int by_urgency(const void *a, const void *b)
{
    const struct job *x = a;
    const struct job *y = b;

    if ((x->purpose == PURPOSE_NONE) != (y->purpose == PURPOSE_NONE))
        return x->purpose == PURPOSE_NONE ? 1 : -1;
    if (x->order != y->order)
        return x->order < y->order ? -1 : 1;
    return (x->subject > y->subject) - (x->subject < y->subject);
}

/* Returns a hash of the families that the first text about `n` entries names, in any order. */
static uint32_t hash_named(struct sw_engine *e, struct sw_text_entry *entries, size_t n)
{
    uint32_t hash = 0;
    size_t listed;

    sw_list_text(e, entries, n, &listed);
    for (size_t i = 0; i < listed; i++)
        hash +=
            (uint32_t)sw_siphash((struct sw_hash_key){0}, entries[i].number.p, entries[i].number.n);
    return hash >> 1 | 1;
}

/* Sends the cadre one text that names the first families and counts the others, unless it would
 * name the same as a text within `repeat_days`. `last` is the day of the phone's last weekly text.
 */
static void send_rationed(struct sw_engine *e, uint32_t cadre, sw_day last,
                          struct sw_text_entry *entries, size_t n)
{
    const uint32_t hash = hash_named(e, entries, n);
    struct sw_receiver *r = sw_receiver_of(e, cadre);

    if (r->weekly_hash == hash &&
        sw_monday(e->today) - sw_monday(last) <= e->rules->sending.repeat_days) {
        r->weekly_hash = 0;
        return;
    }
    r->weekly_hash = hash;
    sw_count_entries(e, entries, n, true);
    sw_send_entries(e, cadre, "weekly", &entries, &n);
    sw_message_require_number(e);
    sw_ration_spend(e, cadre);
}

/* Names the families to the cadre, each with its visit number and the reason. The income list comes
 * first, and the first few tasks fill up. `last` is as for send_rationed(). */
static void send_text(struct sw_engine *e, uint32_t cadre, sw_day last, struct jobs *jobs)
{
    static const char *const reasons[] = {[PURPOSE_FELL] = "收入下降",
                                          [PURPOSE_CLAIM] = "政策未落实",
                                          [PURPOSE_MISSING] = "情况不详",
                                          [PURPOSE_LOW] = "收入偏低"};
    struct sw_text_entry *entries = SW_ARENA_ARRAY(&e->arena, struct sw_text_entry, jobs->all.n);
    size_t n = 0;

    qsort(jobs->all.at, jobs->all.n, sizeof(*jobs->all.at), by_urgency);
    for (const struct job *j = jobs->all.at; j < SW_ARRAY_END(jobs->all.at, jobs->all.n); j++) {
        const bool is_task = j->purpose == PURPOSE_NONE;

        /* A person with several posts has a household's job more than once. */
        if ((n > 0 && entries[n - 1].subject == j->subject) ||
            (is_task && n >= (size_t)e->rules->sending.week.families))
            continue;
        entries[n] = sw_visit_entry(e, j->subject, SW_STR("本周走访"),
                                    is_task ? task_of(e, j->subject) : sw_str(reasons[j->purpose]),
                                    SW_STR("本周内"));
        entries[n].is_terse = true;
        entries[n++].form = TEXT_VISIT1;
    }
    if (e->rules->sending.reminders_per_day > 0) {
        send_rationed(e, cadre, last, entries, n);
        return;
    }
    while (n > 0) {
        sw_send_entries(e, cadre, "weekly", &entries, &n);
        sw_message_require_number(e);
    }
}

/* ---- the county, part by part ------------------------------------------------------------- */

/* Checks whether the part must end before the next person, whose villages may need ranking. */
static bool is_full(const struct part *p)
{
    return p->n_texts >= TEXTS_PER_PART || p->n_households >= WEEK_HOUSEHOLDS_MAX / 2;
}

/* Sends the text to the phone of a cadre who has a job, unless it has had this week's. Returns
 * false if that has to wait for the next part. */
static bool notify(struct part *p, uint32_t cadre)
{
    struct sw_engine *e = p->e;
    const struct sw_cadre *all = e->registry.cadre;
    const uint32_t first = sw_number_cadre(e, all[cadre].phone);
    const sw_day last = sw_receiver_of(e, cadre)->weekly_on;
    struct jobs jobs = {{0}};

    for (uint32_t c = first; c != SW_NONE; c = all[c].next_same_phone) {
        if (sw_receiver_of(e, c)->weekly_on >= sw_monday(e->today))
            return true;
    }
    if (p->n_texts > 0 && is_full(p))
        return false;
    for (uint32_t c = first; c != SW_NONE; c = all[c].next_same_phone) {
        add_visits(p, c, &jobs);
        sw_mark_dirty(e, TABLE_RECEIVER, c);
        sw_receiver_of(e, c)->weekly_on = e->today;
    }
    if (jobs.all.n > 0) {
        send_text(e, cadre, last, &jobs);
        p->n_texts++;
    }
    free(jobs.all.at);
    return true;
}

/* Checks whether the job is by itself a reason for a text this week. A task is only in a month's
 * first week, since tasks stay open for months. */
static bool causes_text(const struct sw_engine *e, const struct job *j)
{
    return j->purpose != PURPOSE_NONE || sw_civil_of(sw_monday(e->today)).day <= 7;
}

/* Notifies all who have a job in the area. Returns false if some are left for the next part. */
static bool notify_area(struct part *p, uint32_t area)
{
    if (sw_stands_still(p->e, AREA_BIT | area))
        return true;
    find_visits(p, area);
    for (uint32_t i = 0; i < p->visits.all.n; i++) {
        const struct job j = p->visits.all.at[i];

        if (sw_place_of(p->e, j.subject) == area && causes_text(p->e, &j) && !notify(p, j.cadre))
            return false;
    }
    return true;
}

static void plan(struct sw_engine *e, sw_time at)
{
    e->notify->weekly_at = at;
    sw_timer_set(e, at, SW_TIMER_WEEKLY, 0);
}

static void send_part(struct sw_engine *e)
{
    struct part p = {.e = e, .is_ranked = SW_ARENA_ARRAY(&e->arena, bool, sw_area_count(e) + 1)};
    uint32_t *area = &e->notify->weekly_area;

    while (*area < sw_area_count(e) && p.n_households < HOUSEHOLDS_PER_PART &&
           notify_area(&p, *area))
        ++*area;
    plan(e, *area < sw_area_count(e) ? e->now + SW_SECOND : SW_TIME_NEVER);
    free(p.ranking.all.at);
    free(p.visits.all.at);
}

void sw_weekly_pass_day(struct sw_engine *e)
{
    const sw_time at = sw_weekly_time(e->rules, e->today);

    if (at == SW_TIME_NEVER && e->today != sw_monday(e->today))
        return;
    e->notify->weekly_area = 0;
    plan(e, at);
}

sw_time sw_weekly_wanted(const struct sw_engine *e, uint32_t index)
{
    (void)index;
    return e->notify->weekly_at;
}

void sw_weekly_fire(struct sw_engine *e, uint32_t index)
{
    const sw_time quiet = sw_county_quiet_until(e);

    (void)index;
    if (e->ctx.backfill || e->rules->sending.week.day == 0)
        plan(e, SW_TIME_NEVER);
    else if (e->ctx.outage)
        plan(e, e->ctx.received + RETRY);
    else if (!sw_calendar_is_working(e->rules->calendar, e->today))
        plan(e, sw_digest_at(e));
    else if (quiet != 0)
        plan(e, quiet);
    else
        send_part(e);
}
