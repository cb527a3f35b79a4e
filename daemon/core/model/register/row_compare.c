/* row_compare.c - compares a row of an imported register or staff table with the registry.
 *
 * The facts of households and persons, a person's household, name and identity number, and whether
 * an entry is listed are compared with what was last imported. Everything else is compared with
 * what is in force.
 *
 * A table with a later date confirms the values that it repeats, so that an older table can no
 * longer change them. Visits and events ignore such confirmations, because an export also repeats
 * values that nobody has checked. A name or number may be corrected back to a former one. An older
 * table would show that value too, so only a table dated from that day on proves that the national
 * system has adopted the correction. */
#include "core/model/events/imported.h"
#include "core/model/register/facts.h"
#include "core/model/register/members.h"
#include "core/model/register/retraction.h"
#include "registry_internal.h"

bool sw_is_register_row(const struct sw_envelope *in)
{
    return sw_str_is(in->source, SW_REGISTER_SOURCE) && in->reverses.n == 0 &&
           sw_str_starts(in->type, SW_STR("registry.")) && !sw_str_is(in->type, "registry.match");
}

bool sw_is_same_fact(struct sw_value a, struct sw_value b)
{
    if (a.kind != b.kind || a.kind == SW_KUNKNOWN)
        return a.kind == b.kind;
    if (a.kind == SW_KSTRING)
        return sw_str_eq(sw_value_text(a), sw_value_text(b));
    return a.kind == SW_KBOOL ? a.b == b.b : a.kind == SW_KDOUBLE ? a.d == b.d : a.i == b.i;
}

/* Returns the interned string `i` as a value, which is unknown for SW_NONE. */
static struct sw_value text_value(const struct sw_intern *texts, uint32_t i)
{
    return i == SW_NONE ? sw_value_unknown(0) : sw_value_str(sw_intern_text(texts, i));
}

static struct sw_value date_value(sw_day day)
{
    return day == SW_DAY_NEVER ? sw_value_unknown(0) : sw_value_date(day);
}

static uint32_t index_of(const struct sw_row_change *d, const char *name)
{
    uint32_t i = SW_NONE;

    sw_stream_field(d->fields, sw_str(name), &i);
    return i;
}

/* Compares the row's field `name`, present or absent, with the value `before`. */
static void compare_field(struct sw_row_change *d, const char *name, struct sw_value before)
{
    uint32_t i = index_of(d, name);

    d->before[i] = before;
    if (!sw_is_same_fact(before, d->after[i]))
        d->field[i] = SW_FIELD_CHANGED;
}

/* Compares the row's field `name` with the value `before`, if the row has that field. */
static void compare_given(struct sw_row_change *d, const char *name, struct sw_value before)
{
    if (d->after[index_of(d, name)].kind != SW_KUNKNOWN)
        compare_field(d, name, before);
}

/* ---- households and persons --------------------------------------------------------------- */

static bool is_edited(const struct sw_registry_change *c)
{
    return !c->event.is_imported && sw_is_register_row(c->in);
}

/* Checks whether a fact says who makes up a locally numbered household, in the table that brings
 * its national number. Whatever its date, that table is newer than the household's first form. */
static bool is_settled_by_join(const struct sw_registry_change *c, const struct sw_field *f)
{
    const struct sw_person *p;

    if (c->entity == SW_EHOUSEHOLD)
        return sw_json_text(c->in->data, SW_NATIONAL_ID).n > 0 &&
               (sw_str_is(f->name, "name") || sw_str_is(f->name, "members_n"));
    p = &c->r->person[sw_registry_person(c->r, c->id)];
    return sw_str_is(f->name, "relation") && p->standing.listed == SW_NEVER_LISTED &&
           c->r->household[p->household].standing.is_joined;
}

/* Checks whether another source has stated fact `i` since the earliest day on which the row's table
 * may have been drawn up. A household is added by hand as an ordinary one, which is a default
 * and not a finding. */
static bool may_be_newer(const struct sw_registry_change *c, uint32_t i, struct sw_value value,
                         const struct sw_fact_source *source)
{
    const struct sw_field *f = &c->event.stream->fields[i];
    sw_time earliest;

    if (source->stream == NULL || source->is_imported || i == SW_FACT_AREA ||
        is_settled_by_join(c, f) ||
        (sw_str_is(f->name, "kind") && value.kind == SW_KENUM &&
         sw_str_is(f->of->items[value.i].name, "none")))
        return false;
    return sw_rfc3339_parse(sw_json_text(c->in->whole, SW_NOT_BEFORE), &earliest) &&
           sw_stamp_day(source->at) >= sw_zone_day(c->schema->zone, earliest);
}

