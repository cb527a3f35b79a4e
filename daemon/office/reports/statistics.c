/* statistics.c - computes statistics on cases. It summarises the steps of each case, and then adds
 * the case to the result rows that it belongs to, such as those of its month, township or rule. */
#include "office/reports/statistics.h"
#include "base/text/utf8.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "office/reports/reports_internal.h"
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

/* The summary of one case's steps. */
struct case_tally {
    sw_time opened;       /* the time of its first alert */
    uint32_t area, place; /* in counting.words */
    /* time of the first answer that a person gave on the case; 0 if there is none */
    sw_time answered;
    /* the case's deadline when it was first answered, or its latest one until then; 0 if none */
    sw_time due;
    /* indexes of the result rows in which the case counts; any beyond KEYS_MAX are left out */
    uint32_t key[KEYS_MAX];
    uint8_t n_keys;
    bool is_open, is_unowned, overdue, passed_up, verified, is_true, is_wrong_record;
    bool copes; /* before any visit, the case had the outcome "copes" (the family can manage) */
    bool is_routine; /* it has had no alert yet, and is not counted */
    uint8_t n_votes;
    struct counted_vote vote[VOTES_MAX];
    uint32_t visits, texts, undelivered, asked;
    struct last_visit last;
};

struct counting {
    const struct sw_stats_filter *f;
    /* maps the key of each row of the statistics, such as a month or an area code, to its index in
     * `rows` */
    struct sw_intern keys;
    /* maps the names of actors, places and case states to numbers, for cheap comparison */
    struct sw_intern words;
    SW_ROWS(struct sw_stats_row) rows;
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

static void count_in(struct counting *c, struct case_tally *t, struct sw_str key,
                     struct sw_str label)
{
    uint32_t id = row_named(c, key, label);

