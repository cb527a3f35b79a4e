/* Checks that the order of arrival does not matter. Random counties are fed to the real engine
 * twice: in order, and shuffled (late, repeated, retracted before or after, corrected, batched,
 * with days passing in between). On the last day:
 *
 *   - each rule's condition and score, both freshly evaluated and as maintained incrementally,
 *     equal a naive oracle's result for the surviving events (lang_oracle.h);
 *   - every history has the same bytes in both orders;
 *   - saving and loading the state along the way has changed nothing.
 *
 * In most counties one stream has replacing rows. Its rows carry the time they were stated, and
 * some belong to lists that are closed before or after their rows arrive, complete or not. A row
 * that is silent about a field keeps the value of the newest row that has one.
 *
 * Rules are random expressions over all stream functions. Features that depend on arrival dates by
 * design are left out: `for`, `keep`, `clear`, a level's `hold`, and a hit's start date. Facts with
 * the same timestamp keep their arrival order, so each gets a distinct timestamp. */
#include "../lib/tap.h"
#include "core/engine/state/frame/frame_internal.h"

static bool forgets_drops;

/* This test's private copy of read.c can be made to ignore the days on which events leave a
 * window. */
#define SW_DROPS_OUT_ON(day) (forgets_drops ? 0 : (day))
#include "core/lang/run/read.c"

/* the oracle's world generator is not used here */
#pragma GCC diagnostic ignored "-Wunused-function"
#include "core/engine/cases/cases.h"
#include "lang_oracle.h"
#include "ruleset_help.h"
#include "snapshot_help.h"

enum {
    COUNTIES = 170 / TAP_SLOW,
    FAULTY = 60, /* number of counties with an injected fault */
    HOUSEHOLDS = 7,
    RULES = 8, /* plus the rule "other", which they refer to */
    STORIES_MAX = 200,
    AGO = 150,  /* how many days before the first day an event may be dated */
    SPAN = 220, /* days during which events happen and arrive */
    LISTS = 6,  /* lists that a department draws up */
    CLOSED = 8, /* maximum number of closed lists */
    STILL = 90  /* maximum number of further days without any input */
};

/* One input: an event, a retraction or a fact. */
struct input {
    int household; /* -1: the event concerns the village */
    int stream;    /* -1: a fact; -2: closes a list of the replacing stream */
    sw_day day;
    struct val field[FIELDS];
    bool has_data;
    int reverses; /* index of the retracted event, or -1 */
    int fact;
    struct val value;
    sw_time stated; /* recordedtime, or 0 if absent */
    int rows;       /* row count of a closed list */
};

/* The arrival of an input. */
struct arrival {
    sw_day day;
    uint64_t place; /* position within the day */
    int what;
};

struct rule {
    const struct expr *when, *score;
    struct sw_buf text; /* both expressions, for failure messages */
};

struct county {
    struct world makes;              /* only used to generate expressions; has no events */
    struct world shared;             /* data common to all households' worlds */
    struct world world[HOUSEHOLDS];  /* the surviving events, for the oracle */
    struct input input[STORIES_MAX]; /* each has a distinct minute */
    struct arrival arrival[STORIES_MAX * 2];
    struct rule rule[RULES + 1]; /* [0]: other */
    struct sw_ruleset *rules;
    sw_day first, end, last; /* inputs arrive up to `end` */
    bool over_village;       /* the third stream concerns the village */
    int replacing;           /* the replacing stream, or -1 */
    const char *within;      /* its `replaces:` */
    bool by_kind;            /* … and `key:` */
    int n_inputs, n_arrivals;
};

/* Injected faults that the test must detect. */
enum fault { NO_FAULT, LOSES_EARLY_REVERSALS, LOSES_STATED };

struct run {
    struct sw_engine *e;
    struct sw_effects fx;
    const struct county *c;
    int64_t seq;
    sw_time now;
    int refused, repeats;
    size_t slept; /* arrivals on days when some rule was pruned */
    enum fault loses;
};

/* ---- rules -------------------------------------------------------------------------------- */

static void put_rule(struct county *c, struct tap_random *r, int number, struct sw_buf *out)
{
    struct rule *rule = &c->rule[number];
    struct sw_buf when = {0};
    struct sw_buf score = {0};

    do { /* the rule "other" must not refer to itself */
        sw_buf_clear(&when);
        rule->when = random_expr(&c->makes, r, VAL_BOOL, &when);
    } while (number == 0 && strstr(when.p, "fired(") != NULL);
    do {
        sw_buf_clear(&score);
        rule->score = random_expr(&c->makes, r, one_in(r, 2) ? VAL_INT : VAL_MONEY, &score);
    } while (number == 0 && strstr(score.p, "fired(") != NULL);
    sw_buf_printf(&rule->text, "when: %s; score: %s", when.p, score.p);
    if (number == 0)
        sw_buf_cstr(out, "  - rule: other\n");
    else
        sw_buf_printf(out, "  - rule: r%d\n", number);
    sw_buf_printf(out,
                  "    label: x\n    category: all\n    when: '%s'\n"
                  "    score: '%s'\n    message: x\n",
                  when.p, score.p);
    sw_buf_free(&when);
    sw_buf_free(&score);
}

