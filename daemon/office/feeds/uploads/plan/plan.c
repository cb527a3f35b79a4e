/* plan.c - notes which entries of the register a table lists, and refuses a number that it has
 * twice. whole.c and lists.c then find what a whole list omits. */
#include "base/text/i18n.h"
#include "core/engine/feeds/retraction.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "plan_internal.h"
#include <stdlib.h>

enum {
    SEARCH_SLICE = 500, /* households that one call of sw_table_plan_finish() looks at */
    ENDED_ENTRIES_PERCENT = 5
};

struct sw_table_plan *sw_table_plan_new(void)
{
    return sw_calloc(1, sizeof(struct sw_table_plan));
}

void sw_table_plan_free(struct sw_table_plan *plan)
{
    if (plan == NULL)
        return;
    sw_arena_free(&plan->arena);
    sw_arena_free(&plan->scratch);
    sw_intern_free(&plan->keys);
    sw_buf_free(&plan->key);
    free(plan->covered.at);
    free(plan->first.at);
    free(plan->household_mark.at);
    free(plan->person_mark.at);
    free(plan->area.at);
    free(plan->gone_households.at);
    free(plan->gone_persons.at);
    free(plan->closings.at);
    free(plan->size.at);
    free(plan->lists.at);
    sw_intern_free(&plan->entries);
    free(plan);
}

bool sw_table_plan_cover(struct sw_table_plan *plan, const struct sw_engine *e, struct sw_str area,
                         struct sw_err *err)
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
    plan->is_whole = true;
    if (area.n > 0)
        *SW_ADD(plan->covered) = found;
    return true;
}

void sw_table_plan_other_parts(struct sw_table_plan *plan)
{
    plan->is_other_part = true;
}

/* ---- rows --------------------------------------------------------------------------------- */

struct row {
    struct sw_engine *view;
    struct sw_envelope env;
    enum sw_entity entity;
    struct sw_str id;
    uint32_t line;
};

/* Sets the row's `env`, with ids in place of names. Returns false if the plan has no use for it.
 *
 * A household with an unknown place is still noted, so that it does not count as omitted. A post or
 * an assignment has no id without its place, and is left for the service to refuse. */
static bool read_row(struct row *row, struct sw_str event)
{
    struct sw_engine *e = row->view;
    struct sw_err err;

    if (sw_envelope_read(&e->arena, event, &row->env, &err) != SW_ACCEPTED)
        return false;
    if (sw_registry_resolve(&e->registry, &e->arena, e->rules->schema, &row->env, &err) !=
        SW_ACCEPTED)
        return sw_str_is(row->env.type, "registry.household");
    return row->env.whole != NULL;
}

/* Sets the row's `entity` and `id`. Returns false if it is about no entry of the register. */
static bool identify(struct row *row)
{
    struct sw_str kind;

    row->id = row->env.subject;
    sw_str_split(&row->id, '/', &kind);
    row->entity = sw_entity_named(kind);
    return row->entity < SW_ENTITIES;
}

/* Marks the entries that a row names as being in the table, even if the row is faulty. `is_first`
 * says that no earlier row had its subject. */
static void mark_seen(struct sw_table_plan *plan, const struct row *row, bool is_first)
{
    const struct sw_registry *r = &row->view->registry;
    const bool is_person = row->entity == SW_EPERSON;
    const uint32_t person = is_person ? sw_registry_person(r, row->id) : SW_NONE;
    const uint32_t household =
        sw_registry_household(r, is_person ? sw_json_text(row->env.data, "household") : row->id);

    if (!is_person && row->entity != SW_EHOUSEHOLD)
        return;
    if (household != SW_NONE)
        *SW_ELEMENT(plan->household_mark, household) |=
            MARK_SEEN | (is_person ? MARK_HAS_PERSONS : 0);
    if (is_person && household < plan->size.n)
        plan->size.at[household].persons +=
            person == SW_NONE ? is_first && !plan->is_other_part
                              : (*SW_ELEMENT(plan->person_mark, person) & MARK_SEEN) == 0;
    if (person != SW_NONE)
        *SW_ELEMENT(plan->person_mark, person) |= MARK_SEEN;
}

/* Returns the first row that had this row's subject, or NULL if it is this one. Rows of different
 * times are the entry's history, and not duplicates. */
static const struct sw_plan_first *first_like(struct sw_table_plan *plan, const struct row *row,
                                              uint32_t content)
{
    const int64_t second = row->env.time / SW_SECOND;
    uint32_t id;

    sw_buf_clear(&plan->key);
    sw_buf_str(&plan->key, row->env.subject);
    if (!plan->is_other_part)
        sw_buf_put(&plan->key, &second, sizeof(second));
    id = sw_intern_add(&plan->keys, sw_buf_view(&plan->key));
    if (id < plan->first.n)
        return &plan->first.at[id];
    *SW_ADD(plan->first) = (struct sw_plan_first){row->line, content};
    return NULL;
}

/* Counts a row as a duplicate of the one in line `first`, and returns false. */
static bool refuse_duplicate(struct sw_table_plan *plan, const struct row *row, uint32_t first,
                             struct sw_err *err)
{
    plan->totals.duplicates[row->entity]++;
    if (row->entity == SW_EHOUSEHOLD) {
        plan->refused_household = sw_arena_str(&plan->arena, row->id);
        plan->refused_line = first;
    }
    sw_fail(err, SW_EINVALID, _("line %u has the same number and says something else"), first);
    return false;
}

