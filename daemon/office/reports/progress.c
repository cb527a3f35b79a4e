/* progress.c - merges the milestones of each household's cases, adds what the register says about
 * the household, and counts it once in each area that contains it. */
#include "base/text/scan.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/household.h"
#include "core/engine/lifecycle/setup.h"
#include "core/model/register/members.h"
#include "core/rules/causes.h"
#include "core/rules/workflow/workflow.h"
#include "office/register/register.h"
#include "progress_internal.h"
#include <stdlib.h>

/* The counts that the register gives, also for the time before go-live. */
#define REGISTER_FIGURES                                                                           \
    (SW_FIGURE_BIT(ENTERED) | SW_FIGURE_BIT(CLEARED) | SW_FIGURE_BIT(HOUSEHOLDS) |                 \
     SW_FIGURE_BIT(MONITORED) | SW_FIGURE_BIT(OWNED) | SW_FIGURE_BIT(UNDATED) |                    \
     SW_FIGURE_BIT(AT_START))
/* The counts of what happened within a month. The others describe its end. */
#define EVENT_FIGURES (SW_FIGURE_BIT(HOUSEHOLDS) - 1)

struct household_progress {
    struct sw_milestones reached;
    uint16_t cause[SW_MONTHS]; /* indexes in sw_progress.causes */
    /* Of an erased household: the area of its last case, and the day on which that was closed. */
    uint32_t last_area;
    sw_day last_closed; /* 0 for any other household */
};

/* What one household adds to the tallies. */
struct contribution {
    uint32_t figures[SW_MONTHS]; /* sets of SW_FIGURE_BIT() */
    uint32_t days_to_help;
    sw_day registered; /* the day of its first facts */
    bool has_exit;
};

/* A time for which a household was monitored. Where the register gives no date, the day on which
 * the fact `monitored` changed stands in. */
struct spell {
    sw_day from, until; /* `from` is 0 if there is no spell; `until` may be SW_DAY_NEVER */
    sw_day after;       /* earlier dates belong to a former spell */
    sw_day released;    /* the day on which `monitored` became false, or 0 */
    bool has_entry, has_exit;
};

bool sw_progress_knows(const struct sw_progress *p, int period, enum sw_figure figure)
{
    const int32_t last = p->span.last - (period == SW_THIS_YEAR ? 0 : SW_THIS_MONTH - period);
    const enum sw_figure count =
        sw_figures[figure].scale == 0 ? figure : sw_figures[figure].numerator;

    return last >= p->live_month ||
           (count < SW_FIGURE_DAYS && (REGISTER_FIGURES >> count & 1) != 0);
}

int sw_progress_period(const struct sw_progress *p, sw_day day)
{
    const int period = sw_month_of(day) - p->span.last + SW_THIS_MONTH;

    return period >= 0 && period < SW_MONTHS ? period : -1;
}

/* Checks whether a month, given as a period, lies in the calendar year of the last one. */
static bool is_this_year(const struct sw_progress *p, int period)
{
    return period >= SW_THIS_MONTH - p->span.last % SW_MONTHS;
}

struct sw_str sw_month_text(int32_t month, struct sw_arena *arena)
{
    return sw_arena_printf(arena, "%04d-%02d", month / SW_MONTHS, month % SW_MONTHS + 1);
}

bool sw_area_is_listed(const struct sw_registry *r, uint32_t area)
{
    return r->area[area].is == area && !r->area[area].is_part;
}

/* Returns the index of the group with this label, which is added if necessary. */
static uint32_t group_of(struct sw_breakdown *b, struct sw_str label)
{
    uint32_t i = 0;

    if (label.n == 0)
        label = SW_STR("其他");
    while (i < b->groups.n && !sw_str_eq(b->groups.at[i].label, label))
        i++;
    if (i == b->groups.n)
        *SW_ADD(b->groups) = (struct sw_labelled_tally){.label = label};
    return i;
}

/* ---- collecting --------------------------------------------------------------------------- */

