/* statistics.c - computes statistics on cases. It summarises the steps of each case, and then adds
 * the case to the result rows that it belongs to, such as those of its month, township or rule. */
#include "office/reports/statistics.h"
#include "base/text/utf8.h"
#include "core/engine/cases/step_texts.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "office/courses/courses.h"
#include "office/reports/reports.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { TOWN_DIGITS = 9, KEYS_MAX = 12, VOTES_MAX = 5 };

#define SAME_VISIT (3600 * SW_SECOND)

/* The latest result of a visit that a cadre reported on a case, and the case's state afterwards. It
 * serves to recognise a report that was sent twice. */
struct last_visit {
    sw_time at; /* time of the case's latest visit; 0 if there was none */
    uint32_t by, state;
    enum sw_step kind;
};

/* An informant's vote on whether a household can cope. A vote cast after a cadre has reported the
 * result of a visit is not independent, and is stored as "unsure". */
struct counted_vote {
    uint32_t by;
    enum sw_step answer;
};

/* The indexes of the result rows in which something counts; any beyond KEYS_MAX are left out. */
struct keys {
    uint32_t at[KEYS_MAX];
    uint8_t n;
};

/* The summary of one case's steps. */
struct case_tally {
    sw_time opened;       /* the time of its first alert */
    uint32_t area, place; /* in counting.words */
    /* time of the first answer that a person gave on the case; 0 if there is none */
    sw_time answered;
    /* the case's deadline when it was first answered, or its latest one until then; 0 if none */
    sw_time due;
    struct keys opening, latest; /* by rule, level or role: those of its first and latest alert */
    uint32_t household;          /* in counting.words; SW_NONE for a case about an area */
    uint32_t month; /* the first of its sw_case_month that is not counted yet, or SW_NONE */
    bool is_open, is_unowned, overdue, passed_up, verified, is_true;
    bool copes; /* before any visit, the case had the outcome "copes" (the family can manage) */
    bool is_routine; /* it has had no alert yet, and is not counted */
    uint8_t n_votes;
    struct counted_vote vote[VOTES_MAX];
    struct last_visit last;
};

/* A figure in which a household has counted, in one month and one row, or SW_NONE for the total. */
struct counted_figure {
    uint32_t household, month, row, stat;
};

struct counting {
    const struct sw_stats_filter *f;
    /* maps the key of each row of the statistics, such as a month or an area code, to its index in
     * `rows` */
    struct sw_intern keys;
    /* maps the names of actors, places and case states to numbers, for cheap comparison */
    struct sw_intern words;
    SW_ROWS(struct sw_stats_row) rows;
    struct sw_courses courses;
    struct sw_intern counted; /* the set of struct counted_figure */
    struct sw_arena labels;
};

const char *sw_grouping_name(enum sw_grouping by)
{
    static const char *const by_names[SW_GROUPINGS] = {
        "all", "month", "level", "rule", "role", "town", "village",
    };

    return by_names[by];
}

/* ---- the rows in which a case counts ------------------------------------------------------ */

/* Returns the index of the row of the statistics with this key, such as a month or an area code. If
 * there is no such row yet, creates it with the display name `label`. */
static uint32_t row_named(struct counting *c, struct sw_str key, struct sw_str label)
{
    uint32_t id = sw_intern_add(&c->keys, key);

    if (id == c->rows.n)
        *SW_ADD(c->rows) = (struct sw_stats_row){.label = sw_arena_str(&c->labels, label)};
    return id;
}

static void add_key(struct counting *c, struct keys *keys, struct sw_str key, struct sw_str label)
{
    uint32_t id = row_named(c, key, label);

    for (uint8_t i = 0; i < keys->n; i++) {
        if (keys->at[i] == id)
            return;
    }
    if (keys->n < KEYS_MAX)
        keys->at[keys->n++] = id;
}

/* Returns the index of the result row in which a case of this time and area counts, creating the
 * row if needed. Returns SW_NONE if the statistics are grouped by rule, level or role. */
