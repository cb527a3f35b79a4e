/* registry_apply.c - applies registry.* events, and implements those for cadres, teams, assignments
 * and absences.
 *
 * Each kind of entity has a row in the table `entities`, with its fields and its handler. A handler
 * validates everything before it changes anything. The key of an applied event is stored in the
 * history of its subject, or in sw_registry.keys, so that repeats are detected. */
#include "base/text/i18n.h"
#include "core/model/event_internal.h"
#include "core/model/events/imported.h"
#include "core/model/register/former.h"
#include "core/model/register/staff.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>

enum sw_refusal sw_change_conflict(struct sw_registry_change *c, const char *why)
{
    sw_fail(c->err, SW_EINVALID, "%s", why);
    return SW_REFUSED_CONFLICT;
}

enum sw_refusal sw_change_missing(struct sw_registry_change *c, const char *what)
{
    sw_fail(c->err, SW_EINVALID, _("%.*s: the field %s is missing"), SW_STR_ARG(c->in->type), what);
    return SW_REFUSED_MISSING_FIELD;
}

enum sw_refusal sw_change_unknown_id(struct sw_registry_change *c, const char *field,
                                     struct sw_str id)
{
    sw_fail(c->err, SW_ENOTFOUND, _("%s: \"%.*s\" is not registered"), field, SW_STR_ARG(id));
    c->unknown = id;
    return SW_REFUSED_UNKNOWN_SUBJECT;
}

bool sw_change_repeats(struct sw_registry_change *c, enum sw_recorded was)
{
    c->changed.reused = was == SW_RECORDED_REUSED;
    c->changed.repeat = was == SW_RECORDED_REPEAT || c->changed.reused;
    return c->changed.repeat;
}

bool sw_change_seen(struct sw_registry_change *c, struct sw_history *h)
{
    return c->is_trial ||
           (!c->is_row && sw_change_repeats(c, sw_history_note(h, c->event.key, c->event.content)));
}

uint32_t sw_change_text_number(struct sw_registry_change *c, uint32_t field)
{
    return sw_change_given(c, field) ? sw_intern_add(&c->r->texts, sw_change_text(c, field))
                                     : SW_NONE;
}

/* ---- cadres, teams, assignments and absences ---------------------------------------------- */

/* Returns the index of the cadre or team that a field names, or SW_NONE. */
static uint32_t find_staff(struct sw_registry_change *c, enum sw_entity entity, uint32_t field)
{
    return sw_entry_find(c->r, entity, sw_change_text(c, field));
}

/* Remembers that the event takes something from a cadre, who had it from the day `since`. */
static void note_loss(struct sw_registry_change *c, uint32_t cadre, enum sw_former_kind kind,
                      uint32_t value, sw_day since)
{
    sw_former_add(c->r, cadre,
                  (struct sw_former){.value = value,
                                     .day = since > c->event.day ? since : c->event.day,
                                     .kind = (uint8_t)kind,
                                     .is_by_hand = !c->is_row});
}

static void note_lost_duty(struct sw_registry_change *c, const struct sw_assignment *a)
{
    if (!a->ended && a->until >= c->event.day)
        note_loss(c, sw_assignment_holder(c->r, a),
                  a->of_area ? SW_FORMER_TEAM : SW_FORMER_HOUSEHOLD,
                  a->of_area ? a->who : a->subject, a->from);
}

enum { CADRE_NAME, CADRE_PHONE, CADRE_REMOVED };

static const struct sw_field cadre_fields[] = {
    {.name = {"name", 4}, .type = SW_FSTRING},
    {.name = {"phone", 5}, .type = SW_FSTRING},
    {.name = {"removed", 7}, .type = SW_FBOOL, .optional = true},
};

static void leave_phone(struct sw_registry *r, uint32_t cadre)
{
    uint32_t *link = &r->cadre_of_phone[r->cadre[cadre].phone];

    while (*link != cadre)
        link = &r->cadre[*link].next_same_phone;
    *link = r->cadre[cadre].next_same_phone;
}

