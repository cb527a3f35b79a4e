/* Checks that identity matching does not depend on the order of arrival. Random counties have
 * persons with and without identity numbers, events that identify them correctly, wrongly or by
 * name alone, and the county's matching decisions. These are fed in order and shuffled, with
 * snapshots along the way. Each household's history must end with the same bytes, and the same
 * number of events must be pending. */
#include "../lib/tap.h"
#include "core/engine/feeds/feeds.h"
#include "ruleset_help.h"
#include "snapshot_help.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>

enum { COUNTIES = 300, PERSONS = 6, NUMBERS = 8, NAMES = 4, STORY = 40, TEXT = 600 };

static const char *const names[NAMES] = {"张三", "张三丰", "阿卜杜拉·买买提", "李四"};
static const char *const spelt[NAMES] = {"张　三", "张三丰", "阿卜杜拉•买买提", " 李四"};

struct story {
    struct sw_ruleset *rules;
    char input[STORY][TEXT]; /* one input each */
    size_t n;
    int number_of[PERSONS], name_of[PERSONS], birth_of[PERSONS]; /* number -1: none */
    uint64_t decided[STORY];
    size_t n_decided;
    int owner[NUMBERS]; /* the person that a decision assigned this unregistered number to, or -1 */
};

struct seen {
    size_t refused;
};
#include "county_fixture.h"

static enum sw_personal name_field(void *ctx, struct sw_str key, struct sw_str value)
{
    (void)ctx;
    (void)value;
    return sw_str_is(key, "name") ? SW_PERSONAL_NAME : SW_PERSONAL_NONE;
}

static struct sw_str pseudonymised(const char *text, struct sw_buf *out)
{
    struct sw_pseudonymiser v = {.key = {1, 2}, .today = 20778, .field = name_field};

    if (strstr(text, "registry.person") == NULL)
        v.field = NULL;
    sw_buf_clear(out);
    if (!sw_pseudonymise(&v, sw_str(text), out))
        sw_buf_cstr(out, text);
    return sw_buf_view(out);
}

static void number(int i, char out[SW_IDNO_SIZE])
{
    snprintf(out, SW_IDNO_SIZE, "6109251980010110%d", i % 10);
    out[17] = sw_idno_check(out);
    out[18] = '\0';
}

/* ---- a county ----------------------------------------------------------------------------- */

/* Writes a person's registration. Registrations with an identity number may arrive at any time.
 * `bare` ones have no number and come first, so that internal indices are the same in any order. */
static void put_person(const struct story *c, int p, bool bare, char out[TEXT])
{
    char idno[SW_IDNO_SIZE];
    char with[60] = "";

    if (c->number_of[p] >= 0 && !bare) {
        number(c->number_of[p], idno);
        snprintf(with, sizeof(with), ",\"idno\":\"%s\"", idno);
    }
    snprintf(
        out, TEXT,
        "{\"specversion\":\"1.0\",\"id\":\"%s%d\",\"source\":\"t\",\"type\":\"registry.person\","
        "\"subject\":\"person/P%d\",\"time\":\"2024-01-0%dT00:00:00Z\",\"data\":{\"household\":"
        "\"H%d\",\"name\":\"%s\",\"birth\":\"19%d-01-01\"%s}}",
        bare ? "p" : "r", p, p, bare ? 1 : 2, p, names[c->name_of[p]], 60 + c->birth_of[p], with);
}

/* Writes a random subject and attributes by which a department identifies a person. */
static void random_who(struct tap_random *r, char subject[100], char more[200])
{
    char idno[SW_IDNO_SIZE];
    bool named = tap_below(r, 4) > 0;
    uint32_t name = tap_below(r, NAMES);
    const char *text = tap_below(r, 2) ? names[name] : spelt[name];

    more[0] = '\0';
    if (tap_below(r, 4) > 0) {
        number((int)tap_below(r, NUMBERS), idno);
        if (tap_below(r, 6) == 0 && named)
            idno[17] = idno[17] == '1' ? '2' : '1'; /* mistyped, though occasionally still valid */
        snprintf(subject, 100, "person-idno/%s", idno);
        if (named)
            snprintf(more, 200, ",\"personname\":\"%s\"", text);
    } else {
        snprintf(subject, 100, "person-name/%s", text);
    }
    if (tap_below(r, 2))
        snprintf(more + strlen(more), 200 - strlen(more), ",\"personbirth\":\"19%u-01-01\"",
                 60 + tap_below(r, 2));
}

static void put_event(struct story *c, int i, const char *subject, const char *more)
{
    snprintf(c->input[c->n], TEXT,
             "{\"specversion\":\"1.0\",\"id\":\"e%d\",\"source\":\"t\",\"type\":\"work.lost\","
             "\"subject\":"
             "\"%s\",\"time\":\"2024-02-%02dT00:00:00Z\"%s,\"data\":{}}",
             i, subject, 1 + i % 28, more);
    c->n++;
}

