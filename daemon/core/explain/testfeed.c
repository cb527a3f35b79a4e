/* testfeed.c - supplies a rule test's input to the engine. Areas, households and persons are
 * registered through ordinary registry events. Test events are sent as CloudEvents on the day they
 * were recorded, and ticks advance the days.
 *
 * A household's id is its name in the test. A member of the main household has the name used in the
 * event as id. In any other household the household's name is appended, so that equal names remain
 * different persons. */
#include "core/model/events/cloudevent.h"
#include "testrun_internal.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

/* ---- inputs and days ---------------------------------------------------------------------- */

static void note_tasks(struct sw_trial *t)
{
    for (size_t i = 0; i < t->fx.tasks.n; i++) {
        const struct sw_task_row *made = &t->fx.tasks.at[i];

        if (made->closed != 0)
            continue;
        *SW_ADD(t->tasks) =
            (struct sw_task_row){.household = sw_arena_str(&t->arena, made->household),
                                 .rule = sw_arena_str(&t->arena, made->rule)};
    }
    sw_effects_reset(&t->fx);
}

static void feed(struct sw_trial *t, enum sw_input_kind kind, sw_time now, struct sw_str body)
{
    struct sw_input in = {t->e->ctx.seq + 1, now, kind, body};
    enum sw_refusal why;
    struct sw_err err = {.code = SW_OK};

    if (sw_engine_apply(t->e, &in, &t->fx, &why, &err) == SW_VERDICT_REJECTED)
        sw_trial_fail(t, t->at, "%s", err.text);
    note_tasks(t);
}

static sw_time noon_of(const struct sw_trial *t, sw_day day)
{
    return sw_local_midnight(t->e, day) + 43200 * SW_SECOND;
}

static void tick(struct sw_trial *t, sw_day day)
{
    char text[SW_DATE_SIZE];
    sw_time noon = noon_of(t, day);

    t->at = t->test->y;
    feed(t, SW_IN_TICK, noon > t->e->ctx.received ? noon : t->e->ctx.received,
         sw_str(sw_date_format(day, text)));
}

void sw_trial_advance_to(struct sw_trial *t, sw_day day)
{
    while (sw_engine_due(t->e) <= day)
        tick(t, sw_engine_due(t->e) > t->e->today ? sw_engine_due(t->e) : t->e->today);
    if (t->e->today != day)
        tick(t, day);
}

/* ---- one CloudEvent ----------------------------------------------------------------------- */

/* Starts writing, into t->event, a CloudEvent that a rule test will send to the engine. `at` is the
 * place in the test's YAML to cite in errors. If `id` is NULL, an id is generated. */
static void begin_event(struct sw_trial *t, const struct sw_yaml *at, struct sw_str type,
                        const struct sw_yaml *id, sw_day day, const char *kind,
                        struct sw_str subject)
{
    char made[32];

    snprintf(made, sizeof(made), "auto-%lld", (long long)t->e->ctx.seq);
    t->at = at;
    t->w = (struct sw_jw){.out = &t->event};
    sw_cloudevent_begin(&t->w, id == NULL ? sw_str(made) : id->text, SW_STR("test"), type,
                        sw_arena_printf(&t->arena, "%s/%.*s", kind, SW_STR_ARG(subject)));
    sw_cloudevent_time(&t->w, "time", noon_of(t, day), 0);
}

static void end_event(struct sw_trial *t)
{
    sw_cloudevent_end(&t->w);
    feed(t, SW_IN_EVENT, t->e->ctx.received, sw_buf_view(&t->event));
    sw_buf_clear(&t->event);
}

static bool is_main(struct sw_str household)
{
    return sw_str_is(household, SW_MAIN_HOUSEHOLD);
}

static struct sw_str person_id(struct sw_trial *t, struct sw_str name, struct sw_str household)
{
    return is_main(household)
               ? name
               : sw_arena_printf(&t->arena, "%.*s%.*s", SW_STR_ARG(name), SW_STR_ARG(household));
}

