/* households.c - applies registry.household and registry.person events: changes of facts, moves,
 * splits and merges.
 *
 * A person belongs to the household named by the newest change, ordered by when it happened and not
 * by when it arrived. The person's records move too, so their bills count in the household where
 * they live. After a merge, events that use the old household's id go to the new household. */
#include "base/text/i18n.h"
#include "core/model/register/members.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>
#include <shouwang/model/replace.h>

/* ---- the area of a household -------------------------------------------------------------- */

static void leave_area(struct sw_registry *r, uint32_t household)
{
    uint32_t *link;

    if (r->household[household].area == SW_NONE)
        return;
    link = &r->area[r->household[household].area].first_household;
    while (*link != household)
        link = &r->household[*link].next_in_area;
    *link = r->household[household].next_in_area;
    r->household[household].area = r->household[household].next_in_area = SW_NONE;
}

static void join_area(struct sw_registry *r, uint32_t household, uint32_t area)
{
    r->household[household].area = area;
    if (area == SW_NONE)
        return;
    r->household[household].next_in_area = r->area[area].first_household;
    r->area[area].first_household = household;
}

/* Sets a household's area from its current facts, and records any change in *changed. The result
 * does not depend on the order in which the facts arrived. */
static void update_area(struct sw_registry *r, const struct sw_schema *schema, uint32_t household,
                        sw_time now, struct sw_changed *changed)
{
    const struct sw_stream *facts = &schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    uint32_t area;

    sw_history_facts(&r->household[household].history, facts, sw_zone_day(schema->zone, now) + 1,
                     value, until);
    area = value[SW_FACT_AREA].kind == SW_KUNKNOWN ? SW_NONE : (uint32_t)value[SW_FACT_AREA].i;
    /* A retracted household keeps its last area, so that a case about it still finds an owner. */
    if (area == r->household[household].area ||
        (area == SW_NONE && r->household[household].standing.ended == SW_END_RETRACTED))
        return;
    changed->area_changed = true;
    changed->area = r->household[household].area;
    leave_area(r, household);
    join_area(r, household, area);
}

void sw_registry_update_area(struct sw_registry *r, const struct sw_schema *schema,
                             uint32_t household, sw_time now, struct sw_changed *changed)
{
    *changed = sw_no_change;
    changed->household = household;
    update_area(r, schema, household, now, changed);
}

/* ---- ending a household or person, and restoring one ----------------------------------------- */

/* Returns the event's built-in field `ended`, which is unknown if it is absent. */
static struct sw_value ended_of(const struct sw_registry_change *c)
{
    uint32_t facts = c->entity == SW_EPERSON ? sw_person_fact_count(c->schema)
                                             : c->schema->streams[SW_FACTS].n_fields;
    uint32_t i = 0;

    sw_stream_field(c->event.stream, SW_STR("ended"), &i);
    return i < facts ? sw_value_unknown(0) : c->event.value[i];
}

void sw_change_standing(const struct sw_registry_change *c, struct sw_standing *s)
{
    struct sw_value ended = ended_of(c);
    bool ends = sw_value_is_true(ended);
    const bool is_stated = c->entity == SW_EPERSON && sw_json_is_true(c->in->whole, SW_STATES_END);

    if (c->event.is_imported) {
        if (s->ended == SW_END_STATED && !is_stated && ended.kind == SW_KUNKNOWN)
            return;
        if (s->listed == (ends ? SW_UNLISTED : SW_LISTED))
            return;
        s->listed = ends ? SW_UNLISTED : SW_LISTED;
    } else if (ended.kind == SW_KUNKNOWN &&
               /* Field 0 is the area or household, so the event registers the entry again. */
               !(s->ended == SW_END_RETRACTED && sw_change_given(c, 0))) {
        return;
    }
    if (ends == (s->ended != SW_END_NONE))
        return;
    s->ended = !ends                   ? SW_END_NONE
               : !c->event.is_imported ? SW_END_BY_HAND
               : is_stated             ? SW_END_STATED
                                       : SW_END_UNLISTED;
    s->ended_at = ends ? sw_change_stamp(c) : 0;
}

struct sw_str sw_event_destination(const struct sw_envelope *env)
{
    if (!sw_str_is(env->type, "registry.household") || sw_is_register_row(env) ||
        !sw_json_is_true(env->data, "ended") || sw_json_get(env->data, "into") != NULL)
        return SW_STR("");
    return sw_str_trim(sw_json_text(env->data, "moved_to"));
}