/* What the tables imported so far say about an entry's fields, seen from a row's day. Bit i is
 * field i. */
struct recency {
    uint64_t can_confirm; /* the row is the newest table that has the field */
    uint64_t outdated;    /* a later table repeats the value that was imported before the row */
};

static struct recency recency_of(const struct sw_registry_change *c, const struct sw_stream *facts,
                                 uint32_t household, uint32_t person)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor at = {.stream = facts->id, .buffer = value, .need = UINT64_MAX};
    const sw_day today = sw_zone_day(c->schema->zone, c->now);
    struct recency is = {.can_confirm =
                             c->event.is_undated || c->event.day > today ? 0 : UINT64_MAX};
    uint64_t restated = 0;

    if (!c->event.is_imported)
        return (struct recency){0};
    sw_history_open(&c->r->household[household].history, &at);
    for (;;) {
        const uint64_t confirmed = sw_history_peek_confirmed(facts, &at);
        struct sw_record_marks marks;
        uint64_t stated;

        if (!sw_history_next_marked(facts, &at, &marks))
            return is;
        if (!marks.is_imported || at.day < c->event.day ||
            (person != SW_NONE && value[SW_FACT_PERSON].i != person))
            continue;
        stated = marks.cleared;
        for (uint32_t i = person == SW_NONE ? 0 : 1; i < facts->n_fields; i++)
            stated |= (uint64_t)(value[i].kind != SW_KUNKNOWN) << i;
        is.can_confirm &= ~(stated | confirmed);
        if (marks.at > sw_change_stamp(c))
            restated |= stated;
        if (at.day > c->event.day)
            is.outdated |= confirmed & ~restated;
    }
}

/* Compares the row's facts, which have the same indexes as in the stream `facts`, with the history
 * of `household`. `person` is SW_NONE for the household's own facts. */
static void compare_facts(const struct sw_registry_change *c, const struct sw_stream *facts,
                          uint32_t household, uint32_t person, struct recency recency,
                          struct sw_row_change *d)
{
    const struct sw_history *h = &c->r->household[household].history;
    struct sw_fact_filter filter = {.person = person, .last = sw_change_stamp(c)};
    struct sw_value imported[SW_FIELDS_MAX];
    struct sw_value before[SW_FIELDS_MAX];
    struct sw_value newest[SW_FIELDS_MAX];
    struct sw_fact_source source[SW_FIELDS_MAX];
    const struct sw_fact_source row = {facts, 0, filter.last, c->event.is_imported};
    const bool is_edit = is_edited(c);
    /* `newest` and `source` are set. Only an edit or a new value needs them. */
    bool is_traced = false;

    sw_history_stated(h, facts, filter, before);
    filter.only_imported = true;
    sw_history_stated(h, facts, filter, imported);
    for (uint32_t i = person == SW_NONE ? 0 : 1; i < facts->n_fields; i++) {
        const bool is_in_force = sw_is_same_fact(d->after[i], before[i]);
        const bool is_as_imported = sw_is_same_fact(d->after[i], imported[i]);

        d->before[i] = before[i];
        if (!sw_change_given(c, i) && (c->event.cleared >> i & 1) == 0)
            continue;
        if (is_edit && is_in_force)
            continue;
        if (!is_traced && (is_edit || !is_as_imported)) {
            sw_facts_trace(h, facts, (struct sw_fact_filter){person, UINT32_MAX, false}, newest,
                           source);
            is_traced = true;
        }
        /* An edit may restore the imported value, but not against an event, which may have arrived
         * after the export. */
        if (is_as_imported && !(is_edit && source[i].stream == facts)) {
            if (!is_in_force && d->after[i].kind != SW_KUNKNOWN)
                d->field[i] = SW_FIELD_KEPT;
            d->confirmed |= recency.can_confirm & UINT64_C(1) << i;
        } else if ((recency.outdated >> i & 1) != 0) {
            d->field[i] = sw_is_same_fact(d->after[i], newest[i]) ? SW_FIELD_SAME : SW_FIELD_KEPT;
            d->before[i] = newest[i];
        } else if (is_in_force) {
            d->field[i] = SW_FIELD_NOTED;
        } else if (may_be_newer(c, i, newest[i], &source[i])) {
            d->field[i] = SW_FIELD_KEPT;
        } else if (!sw_is_register_row(c->in) || !sw_source_is_newer(&source[i], &row) ||
                   sw_stamp_day(source[i].at) > sw_zone_day(c->schema->zone, c->now)) {
            d->field[i] = SW_FIELD_CHANGED;
        } else if (sw_is_same_fact(d->after[i], newest[i])) {
            d->field[i] = SW_FIELD_NOTED;
        } else {
            d->field[i] = SW_FIELD_OUTDATED;
            d->before[i] = newest[i];
        }
    }
}

