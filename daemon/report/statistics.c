/* figures.c - a fold over the record: what happened to each case, then the cases added up. */
#include <shouwang/base/date.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/utf8.h>
#include <shouwang/engine/delivery_status.h>
#include <shouwang/report/statistics.h>
#include <shouwang/rules/steps.h>
#include <shouwang/store/query.h>
#include <shouwang/store/record.h>
#include <stdlib.h>

enum { TOWN_DIGITS = 9, KEYS_MAX = 12, VOICES_MAX = 5 };

#define SAME_VISIT (3600 * SW_SECOND)

/* The last thing somebody said who was there: who, what and where the case stood then. */
struct last_visit {
    sw_time at; /* 0: nobody was */
    uint32_t by, state;
    enum sw_step kind;
};

/* Somebody who was asked. What they say once somebody was there is no judgement of their own. */
struct voice {
    uint32_t by;
    enum sw_step said;
};

/* What the steps of one case came to. */
struct told {
    sw_time opened, answered, due; /* due: as it was when it was answered, 0: none */
    uint32_t key[KEYS_MAX];        /* rows it counts in; of more causes the rest are left out */
    uint8_t n_keys;
    bool counts, is_open, is_unowned, overdue, passed_up, verified, is_true, is_check;
    bool copes; /* so it had ended when somebody went, or has until now */
    uint8_t n_voices;
    struct voice voice[VOICES_MAX];
    uint32_t visits, texts, undelivered, asked;
    struct last_visit last;
};

struct counting {
    const struct sw_stats_filter *f;
    struct sw_intern keys, words; /* of rows; persons and states */
    struct sw_stats_row *row;     /* by key */
    size_t rows, row_cap;
    struct told *told; /* by number of the case */
    size_t cases, cap;
    struct sw_arena labels, arena; /* as long as all; one step */
};

static const char *const names[SW_STATS] = {
    [SW_STAT_OPENED] = "opened",
    [SW_STAT_OPEN] = "open",
    [SW_STAT_ANSWERED] = "answered",
    [SW_STAT_TIMED] = "timed",
    [SW_STAT_IN_TIME] = "in_time",
    [SW_STAT_OVERDUE] = "overdue",
    [SW_STAT_VISITS] = "visits",
    [SW_STAT_VERIFIED] = "verified",
    [SW_STAT_TRUE] = "true",
    [SW_STAT_NOT_TRUE] = "not_true",
    [SW_STAT_PASSED_UP] = "passed_up",
    [SW_STAT_UNOWNED] = "unowned",
    [SW_STAT_TEXTS] = "texts",
    [SW_STAT_UNDELIVERED] = "undelivered",
    [SW_STAT_MISSED] = "missed",
    [SW_STAT_ASKED] = "asked",
    [SW_STAT_VOTES] = "said",
    [SW_STAT_COMPARED] = "judged",
    [SW_STAT_AGREED] = "agreed",
    [SW_STAT_NEEDY] = "needy",
    [SW_STAT_NEEDY_SEEN] = "needy_seen",
    [SW_STAT_COPING] = "coping",
    [SW_STAT_COPING_SEEN] = "coping_seen",
    [SW_STAT_SAMPLED] = "sampled",
    [SW_STAT_OVERLOOKED] = "overlooked",
};

const char *sw_stat_name(enum sw_stat f)
{
    return names[f];
}

const char *sw_grouping_name(enum sw_grouping by)
{
    static const char *const by_names[SW_GROUPINGS] = {
        "all", "month", "level", "rule", "role", "town", "village",
    };

    return by_names[by];
}

/* ---- in which rows a case counts ----------------------------------------------------------- */

static uint32_t row_named(struct counting *c, struct sw_str key, struct sw_str label)
{
    uint32_t id = sw_intern_add(&c->keys, key);

    if (id == c->rows) {
        c->row = sw_grow(c->row, &c->row_cap, c->rows + 1, sizeof(*c->row));
        c->row[c->rows++] = (struct sw_stats_row){.label = sw_arena_str(&c->labels, label)};
    }
    return id;
}