static void put_stream(const struct county *c, int stream, struct sw_buf *out)
{
    sw_buf_printf(out, "  %s: {label: x, feed: %s,%s%s", stream_names[stream],
                  stream == c->replacing ? "lists" : "others",
                  stream == c->replacing ? " replaces: " : "",
                  stream == c->replacing ? c->within : "");
    sw_buf_cstr(out, stream != c->replacing ? "" : c->by_kind ? ", key: [kind]," : ",");
    sw_buf_printf(out,
                  "%s%s fields: {person: {type: person, optional: true}, "
                  "kind: {type: enum(colour), optional: true}, amount: {type: money, optional: "
                  "true}, n: {type: int, optional: true}}}\n",
                  stream == 2 ? " coverage: partial," : "",
                  stream == 2 && c->over_village ? " scope: area," : "");
}

static void put_number(struct sw_buf *out, enum sw_kind kind, int64_t i)
{
    if (kind == SW_KMONEY)
        sw_buf_printf(out, "%s%lld.%02lld", i < 0 ? "-" : "", (long long)(llabs(i) / 100),
                      (long long)(llabs(i) % 100));
    else
        sw_buf_printf(out, "%lld", (long long)i);
}

static void put_param(const struct county *c, int number, struct sw_buf *out)
{
    static const char *const units[] = {" unit: 元,", " unit: 天,", ""};
    const struct dated *d = &c->shared.p[number];
    char date[SW_DATE_SIZE];

    sw_buf_printf(out,
                  "  %s: {label: x,%s min: -1000, max: 100000, values: [{from: "
                  "2000-01-01, value: ",
                  p_names[number] + 2, units[number]);
    put_number(out, p_kinds[number], d->before.i);
    if (d->after.i != d->before.i) {
        sw_buf_printf(out, "}, {from: %s, value: ", sw_date_format(d->from, date));
        put_number(out, p_kinds[number], d->after.i);
    }
    sw_buf_cstr(out, "}]}\n");
}

static void make_rules(struct county *c, struct tap_random *r)
{
    struct sw_buf schema = {0};
    struct sw_buf params = {0};
    struct sw_buf rules = {0};
    struct sw_diag diag = {0};

    sw_buf_cstr(&schema, "schema: 1\ntimezone: Asia/Shanghai\n"
                         "enums: {colour: {red: 红, green: 绿, blue: 蓝}}\n"
                         "household:\n  money: {type: money, optional: true, label: x}\n"
                         "  n: {type: int, optional: true, label: x}\n"
                         "  flag: {type: bool, optional: true, label: x}\n"
                         "  since: {type: date, optional: true, label: x}\n"
                         "  zero: {type: int, optional: true, label: x}\n"
                         "events:\n");
    for (int i = 0; i < STREAMS; i++)
        put_stream(c, i, &schema);
    sw_buf_cstr(&params, "params:\n");
    for (int i = 0; i < PARAMS; i++)
        put_param(c, i, &params);
    sw_buf_cstr(&rules, "categories: {all: {label: x}}\n"
                        "levels: {yellow: {label: x}}\nrules:\n");
    for (int i = 0; i <= RULES; i++)
        put_rule(c, r, i, &rules);

    const struct rule_file files[] = {{"schema.yaml", sw_buf_view(&schema)},
                                      {"numbers.yaml", sw_buf_view(&params)},
                                      {"rules.yaml", sw_buf_view(&rules)}};

    c->rules = build_rules(files, SW_COUNTOF(files), &diag);
    if (c->rules == NULL) {
        sw_diag_print(&diag, stdout);
        note("%s", rules.p);
        exit(1);
    }
    sw_diag_free(&diag);
    sw_buf_free(&schema);
    sw_buf_free(&params);
    sw_buf_free(&rules);
}

/* ---- generating inputs -------------------------------------------------------------------- */

/* Noon of the day on which the department draws up one of its lists. */
static sw_time list_time(const struct county *c, uint32_t list)
{
    return sw_zone_midnight(c->rules->schema->zone, c->first + (sw_day)list * SPAN / LISTS) +
           43200 * SW_SECOND;
}

