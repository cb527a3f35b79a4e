/* old_values.c - copies the values of a register entry, and words those that have changed. */
#include "core/engine/state/saving/old_values.h"
#include "core/engine/state/fact_text.h"
#include "core/engine/state/records.h"
#include "core/engine/state/state.h"
#include "core/model/register/members.h"
#include "core/model/register/register_rows.h"

/* ---- wording ------------------------------------------------------------------------------ */

static struct sw_str text_of(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    const struct sw_registry *r = &e->registry;

    if (v.kind == SW_KUNKNOWN)
        return SW_STR("");
    if (f->type == SW_FAREA)
        return sw_place_name(e, AREA_BIT | (uint32_t)v.i, true);
    if (f->type == SW_FPERSON)
        return sw_registry_text(r, r->person[v.i].shown);
    if (v.kind == SW_KSTRING)
        return sw_named_label(e, f, sw_value_text(v));
    if (v.kind == SW_KMONEY)
        return sw_arena_printf(&e->arena, "%s元", sw_fact_text(e, f, v).p);
    return sw_fact_text(e, f, v);
}

/* Returns the change of a field. `whose` precedes its label. */
static struct sw_field_change change_of(struct sw_engine *e, const struct sw_field *f,
                                        struct sw_str whose, struct sw_value before,
                                        struct sw_value after)
{
    return (struct sw_field_change){
        f->name,
        sw_arena_printf(&e->arena, "%.*s%.*s", SW_STR_ARG(whose), SW_STR_ARG(sw_field_label(f))),
        text_of(e, f, before), text_of(e, f, after), f->is_sensitive};
}

static const struct sw_value *copy_of(struct sw_engine *e, const struct sw_value *value, uint32_t n)
{
    struct sw_value *copy = SW_ARENA_ARRAY(&e->arena, struct sw_value, n);

    for (uint32_t i = 0; i < n; i++)
        copy[i] = value[i].kind == SW_KSTRING
                      ? sw_value_str(sw_arena_str(&e->arena, sw_value_text(value[i])))
                      : value[i];
    return copy;
}

/* ---- households and persons --------------------------------------------------------------- */

#define FIELD(name_, label_)                                                                       \
    {                                                                                              \
        .name = {name_, sizeof(name_) - 1}, .label = {label_, sizeof(label_) - 1},                 \
        .type = SW_FSTRING                                                                         \
    }

/* What the register has about an entry besides the facts of schema.yaml. Their values come first.
 */
enum { STANDING, NUMBER, NAME, IDNO, CADRES, BUILT_IN };
static const struct sw_field built_in[BUILT_IN] = {
    [STANDING] = FIELD("standing", "在册情况"),
    [NUMBER] = FIELD("household", "户编号"),
    [NAME] = FIELD("name", "姓名"),
    [IDNO] = FIELD("idno", "证件号码"),
    [CADRES] = FIELD("cadres", "帮扶责任人"),
};

/* Returns the stream of an entry's facts, or NULL if it has none. */
static const struct sw_stream *facts_of(const struct sw_engine *e, enum sw_entity entity)
{
    const struct sw_schema *s = e->rules->schema;

    return entity == SW_EHOUSEHOLD ? &s->streams[SW_FACTS]
           : entity == SW_EPERSON  ? s->persons
                                   : NULL;
}

static uint32_t value_count(const struct sw_engine *e, enum sw_entity entity)
{
    return BUILT_IN + (facts_of(e, entity) == NULL ? 0 : facts_of(e, entity)->n_fields);
}

static struct sw_value standing_of(bool is_current)
{
    return sw_value_str(sw_str(is_current ? "在册" : "不在册"));
}

static void read_household(struct sw_engine *e, uint32_t h, sw_day day, struct sw_value *value)
{
    sw_day until[SW_FIELDS_MAX];

    value[STANDING] = standing_of(e->registry.household[h].standing.ended == SW_END_NONE);
    value[NUMBER] = sw_value_str(sw_household_number(&e->registry, h));
    sw_household_facts(&e->registry, e->rules->schema, h, day, value + BUILT_IN, until);
}

