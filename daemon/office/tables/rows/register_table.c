/* register_table.c - converts the rows of the county's own tables into CloudEvents.
 *
 * A row of areas.csv becomes a registry.area event, and so on; events.csv names the type in a
 * column. An event's id is a hash of its row, so importing a table twice changes nothing, whereas a
 * corrected row is a new event. */
#include "base/text/charset.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "base/text/word_list.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/details.h"
#include "core/model/events/imported.h"
#include "office/tables/rows/register_cells.h"
#include <assert.h>
#include <shouwang/base/pseudonym.h>

static const struct register_kind {
    const char *name;
    /* the kind of register entry that each row describes; SW_ENTITIES for events.csv, whose rows
     * are events */
    enum sw_entity entity;
    /* the title of the column that holds the id of each row's area, household or other register
     * entry */
    const char *id;
} kinds[] = {
    {"areas", SW_EAREA, "code"},     {"cadres", SW_ECADRE, "id"},
    {"teams", SW_ETEAM, "id"},       {"households", SW_EHOUSEHOLD, "id"},
    {"persons", SW_EPERSON, "id"},   {"assignments", SW_EASSIGNMENT, "id"},
    {"absences", SW_EABSENCE, "id"}, {"events", SW_ENTITIES, NULL},
};
static_assert(SW_COUNTOF(kinds) == SW_REGISTER_KINDS, "one entry for each kind");

int sw_register_kind(const char *name)
{
    int kind = 0;

    while (kind < SW_REGISTER_KINDS && !sw_str_starts(sw_str(name), sw_str(kinds[kind].name)))
        kind++;
    return kind;
}

const char *table_register_name(int kind)
{
    return kinds[kind].name;
}

bool table_has_residents(const struct table_sheet *t)
{
    return t->layout != NULL
               ? t->layout->kind == SW_LAYOUT_RESIDENTS
               : kinds[t->kind].entity == SW_EHOUSEHOLD || kinds[t->kind].entity == SW_EPERSON;
}

/* ---- columns ------------------------------------------------------------------------------ */

/* Returns the cell of `row` below the title `name`, or an empty string. */
static struct sw_str column(const struct table_sheet *t, const struct table_row *row,
                            const char *name)
{
    for (size_t i = 0; i < t->top[0].n; i++) {
        if (sw_str_is(t->top[0].field[i], name))
            return sw_cell_clean(table_at(row, i));
    }
    return SW_STR("");
}

static bool is_attribute(int kind, struct sw_str name)
{
    static const char *const words[] = {"type",   "subject",      "time",     "id",
                                        "source", "recordedtime", "reverses", NULL};

    if (table_is_own_title(name))
        return true;
    if (kinds[kind].entity != SW_ENTITIES)
        return sw_str_is(name, kinds[kind].id) || sw_str_is(name, "time");
    return sw_word_is_among(name, words);
}

/* Returns the field that schema.yaml declares for the column titled `name`, or NULL if there is
 * none. In a table of events, the field is looked up in the event type `type`. */
static const struct sw_field *field_of(const struct sw_schema *schema, int kind, struct sw_str type,
                                       struct sw_str name)
{
    const struct sw_stream *st;
    const struct sw_field *field;
    uint32_t n;

    if (schema == NULL)
        return NULL;
    if (kinds[kind].entity == SW_ENTITIES) {
        st = sw_schema_stream(schema, type);
        return st == NULL ? NULL : sw_stream_field(st, name, NULL);
    }
    field = sw_entity_fields(schema, kinds[kind].entity, &n);
    for (uint32_t i = 0; i < n; i++) {
        if (sw_str_eq(field[i].name, name))
            return &field[i];
    }
    return NULL;
}

struct table_own_column {
    const struct sw_field *field; /* NULL if there is none, or if that depends on the row's type */
    bool is_attribute;
};

static void look_up_columns(struct table_sheet *t)
{
    t->own = SW_ARENA_ARRAY(&t->head_arena, struct table_own_column, t->top[0].n + 1);
    for (size_t i = 0; i < t->top[0].n; i++) {
        const struct sw_str name = t->top[0].field[i];

        t->own[i].field = field_of(t->file->request.schema, t->kind, SW_STR(""), name);
        t->own[i].is_attribute = is_attribute(t->kind, name);
    }
}

const char *table_register_lacks(const struct table_sheet *t, int kind)
{
    const char *first = kinds[kind].id != NULL ? kinds[kind].id : "type";

    if (column(t, &t->top[0], first).n == 0)
        return first;
    return kinds[kind].id == NULL && column(t, &t->top[0], "subject").n == 0 ? "subject" : NULL;
}