static void compare_standing(const struct sw_registry_change *c, const struct sw_standing *was,
                             struct sw_row_change *d)
{
    struct sw_standing now = *was;

    sw_change_standing(c, &now);
    d->is_news |= now.listed != was->listed;
    if (was->ended == SW_END_RETRACTED)
        d->effect = now.ended == SW_END_NONE ? SW_ROW_ADDS : SW_ROW_SAME;
    else if (now.ended != was->ended)
        d->effect = now.ended == SW_END_NONE ? SW_ROW_RETURNS : SW_ROW_ENDS;
    d->stays_ended = now.ended == SW_END_STATED
                         ? !sw_json_is_true(c->in->whole, SW_STATES_END)
                         : now.listed == SW_LISTED && now.ended != SW_END_NONE;
}

static void compare_household(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_household *h = &c->r->household[d->entry];
    const struct sw_stream *facts = &c->schema->streams[SW_FACTS];

    if (sw_intern_find(&c->r->household_id, c->id) != d->entry &&
        !sw_str_eq(c->id, sw_household_number(c->r, d->entry)))
        return; /* This number was merged into another household, whose facts it must not set. */
    compare_facts(c, facts, d->entry, SW_NONE, recency_of(c, facts, d->entry, SW_NONE), d);
    compare_standing(c, &h->standing, d);
    d->stays_ended |= h->is_empty;
    compare_given(d, SW_NATIONAL_ID,
                  text_value(&c->r->household_id, h->standing.is_joined ? h->alias : SW_NONE));
    if (sw_change_is_permanent(c))
        d->field[index_of(d, "into")] = SW_FIELD_CHANGED;
}

/* Compares the household that a person's row names with the one that was last imported. */
static void compare_membership(const struct sw_registry_change *c, const struct sw_person *p,
                               struct recency recency, struct sw_row_change *d)
{
    const struct sw_registry *r = c->r;
    bool is_in_force = d->household == p->household;
    const bool is_as_listed =
        p->listed_in != SW_NONE &&
        sw_registry_household(r, sw_intern_text(&r->household_id, p->listed_in)) == d->household;

    d->before[0] = text_value(&r->household_id, p->household);
    if (!sw_change_given(c, 0) || sw_change_stamp(c) < sw_stamp(p->since, p->moment))
        return;
    if (is_as_listed && c->event.day > p->since)
        d->confirmed |= recency.can_confirm & 1;
    if (is_edited(c))
        d->field[0] = is_in_force ? SW_FIELD_SAME : SW_FIELD_CHANGED;
    else if (!is_as_listed && (recency.outdated & 1) == 0)
        d->field[0] = is_in_force ? SW_FIELD_NOTED : SW_FIELD_CHANGED;
    else if (!is_in_force)
        d->field[0] = SW_FIELD_KEPT;
    /* The table may have followed a merge. If it still lists a member who has died or left, it also
     * counts them in a new size. */
    else if ((p->listed_in != p->household &&
              sw_str_eq(sw_change_text(c, 0), sw_intern_text(&r->household_id, p->household))) ||
             ((p->left_at != 0 || p->standing.ended == SW_END_STATED) &&
              sw_change_stamp(c) > sw_stamp(p->since, p->moment) &&
              sw_size_is_newer(r, c->schema, p)))
        d->field[0] = SW_FIELD_NOTED;
}

/* Compares the field `name` of a person's row with `listed`, which was last imported. The value in
 * force is `before`, and was set at the stamp `since`. It `is_former_value` if it was restored. */
static void compare_listed(const struct sw_registry_change *c, struct sw_row_change *d,
                           const char *name, struct sw_value listed, struct sw_value before,
                           uint32_t since, bool is_former_value)
{
    const uint32_t i = index_of(d, name);
    const bool is_as_listed = sw_is_same_fact(listed, d->after[i]);
    const bool is_adopted = c->event.is_imported && !is_as_listed &&
                            !sw_row_predates_correction(c, sw_stamp_day(since), is_former_value);

    d->before[i] = before;
    if (sw_is_same_fact(before, d->after[i]))
        d->field[i] = is_adopted ? SW_FIELD_NOTED : SW_FIELD_SAME;
    else if (c->event.is_imported && is_as_listed)
        d->field[i] = SW_FIELD_KEPT;
    else if (before.kind == SW_KUNKNOWN || sw_change_stamp(c) >= since)
        d->field[i] = SW_FIELD_CHANGED;
}

