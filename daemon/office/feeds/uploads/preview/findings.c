/* findings.c - watches a service take the rows of a table, and counts what each does to the
 * register.
 *
 * Just before the engine applies a row, the row is compared with the register, and the engine goes
 * by the same comparison. What follows from it is kept if the engine accepts the row. */
#include "core/engine/cases/cases.h"
#include "core/engine/cases/changes/changes.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "findings_internal.h"
#include "office/register/register.h"
#include "office/tables/tables.h"
#include <shouwang/model/replace.h>
#include <stdlib.h>

enum { EXAMPLES_MAX = 100 /* for each kind of entry and finding */ };

/* Points f->view at the engine's present state. No rule is evaluated, so a shallow copy will do. */
static void refresh_view(struct sw_findings *f)
{
    struct sw_arena scratch = f->view.arena;

    sw_arena_reset(&scratch);
    f->view = *sw_service_engine(f->service);
    f->view.arena = scratch;
}

/* ---- counting ----------------------------------------------------------------------------- */

void sw_finding_add(struct sw_findings *f, struct sw_example x)
{
    x.id = sw_arena_str(&f->view.arena, x.id);
    *SW_ADD(f->tentative) = x;
}

static void keep_tentative(struct sw_findings *f)
{
    for (uint32_t i = 0; i < f->tentative.n; i++) {
        struct sw_example x = f->tentative.at[i];

        if (x.finding >= FIRST_SIDE_EFFECT)
            f->side_effects +=
                sw_siphash((struct sw_hash_key){x.entity, x.finding}, x.id.p, x.id.n);
        if (++f->count[x.entity][x.finding] > EXAMPLES_MAX || x.finding == FINDING_SAME)
            continue;
        x.id = sw_arena_str(&f->arena, x.id);
        x.detail = sw_arena_str(&f->arena, x.detail);
        *SW_ADD(f->examples) = x;
    }
    f->tentative.n = 0;
}

void sw_row_finding_add(struct sw_findings *f, enum sw_finding finding, uint32_t line,
                        struct sw_str detail)
{
    sw_finding_add(
        f, (struct sw_example){finding, f->change.entity, line, f->change.id, .detail = detail});
}

static struct sw_str listed_key(struct sw_findings *f, enum sw_entity entity, struct sw_str id)
{
    char *key = sw_arena_alloc(&f->view.arena, 1 + id.n);

    key[0] = (char)entity;
    if (id.n > 0)
        memcpy(key + 1, id.p, id.n);
    return (struct sw_str){key, 1 + id.n};
}

bool sw_table_lists(struct sw_findings *f, enum sw_entity entity, struct sw_str id)
{
    return sw_intern_find(&f->listed, listed_key(f, entity, id)) != SW_NONE;
}

bool sw_table_note(struct sw_findings *f, enum sw_entity entity, struct sw_str id)
{
    const uint32_t known = f->listed.count;

    return sw_intern_add(&f->listed, listed_key(f, entity, id)) >= known;
}

/* ---- one row ------------------------------------------------------------------------------ */

static uint64_t fields_with(const struct sw_row_change *c, enum sw_field_effect effect)
{
    uint64_t fields = 0;

    for (uint32_t i = 0; i < c->fields->n_fields; i++)
        fields |= (uint64_t)(c->field[i] == effect) << i;
    return fields;
}

uint64_t sw_overwritten_fields(const struct sw_row_change *c)
{
    uint64_t fields = c->effect == SW_ROW_ADDS ? 0 : fields_with(c, SW_FIELD_CHANGED);

    for (uint32_t i = 0; i < c->fields->n_fields; i++)
        fields &= ~((uint64_t)(c->before[i].kind == SW_KUNKNOWN) << i);
    return fields;
}

struct sw_str sw_describe_fields(struct sw_findings *f, uint64_t fields)
{
    const struct sw_row_change *c = &f->change;
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < c->fields->n_fields; i++) {
        const struct sw_field *field = &c->fields->fields[i];
        struct sw_str before, after;

        if ((fields >> i & 1) == 0)
            continue;
        before = sw_row_value_text(&f->view, field, c->before[i]);
        after = sw_row_value_text(&f->view, field, c->after[i]);
        sw_buf_printf(&out,
                      c->field[i] == SW_FIELD_CHANGED ? "%s%.*s：%.*s → %.*s"
                                                      : "%s%.*s：仍是 %.*s，表里是 %.*s",
                      out.n == 0 ? "" : "；", SW_STR_ARG(sw_field_label(field)), SW_STR_ARG(before),
                      SW_STR_ARG(after));
    }
    return sw_buf_move(&out, &f->view.arena);
}

