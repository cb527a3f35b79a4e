/* missing.c - finds what to ask: the names that left an expression unknown, and the facts that
 * decided it. */
#include "core/engine/benefits/claims.h"

void sw_missing_add(struct sw_missing_list *out, struct sw_missing m)
{
    for (const struct sw_missing *k = out->at; k < SW_ARRAY_END(out->at, out->n); k++) {
        if (k->kind == m.kind && k->person == m.person && sw_str_eq(k->name, m.name))
            return;
    }
    if (out->n < SW_COUNTOF(out->at))
        out->at[out->n++] = m;
}

static void add_member_fact(const struct sw_field *fact, const struct sw_value *member,
                            struct sw_missing_list *out)
{
    struct sw_missing m = {MISSING_RECORDS, SW_STR("members"), SW_STR("家庭成员"), SW_NONE};

    if (fact != NULL && member[SW_FACT_PERSON].kind != SW_KUNKNOWN)
        m = (struct sw_missing){MISSING_MEMBER_FACT, fact->name, SW_LABEL_OR_NAME(fact),
                                (uint32_t)member[SW_FACT_PERSON].i};
    sw_missing_add(out, m);
}

/* Adds the fact `name` for each member for whom it was needed and is unknown. */
static void add_for_members(const struct sw_engine *e, const struct sw_frame *f, struct sw_str name,
                            struct sw_missing_list *out)
{
    const struct sw_list *members = f->bank[BANK_HOUSEHOLD][SLOT_MEMBERS].list;
    uint32_t slot;
    const struct sw_field *fact = sw_stream_field(e->rules->schema->persons, name, &slot);

    for (uint32_t i = 0; fact != NULL && i < members->n; i++) {
        const struct sw_value *member = members->at[i].record;

        if (member[slot].kind == SW_KUNKNOWN && sw_frame_lacked(f, &member[slot]))
            add_member_fact(fact, member, out);
    }
}

static void add_source(const struct sw_engine *e, const struct sw_frame *f, uint32_t source,
                       struct sw_missing_list *out)
{
    const struct sw_str id = sw_lang_source_id(e->rules->lang, source);
    const struct sw_str label = sw_lang_source_name(e->rules->lang, source);
    const struct sw_value *members = &f->bank[BANK_HOUSEHOLD][SLOT_MEMBERS];
    struct sw_str name = id;
    struct sw_str owner = SW_STR("");

    if (sw_schema_stream(e->rules->schema, id) == NULL)
        sw_str_split(&name, '.', &owner);
    if (sw_str_is(owner, "hh")) {
        sw_missing_add(out, (struct sw_missing){MISSING_HOUSEHOLD_FACT, name, label, SW_NONE});
    } else if (sw_str_is(owner, "p")) {
        sw_missing_add(out, (struct sw_missing){MISSING_PARAMETER, name, label, SW_NONE});
    } else if (sw_str_is(owner, "member")) {
        add_member_fact(sw_stream_field(e->rules->schema->persons, name, NULL),
                        f->bank[BANK_MEMBER], out);
    } else if (sw_str_is(owner, "members") && members->kind == SW_KLIST) {
        add_for_members(e, f, name, out);
    } else {
        sw_missing_add(out, (struct sw_missing){MISSING_RECORDS, id, label, SW_NONE});
    }
}

void sw_missing_collect(const struct sw_engine *e, const struct sw_frame *f,
                        struct sw_missing_list *out)
{
    for (uint32_t i = 0; i < f->n_missing; i++)
        add_source(e, f, f->missing[i], out);
}

/* ---- what to ask again -------------------------------------------------------------------- */

static struct sw_value *copy_of(struct sw_engine *e, const struct sw_value *values, size_t n)
{
    return memcpy(SW_ARENA_ARRAY(&e->arena, struct sw_value, n), values, n * sizeof(*values));
}

/* Evaluates `when` as if one fact of the members were unknown, except for the member
 * at the position `kept`, which may be SW_NONE. */
static enum sw_truth truth_without(struct sw_engine *e, const struct sw_prog *when,
                                   struct sw_frame f, uint32_t fact, uint32_t kept)
{
    struct sw_value *facts = copy_of(e, f.bank[BANK_HOUSEHOLD], HOUSEHOLD_SLOTS);
    struct sw_list *members = SW_ARENA_NEW(&e->arena, struct sw_list);
    struct sw_value *records;

