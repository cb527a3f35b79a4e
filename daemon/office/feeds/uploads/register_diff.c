/* register_diff.c - compares the rows of a table with the register, and finds the households and
 * persons that a whole list omits. See uploads/register_diff.h. */
#include "base/text/i18n.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/feeds/retraction.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "core/model/register/references.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "office/register/register.h"
#include "register_diff_internal.h"
#include <stdlib.h>

enum {
    EXAMPLES_MAX = 100, /* for each kind of entry and finding */
    SEARCH_SLICE = 500, /* households that one call of sw_register_diff_finish() looks at */
};

void *sw_diff_extend(void *at, size_t *cap, uint32_t *n, uint32_t i, size_t size)
{
    if (i < *n)
        return at;
    at = sw_grow(at, cap, (size_t)i + 1, size);
    memset((char *)at + *n * size, 0, (i + 1 - *n) * size);
    *n = i + 1;
    return at;
}

struct sw_register_diff *sw_register_diff_new(void)
{
    struct sw_register_diff *d = sw_calloc(1, sizeof(*d));

    d->staff_area = SW_NONE;
    return d;
}

void sw_register_diff_free(struct sw_register_diff *d)
{
    if (d == NULL)
        return;
    sw_arena_free(&d->arena);
    sw_arena_free(&d->scratch);
    sw_intern_free(&d->keys);
    free(d->examples.at);
    free(d->covered.at);
    free(d->first.at);
    free(d->household_mark.at);
    free(d->person_mark.at);
    free(d->area.at);
    sw_intern_free(&d->roles);
    free(d->cadre_mark.at);
    free(d->assignment_mark.at);
    free(d->gone_households.at);
    free(d->gone_persons.at);
    free(d->closings.at);
    free(d->size.at);
    free(d->lists.at);
    sw_intern_free(&d->entries);
    free(d);
}

bool sw_register_diff_cover(struct sw_register_diff *d, const struct sw_engine *e,
                            struct sw_str area, struct sw_err *err)
{
    const struct sw_registry *r = &e->registry;
    uint32_t found = sw_registry_area(r, area);
    uint32_t named = 0;

    if (sw_str_is(area, "villages"))
        area.n = 0;
    for (uint32_t a = 0; area.n > 0 && a < r->area_code.count && named <= 1; a++) {
        if (r->area[a].is == a && !r->area[a].is_part && sw_area_has_name(r, a, area)) {
            found = a;
            named++;
        }
    }
    if (area.n > 0 && found == SW_NONE)
        found = sw_registry_place(r, area);
    if (area.n > 0 && (found == SW_NONE || named > 1)) {
        sw_fail(err, SW_EINVALID,
                named > 1 ? _("several areas are called %.*s; give its code")
                          : _("no area has the code or name %.*s"),
                SW_STR_ARG(area));
        return false;
    }
    d->is_whole = true;
    if (area.n > 0)
        *SW_ADD(d->covered) = found;
    return true;
}

void sw_register_diff_other_parts(struct sw_register_diff *d)
{
    d->is_other_part = true;
}

struct sw_diff_example *sw_diff_add_finding(struct sw_register_diff *d, enum sw_entity entity,
                                            enum sw_finding finding, struct sw_str id,
                                            uint32_t line)
{
    if (++d->count[entity][finding] > EXAMPLES_MAX || finding == FINDING_SAME)
        return NULL;
    *SW_ADD(d->examples) = (struct sw_diff_example){
        .finding = finding, .entity = entity, .line = line, .id = sw_arena_str(&d->arena, id)};
    return &d->examples.at[d->examples.n - 1];
}

void sw_diff_add_household(struct sw_register_diff *d, struct sw_engine *view,
                           enum sw_finding finding, uint32_t household, uint32_t line)
{
    const struct sw_registry *r = &view->registry;
    struct sw_diff_example *x = sw_diff_add_finding(
        d, SW_EHOUSEHOLD, finding, sw_intern_text(&r->household_id, household), line);