/* Records where an ended household has gone, if the event says so. A retracted household was never
 * in the register, so it stays retracted, and with that keeps its area. */
static void record_destination(const struct sw_registry_change *c, struct sw_household *h)
{
    const struct sw_str destination = sw_event_destination(c->in);

    if (destination.n == 0 || h->standing.ended == SW_END_RETRACTED)
        return;
    h->standing.ended = SW_END_MOVED_AWAY;
    h->destination = sw_intern_add(&c->r->texts, destination);
}

/* ---- persons ------------------------------------------------------------------------------ */

static void leave_household(struct sw_registry *r, uint32_t person)
{
    uint32_t *link = &r->household[r->person[person].household].first_person;

    while (*link != person)
        link = &r->person[*link].next_in_household;
    *link = r->person[person].next_in_household;
}

/* Appends a person to the household's list of members, which is in order of arrival. */
static void join_household(struct sw_registry *r, uint32_t person, uint32_t household)
{
    uint32_t *link = &r->household[household].first_person;

    while (*link != SW_NONE)
        link = &r->person[*link].next_in_household;
    *link = person;
    r->person[person].household = household;
    r->person[person].next_in_household = SW_NONE;
}

bool sw_person_move(struct sw_registry *r, const struct sw_schema *schema, uint32_t person,
                    uint32_t to)
{
    uint32_t from = r->person[person].household;

    if (!sw_history_move(&r->household[from].history, &r->household[to].history, schema, person))
        return false;
    leave_household(r, person);
    join_household(r, person, to);
    return true;
}

enum { PERSON_HOUSEHOLD };

/* Stores the event's facts about a person as a record in the household's history. If the schema
 * declares no such facts, stores only the event's key, for detecting repeats. */
static enum sw_recorded record_person(struct sw_registry_change *c, uint32_t household,
                                      uint32_t person)
{
    struct sw_history *h = &c->r->household[household].history;
    const struct sw_stream *facts = c->schema->persons;
    struct sw_event e = c->event;
    enum sw_recorded was;
    uint32_t relation;

    if (c->has_no_facts)
        return SW_RECORDED;
    if (facts == NULL)
        return sw_history_note(h, c->event.key, c->event.content);
    e.stream = facts;
    e.value = SW_ARENA_ARRAY(c->arena, struct sw_value, facts->n_fields);
    e.value[SW_FACT_PERSON] = (struct sw_value){.kind = SW_KPERSON, .i = person};
    for (uint32_t i = 1; i < facts->n_fields; i++)
        e.value[i] = c->event.value[i];
    was = sw_history_add(h, &e);
    if (was != SW_RECORDED_REUSED || sw_stream_field(facts, SW_STR("relation"), &relation) == NULL)
        return was;
    /* A schema that does not declare `relation` accepts it without storing it, so the record of an
     * event from that time lacks it. Retry without `relation`; the id is already in the history, so
     * this call only compares and stores nothing. */
    e.value[relation] = sw_value_unknown(relation);
    return sw_history_add(h, &e);
}

/* Checks whether the register event being applied is at least as recent as the one that last set
 * the household of person `p`. */
static bool is_newer(const struct sw_registry_change *c, const struct sw_person *p)
{
    return c->event.day > p->since || (c->event.day == p->since && c->event.moment >= p->moment);
}

static enum sw_refusal full(struct sw_registry_change *c)
{
    sw_fail(c->err, SW_EFULL, _("the history of this household is full"));
    return SW_REFUSED_TOO_MANY;
}

uint32_t sw_person_add(struct sw_registry *r, struct sw_str id, uint32_t household)
{
    const uint32_t known = r->person_id.count;
    const uint32_t person = sw_intern_add(&r->person_id, id);

    r->unregistered -= person < known;
    r->person = sw_grow(r->person, &r->person_cap, person + 1, sizeof(*r->person));
    r->person[person] = (struct sw_person){.household = household,
                                           .next_in_household = SW_NONE,
                                           .idno = SW_NONE,
                                           .next_same_idno = SW_NONE,
                                           .shown = SW_NONE,
                                           .listed_in = SW_NONE,
                                           .listed_idno = SW_NONE,
                                           .listed_name = SW_NONE,
                                           .earlier_listed_name = SW_NONE,
                                           .birth = SW_DAY_NEVER};
    return person;
}