static void take_phone(struct sw_registry *r, uint32_t cadre, uint32_t phone)
{
    r->cadre_of_phone =
        sw_grow(r->cadre_of_phone, &r->phone_cap, phone + 1, sizeof(*r->cadre_of_phone));
    while (r->phones <= phone)
        r->cadre_of_phone[r->phones++] = SW_NONE;
    r->cadre[cadre].phone = phone;
    r->cadre[cadre].next_same_phone = r->cadre_of_phone[phone];
    r->cadre_of_phone[phone] = cadre;
}

void sw_cadre_set_phone(struct sw_registry *r, uint32_t cadre, uint32_t phone, bool is_retracted)
{
    if (!r->cadre[cadre].is_retracted)
        leave_phone(r, cadre);
    r->cadre[cadre].is_retracted = is_retracted || r->cadre[cadre].is_removed;
    r->cadre[cadre].phone = phone;
    r->cadre[cadre].next_same_phone = SW_NONE;
    if (!r->cadre[cadre].is_retracted)
        take_phone(r, cadre, phone);
}

static void reinstate_cadre(struct sw_registry *r, uint32_t cadre)
{
    if (cadre == SW_NONE)
        return;
    r->cadre[cadre].is_removed = false;
    r->cadre[cadre].has_had_duty = true;
    if (r->cadre[cadre].is_retracted)
        sw_cadre_set_phone(r, cadre, r->cadre[cadre].phone, false);
}

void sw_staff_reinstate(struct sw_registry *r, const struct sw_assignment *a)
{
    if (a->of_area)
        r->team[a->who].is_retracted = false;
    else
        r->cadre[a->who].household = a->subject;
    reinstate_cadre(r, sw_assignment_holder(r, a));
}

/* Takes all work from a cadre who is being removed. Posts stay, but are vacant. */
static void release_duties(struct sw_registry_change *c, uint32_t cadre)
{
    struct sw_registry *r = c->r;

    for (uint32_t i = 0; i < r->assignments; i++) {
        if (sw_assignment_holder(r, &r->assignment[i]) != cadre)
            continue;
        note_lost_duty(c, &r->assignment[i]);
        r->assignment[i].ended |= !r->assignment[i].of_area;
    }
    for (uint32_t i = 0; i < r->team_id.count; i++) {
        if (r->team[i].leader == cadre)
            r->team[i].leader = SW_NONE;
    }
    for (uint32_t i = 0; i < r->absences; i++) {
        if (r->absence[i].stand_in == cadre)
            r->absence[i].stand_in = SW_NONE;
    }
    c->changed.people = true;
}

/* Gives a registered cadre the event's name, and this phone, an id in sw_registry.texts. */
static void update_cadre(struct sw_registry_change *c, uint32_t cadre, uint32_t phone)
{
    struct sw_cadre *now = &c->r->cadre[cadre];
    const struct sw_cadre was = *now;

    now->name = sw_change_text_number(c, CADRE_NAME);
    now->is_removed = sw_change_given(c, CADRE_REMOVED) && c->event.value[CADRE_REMOVED].b;
    sw_cadre_set_phone(c->r, cadre, phone, false);
    if (!was.is_retracted && was.name != now->name)
        note_loss(c, cadre, SW_FORMER_NAME, was.name, 0);
    if (!was.is_retracted && was.phone != now->phone)
        note_loss(c, cadre, SW_FORMER_PHONE, was.phone, 0);
    if (now->is_removed)
        release_duties(c, cadre);
}

