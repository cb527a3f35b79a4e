/* testform.c - parses one rule test into a list of entries sorted by day.
 *
 * All static mistakes are reported here, when the file is loaded: keys, dates, event types, fields,
 * values, and the names of rules and levels. Only errors that depend on the engine's state, such as
 * a full history, appear when the test runs. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"
#include <shouwang/base/date.h>
#include <shouwang/base/json.h>

enum { ENTRIES_MAX = 500, SPAN_MAX_YEARS = 20 };

/* ---- names -------------------------------------------------------------------------------- */

/* Reports an unknown name with a suggestion from `names`, such as "no rule med_oop; did you mean
 * med_oop_12m?". `what` is the kind of name. */
static void test_unknown_name(struct sw_diag *diag, struct sw_place at, const char *what,
                              struct sw_str word, const struct sw_str *names, size_t n)
{
    struct sw_buf there = {0};

    sw_put_choices(&there, word, names, NULL, n);
    sw_diag_add(diag, SW_ERROR, at, _("no %s %.*s%s"), what, SW_STR_ARG(word), there.p);
    sw_buf_free(&there);
}

/* ---- values ------------------------------------------------------------------------------- */

struct sw_json sw_test_json(struct sw_arena *arena, const struct sw_field *f,
                            const struct sw_yaml *v)
{
    bool is_number =
        f != NULL && (f->type == SW_FMONEY || f->type == SW_FINT || f->type == SW_FNUMBER);
    bool is_bool = f != NULL && f->type == SW_FBOOL;
    struct sw_json *json;

    if ((is_number || is_bool) && sw_json_parse(arena, v->text, &json, NULL) == SW_OK &&
        (is_number ? json->kind == SW_JNUMBER : json->kind == SW_JTRUE || json->kind == SW_JFALSE))
        return *json;
    return (struct sw_json){.kind = SW_JSTRING, .text = v->text};
}

/* Checks a value against the field's type. References to persons and areas are skipped, because
 * those exist only while the test runs. */
static void check_value(struct sw_ruleset *rs, const struct sw_field *field,
                        const struct sw_yaml *v, struct sw_diag *diag)
{
    const struct sw_arena before = rs->arena;
    struct sw_json json;
    struct sw_value value;
    struct sw_err err;

    if (v->kind != SW_YSCALAR || field->type == SW_FPERSON || field->type == SW_FAREA)
        return;
    json = sw_test_json(&rs->arena, field, v);
    if (sw_field_read(&rs->arena, field, NULL, &json, &value, &err) != SW_ACCEPTED)
        sw_diag_add(diag, SW_ERROR, v->at, "%s", err.text);
    sw_arena_rewind(&rs->arena, &before);
}

static void no_field(const struct sw_stream *st, uint32_t first, const struct sw_yaml *v,
                     struct sw_diag *diag)
{
    struct sw_str names[SW_FIELDS_MAX];
    struct sw_buf what = {0};

    for (uint32_t i = first; i < st->n_fields; i++)
        names[i - first] = st->fields[i].name;
    sw_buf_printf(&what, _("field of %.*s"), SW_STR_ARG(st->name));
    test_unknown_name(diag, v->key_at, what.p, v->key, names, st->n_fields - first);
    sw_buf_free(&what);
}

/* Checks the fields of an event. An event about a person needs `person:`, even if its type declares
 * no such field. */
static void check_fields(struct sw_ruleset *rs, const struct sw_stream *st,
                         const struct sw_yaml *map, struct sw_diag *diag)
{
    if (st->scope == SW_PERSON && sw_yaml_get(map, "person") == NULL)
        sw_diag_add(diag, SW_ERROR, map->key_at, _("%.*s happens to a person: add person: NAME"),
                    SW_STR_ARG(st->name));
    for (const struct sw_yaml *v = map->first; v != NULL; v = v->next) {
        const struct sw_field *field = sw_stream_field(st, v->key, NULL);

        if (field == NULL && st->scope == SW_PERSON && sw_str_is(v->key, "person"))
            continue;
        if (field == NULL)
            no_field(st, 0, v, diag);
        else
            check_value(rs, field, v, diag);
    }
}

/* Checks the facts of a household. `township` and `village` are always allowed, even if the schema
 * does not declare them. */