/* Checks that nothing in `who` contradicts the registered data of person `p`. */
static bool fits(const struct story *c, int p, const struct sw_registry *key,
                 const struct sw_person_details *who)
{
    static const char front[] = "{\"personname\":\"";
    struct sw_buf text = {0};
    char plain[100];
    struct sw_str token;
    bool good;

    snprintf(plain, sizeof(plain), "%s%s\"}", front, names[c->name_of[p]]);
    token = pseudonymised(plain, &text);
    token = sw_str_sub(token, strlen(front), token.n - strlen(front) - 2);
    good = (who->name.n == 0 || sw_name_hash(key, who->name) == sw_name_hash(key, token)) &&
           (!who->has_birth || sw_civil_of(who->birth).year == 1960 + c->birth_of[p]);
    sw_buf_free(&text);
    return good;
}

/* Adds a matching decision for the person in `event`, unless one exists. An unregistered number is
 * assigned to at most one person. */
static void put_decision(struct story *c, struct tap_random *r, const struct sw_registry *key,
                         const char *event)
{
    struct sw_arena arena = {0};
    struct sw_buf text = {0};
    struct sw_envelope env;
    struct sw_err err;
    struct sw_str token = {NULL, 0};
    char letters[SW_MATCH_SIZE];
    char with[200] = "";
    int person = (int)tap_below(r, PERSONS);
    struct sw_person_details who;
    uint64_t input;

    SW_ASSERT(sw_envelope_read(&arena, pseudonymised(event, &text), &env, &err) == SW_ACCEPTED);
    who = env.who;
    if (sw_str_starts(env.subject, SW_STR("person-name/")))
        who.name = sw_str_sub(env.subject, strlen("person-name/"), SIZE_MAX);
    input = sw_identity_hash(key, env.subject, &who);
    for (size_t i = 0; i < c->n_decided; i++)
        input = c->decided[i] == input ? 0 : input;
    for (int i = 0; i < NUMBERS && input != 0; i++) {
        char idno[SW_IDNO_SIZE];
        bool registered = false;

        number(i, idno);
        if (strstr(event, idno) == NULL)
            continue;
        for (int p = 0; p < PERSONS; p++) {
            registered |= c->number_of[p] == i;
            if (c->number_of[p] == i && fits(c, p, key, &who))
                input = 0; /* there is nothing to decide */
        }
        if (c->owner[i] < 0)
            c->owner[i] = person;
        person = c->owner[i];
        token = sw_str_sub(env.subject, strlen("person-idno/"), SIZE_MAX);
        if (!registered)
            snprintf(with, sizeof(with), ",\"idno\":\"%.*s\"", SW_STR_ARG(token));
    }
    if (input != 0) {
        char *at;

        sw_match_id_format(input, letters);
        snprintf(
            c->input[c->n], TEXT,
            "{\"specversion\":\"1.0\",\"id\":\"d%zu\",\"source\":\"t\",\"type\":\"registry.match\","
            "\"subject\":\"match/%s\",\"time\":\"2024-03-01T00:00:00Z\",\"data\":{\"by\":\"刘\",",
            c->n, letters);
        at = c->input[c->n] + strlen(c->input[c->n]);
        if (tap_below(r, 5) == 0)
            snprintf(at, 200, "\"reason\":\"外县\"}}");
        else
            snprintf(at, 240, "\"person\":\"P%d\"%s}}", person, with);
        c->decided[c->n_decided++] = input;
        c->n++;
    }
    sw_buf_free(&text);
    sw_arena_free(&arena);
}

static void make_county(struct story *c, struct tap_random *r, const struct sw_registry *key)
{
    size_t events;

    c->n = c->n_decided = 0;
    for (int i = 0; i < NUMBERS; i++)
        c->owner[i] = -1;
    for (int p = 0; p < PERSONS; p++) {
        /* unique, since a shared number would be ambiguous */
        c->number_of[p] = tap_below(r, 3) == 0 ? -1 : p;
        c->name_of[p] = (int)tap_below(r, NAMES);
        c->birth_of[p] = (int)tap_below(r, 2);
        put_person(c, p, false, c->input[c->n++]);
    }
    events = 8 + tap_below(r, 10);
    for (size_t i = 0; i < events; i++) {
        char subject[100];
        char more[200];

        random_who(r, subject, more);
        put_event(c, (int)i, subject, more);
        if (tap_below(r, 2) == 0)
            put_decision(c, r, key, c->input[c->n - 1]);
    }
}

/* ---- feeding the engine ------------------------------------------------------------------- */

