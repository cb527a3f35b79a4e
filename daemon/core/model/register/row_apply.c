/* row_apply.c - applies a row of an imported register or staff table, and undoes it.
 *
 * A row is reduced to the facts that are new, and then goes to the same handler as any registry
 * event. Its facts are undone by removing their record from the history. The rest of an entry is
 * undone from copies of its state before and after. */
#include "core/model/events/history_lookup.h"
#include "core/model/register/retraction.h"
#include "registry_internal.h"

static union sw_entry_state state_of(const struct sw_registry *r, enum sw_entity entity,
                                     uint32_t entry)
{
    union sw_entry_state s;

    memset(&s, 0, sizeof(s));
    if (entity == SW_EHOUSEHOLD) {
        s.household = r->household[entry].standing;
    } else if (entity == SW_EPERSON) {
        s.person = r->person[entry];
    } else if (entity == SW_ECADRE) {
        s.cadre = r->cadre[entry];
    } else if (entity == SW_ETEAM) {
        s.team = r->team[entry];
    } else if (entity == SW_EAREA) {
        s.area_name = r->area[entry].name;
    } else if (entity == SW_EASSIGNMENT) {
        s.version.index = r->current_assignment[entry];
        s.version.ended = r->assignment[s.version.index].ended;
    } else if (entity == SW_ESHIFT) {
        s.version.index = r->current_shift[entry];
        s.version.ended = r->shift[s.version.index].ended;
    } else {
        s.version.index = r->current_absence[entry];
        s.version.ended = r->absence[s.version.index].ended;
    }
    return s;
}

/* Returns the history that holds the facts of a household or person. */
static struct sw_history *history_of(struct sw_registry *r, enum sw_entity entity, uint32_t entry)
{
    return &r->household[entity == SW_EPERSON ? r->person[entry].household : entry].history;
}

static bool has_facts(enum sw_entity entity)
{
    return entity == SW_EHOUSEHOLD || entity == SW_EPERSON;
}

struct sw_str sw_entry_id(const struct sw_registry *r, enum sw_entity entity, uint32_t entry)
{
    const struct sw_intern *ids[SW_ENTITIES] = {
        [SW_EAREA] = &r->area_code,     [SW_EHOUSEHOLD] = &r->household_id,
        [SW_EPERSON] = &r->person_id,   [SW_ECADRE] = &r->cadre_id,
        [SW_ETEAM] = &r->team_id,       [SW_EASSIGNMENT] = &r->assignment_id,
        [SW_EABSENCE] = &r->absence_id, [SW_ESHIFT] = &r->shift_id};

    return sw_intern_text(ids[entity], entry);
}

/* Returns the stream with the facts of this kind of entry, or NULL if it has none. */
static const struct sw_stream *facts_of(const struct sw_schema *schema, enum sw_entity entity)
{
    return entity == SW_EHOUSEHOLD ? &schema->streams[SW_FACTS]
           : entity == SW_EPERSON  ? schema->persons
                                   : NULL;
}

/* ---- applying ----------------------------------------------------------------------------- */

/* Removes from the event the facts that were imported before, and gives it a key that the entry's
 * history does not have yet. Sets c->has_no_facts if none are left. */
static void reduce(struct sw_registry_change *c, const struct sw_row_change *d)
{
    bool is_person = c->entity == SW_EPERSON;
    uint32_t n =
        is_person ? sw_person_fact_count(c->schema) : c->schema->streams[SW_FACTS].n_fields;

    c->event.key = sw_event_key(c->r, c->in->source, c->in->subject);
    if (d->entry == SW_NONE) {
        c->event.confirmed = c->event.is_imported && !c->event.is_undated ? c->event.cleared : 0;
        c->event.cleared = 0;
        return;
    }
    while (sw_history_has(history_of(c->r, c->entity, d->entry), c->event.key))
        c->event.key = c->event.key % SW_KEY_MASK + 1;
    c->event.confirmed = d->confirmed;
    c->has_no_facts = d->confirmed == 0;
    c->keeps_household =
        is_person && d->field[0] != SW_FIELD_NOTED && d->field[0] != SW_FIELD_CHANGED;
    for (uint32_t i = is_person ? 1 : 0; i < n; i++) {
        if (sw_field_is_recorded(d->field[i])) {
            c->has_no_facts = false;
            continue;
        }
        c->event.value[i] = sw_value_unknown(i);
        c->event.cleared &= ~(UINT64_C(1) << i);
    }
}