static void check_facts(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    const struct sw_stream *facts = &rs->schema->streams[SW_FACTS];

    for (const struct sw_yaml *v = map == NULL ? NULL : map->first; v != NULL; v = v->next) {
        uint32_t i = SW_FACT_AREA;
        const struct sw_field *field = sw_stream_field(facts, v->key, &i);

        if (field != NULL && i != SW_FACT_AREA)
            check_value(rs, field, v, diag);
        else if (!sw_str_is(v->key, "township") && !sw_str_is(v->key, "village"))
            no_field(facts, SW_FACT_AREA + 1, v, diag);
    }
}

/* The facts about a person that every schema accepts, in addition to those it declares under
 * `person:`. */
static const struct sw_field common_facts[] = {
    {.name = {"name", 4}, .type = SW_FSTRING},
    {.name = {"sex", 3}, .type = SW_FSTRING},
    {.name = {"birth", 5}, .type = SW_FDATE},
    {.name = {"relation", 8}, .type = SW_FSTRING},
};

const struct sw_field *sw_test_person_field(const struct sw_schema *s, struct sw_str name)
{
    uint32_t i = SW_FACT_PERSON;
    const struct sw_field *f = s->persons == NULL ? NULL : sw_stream_field(s->persons, name, &i);

    if (f != NULL && i != SW_FACT_PERSON)
        return f;
    for (i = 0; i < SW_COUNTOF(common_facts); i++) {
        if (sw_str_eq(common_facts[i].name, name))
            return &common_facts[i];
    }
    return NULL;
}

static void no_person_field(struct sw_ruleset *rs, const struct sw_yaml *v, struct sw_diag *diag)
{
    const struct sw_stream *persons = rs->schema->persons;
    struct sw_str names[SW_FIELDS_MAX + SW_COUNTOF(common_facts)];
    size_t n = 0;

    for (uint32_t i = SW_FACT_PERSON + 1; persons != NULL && i < persons->n_fields; i++)
        names[n++] = persons->fields[i].name;
    for (size_t i = 0; i < SW_COUNTOF(common_facts); i++)
        names[n++] = common_facts[i].name;
    test_unknown_name(diag, v->key_at, _("fact of a person"), v->key, names, n);
}

static void check_members(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        for (const struct sw_yaml *v = y->first; v != NULL; v = v->next) {
            const struct sw_field *field = sw_test_person_field(rs->schema, v->key);

            if (field == NULL)
                no_person_field(rs, v, diag);
            else
                check_value(rs, field, v, diag);
        }
    }
}

static void check_stale(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    const struct sw_schema *s = rs->schema;
    struct sw_str *names = SW_ARENA_ARRAY(&rs->arena, struct sw_str, s->n_feeds + 1);

    for (size_t i = 0; i < s->n_feeds; i++)
        names[i] = s->feeds[i].name;
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        size_t i = 0;

        while (i < s->n_feeds && !sw_str_eq(names[i], y->key))
            i++;
        if (i == s->n_feeds)
            test_unknown_name(diag, y->key_at, _("feed"), y->key, names, s->n_feeds);
        else if (s->feeds[i].period == 0)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%.*s has no period in the schema's feeds:, so it is never stale"),
                        SW_STR_ARG(y->key));
    }
}

static void check_households(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *v = map == NULL ? NULL : map->first; v != NULL; v = v->next) {
        if (sw_str_is(v->key, SW_MAIN_HOUSEHOLD))
            sw_diag_add(diag, SW_ERROR, v->key_at,
                        _("%s is the main household; its facts stand under household:"),
                        SW_MAIN_HOUSEHOLD);
        check_facts(rs, v, diag);
    }
}

/* ---- events ------------------------------------------------------------------------------- */

static bool is_key(struct sw_str key)
{
    for (size_t i = 0; i < sw_event_keys.n; i++) {
        if (sw_str_is(key, sw_event_keys.key[i].name))
            return true;
    }
    return false;
}

/* Returns true if a key in an event of a rule test only describes the event, such as `on` (its
 * day), `id` and `of` (its household). Any other key holds the event's data. */
static bool is_metadata_key(struct sw_str key)
{
    return is_key(key) && !sw_str_is(key, "household") && !sw_str_is(key, "members");
}