static void observe(struct county *c)
{
    if (c->verdict == SW_VERDICT_REJECTED) {
        note("refused: %s", c->err.text);
        c->seen.refused++;
    }
}

static void apply(struct county *r, enum sw_input_kind kind, const char *text)
{
    struct sw_buf body = {0};

    r->now = (sw_time)1775000000 * SW_SECOND + r->seq;
    feed(r, kind, kind == SW_IN_EVENT ? pseudonymised(text, &body) : sw_str(text));
    sw_buf_free(&body);
}

/* Registers areas, households and bare persons first, so that they get the same indices in every
 * run. */
static void begin(struct county *r, const struct story *c)
{
    char text[TEXT];

    county_open(r, sw_ruleset_ref(c->rules));
    apply(r, SW_IN_TICK, "2026-04-01");
    apply(r, SW_IN_EVENT,
          "{\"specversion\":\"1.0\",\"id\":\"a\",\"source\":\"t\",\"type\":\"registry.area\","
          "\"subject\":"
          "\"area/610925000000\",\"data\":{\"name\":\"县\"}}");
    for (int p = 0; p < PERSONS; p++) {
        snprintf(
            text, sizeof(text),
            "{\"specversion\":\"1.0\",\"id\":\"h%d\",\"source\":\"t\",\"type\":\"registry."
            "household\","
            "\"subject\":\"household/H%d\",\"time\":\"2024-01-01T00:00:00Z\",\"data\":{\"area\":"
            "\"610925000000\"}}",
            p, p);
        apply(r, SW_IN_EVENT, text);
        put_person(c, p, true, text);
        apply(r, SW_IN_EVENT, text);
    }
}

static void send_inputs(struct county *r, const struct story *c, struct tap_random *shuffle)
{
    size_t order[STORY];
    size_t stop = tap_below(shuffle, (uint32_t)c->n);

    for (size_t i = 0; i < c->n; i++) {
        size_t at = tap_below(shuffle, (uint32_t)i + 1);

        order[i] = order[at];
        order[at] = i;
    }
    begin(r, c);
    for (size_t i = 0; i < c->n; i++) {
        apply(r, SW_IN_EVENT, c->input[order[i]]);
        if (i == stop)
            county_restart(r);
    }
}

static bool same_histories(const struct sw_engine *a, const struct sw_engine *b)
{
    for (uint32_t h = 0; h < PERSONS; h++) {
        const struct sw_history *x = &a->registry.household[h].history;
        const struct sw_history *y = &b->registry.household[h].history;
        uint32_t n = sw_history_length(x);

        if (n != sw_history_length(y) ||
            memcmp(sw_history_records(x), sw_history_records(y), n) != 0)
            return false;
    }
    return sw_n_pending(a) == sw_n_pending(b) && a->registry.matches == b->registry.matches;
}

int main(void)
{
    static struct story c;
    struct tap_random r = tap_seed();
    const struct rule_file files[] = {{"schema.yaml", sw_str(small_schema)},
                                      {"rules.yaml", SW_STR("categories: {all: {label: x}}\n"
                                                            "levels: {yellow: {label: x}}\n"
                                                            "rules: []\n")}};
    struct sw_diag diag = {0};
    size_t differ = 0;
    size_t refused = 0;
    size_t pending = 0;
    size_t decided = 0;

    c.rules = build_rules(files, SW_COUNTOF(files), &diag);
    sw_diag_print(&diag, stdout);
    SW_ASSERT(c.rules != NULL);
    for (int i = 0; i < COUNTIES; i++) {
        struct sw_registry key;
        struct county a;

        sw_registry_init(&key, (struct sw_hash_key){1, 2});
        make_county(&c, &r, &key);
        sw_registry_free(&key);
        send_inputs(&a, &c, &r);
        for (int again = 0; again < 3; again++) {
            struct county b;

            send_inputs(&b, &c, &r);
            if (!same_histories(a.e, b.e) && ++differ < 3) {
                note("county %d: %u and %u wait", i, sw_n_pending(a.e), sw_n_pending(b.e));
                for (size_t k = 0; k < c.n; k++)
                    note("%s", c.input[k]);
            }
            refused += b.seen.refused;
            differ += b.restarts_differed;
            county_close(&b);
        }
        pending += sw_n_pending(a.e);
        decided += a.e->registry.matches;
        differ += a.restarts_differed;
        county_close(&a);
    }
    is_int_named((int64_t)differ, 0, "any order gives the same histories");
    is_int_named((int64_t)refused, 0, "nothing is refused");
    ok_named(pending > COUNTIES && decided > COUNTIES, "much waits and much is decided");
    note("%zu events wait, %zu decisions", pending, decided);
    sw_ruleset_free(c.rules);
    sw_diag_free(&diag);
    return done_testing();
}