/* Returns the area that contains all others, or SW_NONE. */
static uint32_t county_of(const struct sw_registry *r)
{
    uint32_t county = SW_NONE;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (!sw_area_is_listed(r, a) || r->area[a].parent != SW_NONE)
            continue;
        if (county != SW_NONE)
            return SW_NONE;
        county = a;
    }
    return county;
}

static uint32_t fact_named(const struct sw_schema *schema, const char *name)
{
    uint32_t i;

    return sw_stream_field(&schema->streams[SW_FACTS], sw_str(name), &i) == NULL ? SW_NONE : i;
}

struct sw_progress *sw_progress_new(const struct sw_engine *e, uint32_t area,
                                    struct sw_report_span span, sw_day today)
{
    const struct sw_registry *r = sw_engine_registry(e);
    const struct sw_schema *schema = sw_ruleset_schema(sw_engine_rules(e));
    const sw_day live = sw_engine_live_since(e);
    struct sw_progress *p = sw_calloc(1, sizeof(*p));

    *p = (struct sw_progress){
        .engine = e,
        .registry = r,
        .schema = schema,
        .area = area == SW_NONE ? county_of(r) : area,
        .is_whole = area == SW_NONE || area == county_of(r),
        .span = span,
        .period = span.is_year ? SW_THIS_YEAR : SW_THIS_MONTH,
        .live_month = sw_month_of(live < today ? live : today),
        .today = today,
        .monitored_fact = fact_named(schema, "monitored"),
        .since_fact = fact_named(schema, "monitored_since"),
        .cleared_fact = fact_named(schema, "risk_cleared"),
        .kind_fact = fact_named(schema, "kind"),
        .size_fact = fact_named(schema, "members_n"),
        .satisfaction_fact = fact_named(schema, "satisfaction"),
        .risk_fact = sw_engine_rules(e)->fact[FACT_RISK],
        .households = sw_calloc((size_t)r->household_id.count + 1, sizeof(*p->households)),
        .areas = sw_calloc((size_t)r->area_code.count + 1, sizeof(*p->areas)),
    };
    p->total = &p->areas[p->area == SW_NONE ? r->area_code.count : p->area];
    for (int m = 0; m < SW_MONTHS; m++) {
        sw_day last = sw_month_start(span.last - SW_THIS_MONTH + m + 1) - 1;

        p->last_day[m] = last < today ? last : today;
    }
    group_of(&p->causes, SW_STR(""));
    return p;
}

void sw_progress_free(struct sw_progress *p)
{
    for (uint32_t a = 0; a <= p->registry->area_code.count; a++)
        free(p->areas[a].kinds.groups.at);
    free(p->causes.groups.at);
    free(p->exited.at);
    free(p->areas);
    free(p->households);
    free(p);
}

/* Returns the category of the main cause among the rules `names` of the case with this index. That
 * is the one by which lists name the case. Failing that, it is a rule that sets the level by
 * itself, even without points, or else the first. */
static struct sw_str main_category(const struct sw_engine *e, uint32_t index, struct sw_str names)
{
    const struct sw_ruleset *rs = sw_engine_rules(e);
    const uint32_t listed = sw_case_cause(e, index);
    struct sw_str name;
    uint8_t level = 0;

    if (listed != SW_NONE && sw_str_lists(names, ',', rs->rule[listed].name))
        return sw_ruleset_category(rs, rs->rule[listed].name);
    for (struct sw_str rest = names; sw_str_split(&rest, ',', &name);) {
        const uint32_t rule = sw_rule_find(rs, name);

        if (rule != SW_NONE && rs->rule[rule].hard > level)
            level = rs->rule[rule].hard;
    }
    for (struct sw_str rest = names; sw_str_split(&rest, ',', &name);) {
        const uint32_t rule = sw_rule_find(rs, name);

        if (rule != SW_NONE && sw_rule_sets_level(rs, rule, level))
            return sw_ruleset_category(rs, name);
    }
    sw_str_split(&names, ',', &name);
    return sw_ruleset_category(rs, name);
}

/* Returns the category of a row's alert. If its rule is gone, a further cause stands in. */
static struct sw_str category_of(const struct sw_engine *e, uint32_t index,
                                 const struct sw_milestone_row *row)
{
    const struct sw_str category = main_category(e, index, row->name);

    return category.n > 0 ? category : sw_ruleset_category(sw_engine_rules(e), row->further);
}