static uint32_t row_of(struct counting *c, sw_time at, struct sw_str area, struct sw_str place)
{
    struct sw_civil day = sw_civil_of(sw_zone_day(c->f->zone, at));
    char month[32];

    switch (c->f->by) {
    case SW_GROUP_ALL: return row_named(c, SW_STR(""), SW_STR(""));
    case SW_GROUP_BY_MONTH:
        snprintf(month, sizeof(month), "%04d-%02d", day.year, day.month);
        return row_named(c, sw_str(month), SW_STR(""));
    case SW_GROUP_BY_TOWN: return row_named(c, sw_utf8_prefix(area, TOWN_DIGITS), SW_STR(""));
    case SW_GROUP_BY_VILLAGE: return row_named(c, area, place);
    case SW_GROUP_BY_LEVEL:
    case SW_GROUP_BY_RULE:
    case SW_GROUP_BY_ROLE:
    case SW_GROUPINGS: break;
    }
    return SW_NONE;
}

/* Returns the rows in which something counts that happened in a case at `at`. `by_alert` serves if
 * the statistics are grouped by rule, level or role. */
static struct keys rows_of(struct counting *c, const struct case_tally *t, sw_time at,
                           const struct keys *by_alert)
{
    const uint32_t row =
        row_of(c, at, sw_intern_text(&c->words, t->area), sw_intern_text(&c->words, t->place));

    return row == SW_NONE ? *by_alert : (struct keys){{row}, 1};
}

static bool is_in_period(const struct counting *c, sw_time at)
{
    return at >= c->f->from && at < c->f->until;
}

/* Increments the counter `stat` of a result row, or of the totals if `row` is SW_NONE. */
static void add_one(struct counting *c, uint32_t row, enum sw_stat stat)
{
    if (row != SW_NONE)
        c->rows.at[row].n[stat]++;
    else if (c->f->all != NULL)
        c->f->all[stat]++;
}

/* Counts a visit or a message. */
static void count_step(struct counting *c, const struct case_tally *t,
                       const struct sw_scanned_step *s, enum sw_stat stat)
{
    struct keys rows;

    if (!is_in_period(c, s->row->at))
        return;
    rows = rows_of(c, t, s->row->at, &t->latest);
    for (uint8_t k = 0; k <= rows.n; k++)
        add_one(c, k < rows.n ? rows.at[k] : SW_NONE, stat);
}

/* ---- the figures of the monthly report ---------------------------------------------------- */

/* Counts a figure, unless another case of the same household has done so. */
static void count_figure(struct counting *c, struct counted_figure figure)
{
    const uint32_t known = c->counted.count;

    if (figure.household != SW_NONE &&
        sw_intern_add(&c->counted, (struct sw_str){(const char *)&figure, sizeof(figure)}) < known)
        return;
    add_one(c, figure.row, figure.stat);
    if (figure.stat != SW_STAT_ALERTS)
        add_one(c, figure.row, SW_STAT_VERIFIED);
}

/* Counts a month of a case. As in the report, a case about an area is no household, and so counts
 * only for the rules that it is about. */
static void count_month(struct counting *c, const struct case_tally *t,
                        const struct sw_case_month *m)
{
    static const enum sw_stat stats[] = {[SW_FIGURE_ALERTS] = SW_STAT_ALERTS,
                                         [SW_FIGURE_TRUE] = SW_STAT_TRUE,
                                         [SW_FIGURE_NOT_TRUE] = SW_STAT_NOT_TRUE,
                                         [SW_FIGURE_WRONG_RECORD] = SW_STAT_WRONG_RECORD};
    const sw_time at = sw_zone_midnight(c->f->zone, sw_month_start(m->month));
    struct keys rows;

    if (m->figures == 0 || !is_in_period(c, at) ||
        (t->household == SW_NONE && c->f->by != SW_GROUP_BY_RULE))
        return;
    rows = rows_of(c, t, at, &t->latest);
    for (size_t i = 0; i < SW_COUNTOF(stats); i++) {
        for (uint8_t k = 0; k <= rows.n && (m->figures >> i & 1) != 0; k++)
            count_figure(c, (struct counted_figure){t->household, (uint32_t)m->month,
                                                    k < rows.n ? rows.at[k] : SW_NONE, stats[i]});
    }
}

