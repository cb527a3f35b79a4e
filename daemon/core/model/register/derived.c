/* derived.c - settles the facts of a registry event that follow from other facts.
 *
 * The parser infers some facts for which a table has no column, and names them in the attribute
 * SW_INFERRED. It cannot see the register, so this file drops those that the register knows better.
 */
#include "base/text/scan.h"
#include "core/model/events/details.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "registry_internal.h"

#include <stdckdint.h>

/* Returns the index of the event's field with this name if it has a value, or else SW_NONE. */
static uint32_t given(const struct sw_registry_change *c, const char *name)
{
    uint32_t i;

    return sw_stream_field(c->event.stream, sw_str(name), &i) != NULL && sw_change_given(c, i)
               ? i
               : SW_NONE;
}

/* Sets the total income of an event that gives only its four parts. */
static void add_up_income(struct sw_registry_change *c)
{
    static const char *const parts[] = {"wages_12m", "business_12m", "property_12m",
                                        "transfers_12m"};
    const struct sw_field *total;
    int64_t sum = 0;
    uint32_t i;

    for (size_t k = 0; k < SW_COUNTOF(parts); k++) {
        i = given(c, parts[k]);
        if (i == SW_NONE || c->event.value[i].kind != SW_KMONEY ||
            ckd_add(&sum, sum, c->event.value[i].i))
            return;
    }
    total = sw_stream_field(c->event.stream, SW_STR("income_12m"), &i);
    if (total == NULL || total->type != SW_FMONEY || sw_change_given(c, i))
        return;
    c->event.value[i] = sw_value_money(sum);
    c->event.cleared &= ~(UINT64_C(1) << i);
}

/* ---- inferred facts ----------------------------------------------------------------------- */

/* Checks whether field `i`, which may be SW_NONE, is inferred. */
static bool is_inferred(const struct sw_registry_change *c, uint32_t i)
{
    const struct sw_str names = sw_json_text(c->in->whole, SW_INFERRED);

    return i != SW_NONE && sw_is_register_row(c->in) &&
           sw_str_lists(names, ' ', c->event.stream->fields[i].name);
}

static bool only_fills_gap(const struct sw_registry_change *c, uint32_t i)
{
    const struct sw_str names = sw_json_text(c->in->whole, SW_INFERRED);

    return i != SW_NONE && sw_str_has(names, "?") &&
           sw_str_lists(
               names, ' ',
               sw_arena_printf(c->arena, "?%.*s", SW_STR_ARG(c->event.stream->fields[i].name)));
}

static void drop(struct sw_registry_change *c, uint32_t i)
{
    c->event.value[i] = sw_value_unknown(i);
    c->event.cleared &= ~(UINT64_C(1) << i);
}

/* Checks whether a value of the fact `kind` is one of the categories of monitoring. */
static bool is_category(const struct sw_field *kind, struct sw_value v)
{
    return v.kind == SW_KENUM && !sw_str_is(kind->of->items[v.i].name, "none") &&
           !sw_str_is(kind->of->items[v.i].name, "out");
}

/* Keeps a category that the table cannot express. A family retains its category after its risk is
 * cleared, so only a new category implies that it is monitored again. */
static void settle_monitoring(struct sw_registry_change *c, const struct sw_value *known)
{
    const uint32_t monitored = given(c, "monitored");
    const struct sw_value *value = c->event.value;
    uint32_t kind;
    const struct sw_field *f = sw_stream_field(c->event.stream, SW_STR("kind"), &kind);

    if (f == NULL || !is_category(f, known[kind]))
        return;
    if (is_inferred(c, monitored) && known[monitored].kind != SW_KUNKNOWN &&
        value[kind].kind == SW_KENUM && value[kind].i == known[kind].i)
        drop(c, monitored);
    if (is_inferred(c, kind) && !is_category(f, value[kind]))
        drop(c, kind);
}

/* Keeps a size that is larger than the number of the family's rows, because a table may list only
 * some members. Amounts per head are then multiplied by that size. */
static void settle_size(struct sw_registry_change *c, uint32_t household,
                        const struct sw_value *known)
{
    const struct sw_stream *facts = &c->schema->streams[SW_FACTS];
    const uint32_t size = given(c, "members_n");
    struct sw_value *value = c->event.value;
    struct sw_value imported[SW_FIELDS_MAX];

    if (size == SW_NONE || !is_inferred(c, size) || known[size].kind != SW_KINT ||
        value[size].i < 1 || value[size].i >= known[size].i)
        return;
    sw_history_stated(&c->r->household[household].history, facts,
                      (struct sw_fact_filter){SW_NONE, UINT32_MAX, true}, imported);
    for (uint32_t i = 0; i < facts->n_fields; i++) {
        if (value[i].kind != SW_KMONEY || !is_inferred(c, i) ||
            (imported[i].kind == SW_KMONEY && imported[i].i == value[i].i &&
             imported[size].kind == SW_KINT && imported[size].i == value[size].i))
            continue;
        if (ckd_mul(&value[i].i, value[i].i / value[size].i, known[size].i))
            drop(c, i);
    }
    drop(c, size);
}

/* Drops a size of one that was counted from a lone row, and the amounts that were multiplied by it.
 * Many tables list only the head, so the size stays unknown unless other files bring more rows. */
static void drop_lone_size(struct sw_registry_change *c, const struct sw_value *known)
{
    const uint32_t size = given(c, "members_n");

    if (!is_inferred(c, size) || c->event.value[size].i != 1 ||
        (known != NULL && known[size].kind != SW_KUNKNOWN) ||
        !sw_str_lists(sw_json_text(c->in->whole, SW_INFERRED), ' ', SW_STR(SW_LONE_ROW)))
        return;
    for (uint32_t i = 0; i < c->schema->streams[SW_FACTS].n_fields; i++) {
        if (i == size || (c->event.value[i].kind == SW_KMONEY && is_inferred(c, i)))
            drop(c, i);
    }
}