static void count_in(struct counting *c, struct told *t, struct sw_str key, struct sw_str label)
{
    uint32_t id = row_named(c, key, label);

    for (uint8_t i = 0; i < t->n_keys; i++) {
        if (t->key[i] == id)
            return;
    }
    if (t->n_keys < SW_COUNTOF(t->key))
        t->key[t->n_keys++] = id;
}

/* The row of something that happened then and there; SW_NONE: rows are of rules or levels. */
static uint32_t row_of(struct counting *c, sw_time at, struct sw_str area, struct sw_str place)
{
    struct sw_civil day = sw_civil_of(sw_zone_day(c->f->zone, at));

    switch (c->f->by) {
    case SW_GROUP_ALL: return row_named(c, SW_STR(""), SW_STR(""));
    case SW_GROUP_BY_MONTH:
        return row_named(c, sw_arena_printf(&c->arena, "%04d-%02d", day.year, day.month),
                         SW_STR(""));
    case SW_GROUP_BY_TOWN: return row_named(c, sw_utf8_prefix(area, TOWN_DIGITS), SW_STR(""));
    case SW_GROUP_BY_VILLAGE: return row_named(c, area, place);
    case SW_GROUP_BY_LEVEL:
    case SW_GROUP_BY_RULE:
    case SW_GROUP_BY_ROLE:
    case SW_GROUPINGS: break;
    }
    return SW_NONE;
}

/* A rule's label is that of the first case that named it. */
static void count_by_rule(struct counting *c, struct told *t, const struct sw_json *data)
{
    const struct sw_json *causes = sw_json_get(data, "causes");

    for (const struct sw_json *v = causes == NULL ? NULL : causes->first; v != NULL; v = v->next)
        count_in(c, t, sw_json_text(v, "rule"), sw_json_text(v, "label"));
}

/* ---- steps --------------------------------------------------------------------------------- */

/* Said twice by the same person while the case stood still: the text went out again, not the
 * visitor. */
static bool is_said_again(struct counting *c, struct told *t, const struct sw_step_row *s,
                          const struct sw_json *data, enum sw_step kind)
{
    const struct last_visit before = t->last;

    t->last = (struct last_visit){.at = s->at,
                                  .by = sw_intern_add(&c->words, s->actor),
                                  .state = sw_intern_add(&c->words, sw_json_text(data, "state")),
                                  .kind = kind};
    return before.at > 0 && s->at - before.at <= SAME_VISIT && before.by == t->last.by &&
           before.state == t->last.state && before.kind == kind;
}

static void take_answer(struct counting *c, struct told *t, const struct sw_step_row *s,
                        const struct sw_json *data, enum sw_step step)
{
    enum sw_step_says says = sw_step_kinds[step].says;

    if (t->answered == 0)
        t->answered = s->at;
    t->passed_up |= step == STEP_PASSED_UP;
    if (says == SAYS_ANSWER)
        return;
    t->visits += !is_said_again(c, t, s, data, step);
    t->verified |= says >= SAYS_TRUE;
    if (says >= SAYS_TRUE)
        t->is_true = says == SAYS_TRUE;
}

/* The last word of each counts. */
static void take_voice(struct counting *c, struct told *t, const struct sw_step_row *s,
                       enum sw_step step)
{
    uint32_t by = sw_intern_add(&c->words, s->actor);
    uint8_t i = 0;

    while (i < t->n_voices && t->voice[i].by != by)
        i++;
    if (i == VOICES_MAX || (i < t->n_voices && t->verified))
        return;
    t->voice[i] = (struct voice){.by = by, .said = t->verified ? STEP_SAID_UNSURE : step};
    if (i == t->n_voices)
        t->n_voices++;
}

static bool is_undelivered(enum sw_fate fate)
{
    return sw_fate_kinds[fate].is_lost && fate != SW_FATE_UNKNOWN;
}