static void no_stream(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    const struct sw_schema *s = rs->schema;
    struct sw_str names[SW_STREAMS_MAX + 8];
    size_t n = 0;

    for (size_t i = 1; i < s->n_streams; i++)
        names[n++] = s->streams[i].name;
    for (size_t i = 0; i < sw_event_keys.n; i++)
        names[n++] = sw_str(sw_event_keys.key[i].name);
    test_unknown_name(diag, y->key_at, _("event type or key"), y->key, names, n);
}

static void read_payload(struct sw_ruleset *rs, struct sw_test_entry *m, const struct sw_yaml *v,
                         struct sw_diag *diag)
{
    m->data = v;
    if (sw_str_is(v->key, "household")) {
        m->kind = ENTRY_FACTS;
        m->stream = &rs->schema->streams[SW_FACTS];
        check_facts(rs, v, diag);
    } else if (sw_str_is(v->key, "members")) {
        m->kind = ENTRY_PERSONS;
        check_members(rs, v, diag);
    } else {
        m->stream = sw_schema_stream(rs->schema, v->key);
        check_fields(rs, m->stream, v, diag);
        m->person = sw_yaml_get(v, "person");
    }
}

static void read_payloads(struct sw_ruleset *rs, struct sw_test_entry *m, struct sw_diag *diag)
{
    for (const struct sw_yaml *v = m->y->first; v != NULL; v = v->next) {
        if (is_metadata_key(v->key))
            continue;
        if (m->data != NULL)
            sw_diag_add(diag, SW_ERROR, v->key_at,
                        _("%.*s and %.*s are two events; write two entries"),
                        SW_STR_ARG(m->data->key), SW_STR_ARG(v->key));
        else
            read_payload(rs, m, v, diag);
    }
    if (m->data == NULL && m->reverses == NULL)
        sw_diag_add(diag, SW_ERROR, m->y->at, _("this event does not say what happened"));
}

static bool read_event(struct sw_ruleset *rs, struct sw_test_entry *m, struct sw_diag *diag)
{
    size_t errors = diag->errors;

    for (const struct sw_yaml *v = m->y->first; v != NULL; v = v->next) {
        if (m->y->kind == SW_YMAP && !is_key(v->key) &&
            sw_schema_stream(rs->schema, v->key) == NULL)
            no_stream(rs, v, diag);
    }
    m->day = INT32_MIN;
    if (diag->errors > errors || !sw_keys_read(&sw_event_keys, m->y, m, diag))
        return false;
    if (m->day == INT32_MIN)
        m->day = m->on;
    if (m->day < m->on)
        sw_diag_add(diag, SW_ERROR, m->y->at, _("recorded: lies before on:"));
    read_payloads(rs, m, diag);
    return diag->errors == errors;
}

/* Completes a retraction such as {reverses: b1} with the type and subject of the event that it
 * retracts. */
static void resolve_reversal(const struct sw_test *test, struct sw_test_entry *m,
                             struct sw_diag *diag)
{
    for (size_t i = 0; i < test->n_entries; i++) {
        const struct sw_test_entry *other = &test->entry[i];

        if (other->id == NULL || other == m || !sw_str_eq(other->id->text, m->reverses->text))
            continue;
        if (m->data == NULL) {
            m->kind = other->kind;
            m->stream = other->stream;
            m->person = other->person;
        }
        m->of = m->of == NULL ? other->of : m->of;
        m->area = m->area == NULL ? other->area : m->area;
        return;
    }
    sw_diag_add(diag, SW_ERROR, m->reverses->at, _("no event of this test has id: %s"),
                m->reverses->text.p);
}

/* ---- expectations ------------------------------------------------------------------------- */

const char *const sw_expectable[EXPECTABLE] = {
    [EXPECT_SCORE] = "score",     [EXPECT_LEVEL] = "level", [EXPECT_ALERT] = "alert",
    [EXPECT_POINTS] = "points",   [EXPECT_TRUTH] = "truth", [EXPECT_TASK] = "task",
    [EXPECT_MESSAGE] = "message", [EXPECT_CLAIM] = "claim",
};

static void check_level(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_str names[LEVELS_MAX + 1];

    for (size_t i = 0; i <= rs->n_levels; i++) {
        names[i] = rs->level[i].name;
        if (sw_str_eq(y->text, names[i]))
            return;
    }
    test_unknown_name(diag, y->at, _("level"), y->text, names, rs->n_levels + 1);
}