/* Counts the case's months before `month`, while its latest alert is still theirs. */
static void count_months_before(struct counting *c, struct case_tally *t, int32_t month)
{
    const struct sw_case_month *all = c->courses.months.at;

    for (; t->month != SW_NONE && all[t->month].month < month; t->month = all[t->month].next)
        count_month(c, t, &all[t->month]);
}

/* ---- steps -------------------------------------------------------------------------------- */

/* Checks whether a person repeated their answer within an hour while the case stayed in the same
 * state. That is a message sent twice, not a second visit. */
static bool is_repeated(struct counting *c, struct case_tally *t, const struct sw_scanned_step *s)
{
    const struct last_visit before = t->last;

    t->last = (struct last_visit){.at = s->row->at,
                                  .by = sw_intern_add(&c->words, s->row->actor),
                                  .state = sw_intern_add(&c->words, sw_json_text(s->data, "state")),
                                  .kind = s->kind};
    return before.at > 0 && t->last.at - before.at <= SAME_VISIT && before.by == t->last.by &&
           before.state == t->last.state && before.kind == s->kind;
}

static void take_answer(struct counting *c, struct case_tally *t, const struct sw_scanned_step *s)
{
    if (t->answered == 0)
        t->answered = s->row->at;
    t->passed_up |= s->kind == STEP_PASSED_UP;
    if ((s->response != RESPONSE_ANSWERED || sw_step_alert_denial(s->kind, s->row->text).n > 0) &&
        !is_repeated(c, t, s))
        count_step(c, t, s, SW_STAT_VISITS);
    t->verified |= s->response >= RESPONSE_CONFIRMED;
    if (s->response >= RESPONSE_CONFIRMED)
        t->is_true = s->response == RESPONSE_CONFIRMED;
}

/* Records an informant's vote in the case's summary. Each informant's last vote before the first
 * finding of a visit is the one that counts. */
static void take_vote(struct counting *c, struct case_tally *t, const struct sw_scanned_step *s)
{
    uint32_t by = sw_intern_add(&c->words, s->row->actor);
    uint8_t i = 0;

    while (i < t->n_votes && t->vote[i].by != by)
        i++;
    if (i == VOTES_MAX || (i < t->n_votes && t->verified))
        return;
    t->vote[i] = (struct counted_vote){by, t->verified ? STEP_VOTED_UNSURE : s->kind};
    if (i == t->n_votes)
        t->n_votes++;
}

/* Notes the result rows of an alert, if the statistics are grouped by rule, level or role. */
static void take_alert(struct counting *c, struct case_tally *t, const struct sw_scanned_step *s)
{
    const struct sw_json *data = s->data;
    struct keys *keys = &t->latest;

    count_months_before(c, t, sw_month_of(sw_zone_day(c->f->zone, s->row->at)));
    keys->n = 0;
    if (c->f->by == SW_GROUP_BY_RULE) {
        for (const struct sw_json *v = sw_json_first(data, "causes"); v != NULL; v = v->next)
            add_key(c, keys, sw_json_text(v, "rule"), sw_json_text(v, "label"));
    } else if (c->f->by == SW_GROUP_BY_LEVEL) {
        add_key(c, keys, sw_json_text(data, "level"), sw_json_text(data, "level_label"));
    } else if (c->f->by == SW_GROUP_BY_ROLE) {
        add_key(c, keys, sw_json_text(data, "owner_role"), sw_json_text(data, "owner_role_label"));
    }
    if (t->opening.n == 0)
        t->opening = *keys;
}

static void take_message(struct counting *c, const struct case_tally *t,
                         const struct sw_scanned_step *s)
{
    if (sw_json_text(s->data, "to").n > 0)
        count_step(c, t, s, SW_STAT_TEXTS);
    if (sw_str_is(sw_json_text(s->data, "kind"), "question"))
        count_step(c, t, s, SW_STAT_ASKED);
}