static void make_event(struct county *c, struct tap_random *r, struct input *t)
{
    t->stream = (int)tap_below(r, STREAMS);
    if (one_in(r, 4))
        t->stream = c->replacing < 0 ? t->stream : c->replacing;
    if (t->stream == c->replacing && !one_in(r, 4))
        t->stated = list_time(c, tap_below(r, LISTS)) + (one_in(r, 4) ? 7 * SW_SECOND : 0);
    if (t->stream == 2 && c->over_village)
        t->household = -1;
    t->has_data = true;
    for (int k = 0; k < FIELDS; k++)
        t->field[k] = random_field(r, k);
    if (t->stream == c->replacing && !one_in(r, 3)) /* mostly reuse a few keys */
        t->field[F_PERSON] = t->field[F_KIND] = val(VAL_INT, 0);
    if (t->stream == c->replacing && one_in(r, 3)) /* often silent */
        t->field[F_AMOUNT] = t->field[F_N] = val(VAL_UNKNOWN, 0);
    if (t->household < 0)
        t->field[F_PERSON] = val(VAL_UNKNOWN, 0);
}

/* Makes `t` retract an earlier event of the same household, if there is one. */
static void make_reversal(struct county *c, struct tap_random *r, struct input *t)
{
    int other = (int)tap_below(r, (uint32_t)c->n_inputs + 1);

    if (other == c->n_inputs || c->input[other].stream < 0)
        return;
    t->reverses = other;
    t->household = c->input[other].household;
    t->stream = c->input[other].stream;
    if (t->household < 0)
        t->field[F_PERSON] = val(VAL_UNKNOWN, 0);
    t->has_data = one_in(r, 2);
}

static void make_fact(struct tap_random *r, const struct county *c, struct input *t)
{
    t->stream = -1;
    t->fact = (int)tap_below(r, HH);
    switch (t->fact) {
    case HH_MONEY: t->value = val(VAL_MONEY, between(r, 0, 100) * 1000); break;
    case HH_INT: t->value = val(VAL_INT, between(r, 0, 6)); break;
    case HH_BOOL: t->value = val(VAL_BOOL, between(r, 0, 1)); break;
    case HH_SINCE: t->value = val(VAL_INT, c->last - between(r, 0, 200)); break;
    /* never 0: an error would preserve the previous result */
    default: t->value = val(VAL_INT, between(r, 1, 2)); break;
    }
}

static sw_day began(const struct county *c, sw_day day);
static sw_time stated_of(const struct county *c, const struct input *t);

static bool is_row_of(const struct county *c, const struct input *row, const struct input *list)
{
    return row->stream == c->replacing && row->has_data &&
           stated_of(c, row) == stated_of(c, list) && began(c, row->day) == began(c, list->day);
}

/* Closes the list of a random row, usually with the correct row count. */
static void make_list(struct county *c, struct tap_random *r)
{
    struct input *t = &c->input[c->n_inputs];
    const struct input *row = &c->input[tap_below(r, (uint32_t)c->n_inputs)];

    if (row->stream != c->replacing || row->stated == 0)
        return;
    *t = (struct input){
        .household = -1, .stream = -2, .reverses = -1, .day = row->day, .stated = row->stated};
    for (int i = 0; i < c->n_inputs; i++)
        t->rows += is_row_of(c, &c->input[i], t);
    t->rows = one_in(r, 4) ? (int)tap_below(r, (uint32_t)t->rows + 2) : t->rows;
    c->n_inputs++;
}

static void make_input(struct county *c, struct tap_random *r)
{
    int n = 40 + (int)tap_below(r, 100);

    for (c->n_inputs = 0; c->n_inputs < n; c->n_inputs++) {
        struct input *t = &c->input[c->n_inputs];

        *t = (struct input){.household = (int)tap_below(r, HOUSEHOLDS), .reverses = -1};
        t->day = c->first + (sw_day)between(r, one_in(r, 4) ? -AGO : 0, SPAN);
        if (one_in(r, 5)) {
            make_fact(r, c, t);
            continue;
        }
        make_event(c, r, t);
        if (one_in(r, 4))
            make_reversal(c, r, t);
    }
    for (int i = one_in(r, 2) ? CLOSED * 3 : 0;
         i < CLOSED * 3 && c->replacing >= 0 && c->n_inputs < n + CLOSED; i++)
        make_list(c, r);
}

/* ---- surviving events --------------------------------------------------------------------- */

static bool is_dead(const struct county *c, int i)
{
    bool dead = !c->input[i].has_data;

    for (int k = 0; k < c->n_inputs; k++)
        dead |= c->input[k].reverses == i;
    return dead;
}

/* First day of the period in which rows replace one another. */
static sw_day began(const struct county *c, sw_day day)
{
    struct sw_civil date = sw_civil_of(day);

    switch (c->within[0]) {
    case 'y': return sw_day_of(date.year, 1, 1);
    case 'm': return sw_day_of(date.year, date.month, 1);
    case 'd': return day;
    case 's': return sw_day_of(date.month < 3 ? date.year - 1 : date.year, 3, 1);
    default: return 0;
    }
}

static sw_time time_of(const struct county *c, const struct input *t)
{
    return sw_zone_midnight(c->rules->schema->zone, t->day) + (t - c->input) * 60 * SW_SECOND;
}

static sw_time stated_of(const struct county *c, const struct input *t)
{
    return t->stated != 0 ? t->stated : time_of(c, t);
}