static void note_open_case(struct sw_findings *f)
{
    const uint32_t index = sw_open_case(&f->view, f->change.entry);

    if (index != SW_NONE && sw_case_outlasts_household(&f->view, index))
        sw_row_finding_add(
            f, FINDING_OPEN_CASE, 0,
            sw_arena_printf(&f->view.arena, "个案%u", sw_case_number(&f->view, index)));
}

/* Notes a person whose identity number another one has too. The row is stored all the same, since
 * only the county can know which of them is wrong. */
static void check_idno(struct sw_findings *f, struct sw_str idno, uint32_t line)
{
    const struct sw_registry *r = &f->view.registry;
    uint32_t n;
    const uint32_t other = sw_registry_idno(r, idno, &n);

    if (n == 0 || sw_idno_fault_text(idno) != NULL || (n == 1 && other == f->change.entry))
        return;
    if (other == SW_NONE)
        sw_row_finding_add(f, FINDING_SHARED_IDNO, line, SW_STR(""));
    else if (!r->person[other].standing.is_left_out)
        sw_row_finding_add(
            f, FINDING_SHARED_IDNO, line,
            sw_arena_printf(&f->view.arena, "与%.*s相同",
                            SW_STR_ARG(sw_entry_name(&f->view, SW_EPERSON,
                                                     sw_intern_text(&r->person_id, other)))));
}

/* Notes a person of a locally numbered household whom the table puts into another household,
 * without joining the two. */
static void check_local(struct sw_findings *f, struct sw_str idno, uint32_t line)
{
    const struct sw_registry *r = &f->view.registry;
    const uint32_t p = sw_registry_idno(r, idno, &(uint32_t){0});
    const uint32_t h = p == SW_NONE ? SW_NONE : r->person[p].household;
    struct sw_str id;

    if (h == SW_NONE || h == f->change.household || !sw_household_is_local(r, h) ||
        r->person[p].standing.is_left_out)
        return;
    id = sw_intern_text(&r->household_id, h);
    if (sw_table_note(f, SW_EHOUSEHOLD, id))
        sw_finding_add(f, (struct sw_example){FINDING_ADDED_HERE, SW_EHOUSEHOLD, line, .id = id});
}

static void note_row(struct sw_findings *f, const struct sw_envelope *row, uint32_t line)
{
    const struct sw_row_change *c = &f->change;
    const uint64_t kept = fields_with(c, SW_FIELD_KEPT) | fields_with(c, SW_FIELD_OUTDATED);

    if (c->effect == SW_ROW_SAME && sw_table_lists(f, c->entity, c->id))
        return; /* such as a village, which every household's row names again */
    sw_row_finding_add(
        f, (enum sw_finding)c->effect, line,
        sw_describe_fields(f, c->effect == SW_ROW_ADDS ? 0 : fields_with(c, SW_FIELD_CHANGED)));
    if (c->stays_ended)
        sw_row_finding_add(f, FINDING_KEPT, line, SW_STR("已销户或已不是成员，不因这张表恢复"));
    else if (kept != 0)
        sw_row_finding_add(f, FINDING_KEPT, line, sw_describe_fields(f, kept));
    if (c->entity == SW_EHOUSEHOLD && c->effect == SW_ROW_ENDS)
        note_open_case(f);
    if (c->entity == SW_EPERSON) {
        check_idno(f, sw_json_text(row->data, "idno"), line);
        check_local(f, sw_json_text(row->data, "idno"), line);
    }
    f->overwrites = sw_overwritten_fields(c) != 0;
    sw_side_effects_of_row(f, row, line);
    sw_staff_coverage_note(f, row->data);
}

/* ---- watching ----------------------------------------------------------------------------- */

/* Checks whether an event only settles what the register has already: a size that a plan corrects,
 * or the end of a household that has ended here. */
static bool is_bookkeeping(const struct sw_findings *f, const struct sw_envelope *event)
{
    const struct sw_row_change *c = &f->change;

    return sw_str_is(event->id, SW_SIZE_EVENT) ||
           (sw_str_is(event->id, SW_GONE_EVENT) && c->entity == SW_EHOUSEHOLD &&
            (c->entry == SW_NONE ||
             !sw_household_is_current(&f->view.registry.household[c->entry])));
}