static bool add_row(struct sw_table_plan *plan, const struct row *row, struct sw_err *err)
{
    const uint32_t content = sw_event_content(&row->view->registry, &row->env);
    const struct sw_plan_first *first;

    if (row->entity == SW_EHOUSEHOLD || plan->is_other_part)
        plan->refused_line = 0;
    if (plan->refused_line != 0 &&
        sw_str_eq(sw_json_text(row->env.data, "household"), plan->refused_household)) {
        mark_seen(plan, row, false);
        return refuse_duplicate(plan, row, plan->refused_line, err);
    }
    first = first_like(plan, row, content);
    if (first == NULL && row->entity == SW_EPERSON)
        sw_plan_note_move(plan, row->view, &row->env, row->id);
    mark_seen(plan, row, first == NULL);
    plan->rows[row->entity] += first == NULL;
    plan->totals.earlier[row->entity] += first == NULL && plan->is_other_part;
    if (plan->is_whole && row->entity == SW_EHOUSEHOLD && (first == NULL || plan->is_other_part))
        sw_plan_note_coverage(plan, row->view, row->env);
    /* Rows of a roster that overlap give the same shift, and the later one knows more newcomers. */
    return first == NULL || plan->is_other_part || first->content == content ||
           row->entity == SW_ESHIFT || refuse_duplicate(plan, row, first->line, err);
}

bool sw_table_plan_wants(struct sw_str event)
{
    return sw_str_has(event, SW_REGISTER_SOURCE) || sw_str_has(event, "\"recordedtime\"");
}

bool sw_table_plan_add(struct sw_table_plan *plan, const struct sw_engine *e, struct sw_str event,
                       uint32_t line, struct sw_err *err)
{
    /* A shallow copy with an arena of its own is enough, since no rule is evaluated. */
    struct sw_engine view = *e;
    struct row row = {.view = &view, .line = line};
    bool good = true;

    view.arena = plan->scratch;
    plan->keys.key = plan->entries.key = e->registry.key;
    if (read_row(&row, event)) {
        /* The engine's time stands still between inputs, so the row's own time may be later. */
        view.now = row.env.time > e->ctx.received ? row.env.time : e->ctx.received;
        if (sw_is_register_row(&row.env)) {
            plan->is_edited |= sw_json_is_true(row.env.whole, SW_EDITED);
            sw_plan_note_size(plan, &view, &row.env);
            good = !identify(&row) || add_row(plan, &row, err);
        } else {
            sw_plan_note_entry(plan, &view, &row.env);
        }
    }
    sw_arena_reset(&view.arena);
    plan->scratch = view.arena;
    return good;
}

/* ---- after the last row ------------------------------------------------------------------- */

bool sw_table_plan_finish(struct sw_table_plan *plan, const struct sw_engine *e, uint32_t unread)
{
    struct sw_engine view = *e;
    uint32_t end = plan->is_whole ? sw_household_count(e) : plan->size.n;

    plan->totals.unread = unread + plan->unread_entries;
    view.arena = plan->scratch;
    if (plan->is_whole && plan->searched == 0)
        sw_plan_declare_whole(plan, &view);
    for (uint32_t n = 0; n < SEARCH_SLICE && plan->searched < end; n++, plan->searched++) {
        if (plan->is_whole)
            sw_plan_search_household(plan, &view, plan->searched);
        if (plan->searched < plan->size.n)
            sw_plan_correct_size(plan, &view, plan->searched);
    }
    sw_arena_reset(&view.arena);
    plan->scratch = view.arena;
    return plan->searched < end;
}

struct sw_table_plan_totals sw_table_plan_totals(const struct sw_table_plan *plan,
                                                 struct sw_arena *arena)
{
    struct sw_table_plan_totals totals = plan->totals;

    totals.is_whole = plan->is_whole;
    totals.has_lists = plan->lists.n > 0;
    totals.entries = plan->entries.count;
    totals.n_covered = plan->covered.n;
    totals.covered = SW_ARENA_ARRAY(arena, uint32_t, plan->covered.n + 1);
    for (uint32_t i = 0; i < plan->covered.n; i++)
        totals.covered[i] = plan->covered.at[i];
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++)
        totals.has_register |= plan->rows[i] > 0;
    return totals;
}

bool sw_table_plan_omits_many_entries(const struct sw_table_plan_totals *t, uint32_t ended)
{
    return (uint64_t)ended * 100 > (uint64_t)t->entries * ENDED_ENTRIES_PERCENT;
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

bool sw_table_plan_closing(const struct sw_table_plan *plan, const struct sw_engine *e, uint32_t i,
                           sw_time time, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t gone = plan->gone_households.n + plan->gone_persons.n;
    bool is_household = i < plan->gone_households.n;
    struct sw_jw w = {.out = out};
    struct sw_buf subject = {0};

    if (i >= gone + plan->closings.n)
        return false;
    sw_buf_clear(out);
    if (i >= gone) {
        sw_buf_str(out, plan->closings.at[i - gone]);
        return true;
    }
    sw_buf_cstr(&subject, is_household ? "household/" : "person/");
    sw_buf_str(&subject, is_household
                             ? sw_intern_text(&r->household_id, plan->gone_households.at[i])
                             : sw_intern_text(&r->person_id,
                                              plan->gone_persons.at[i - plan->gone_households.n]));
    sw_cloudevent_begin(&w, SW_STR(SW_GONE_EVENT), SW_STR(SW_REGISTER_SOURCE),
                        sw_str(is_household ? "registry.household" : "registry.person"),
                        sw_buf_view(&subject));
    sw_jw_flag(&w, SW_EDITED, plan->is_edited);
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
