/* methods.c - chooses visits without the daemon; see methods.h. */
#include "methods.h"
#include <shouwang/base/json.h>
#include <stdlib.h>

enum {
    DELAY = 3,        /* days from an application or a monthly list to the visit */
    REST = 180,       /* days before the lot or the ranking can choose a household again */
    ROUND = 30,       /* days that it takes to see all households */
    LINE_POOR = 5000, /* yuan of medical costs in a calendar year, as rules/health.yaml suggests */
    LINE_OTHER = 20000,
};

/* What the offices know about a household. */
struct record {
    double income;       /* negative if it is unknown */
    double paid[2];      /* medical costs less refunds, in each of the two calendar years */
    bool has_crossed[2]; /* it was listed for that year's costs */
    uint32_t signals;    /* reports since the last list that put it on the next one */
    sw_day visited;
};

struct run {
    const struct county *county;
    struct record *records; /* by household */
    struct sw_arena arena;
    SW_ROWS(const struct sw_json *) events; /* by id; NULL if it was not reported */
    struct gen_dice dice;
    sw_day today;
    uint32_t made; /* visits since GEN_FIRST, and later since GEN_YEAR */
    void (*visit)(void *ctx, const struct home *h, sw_day day);
    void *ctx;
};

static void send_visitor(struct run *r, uint32_t household, int days)
{
    r->records[household].visited = r->today + days;
    r->made++;
    r->visit(r->ctx, &r->county->homes.at[household], r->today + days);
}

/* ---- events ------------------------------------------------------------------------------- */

/* Returns the number with which a member's text begins, or 0 if there is no such member. */
static double number(const struct sw_json *object, const char *key)
{
    const struct sw_str text = sw_json_word(object, key);

    return text.n == 0 ? 0 : strtod(text.p, NULL);
}

/* Returns the household that an event is about, or NULL. A person's id begins with the
 * household's. */
static const struct home *home_of(const struct county *c, const struct sw_json *event)
{
    struct sw_str id = sw_json_text(event, "subject");

    if (!sw_str_drop_front(&id, "household/") && !sw_str_drop_front(&id, "person/"))
        return NULL;
    return county_home(c, sw_str_sub(id, 0, c->homes.at[0].id.n));
}

/* Checks for an unsafe house, a dropout, a severe disability or a grave illness. */
static bool is_signal(struct sw_str type, const struct sw_json *data)
{
    const struct sw_str grade = sw_json_word(data, "grade"), damage = sw_json_text(data, "damage");

    if (sw_str_is(type, "house.inspect"))
        return sw_str_is(grade, "C") || sw_str_is(grade, "D");
    if (sw_str_is(type, "house.lost"))
        return sw_str_is(damage, "severe") || sw_str_is(damage, "collapsed");
    if (sw_str_is(type, "disability.granted"))
        return sw_str_is(grade, "1") || sw_str_is(grade, "2");
    return sw_str_is(type, "edu.dropout") || sw_str_is(type, "health.severe");
}

/* Enters an event in its household's record. A `sign` of -1 takes a cost or a signal back. */
static void enter(struct run *r, const struct sw_json *event, int sign)
{
    const struct home *h = event == NULL ? NULL : home_of(r->county, event);
    const struct sw_json *data;
    struct sw_str type;
    struct record *x;
    double *paid;

    if (h == NULL)
        return;
    type = sw_json_text(event, "type");
    data = sw_json_get(event, "data");
    x = &r->records[h - r->county->homes.at];
    paid = &x->paid[number(event, "time") > sw_civil_of(GEN_FIRST).year];
    if (sw_str_is(type, "medical.bill"))
        *paid += sign * number(data, "self_paid");
    else if (sw_str_is(type, "medical.refund"))
        *paid -= sign * number(data, "amount");
    else if (sign < 0)
        x->signals -= x->signals > 0 && is_signal(type, data);
    else if (sw_str_is(type, "income.year"))
        x->income = number(data, "amount");
    else if (sw_json_get(data, "income_12m") != NULL)
        x->income = number(data, "income_12m");
    else if (sw_str_is(type, "self.report"))
        send_visitor(r, (uint32_t)(x - r->records), DELAY);
    else
        x->signals += is_signal(type, data);
}

