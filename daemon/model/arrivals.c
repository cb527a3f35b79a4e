/* arrivals.c - finds the household and persons that the events of a hand-over file are about.
 *
 * The file cannot choose an id. A person is found by identity number, and anybody new gets an id
 * from a secret hash. Where the county has registered the family itself, the file adds the category
 * and the facts that are unknown, and moves nobody out of a current household. */
#include "registry_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/handover.h>
#include <shouwang/model/members.h>

struct arrival {
    const struct sw_registry *r;
    const struct sw_schema *schema;
    const struct sw_envelope *in;
    struct sw_json *data; /* may be changed */
    uint32_t household;   /* SW_NONE if it is new */
    struct sw_str id;
    bool is_from_file; /* the county knows the household only through a hand-over */
};

/* ---- finding ------------------------------------------------------------------------------ */

static bool has_only(const struct sw_registry *r, uint32_t household, struct sw_str numbers)
{
    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        struct sw_str own;

        if (!sw_person_is_member(&r->person[p]) || r->person[p].idno == SW_NONE)
            continue;
        own = sw_intern_text(&r->idno, r->person[p].idno);
        if (memmem(numbers.p, numbers.n, own.p, own.n) == NULL)
            return false;
    }
    return true;
}

/* Returns the household of the head, or else one that consists of other members, or SW_NONE. */
static uint32_t find_family(const struct sw_registry *r, struct sw_str numbers)
{
    struct sw_str number;
    uint32_t n;

    for (struct sw_str rest = numbers; rest.n > 0 && sw_str_split(&rest, ',', &number);) {
        const uint32_t p = sw_registry_idno(r, number, &n);

        if (p != SW_NONE && ((number.p == numbers.p && sw_person_is_member(&r->person[p])) ||
                             has_only(r, r->person[p].household, numbers)))
            return r->person[p].household;
    }
    return SW_NONE;
}

/* Returns the event's person, or SW_NONE. If the event or a member lacks an identity number, the
 * name is compared instead, but only within the family. */
