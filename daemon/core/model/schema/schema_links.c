/* schema_links.c - reads the stream settings that refer to fields by name: `cap:` (how CAP alerts
 * become events), `compare:` (the registry fact to compare lists with), `sets:`, `review:`,
 * `end_hour:`, `covers:` and `changed_by:`. The tables in schema_keys.c have checked their
 * structure; this file checks names and values. */
#include "base/text/i18n.h"
#include "core/model/register/facts.h"
#include "schema_internal.h"

/* In schema.yaml, `compare.all` lists the values of a registered fact that oblige a household or
 * person to appear in a department's list. Only the values 0 to 63 can be listed, because they are
 * stored as a 64-bit mask. */
enum { VALUES = 64 };

static const struct sw_field *field_named(const struct sw_stream *st, struct sw_str name,
                                          struct sw_place at, uint32_t *index, struct sw_diag *diag)
{
    const struct sw_field *f = st == NULL ? NULL : sw_stream_field(st, name, index);
    struct sw_str of = st == NULL ? SW_STR(SW_PERSON_FACTS) : st->name;

    if (f == NULL)
        sw_diag_add(diag, SW_ERROR, at, _("%.*s has no field %.*s"), SW_STR_ARG(of),
                    SW_STR_ARG(name));
    return f;
}

/* Returns the stream of facts to which the fact `name` of an event belongs. An event about a person
 * can also show a fact of the household, such as receiving 低保. */
static const struct sw_stream *facts_for(const struct sw_schema *s, const struct sw_stream *st,
                                         struct sw_str name)
{
    const struct sw_stream *household = &s->streams[SW_FACTS];

    return sw_stream_person(st) != SW_NONE && sw_stream_field(household, name, NULL) == NULL
               ? s->persons
               : household;
}

static bool is_discrete(const struct sw_field *f)
{
    return f->type == SW_FENUM || f->type == SW_FINT || f->type == SW_FBOOL;
}

/* Converts a value of an enum, bool, int or money field to an integer from 0 to end - 1. If the
 * value is invalid, adds an error and returns 0. */
static int64_t value_named(const struct sw_field *f, const struct sw_yaml *y, int64_t end,
                           struct sw_diag *diag)
{
    int64_t i = -1;

    if (f->type == SW_FENUM)
        i = sw_enum_find(f->of, y->text);
    else if (f->type == SW_FBOOL && (sw_str_is(y->text, "true") || sw_str_is(y->text, "false")))
        i = sw_str_is(y->text, "true");
    else if (f->type == SW_FINT || f->type == SW_FMONEY)
        sw_str_int(y->text, &i);
    if (i >= 0 && i < end)
        return i;
    sw_diag_add(diag, SW_ERROR, y->at, _("%.*s has no value \"%.*s\"%s"), SW_STR_ARG(f->name),
                SW_STR_ARG(y->text), "");
    return 0;
}

/* ---- cap: --------------------------------------------------------------------------------- */

static void check_cap_field(const struct sw_stream *st, const struct sw_yaml *y,
                            struct sw_diag *diag)
{
    uint32_t i = 0;
    const struct sw_field *f = field_named(st, y->key, y->key_at, &i, diag);
    const struct sw_yaml *words = sw_yaml_get(y, "words");

    if (f == NULL || f->type == SW_FDATE || i + 1 == st->end_hour)
        return;
    if (!is_discrete(f) || words == NULL) {
        sw_diag_add(diag, SW_ERROR, y->key_at,
                    _("cap: fills dates, and by words: an enum, int or bool"));
        return;
    }
    for (const struct sw_yaml *word = words->first; word != NULL; word = word->next)
        value_named(f, word, INT64_MAX, diag);
    if (sw_yaml_get(y, "else") != NULL)
        value_named(f, sw_yaml_get(y, "else"), INT64_MAX, diag);
}

static void check_cap(const struct sw_stream *st, struct sw_diag *diag)
{
    if (st->scope != SW_AREA)
        sw_diag_add(diag, SW_ERROR, st->cap->key_at,
                    _("cap: alerts are about places; write scope: area"));
    for (const struct sw_yaml *y = st->cap->first; y != NULL; y = y->next)
        check_cap_field(st, y, diag);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_yaml *y = st->cap->first;

        while (y != NULL && !sw_str_eq(y->key, st->fields[i].name))
            y = y->next;
        if (y == NULL && !st->fields[i].optional)
            sw_diag_add(diag, SW_ERROR, st->cap->key_at, _("%.*s: the field %.*s is missing"),
                        SW_STR_ARG(st->cap->key), SW_STR_ARG(st->fields[i].name));
    }
}

/* ---- end_hour: and review: ---------------------------------------------------------------- */

static void read_end_hour(struct sw_stream *st, const struct sw_yaml *y, struct sw_diag *diag)
{
    uint32_t i;
    const struct sw_field *f = sw_stream_field(st, y->text, &i);

    if (f != NULL && f->type == SW_FNUMBER && st->end != 0 && st->scope == SW_AREA)
        st->end_hour = i + 1;
    else
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("end_hour: names a number field of %.*s, which needs end: and scope: area"),
                    SW_STR_ARG(st->name));
}