static bool same_val(struct val a, struct val b)
{
    return a.kind == b.kind && (a.kind == VAL_UNKNOWN || a.i == b.i);
}

static bool same_thing(const struct county *c, const struct input *a, const struct input *b)
{
    return a->stream == b->stream && a->has_data && b->has_data && a->household == b->household &&
           began(c, a->day) == began(c, b->day) &&
           same_val(a->field[F_PERSON], b->field[F_PERSON]) &&
           (!c->by_kind || same_val(a->field[F_KIND], b->field[F_KIND]));
}

/* Returns the time of the newest complete list for the row's period, or 0 if there is none. */
static sw_time listed_since(const struct county *c, const struct input *row)
{
    sw_time newest = 0;

    for (int i = 0; i < c->n_inputs; i++) {
        const struct input *list = &c->input[i];
        int rows = 0;

        if (list->stream != -2 || began(c, list->day) != began(c, row->day))
            continue;
        for (int k = 0; k < c->n_inputs; k++)
            rows += is_row_of(c, &c->input[k], list);
        if (rows >= list->rows && list->stated > newest)
            newest = list->stated;
    }
    return newest;
}

static bool is_newer(const struct county *c, const struct input *a, const struct input *b)
{
    sw_time x = stated_of(c, a);
    sw_time y = stated_of(c, b);

    return x != y ? x > y : time_of(c, a) > time_of(c, b);
}

/* Checks that a row is current: no newer row has its key, and no newer list omits it. */
static bool stands(const struct county *c, int i)
{
    const struct input *t = &c->input[i];
    bool listed = false;

    if (t->stream != c->replacing)
        return true;
    for (int k = 0; k < c->n_inputs; k++) {
        const struct input *o = &c->input[k];

        if (!same_thing(c, t, o))
            continue;
        listed |= stated_of(c, o) >= listed_since(c, t);
        if (!is_dead(c, k) && is_newer(c, o, t))
            return false;
    }
    return listed;
}

/* Returns a field of a current event as rules read it. */
static struct val last_word(const struct county *c, const struct input *t, int field)
{
    const struct input *last = NULL;

    for (int k = 0; t->stream == c->replacing && k < c->n_inputs; k++) {
        const struct input *o = &c->input[k];

        if (same_thing(c, t, o) && !is_dead(c, k) && o->field[field].kind != VAL_UNKNOWN &&
            (last == NULL || is_newer(c, o, last)))
            last = o;
    }
    return (last == NULL ? t : last)->field[field];
}

static void add_event(const struct county *c, struct world *w, const struct input *t)
{
    int at = w->n_events++;

    SW_ASSERT(w->n_events <= EVENTS_MAX);
    for (; at > 0 && w->event[at - 1].day > t->day; at--)
        w->event[at] = w->event[at - 1];
    w->event[at] = (struct event){.stream = t->stream, .day = t->day};
    for (int k = 0; k < FIELDS; k++)
        w->event[at].field[k] = last_word(c, t, k);
}

/* Builds the oracle's view of a household. Returns false if it has too many events for the
 * oracle. */
static bool make_world(struct county *c, int household)
{
    struct world *w = &c->world[household];
    sw_day input[HH] = {0};

    *w = c->shared;
    for (int i = 0; i < c->n_inputs; i++) {
        const struct input *t = &c->input[i];

        if (t->household != household && t->household >= 0)
            continue;
        if (t->stream == -2)
            continue;
        if (t->stream < 0) {
            /* The later day wins. Within a day the later minute wins, which is the higher index. */
            if (t->day >= input[t->fact]) {
                input[t->fact] = t->day;
                w->hh[t->fact] = (struct dated){t->value, t->value, 0};
            }
        } else if (!is_dead(c, i) && stands(c, i)) {
            if (w->n_events == EVENTS_MAX)
                return false;
            add_event(c, w, t);
        }
    }
    return true;
}

/* ---- feeding the engine ------------------------------------------------------------------- */

static void apply(struct run *r, enum sw_input_kind kind, struct sw_str body)
{
    struct sw_input in = {++r->seq, ++r->now, kind, body};
    enum sw_refusal why;
    struct sw_err err = {.code = SW_OK};
    enum sw_verdict v = sw_engine_apply(r->e, &in, &r->fx, &why, &err);

    if (v == SW_VERDICT_REJECTED && r->refused++ < 3)
        note("%s: %.*s", err.text, SW_STR_ARG(body));
    r->repeats += v == SW_VERDICT_DUPLICATE;
    sw_effects_reset(&r->fx);
}

static void tick(struct run *r, sw_day day)
{
    char date[SW_DATE_SIZE];
    sw_time noon = sw_zone_midnight(r->c->rules->schema->zone, day) + 43200 * SW_SECOND;

    r->now = noon > r->now ? noon : r->now;
    apply(r, SW_IN_TICK, sw_str(sw_date_format(day, date)));
}