static enum sw_refusal apply_cadre(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    uint32_t cadre = sw_intern_find(&r->cadre_id, c->id);
    struct sw_str phone = sw_change_text(c, CADRE_PHONE);
    char digits[SW_PHONE_SIZE];
    bool is_new = cadre == SW_NONE;

    if (!sw_change_given(c, CADRE_NAME))
        return sw_change_missing(c, "name");
    if (!sw_change_given(c, CADRE_PHONE))
        return sw_change_missing(c, "phone");
    if (sw_phone_read(phone, digits)) {
        phone = sw_str(digits);
    } else if (!sw_is_pseudonym(phone) || !sw_str_starts(phone, SW_STR("tel~"))) {
        sw_fail(c->err, SW_EINVALID, _("phone must be a mobile number of 11 digits"));
        return SW_REFUSED_BAD_FIELD;
    }
    if (c->is_row && sw_change_given(c, CADRE_REMOVED))
        return sw_change_conflict(c, _("a table cannot remove a member of staff"));
    if (sw_change_seen(c, &r->keys))
        return SW_ACCEPTED;
    cadre = sw_intern_add(&r->cadre_id, c->id);
    r->cadre = sw_grow(r->cadre, &r->cadre_cap, cadre + 1, sizeof(*r->cadre));
    if (is_new) /* Like a retracted cadre, a new one is not yet listed under any phone number. */
        r->cadre[cadre] = (struct sw_cadre){
            .absence = SW_NONE, .former = SW_NONE, .household = SW_NONE, .is_retracted = true};
    update_cadre(c, cadre, sw_intern_add(&r->texts, phone));
    return SW_ACCEPTED;
}

enum { TEAM_NAME, TEAM_LEADER, TEAM_GATEWAY, TEAM_ROLE };

static const struct sw_field team_fields[] = {
    {.name = {"name", 4}, .type = SW_FSTRING},
    {.name = {"leader", 6}, .type = SW_FSTRING, .optional = true},
    {.name = {"gateway", 7}, .type = SW_FSTRING, .optional = true},
    {.name = {"role", 4}, .type = SW_FSTRING, .optional = true},
};

static enum sw_refusal apply_team(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    uint32_t leader = find_staff(c, SW_ECADRE, TEAM_LEADER);
    uint32_t team = sw_intern_find(&r->team_id, c->id);
    bool is_by_hand = !c->is_row;

    if (!sw_change_given(c, TEAM_NAME))
        return sw_change_missing(c, "name");
    if (sw_change_given(c, TEAM_LEADER) && leader == SW_NONE)
        return sw_change_unknown_id(c, "leader", sw_change_text(c, TEAM_LEADER));
    if (sw_change_seen(c, &r->keys))
        return SW_ACCEPTED;
    if (team != SW_NONE && r->team[team].leader == leader)
        is_by_hand &= r->team[team].is_by_hand;
    else if (team != SW_NONE && !r->team[team].is_retracted)
        note_loss(c, r->team[team].leader, SW_FORMER_TEAM, team, 0);
    team = sw_intern_add(&r->team_id, c->id);
    r->team = sw_grow(r->team, &r->team_cap, team + 1, sizeof(*r->team));
    r->team[team] = (struct sw_team){.name = sw_change_text_number(c, TEAM_NAME),
                                     .leader = leader,
                                     .gateway = sw_change_text_number(c, TEAM_GATEWAY),
                                     .role = sw_change_text_number(c, TEAM_ROLE),
                                     .is_by_hand = is_by_hand};
    reinstate_cadre(r, leader);
    c->changed.people = true;
    return SW_ACCEPTED;
}

enum { OF_HOUSEHOLD, OF_AREA, BY_CADRE, BY_TEAM, OF_FROM, OF_UNTIL };

static const struct sw_field assignment_fields[] = {
    {.name = {"household", 9}, .type = SW_FSTRING, .optional = true},
    {.name = {"area", 4}, .type = SW_FAREA, .optional = true},
    {.name = {"cadre", 5}, .type = SW_FSTRING, .optional = true},
    {.name = {"team", 4}, .type = SW_FSTRING, .optional = true},
    {.name = {"from", 4}, .type = SW_FDATE, .optional = true},
    {.name = {"until", 5}, .type = SW_FDATE, .optional = true},
};

/* Returns the cadre whose account has sent the event, or SW_NONE. */
static uint32_t author_of(const struct sw_registry_change *c)
{
    struct sw_str id = sw_json_text(c->in->whole, SW_AUTHOR);

    return sw_str_drop_front(&id, "account/") ? sw_intern_find(&c->r->cadre_id, id) : SW_NONE;
}