/* Checks a map from fields to lists of their values. `map` may be NULL. */
static void check_values(const struct sw_stream *st, const struct sw_yaml *map,
                         struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        const struct sw_field *f = field_named(st, y->key, y->key_at, NULL, diag);

        if (f != NULL && map == st->review && (f->type != SW_FENUM || st->scope != SW_AREA)) {
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("review: takes enum fields, of a type with scope: area"));
            continue;
        }
        for (const struct sw_yaml *v = y->first; f != NULL && v != NULL; v = v->next)
            value_named(f, v, INT64_MAX, diag);
    }
}

/* ---- while_member:, covers: and changed_by: ----------------------------------------------- */

static void read_covers(struct sw_stream *st, const struct sw_yaml *y, struct sw_diag *diag)
{
    uint32_t i;
    const struct sw_field *f = sw_stream_field(st, y->text, &i);

    if (f != NULL && f->type == SW_FINT && st->while_member)
        st->covers = i + 1;
    else
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("covers: names an int field of %.*s, which needs while_member: true"),
                    SW_STR_ARG(st->name));
}

/* Returns the id of the stream that `y` names, or 0 after an error. */
static uint16_t change_named(const struct sw_schema *s, const struct sw_yaml *y,
                             const struct sw_yaml *kind, struct sw_diag *diag)
{
    const struct sw_stream *st = sw_schema_stream(s, y->text);
    const struct sw_field *f = st == NULL ? NULL : sw_stream_field(st, SW_STR("kind"), NULL);

    if (f == NULL || f->type != SW_FENUM || st->scope == SW_AREA || st->retention > 0) {
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("changed_by: %.*s must be a type of household event that has an enum field "
                      "kind and no retention:"),
                    SW_STR_ARG(y->text));
        return 0;
    }
    value_named(f, kind, INT64_MAX, diag);
    return st->id;
}

static void read_changed_by(struct sw_schema *s, struct sw_stream *st, const struct sw_yaml *y,
                            struct sw_diag *diag)
{
    const struct sw_yaml *kind = sw_yaml_get(y, "kind");

    if (st->replaces == SW_REPLACES_NONE || !st->while_member)
        sw_diag_add(diag, SW_ERROR, y->key_at,
                    _("changed_by: is for lists with replaces: and while_member: true"));
    st->changed_by =
        (struct sw_changed_by){change_named(s, sw_yaml_get(y, "grant"), kind, diag),
                               change_named(s, sw_yaml_get(y, "stop"), kind, diag), kind->text};
    s->streams[st->changed_by.grant].grants = true;
}

static void read_period(struct sw_schema *s, struct sw_stream *st, const struct sw_yaml *y,
                        struct sw_diag *diag)
{
    if (st->while_member && (sw_stream_person(st) == SW_NONE || st->scope == SW_AREA))
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "while_member"),
                    _("while_member: needs a field of type person that says who"));
    if (sw_yaml_get(y, "covers") != NULL)
        read_covers(st, sw_yaml_get(y, "covers"), diag);
    if (sw_yaml_get(y, "changed_by") != NULL)
        read_changed_by(s, st, sw_yaml_get(y, "changed_by"), diag);
}

/* ---- compare: ----------------------------------------------------------------------------- */

static void read_denial(struct sw_compare *c, const struct sw_yaml *y, struct sw_diag *diag)
{
    const struct sw_yaml *fact = sw_yaml_get(y, "fact");
    const struct sw_field *f = field_named(c->facts, fact->text, fact->at, &c->denier, diag);

    for (const struct sw_yaml *v = sw_yaml_get(y, "is")->first; f != NULL && v != NULL; v = v->next)
        c->denials |= UINT64_C(1) << value_named(f, v, VALUES, diag);
}

static void read_compare(const struct sw_schema *s, struct sw_stream *st, const struct sw_yaml *y,
                         struct sw_diag *diag)
{
    static const struct sw_field is_listed = {.type = SW_FBOOL};
    const struct sw_yaml *fact = sw_yaml_get(y, "fact");
    const struct sw_yaml *field = sw_yaml_get(y, "field");
    const struct sw_yaml *all = sw_yaml_get(y, "all");
    struct sw_compare *c = &st->compare;
    const struct sw_field *ours;
    const struct sw_field *theirs;