static void put_value(struct sw_trial *t, const struct sw_field *f, const struct sw_yaml *v,
                      struct sw_str household)
{
    struct sw_json json = sw_test_json(&t->arena, f, v);

    sw_jw_key_str(&t->w, v->key);
    if (f != NULL && f->type == SW_FPERSON)
        sw_jw_str(&t->w, person_id(t, v->text, household));
    else if (json.kind == SW_JTRUE || json.kind == SW_JFALSE)
        sw_jw_bool(&t->w, json.kind == SW_JTRUE);
    else if (json.kind == SW_JNUMBER)
        sw_jw_raw(&t->w, v->text);
    else
        sw_jw_str(&t->w, v->text);
}

/* ---- the registry ------------------------------------------------------------------------- */

static void register_area(struct sw_trial *t, struct sw_str code, struct sw_str name,
                          struct sw_str parent)
{

    if (sw_registry_area(&t->e->registry, code) != SW_NONE)
        return;
    begin_event(t, t->test->y, SW_STR("registry.area"), NULL, t->e->today, "area", code);
    sw_cloudevent_data(&t->w);
    sw_jw_member(&t->w, "name", name);
    if (parent.n > 0)
        sw_jw_member(&t->w, "parent", parent);
    end_event(t);
}

/* Registers a village and its township for a rule test, and returns the village's area code. Tests
 * use the village's name as its code; if another township already has a village of that name, the
 * township's name is prepended. */
static struct sw_str register_village(struct sw_trial *t, struct sw_str town, struct sw_str name)
{
    const struct sw_registry *r = &t->e->registry;
    uint32_t there;
    struct sw_str code = name;

    register_area(t, town, town, SW_STR("某县"));
    there = sw_registry_area(r, name);
    if (there != SW_NONE && (r->area[there].parent == SW_NONE ||
                             !sw_str_eq(sw_area_name(r, r->area[there].parent), town)))
        code = sw_arena_printf(&t->arena, "%.*s%.*s", SW_STR_ARG(town), SW_STR_ARG(name));
    register_area(t, code, name, town);
    return code;
}

static struct sw_str fact_text(const struct sw_yaml *facts, const char *key,
                               struct sw_str otherwise)
{
    const struct sw_yaml *y = sw_yaml_get(facts, key);

    return y == NULL ? otherwise : y->text;
}

/* Registers the village that the keys `township` and `village` of a test household's `facts` name,
 * and returns its area code. The default is the village of the test's main household. */
static struct sw_str place_of(struct sw_trial *t, const struct sw_yaml *facts)
{
    struct sw_str town = fact_text(facts, "township", t->town);
    bool is_near = sw_str_eq(town, t->town);

    return register_village(t, town,
                            fact_text(facts, "village", is_near ? t->village : SW_STR("某村")));
}

/* Sends the household facts that the entry `m` of a rule test gives to the engine, as a
 * registry.household event. An empty `area` leaves the household's area unchanged. */
static void feed_facts(struct sw_trial *t, const struct sw_test_entry *m, struct sw_str household,
                       struct sw_str area)
{
    const struct sw_stream *facts = &t->e->rules->schema->streams[SW_FACTS];

    begin_event(t, m->y, SW_STR("registry.household"), m->id, m->on, "household", household);
    if (m->reverses != NULL)
        sw_jw_member(&t->w, "reverses", m->reverses->text);
    if (m->data == NULL && area.n == 0) {
        end_event(t);
        return;
    }
    sw_cloudevent_data(&t->w);
    if (area.n > 0)
        sw_jw_member(&t->w, "area", area);
    for (const struct sw_yaml *v = m->data == NULL ? NULL : m->data->first; v != NULL;
         v = v->next) {
        const struct sw_field *f = sw_stream_field(facts, v->key, NULL);

        if (f != NULL)
            put_value(t, f, v, household);
    }
    end_event(t);
}