/* Returns the household that a case is about today, or SW_NONE. */
static uint32_t household_of(const struct sw_progress *p, uint32_t index)
{
    const uint32_t subject = index == SW_NONE ? SW_NONE : sw_case_at(p->engine, index)->subject;

    if (subject == SW_NONE || sw_is_area(subject))
        return SW_NONE;
    return p->registry->household[subject].merged_into == SW_NONE
               ? subject
               : sw_registry_household(p->registry, sw_household_id(p->engine, subject));
}

void sw_progress_add(void *progress, const struct sw_milestone_row *row)
{
    struct sw_progress *p = progress;
    const uint32_t index = sw_case_find(p->engine, row->number);
    const uint32_t household =
        row->number == 0 ? sw_registry_household(p->registry, row->name) : household_of(p, index);
    struct household_progress *h;

    if (household == SW_NONE)
        return;
    h = &p->households[household];
    if (row->is_erased) {
        h->last_area = sw_registry_area(p->registry, row->name);
        h->last_closed = sw_case_at(p->engine, index)->closed;
        return;
    }
    /* Take the days from the household's first case with help, and the cause from its last with a
     * milestone in the month. */
    if ((h->reached.funnel & SW_FIGURE_BIT(WITH_MEASURE)) == 0)
        h->reached.days_to_help = row->reached.days_to_help;
    if (row->number != 0 && row->name.n > 0 &&
        (row->reached.period[row->period] != 0 || h->reached.period[row->period] == 0))
        h->cause[row->period] = (uint16_t)group_of(&p->causes, category_of(p->engine, index, row));
    h->reached.funnel |= row->reached.funnel;
    for (int i = 0; i < SW_MONTHS; i++)
        h->reached.period[i] |= row->reached.period[i];
}

static uint32_t area_of(const struct sw_progress *p, uint32_t household)
{
    const struct household_progress *h = &p->households[household];

    return h->last_closed != 0 ? h->last_area : p->registry->household[household].area;
}

static bool is_counted(const struct sw_progress *p, uint32_t household)
{
    return p->is_whole || sw_area_within(p->registry, area_of(p, household), p->area);
}

/* Returns the tallies of an area, or the total for the reported area and for SW_NONE. */
static struct sw_area_progress *tallies_of(const struct sw_progress *p, uint32_t area)
{
    return area == SW_NONE || area == p->area ? p->total : &p->areas[area];
}

/* Returns the tallies of the area that contains that of `a`, or NULL after the total. */
static struct sw_area_progress *above(const struct sw_progress *p, const struct sw_area_progress *a)
{
    return a == p->total ? NULL : tallies_of(p, p->registry->area[a - p->areas].parent);
}

static void add_measure(struct sw_tally *t, bool is_project, int64_t fen)
{
    t->count[SW_FIGURE_MEASURES]++;
    t->count[SW_FIGURE_PROJECTS] += is_project;
    t->count[SW_FIGURE_UNPRICED] += fen == 0;
    t->fen += fen;
}

static void take_measure(void *progress, const struct sw_delivered_measure *m)
{
    struct sw_progress *p = progress;
    const struct sw_workflow *l = sw_engine_rules(p->engine)->workflow;
    const int period = sw_progress_period(p, m->day);
    bool is_project = false;

    if (period < 0 || m->day > p->today)
        return;
    p->households[m->household].reached.funnel |= SW_FIGURE_BIT(SUPPORTED);
    if (!sw_progress_knows(p, period, SW_FIGURE_MEASURES))
        return;
    for (size_t i = 0; i < l->n_measures; i++)
        is_project |= l->measure[i].is_project && sw_str_eq(l->measure[i].name, m->kind);
    for (struct sw_area_progress *a = tallies_of(p, area_of(p, m->household)); a != NULL;
         a = above(p, a)) {
        add_measure(&a->period[period], is_project, m->amount);
        if (is_this_year(p, period))
            add_measure(&a->period[SW_THIS_YEAR], is_project, m->amount);
    }
}