/* Stores a new version of an assignment (of a cadre to a household, or of a team to an area), and
 * marks the previous version with the same id as ended. `newest` points to the head of that
 * household's or area's list of assignments. */
static void add_assignment(struct sw_registry_change *c, struct sw_assignment a, uint32_t *newest)
{
    struct sw_registry *r = c->r;
    uint32_t id = sw_intern_find(&r->assignment_id, c->id);
    uint32_t n = r->assignments++;

    r->assignment = sw_grow(r->assignment, &r->assignment_cap, n + 1, sizeof(*r->assignment));
    c->changed.people = a.of_area;
    c->changed.assigned = a.of_area ? SW_NONE : a.subject;
    if (id != SW_NONE) {
        struct sw_assignment *old = &r->assignment[r->current_assignment[id]];

        if (old->who != a.who || old->subject != a.subject || a.until < old->until)
            note_lost_duty(c, old);
        old->ended = true;
        c->changed.people |= old->subject != a.subject || old->of_area != a.of_area;
    }
    a.older = *newest;
    a.first_holder = sw_assignment_holder(r, &a);
    a.is_by_hand = !c->is_row;
    r->assignment[n] = a;
    sw_staff_reinstate(r, &a);
    *newest = n;
    id = sw_intern_add(&r->assignment_id, c->id);
    r->current_assignment =
        sw_grow(r->current_assignment, &r->current_cap, id + 1, sizeof(*r->current_assignment));
    r->current_assignment[id] = n;
}

static enum sw_refusal apply_assignment(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    struct sw_assignment a = {
        .from = sw_change_given(c, OF_FROM) ? (sw_day)c->event.value[OF_FROM].i : c->event.day,
        .until = sw_change_given(c, OF_UNTIL) ? (sw_day)c->event.value[OF_UNTIL].i : SW_DAY_NEVER,
        .entered_by = author_of(c),
        .of_area = sw_change_given(c, OF_AREA),
    };
    uint32_t who_field = a.of_area ? BY_TEAM : BY_CADRE;

    if (sw_change_given(c, OF_AREA) == sw_change_given(c, OF_HOUSEHOLD) ||
        sw_change_given(c, BY_TEAM) == sw_change_given(c, BY_CADRE) ||
        sw_change_given(c, OF_AREA) != sw_change_given(c, BY_TEAM))
        return sw_change_conflict(
            c, _("an assignment is a household with a cadre or an area with a team"));
    a.subject = a.of_area ? (uint32_t)c->event.value[OF_AREA].i
                          : sw_registry_household(r, sw_change_text(c, OF_HOUSEHOLD));
    if (a.subject == SW_NONE)
        return sw_change_unknown_id(c, "household", sw_change_text(c, OF_HOUSEHOLD));
    if (a.until < a.from)
        return sw_change_conflict(c, _("until lies before from"));
    a.who = find_staff(c, a.of_area ? SW_ETEAM : SW_ECADRE, who_field);
    if (a.who == SW_NONE)
        return sw_change_unknown_id(c, a.of_area ? "team" : "cadre", sw_change_text(c, who_field));
    if (sw_change_seen(c,
                       a.of_area ? &r->area[a.subject].history : &r->household[a.subject].history))
        return SW_ACCEPTED;
    add_assignment(
        c, a, a.of_area ? &r->area[a.subject].assignment : &r->household[a.subject].assignment);
    return SW_ACCEPTED;
}

enum { AWAY_CADRE, AWAY_STAND_IN, AWAY_FROM, AWAY_UNTIL, AWAY_CANCELLED };

static const struct sw_field absence_fields[] = {
    {.name = {"cadre", 5}, .type = SW_FSTRING},
    {.name = {"stand_in", 8}, .type = SW_FSTRING, .optional = true},
    {.name = {"from", 4}, .type = SW_FDATE, .optional = true},
    {.name = {"until", 5}, .type = SW_FDATE, .optional = true},
    {.name = {"cancelled", 9}, .type = SW_FBOOL, .optional = true},
};