static void compare_person(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_registry *r = c->r;
    const struct sw_person *p = &r->person[d->entry];
    const struct sw_stream *facts = c->schema->persons;
    const struct recency recency =
        facts != NULL ? recency_of(c, facts, p->household, d->entry) : (struct recency){0};
    uint32_t at = sw_change_stamp(c);

    compare_membership(c, p, recency, d);
    if (facts != NULL)
        compare_facts(c, facts, p->household, d->entry, recency, d);
    compare_standing(c, &p->standing, d);
    if (sw_name_hash(r, sw_change_text(c, index_of(d, "name"))) != 0)
        compare_listed(c, d, "name", text_value(&r->texts, p->listed_name),
                       text_value(&r->texts, p->shown), sw_stamp(p->name_since, p->name_moment),
                       p->shown == p->earlier_listed_name);
    if (sw_change_given(c, index_of(d, "idno")))
        compare_listed(c, d, "idno", text_value(&r->idno, p->listed_idno),
                       text_value(&r->idno, p->idno), sw_stamp(p->idno_since, p->idno_moment),
                       p->idno != SW_NONE && r->former_holder[p->idno] == d->entry);
    if (index_of(d, "birth") >= sw_person_fact_count(c->schema) &&
        (p->birth == SW_DAY_NEVER || at >= sw_stamp(p->birth_since, p->birth_moment)))
        compare_given(d, "birth", date_value(p->birth));
}

/* ---- areas and staff ---------------------------------------------------------------------- */

static struct sw_value area_value(uint32_t area)
{
    return area == SW_NONE ? sw_value_unknown(0) : (struct sw_value){.kind = SW_KPERSON, .i = area};
}

static void compare_area(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_area *a = &c->r->area[d->entry];

    compare_field(d, "name", text_value(&c->r->texts, a->name));
    if (sw_change_is_permanent(c)) {
        uint32_t field = index_of(d, "replaces");
        uint32_t old = sw_registry_area(c->r, sw_change_text(c, field));

        if (old == SW_NONE || (old != a->is && !sw_area_is_joining(c->r, old, a->is)))
            d->field[field] = SW_FIELD_CHANGED;
    } else if (a->is == d->entry && a->shown == d->entry && !a->is_part) {
        compare_given(d, "parent", area_value(a->parent));
    }
}

static void compare_cadre(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_cadre *cadre = &c->r->cadre[d->entry];
    uint32_t field = index_of(d, "phone");
    char phone[SW_PHONE_SIZE];

    if (sw_phone_read(sw_change_text(c, field), phone))
        d->after[field] = sw_value_str(sw_arena_str(c->arena, sw_str(phone)));
    compare_field(d, "name", text_value(&c->r->texts, cadre->name));
    compare_field(d, "phone", text_value(&c->r->texts, cadre->phone));
    compare_given(d, "removed", sw_value_bool(cadre->is_removed));
    if (cadre->is_retracted)
        d->effect = SW_ROW_ADDS;
}

static void compare_team(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_team *team = &c->r->team[d->entry];

    compare_field(d, "name", text_value(&c->r->texts, team->name));
    compare_field(d, "leader", text_value(&c->r->cadre_id, team->leader));
    compare_field(d, "gateway", text_value(&c->r->texts, team->gateway));
    compare_field(d, "role", text_value(&c->r->texts, team->role));
    if (team->is_retracted)
        d->effect = SW_ROW_ADDS;
}

/* Compares the row's first and last day. A row without a first day means "from now on", which is no
 * change if the registered period has begun. */
static void compare_period(const struct sw_registry_change *c, sw_day from, sw_day until,
                           struct sw_row_change *d)
{
    (from > c->event.day ? compare_field : compare_given)(d, "from", sw_value_date(from));
    compare_field(d, "until", date_value(until));
}

static void compare_assignment(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_registry *r = c->r;
    const struct sw_assignment *a = &r->assignment[r->current_assignment[d->entry]];
    uint32_t household = a->of_area ? SW_NONE : a->subject;

    if (household == SW_NONE ||
        household != sw_registry_household(r, sw_change_text(c, index_of(d, "household"))))
        compare_field(d, "household", text_value(&r->household_id, household));
    compare_field(d, "area", area_value(a->of_area ? a->subject : SW_NONE));
    compare_field(d, "cadre", text_value(&r->cadre_id, a->of_area ? SW_NONE : a->who));
    compare_field(d, "team", text_value(&r->team_id, a->of_area ? a->who : SW_NONE));
    compare_period(c, a->from, a->until, d);
    if (a->ended)
        d->effect = SW_ROW_ADDS;
}