/* ---- one household ------------------------------------------------------------------------ */

static void read_milestones(const struct sw_milestones *m, struct contribution *c)
{
    for (int i = 0; i < SW_MONTHS; i++)
        c->figures[i] = m->period[i];
    c->figures[SW_THIS_MONTH] |= m->funnel;
    if ((m->funnel & SW_FIGURE_BIT(VISITED)) != 0)
        c->figures[SW_THIS_MONTH] &= ~SW_FIGURE_BIT(ASKED);
    if ((m->funnel & SW_FIGURE_BIT(WITH_MEASURE)) != 0) {
        c->days_to_help = m->days_to_help;
        c->figures[SW_THIS_MONTH] |= m->days_to_help <= 7    ? SW_FIGURE_BIT(UP_TO_7_DAYS)
                                     : m->days_to_help <= 15 ? SW_FIGURE_BIT(UP_TO_15_DAYS)
                                     : m->days_to_help <= 30 ? SW_FIGURE_BIT(UP_TO_30_DAYS)
                                                             : SW_FIGURE_BIT(OVER_30_DAYS);
    } else if ((m->funnel & SW_FIGURE_BIT(CONFIRMED)) != 0) {
        c->figures[SW_THIS_MONTH] |= SW_FIGURE_BIT(WAITING);
    }
}

/* Checks whether a household had not ended by `day`. An end without a date applies to all days. */
static bool is_registered_on(const struct sw_household *h, sw_day day)
{
    return sw_household_is_current(h) ||
           (h->merged_into == SW_NONE && h->standing.ended != SW_END_RETRACTED &&
            day < sw_stamp_day(h->standing.ended_at));
}

static bool lasts_on(const struct spell *s, const struct sw_household *h, sw_day day)
{
    return s->from <= day && day < s->until && is_registered_on(h, day);
}

/* Adds the months at whose end the spell lasted, and those in which it began and ended. */
static void add_spell(const struct sw_progress *p, const struct sw_household *h,
                      const struct spell *s, struct contribution *c)
{
    const int32_t first = p->span.last - SW_THIS_MONTH + sw_span_first(p->span);

    if (s->from == 0 || !is_registered_on(h, s->from - 1))
        return;
    c->has_exit = s->has_exit;
    if (!s->has_entry)
        c->figures[SW_THIS_MONTH] |= SW_FIGURE_BIT(UNDATED);
    if (lasts_on(s, h, sw_month_start(first) - 1))
        c->figures[SW_THIS_MONTH] |= SW_FIGURE_BIT(AT_START);
    for (int i = 0; i < SW_MONTHS; i++) {
        if (lasts_on(s, h, p->last_day[i]))
            c->figures[i] |= SW_FIGURE_BIT(MONITORED);
        if (s->has_entry && sw_progress_period(p, s->from) == i)
            c->figures[i] |= SW_FIGURE_BIT(ENTERED);
        if (s->has_exit && sw_progress_period(p, s->until) == i)
            c->figures[i] |= SW_FIGURE_BIT(CLEARED);
    }
}

/* Notes the satisfaction that a household stated on `day`, in place of any earlier that month. */
static void add_satisfaction(const struct sw_progress *p, sw_day day, struct sw_value value,
                             struct contribution *c)
{
    const struct sw_field *f = &p->schema->streams[SW_FACTS].fields[p->satisfaction_fact];
    const int period = sw_progress_period(p, day);

    if (period < 0 || value.kind != SW_KENUM)
        return;
    c->figures[period] |= SW_FIGURE_BIT(RATED) | SW_FIGURE_BIT(SATISFIED);
    if (sw_str_is(f->of->items[value.i].name, "dissatisfied"))
        c->figures[period] &= ~SW_FIGURE_BIT(SATISFIED);
}

/* Returns a fact that is a date, or 0 if it is unknown or in the future. */
static sw_day date_of(const struct sw_progress *p, const struct sw_value *fact, uint32_t i)
{
    return i != SW_NONE && fact[i].kind == SW_KDATE && fact[i].i > 0 && fact[i].i <= p->today
               ? (sw_day)fact[i].i
               : 0;
}