/* Ticks every due day up to `day`, then `day` itself until nothing is due. */
static void pass_to(struct run *r, sw_day day)
{
    while (sw_engine_due(r->e) <= day)
        tick(r, sw_engine_due(r->e) > r->e->today ? sw_engine_due(r->e) : r->e->today);
    if (r->e->today != day)
        tick(r, day);
}

static void begin(struct sw_jw *w, const char *type, const char *subject, const char *id,
                  const char *time)
{
    sw_jw_object(w);
    sw_jw_member(w, "specversion", SW_STR("1.0"));
    sw_jw_member(w, "source", SW_STR("t"));
    sw_jw_member(w, "type", sw_str(type));
    sw_jw_member(w, "subject", sw_str(subject));
    sw_jw_member(w, "id", sw_str(id));
    sw_jw_member(w, "time", sw_str(time));
}

static void put_value(struct sw_jw *w, const char *name, enum sw_kind kind, struct val v,
                      int household)
{
    struct sw_buf text = {0};
    char date[SW_DATE_SIZE];

    if (v.kind == VAL_UNKNOWN)
        return;
    sw_jw_key(w, name);
    switch ((int)kind) {
    case SW_KBOOL: sw_jw_bool(w, v.i != 0); break;
    case SW_KENUM: sw_jw_str(w, sw_str(kind_names[v.i])); break;
    case SW_KDATE: sw_jw_str(w, sw_str(sw_date_format((sw_day)v.i, date))); break;
    case SW_KPERSON:
        sw_buf_printf(&text, "P%d-%lld", household, (long long)v.i);
        sw_jw_str(w, sw_buf_view(&text));
        break;
    default: put_number(&text, kind, v.i); sw_jw_raw(w, sw_buf_view(&text));
    }
    sw_buf_free(&text);
}

static void put_recorded(const struct run *r, struct sw_jw *w, const struct input *t)
{
    char text[SW_RFC3339_SIZE];

    if (t->stated != 0 && r->loses != LOSES_STATED)
        sw_jw_member(w, "recordedtime", sw_str(sw_rfc3339_format(t->stated, 28800, text)));
}

static void close_list(struct run *r, const struct input *t, const char *id, const char *time)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    begin(&w, SW_BATCH_CLOSED, "feed/lists", id, time);
    put_recorded(r, &w, t);
    sw_jw_key(&w, "data");
    sw_jw_object(&w);
    sw_jw_member_int(&w, "rows", t->rows);
    sw_jw_member(&w, "list", sw_str(stream_names[r->c->replacing]));
    sw_jw_end(&w);
    sw_jw_end(&w);
    apply(r, SW_IN_EVENT, sw_buf_view(&out));
    sw_buf_free(&out);
}

static void send_input(struct run *r, int number)
{
    static const char *const field_names[] = {"person", "kind", "amount", "n"};
    const struct input *t = &r->c->input[number];
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    char subject[32] = "area/V";
    char id[32];
    char date[SW_DATE_SIZE];
    char time[40];

    if (t->household >= 0)
        snprintf(subject, sizeof(subject), "household/H%d", t->household);
    snprintf(id, sizeof(id), "e%d", number);
    snprintf(time, sizeof(time), "%sT%02d:%02d:00+08:00", sw_date_format(t->day, date), number / 60,
             number % 60);
    if (t->stream == -2) {
        close_list(r, t, id, time);
        return;
    }
    begin(&w, t->stream < 0 ? "registry.household" : stream_names[t->stream], subject, id, time);
    put_recorded(r, &w, t);
    if (t->reverses >= 0) {
        snprintf(id, sizeof(id), "e%d", t->reverses);
        sw_jw_member(&w, "reverses", sw_str(id));
    }
    if (t->stream < 0 || t->has_data) {
        sw_jw_key(&w, "data");
        sw_jw_object(&w);
        if (t->stream < 0)
            put_value(&w, hh_names[t->fact] + 3, hh_kinds[t->fact], t->value, t->household);
        for (int k = 0; t->stream >= 0 && k < FIELDS; k++)
            put_value(&w, field_names[k], field_kinds[k], t->field[k], t->household);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    apply(r, SW_IN_EVENT, sw_buf_view(&out));
    sw_buf_free(&out);
}

static void register_thing(struct run *r, const char *type, const char *subject, const char *key,
                           const char *value)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    begin(&w, type, subject, subject, "2020-01-01T00:00:00+08:00");
    sw_jw_key(&w, "data");
    sw_jw_object(&w);
    sw_jw_member(&w, key, sw_str(value));
    sw_jw_end(&w);
    sw_jw_end(&w);
    apply(r, SW_IN_EVENT, sw_buf_view(&out));
    sw_buf_free(&out);
}