    for (uint8_t i = 0; i < t->n_keys; i++) {
        if (t->key[i] == id)
            return;
    }
    if (t->n_keys < SW_COUNTOF(t->key))
        t->key[t->n_keys++] = id;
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
    if (s->response == RESPONSE_ANSWERED)
        return;
    t->visits += !is_repeated(c, t, s);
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

/* Assigns the case to its result rows if the statistics are grouped by rule, level or role. These
 * are read from `data`, the data of the step that opened the case. */
static void take_opening(struct counting *c, struct case_tally *t, const struct sw_json *data)
{
    if (c->f->by == SW_GROUP_BY_RULE) {
        for (const struct sw_json *v = sw_json_first(data, "causes"); v != NULL; v = v->next)
            count_in(c, t, sw_json_text(v, "rule"), sw_json_text(v, "label"));
    } else if (c->f->by == SW_GROUP_BY_LEVEL) {
        count_in(c, t, sw_json_text(data, "level"), sw_json_text(data, "level_label"));
    } else if (c->f->by == SW_GROUP_BY_ROLE) {
        count_in(c, t, sw_json_text(data, "owner_role"), sw_json_text(data, "owner_role_label"));
    }
}

static bool is_counted(const struct counting *c, const struct case_tally *t)
{
    return !t->is_routine && t->opened >= c->f->from && t->opened < c->f->until;
}

static void take_step(void *ctx, void *state, const struct sw_scanned_step *s)
{
    struct case_tally *t = state;
    const bool ends_routine =
        t->is_routine && sw_step_ends_routine(s->kind, sw_json_text(s->data, "outcome"));

    if (ends_routine)
        t->opened = s->row->at;
    t->is_routine = s->kind == STEP_ROUTINE || (t->is_routine && !ends_routine);
    if (!is_counted(ctx, t))
        return;
    if (s->kind == STEP_MESSAGE) {
        t->texts += sw_json_text(s->data, "to").n > 0;
        t->asked += sw_str_is(sw_json_text(s->data, "kind"), "question");
        return;
    }
    if (s->kind == STEP_RECEIPT) {
        enum sw_delivery_status status = sw_delivery_status_parse(sw_json_text(s->data, "state"));

        t->undelivered += sw_delivery_statuses[status].is_lost && status != SW_DELIVERY_UNKNOWN;
        return;
    }
    t->overdue |= s->kind == STEP_OVERDUE;
    if (s->kind == STEP_VOTED_NEEDY || s->kind == STEP_VOTED_COPES || s->kind == STEP_VOTED_UNSURE)
        take_vote(ctx, t, s);
    if (t->answered == 0 && sw_json_get(s->data, "due_us") != NULL)
        t->due = sw_json_int(s->data, "due_us");
    if ((s->kind == STEP_RAISED || ends_routine) && s->data != NULL)
        take_opening(ctx, t, s->data);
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

    /* An older case may have begun as routine, and have its first alert in the period. */
    if (r->opened >= c->f->until || !area_matches(r->area, c->f->area, c->f->codes))
        return false;
    t->is_open = !sw_str_is(r->state, "closed");
    t->is_wrong_record = !t->is_open && sw_str_is(r->outcome, "wrong_record");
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

    if (m->opened < f->from || m->opened >= f->until || !area_matches(m->area, f->area, f->codes))
        return;
    row = row_of(c, m->opened, m->area, SW_STR(""));
    if (row != SW_NONE)
        c->rows.at[row].n[SW_STAT_MISSED]++;
    if (f->all != NULL)
        f->all[SW_STAT_MISSED]++;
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
        [SW_STAT_VISITS] = t->visits,
        [SW_STAT_VERIFIED] = t->verified,
        [SW_STAT_TRUE] = t->verified && t->is_true,
        [SW_STAT_NOT_TRUE] = t->verified && !t->is_true && !t->is_wrong_record,
        [SW_STAT_WRONG_RECORD] = t->verified && t->is_wrong_record,
        [SW_STAT_PASSED_UP] = t->passed_up,
        [SW_STAT_UNOWNED] = t->is_unowned,
        [SW_STAT_TEXTS] = t->texts,
        [SW_STAT_UNDELIVERED] = t->undelivered,
        [SW_STAT_ASKED] = t->asked,
        [SW_STAT_VOTES] = t->n_votes,
        [SW_STAT_SAMPLED] = t->copes && t->verified,
        [SW_STAT_OVERLOOKED] = t->copes && t->verified && t->is_true,
    };
    uint32_t row;

    (void)number;
    if (!is_counted(c, t))
        return;
    row = row_of(c, t->opened, sw_intern_text(&c->words, t->area),
                 sw_intern_text(&c->words, t->place));
    if (row != SW_NONE)
        t->key[t->n_keys++] = row;
    count_votes(t, n);
    for (size_t i = 0; i < SW_STATS; i++) {
        for (uint8_t k = 0; k < t->n_keys; k++)
            c->rows.at[t->key[k]].n[i] += n[i];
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
    enum sw_code rc;

    sw_intern_init(&c.keys, (struct sw_hash_key){0, 0});
    sw_intern_init(&c.words, (struct sw_hash_key){0, 0});
    if (f->all != NULL)
        memset(f->all, 0, SW_STATS * sizeof(*f->all));
    rc = sw_scan_cases(q, &scan, err);
    for (size_t i = 0; i < c.rows.n; i++)
        c.rows.at[i].key = sw_intern_text(&c.keys, (uint32_t)i);
    if (c.rows.n > 0)
        qsort(c.rows.at, c.rows.n, sizeof(*c.rows.at), by_key);
    for (size_t i = 0; rc == SW_OK && i < c.rows.n; i++) {
        if (c.rows.at[i].n[SW_STAT_OPENED] + c.rows.at[i].n[SW_STAT_MISSED] > 0)
            row(ctx, &c.rows.at[i]);
    }
    sw_arena_free(&c.labels);
    sw_intern_free(&c.keys);
    sw_intern_free(&c.words);
    free(c.rows.at);
    return rc;
}