/* Stores a new version of a cadre's absence, and marks the previous version with the same id as
 * ended. */
static void add_absence(struct sw_registry_change *c, struct sw_absence a)
{
    struct sw_registry *r = c->r;
    uint32_t id = sw_intern_find(&r->absence_id, c->id);
    uint32_t n = r->absences++;

    r->absence = sw_grow(r->absence, &r->absence_cap, n + 1, sizeof(*r->absence));
    if (id != SW_NONE)
        r->absence[r->current_absence[id]].ended = 1;
    a.older = r->cadre[a.cadre].absence;
    r->absence[n] = a;
    r->cadre[a.cadre].absence = n;
    id = sw_intern_add(&r->absence_id, c->id);
    r->current_absence =
        sw_grow(r->current_absence, &r->current_absence_cap, id + 1, sizeof(*r->current_absence));
    r->current_absence[id] = n;
}

static enum sw_refusal apply_absence(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    struct sw_str stand_in = sw_change_text(c, AWAY_STAND_IN);
    struct sw_absence a = {
        .cadre = find_staff(c, SW_ECADRE, AWAY_CADRE),
        .stand_in = find_staff(c, SW_ECADRE, AWAY_STAND_IN),
        .from = sw_change_given(c, AWAY_FROM) ? (sw_day)c->event.value[AWAY_FROM].i : c->event.day,
        .until =
            sw_change_given(c, AWAY_UNTIL) ? (sw_day)c->event.value[AWAY_UNTIL].i : SW_DAY_NEVER,
        .entered_by = author_of(c),
        .ended = sw_change_given(c, AWAY_CANCELLED) && c->event.value[AWAY_CANCELLED].b,
    };

    if (!sw_change_given(c, AWAY_CADRE))
        return sw_change_missing(c, "cadre");
    if (a.cadre == SW_NONE)
        return sw_change_unknown_id(c, "cadre", sw_change_text(c, AWAY_CADRE));
    if (sw_change_given(c, AWAY_STAND_IN) && a.stand_in == SW_NONE)
        return sw_change_unknown_id(c, "stand_in", stand_in);
    if (a.stand_in == a.cadre)
        return sw_change_conflict(c, _("nobody stands in for themselves"));
    if (a.until < a.from)
        return sw_change_conflict(c, _("until lies before from"));
    if (sw_change_seen(c, &r->keys))
        return SW_ACCEPTED;
    add_absence(c, a);
    reinstate_cadre(r, a.stand_in);
    c->changed.people = true;
    return SW_ACCEPTED;
}

/* ---- dispatch ----------------------------------------------------------------------------- */

#define FIELDS(a) .fields = a, .n_fields = SW_COUNTOF(a)

static const struct {
    /* the data fields of the event that registers this kind of entity, such as registry.cadre; NULL
     * if schema.yaml declares them */
    const struct sw_field *fields;
    uint32_t n_fields;
    enum sw_refusal (*apply)(struct sw_registry_change *c);
} entities[SW_ENTITIES] = {
    [SW_EAREA] = {sw_area_fields, SW_AREA_FIELDS, sw_apply_area},
    [SW_EHOUSEHOLD] = {NULL, 0, sw_apply_household},
    [SW_EPERSON] = {NULL, 0, sw_apply_person},
    [SW_ECADRE] = {FIELDS(cadre_fields), apply_cadre},
    [SW_ETEAM] = {FIELDS(team_fields), apply_team},
    [SW_EASSIGNMENT] = {FIELDS(assignment_fields), apply_assignment},
    [SW_EABSENCE] = {FIELDS(absence_fields), apply_absence},
    [SW_ESHIFT] = {sw_shift_fields, SW_SHIFT_FIELDS, sw_apply_shift},
    [SW_EMATCH] = {sw_match_fields, SW_MATCH_FIELDS, sw_apply_match},
};