/* Checks whether a step raises the level or adds a cause. A further cause alone alerts nobody once
 * the risk is cleared. */
static bool brings_news(const struct sw_scanned_step *s)
{
    return s->kind == STEP_RAISED || s->kind == STEP_RISEN ||
           (s->kind == STEP_CAUSE && !sw_str_is(sw_json_text(s->data, "outcome"), "cleared"));
}

static void take_step(void *ctx, void *state, const struct sw_scanned_step *s)
{
    struct case_tally *t = state;

    if (t->is_routine && brings_news(s))
        t->opened = s->row->at;
    t->is_routine = s->kind == STEP_ROUTINE || (t->is_routine && !brings_news(s));
    if (t->is_routine)
        return;
    if (s->kind == STEP_MESSAGE) {
        take_message(ctx, t, s);
        return;
    }
    if (s->kind == STEP_RECEIPT) {
        enum sw_delivery_status status = sw_delivery_status_parse(sw_json_text(s->data, "state"));

        if (sw_delivery_statuses[status].is_lost && status != SW_DELIVERY_UNKNOWN)
            count_step(ctx, t, s, SW_STAT_UNDELIVERED);
        return;
    }
    t->overdue |= s->kind == STEP_OVERDUE;
    if (s->kind == STEP_VOTED_NEEDY || s->kind == STEP_VOTED_COPES || s->kind == STEP_VOTED_UNSURE)
        take_vote(ctx, t, s);
    if (t->answered == 0 && sw_json_get(s->data, "due_us") != NULL)
        t->due = sw_json_int(s->data, "due_us");
    if (brings_news(s) && s->data != NULL)
        take_alert(ctx, t, s);
    if (s->response != RESPONSE_NONE)
        take_answer(ctx, t, s);
    if (!t->verified && sw_json_get(s->data, "state") != NULL)
        t->copes = sw_str_is(sw_json_text(s->data, "outcome"), "copes");
}

/* ---- cases -------------------------------------------------------------------------------- */

/* Checks whether the area code `area` begins with `prefix` or is in `codes`, a JSON array that may
 * be empty. A prefix alone does not describe an area: places that were
 * created by name, or that have moved, have codes unrelated to their parent's. */
static bool area_matches(struct sw_str area, struct sw_str prefix, struct sw_str codes)
{
    char quoted[40];

    /* Codes contain no quotes, so a text search in the array is exact. */
    return sw_str_starts(area, prefix) ||
           (snprintf(quoted, sizeof(quoted), "\"%.*s\"", SW_STR_ARG(area)) < (int)sizeof(quoted) &&
            sw_str_has(codes, quoted));
}

static bool take_case(void *ctx, void *state, const struct sw_case_row *r)
{
    struct counting *c = ctx;
    struct case_tally *t = state;

    /* An older case may have alerts and visits in the period. */
    if (r->opened >= c->f->until || !area_matches(r->area, c->f->area, c->f->codes))
        return false;
    t->is_open = !sw_str_is(r->state, "closed");
    t->household = r->household.n == 0 ? SW_NONE : sw_intern_add(&c->words, r->household);
    t->month =
        r->number < c->courses.cases.n ? c->courses.cases.at[r->number].first_month : SW_NONE;
    t->is_unowned = t->is_open && r->owner.n == 0;
    t->opened = r->opened;
    t->area = sw_intern_add(&c->words, r->area);
    t->place = sw_intern_add(&c->words, r->place);
    return true;
}

static void take_missed(void *ctx, const struct sw_task_row *m)
{
    struct counting *c = ctx;
    const struct sw_stats_filter *f = c->f;
    uint32_t row;

    if (!is_in_period(c, m->opened) || !area_matches(m->area, f->area, f->codes))
        return;
    row = row_of(c, m->opened, m->area, SW_STR(""));
    if (row != SW_NONE)
        add_one(c, row, SW_STAT_MISSED);
    add_one(c, SW_NONE, SW_STAT_MISSED);
}

/* Adds to the counters `n` how many of the informants' votes on one case can be compared with the
 * result of a cadre's visit, and how many of those agreed with it. */