static void check_entry(struct sw_ruleset *rs, const struct sw_yaml *y, uint32_t rule,
                        struct sw_diag *diag)
{
    for (size_t i = 0; i < EXPECTABLE; i++) {
        if (!sw_str_is(y->key, sw_expectable[i]))
            continue;
        if (i >= EXPECT_OF_RULE && rule == SW_NONE)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%s is about a rule, and this test names none with rule:"),
                        sw_expectable[i]);
        else if (i == EXPECT_LEVEL || i == EXPECT_ALERT)
            check_level(rs, y, diag);
        else if (i == EXPECT_CLAIM && !sw_rule_is_claim(&rs->rule[rule]))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("claim: is for rules of kind: benefit or standing"));
    }
}

static void check_one(struct sw_ruleset *rs, const struct sw_yaml *y, uint32_t rule,
                      struct sw_diag *diag)
{
    for (const struct sw_yaml *v = y->first; v != NULL; v = v->next)
        check_entry(rs, v, rule, diag);
    if (y->kind == SW_YSCALAR && rule == SW_NONE)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("a test without rule: expects {score: …, level: …, alert: …}"));
    if (rule != SW_NONE && sw_rule_is_claim(&rs->rule[rule]) &&
        (y->kind == SW_YSCALAR || sw_yaml_get(y, "points") != NULL ||
         sw_yaml_get(y, "task") != NULL))
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("a claim is never on and gives no points or task; expect {claim: …}"));
}

/* Checks what a rule test expects on one day (an entry of `expect:`). The alert levels that it
 * names must exist, and it can expect a rule's result only if the test is about one rule. */
static void check_expectation(struct sw_ruleset *rs, const struct sw_yaml *want, uint32_t rule,
                              struct sw_diag *diag)
{
    if (want->kind != SW_YLIST)
        check_one(rs, want, rule, diag);
    for (const struct sw_yaml *y = want->kind == SW_YLIST ? want->first : NULL; y != NULL;
         y = y->next)
        check_one(rs, y, rule, diag);
}

/* ---- one test ----------------------------------------------------------------------------- */

static void add_entry(struct sw_test *test, struct sw_test_entry m)
{
    size_t i = test->n_entries++;

    for (; i > 0; i--) {
        const struct sw_test_entry *before = &test->entry[i - 1];

        if (before->day < m.day || (before->day == m.day && (before->kind == ENTRY_EXPECTATION) <=
                                                                (m.kind == ENTRY_EXPECTATION)))
            break;
        test->entry[i] = *before;
    }
    test->entry[i] = m;
}

static void read_events(struct sw_ruleset *rs, struct sw_test *test, struct sw_diag *diag)
{
    const struct sw_yaml *events = sw_yaml_get(test->y, "events");

    for (const struct sw_yaml *y = events == NULL ? NULL : events->first; y != NULL; y = y->next) {
        struct sw_test_entry m = {.y = y};

        if (read_event(rs, &m, diag))
            add_entry(test, m);
    }
    for (size_t i = 0; i < test->n_entries; i++) {
        if (test->entry[i].reverses != NULL)
            resolve_reversal(test, &test->entry[i], diag);
    }
}

static void read_expectations(struct sw_ruleset *rs, struct sw_test *test, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = sw_yaml_get(test->y, "expect")->first; y != NULL; y = y->next) {
        struct sw_test_entry m = {.kind = ENTRY_EXPECTATION, .y = y};

        /* Skip an entry with an invalid date, which sw_keys_read() has already reported. */
        if (!sw_date_parse(y->key, &m.day))
            continue;
        if (test->rule != SW_NONE || sw_yaml_get(test->y, "rule") == NULL)
            check_expectation(rs, y, test->rule, diag);
        add_entry(test, m);
    }
}

static void read_entries(struct sw_ruleset *rs, struct sw_test *test, struct sw_diag *diag)
{
    const struct sw_yaml *events = sw_yaml_get(test->y, "events");
    const struct sw_yaml *expect = sw_yaml_get(test->y, "expect");
    size_t n = expect->count + (events == NULL ? 0 : events->count);

    if (expect->count == 0)
        sw_diag_add(diag, SW_ERROR, expect->at,
                    _("a test without expect: {DATE: …} tests nothing"));
    if (n > ENTRIES_MAX)
        sw_diag_add(diag, SW_ERROR, test->y->at, _("more than %d events and expectations"),
                    ENTRIES_MAX);
    if (n == 0 || n > ENTRIES_MAX)
        return;
    test->entry = SW_ARENA_ARRAY(&rs->arena, struct sw_test_entry, n);
    read_events(rs, test, diag);
    read_expectations(rs, test, diag);
    if (test->n_entries > 0 &&
        test->entry[test->n_entries - 1].day - test->entry[0].day > SPAN_MAX_YEARS * 366)
        sw_diag_add(diag, SW_ERROR, test->y->at, _("a test may span %d years"), SPAN_MAX_YEARS);
}