int table_register_kind(const struct table_sheet *t)
{
    int found = SW_REGISTER_KINDS;

    if (table_register_lacks(t, SW_REGISTER_EVENTS) == NULL)
        return SW_REGISTER_EVENTS;
    for (int kind = 0; kind < SW_REGISTER_EVENTS; kind++) {
        bool fits = table_register_lacks(t, kind) == NULL;

        for (size_t i = 0; fits && i < t->top[0].n; i++) {
            struct sw_str name = t->top[0].field[i];

            fits = name.n == 0 || is_attribute(kind, name) ||
                   field_of(t->file->request.schema, kind, SW_STR(""), name) != NULL;
        }
        /* Households, persons and cadres all have a name and a phone, so require the column that
         * distinguishes them. */
        if (kinds[kind].entity == SW_EHOUSEHOLD || kinds[kind].entity == SW_EPERSON)
            fits &=
                column(t, &t->top[0], kinds[kind].entity == SW_EPERSON ? "household" : "area").n >
                0;
        if (fits && found != SW_REGISTER_KINDS)
            return SW_REGISTER_KINDS;
        found = fits ? kind : found;
    }
    return found;
}

/* ---- cells -------------------------------------------------------------------------------- */

bool table_states_none(const struct sw_field *f, struct sw_str cell, struct sw_json *out)
{
    const bool is_none = sw_str_is(cell, "无");

    *out = (struct sw_json){.kind = SW_JNULL};
    if (f->type == SW_FBOOL && is_none)
        out->kind = SW_JFALSE;
    if (f->type == SW_FENUM && is_none && sw_enum_find(f->of, SW_STR("none")) >= 0)
        *out = (struct sw_json){.kind = SW_JSTRING, .text = SW_STR("none")};
    if (f->personal == SW_PERSONAL_PHONE || f->personal == SW_PERSONAL_TEXT)
        return is_none || sw_str_is(cell, "-");
    return is_none && f->personal != SW_PERSONAL_NAME && !sw_str_is(f->name, "members_n");
}

void table_note_inferred(struct table_sheet *t, struct sw_str field, bool only_fills_gap)
{
    t->inferred =
        sw_arena_printf(&t->row_arena, "%.*s%s%s%.*s", SW_STR_ARG(t->inferred),
                        t->inferred.n > 0 ? " " : "", only_fills_gap ? "?" : "", SW_STR_ARG(field));
}

/* Checks whether a row counts without its cell `i`, whose field `f` may be NULL. Every cell about
 * places and staff is needed, because those decide who is alerted. */
static bool is_detail(const struct table_sheet *t, const struct sw_field *f, size_t i)
{
    return (table_has_residents(t) || t->kind == SW_REGISTER_EVENTS) && !t->own[i].is_attribute &&
           (f == NULL || !sw_field_is_essential(f));
}

/* Writes cell `i` as a member of the event's data. Dates, booleans and numbers may have the forms
 * that Excel gives them. A cell that cannot be converted is sent as text, so that the daemon
 * reports it, unless it is a detail. */
static void put_cell(struct table_sheet *t, struct sw_jw *w, const struct sw_field *f, size_t i)
{
    const struct sw_layout *bare = &t->file->bare;
    const struct sw_json text = {.kind = SW_JSTRING, .text = sw_cell_clean(t->row.field[i])};
    enum sw_entity entity = kinds[t->kind].entity;
    struct sw_str cell = t->row.field[i];
    struct sw_json v = text;
    struct sw_err why;
    bool has_facts = entity == SW_EHOUSEHOLD || entity == SW_EPERSON;
    bool is_typed = f != NULL && f->type != SW_FPERSON &&
                    (f->type != SW_FSTRING || f->personal == SW_PERSONAL_PHONE);
    bool is_read;

    if (has_facts && (sw_is_unknown_word(text.text) ||
                      (sw_str_is(t->top[0].field[i], "idno") && sw_is_masked(text.text))))
        return;
    if (f != NULL && f->type == SW_FMONEY)
        cell = t->row.field[i] = table_money_text(&t->row_arena, sw_grid_at(t->typed, i), 0);
    is_read = is_typed && table_value(&t->row_arena, bare, &(struct sw_layout_column){.field = f},
                                      cell, &v, &why);
    if (!is_read)
        v = text;
    if (f != NULL && has_facts && (!is_read || v.kind == SW_JNULL) &&
        table_is_blank(bare, &t->row_arena, text.text)) {
        if (!table_states_none(f, text.text, &v))
            return;
    } else if (v.kind == SW_JNULL) {
        return;
    } else if (!is_read && is_typed && is_detail(t, f, i)) {
        table_note_lost_value(t, i, f);
        return;
    }
    sw_jw_key_str(w, t->top[0].field[i]);
    sw_jw_value(w, &v);
}