static void count_votes(const struct case_tally *t, uint64_t n[SW_STATS])
{
    for (uint8_t i = 0; i < t->n_votes; i++) {
        bool is_compared = t->verified && t->vote[i].answer != STEP_VOTED_UNSURE;
        bool agrees = is_compared && (t->vote[i].answer == STEP_VOTED_NEEDY) == t->is_true;

        n[SW_STAT_COMPARED] += is_compared;
        n[SW_STAT_AGREED] += agrees;
    }
}

static void add_up(void *ctx, void *state, int64_t number)
{
    struct counting *c = ctx;
    struct case_tally *t = state;
    const bool is_timed = t->due > 0 && (t->answered > 0 || t->due <= c->f->now);
    uint64_t n[SW_STATS] = {
        [SW_STAT_OPENED] = 1,
        [SW_STAT_OPEN] = t->is_open,
        [SW_STAT_ANSWERED] = t->answered > 0,
        [SW_STAT_TIMED] = is_timed,
        [SW_STAT_IN_TIME] = is_timed && t->answered > 0 && t->answered <= t->due,
        [SW_STAT_OVERDUE] = t->overdue,
        [SW_STAT_PASSED_UP] = t->passed_up,
        [SW_STAT_UNOWNED] = t->is_unowned,
        [SW_STAT_VOTES] = t->n_votes,
        [SW_STAT_SAMPLED] = t->copes && t->verified,
        [SW_STAT_OVERLOOKED] = t->copes && t->verified && t->is_true,
    };
    struct keys rows;

    (void)number;
    count_months_before(c, t, INT32_MAX);
    if (t->is_routine || !is_in_period(c, t->opened))
        return;
    rows = rows_of(c, t, t->opened, &t->opening);
    count_votes(t, n);
    for (size_t i = 0; i < SW_STATS; i++) {
        for (uint8_t k = 0; k < rows.n; k++)
            c->rows.at[rows.at[k]].n[i] += n[i];
        if (c->f->all != NULL)
            c->f->all[i] += n[i];
    }
}

/* ---- the query ---------------------------------------------------------------------------- */

static int by_key(const void *a, const void *b)
{
    const struct sw_stats_row *x = a;
    const struct sw_stats_row *y = b;

    return sw_str_cmp(x->key, y->key);
}

enum sw_code sw_query_stats(struct sw_query *q, const struct sw_stats_filter *f,
                            void (*row)(void *ctx, const struct sw_stats_row *r), void *ctx,
                            struct sw_err *err)
{
    struct counting c = {.f = f};
    const struct sw_scan scan = {
        &c,         sizeof(struct case_tally), .reads_messages = true, take_case, take_step, add_up,
        take_missed};
    static const uint64_t none[SW_STATS];
    enum sw_code rc;

    sw_intern_init(&c.counted, (struct sw_hash_key){0, 0});
    sw_intern_init(&c.keys, (struct sw_hash_key){0, 0});
    sw_intern_init(&c.words, (struct sw_hash_key){0, 0});
    if (f->all != NULL)
        memset(f->all, 0, SW_STATS * sizeof(*f->all));
    rc = sw_query_courses(q, f->zone, sw_month_of(sw_zone_day(f->zone, f->now)), &c.courses, err);
    if (rc == SW_OK)
        rc = sw_scan_cases(q, &scan, err);
    for (size_t i = 0; i < c.rows.n; i++)
        c.rows.at[i].key = sw_intern_text(&c.keys, (uint32_t)i);
    if (c.rows.n > 0)
        qsort(c.rows.at, c.rows.n, sizeof(*c.rows.at), by_key);
    for (size_t i = 0; rc == SW_OK && i < c.rows.n; i++) {
        if (memcmp(c.rows.at[i].n, none, sizeof(none)) != 0)
            row(ctx, &c.rows.at[i]);
    }
    sw_arena_free(&c.labels);
    sw_courses_free(&c.courses);
    sw_intern_free(&c.counted);
    sw_intern_free(&c.keys);
    sw_intern_free(&c.words);
    free(c.rows.at);
    return rc;
}