/* Where the case stood, as long as nobody has answered; with which causes it opened. */
static void take_data(struct counting *c, struct told *t, const struct sw_step_row *s,
                      const struct sw_json *data)
{
    const struct sw_json *due = sw_json_get(data, "due_us");

    if (t->answered == 0 && due != NULL && !sw_str_int(due->text, &t->due))
        t->due = 0;
    if (!sw_str_is(s->kind, "raised"))
        return;
    if (c->f->by == SW_GROUP_BY_RULE)
        count_by_rule(c, t, data);
    else if (c->f->by == SW_GROUP_BY_LEVEL)
        count_in(c, t, sw_json_text(data, "level"), sw_json_text(data, "level_label"));
    else if (c->f->by == SW_GROUP_BY_ROLE)
        count_in(c, t, sw_json_text(data, "owner_role"), sw_json_text(data, "owner_role_label"));
}

static void take_step(void *ctx, const struct sw_sealed_step *sealed)
{
    struct counting *c = ctx;
    const struct sw_step_row *s = &sealed->step;
    struct told *t = s->number >= 0 && (size_t)s->number < c->cases ? &c->told[s->number] : NULL;
    enum sw_step step = sw_step_called(s->kind);
    struct sw_json *data = NULL;

    if (t == NULL || !t->counts)
        return;
    sw_arena_reset(&c->arena);
    if (s->data.n > 0 && sw_json_parse(&c->arena, s->data, &data, NULL) != SW_OK)
        data = NULL; /* shouwang db verify finds it */
    if (step == STEP_MESSAGE) {
        t->texts += sw_json_text(data, "to").n > 0;
        t->asked += sw_str_is(sw_json_text(data, "kind"), "question");
    } else if (step == STEP_RECEIPT) {
        t->undelivered += is_undelivered(sw_fate_called(sw_json_text(data, "state")));
    } else {
        t->overdue |= step == STEP_OVERDUE;
        t->is_check |= step == STEP_CHECK;
        if (step == STEP_SAID_NEEDY || step == STEP_SAID_COPES || step == STEP_SAID_UNSURE)
            take_voice(c, t, s, step);
        if (data != NULL)
            take_data(c, t, s, data);
        if (step < SW_STEP_KINDS && sw_step_kinds[step].says != SAYS_NOTHING)
            take_answer(c, t, s, data, step);
        if (data != NULL && !t->verified && sw_json_get(data, "state") != NULL)
            t->copes = sw_str_is(sw_json_text(data, "outcome"), "copes");
    }
}

/* ---- cases --------------------------------------------------------------------------------- */

static struct told *told_of(struct counting *c, int64_t number)
{
    static const struct told nothing;
    size_t need = (size_t)number + 1;

    c->told = sw_grow(c->told, &c->cap, need, sizeof(*c->told));
    while (c->cases < need)
        c->told[c->cases++] = nothing;
    return &c->told[number];
}

/* A code has no quotes in it, so that it is in a JSON array of codes only as one of them. */
static bool is_within(const struct sw_stats_filter *f, struct sw_str area)
{
    char quoted[40];
    int n = snprintf(quoted, sizeof(quoted), "\"%.*s\"", SW_STR_ARG(area));

    return sw_str_starts(area, f->area) ||
           (n < (int)sizeof(quoted) && f->codes.n > 0 &&
            memmem(f->codes.p, f->codes.n, quoted, (size_t)n) != NULL);
}

static void take_case(void *ctx, const struct sw_case_row *r)
{
    struct counting *c = ctx;
    const struct sw_stats_filter *f = c->f;
    struct told *t = told_of(c, r->number);
    uint32_t row;

    t->counts = r->opened >= f->from && r->opened < f->until && is_within(f, r->area);
    if (!t->counts)
        return;
    t->opened = r->opened;
    t->is_open = !sw_str_is(r->state, "closed");
    t->is_unowned = t->is_open && r->owner.n == 0;
    sw_arena_reset(&c->arena);
    row = row_of(c, r->opened, r->area, r->place);
    if (row != SW_NONE)
        t->key[t->n_keys++] = row;
}

/* Households found by another way: the engine tells of each in a task that is over at once. */
static void take_missed(void *ctx, const struct sw_task_row *m)
{
    struct counting *c = ctx;
    const struct sw_stats_filter *f = c->f;
    uint32_t row;

    sw_arena_reset(&c->arena);
    if (m->opened < f->from || m->opened >= f->until || !is_within(f, m->area))
        return;
    row = row_of(c, m->opened, m->area, SW_STR(""));
    if (row != SW_NONE)
        c->row[row].n[SW_STAT_MISSED]++;
    if (f->all != NULL)
        f->all[SW_STAT_MISSED]++;
}