static void read_person(struct sw_engine *e, uint32_t person, sw_day day, struct sw_value *value)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_person *p = &r->person[person];

    value[STANDING] = standing_of(p->standing.ended == SW_END_NONE);
    value[NUMBER] = sw_value_str(sw_household_id(e, p->household));
    value[NAME] = sw_value_str(sw_registry_text(r, p->shown));
    if (p->idno != SW_NONE)
        value[IDNO] = sw_value_str(sw_intern_text(&r->idno, p->idno));
    if (e->rules->schema->persons == NULL)
        return;
    sw_history_stated(&r->household[p->household].history, e->rules->schema->persons,
                      (struct sw_fact_filter){person, sw_stamp(day, UINT16_MAX), false},
                      value + BUILT_IN);
    value[BUILT_IN + SW_FACT_PERSON] = sw_value_unknown(0);
}

static void read_cadres(struct sw_engine *e, uint32_t h, sw_day day, struct sw_value *value)
{
    const struct sw_registry *r = &e->registry;
    uint32_t at = r->household[h].assignment;
    struct sw_buf names = {0};

    for (uint32_t cadre; (cadre = sw_assigned_next(r, day, &at)) != SW_NONE;)
        sw_buf_printf(&names, "%s%.*s", names.n > 0 ? "、" : "",
                      SW_STR_ARG(sw_registry_text(r, r->cadre[cadre].name)));
    value[CADRES] = sw_value_str(sw_buf_move(&names, &e->arena));
}

/* Fills `value` for the entry that `of` names. Returns false if that is not registered. */
static bool read_values(struct sw_engine *e, const struct sw_old_values *of, struct sw_value *value)
{
    const uint32_t i = of->entity == SW_EPERSON ? sw_registry_person(&e->registry, of->id)
                                                : sw_registry_household(&e->registry, of->id);

    for (uint32_t k = value_count(e, of->entity); k-- > 0;)
        value[k] = sw_value_unknown(0);
    if (i == SW_NONE)
        return false;
    if (of->entity == SW_EHOUSEHOLD)
        read_household(e, i, of->day, value);
    else if (of->entity == SW_EPERSON)
        read_person(e, i, of->day, value);
    else
        read_cadres(e, i, of->day, value);
    return true;
}

static struct sw_old_values copy_values(struct sw_engine *e, enum sw_entity entity,
                                        struct sw_str id, sw_day day)
{
    struct sw_old_values old = {entity, id, .day = day > e->today ? day : e->today};
    struct sw_value value[BUILT_IN + SW_FIELDS_MAX];

    old.is_new = !read_values(e, &old, value);
    old.value = copy_of(e, value, value_count(e, entity));
    return old;
}

struct sw_old_values sw_old_values_of(struct sw_engine *e, enum sw_entity entity, uint32_t index)
{
    const struct sw_registry *r = &e->registry;

    if (!sw_is_auditing(e) || (entity != SW_EHOUSEHOLD && entity != SW_EPERSON))
        return SW_NO_OLD_VALUES;
    return copy_values(
        e, entity,
        sw_arena_str(
            &e->arena,
            sw_intern_text(entity == SW_EPERSON ? &r->person_id : &r->household_id, index)),
        e->today);
}

/* A member's facts are all sensitive, because even their labels may disclose an illness. */
static void compare_values(struct sw_engine *e, const struct sw_old_values *old,
                           struct sw_field_changes *out)
{
    const bool is_person = old->entity == SW_EPERSON;
    struct sw_value now[BUILT_IN + SW_FIELDS_MAX];
    struct sw_str whose = SW_STR("");

    if (read_values(e, old, now) && is_person)
        whose = sw_arena_printf(&e->arena, "成员%.*s的", SW_STR_ARG(sw_value_text(now[NAME])));
    for (uint32_t i = 0; i < value_count(e, old->entity); i++) {
        struct sw_field_change change;

        if (sw_is_same_fact(old->value[i], now[i]))
            continue;
        change = change_of(
            e, i < BUILT_IN ? &built_in[i] : &facts_of(e, old->entity)->fields[i - BUILT_IN], whose,
            old->value[i], now[i]);
        change.is_sensitive |= is_person && i >= BUILT_IN;
        sw_field_changes_add(out, change);
    }
}

/* ---- any entry of the register ------------------------------------------------------------ */