static void open_run(struct run *r, const struct county *c)
{
    *r = (struct run){.c = c};
    r->e = sw_engine_new((struct sw_hash_key){3, 4}, sw_ruleset_ref(c->rules));
    tick(r, c->first - 1);
    register_thing(r, "registry.area", "area/V", "name", "石桥村");
    for (int h = 0; h < HOUSEHOLDS; h++) {
        char subject[32];
        char household[16];

        snprintf(subject, sizeof(subject), "household/H%d", h);
        snprintf(household, sizeof(household), "H%d", h);
        register_thing(r, "registry.household", subject, "area", "V");
        for (int p = 0; p < 3; p++) {
            snprintf(subject, sizeof(subject), "person/P%d-%d", h, p);
            register_thing(r, "registry.person", subject, "household", household);
        }
    }
}

static void close_run(struct run *r)
{
    sw_engine_free(r->e);
    sw_effects_free(&r->fx);
}

/* ---- orders of arrival -------------------------------------------------------------------- */

static int by_arrival(const void *a, const void *b)
{
    const struct arrival *x = a;
    const struct arrival *y = b;

    if (x->day != y->day)
        return x->day < y->day ? -1 : 1;
    return (x->place > y->place) - (x->place < y->place);
}

static sw_day not_after(sw_day day, sw_day last)
{
    return day < last ? day : last;
}

/* Schedules every input on its own day, in order. */
static void arrive_in_order(struct county *c)
{
    c->n_arrivals = c->n_inputs;
    for (int i = 0; i < c->n_inputs; i++) {
        sw_day day = c->input[i].day > c->first ? c->input[i].day : c->first;
        sw_day stated = sw_zone_day(c->rules->schema->zone, c->input[i].stated);

        c->arrival[i] = (struct arrival){day > stated ? day : stated, (uint64_t)i, i};
    }
    qsort(c->arrival, (size_t)c->n_arrivals, sizeof(c->arrival[0]), by_arrival);
}

/* Delays most inputs by up to two months, batches half of them by ten or sixty days, and repeats
 * one in eight. */
static void arrive_shuffled(struct county *c, struct tap_random *r)
{
    sw_day batch = one_in(r, 2) ? 10 : 60;

    arrive_in_order(c);
    for (int i = 0; i < c->n_inputs; i++) {
        struct arrival *a = &c->arrival[i];

        a->day += one_in(r, 3) ? 0 : (sw_day)tap_below(r, 60);
        if (one_in(r, 2))
            a->day += batch - 1 - (a->day - c->first) % batch;
        a->day = not_after(a->day, c->end);
        a->place = tap_next(r);
        if (one_in(r, 8))
            c->arrival[c->n_arrivals++] = (struct arrival){
                not_after(a->day + (sw_day)tap_below(r, 30), c->end), tap_next(r), a->what};
    }
    qsort(c->arrival, (size_t)c->n_arrivals, sizeof(c->arrival[0]), by_arrival);
}

static bool is_early_reversal(const struct county *c, int arrival)
{
    int original = c->input[c->arrival[arrival].what].reverses;

    for (int i = 0; original >= 0 && i < arrival; i++) {
        if (c->arrival[i].what == original)
            return false;
    }
    return original >= 0;
}

/* ---- the state as bytes ------------------------------------------------------------------- */

static void save_and_load(struct run *r)
{
    struct saved_snapshot b = {.at = 0};
    struct sw_err err = {.code = SW_OK};
    int64_t seq = 0;
    bool saved = sw_engine_save(r->e, r->seq, put_snapshot, &b);
    struct sw_engine *e = sw_engine_load((struct sw_hash_key){3, 4}, sw_ruleset_ref(r->c->rules),
                                         &seq, get_snapshot, &b, &err);

    if (!saved || e == NULL || seq != r->seq || sw_engine_digest(e) != sw_engine_digest(r->e)) {
        note("a saved state does not come back: %s", err.text);
        exit(1);
    }
    sw_engine_free(r->e);
    r->e = e;
    sw_buf_free(&b.text);
}

/* Feeds all arrivals. The state is saved and reloaded before arrival `saves` (-1: never). */
static void run(struct run *r, int saves)
{
    const struct county *c = r->c;

    for (int i = 0; i < c->n_arrivals; i++) {
        pass_to(r, c->arrival[i].day);
        if (i == saves)
            save_and_load(r);
        if (r->loses != LOSES_EARLY_REVERSALS || !is_early_reversal(c, i))
            send_input(r, c->arrival[i].what);
        for (size_t w = 0; w < RULE_WORDS; w++)
            r->slept += r->e->frames->params.pruned.word[w] != 0;
    }
    pass_to(r, c->last);
}

/* ---- comparing ---------------------------------------------------------------------------- */

/* Converts a score to the engine's representation: yuan, or a plain number. */
static double points_of(struct val v)
{
    return v.kind == VAL_MONEY ? (double)v.i / 100 : (double)v.i;
}