    if (x != NULL)
        x->detail = sw_arena_printf(&d->arena, "%.*s%.*s",
                                    SW_STR_ARG(sw_area_name(r, r->household[household].area)),
                                    SW_STR_ARG(sw_head_pseudonym(view, household)));
}

/* ---- rows --------------------------------------------------------------------------------- */

/* One row that is being compared. */
struct row {
    struct sw_engine *view;
    struct sw_envelope env;
    struct sw_row_change change;
    sw_time at; /* the time at which the row would be applied */
    uint32_t line;
    uint32_t key; /* the id of its subject in sw_register_diff.keys */
};

static struct sw_str value_text(struct sw_engine *view, const struct sw_field *f, struct sw_value v)
{
    if (v.kind == SW_KUNKNOWN)
        return SW_STR("不详");
    if (f->type == SW_FAREA)
        return sw_area_name(&view->registry, (uint32_t)v.i);
    return v.kind == SW_KSTRING ? sw_value_text(v) : sw_fact_text(view, f, v);
}

/* Describes the row's fields that have this effect, with the values in force and in the row. */
static struct sw_str describe_fields(struct sw_register_diff *d, const struct row *row,
                                     enum sw_field_effect effect)
{
    const struct sw_row_change *c = &row->change;
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < c->fields->n_fields; i++) {
        const struct sw_field *f = &c->fields->fields[i];
        struct sw_str before, after;

        if ((c->field[i] == SW_FIELD_OUTDATED ? SW_FIELD_KEPT : c->field[i]) != effect)
            continue;
        before = value_text(row->view, f, c->before[i]);
        after = value_text(row->view, f, c->after[i]);
        sw_buf_printf(&out,
                      effect == SW_FIELD_KEPT ? "%s%.*s：仍是 %.*s，表里是 %.*s"
                                              : "%s%.*s：%.*s → %.*s",
                      out.n == 0 ? "" : "；", SW_STR_ARG(sw_field_label(f)), SW_STR_ARG(before),
                      SW_STR_ARG(after));
    }
    return sw_buf_move(&out, &d->arena);
}

static void note_gone(struct sw_register_diff *d, struct sw_engine *view, uint32_t household,
                      uint32_t line)
{
    struct sw_str id = sw_household_id(view, household);
    struct sw_diff_example *x;
    uint32_t index = sw_open_case(view, household);
    uint32_t area = view->registry.household[household].area;

    if (area != SW_NONE)
        DIFF_ELEMENT(d->area, area)->gone++;
    sw_diff_add_household(d, view, FINDING_GONE, household, line);
    if (index == SW_NONE || !sw_case_outlasts_household(view, index))
        return;
    x = sw_diff_add_finding(d, SW_EHOUSEHOLD, FINDING_OPEN_CASE, id, line);
    if (x != NULL)
        x->detail = sw_arena_printf(&d->arena, "个案%u", sw_case_number(view, index));
}

static void count_change(struct sw_register_diff *d, const struct row *row)
{
    const struct sw_row_change *c = &row->change;
    struct sw_diff_example *x = NULL;
    bool overwrites = false;
    bool keeps = c->stays_ended;

    for (uint32_t i = 0; i < c->fields->n_fields; i++) {
        overwrites |= c->field[i] == SW_FIELD_CHANGED && c->before[i].kind != SW_KUNKNOWN;
        keeps |= c->field[i] == SW_FIELD_KEPT || c->field[i] == SW_FIELD_OUTDATED;
    }
    d->overwritten[c->entity] += overwrites && c->effect != SW_ROW_ADDS;
    if (c->entity == SW_EHOUSEHOLD && c->effect == SW_ROW_ENDS)
        note_gone(d, row->view, c->entry, row->line);
    else
        x = sw_diff_add_finding(d, c->entity, (enum sw_finding)c->effect, c->id, row->line);
    if (x != NULL && c->effect != SW_ROW_ADDS)
        x->detail = describe_fields(d, row, SW_FIELD_CHANGED);
    x = keeps ? sw_diff_add_finding(d, c->entity, FINDING_KEPT, c->id, row->line) : NULL;
    if (x != NULL)
        x->detail = c->stays_ended ? SW_STR("已销户或已不是成员，不因这张表恢复")
                                   : describe_fields(d, row, SW_FIELD_KEPT);
}