/* Multiplies a new income per head by the known size, if the event has neither size nor total. */
static void multiply_per_head(struct sw_registry_change *c, uint32_t household,
                              const struct sw_value *known, uint32_t per_head)
{
    const struct sw_stream *facts = &c->schema->streams[SW_FACTS];
    struct sw_value stated[SW_FIELDS_MAX];
    uint32_t size, total;
    int64_t fen;

    if (sw_stream_field(facts, SW_STR("members_n"), &size) == NULL ||
        sw_stream_field(facts, SW_STR("income_12m"), &total) == NULL)
        return;
    sw_history_stated(&c->r->household[household].history, facts,
                      (struct sw_fact_filter){SW_NONE, UINT32_MAX, c->event.is_imported}, stated);
    known = sw_change_given(c, size) ? c->event.value : known;
    if (known[size].kind == SW_KINT && known[size].i > 0 &&
        !sw_is_same_fact(stated[per_head], c->event.value[per_head]) &&
        !ckd_mul(&fen, c->event.value[per_head].i, known[size].i))
        c->event.value[total] = sw_value_money(fen);
}

/* Checks whether the income per head that comes with a total and a size is needed to tell who
 * shares that total. It is if members have gone, or if the size leaves out some who may yet go. */
static bool counts_sharers(const struct sw_registry_change *c, uint32_t household,
                           const struct sw_value *known, uint32_t per_head)
{
    const struct sw_value *value = c->event.value;
    const uint32_t total = given(c, "income_12m");
    uint32_t size;
    int64_t heads;

    if (household == SW_NONE ||
        sw_stream_field(c->event.stream, SW_STR("members_n"), &size) == NULL ||
        known[size].kind != SW_KINT)
        return false;
    heads = known[size].i + sw_left_since_income(c->r, c->schema, household, UINT16_MAX);
    if (heads > 0 && sw_is_same_fact(known[total], value[total]) &&
        value[total].i / heads == value[per_head].i)
        return false;
    return c->r->household[household].has_former_members ||
           (sw_change_given(c, size) && value[size].i < sw_members_count(c->r, household));
}

/* Keeps an income per head only where the total cannot stand for it. */
static void settle_per_head(struct sw_registry_change *c, uint32_t household,
                            const struct sw_value *known)
{
    const uint32_t per_head = given(c, SW_INCOME_PER_HEAD);

    if (per_head == SW_NONE || c->event.value[per_head].kind != SW_KMONEY)
        return;
    if (given(c, "income_12m") == SW_NONE && household != SW_NONE)
        multiply_per_head(c, household, known, per_head);
    else if (given(c, "income_12m") != SW_NONE && !counts_sharers(c, household, known, per_head))
        drop(c, per_head);
}

/* Drops the values that only fill a gap, where another is known. The first `n` fields are facts. */
static void keep_known(struct sw_registry_change *c, const struct sw_value *known, uint32_t n)
{
    for (uint32_t i = 1; i < n; i++) {
        if (sw_change_given(c, i) && known[i].kind != SW_KUNKNOWN && only_fills_gap(c, i) &&
            !sw_is_same_fact(known[i], c->event.value[i]))
            drop(c, i);
    }
}

/* Keeps a known name against a masked one. Keeps a known date of birth and sex, unless they are
 * inferred from a new identity number. */
static void settle_person(struct sw_registry_change *c, uint32_t person)
{
    const struct sw_person *p = &c->r->person[person];
    const uint32_t implied[] = {given(c, "birth"), given(c, "sex")};
    const uint32_t idno = given(c, "idno");
    const uint32_t name = given(c, "name");
    struct sw_value known[SW_FIELDS_MAX];

    if (p->shown != SW_NONE && name != SW_NONE && only_fills_gap(c, name))
        drop(c, name);
    if (c->schema->persons == NULL)
        return;
    sw_history_stated(&c->r->household[p->household].history, c->schema->persons,
                      (struct sw_fact_filter){.person = person, .last = UINT32_MAX}, known);
    keep_known(c, known, sw_person_fact_count(c->schema));
    if (idno != SW_NONE && p->idno != SW_NONE &&
        !sw_is_listed_idno(c->r, p, sw_change_text(c, idno)) &&
        !sw_str_eq(sw_change_text(c, idno), sw_intern_text(&c->r->idno, p->idno)))
        return;
    for (size_t k = 0; k < SW_COUNTOF(implied); k++) {
        const uint32_t i = implied[k];

        if (i < sw_person_fact_count(c->schema) && is_inferred(c, i) &&
            known[i].kind != SW_KUNKNOWN && !sw_is_same_fact(known[i], c->event.value[i]))
            drop(c, i);
    }
}

void sw_change_derive(struct sw_registry_change *c)
{
    struct sw_value known[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    uint32_t entry = SW_NONE;

    if (sw_json_text(c->in->whole, SW_INFERRED).n > 0 || given(c, SW_INCOME_PER_HEAD) != SW_NONE)
        entry = sw_entry_find(c->r, c->entity, c->id);
    if (entry != SW_NONE && c->entity == SW_EPERSON)
        settle_person(c, entry);
    if (c->entity != SW_EHOUSEHOLD)
        return;
    if (entry != SW_NONE) {
        sw_household_facts(c->r, c->schema, entry, UINT16_MAX, known, until);
        keep_known(c, known, c->schema->streams[SW_FACTS].n_fields);
        settle_monitoring(c, known);
        settle_size(c, entry, known);
    }
    drop_lone_size(c, entry != SW_NONE ? known : NULL);
    settle_per_head(c, entry, known);
    add_up_income(c);
}