/* Converts a spreadsheet's date or time to RFC 3339. Returns any other cell unchanged. */
static struct sw_str to_rfc3339(struct table_sheet *t, struct sw_str cell)
{
    const struct sw_schema *schema = t->file->request.schema;
    char text[SW_RFC3339_SIZE];
    sw_time at;

    if (schema == NULL || sw_rfc3339_parse(cell, &at) || !sw_cell_instant(cell, schema->zone, &at))
        return cell;
    return sw_arena_str(&t->row_arena,
                        sw_str(sw_rfc3339_format(at, sw_zone_offset(schema->zone, at), text)));
}

/* ---- events ------------------------------------------------------------------------------- */

/* Writes the id for a row's event: a hash of the row's cells and of `day`. */
static void row_id(struct table_sheet *t, struct sw_str day, char id[TABLE_ID_SIZE])
{
    struct sw_buf text = {0};

    for (size_t i = 0; i < t->top[0].n; i++) {
        const struct sw_grid_cell *cell = sw_grid_at(t->typed, i);

        sw_csv_put(&text, table_at(&t->row, i), i == 0);
        sw_buf_cstr(&text, cell->unit != NULL ? cell->unit : "");
    }
    sw_buf_str(&text, day);
    table_id(sw_buf_view(&text), id);
    sw_buf_free(&text);
}

/* Concatenates `left`, the separator `between` and `right` in the arena. */
static struct sw_str joined(struct sw_arena *arena, const char *left, char between,
                            struct sw_str right)
{
    const size_t n = strlen(left) + 1 + right.n;
    char *text = sw_arena_alloc(arena, n);
    char *at = stpcpy(text, left);

    *at++ = between;
    if (right.n > 0)
        memcpy(at, right.p, right.n);
    return (struct sw_str){text, n};
}

/* Starts writing a registry event. If `time` is empty, the import's time is used. */
static void begin_entry(struct table_sheet *t, struct sw_jw *w, const char *event_id,
                        const char *entity, struct sw_str id, struct sw_str time)
{
    const bool may_be_older = time.n == 0 && t->not_before != 0 && t->not_before < table_time(t);
    char now[SW_RFC3339_SIZE];

    if (time.n == 0)
        time = sw_str(sw_rfc3339_format(table_time(t), 0, now));
    sw_cloudevent_begin(w, sw_str(event_id), SW_STR(SW_REGISTER_SOURCE),
                        joined(&t->row_arena, "registry", '.', sw_str(entity)),
                        joined(&t->row_arena, entity, '/', id));
    sw_jw_member(w, "time", time);
    if (t->file->request.backfill)
        sw_jw_member(w, "recordedtime", time);
    sw_jw_flag(w, SW_EDITED, t->exported_cell != SIZE_MAX);
    if (may_be_older)
        sw_cloudevent_time(w, SW_NOT_BEFORE, t->not_before, 0);
    if (t->inferred.n > 0)
        sw_jw_member(w, SW_INFERRED, t->inferred);
    sw_jw_flag(w, SW_STATES_END, t->states_end);
    t->inferred = SW_STR("");
    t->states_end = false;
}

void table_emit_entry(struct table_sheet *t, const char *entity, struct sw_str id,
                      struct sw_str data, struct sw_str who, struct sw_str village)
{
    struct sw_jw w = {.out = &t->file->text};
    char event_id[TABLE_ID_SIZE];

    table_id(sw_arena_printf(&t->row_arena, "%s %.*s %.*s %.*s %.*s %lld", entity, SW_STR_ARG(id),
                             SW_STR_ARG(data), SW_STR_ARG(who), SW_STR_ARG(village),
                             (long long)(table_time(t) / SW_SECOND / 86400)),
             event_id);
    begin_entry(t, &w, event_id, entity, id, SW_STR(""));
    sw_jw_member_bool(&w, SW_BY_NAMES, true);
    if (who.n > 0)
        sw_jw_member(&w, strcmp(entity, "household") == 0 ? SW_MEMBER_IDNOS : "personname", who);
    if (village.n > 0)
        sw_jw_member(&w, "personarea", village);
    sw_jw_key(&w, "data");
    sw_jw_raw(&w, data);
    sw_jw_end(&w);
    table_emit(t, true);
}

static void begin_register_event(struct table_sheet *t, struct sw_jw *w)
{
    const struct register_kind *kind = &kinds[t->kind];
    char now[SW_RFC3339_SIZE];
    char id[TABLE_ID_SIZE];

    for (size_t i = 0; table_has_residents(t) && i < t->top[0].n; i++) {
        const struct sw_field *f = t->own[i].field;

        if (f != NULL && f->personal != SW_PERSONAL_NONE && sw_is_masked(table_at(&t->row, i)))
            table_note_inferred(t, f->name, true);
    }
    row_id(t, sw_str_sub(sw_str(sw_rfc3339_format(table_time(t), 0, now)), 0, 10), id);
    begin_entry(t, w, id, sw_entity_name(kind->entity), column(t, &t->row, kind->id),
                to_rfc3339(t, column(t, &t->row, "time")));
}