/* Returns the element of d->has_type for a household with the facts `value`, and sets
 * *is_monitored. */
static bool *type_of(struct sw_register_diff *d, const struct sw_engine *e,
                     const struct sw_value *value, bool *is_monitored)
{
    uint32_t kind = e->rules->fact[FACT_KIND];
    uint32_t monitored = e->rules->fact[FACT_MONITORED];

    *is_monitored = monitored != SW_NONE && sw_value_is_true(value[monitored]);
    return &d->has_type[*is_monitored][kind != SW_NONE && value[kind].kind == SW_KENUM
                                           ? value[kind].i
                                           : DIFF_KINDS - 1];
}

static bool is_in_covered_area(struct sw_register_diff *d, const struct sw_registry *r,
                               uint32_t area)
{
    for (uint32_t i = 0; i < d->covered.n; i++) {
        if (sw_area_within(r, area, d->covered.at[i]))
            return true;
    }
    return d->covered.n == 0 && DIFF_ELEMENT(d->area, area)->is_in_table;
}

/* Notes the type that the household in a row will have. Returns its area, or SW_NONE. */
static uint32_t note_type(struct sw_register_diff *d, const struct row *row)
{
    const struct sw_row_change *c = &row->change;
    struct sw_value value[SW_FIELDS_MAX] = {0};
    bool is_monitored;

    for (uint32_t i = 0; i < row->view->rules->schema->streams[SW_FACTS].n_fields; i++)
        value[i] = c->after[i].kind != SW_KUNKNOWN || c->field[i] == SW_FIELD_CHANGED
                       ? c->after[i]
                       : c->before[i];
    *type_of(d, row->view, value, &is_monitored) = true;
    d->has_kinds |= sw_json_text(row->env.data, "kind").n > 0;
    d->has_unmonitored |= !is_monitored;
    return value[SW_FACT_AREA].kind == SW_KUNKNOWN ? SW_NONE : (uint32_t)value[SW_FACT_AREA].i;
}

/* Notes the village and the type of the household in a row. */
static void note_coverage(struct sw_register_diff *d, const struct row *row)
{
    uint32_t area = note_type(d, row);

    if (area == SW_NONE)
        return;
    DIFF_ELEMENT(d->area, area)->is_in_table = true;
    if (row->change.entry != SW_NONE && is_in_covered_area(d, &row->view->registry, area))
        *DIFF_ELEMENT(d->household_mark, row->change.entry) |= MARK_COVERED;
}

/* Notes the type of a household in a village that is not registered yet. Such a row can only be
 * read without its area. */
static void note_coverage_of_new_area(struct sw_register_diff *d, struct row row)
{
    struct sw_engine *e = row.view;
    struct sw_json data = {.kind = SW_JOBJECT};
    struct sw_json **link = &data.first;
    struct sw_err err;

    for (const struct sw_json *m = row.env.data->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "area"))
            continue;
        *link = SW_ARENA_NEW(&e->arena, struct sw_json);
        **link = *m;
        link = &(*link)->next;
        data.count++;
    }
    *link = NULL;
    row.env.data = &data;
    if (sw_row_compare(&e->registry, &e->arena, e->rules->schema, &row.env, row.at, &row.change,
                       &err) != SW_ACCEPTED)
        return;
    note_type(d, &row);
    if (row.change.entry != SW_NONE)
        *DIFF_ELEMENT(d->household_mark, row.change.entry) |= MARK_COVERED;
}