/* Returns sw_row_undo.repeated for a row that has not been reduced yet. */
static struct sw_str repeated_facts(const struct sw_registry_change *c,
                                    const struct sw_row_change *d)
{
    const struct sw_stream *facts = facts_of(c->schema, c->entity);
    struct sw_buf names = {0};

    for (uint32_t i = 0; facts != NULL && d->entry != SW_NONE && i < facts->n_fields; i++) {
        if ((!sw_change_given(c, i) && (c->event.cleared >> i & 1) == 0) ||
            sw_field_is_recorded(d->field[i]))
            continue;
        sw_buf_cstr(&names, " ");
        sw_buf_str(&names, facts->fields[i].name);
    }
    return sw_buf_move(&names, c->arena);
}

/* Applies a row that merges or recodes. Only a new code of the county can be undone. */
static enum sw_refusal apply_permanent(struct sw_registry_change *c, struct sw_row_undo *undo,
                                       enum sw_refusal (*apply)(struct sw_registry_change *c))
{
    const bool is_new_code = c->entity == SW_EAREA && undo->entry == SW_NONE;
    const enum sw_refusal rc = apply(c);
    const uint32_t area = is_new_code ? sw_registry_area(c->r, c->id) : SW_NONE;

    if (rc == SW_ACCEPTED && area != SW_NONE && c->r->area[area].parent == SW_NONE) {
        undo->entry = sw_entry_find(c->r, SW_EAREA, c->id);
        undo->is_added = true;
        c->changed.undo = undo;
    }
    return rc;
}

enum sw_refusal sw_row_apply(struct sw_registry_change *c, const struct sw_row_change *d,
                             enum sw_refusal (*apply)(struct sw_registry_change *c))
{
    struct sw_row_undo *undo = SW_ARENA_NEW(c->arena, struct sw_row_undo);
    enum sw_refusal rc;

    c->changed.repeat = !d->is_news && d->confirmed == 0;
    *undo = (struct sw_row_undo){
        .entity = c->entity, .entry = d->entry, .repeated = repeated_facts(c, d)};
    if (c->changed.repeat) {
        c->changed.undo = undo;
        return SW_ACCEPTED;
    }
    if (d->is_news && c->before != NULL)
        c->before->run(c->before->ctx, c->in);
    c->event.content = sw_event_content(c->r, c->in);
    if (sw_change_is_permanent(c))
        return apply_permanent(c, undo, apply);
    c->is_row = true;
    if (has_facts(c->entity))
        reduce(c, d);
    if (d->entry != SW_NONE)
        undo->before = state_of(c->r, c->entity, d->entry);
    rc = apply(c);
    if (rc != SW_ACCEPTED || c->changed.repeat)
        return rc;
    undo->entry = sw_entry_find(c->r, c->entity, c->id);
    undo->key = has_facts(c->entity) && !c->has_no_facts ? c->event.key : 0;
    undo->after = state_of(c->r, c->entity, undo->entry);
    undo->is_added = d->entry == SW_NONE;
    /* state_of() zeroes the whole union first, so its bytes can be compared. */
    undo->has_state = !undo->is_added &&
                      !sw_str_eq((struct sw_str){(const char *)&undo->before, sizeof(undo->before)},
                                 (struct sw_str){(const char *)&undo->after, sizeof(undo->after)});
    c->changed.undo = undo;
    return SW_ACCEPTED;
}

/* ---- undoing ------------------------------------------------------------------------------ */

/* Undoes one field: resets now->member to was->member, unless it has changed since the row set it
 * to set->member. */
#define RESTORE(now, was, set, member)                                                             \
    ((now)->member = (now)->member == (set)->member ? (was)->member : (now)->member)

static void restore_standing(struct sw_standing *now, const struct sw_standing *was,
                             const struct sw_standing *set)
{
    now->listed = was->listed;
    if (now->ended == set->ended && now->ended_at == set->ended_at) {
        now->ended = was->ended;
        now->ended_at = was->ended_at;
    }
}