static uint32_t find_member(const struct arrival *a)
{
    const struct sw_registry *r = a->r;
    const struct sw_str number = sw_json_text(a->in->whole, SW_MEMBER_KEY);
    uint32_t n;
    uint32_t p = number.n == 0 ? SW_NONE : sw_registry_idno(r, number, &n);

    if (p != SW_NONE || a->household == SW_NONE || a->is_from_file)
        return p;
    for (p = r->household[a->household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (sw_name_fits(r, p, &a->in->who) == SW_FITS &&
            (number.n == 0 || r->person[p].idno == SW_NONE))
            break;
    }
    return p;
}

/* Checks whether the first of these numbers was erased, and has not been registered again. */
static bool is_erased(const struct sw_registry *r, struct sw_str numbers)
{
    struct sw_str number;
    uint32_t n = 0;

    return numbers.n > 0 && sw_str_split(&numbers, ',', &number) &&
           sw_registry_erased(r, sw_event_key(r, SW_STR(SW_IDNO_SUBJECT), number)) != 0 &&
           sw_registry_idno(r, number, &n) == SW_NONE && n == 0;
}

/* ---- what the file may change ------------------------------------------------------------- */

static void drop(struct sw_json *object, const char *key)
{
    struct sw_json *m = sw_json_get(object, key);

    if (m == NULL)
        return;
    m->kind = SW_JNULL;
    sw_json_drop_nulls(object);
}

static bool is_category(struct sw_str fact)
{
    return sw_str_starts(fact, SW_STR("monitored")) || sw_str_is(fact, "kind") ||
           sw_str_is(fact, "lifted");
}

static void limit_household(const struct arrival *a)
{
    const struct sw_stream *facts = &a->schema->streams[SW_FACTS];
    const bool has_ended = sw_household_has_ended(&a->r->household[a->household]);
    const bool monitors = sw_json_is_true(a->data, "monitored");
    struct sw_json *time = sw_json_get(a->in->whole, "time");
    struct sw_value own[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    bool is_monitored, has_income;
    uint32_t i;

    sw_household_facts(a->r, a->schema, a->household, UINT16_MAX, own, until);
    is_monitored =
        sw_stream_field(facts, SW_STR("monitored"), &i) != NULL && sw_value_is_true(own[i]);
    has_income =
        sw_stream_field(facts, SW_STR("income_12m"), &i) != NULL && own[i].kind != SW_KUNKNOWN;
    for (i = 0; i < facts->n_fields; i++) {
        const struct sw_field *f = &facts->fields[i];
        const bool is_none =
            own[i].kind == SW_KENUM && sw_str_is(f->of->items[own[i].i].name, "none");
        const bool may_replace = is_category(f->name)
                                     ? !is_monitored && (monitors || is_none)
                                     : has_ended || (a->is_from_file && i != SW_FACT_AREA);

        /* The parts of another county's income would not fit the total that is known here. */
        if (!may_replace &&
            (own[i].kind != SW_KUNKNOWN || (has_income && sw_str_ends(f->name, SW_STR("_12m")))))
            drop(a->data, f->name.p);
    }
    /* The county may have registered the family after the export, without knowing its category. */
    if (!a->is_from_file && time != NULL)
        time->kind = SW_JNULL;
}

static void limit_person(const struct arrival *a, uint32_t person)
{
    const struct sw_person *p = &a->r->person[person];
    const struct sw_stream *facts = a->schema->persons;
    struct sw_value own[SW_FIELDS_MAX];

    if (p->name != 0)
        drop(a->data, "name");
    if (sw_person_is_member(p))
        drop(a->data, "ended");
    if (facts == NULL)
        return;
    sw_history_stated(&a->r->household[p->household].history, facts,
                      (struct sw_fact_filter){.person = person, .last = UINT32_MAX}, own);
    for (uint32_t i = 1; i < facts->n_fields; i++) {
        if (own[i].kind != SW_KUNKNOWN)
            drop(a->data, facts->fields[i].name.p);
    }
}

/* ---- the event ---------------------------------------------------------------------------- */

static bool resolve_member(const struct arrival *a, struct sw_arena *arena, struct sw_str *id,
                           struct sw_err *err)
{
    const struct sw_registry *r = a->r;
    const struct sw_stream *st = sw_schema_stream(a->schema, a->in->type);
    struct sw_json *household =
        sw_str_is(a->in->type, "registry.person") ? sw_json_get(a->data, "household") : NULL;
    char letters[SW_MATCH_SIZE];
    struct sw_str new_id;
    uint32_t person;
    bool lives_apart;

    sw_match_id_format(sw_event_key(r, SW_STR("person"), *id), letters);
    new_id = sw_arena_printf(arena, SW_LOCAL_PREFIX "%s", letters);
    person = sw_registry_person(r, new_id);
    if (person == SW_NONE || r->person[person].standing.ended == SW_END_RETRACTED)
        person = find_member(a);
    *id = person == SW_NONE ? new_id : sw_intern_text(&r->person_id, person);
    lives_apart = person != SW_NONE && !r->person[person].standing.is_left_out &&
                  r->person[person].household != a->household;
    if (lives_apart && (household != NULL || (st != NULL && st->leaves))) {
        sw_fail(err, SW_EINVALID, _("this person stays in household %.*s, where the bills count"),
                SW_STR_ARG(sw_intern_text(&r->household_id, r->person[person].household)));
        return false;
    }
    if (household != NULL && household->kind == SW_JSTRING)
        household->text = a->id;
    if (household != NULL && person != SW_NONE && !sw_str_eq(*id, new_id))
        limit_person(a, person);
    return true;
}

bool sw_arrival_resolve(const struct sw_registry *r, struct sw_arena *arena,
                        const struct sw_schema *schema, const struct sw_envelope *in,
                        struct sw_str *id, struct sw_err *err)
{
    struct arrival a = {.r = r, .schema = schema, .in = in, .data = sw_json_get(in->whole, "data")};
    struct sw_str numbers = sw_json_text(in->whole, SW_FAMILY_KEY);
    struct sw_str family = SW_STR("");
    uint64_t key;

    sw_str_split(&numbers, ',', &family);
    if (is_erased(r, numbers) || is_erased(r, sw_json_text(in->whole, SW_MEMBER_KEY))) {
        sw_fail(err, SW_EINVALID,
                _("this event is about a person who was erased on request; to admit the "
                  "person again, register them with today's date"));
        return false;
    }
    a.id = sw_arena_printf(arena, SW_LOCAL_PREFIX "%09u",
                           (unsigned int)(sw_event_key(r, SW_STR("family"), family) % 1000000000));
    a.household = sw_registry_household(r, a.id);
    if (a.household == SW_NONE || r->household[a.household].standing.ended == SW_END_RETRACTED)
        a.household = find_family(r, numbers);
    if (a.household != SW_NONE) {
        if (sw_match_id_parse(family, &key) && key == sw_family_key(r, a.household)) {
            sw_fail(err, SW_EINVALID, _("this county made the file; the other county imports it"));
            return false;
        }
        a.is_from_file = sw_str_eq(a.id, sw_intern_text(&r->household_id, a.household));
        a.id = sw_intern_text(&r->household_id, a.household);
    }
    if (sw_str_starts(in->subject, SW_STR("person/")))
        return resolve_member(&a, arena, id, err);
    if (a.household != SW_NONE && sw_str_is(in->type, "registry.household"))
        limit_household(&a);
    *id = a.id;
    return true;
}