const struct sw_field *sw_entity_fields(const struct sw_schema *s, enum sw_entity e, uint32_t *n)
{
    bool of_person = e == SW_EPERSON;

    *n = entities[e].fields != NULL ? entities[e].n_fields
         : of_person                ? s->n_person_fields
                                    : s->n_household_fields;
    return entities[e].fields != NULL ? entities[e].fields
           : of_person                ? s->person_fields
                                      : s->household_fields;
}

/* Marks as cleared the facts of a household or person that are null in an imported row. */
static void read_cleared(struct sw_registry_change *c)
{
    uint32_t n = c->entity == SW_EPERSON      ? sw_person_fact_count(c->schema)
                 : c->entity == SW_EHOUSEHOLD ? c->schema->streams[SW_FACTS].n_fields
                                              : 0;

    for (const struct sw_json *m = c->in->data->first; m != NULL; m = m->next) {
        uint32_t i;

        if (m->kind == SW_JNULL && sw_stream_field(c->event.stream, m->key, &i) != NULL && i > 0 &&
            i < n)
            c->event.cleared |= UINT64_C(1) << i;
    }
}

static enum sw_refusal read_data(struct sw_registry_change *c)
{
    struct sw_stream *st = SW_ARENA_NEW(c->arena, struct sw_stream);
    uint32_t n;
    const struct sw_field *field = sw_entity_fields(c->schema, c->entity, &n);
    enum sw_refusal rc;
    sw_time earliest;

    *st = (struct sw_stream){.name = c->in->type, .n_fields = n};
    st->fields = SW_ARENA_ARRAY(c->arena, struct sw_field, n);
    memcpy(st->fields, field, n * sizeof(*field));
    c->event = (struct sw_event){.stream = st, .has_data = true};
    c->event.is_imported =
        sw_str_is(c->in->source, SW_REGISTER_SOURCE) && !sw_json_is_true(c->in->whole, SW_EDITED);
    c->event.key = sw_event_key(c->r, c->in->source, c->in->id);
    if (c->in->reverses.n > 0 && c->entity != SW_EHOUSEHOLD)
        return sw_change_conflict(
            c, _("only facts of households can be taken back; send the right values"));
    if (c->in->reverses.n > 0) {
        c->event.reverses = sw_event_key(c->r, c->in->source, c->in->reverses);
        c->event.has_data = c->in->data != NULL;
    }
    c->event.value = SW_ARENA_ARRAY(c->arena, struct sw_value, st->n_fields);
    rc = sw_event_when(c->schema, c->in, c->now, &c->event, c->err);
    c->event.is_undated = sw_is_register_row(c->in) &&
                          sw_rfc3339_parse(sw_json_text(c->in->whole, SW_NOT_BEFORE), &earliest) &&
                          sw_zone_day(c->schema->zone, earliest) < c->event.day;
    if (rc == SW_ACCEPTED)
        rc = sw_event_read_fields(c->arena, st, c->r, c->in->data, c->event.value, c->err);
    if (rc == SW_ACCEPTED && c->in->data != NULL && sw_is_register_row(c->in))
        read_cleared(c);
    if (rc == SW_ACCEPTED && (c->entity == SW_EHOUSEHOLD || c->entity == SW_EPERSON))
        sw_change_derive(c);
    return rc;
}

enum sw_refusal sw_change_read(struct sw_registry_change *c)
{
    struct sw_str type = c->in->type;

    c->entity = SW_ENTITIES;
    for (enum sw_entity e = 0; e < SW_ENTITIES; e++) {
        if (!sw_str_is(sw_str_sub(type, strlen("registry."), type.n), sw_entity_name(e)))
            continue;
        if (!sw_subject_split(c->in->subject, sw_entity_name(e), &c->id)) {
            sw_fail(c->err, SW_EINVALID, _("the subject of %.*s must be %s/ID"), SW_STR_ARG(type),
                    sw_entity_name(e));
            return SW_REFUSED_ENVELOPE;
        }
        c->entity = e;
        return read_data(c);
    }
    sw_fail(c->err, SW_EINVALID,
            _("no event type %.*s; registry. has area, household, person, cadre, "
              "team, assignment, absence and match"),
            SW_STR_ARG(type));
    return SW_REFUSED_UNKNOWN_TYPE;
}