static bool agrees(struct sw_value got, struct val want)
{
    switch (want.kind) {
    case VAL_UNKNOWN: return got.kind == SW_KUNKNOWN;
    case VAL_ERROR: return got.kind == SW_KERROR;
    case VAL_BOOL: return got.kind == SW_KBOOL && got.b == (want.i != 0);
    case VAL_INT:
    case VAL_MONEY: return got.kind == SW_KDOUBLE && got.d == points_of(want);
    }
    return false;
}

static const struct sw_hit *hit_of(const struct sw_engine *e, uint32_t household, uint32_t rule)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    for (size_t i = 0; i < n; i++) {
        if (hits[i].rule == rule && sw_hit_counts(&hits[i]))
            return &hits[i];
    }
    return NULL;
}

/* Compares one rule for one household with the oracle, both as maintained and freshly evaluated. */
static bool rule_agrees(const struct run *r, uint32_t household, uint32_t rule, struct sw_frame *f)
{
    const struct county *c = r->c;
    const struct world *w = &c->world[household];
    const struct sw_hit *hit = hit_of(r->e, household, rule);
    struct val when = oracle(w, c->rule[rule].when, c->last);
    struct val score = oracle(w, c->rule[rule].score, c->last);
    bool is_true = when.kind == VAL_BOOL && when.i != 0;
    bool kept = (hit != NULL) == is_true &&
                (hit == NULL || is_trouble(score) || hit->score == points_of(score));
    const struct sw_prog *points = c->rules->rule[rule].score; /* NULL for the constant 0 */
    bool read = agrees(sw_eval(c->rules->rule[rule].when, f), when) &&
                (points == NULL ? points_of(score) == 0 : agrees(sw_eval(points, f), score));

    return kept && read;
}

static size_t count_wrong(const struct run *r, bool quiet)
{
    size_t wrong = 0;

    for (uint32_t h = 0; h < HOUSEHOLDS; h++) {
        struct sw_frame f;

        sw_frame_for(r->e, h, &f);
        for (uint32_t k = 0; k <= RULES; k++) {
            if (rule_agrees(r, h, k, &f))
                continue;
            if (wrong++ == 0 && !quiet)
                note("household %u, on %d: %s", h, r->c->last, r->c->rule[k].text.p);
        }
        sw_arena_reset(&r->e->arena);
    }
    return wrong;
}

static bool same_history(const struct sw_history *a, const struct sw_history *b)
{
    return sw_history_length(a) == sw_history_length(b) &&
           (sw_history_length(a) == 0 ||
            memcmp(sw_history_records(a), sw_history_records(b), sw_history_length(a)) == 0);
}

static bool same_histories(const struct sw_engine *a, const struct sw_engine *b)
{
    bool same = same_history(&a->registry.area[0].history, &b->registry.area[0].history) &&
                a->registry.full_lists == b->registry.full_lists &&
                (a->registry.full_lists == 0 ||
                 memcmp(a->registry.full_list, b->registry.full_list,
                        a->registry.full_lists * sizeof(struct sw_full_list)) == 0);

    for (uint32_t h = 0; h < HOUSEHOLDS; h++)
        same &= same_history(&a->registry.household[h].history, &b->registry.household[h].history);
    return same;
}

/* ---- counties ----------------------------------------------------------------------------- */

static void make_county(struct county *c, struct tap_random *r)
{
    bool fits;

    static const char *const within[] = {"all", "year", "month", "day"};

    *c = (struct county){.over_village = one_in(r, 2),
                         .replacing = (int)tap_below(r, STREAMS + 1) - 1,
                         .within = within[tap_below(r, SW_COUNTOF(within))],
                         .by_kind = one_in(r, 2)};
    c->first = sw_day_of(2023 + (int32_t)tap_below(r, 2), 1, 1) + (sw_day)tap_below(r, 300);
    c->end = c->first + SPAN;
    c->last = c->end + (sw_day)tap_below(r, STILL);
    c->shared.start = c->first;
    for (int i = 0; i < HH; i++)
        c->shared.hh[i] = (struct dated){val(VAL_UNKNOWN, 0), val(VAL_UNKNOWN, 0), 0};
    c->shared.p[P_MONEY] = random_dated(r, &c->shared, val(VAL_MONEY, between(r, 0, 100) * 1000),
                                        val(VAL_MONEY, between(r, 0, 100) * 1000));
    c->shared.p[P_DAYS] = random_dated(r, &c->shared, val(VAL_INT, between(r, 0, 80)),
                                       val(VAL_INT, between(r, 0, 80)));
    c->shared.p[P_INT] =
        random_dated(r, &c->shared, val(VAL_INT, between(r, 0, 4)), val(VAL_INT, between(r, 0, 4)));
    make_rules(c, r);
    do {
        make_input(c, r);
        fits = true;
        for (int h = 0; h < HOUSEHOLDS; h++)
            fits &= make_world(c, h);
    } while (!fits);
    for (int h = 0; h < HOUSEHOLDS; h++) {
        struct val other = oracle(&c->world[h], c->rule[0].when, c->last);
        struct val fired = val(VAL_BOOL, other.kind == VAL_BOOL && other.i != 0);

        c->world[h].fired = (struct dated){fired, fired, 0};
    }
}