/* Applies the register's dates of entry and exit, each of which may be 0, if they fit the spell. */
static void date_spell(struct spell *s, sw_day since, sw_day cleared)
{
    if (s->until != SW_DAY_NEVER && cleared > s->after && cleared >= since) {
        s->until = cleared;
        s->has_exit = true;
        if (s->released == 0) /* it had left before it was registered */
            s->from = cleared;
    }
    if (since != 0 && since >= s->after && since <= s->until) {
        s->from = since;
        s->has_entry = true;
    }
}

/* Adds each of the household's spells, with the newest dates that were stated for it, and its
 * statements of satisfaction. */
static void read_monitoring(const struct sw_progress *p, const struct sw_household *h,
                            struct contribution *c)
{
    const struct sw_stream *facts = &p->schema->streams[SW_FACTS];
    struct sw_value fact[SW_FIELDS_MAX];
    struct sw_cursor record = {.stream = SW_FACTS, .buffer = fact};
    struct spell s = {0};
    uint64_t stated;

    for (size_t i = 0; i < SW_FIELDS_MAX; i++)
        fact[i] = sw_value_unknown(0);
    sw_history_open(&h->history, &record);
    for (uint32_t n = 0; sw_history_next_facts(facts, &record, &stated) && record.day <= p->today;
         n++) {
        const bool is_on = sw_value_is_true(fact[p->monitored_fact]);
        const sw_day cleared = date_of(p, fact, p->cleared_fact);

        if (n == 0)
            c->registered = record.day;
        if (p->satisfaction_fact != SW_NONE && (stated >> p->satisfaction_fact & 1) != 0)
            add_satisfaction(p, record.day, fact[p->satisfaction_fact], c);
        if (is_on && s.until != SW_DAY_NEVER) {
            add_spell(p, h, &s, c);
            s = (struct spell){.from = record.day,
                               .until = SW_DAY_NEVER,
                               .after = cleared > s.until ? cleared : s.until,
                               .has_entry = n > 0};
        } else if (!is_on && s.until == SW_DAY_NEVER) {
            s.until = s.released = record.day;
        }
        date_spell(&s, date_of(p, fact, p->since_fact), cleared);
    }
    add_spell(p, h, &s, c);
    if (s.from == 0 && date_of(p, fact, p->since_fact) != 0 && sw_household_is_current(h))
        c->figures[SW_THIS_MONTH] |= SW_FIGURE_BIT(UNDATED); /* it has left, on an unknown day */
}

struct size_and_kind {
    uint32_t persons;
    struct sw_str kind, risk;
};

/* Sets the household's size, kind and registered risk as they were on `day`. */
static void read_size_and_kind(const struct sw_progress *p, uint32_t household, sw_day day,
                               struct size_and_kind *s)
{
    const struct sw_field *field = p->schema->streams[SW_FACTS].fields;
    struct sw_value fact[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];

    sw_registered_facts(p->registry, p->schema, household, day, fact, until);
    s->persons = p->size_fact != SW_NONE && fact[p->size_fact].kind == SW_KINT
                     ? (uint32_t)fact[p->size_fact].i
                     : sw_members_count(p->registry, household);
    if (p->kind_fact != SW_NONE && fact[p->kind_fact].kind == SW_KENUM) {
        const struct sw_enum_item *item = &field[p->kind_fact].of->items[fact[p->kind_fact].i];

        s->kind = SW_LABEL_OR_NAME(item);
    }
    if (p->risk_fact != SW_NONE && fact[p->risk_fact].kind == SW_KENUM)
        s->risk = field[p->risk_fact].of->items[fact[p->risk_fact].i].name;
}

static struct contribution contribution_of(const struct sw_progress *p, uint32_t household)
{
    const struct sw_household *h = &p->registry->household[household];
    struct contribution c = {0};
    uint32_t *last = &c.figures[SW_THIS_MONTH];