/* Returns the index of the rule that a rule test is about. That is `rule` if the test is written
 * inside a rule's definition; otherwise `rule` is SW_NONE, and the test's `rule:` key decides.
 * Returns SW_NONE if the test names no known rule. */
static uint32_t rule_of(struct sw_ruleset *rs, const struct sw_yaml *test, uint32_t rule,
                        struct sw_diag *diag)
{
    const struct sw_yaml *named = sw_yaml_get(test, "rule");
    struct sw_str *names;
    uint32_t found;

    if (named == NULL)
        return rule;
    found = sw_rule_find(rs, named->text);
    if (found == SW_NONE) {
        names = SW_ARENA_ARRAY(&rs->arena, struct sw_str, rs->n_rules + 1);
        for (size_t i = 0; i < rs->n_rules; i++)
            names[i] = rs->rule[i].name;
        test_unknown_name(diag, named->at, _("rule"), named->text, names, rs->n_rules);
    } else if (rule != SW_NONE && found != rule) {
        sw_diag_add(diag, SW_ERROR, named->at, _("this test is inside the rule %.*s"),
                    SW_STR_ARG(rs->rule[rule].name));
    }
    return rule != SW_NONE ? rule : found;
}

static void read_with(struct sw_ruleset *rs, struct sw_test *test, struct sw_diag *diag)
{
    const struct sw_yaml *with = sw_yaml_get(test->y, "with");
    struct sw_str *names;

    if (with == NULL)
        return;
    names = SW_ARENA_ARRAY(&rs->arena, struct sw_str, rs->n_files + 1);
    for (size_t i = 0; i < rs->n_files; i++)
        names[i] = rs->file[i].file;
    for (const struct sw_yaml *y = with->first; y != NULL; y = y->next) {
        const int64_t file = sw_find_name(y, _("no rule file"), names, NULL, rs->n_files, diag);

        for (uint32_t i = 0; file >= 0 && i < rs->n_rules; i++) {
            if (sw_str_eq(rs->rule[i].source->at.file, rs->file[file].root->at.file))
                sw_rules_add(&test->with, i);
        }
    }
}

struct sw_test *sw_test_read(struct sw_ruleset *rs, const struct sw_yaml *y, uint32_t rule,
                             struct sw_diag *diag)
{
    struct sw_test *test = SW_ARENA_NEW(&rs->arena, struct sw_test);

    test->y = y;
    test->what.file = y->at.file;
    test->what.line = y->at.line;
    if (!sw_keys_read(&sw_test_keys, y, test, diag))
        return NULL;
    test->rule = rule_of(rs, y, rule, diag);
    if (test->rule != SW_NONE) {
        test->what.rule = rs->rule[test->rule].name;
        test->what.label = rs->rule[test->rule].label;
    }
    read_with(rs, test, diag);
    check_facts(rs, sw_yaml_get(y, "household"), diag);
    check_households(rs, sw_yaml_get(y, "households"), diag);
    check_members(rs, sw_yaml_get(y, "members"), diag);
    check_stale(rs, sw_yaml_get(y, "stale"), diag);
    read_entries(rs, test, diag);
    return test;
}

void sw_test_check_params(const struct sw_ruleset *rs, const struct sw_yaml *map,
                          struct sw_diag *diag)
{
    struct sw_str names[PARAMS_MAX];
    struct sw_value value;

    for (size_t i = 0; i < rs->n_params && i < PARAMS_MAX; i++)
        names[i] = rs->param[i].name;
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        int64_t i = sw_param_find(rs, y->key);

        if (i < 0)
            test_unknown_name(diag, y->key_at, _("parameter"), y->key, names, rs->n_params);
        else if (!sw_str_is(y->text, "unset"))
            sw_param_read(&rs->param[i], y, &value, diag);
    }
}