static void restore_person(struct sw_registry *r, const struct sw_schema *schema,
                           const struct sw_row_undo *u, struct sw_changed *changed)
{
    const struct sw_person *was = &u->before.person;
    const struct sw_person *set = &u->after.person;
    struct sw_person *p = &r->person[u->entry];
    uint32_t from = sw_registry_household(r, sw_intern_text(&r->household_id, was->household));

    if (p->household == set->household && from != p->household &&
        sw_person_move(r, schema, u->entry, from)) {
        changed->left = set->household;
        changed->household = from;
        p->joined = was->joined;
    }
    if (p->idno == set->idno)
        sw_person_set_idno(r, u->entry, was->idno);
    else if (set->idno != was->idno)
        sw_idno_disown(r, set->idno, u->entry);
    restore_standing(&p->standing, &was->standing, &set->standing);
    p->listed_in = was->listed_in;
    p->listed_idno = was->listed_idno;
    p->listed_name = was->listed_name;
    p->earlier_listed_name = was->earlier_listed_name;
    RESTORE(p, was, set, name);
    RESTORE(p, was, set, shown);
    RESTORE(p, was, set, birth);
    RESTORE(p, was, set, since);
    RESTORE(p, was, set, moment);
    RESTORE(p, was, set, idno_since);
    RESTORE(p, was, set, idno_moment);
    RESTORE(p, was, set, name_since);
    RESTORE(p, was, set, name_moment);
    RESTORE(p, was, set, birth_since);
    RESTORE(p, was, set, birth_moment);
}

static void restore_staff(struct sw_registry *r, const struct sw_row_undo *u)
{
    if (u->entity == SW_ECADRE) {
        RESTORE(&r->cadre[u->entry], &u->before.cadre, &u->after.cadre, name);
        if (r->cadre[u->entry].phone == u->after.cadre.phone)
            sw_cadre_set_phone(r, u->entry, u->before.cadre.phone, u->before.cadre.is_retracted);
        return;
    }
    RESTORE(&r->team[u->entry], &u->before.team, &u->after.team, name);
    RESTORE(&r->team[u->entry], &u->before.team, &u->after.team, leader);
    RESTORE(&r->team[u->entry], &u->before.team, &u->after.team, gateway);
    RESTORE(&r->team[u->entry], &u->before.team, &u->after.team, role);
    RESTORE(&r->team[u->entry], &u->before.team, &u->after.team, is_retracted);
}

/* Puts the earlier version of an assignment, absence or shift in force again, unless a newer one
 * came. */
static void restore_version(struct sw_registry *r, const struct sw_row_undo *u)
{
    uint32_t was = u->before.version.index;
    uint32_t set = u->after.version.index;

    if (u->entity == SW_EASSIGNMENT && r->current_assignment[u->entry] == set) {
        r->assignment[set].ended = true;
        r->assignment[was].ended = u->before.version.ended != 0;
        r->current_assignment[u->entry] = was;
    } else if (u->entity == SW_EABSENCE && r->current_absence[u->entry] == set) {
        r->absence[set].ended = 1;
        r->absence[was].ended = u->before.version.ended;
        r->current_absence[u->entry] = was;
    } else if (u->entity == SW_ESHIFT && r->current_shift[u->entry] == set) {
        r->shift[set].ended = true;
        r->shift[was].ended = u->before.version.ended != 0;
        r->current_shift[u->entry] = was;
    }
}

static void restore(struct sw_registry *r, const struct sw_schema *schema,
                    const struct sw_row_undo *u, struct sw_changed *changed)
{
    if (u->entity == SW_EHOUSEHOLD && u->after.household.is_joined &&
        !u->before.household.is_joined)
        sw_local_release(r, u->entry);
    if (u->entity == SW_EHOUSEHOLD)
        restore_standing(&r->household[u->entry].standing, &u->before.household,
                         &u->after.household);
    else if (u->entity == SW_EPERSON)
        restore_person(r, schema, u, changed);
    else if (u->entity == SW_ECADRE || u->entity == SW_ETEAM)
        restore_staff(r, u);
    else if (u->entity != SW_EAREA)
        restore_version(r, u);
    else if (r->area[u->entry].name == u->after.area_name)
        r->area[u->entry].name = u->before.area_name;
}

static void end_as_retracted(struct sw_standing *s, uint32_t at)
{
    s->listed = SW_NEVER_LISTED;
    s->ended = SW_END_RETRACTED;
    s->ended_at = at;
}