    read_milestones(&p->households[household].reached, &c);
    if (p->monitored_fact != SW_NONE)
        read_monitoring(p, h, &c);
    /* Remove what a backfill has computed for the months before go-live. */
    for (int m = 0; m < SW_MONTHS; m++) {
        if (!sw_progress_knows(p, m, SW_FIGURE_ALERTS))
            c.figures[m] &= REGISTER_FIGURES;
    }
    if ((*last & SW_FIGURE_BIT(MONITORED)) == 0)
        *last &= ~SW_FIGURE_BIT(SUPPORTED);
    else if (sw_household_is_owned(p->engine, household))
        *last |= SW_FIGURE_BIT(OWNED);
    if (is_registered_on(h, p->last_day[SW_THIS_MONTH]))
        *last |= SW_FIGURE_BIT(HOUSEHOLDS);
    else if (p->households[household].last_closed <= p->last_day[SW_THIS_MONTH])
        *last &= ~SW_FIGURE_BIT(WAITING);
    return c;
}

/* ---- counting ----------------------------------------------------------------------------- */

static void add_to_tally(struct sw_tally *t, uint32_t figures, uint32_t persons)
{
    for (; figures != 0; figures &= figures - 1) {
        t->count[__builtin_ctz(figures)]++;
        t->persons[__builtin_ctz(figures)] += persons;
    }
}

/* Returns a household's group in p->causes. Without an alert, it is the category that stands for
 * the household's registered risk. */
static uint32_t cause_in(struct sw_progress *p, uint32_t household, int m, struct sw_str risk)
{
    const struct sw_ruleset *rs = sw_engine_rules(p->engine);
    const uint32_t alerted = p->households[household].cause[m];

    for (size_t i = 0; alerted == 0 && risk.n > 0 && i < rs->n_categories; i++) {
        if (sw_str_eq(rs->category[i].risk, risk))
            return group_of(&p->causes, rs->category[i].label);
    }
    return alerted;
}

/* Adds one month of a household to every tally. A year gets the events of each of its months, with
 * that month's size, kind and cause, and the state at the end of the last. */
static void count_month(struct sw_progress *p, uint32_t household, const struct contribution *c,
                        int m)
{
    const bool is_last = m == SW_THIS_MONTH;
    const uint32_t summed = is_last ? c->figures[m] : c->figures[m] & EVENT_FIGURES;
    const uint32_t days = is_last ? c->days_to_help : 0;
    const bool is_shown = (summed & ~SW_FIGURE_BIT(HOUSEHOLDS)) != 0;
    const bool is_reported = is_shown && m >= sw_span_first(p->span);
    struct size_and_kind s = {.persons = 0};

    /* Skip the size and kind of most households, since no table shows them. */
    if (is_shown)
        read_size_and_kind(p, household,
                           p->last_day[m] > c->registered ? p->last_day[m] : c->registered, &s);
    for (struct sw_area_progress *a = tallies_of(p, area_of(p, household)); a != NULL;
         a = above(p, a)) {
        add_to_tally(&a->period[m], c->figures[m], s.persons);
        a->period[m].count[SW_FIGURE_DAYS] += days;
        if (is_this_year(p, m))
            add_to_tally(&a->period[SW_THIS_YEAR], summed, s.persons);
        a->period[SW_THIS_YEAR].count[SW_FIGURE_DAYS] += days;
        if (is_reported) {
            const uint32_t kind = group_of(&a->kinds, s.kind);

            add_to_tally(&a->kinds.groups.at[kind].tally, summed, s.persons);
        }
    }
    if (is_reported) {
        const uint32_t cause = cause_in(p, household, m, s.risk);

        add_to_tally(&p->causes.groups.at[cause].tally, summed, s.persons);
    }
}

void sw_progress_count(struct sw_progress *p, const struct sw_engine *view)
{
    enum { AHEAD = 4 }; /* most of the time would be spent waiting for histories in memory */
    const struct sw_registry *r = p->registry;

    for (uint32_t h = 0; h < r->household_id.count; h++) {
        struct contribution c;

        if (!is_counted(p, h))
            continue;
        if (h + AHEAD < r->household_id.count)
            sw_history_prefetch(&r->household[h + AHEAD].history);
        if (view != NULL && r->household[h].merged_into == SW_NONE)
            sw_delivered_measures(view, h, take_measure, p);
        c = contribution_of(p, h);
        for (int m = 0; m < SW_MONTHS; m++) {
            if (c.figures[m] != 0)
                count_month(p, h, &c, m);
        }
        if (c.has_exit)
            *SW_ADD(p->exited) = h;
    }
}