static void read_event(struct run *r, struct sw_str text)
{
    struct sw_json *event = NULL;
    struct sw_err err;
    const enum sw_code parsed = sw_json_parse(&r->arena, text, &event, &err);
    size_t id, reversed;

    SW_ASSERT(parsed == SW_OK);
    id = (size_t)number(event, "id");
    reversed = (size_t)number(event, "reverses");
    while (r->events.n <= id)
        *SW_ADD(r->events) = NULL;
    r->events.at[id] = event;
    if (reversed == 0)
        enter(r, event, 1);
    else
        enter(r, r->events.at[reversed], -1);
}

/* ---- choosing ----------------------------------------------------------------------------- */

/* Visits the household that comes first by lot or by income. Returns false if none is left. */
static bool visit_first(struct run *r, enum method m)
{
    uint32_t first = UINT32_MAX;
    double least = 0;

    for (uint32_t i = 0; i < r->county->homes.n; i++) {
        const struct record *x = &r->records[i];
        const double key =
            m == METHOD_RANDOM ? gen_random(&r->dice) : x->income / r->county->homes.at[i].heads;

        if (key >= 0 && r->today - x->visited >= REST && (first == UINT32_MAX || key < least)) {
            first = i;
            least = key;
        }
    }
    if (first != UINT32_MAX)
        send_visitor(r, first, 0);
    return first != UINT32_MAX;
}

/* Makes as many visits as keep the pace of `visits` a year. */
static void keep_pace(struct run *r, enum method m, uint32_t visits)
{
    const double days = r->today + 1 - (r->today < GEN_YEAR ? GEN_FIRST : GEN_YEAR);

    while (r->made < visits * days / (GEN_END - GEN_YEAR)) {
        if (!visit_first(r, m))
            return;
    }
}

static void visit_listed(struct run *r)
{
    for (uint32_t i = 0; i < r->county->homes.n; i++) {
        const double line = r->county->homes.at[i].is_poor ? LINE_POOR : LINE_OTHER;
        struct record *x = &r->records[i];

        for (size_t year = 0; year < SW_COUNTOF(x->paid); year++) {
            if (x->paid[year] >= line && !x->has_crossed[year]) {
                x->has_crossed[year] = true;
                x->signals++;
            }
        }
        if (x->signals > 0)
            send_visitor(r, i, DELAY);
        x->signals = 0;
    }
}

static void visit_all(struct run *r)
{
    for (uint32_t i = 0; i < r->county->homes.n; i++)
        send_visitor(r, i, (int)(i % ROUND));
}

void method_run(const struct county *c, enum method m, uint32_t visits, uint64_t seed,
                void (*visit)(void *ctx, const struct home *h, sw_day day), void *ctx)
{
    struct run r = {
        .county = c, .dice = gen_dice(seed, UINT32_MAX - 1), .visit = visit, .ctx = ctx};
    struct sw_str left = c->events, event;

    r.records = sw_calloc(c->homes.n, sizeof(*r.records));
    for (uint32_t i = 0; i < c->homes.n; i++)
        r.records[i].income = c->homes.at[i].income;
    for (r.today = GEN_FIRST; r.today < GEN_END; r.today++) {
        const struct sw_civil date = sw_civil_of(r.today);

        if (r.today == GEN_YEAR)
            r.made = 0;
        while (event_next(&left, r.today, &event))
            read_event(&r, event);
        if (m == METHOD_RANDOM || m == METHOD_LOWEST_INCOME)
            keep_pace(&r, m, visits);
        else if (m == METHOD_FIXED_LINES && date.day == 1)
            visit_listed(&r);
        else if (m == METHOD_EVERYBODY && date.day == 1 && (date.month == 4 || date.month == 10))
            visit_all(&r);
    }
    free(r.records);
    free(r.events.at);
    sw_arena_free(&r.arena);
}