static uint32_t add_person(struct sw_registry_change *c, uint32_t household)
{
    const uint32_t person = sw_person_add(c->r, c->id, household);

    c->r->person[person].since = c->event.day;
    c->r->person[person].moment = c->event.moment;
    join_household(c->r, person, household);
    return person;
}

/* Puts a registered person in the household that the event names, unless a newer event has named
 * one. */
static void place_person(struct sw_registry_change *c, uint32_t person, uint32_t household)
{
    struct sw_person *p = &c->r->person[person];
    uint32_t from = p->household;

    if (!is_newer(c, p))
        return;
    if (from != household && sw_person_move(c->r, c->schema, person, household)) {
        c->changed.left = from;
        c->changed.household = household;
        p->joined = c->event.day;
    }
    p->since = c->event.day;
    p->moment = c->event.moment;
    if (c->event.is_imported)
        p->listed_in = household;
}

enum sw_refusal sw_apply_person(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    uint32_t household = sw_registry_household(r, sw_change_text(c, PERSON_HOUSEHOLD));
    uint32_t person = sw_registry_person(r, c->id);
    bool is_new = person == SW_NONE;
    bool is_named = sw_change_given(c, PERSON_HOUSEHOLD);
    struct sw_str idno;
    enum sw_recorded was;
    enum sw_refusal rc;
    uint32_t now;

    if (!is_named && (is_new || (ended_of(c).kind == SW_KUNKNOWN && !c->is_row)))
        return sw_change_missing(c, "household");
    rc = sw_change_idno(c, &idno);
    if (rc != SW_ACCEPTED)
        return rc;
    if (is_named && household == SW_NONE)
        return sw_change_unknown_id(c, "household", sw_change_text(c, PERSON_HOUSEHOLD));
    if (c->is_trial)
        return SW_ACCEPTED;
    now = is_new ? household : r->person[person].household;
    person = sw_intern_find(&r->person_id, c->id); /* an unregistered member has an index too */
    was = record_person(c, now, person == SW_NONE ? r->person_id.count : person);
    if (sw_change_repeats(c, was))
        return SW_ACCEPTED;
    if (was == SW_RECORDED_FULL)
        return full(c);
    c->changed.household = now;
    if (is_new)
        person = add_person(c, household);
    if (is_named && !c->keeps_household)
        place_person(c, person, household);
    sw_change_standing(c, &r->person[person].standing);
    if (idno.n > 0)
        sw_person_update_idno(c, person, idno);
    sw_person_update_details(c, person);
    return SW_ACCEPTED;
}

/* ---- households --------------------------------------------------------------------------- */

/* Returns the index of the field `into` of a registry.household event, which names the household to
 * merge into. The field comes directly after the household facts that schema.yaml declares. */
static uint32_t field_into(const struct sw_registry_change *c)
{
    return c->schema->streams[SW_FACTS].n_fields;
}

static uint32_t field_from(const struct sw_registry_change *c)
{
    return field_into(c) + 1;
}

/* Merges household `h` into the household that the register event names in its field `into`. Moves
 * the members of `h` and its recorded events, but not its own facts. */
static enum sw_refusal merge(struct sw_registry_change *c, uint32_t h)
{
    struct sw_registry *r = c->r;
    uint32_t into = sw_registry_household(r, sw_change_text(c, field_into(c)));

    if (into == SW_NONE)
        return sw_change_unknown_id(c, "into", sw_change_text(c, field_into(c)));
    if (h == SW_NONE)
        return sw_change_unknown_id(c, "household", c->id);
    if (sw_change_repeats(
            c, sw_history_check_key(&r->household[into].history, c->event.key, c->event.content)))
        return SW_ACCEPTED;
    if (into == h)
        return sw_change_conflict(c, _("a household cannot become part of itself"));
    if (!sw_history_move(&r->household[h].history, &r->household[into].history, c->schema, SW_NONE))
        return full(c);
    sw_history_note(&r->household[into].history, c->event.key, c->event.content);
    if (sw_household_is_local(r, h))
        sw_local_before_merge(c, h, into);
    while (r->household[h].first_person != SW_NONE) {
        uint32_t person = r->household[h].first_person;

        leave_household(r, person);
        join_household(r, person, into);
    }
    c->changed.area_changed = true;
    c->changed.area = r->household[h].area;
    leave_area(r, h);
    r->household[h].merged_into = into;
    c->changed.household = into;
    c->changed.left = h;
    c->changed.merged = true;
    return SW_ACCEPTED;
}