static void before_event(struct sw_watcher *w, const struct sw_offer *o, sw_time now)
{
    struct sw_findings *f = SW_CONTAINER(w, struct sw_findings, watcher);
    struct sw_engine *view = &f->view;
    struct sw_str subject = o->event.subject;
    struct sw_err err;

    f->change.entity = SW_ENTITIES;
    f->new_head.household = SW_NONE;
    w->compared = NULL;
    f->overwrites = false;
    if (!o->is_valid)
        return;
    refresh_view(f);
    if (sw_json_is_true(o->tree, SW_ENDS_ENTRY) && sw_str_drop_front(&subject, "household/"))
        sw_finding_add(f, (struct sw_example){FINDING_UNLISTED, SW_EHOUSEHOLD, .id = subject});
    if (sw_is_register_row(&o->event) &&
        sw_row_compare(&view->registry, &view->arena, view->rules->schema, &o->event, now,
                       &f->change, &err) == SW_ACCEPTED &&
        !is_bookkeeping(f, &o->event)) {
        note_row(f, &o->event, o->is_row ? SW_LINE_ROW((uint32_t)o->token) : 0);
        w->compared = &f->change;
    } else {
        f->change.entity = SW_ENTITIES;
    }
}

static void after_event(struct sw_watcher *w, bool is_accepted)
{
    struct sw_findings *f = SW_CONTAINER(w, struct sw_findings, watcher);
    const struct sw_row_change *c = &f->change;
    const struct sw_registry *r = sw_engine_registry(sw_service_engine(f->service));

    if (!is_accepted) {
        f->tentative.n = 0;
        return;
    }
    keep_tentative(f);
    if (c->entity == SW_ENTITIES)
        return;
    f->rows[c->entity] += sw_table_note(f, c->entity, c->id);
    f->overwritten[c->entity] += f->overwrites;
    if (c->entity == SW_EHOUSEHOLD && c->effect == SW_ROW_ENDS &&
        r->household[c->entry].area != SW_NONE)
        ++*SW_ELEMENT(f->gone, r->household[c->entry].area);
    if (f->new_head.household != SW_NONE)
        *SW_ADD(f->new_heads) = f->new_head;
}

struct sw_findings *sw_findings_new(struct sw_service *service,
                                    const struct sw_table_plan_totals *plan, bool is_by_names)
{
    struct sw_findings *f = sw_calloc(1, sizeof(*f));

    f->watcher = (struct sw_watcher){.before = before_event, .after = after_event};
    f->service = service;
    f->plan = plan;
    f->is_by_names = is_by_names;
    f->staff_area = SW_NONE;
    refresh_view(f);
    f->listed.key = f->view.registry.key;
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        f->rows[i] = f->count[i][FINDING_SAME] = plan->earlier[i];
        f->count[i][FINDING_DUPLICATE] = plan->duplicates[i];
    }
    sw_side_effects_begin(f);
    return f;
}

struct sw_watcher *sw_findings_watcher(struct sw_findings *f)
{
    return &f->watcher;
}

bool sw_findings_expect_repeat(const struct sw_findings *f)
{
    return f->change.entity != SW_ENTITIES && !f->change.is_news && f->change.confirmed == 0;
}

static void count_emptied_villages(struct sw_findings *f)
{
    const struct sw_registry *r = &f->view.registry;

    for (uint32_t area = 0; area < f->gone.n; area++) {
        uint32_t staying = 0;

        for (uint32_t h = sw_area_next(r, area, SW_NONE);
             h != SW_NONE && staying < f->gone.at[area]; h = sw_area_next(r, area, h))
            staying++;
        f->emptied_villages += staying < f->gone.at[area];
    }
}

void sw_findings_conclude(struct sw_findings *f)
{
    refresh_view(f);
    count_emptied_villages(f);
    sw_side_effects_conclude(f);
    sw_omitted_staff_find(f);
    keep_tentative(f);
    for (uint32_t i = 0; i < f->examples.n; i++) {
        struct sw_example *x = &f->examples.at[i];

        x->name = sw_arena_str(&f->arena, sw_entry_name(&f->view, x->entity, x->id));
    }
}

void sw_findings_free(struct sw_findings *f)
{
    sw_arena_free(&f->arena);
    sw_arena_free(&f->view.arena);
    sw_intern_free(&f->listed);
    sw_intern_free(&f->roles);
    free(f->tentative.at);
    free(f->examples.at);
    free(f->gone.at);
    free(f->had_area.at);
    free(f->had_household.at);
    free(f->was_in.at);
    free(f->new_heads.at);
    free(f);
}