/* Marks the entries that a row names as being in the table, even if the row is faulty. */
static void mark_seen(struct sw_register_diff *d, const struct row *row)
{
    const struct sw_row_change *c = &row->change;
    uint32_t household =
        sw_registry_household(&row->view->registry, sw_json_text(row->env.data, "household"));

    if (c->entity == SW_EHOUSEHOLD && c->entry != SW_NONE)
        *DIFF_ELEMENT(d->household_mark, c->entry) |= MARK_SEEN;
    if (c->entity == SW_EPERSON && c->entry != SW_NONE && household < d->size.n)
        d->size.at[household].persons += (*DIFF_ELEMENT(d->person_mark, c->entry) & MARK_SEEN) == 0;
    if (c->entity == SW_EPERSON && c->entry != SW_NONE)
        *DIFF_ELEMENT(d->person_mark, c->entry) |= MARK_SEEN;
    if (c->entity == SW_EPERSON && household != SW_NONE)
        *DIFF_ELEMENT(d->household_mark, household) |= MARK_SEEN | MARK_HAS_PERSONS;
}

/* Returns the entry of the first row that had this key. If the key is new, stores `now` as its
 * entry and returns NULL. Stores the key's id in *id. */
static const struct sw_diff_first *first_with(struct sw_register_diff *d, struct sw_str key,
                                              struct sw_diff_first now, uint32_t *id)
{
    *id = sw_intern_add(&d->keys, key);
    if (*id < d->first.n)
        return &d->first.at[*id];
    *SW_ADD(d->first) = now;
    return NULL;
}

/* Reports a person whose identity number an earlier row, or another registered person, has too. The
 * row is stored all the same, since only the county can know which of them is wrong. */
static void check_idno(struct sw_register_diff *d, const struct row *row)
{
    const struct sw_registry *r = &row->view->registry;
    struct sw_str token = sw_json_text(row->env.data, "idno");
    const struct sw_diff_first *first;
    struct sw_diff_example *x;
    uint32_t other;
    uint32_t n;

    if (row->change.entity != SW_EPERSON || sw_idno_fault_text(token) != NULL)
        return;
    first = first_with(d, token, (struct sw_diff_first){row->line, row->key}, &n);
    other = sw_registry_idno(r, token, &n);
    if (other != SW_NONE && (other == row->change.entry || r->person[other].standing.is_left_out))
        n = 0;
    if (first == NULL ? n == 0 : first->content == row->key)
        return;
    x = sw_diff_add_finding(d, SW_EPERSON, FINDING_SHARED_IDNO, row->change.id, row->line);
    if (x != NULL && first != NULL)
        x->detail = sw_arena_printf(&d->arena, "与第%u行相同", first->line);
    else if (x != NULL && other != SW_NONE)
        x->detail = sw_arena_printf(&d->arena, "与已登记的 %.*s 相同",
                                    SW_STR_ARG(sw_intern_text(&r->person_id, other)));
}

/* Reports a person of a locally numbered household whom the table puts into another household,
 * without joining the two. */
static void check_local(struct sw_register_diff *d, const struct row *row)
{
    const struct sw_registry *r = &row->view->registry;
    const uint32_t p = sw_registry_idno(r, sw_json_text(row->env.data, "idno"), &(uint32_t){0});
    const uint32_t h = p == SW_NONE ? SW_NONE : r->person[p].household;

    if (h == SW_NONE || !sw_household_is_local(r, h) || r->person[p].standing.is_left_out ||
        (*DIFF_ELEMENT(d->household_mark, h) & MARK_SEEN) != 0)
        return;
    sw_diff_add_household(d, row->view, FINDING_ADDED_HERE, h, row->line);
    d->household_mark.at[h] |= MARK_SEEN;
}

/* Compares a row whose subject no earlier row had. `rc` says whether its data could be read. */
static void add_row(struct sw_register_diff *d, const struct row *row, enum sw_refusal rc)
{
    const struct sw_row_change *c = &row->change;
    /* The row is in an area that is not registered, which an earlier row probably adds. */
    bool is_in_new_area = rc == SW_REFUSED_UNKNOWN_SUBJECT && d->count[SW_EAREA][FINDING_ADDED] > 0;

    d->rows[c->entity]++;
    if (c->entity == SW_EPERSON && c->entry == SW_NONE && c->household < d->size.n)
        d->size.at[c->household].persons++;
    check_idno(d, row);
    check_local(d, row);
    if (rc == SW_ACCEPTED)
        count_change(d, row);
    else if (is_in_new_area)
        sw_diff_add_finding(d, c->entity, c->entry == SW_NONE ? FINDING_ADDED : FINDING_CHANGED,
                            c->id, row->line);
    if (rc == SW_ACCEPTED && c->entity == SW_EHOUSEHOLD)
        note_coverage(d, row);
    else if (is_in_new_area && c->entity == SW_EHOUSEHOLD)
        note_coverage_of_new_area(d, *row);
}