bool sw_change_is_permanent(const struct sw_registry_change *c)
{
    uint32_t i;

    return (c->entity == SW_EHOUSEHOLD || c->entity == SW_EAREA) &&
           sw_stream_field(c->event.stream, sw_str(c->entity == SW_EAREA ? "replaces" : "into"),
                           &i) != NULL &&
           sw_change_given(c, i);
}

const struct sw_changed sw_no_change = {.household = SW_NONE,
                                        .left = SW_NONE,
                                        .area = SW_NONE,
                                        .recoded = SW_NONE,
                                        .assigned = SW_NONE};

static enum sw_refusal apply_event(struct sw_registry_change *c)
{
    const enum sw_refusal rc = sw_change_read(c);

    if (rc != SW_ACCEPTED)
        return rc;
    if (c->before != NULL)
        c->before->run(c->before->ctx, c->in);
    c->event.content = sw_event_content(c->r, c->in);
    return entities[c->entity].apply(c);
}

static enum sw_refusal apply_row(struct sw_registry_change *c, const struct sw_row_change *compared)
{
    struct sw_row_change fresh;

    if (compared == NULL || compared->of != c->in->whole || compared->now != c->now) {
        const enum sw_refusal rc =
            sw_row_compare(c->r, c->arena, c->schema, c->in, c->now, &fresh, c->err);

        if (rc != SW_ACCEPTED)
            return rc;
        compared = &fresh;
    }
    c->entity = compared->entity;
    c->id = compared->id;
    c->event = compared->event;
    return sw_row_apply(c, compared, entities[c->entity].apply);
}

enum sw_refusal sw_registry_apply(struct sw_registry *r, struct sw_arena *arena,
                                  const struct sw_schema *schema, const struct sw_envelope *in,
                                  sw_time now, struct sw_changed *changed, struct sw_err *err)
{
    return sw_registry_apply_with(r, arena, schema, in, now, NULL, NULL, changed, err);
}

enum sw_refusal sw_registry_apply_with(struct sw_registry *r, struct sw_arena *arena,
                                       const struct sw_schema *schema, const struct sw_envelope *in,
                                       sw_time now, const struct sw_before_apply *before,
                                       const struct sw_row_change *compared,
                                       struct sw_changed *changed, struct sw_err *err)
{
    struct sw_registry_change c = {.r = r,
                                   .arena = arena,
                                   .schema = schema,
                                   .in = in,
                                   .now = now,
                                   .before = before,
                                   .changed = sw_no_change,
                                   .err = err};
    enum sw_refusal rc = sw_is_register_row(in) ? apply_row(&c, compared) : apply_event(&c);

    if (rc == SW_ACCEPTED && c.changed.reused)
        rc = sw_event_reused(in, err);
    *changed = c.changed;
    return rc;
}

enum sw_refusal sw_row_try(const struct sw_registry *r, struct sw_arena *arena,
                           const struct sw_schema *schema, const struct sw_envelope *in,
                           sw_time now, struct sw_str *unknown, struct sw_err *err)
{
    struct sw_registry copy = *r; /* a trial only reads it */
    struct sw_registry_change c = {.r = &copy,
                                   .arena = arena,
                                   .schema = schema,
                                   .in = in,
                                   .now = now,
                                   .is_row = true,
                                   .is_trial = true,
                                   .err = err};
    enum sw_refusal rc = sw_change_read(&c);

    if (rc == SW_REFUSED_UNKNOWN_SUBJECT)
        c.unknown = sw_json_text(in->data, c.entity == SW_EAREA ? "parent" : "area");
    if (rc == SW_ACCEPTED && c.entity != SW_EAREA && c.entity != SW_EMATCH &&
        !sw_change_is_permanent(&c))
        rc = entities[c.entity].apply(&c);
    *unknown = c.unknown;
    return rc;
}