/* Starts writing the CloudEvent for a row of events.csv, the table that lists one arbitrary event
 * per row. The event's id, source, type, subject and times come from the row's columns of those
 * names. */
static void begin_listed_event(struct table_sheet *t, struct sw_jw *w)
{
    static const char *const optional[] = {"time", "recordedtime", "reverses"};
    const struct table_row *row = &t->row;
    struct sw_str id = column(t, row, "id");
    struct sw_str source = column(t, row, "source");
    char hash[TABLE_ID_SIZE];

    row_id(t, SW_STR(""), hash);
    sw_cloudevent_begin(w, id.n > 0 ? id : sw_str(hash),
                        source.n > 0 ? source : SW_STR("import/events"), column(t, row, "type"),
                        column(t, row, "subject"));
    for (size_t i = 0; i < SW_COUNTOF(optional); i++) {
        struct sw_str value = column(t, row, optional[i]);

        if (strstr(optional[i], "time") != NULL)
            value = to_rfc3339(t, value);
        if (value.n > 0)
            sw_jw_member(w, optional[i], value);
    }
}

/* Returns how the current row's cell `i` is damaged, or NULL if it is not. */
static const char *cell_fault(const struct table_sheet *t, size_t i)
{
    if (t->typed->cells[i].kind == SW_GRID_ERROR && !sw_str_is(t->row.field[i], "#N/A"))
        return _("a cell holds an error of the spreadsheet, or a formula without its result");
    if (sw_cell_is_scientific(sw_cell_clean(t->row.field[i])))
        return _("Excel has turned a long number into something like 1.1E+17 and its digits are "
                 "lost; set the column to text (文本) and export it again");
    if (sw_str_has(t->row.field[i], SW_REPLACEMENT_CHAR))
        return _("bytes that do not fit the file's encoding");
    return NULL;
}

enum { POSTPONED_MAX = 500000 /* costs that fit well within the parser's memory limit */ };

/* Checks whether the current row reports an amount: of help if `is_help`, or else of a cost. */
static bool has_amount(const struct table_sheet *t, bool is_help)
{
    const struct sw_schema *schema = t->file->request.schema;
    const struct sw_stream *st =
        schema == NULL ? NULL : sw_schema_stream(schema, column(t, &t->row, "type"));

    if (st == NULL || st->is_help != is_help || st->facts || st->sets != NULL ||
        st->replaces != SW_REPLACES_NONE || column(t, &t->row, "reverses").n > 0)
        return false;
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (st->fields[i].type == SW_FMONEY)
            return true;
    }
    return false;
}

void table_convert_register(struct table_sheet *t)
{
    const bool is_event = t->kind == SW_REGISTER_EVENTS;
    const struct sw_str type = is_event ? column(t, &t->row, "type") : SW_STR("");
    struct sw_jw w = {.out = &t->file->text};

    if (t->own == NULL)
        look_up_columns(t);
    t->file->bare.schema = t->file->request.schema;
    (is_event ? begin_listed_event : begin_register_event)(t, &w);
    sw_cloudevent_data(&w);
    for (size_t i = 0; i < t->width && i < t->row.n; i++) {
        struct sw_str name = t->top[0].field[i];
        const struct sw_field *f =
            is_event ? field_of(t->file->request.schema, t->kind, type, name) : t->own[i].field;
        const char *fault = cell_fault(t, i);

        if (fault != NULL && is_detail(t, f, i))
            table_note_unread(t, i);
        else if (fault != NULL)
            table_refuse(t, SIZE_MAX, "%.*s: %s", SW_STR_ARG(name), fault);
        if (fault != NULL || sw_cell_clean(t->row.field[i]).n == 0 || t->own[i].is_attribute)
            continue;
        /* In a list of events, an amount that is merged over several rows counts in the first. */
        if (f != NULL && f->type == SW_FMONEY && is_event && t->typed->cells[i].is_merged_down)
            sw_jw_member_int(&w, f->name.p, 0);
        else
            put_cell(t, &w, f, i);
    }
    sw_cloudevent_end(&w);
    if (t->file->why.n > 0)
        sw_buf_clear(w.out);
    else if (t->file->pays_help && t->file->postponed.n < POSTPONED_MAX && has_amount(t, false))
        table_postpone(t);
    else
        table_emit_reversible(t, column(t, &t->row, "id"));
}

void table_survey_listed_event(struct table_sheet *t)
{
    const struct sw_str id = column(t, &t->row, "reverses");

    if (id.n > 0)
        sw_intern_add(&t->file->reversed, id);
    t->file->pays_help |= has_amount(t, true);
}