/* Notes a row that was imported before, with another part of the list. */
static void add_imported_row(struct sw_register_diff *d, const struct row *row, enum sw_refusal rc)
{
    uint32_t id;

    if (first_with(d, row->env.subject, (struct sw_diff_first){0}, &id) == NULL) {
        d->rows[row->change.entity]++;
        d->count[row->change.entity][FINDING_SAME]++;
    }
    if (rc == SW_ACCEPTED && row->change.entity == SW_EHOUSEHOLD)
        note_coverage(d, row);
}

/* Reports a row as a duplicate of the one in line `first`, and returns false. */
static bool refuse_duplicate(struct sw_register_diff *d, const struct row *row, uint32_t first,
                             struct sw_err *err)
{
    struct sw_diff_example *x =
        sw_diff_add_finding(d, row->change.entity, FINDING_DUPLICATE, row->change.id, row->line);

    if (x != NULL)
        x->detail = sw_arena_printf(&d->arena, "与第%u行相同", first);
    if (row->change.entity == SW_EHOUSEHOLD) {
        d->refused_household = sw_arena_str(&d->arena, row->change.id);
        d->refused_line = first;
    }
    sw_fail(err, SW_EINVALID, _("line %u has the same number and says something else"), first);
    return false;
}

static bool compare_row(struct sw_register_diff *d, struct row *row, struct sw_err *err)
{
    struct sw_engine *e = row->view;
    enum sw_refusal rc = sw_row_compare(&e->registry, &e->arena, e->rules->schema, &row->env,
                                        row->at, &row->change, err);
    struct sw_diff_first now = {row->line, sw_event_content(&e->registry, &row->env)};
    const struct sw_diff_first *first;

    if (row->change.entity == SW_ENTITIES)
        return true;
    mark_seen(d, row);
    sw_diff_note_staff(d, &e->registry, &row->change, row->env.data);
    if (d->is_other_part) {
        add_imported_row(d, row, rc);
        return true;
    }
    if (row->change.entity == SW_EHOUSEHOLD)
        d->refused_line = 0;
    if (d->refused_line != 0 &&
        sw_str_eq(sw_json_text(row->env.data, "household"), d->refused_household))
        return refuse_duplicate(d, row, d->refused_line, err);
    /* Rows of different times are the entry's history, not duplicates. */
    first = first_with(d,
                       sw_arena_printf(&e->arena, "%.*s %lld", SW_STR_ARG(row->env.subject),
                                       (long long)(row->env.time / SW_SECOND)),
                       now, &row->key);
    if (first == NULL)
        add_row(d, row, rc);
    return first == NULL || first->content == now.content ||
           refuse_duplicate(d, row, first->line, err);
}

bool sw_register_diff_wants(struct sw_str event)
{
    return sw_str_has(event, SW_REGISTER_SOURCE) || sw_str_has(event, "\"recordedtime\"");
}

bool sw_register_diff_add(struct sw_register_diff *d, const struct sw_engine *e,
                          struct sw_str event, uint32_t line, struct sw_err *err)
{
    /* A shallow copy with an arena of its own is enough, since no rule is evaluated. */
    struct sw_engine view = *e;
    struct row row = {.view = &view, .line = line};
    bool good = true;