void sw_person_retract(struct sw_registry *r, uint32_t person, uint32_t at)
{
    struct sw_person *p = &r->person[person];

    end_as_retracted(&p->standing, at);
    sw_idno_disown(r, p->listed_idno, person);
    sw_person_set_idno(r, person, SW_NONE);
    p->listed_in = p->listed_idno = p->listed_name = p->earlier_listed_name = p->shown = SW_NONE;
    p->name = 0;
    p->birth = SW_DAY_NEVER;
    p->since = 0; /* so that a file of any date can register the person again */
}

/* Takes an entry that a row added out of the register, as far as that is possible. */
static void remove_added(struct sw_registry *r, const struct sw_row_undo *u, uint32_t at)
{
    if (u->entity == SW_EHOUSEHOLD) {
        end_as_retracted(&r->household[u->entry].standing, at);
    } else if (u->entity == SW_EPERSON) {
        sw_person_retract(r, u->entry, at);
    } else if (u->entity == SW_ECADRE) {
        sw_cadre_set_phone(r, u->entry, r->cadre[u->entry].phone, true);
    } else if (u->entity == SW_ETEAM) {
        r->team[u->entry].is_retracted = true;
    } else if (u->entity == SW_EASSIGNMENT) {
        r->assignment[r->current_assignment[u->entry]].ended = true;
    } else if (u->entity == SW_EABSENCE) {
        r->absence[r->current_absence[u->entry]].ended = 1;
    } else if (u->entity == SW_ESHIFT) {
        r->shift[r->current_shift[u->entry]].ended = true;
    }
}

void sw_row_undo(struct sw_registry *r, const struct sw_schema *schema, const struct sw_row_undo *u,
                 sw_time now, struct sw_changed *changed)
{
    *changed = sw_no_change;
    changed->people = !has_facts(u->entity);
    if (u->entity == SW_EHOUSEHOLD && r->household[u->entry].merged_into != SW_NONE)
        return; /* a merge is final, and the household's own facts no longer count */
    if (u->key != 0)
        sw_history_forget(history_of(r, u->entity, u->entry), u->key);
    if (u->entity == SW_EPERSON)
        changed->household = r->person[u->entry].household;
    if (u->is_added)
        remove_added(r, u, sw_stamp(sw_zone_day(schema->zone, now), 0));
    else if (u->has_state)
        restore(r, schema, u, changed);
    if (u->entity == SW_EHOUSEHOLD)
        sw_registry_update_area(r, schema, u->entry, now, changed);
}

static bool is_named(struct sw_str names, struct sw_str name)
{
    struct sw_str word;

    while (names.n > 0 && sw_str_split(&names, ' ', &word)) {
        if (sw_str_eq(word, name))
            return true;
    }
    return false;
}

bool sw_row_keep(struct sw_registry *r, const struct sw_schema *schema, const struct sw_row_undo *u,
                 struct sw_str repeated, sw_time now, struct sw_changed *changed)
{
    const struct sw_stream *facts = facts_of(schema, u->entity);
    uint64_t kept = u->entity == SW_EPERSON ? UINT64_C(1) << SW_FACT_PERSON
                                            : (uint64_t)u->is_added << SW_FACT_AREA;

    if (facts == NULL || u->key == 0 ||
        (u->entity == SW_EHOUSEHOLD && r->household[u->entry].merged_into != SW_NONE))
        return false;
    for (uint32_t i = 0; i < facts->n_fields; i++)
        kept |= (uint64_t)is_named(repeated, facts->fields[i].name) << i;
    if (!sw_history_keep_facts(history_of(r, u->entity, u->entry), facts, u->key, kept))
        return false;
    *changed = sw_no_change;
    if (u->entity == SW_EPERSON)
        changed->household = r->person[u->entry].household;
    else
        sw_registry_update_area(r, schema, u->entry, now, changed);
    return true;
}

void sw_rows_undone(struct sw_registry *r)
{
    for (const struct sw_assignment *a = r->assignment;
         a < SW_ARRAY_END(r->assignment, r->assignments); a++) {
        if (!a->ended)
            sw_staff_reinstate(r, a);
    }
    sw_roster_reinstate(r);
}