/* Compares an event about an area or about staff with the register. */
static struct sw_old_values compare_ahead(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_row_change *row = SW_ARENA_NEW(&e->arena, struct sw_row_change);
    struct sw_err err;

    if (sw_row_compare(&e->registry, &e->arena, e->rules->schema, env, e->now, row, &err) !=
        SW_ACCEPTED)
        return SW_NO_OLD_VALUES;
    return (struct sw_old_values){row->entity, row->id, row->effect == SW_ROW_ADDS,
                                  .value = copy_of(e, row->before, row->fields->n_fields),
                                  .compared = row};
}

static struct sw_old_values copy_entry(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str id = env->subject;
    sw_day day = e->today;
    struct sw_old_values old;

    if (sw_str_is(env->type, "registry.match"))
        return SW_NO_OLD_VALUES;
    if (env->has_time && env->time > e->now)
        day = sw_local_day(e, env->time);
    if (sw_str_drop_front(&id, "household/"))
        return copy_values(e, SW_EHOUSEHOLD, id, day);
    if (sw_str_drop_front(&id, "person/"))
        return copy_values(e, SW_EPERSON, id, day);
    id = sw_json_word(env->data, "household");
    if (id.n == 0 || !sw_str_is(env->type, "registry.assignment"))
        return compare_ahead(e, env);
    (void)sw_date_parse(sw_json_text(env->data, "from"), &day);
    old = copy_values(e, SW_EASSIGNMENT, id, day);
    old.is_new = old.is_new || sw_value_text(old.value[CADRES]).n == 0;
    return old;
}

struct copier {
    struct sw_engine *e;
    struct sw_old_values old;
};

static void copy_before(void *ctx, const struct sw_envelope *env)
{
    struct copier *c = ctx;

    c->old = copy_entry(c->e, env);
}

struct sw_old_values sw_apply_to_registry(struct sw_engine *e, const struct sw_envelope *env,
                                          struct sw_changed *changed)
{
    struct copier c = {e, SW_NO_OLD_VALUES};
    const struct sw_before_apply before = {copy_before, &c};

    e->ctx.why = sw_registry_apply_with(&e->registry, &e->arena, e->rules->schema, env, e->now,
                                        sw_is_auditing(e) ? &before : NULL, e->ctx.compared,
                                        changed, e->ctx.err);
    return c.old;
}

void sw_old_values_compare(struct sw_engine *e, const struct sw_old_values *old,
                           struct sw_field_changes *out)
{
    const struct sw_row_change *row = old->compared;

    if (row == NULL && old->entity != SW_ENTITIES)
        compare_values(e, old, out);
    for (uint32_t i = 0; row != NULL && i < row->fields->n_fields; i++) {
        if (row->entry == SW_NONE || row->field[i] == SW_FIELD_CHANGED)
            sw_field_changes_add(out, change_of(e, &row->fields->fields[i], SW_STR(""),
                                                old->value[i], row->after[i]));
    }
}

/* ---- records ------------------------------------------------------------------------------ */

const struct sw_value *sw_old_record(struct sw_engine *e, uint32_t household,
                                     const struct sw_stream *st, uint64_t key)
{
    for (struct sw_records r = sw_records_of(e, household, st->id, 0); sw_records_next(&r);) {
        if (r.marks.key == key)
            return copy_of(e, r.value, st->n_fields);
    }
    return NULL;
}

/* Checks whether a value only repeats the author of the record, as the visitor of a visit does. */
static bool is_author(const struct sw_engine *e, struct sw_value value)
{
    const struct sw_author *author = &e->ctx.author;

    return value.kind == SW_KSTRING && author->cadre != SW_NONE && author->unix_account.n == 0 &&
           sw_str_eq(sw_value_text(value), sw_cadre_id(e, author->cadre));
}

void sw_records_compare(struct sw_engine *e, const struct sw_stream *st,
                        const struct sw_value *before, const struct sw_value *after,
                        struct sw_field_changes *out)
{
    const struct sw_value none = sw_value_unknown(0);

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        struct sw_field_change change =
            change_of(e, f, SW_STR(""), before ? before[i] : none, after ? after[i] : none);

        if (f->label.n == 0 && f->type != SW_FPERSON && f->type != SW_FENUM)
            continue;
        if (before == NULL && after != NULL && is_author(e, after[i]))
            continue;
        if (f->label.n == 0)
            change.label = sw_str(f->type == SW_FPERSON ? "成员" : "类别");
        change.is_sensitive = true;
        sw_field_changes_add(out, change);
    }
}