uint32_t sw_add_household(struct sw_registry *r, struct sw_str id)
{
    uint32_t known = r->household_id.count;
    uint32_t h = sw_intern_add(&r->household_id, id);

    r->ended_households -= h < known && sw_household_has_ended(&r->household[h]);
    r->household = sw_grow(r->household, &r->household_cap, h + 1, sizeof(*r->household));
    r->household[h] = (struct sw_household){.area = SW_NONE,
                                            .next_in_area = SW_NONE,
                                            .assignment = SW_NONE,
                                            .first_person = SW_NONE,
                                            .merged_into = SW_NONE,
                                            .split_from = SW_NONE,
                                            .alias = SW_NONE,
                                            .destination = SW_NONE,
                                            .successor = SW_NONE};
    return h;
}

/* Checks whether a household was ended by a list or by hand, and has this value of `monitored`. */
static bool is_ended_as(const struct sw_registry_change *c, const struct sw_household *h,
                        bool monitored)
{
    const struct sw_stream *facts = &c->schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    uint32_t i;

    if (h->standing.ended == SW_END_NONE || h->standing.ended == SW_END_RETRACTED ||
        sw_stream_field(facts, SW_STR("monitored"), &i) == NULL)
        return false;
    sw_history_facts(&h->history, facts, sw_zone_day(c->schema->zone, c->now), value, until);
    return (sw_value_is_true(value[i])) == monitored;
}

/* Adds an event's facts to a household. An entry into monitoring also brings an ended household
 * back, because one person alone may have ended it. Imported rows follow sw_change_standing(). */
static enum sw_recorded record_facts(const struct sw_registry_change *c, struct sw_household *h,
                                     const struct sw_event *facts)
{
    const bool may_return = !c->event.is_imported && is_ended_as(c, h, false);
    const enum sw_recorded was = sw_history_add(&h->history, facts);

    if (may_return && is_ended_as(c, h, true)) {
        h->standing.ended = SW_END_NONE;
        h->standing.ended_at = 0;
    }
    return was;
}

enum sw_refusal sw_apply_household(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    uint32_t h = sw_registry_household(r, c->id);
    uint32_t from = sw_registry_household(r, sw_change_text(c, field_from(c)));
    struct sw_event facts = c->event;
    enum sw_recorded was;

    if (sw_change_given(c, field_into(c)))
        return merge(c, h);
    /* Retracting the import that registered a household removes its area. An event that restores
     * the household must therefore give one. */
    if (h != SW_NONE && r->household[h].standing.ended == SW_END_RETRACTED &&
        (c->is_row || (ended_of(c).kind == SW_KBOOL && !ended_of(c).b)) &&
        sw_json_text(c->in->data, "area").n == 0)
        return sw_change_missing(c, "area");
    if (h == SW_NONE && !sw_change_given(c, SW_FACT_AREA))
        return ended_of(c).kind == SW_KUNKNOWN ? sw_change_missing(c, "area")
                                               : sw_change_unknown_id(c, "household", c->id);
    if (sw_change_given(c, field_from(c)) && from == SW_NONE)
        return sw_change_unknown_id(c, "from", sw_change_text(c, field_from(c)));
    if (h != SW_NONE && c->event.reverses != 0 &&
        sw_history_is_note(&r->household[h].history, c->event.reverses))
        return sw_change_conflict(
            c, _("only facts of households can be taken back; send the right values"));
    if (sw_local_check_join(c, h) != SW_ACCEPTED)
        return SW_REFUSED_CONFLICT;
    if (c->is_trial)
        return SW_ACCEPTED;
    if (h == SW_NONE)
        h = sw_add_household(r, c->id);
    facts.stream = &c->schema->streams[SW_FACTS];
    was = c->has_no_facts ? SW_RECORDED : record_facts(c, &r->household[h], &facts);
    if (sw_change_repeats(c, was))
        return SW_ACCEPTED;
    if (was == SW_RECORDED_FULL)
        return full(c);
    if (from != SW_NONE && from != h) {
        r->household[h].split_from = from;
        r->household[h].split_day = c->event.day;
    }
    if (sw_may_replace(c->schema, &facts))
        sw_replace_resolve(r, c->schema, &r->household[h].history, &facts);
    sw_local_join(c, h);
    sw_change_standing(c, &r->household[h].standing);
    record_destination(c, &r->household[h]);
    update_area(r, c->schema, h, c->now, &c->changed);
    c->changed.household = h;
    c->changed.reverses = c->event.reverses;
    return SW_ACCEPTED;
}