/* Registers a person of a rule test as a member of `household`, by sending the engine a
 * registry.person event with the person's `facts`, which may be NULL. */
static void feed_person(struct sw_trial *t, struct sw_str name, const struct sw_yaml *facts,
                        sw_day on, struct sw_str household)
{

    begin_event(t, facts == NULL ? t->test->y : facts, SW_STR("registry.person"), NULL, on,
                "person", person_id(t, name, household));
    sw_cloudevent_data(&t->w);
    sw_jw_member(&t->w, "household", household);
    for (const struct sw_yaml *v = facts == NULL ? NULL : facts->first; v != NULL; v = v->next)
        put_value(t, sw_test_person_field(t->e->rules->schema, v->key), v, household);
    end_event(t);
}

static void feed_members(struct sw_trial *t, const struct sw_yaml *members, sw_day on,
                         struct sw_str household)
{
    for (const struct sw_yaml *y = members == NULL ? NULL : members->first; y != NULL; y = y->next)
        feed_person(t, y->key, y, on, household);
}

static void register_person(struct sw_trial *t, struct sw_str name, struct sw_str household)
{
    struct sw_str id = person_id(t, name, household);

    if (sw_registry_person(&t->e->registry, id) == SW_NONE)
        feed_person(t, name, NULL, t->e->today, household);
}

/* Registers the persons and areas that the event `m` of a rule test refers to, unless they exist.
 * Persons join `household`, and areas are placed in the township of the household that the test is
 * about. */
static void register_named(struct sw_trial *t, const struct sw_test_entry *m,
                           struct sw_str household)
{
    if (m->stream->scope == SW_PERSON)
        register_person(t, m->person->text, household);
    for (const struct sw_yaml *v = m->data == NULL ? NULL : m->data->first; v != NULL;
         v = v->next) {
        const struct sw_field *f = sw_stream_field(m->stream, v->key, NULL);

        if (f != NULL && f->type == SW_FPERSON)
            register_person(t, v->text, household);
        else if (f != NULL && f->type == SW_FAREA)
            register_area(t, v->text, v->text, t->town);
    }
}

/* ---- events ------------------------------------------------------------------------------- */

static struct sw_str area_of(const struct sw_trial *t, const struct sw_test_entry *m,
                             struct sw_str household)
{
    const struct sw_registry *r = &t->e->registry;
    uint32_t h = sw_registry_household(r, household);

    if (m->area != NULL)
        return m->area->text;
    return h == SW_NONE || r->household[h].area == SW_NONE ? t->village
                                                           : sw_area_code(r, r->household[h].area);
}

static void feed_event(struct sw_trial *t, const struct sw_test_entry *m, struct sw_str household)
{

    register_named(t, m, household);
    if (m->stream->scope == SW_AREA)
        begin_event(t, m->y, m->stream->name, m->id, m->on, "area", area_of(t, m, household));
    else if (m->stream->scope == SW_PERSON)
        begin_event(t, m->y, m->stream->name, m->id, m->on, "person",
                    person_id(t, m->person->text, household));
    else
        begin_event(t, m->y, m->stream->name, m->id, m->on, "household", household);
    if (m->reverses != NULL)
        sw_jw_member(&t->w, "reverses", m->reverses->text);
    if (m->data == NULL) {
        end_event(t);
        return;
    }
    sw_cloudevent_data(&t->w);
    for (const struct sw_yaml *v = m->data->first; v != NULL; v = v->next) {
        const struct sw_field *f = sw_stream_field(m->stream, v->key, NULL);

        if (f != NULL)
            put_value(t, f, v, household);
    }
    end_event(t);
}

static void feed_one(struct sw_trial *t, const struct sw_test_entry *m, struct sw_str household)
{
    bool moves = m->kind == ENTRY_FACTS && (sw_yaml_get(m->data, "village") != NULL ||
                                            sw_yaml_get(m->data, "township") != NULL);

    if (m->kind == ENTRY_EVENT)
        feed_event(t, m, household);
    else if (m->kind == ENTRY_FACTS)
        feed_facts(t, m, household, moves ? place_of(t, m->data) : SW_STR(""));
    else
        feed_members(t, m->data, m->on, household);
}