static void compare_absence(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_registry *r = c->r;
    const struct sw_absence *a = &r->absence[r->current_absence[d->entry]];

    compare_field(d, "cadre", text_value(&r->cadre_id, a->cadre));
    compare_field(d, "stand_in", text_value(&r->cadre_id, a->stand_in));
    compare_period(c, a->from, a->until, d);
    (a->ended != 0 ? compare_field : compare_given)(d, "cancelled", sw_value_bool(a->ended != 0));
}

/* ---- any row ------------------------------------------------------------------------------ */

uint32_t sw_entry_find(const struct sw_registry *r, enum sw_entity entity, struct sw_str id)
{
    const struct sw_intern *ids[SW_ENTITIES] = {
        [SW_EAREA] = &r->area_code,     [SW_ECADRE] = &r->cadre_id,
        [SW_ETEAM] = &r->team_id,       [SW_EASSIGNMENT] = &r->assignment_id,
        [SW_EABSENCE] = &r->absence_id, [SW_ESHIFT] = &r->shift_id};
    const uint32_t entry = entity == SW_EHOUSEHOLD ? sw_registry_household(r, id)
                           : entity == SW_EPERSON  ? sw_registry_person(r, id)
                                                   : sw_intern_find(ids[entity], id);

    return entity == SW_EAREA && entry != SW_NONE && sw_area_is_removed(r, entry) ? SW_NONE : entry;
}

static void compare_change(const struct sw_registry_change *c, struct sw_row_change *d)
{
    static void (*const compare[SW_ENTITIES])(const struct sw_registry_change *c,
                                              struct sw_row_change *d) = {
        [SW_EAREA] = compare_area,       [SW_EHOUSEHOLD] = compare_household,
        [SW_EPERSON] = compare_person,   [SW_ECADRE] = compare_cadre,
        [SW_ETEAM] = compare_team,       [SW_EASSIGNMENT] = compare_assignment,
        [SW_EABSENCE] = compare_absence, [SW_ESHIFT] = sw_compare_shift};
    uint32_t n = c->event.stream->n_fields;

    *d = (struct sw_row_change){.entity = c->entity,
                                .id = c->id,
                                .entry = sw_entry_find(c->r, c->entity, c->id),
                                .household = SW_NONE,
                                .fields = c->event.stream,
                                .before = SW_ARENA_ARRAY(c->arena, struct sw_value, n),
                                .after = SW_ARENA_ARRAY(c->arena, struct sw_value, n),
                                .field = SW_ARENA_ARRAY(c->arena, uint8_t, n)};
    for (uint32_t i = 0; i < n; i++) {
        d->before[i] = sw_value_unknown(0);
        d->after[i] = c->event.value[i];
    }
    if (c->entity == SW_EPERSON)
        d->household = sw_registry_household(c->r, sw_change_text(c, 0));
    if (d->entry == SW_NONE)
        d->effect = SW_ROW_ADDS;
    else
        compare[c->entity](c, d);
    for (uint32_t i = 0; i < n; i++) {
        d->is_news |= sw_field_is_recorded(d->field[i]);
        if (d->field[i] == SW_FIELD_CHANGED && d->effect == SW_ROW_SAME)
            d->effect = SW_ROW_CHANGES;
    }
    d->is_news |= d->effect != SW_ROW_SAME;
}

enum sw_refusal sw_row_compare(const struct sw_registry *r, struct sw_arena *arena,
                               const struct sw_schema *schema, const struct sw_envelope *in,
                               sw_time now, struct sw_row_change *out, struct sw_err *err)
{
    /* struct sw_registry_change needs a non-const registry. Give it a shallow copy, which the
     * comparison only reads. */
    struct sw_registry copy = *r;
    struct sw_registry_change c = {
        .r = &copy, .arena = arena, .schema = schema, .in = in, .now = now, .err = err};
    enum sw_refusal rc = sw_change_read(&c);

    if (rc == SW_ACCEPTED) {
        compare_change(&c, out);
        out->of = in->whole;
        out->now = now;
        out->event = c.event;
        return rc;
    }
    *out = (struct sw_row_change){
        .entity = c.entity, .id = c.id, .entry = SW_NONE, .household = SW_NONE};
    if (c.entity != SW_ENTITIES)
        out->entry = sw_entry_find(r, c.entity, c.id);
    return rc;
}