    if (st->replaces == SW_REPLACES_NONE || st->scope == SW_AREA)
        sw_diag_add(diag, SW_ERROR, y->key_at,
                    _("compare: is for lists of households or persons, whose type has replaces:"));
    c->facts = facts_for(s, st, fact->text);
    c->field = SW_NONE;
    ours = field_named(c->facts, fact->text, fact->at, &c->fact, diag);
    theirs = field == NULL ? &is_listed : field_named(st, field->text, field->at, &c->field, diag);
    if (ours == NULL || theirs == NULL)
        return;
    if (!is_discrete(ours) || ours->type != theirs->type || ours->of != theirs->of)
        sw_diag_add(diag, SW_ERROR, y->key_at,
                    _("compare: fact and field must be the same enum, or both int or bool"));
    for (const struct sw_yaml *v = all == NULL ? NULL : all->first; v != NULL; v = v->next)
        c->all |= UINT64_C(1) << value_named(ours, v, VALUES, diag);
    if (sw_yaml_get(y, "denied_by") != NULL)
        read_denial(c, sw_yaml_get(y, "denied_by"), diag);
}

/* ---- sets: -------------------------------------------------------------------------------- */

/* Checks whether events may set a fact. Who is monitored, and who belongs where, is changed only
 * through the register, where another officer is notified. */
static bool is_settable(const struct sw_field *fact)
{
    return (is_discrete(fact) || fact->type == SW_FMONEY || fact->type == SW_FNUMBER) &&
           !sw_str_is(fact->name, "monitored") && !sw_str_is(fact->name, "kind") &&
           !sw_str_is(fact->name, "members_n");
}

/* Reads a setter's `when:`. Returns false unless it names exactly one enum field. */
static bool read_when(struct sw_setter *s, const struct sw_yaml *when, struct sw_diag *diag)
{
    const struct sw_field *f =
        when->count == 1 ? sw_stream_field(s->events, when->first->key, &s->when) : NULL;

    if (f == NULL || f->type != SW_FENUM)
        return false;
    for (const struct sw_yaml *v = when->first->first; v != NULL; v = v->next)
        s->among |= UINT64_C(1) << value_named(f, v, VALUES, diag);
    return true;
}

static void read_setter(struct sw_schema *schema, struct sw_stream *st, const struct sw_yaml *y,
                        struct sw_diag *diag)
{
    const struct sw_yaml *fact = sw_yaml_get(y, "fact");
    const struct sw_yaml *field = sw_yaml_get(y, "field");
    const struct sw_yaml *value = sw_yaml_get(y, "value");
    const struct sw_yaml *when = sw_yaml_get(y, "when");
    struct sw_setter *s = SW_ARENA_NEW(&schema->arena, struct sw_setter);
    const struct sw_field *ours, *theirs;

    *s = (struct sw_setter){
        .events = st, .field = SW_NONE, .when = SW_NONE, .undated_days = schema->undated_days};
    if (st->sets == NULL) /* the first fact decides for all of them */
        st->sets = facts_for(schema, st, fact->text);
    ours = field_named(st->sets, fact->text, fact->at, &s->fact, diag);
    theirs = field == NULL ? ours : field_named(st, field->text, field->at, &s->field, diag);
    if (ours == NULL || theirs == NULL)
        return;
    if (!is_settable(ours) || ours->type != theirs->type || ours->of != theirs->of)
        sw_diag_add(diag, SW_ERROR, y->at, _("sets: this event cannot set %.*s"),
                    SW_STR_ARG(ours->name));
    if (st->scope == SW_AREA || st->retention > 0)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("sets: is not for types with retention: or scope: area"));
    if (when != NULL && !read_when(s, when, diag))
        sw_diag_add(diag, SW_ERROR, when->at, _("when: takes one enum field of the event"));
    s->value = sw_value_unknown(s->fact);
    if (value != NULL) {
        const int64_t i = value_named(ours, value, INT64_MAX, diag);

        s->value = ours->type == SW_FBOOL  ? sw_value_bool(i != 0)
                   : ours->type == SW_FINT ? sw_value_int(i)
                                           : (struct sw_value){.kind = SW_KENUM, .i = i};
    }
    s->next = st->sets->setters;
    schema->streams[st->sets->id].setters = s;
}

void sw_schema_read_links(struct sw_schema *s, const struct sw_yaml *events, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = events == NULL ? NULL : events->first; y != NULL; y = y->next) {
        const struct sw_stream *st = sw_schema_stream(s, y->key);
        const struct sw_yaml *sets = st == NULL ? NULL : sw_yaml_get(y, "sets");

        if (st != NULL && sw_yaml_get(y, "end_hour") != NULL)
            read_end_hour(&s->streams[st->id], sw_yaml_get(y, "end_hour"), diag);
        if (st != NULL)
            read_period(s, &s->streams[st->id], y, diag);
        if (st != NULL) {
            check_values(st, st->review, diag);
            check_values(st, st->good_when, diag);
        }
        if (st != NULL && st->cap != NULL)
            check_cap(st, diag);
        if (st != NULL && sw_yaml_get(y, "compare") != NULL)
            read_compare(s, &s->streams[st->id], sw_yaml_get(y, "compare"), diag);
        for (const struct sw_yaml *v = sets == NULL ? NULL : sets->first; v != NULL; v = v->next)
            read_setter(s, &s->streams[st->id], v, diag);
    }
}