/* Calls `each` for every household named by the key `of:` of a test entry, which is one name or a
 * list. */
static void each_of(struct sw_trial *t, const struct sw_test_entry *m,
                    void (*each)(struct sw_trial *, const struct sw_test_entry *, struct sw_str))
{
    if (m->of == NULL)
        each(t, m, SW_STR(SW_MAIN_HOUSEHOLD));
    else if (m->of->kind == SW_YSCALAR)
        each(t, m, m->of->text);
    else
        for (const struct sw_yaml *y = m->of->first; y != NULL; y = y->next)
            each(t, m, y->text);
}

void sw_trial_feed(struct sw_trial *t, const struct sw_test_entry *m)
{
    each_of(t, m, feed_one);
}

/* ---- test setup --------------------------------------------------------------------------- */

static void register_household(struct sw_trial *t, const struct sw_test_entry *m, struct sw_str id)
{
    if (sw_registry_household(&t->e->registry, id) == SW_NONE)
        feed_facts(t, m, id, place_of(t, m->data));
}

/* Registers the household `id` of a rule test, with the facts that the test gives for it, unless it
 * exists. If `facts` is NULL, only its village is set. */
static void register_with_facts(struct sw_trial *t, const struct sw_yaml *facts, struct sw_str id)
{
    struct sw_test_entry m = {.kind = ENTRY_FACTS, .y = facts, .data = facts, .on = t->e->today};

    if (facts == NULL)
        m.y = t->test->y;
    register_household(t, &m, id);
}

static void register_mentioned(struct sw_trial *t, const struct sw_test_entry *m, struct sw_str id)
{
    (void)m;
    register_with_facts(t, NULL, id);
}

/* Marks every feed as always up to date for a rule test, except those that the test lists under
 * `stale:` in order to simulate an office that has stopped sending data. */
static void setup_feeds(struct sw_trial *t)
{
    const struct sw_schema *s = t->e->rules->schema;
    const struct sw_yaml *stale = sw_yaml_get(t->test->y, "stale");

    for (size_t i = 0; i < s->n_feeds; i++) {
        sw_day heard = SW_DAY_NEVER / 2;

        for (const struct sw_yaml *y = stale == NULL ? NULL : stale->first; y != NULL;
             y = y->next) {
            if (sw_str_eq(y->key, s->feeds[i].name))
                sw_date_parse(y->text, &heard);
        }
        sw_feed_set_last_heard(t->e, (uint32_t)i, heard);
    }
}

void sw_trial_setup(struct sw_trial *t)
{
    const struct sw_test *test = t->test;
    const struct sw_yaml *main = sw_yaml_get(test->y, "household");
    const struct sw_yaml *further = sw_yaml_get(test->y, "households");

    setup_feeds(t);
    tick(t, test->entry[0].day - 1);
    t->town = fact_text(main, "township", SW_STR("某镇"));
    register_area(t, SW_STR("某县"), SW_STR("某县"), SW_STR(""));
    t->village = register_village(t, t->town, fact_text(main, "village", SW_STR("某村")));
    register_with_facts(t, main, SW_STR(SW_MAIN_HOUSEHOLD));
    for (const struct sw_yaml *y = further == NULL ? NULL : further->first; y != NULL; y = y->next)
        register_with_facts(t, y, y->key);
    for (size_t i = 0; i < test->n_entries; i++) {
        const struct sw_test_entry *m = &test->entry[i];

        if (m->area != NULL)
            register_area(t, m->area->text, m->area->text, t->town);
        if (m->kind != ENTRY_EXPECTATION)
            each_of(t, m, register_mentioned);
    }
    feed_members(t, sw_yaml_get(test->y, "members"), t->e->today, SW_STR(SW_MAIN_HOUSEHOLD));
}