    view.arena = d->scratch;
    d->keys.key = d->entries.key = e->registry.key;
    if (sw_envelope_read(&view.arena, event, &row.env, err) == SW_ACCEPTED) {
        /* The engine's time stands still between inputs, so the row's own time may be later. */
        row.at = row.env.time > e->ctx.received ? row.env.time : e->ctx.received;
        view.now = row.at;
        if (sw_is_register_row(&row.env)) {
            d->is_edited |= sw_json_is_true(row.env.whole, SW_EDITED);
            sw_diff_note_size(d, &view, &row.env);
            good = compare_row(d, &row, err);
        } else {
            sw_diff_note_entry(d, &view, &row.env);
        }
    }
    sw_arena_reset(&view.arena);
    d->scratch = view.arena;
    return good;
}

/* ---- what a whole list omits -------------------------------------------------------------- */

/* Checks whether the table is expected to list households of this household's type. If the covered
 * areas were named and the table gives no types, it is expected to list every type, unless all
 * households in the table are monitored. */
static bool is_of_covered_type(struct sw_register_diff *d, const struct sw_engine *e,
                               uint32_t household)
{
    struct sw_value value[SW_FIELDS_MAX];
    bool is_monitored;
    bool has_type;

    /* Use the type from the last import. A household that the county has started to monitor since
     * then is not yet expected in an export of monitored households. */
    sw_history_stated(
        &e->registry.household[household].history, &e->rules->schema->streams[SW_FACTS],
        (struct sw_fact_filter){.person = SW_NONE, .last = UINT32_MAX, .only_imported = true},
        value);
    has_type = *type_of(d, e, value, &is_monitored);
    return d->covered.n == 0 || d->has_kinds ? has_type : is_monitored || d->has_unmonitored;
}

static bool is_omitted(const struct sw_standing *s, uint8_t mark)
{
    return s->listed == SW_LISTED && (mark & MARK_SEEN) == 0;
}

static void search_members(struct sw_register_diff *d, const struct sw_engine *e,
                           uint32_t household)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        struct sw_diff_example *x;

        if (!sw_person_is_member(&r->person[p]) ||
            !is_omitted(&r->person[p].standing, *DIFF_ELEMENT(d->person_mark, p)))
            continue;
        *SW_ADD(d->gone_persons) = p;
        d->person_mark.at[p] |= MARK_GONE;
        x = sw_diff_add_finding(d, SW_EPERSON, FINDING_GONE, sw_intern_text(&r->person_id, p), 0);
        if (x != NULL)
            x->detail = sw_arena_printf(&d->arena, "%.*s，户号 %.*s",
                                        SW_STR_ARG(sw_registry_text(r, r->person[p].shown)),
                                        SW_STR_ARG(sw_intern_text(&r->household_id, household)));
    }
}

static void search_household(struct sw_register_diff *d, struct sw_engine *view, uint32_t household)
{
    const struct sw_household *h = &view->registry.household[household];
    uint8_t mark = *DIFF_ELEMENT(d->household_mark, household);
    bool is_covered = h->area != SW_NONE && is_in_covered_area(d, &view->registry, h->area);
    /* This holds also for a household that the table brings back or moves here. Otherwise its
     * former members would return with it, and only the next import would end them. */
    bool lists_members = (mark & MARK_HAS_PERSONS) != 0 &&
                         (is_covered || (mark & MARK_COVERED) != 0 || d->covered.n == 0);

    if (lists_members)
        search_members(d, view, household);
    /* A household that has already ended here gets an ending event too if the list omits it. That
     * records that the national system has removed it, and takes it off `household to-enter`. */
    if (sw_household_has_ended(h) && h->merged_into == SW_NONE && is_covered &&
        d->rows[SW_EHOUSEHOLD] > 0 && is_omitted(&h->standing, mark) &&
        is_of_covered_type(d, view, household))
        *SW_ADD(d->gone_households) = household;
    if (!sw_household_is_current(h) || h->area == SW_NONE)
        return;
    if (is_covered && d->rows[SW_EHOUSEHOLD] > 0 && is_omitted(&h->standing, mark) &&
        !sw_household_is_local(&view->registry, household)) {
        if (!is_of_covered_type(d, view, household)) {
            d->outside++;
            return;
        }
        *SW_ADD(d->gone_households) = household;
        note_gone(d, view, household, 0);
        return;
    }
    DIFF_ELEMENT(d->area, h->area)->staying += (mark & MARK_SEEN) != 0;
    /* A table that has only persons covers every household of the areas that were named. */
    if (!lists_members && is_covered && d->rows[SW_EPERSON] > 0 && d->rows[SW_EHOUSEHOLD] == 0)
        search_members(d, view, household);
}