/* What people said, held against what the visit found. */
static void count_voices(const struct told *t, uint64_t worth[SW_STATS])
{
    const enum sw_stat found = t->is_true ? SW_STAT_NEEDY : SW_STAT_COPING;
    const enum sw_stat seen = t->is_true ? SW_STAT_NEEDY_SEEN : SW_STAT_COPING_SEEN;

    for (uint8_t i = 0; i < t->n_voices; i++) {
        bool judges = t->verified && t->voice[i].said != STEP_SAID_UNSURE;
        bool agrees = judges && (t->voice[i].said == STEP_SAID_NEEDY) == t->is_true;

        worth[SW_STAT_COMPARED] += judges;
        worth[SW_STAT_AGREED] += agrees;
        worth[found] += judges && t->is_check;
        worth[seen] += agrees && t->is_check;
    }
}

static void add_up(struct counting *c, const struct told *t)
{
    const bool is_timed = t->due > 0 && (t->answered > 0 || t->due <= c->f->now);
    uint64_t worth[SW_STATS] = {
        [SW_STAT_OPENED] = 1,
        [SW_STAT_OPEN] = t->is_open,
        [SW_STAT_ANSWERED] = t->answered > 0,
        [SW_STAT_TIMED] = is_timed,
        [SW_STAT_IN_TIME] = is_timed && t->answered > 0 && t->answered <= t->due,
        [SW_STAT_OVERDUE] = t->overdue,
        [SW_STAT_VISITS] = t->visits,
        [SW_STAT_VERIFIED] = t->verified,
        [SW_STAT_TRUE] = t->verified && t->is_true,
        [SW_STAT_NOT_TRUE] = t->verified && !t->is_true,
        [SW_STAT_PASSED_UP] = t->passed_up,
        [SW_STAT_UNOWNED] = t->is_unowned,
        [SW_STAT_TEXTS] = t->texts,
        [SW_STAT_UNDELIVERED] = t->undelivered,
        [SW_STAT_ASKED] = t->asked,
        [SW_STAT_VOTES] = t->n_voices,
        [SW_STAT_SAMPLED] = t->copes && t->verified,
        [SW_STAT_OVERLOOKED] = t->copes && t->verified && t->is_true,
    };

    count_voices(t, worth);
    for (size_t i = 0; i < SW_STATS; i++) {
        for (uint8_t k = 0; k < t->n_keys; k++)
            c->row[t->key[k]].n[i] += worth[i];
        if (c->f->all != NULL && t->counts)
            c->f->all[i] += worth[i];
    }
}

/* ---- the whole ----------------------------------------------------------------------------- */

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
    enum sw_code rc = sw_query_begin(q, err); /* cases and steps of one moment */

    sw_intern_init(&c.keys, (struct sw_hash_key){0, 0});
    sw_intern_init(&c.words, (struct sw_hash_key){0, 0});
    if (f->all != NULL)
        memset(f->all, 0, SW_STATS * sizeof(*f->all));
    if (rc == SW_OK)
        rc = sw_query_all_cases(q, take_case, &c, err);
    if (rc == SW_OK)
        rc = sw_query_record(q, 0, take_step, &c, err);
    if (rc == SW_OK)
        rc = sw_query_all_missed(q, take_missed, &c, err);
    sw_query_end(q);
    for (size_t i = 0; i < c.cases; i++)
        add_up(&c, &c.told[i]);
    for (size_t i = 0; i < c.rows; i++)
        c.row[i].key = sw_intern_text(&c.keys, (uint32_t)i);
    if (c.rows > 0)
        qsort(c.row, c.rows, sizeof(*c.row), by_key);
    for (size_t i = 0; rc == SW_OK && i < c.rows; i++)
        row(ctx, &c.row[i]);
    sw_arena_free(&c.arena);
    sw_arena_free(&c.labels);
    sw_intern_free(&c.keys);
    sw_intern_free(&c.words);
    free(c.row);
    free(c.told);
    return rc;
}