static void free_county(struct county *c)
{
    for (int i = 0; i <= RULES; i++)
        sw_buf_free(&c->rule[i].text);
    sw_ruleset_free(c->rules);
    sw_arena_free(&c->makes.arena);
}

struct tally {
    size_t wrong;       /* results that differ from the oracle's */
    size_t other_bytes; /* counties whose histories depend on the order */
    size_t other_state; /* counties that a snapshot changed */
    size_t hits, repeats, early, slept, replaced, unlisted;
    int refused;
};

/* Counts the rows replaced by newer rows, and those dropped by newer lists. */
static void count_replaced(const struct county *c, struct tally *t)
{
    for (int i = 0; i < c->n_inputs; i++) {
        const struct input *row = &c->input[i];

        if (row->stream != c->replacing || row->stream < 0 || is_dead(c, i) || stands(c, i))
            continue;
        t->replaced++;
        t->unlisted += stated_of(c, row) < listed_since(c, row);
    }
}

static void run_county(struct tap_random *r, struct tally *t, bool quiet, enum fault fault)
{
    static struct county c;
    struct run ordered;
    struct run shuffled;
    struct run saved;

    make_county(&c, r);
    arrive_in_order(&c);
    open_run(&ordered, &c);
    run(&ordered, -1);
    t->wrong += count_wrong(&ordered, quiet || t->wrong > 3);
    arrive_shuffled(&c, r);
    open_run(&shuffled, &c);
    shuffled.loses = fault;
    run(&shuffled, -1);
    t->wrong += count_wrong(&shuffled, quiet || t->wrong > 3);
    open_run(&saved, &c);
    saved.loses = fault;
    run(&saved, (int)tap_below(r, (uint32_t)c.n_arrivals));
    t->other_bytes += !same_histories(ordered.e, shuffled.e);
    t->other_state += sw_engine_digest(shuffled.e) != sw_engine_digest(saved.e);
    t->refused += ordered.refused + shuffled.refused + saved.refused;
    t->repeats += (size_t)shuffled.repeats;
    t->slept += shuffled.slept;
    count_replaced(&c, t);
    for (int i = 0; i < c.n_arrivals; i++)
        t->early += is_early_reversal(&c, i);
    for (uint32_t h = 0; h < HOUSEHOLDS; h++) {
        for (uint32_t k = 0; k <= RULES; k++)
            t->hits += hit_of(shuffled.e, h, k) != NULL;
    }
    close_run(&ordered);
    close_run(&shuffled);
    close_run(&saved);
    free_county(&c);
}

int main(void)
{
    struct tap_random r = tap_seed();
    struct tally t = {0};
    struct tally faulty = {0};

    for (int i = 0; i < COUNTIES; i++)
        run_county(&r, &t, false, NO_FAULT);
    note("%d histories in %d counties, %zu hits, %zu repeats, %zu takings-back that came first, "
         "%zu arrivals while rules slept, %zu rows replaced, of which %zu by lists without them",
         COUNTIES * HOUSEHOLDS, COUNTIES, t.hits, t.repeats, t.early, t.slept, t.replaced,
         t.unlisted);
    is_int_named((int64_t)t.wrong, 0, "verdicts and points that are not the oracle's");
    is_int_named((int64_t)t.other_bytes, 0, "counties whose histories depend on the order");
    is_int_named((int64_t)t.other_state, 0, "counties that a saved and loaded state changed");
    is_int_named(t.refused, 0, "inputs that were refused");
    ok(t.hits > COUNTIES * HOUSEHOLDS && t.repeats > COUNTIES && t.early > COUNTIES &&
       t.slept > COUNTIES && t.replaced > COUNTIES && t.unlisted > COUNTIES / 2);
    forgets_drops = true;
    for (int i = 0; i < FAULTY; i++)
        run_county(&r, &faulty, true, NO_FAULT);
    note("reads that forget when events drop out: %zu wrong verdicts", faulty.wrong);
    ok_named(faulty.wrong > 0, "the test notices a fault in reading");
    forgets_drops = false;
    faulty = (struct tally){0};
    for (int i = 0; i < FAULTY; i++)
        run_county(&r, &faulty, true, LOSES_EARLY_REVERSALS);
    note("takings-back that come first get lost: %zu wrong verdicts, %zu counties with other bytes",
         faulty.wrong, faulty.other_bytes);
    ok_named(faulty.wrong > 0 && faulty.other_bytes > 0, "the test notices lost arrivals");
    faulty = (struct tally){0};
    for (int i = 0; i < FAULTY; i++)
        run_county(&r, &faulty, true, LOSES_STATED);
    note("what was stated when gets lost: %zu wrong verdicts", faulty.wrong);
    ok_named(faulty.wrong > 0, "the test notices statements out of their time");
    return done_testing();
}