/* ---- the wall screen ---------------------------------------------------------------------- */

static void put_trends(const struct sw_progress *p, const struct sw_area_progress *a,
                       struct sw_jw *w)
{
    static const enum sw_figure trends[] = {SW_FIGURE_ALERTS, SW_FIGURE_HELPED,
                                            SW_FIGURE_MONITORED};

    for (size_t i = 0; i < SW_COUNTOF(trends); i++) {
        sw_jw_list(w, sw_figures[trends[i]].key);
        for (int m = 0; m < SW_MONTHS; m++) {
            if (sw_progress_knows(p, m, SW_FIGURE_ALERTS)) /* since go-live */
                sw_jw_int(w, a->period[m].count[trends[i]]);
        }
        sw_jw_end(w);
    }
}

static void put_categories(const struct sw_area_progress *a, struct sw_jw *w)
{
    for (uint32_t i = 0; i < a->kinds.groups.n; i++) {
        const struct sw_labelled_tally *kind = &a->kinds.groups.at[i];

        if (kind->tally.count[SW_FIGURE_MONITORED] == 0)
            continue;
        sw_jw_key_str(w, kind->label);
        sw_jw_int(w, kind->tally.count[SW_FIGURE_MONITORED]);
    }
}

static void put_counts(const struct sw_tally *t, struct sw_jw *w)
{
    for (int i = 0; i < SW_COUNTS; i++) {
        if (t->count[i] > 0)
            sw_jw_member_int(w, sw_figures[i].key, t->count[i]);
    }
}

#define AREA_PROGRESS(FIELD, FIELD_IF)                                                             \
    FIELD("code", TEXT, sw_area_code(r, i), NULL)                                                  \
    FIELD("by_figure", MAP(NUMBER), put_counts(&a->period[SW_THIS_MONTH], out->w),                 \
          .description = "The counts that are not 0.")                                             \
    FIELD_IF(has_charts, "trends", MAP(LIST(INTEGER)), put_trends(p, a, out->w),                   \
             .description = "Counts by month. A shorter list lacks the months before go-live.")    \
    FIELD_IF(has_charts, "by_category", MAP(INTEGER), put_categories(a, out->w),                   \
             .description = "The monitored households.")
static const struct sw_result_type area_type = {"AreaProgress", SW_FIELDS(AREA_PROGRESS)};

static void put_areas(const struct sw_result *out, const struct sw_progress *p)
{
    const struct sw_registry *r = p->registry;

    for (uint32_t i = 0; i < r->area_code.count; i++) {
        const struct sw_area_progress *a = &p->areas[i];
        bool has_charts = i == p->area || r->area[i].first_child != SW_NONE;

        if (!sw_area_is_listed(r, i) || !(p->is_whole || sw_area_within(r, i, p->area)))
            continue;
        SW_PUT_OBJECT(out, AREA_PROGRESS);
    }
}

static void put_months(const struct sw_result *out, int32_t last)
{
    struct sw_arena arena = {0};

    for (int m = 0; m < SW_MONTHS; m++)
        SW_PUT(out, TEXT, sw_month_text(last - SW_THIS_MONTH + m, &arena));
    sw_arena_free(&arena);
}

#define PROGRESS(FIELD, FIELD_IF)                                                                  \
    FIELD("figures", MAP(OBJECT(sw_figure_type)), sw_figures_put(out), NULL)                       \
    FIELD("months", LIST(TEXT), put_months(out, p->span.last), NULL)                               \
    FIELD("area_progress", LIST(OBJECT(area_type)), put_areas(out, p), NULL)
const struct sw_result_type sw_progress_type = {SW_FIELDS(PROGRESS)};

void sw_progress_put(const struct sw_result *out, const struct sw_progress *p)
{
    SW_PUT_FIELDS(out, PROGRESS);
}