    *members = *facts[SLOT_MEMBERS].list;
    members->at = records = copy_of(e, members->at, members->n);
    for (uint32_t i = 0; i < members->n; i++) {
        struct sw_value *record =
            copy_of(e, records[i].record, e->rules->schema->persons->n_fields);

        if (i != kept)
            record[fact] = sw_value_unknown(0);
        records[i].record = record;
    }
    facts[SLOT_MEMBERS].list = members;
    f.bank[BANK_HOUSEHOLD] = facts;
    sw_frame_begin(&f);
    return sw_eval_truth(when, &f, NULL);
}

/* Adds the members' facts without which `when` would have another result: for each member who
 * decides it alone or, if nobody does, for all who have the fact. */
static void add_member_causes(struct sw_engine *e, const struct sw_prog *when, struct sw_frame *f,
                              struct sw_missing_list *out)
{
    const struct sw_stream *st = e->rules->schema->persons;
    const enum sw_truth truth = sw_eval_truth(when, f, NULL);
    const struct sw_value members = f->bank[BANK_HOUSEHOLD][SLOT_MEMBERS];

    if (!sw_prog_reads_var(when, BANK_HOUSEHOLD, SLOT_MEMBERS) || members.kind != SW_KLIST)
        return;
    for (uint32_t fact = 1; fact < st->n_fields; fact++) {
        const uint32_t n_before = out->n;

        if (truth_without(e, when, *f, fact, SW_NONE) == truth)
            continue;
        for (uint32_t i = 0; i < members.list->n; i++) {
            if (truth_without(e, when, *f, fact, i) == truth)
                add_member_fact(&st->fields[fact], members.list->at[i].record, out);
        }
        if (out->n > n_before)
            continue;
        for (uint32_t i = 0; i < members.list->n; i++) {
            if (members.list->at[i].record[fact].kind != SW_KUNKNOWN)
                add_member_fact(&st->fields[fact], members.list->at[i].record, out);
        }
    }
}

void sw_failure_causes(struct sw_engine *e, const struct sw_prog *when, struct sw_frame *f,
                       struct sw_missing_list *out)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *fact = &st->fields[i];

        if (f->bank[BANK_HOUSEHOLD][i].kind != SW_KUNKNOWN &&
            sw_prog_reads_var(when, BANK_HOUSEHOLD, i))
            sw_missing_add(
                out, (struct sw_missing){MISSING_HOUSEHOLD_FACT, fact->name, fact->label, SW_NONE});
    }
    add_member_causes(e, when, f, out);
}

void sw_deciding_household_facts(struct sw_engine *e, const struct sw_prog *when,
                                 struct sw_frame *f, struct sw_missing_list *out)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];
    const enum sw_truth truth = sw_eval_truth(when, f, NULL);

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *fact = &st->fields[i];
        struct sw_frame without = *f;
        struct sw_value *facts;

        if (fact->type != SW_FBOOL || !sw_prog_reads_var(when, BANK_HOUSEHOLD, i))
            continue;
        without.bank[BANK_HOUSEHOLD] = facts = copy_of(e, f->bank[BANK_HOUSEHOLD], HOUSEHOLD_SLOTS);
        facts[i] = facts[i].kind == SW_KUNKNOWN ? sw_value_bool(true) : sw_value_unknown(0);
        sw_frame_begin(&without);
        if (sw_eval_truth(when, &without, NULL) != truth)
            sw_missing_add(
                out, (struct sw_missing){MISSING_HOUSEHOLD_FACT, fact->name, fact->label, SW_NONE});
    }
}

bool sw_fact_is_correctable(const struct sw_field *f)
{
    return f->type != SW_FSTRING && f->type != SW_FPERSON && f->type != SW_FAREA && !f->is_strict &&
           !sw_str_is(f->name, "dibao") && !sw_str_is(f->name, "risk");
}

const struct sw_field *sw_missing_field(const struct sw_engine *e, const struct sw_missing *m)
{
    const struct sw_schema *s = e->rules->schema;
    const struct sw_field *f = NULL;

    if (m->kind == MISSING_HOUSEHOLD_FACT)
        f = sw_stream_field(&s->streams[SW_FACTS], m->name, NULL);
    else if (m->kind == MISSING_MEMBER_FACT)
        f = sw_stream_field(s->persons, m->name, NULL);
    return f != NULL && sw_fact_is_correctable(f) ? f : NULL;
}