static void search_lists(struct sw_register_diff *d, struct sw_engine *view, uint32_t household)
{
    const uint32_t area = sw_place_of(view, household);

    if (area == SW_NONE || !(d->covered.n == 0 ? DIFF_ELEMENT(d->area, area)->is_in_list
                                               : is_in_covered_area(d, &view->registry, area)))
        return;
    for (uint32_t i = 0; i < d->lists.n; i++)
        sw_diff_search_list(d, view, &d->lists.at[i], household);
}

bool sw_register_diff_finish(struct sw_register_diff *d, const struct sw_engine *e, uint32_t unread)
{
    struct sw_engine view = *e;
    uint32_t end = d->is_whole ? sw_household_count(e) : d->size.n;

    d->unread = unread + d->unread_entries;
    view.arena = d->scratch;
    if (d->is_whole && d->searched == 0)
        sw_diff_declare_whole(d, &view);
    for (uint32_t n = 0; n < SEARCH_SLICE && d->searched < end; n++, d->searched++) {
        if (d->is_whole) {
            search_household(d, &view, d->searched);
            search_lists(d, &view, d->searched);
        }
        if (d->searched < d->size.n)
            sw_diff_correct_size(d, &view, d->searched);
    }
    sw_arena_reset(&view.arena);
    d->scratch = view.arena;
    return d->searched < end || sw_diff_search_staff(d, e);
}

int64_t sw_register_version(const struct sw_engine *e)
{
    int64_t sum = sw_retraction_progress(e);

    for (uint32_t i = 0; i < sw_n_imports(e); i++) {
        const struct sw_import *file = sw_import_get(e, i);

        if (file->entities != 0)
            sum += file->events + file->retracted / SW_SECOND;
    }
    return sum;
}

/* ---- the events around the rows ----------------------------------------------------------- */

void sw_register_opening(const char *import, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};
    char subject[32];

    snprintf(subject, sizeof(subject), "import/%s", import);
    sw_buf_clear(out);
    sw_cloudevent_begin(&w, SW_STR("begin"), SW_STR(SW_REGISTER_SOURCE), SW_STR(SW_IMPORT_BEGIN),
                        sw_str(subject));
    sw_jw_end(&w);
}

bool sw_register_diff_closing(const struct sw_register_diff *d, const struct sw_engine *e,
                              uint32_t i, sw_time time, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t gone = d->gone_households.n + d->gone_persons.n;
    bool is_household = i < d->gone_households.n;
    struct sw_jw w = {.out = out};
    struct sw_buf subject = {0};

    if (i >= gone + d->closings.n)
        return false;
    sw_buf_clear(out);
    if (i >= gone) {
        sw_buf_str(out, d->closings.at[i - gone]);
        return true;
    }
    sw_buf_cstr(&subject, is_household ? "household/" : "person/");
    sw_buf_str(&subject,
               is_household
                   ? sw_intern_text(&r->household_id, d->gone_households.at[i])
                   : sw_intern_text(&r->person_id, d->gone_persons.at[i - d->gone_households.n]));
    sw_cloudevent_begin(&w, SW_STR("gone"), SW_STR(SW_REGISTER_SOURCE),
                        sw_str(is_household ? "registry.household" : "registry.person"),
                        sw_buf_view(&subject));
    sw_jw_flag(&w, SW_EDITED, d->is_edited);
    if (time != 0) {
        sw_cloudevent_time(&w, "time", time, 0);
        sw_cloudevent_time(&w, "recordedtime", time, 0);
    }
    sw_cloudevent_data(&w);
    sw_jw_member_bool(&w, "ended", true);
    sw_cloudevent_end(&w);
    sw_buf_free(&subject);
    return true;
}
