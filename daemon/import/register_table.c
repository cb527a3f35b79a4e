/* register_table.c - converts the rows of the county's own tables into CloudEvents.
 *
 * A row of areas.csv becomes a registry.area event, and so on; events.csv names the type in a
 * column. An event's id is a hash of its row, so importing a table twice changes nothing, whereas a
 * corrected row is a new event. */
#include "table_internal.h"
#include <assert.h>
#include <shouwang/base/cell.h>
#include <shouwang/base/charset.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/register_table.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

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

struct sw_register_table {
    const struct register_kind *kind;
    /* an otherwise empty layout that only passes the schema to table_value(), which converts
     * cells */
    struct sw_layout cells;
    /* the event time, in RFC 3339, to give to register rows that have no time of their own */
    char time[SW_RFC3339_SIZE];
    bool backfill;
    const char *encoding;
    struct sw_buf text; /* the whole table in UTF-8 */
    struct sw_csv csv;
    struct sw_csv_row head, row;
    /* `head_arena` holds the header line; `arena` holds the current row and is reset for each
     * row */
    struct sw_arena head_arena, arena;
};

int sw_register_kind(const char *name)
{
    int kind = 0;

    while (kind < SW_REGISTER_KINDS && !sw_str_starts(sw_str(name), sw_str(kinds[kind].name)))
        kind++;
    return kind;
}

/* ---- rows --------------------------------------------------------------------------------- */

/* Writes a cell as a member of the event's data. Dates, booleans and numbers may have the forms
 * that Excel gives them. A cell that cannot be converted is sent as text, so that the daemon
 * reports it. */
static void put_cell(struct sw_register_table *t, struct sw_jw *w, const struct sw_field *f,
                     struct sw_str name, struct sw_str cell)
{
    const struct sw_json text = {.kind = SW_JSTRING, .text = sw_cell_clean(cell)};
    struct sw_json v = text;
    struct sw_err why;

    if (f != NULL && f->type != SW_FSTRING && f->type != SW_FPERSON &&
        !table_value(&t->arena, &t->cells, &(struct sw_layout_column){.field = f}, cell, &v, &why))
        v = text;
    if (v.kind == SW_JNULL)
        return;
    sw_jw_key_str(w, name);
    sw_jw_value(w, &v);
}

/* Converts a spreadsheet's date or time to RFC 3339. Returns any other cell unchanged. */
static struct sw_str to_rfc3339(struct sw_register_table *t, struct sw_str cell)
{
    const struct sw_zone *zone = t->cells.schema == NULL ? NULL : t->cells.schema->zone;
    char text[SW_RFC3339_SIZE];
    sw_time of_day;
    sw_time at;
    sw_day day;

    if (zone == NULL || sw_rfc3339_parse(cell, &at) || !sw_cell_date(cell, zone, &day, &of_day))
        return cell;
    at = sw_zone_midnight(zone, day) + of_day;
    return sw_arena_str(&t->arena, sw_str(sw_rfc3339_format(at, sw_zone_offset(zone, at), text)));
}

static struct sw_str column(const struct sw_register_table *t, const struct sw_csv_row *row,
                            const char *name)
{
    for (size_t i = 0; i < t->head.n && i < row->n; i++) {
        if (sw_str_is(t->head.field[i], name))
            return sw_cell_clean(row->field[i]);
    }
    return (struct sw_str){NULL, 0};
}

/* Returns the title of a required column that the table lacks, or NULL. */
static const char *missing_column(const struct sw_register_table *t)
{
    const char *wanted[] = {t->kind->id, NULL};

    if (t->kind->id == NULL) {
        wanted[0] = "type";
        wanted[1] = "subject";
    }
    for (size_t k = 0; k < SW_COUNTOF(wanted) && wanted[k] != NULL; k++) {
        if (column(t, &t->head, wanted[k]).n == 0)
            return wanted[k];
    }
    return NULL;
}

static enum sw_code read_head(struct sw_register_table *t, struct sw_err *err)
{
    if (!sw_csv_next(&t->csv, &t->head_arena, &t->head) || t->head.fault != NULL)
        return sw_fail(err, SW_EINVALID, _("the first line must name the columns"));
    if (missing_column(t) != NULL)
        return sw_fail(err, SW_EINVALID, _("the first line names no column %s"), missing_column(t));
    for (size_t i = 0; i < t->head.n; i++)
        t->head.field[i] = sw_cell_clean(t->head.field[i]);
    t->csv.fields = t->head.n;
    return sw_table_check_rounding(&t->csv, &t->head, err);
}

/* Returns why a row cannot be read, in the current language, or NULL if it can. */
static const char *row_fault(const struct sw_csv_row *row)
{
    for (size_t i = 0; row->fault == NULL && i < row->n; i++) {
        if (sw_str_has(row->field[i], SW_REPLACEMENT_CHAR))
            return _("bytes that do not fit the file's encoding");
        if (sw_cell_is_scientific(sw_cell_clean(row->field[i])))
            return _(
                "Excel has turned a long number into something like 1.1E+17 and its digits are "
                "lost; set the column to text (文本) and export it again");
    }
    return row->fault == NULL ? NULL : _(row->fault);
}

static bool is_attribute(const struct sw_register_table *t, struct sw_str name)
{
    static const char *const words[] = {"type",   "subject",      "time",    "id",
                                        "source", "recordedtime", "reverses"};

    if (table_is_own_title(name))
        /* A table of refused rows has two extra columns, for the line number and the reason. They
         * are not event data when that table is imported again. */
        return true;
    if (t->kind->entity != SW_ENTITIES)
        return sw_str_is(name, t->kind->id) || sw_str_is(name, "time");
    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_is(name, words[i]))
            return true;
    }
    return false;
}

/* Returns the field that schema.yaml declares for the column titled `name`, or NULL if there is
 * none. In a table of events, the field is looked up in the event type `type`. */
static const struct sw_field *field_of(const struct sw_register_table *t, struct sw_str type,
                                       struct sw_str name)
{
    const struct sw_stream *st;
    const struct sw_field *field;
    uint32_t n;

    if (t->cells.schema == NULL)
        return NULL;
    if (t->kind->entity == SW_ENTITIES) {
        st = sw_schema_stream(t->cells.schema, type);
        return st == NULL ? NULL : sw_stream_field(st, name, NULL);
    }
    field = sw_entity_fields(t->cells.schema, t->kind->entity, &n);
    for (uint32_t i = 0; i < n; i++) {
        if (sw_str_eq(field[i].name, name))
            return &field[i];
    }
    return NULL;
}

/* Returns the id for a row's event: a 128-bit hash of the row's cells and the date `day`. Importing
 * a register table twice on one day therefore changes nothing, but on another day its rows are
 * applied again, even if they restore older values. */
static struct sw_str row_id(struct sw_register_table *t, const struct sw_csv_row *row,
                            struct sw_str day)
{
    struct sw_buf text = {0};
    struct sw_str id;

    for (size_t i = 0; i < row->n; i++)
        sw_csv_put(&text, row->field[i], i == 0);
    sw_buf_str(&text, day);
    id =
        sw_arena_printf(&t->arena, "row-%016llx%016llx",
                        (unsigned long long)sw_siphash((struct sw_hash_key){1, 2}, text.p, text.n),
                        (unsigned long long)sw_siphash((struct sw_hash_key){3, 4}, text.p, text.n));
    sw_buf_free(&text);
    return id;
}

static void begin_register_event(struct sw_register_table *t, const struct sw_csv_row *row,
                                 struct sw_jw *w)
{
    const char *entity = sw_entity_name(t->kind->entity);
    struct sw_str time = to_rfc3339(t, column(t, row, "time"));

    sw_cloudevent_begin(
        w, row_id(t, row, sw_str_sub(sw_str(t->time), 0, 10)),
        sw_arena_printf(&t->arena, "import/%s", t->kind->name),
        sw_arena_printf(&t->arena, "registry.%s", entity),
        sw_arena_printf(&t->arena, "%s/%.*s", entity, SW_STR_ARG(column(t, row, t->kind->id))));
    sw_jw_member(w, "time", time.n > 0 ? time : sw_str(t->time));
    if (t->backfill)
        sw_jw_member(w, "recordedtime", time.n > 0 ? time : sw_str(t->time));
}

/* Starts writing the CloudEvent for a row of events.csv, the table that lists one arbitrary event
 * per row. The event's id, source, type, subject and times come from the row's columns of those
 * names. */
static void begin_listed_event(struct sw_register_table *t, const struct sw_csv_row *row,
                               struct sw_jw *w)
{
    static const char *const optional[] = {"time", "recordedtime", "reverses"};
    struct sw_str id = column(t, row, "id");
    struct sw_str source = column(t, row, "source");

    sw_cloudevent_begin(w, id.n > 0 ? id : row_id(t, row, SW_STR("")),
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

enum sw_row sw_register_table_next(struct sw_register_table *t, uint32_t *line, struct sw_buf *text)
{
    const struct sw_csv_row *row = &t->row;
    struct sw_jw w = {.out = text};
    const char *fault;
    struct sw_str type;

    sw_arena_reset(&t->arena);
    sw_buf_clear(text);
    if (!sw_csv_next(&t->csv, &t->arena, &t->row))
        return SW_ROW_END;
    *line = row->line;
    fault = row_fault(row);
    if (fault != NULL) {
        sw_buf_cstr(text, fault);
        return SW_ROW_REFUSED;
    }
    type = column(t, row, "type");
    (t->kind->entity == SW_ENTITIES ? begin_listed_event : begin_register_event)(t, row, &w);
    sw_cloudevent_data(&w);
    for (size_t i = 0; i < t->head.n && i < row->n; i++) {
        struct sw_str name = t->head.field[i];

        if (sw_cell_clean(row->field[i]).n > 0 && !is_attribute(t, name))
            put_cell(t, &w, field_of(t, type, name), name, row->field[i]);
    }
    sw_cloudevent_end(&w);
    return SW_ROW_EVENT;
}

struct sw_register_table *sw_register_table_open(int kind, const struct sw_schema *schema,
                                                 struct sw_str bytes, sw_time time, bool backfill,
                                                 struct sw_err *err)
{
    struct sw_register_table *t = sw_calloc(1, sizeof(*t));

    t->kind = &kinds[kind];
    t->cells.schema = schema;
    t->backfill = backfill;
    sw_rfc3339_format(time, 0, t->time);
    t->encoding = sw_table_text(bytes, &t->text, err);
    if (t->encoding != NULL) {
        t->csv = (struct sw_csv){.rest = sw_buf_view(&t->text), .guarded = true};
        if (read_head(t, err) == SW_OK)
            return t;
    }
    sw_register_table_close(t);
    return NULL;
}

void sw_register_table_describe(const struct sw_register_table *t, struct sw_buf *out)
{
    sw_buf_printf(out, _("the registry's %s, %s"), t->kind->name, t->encoding);
}

void sw_register_table_close(struct sw_register_table *t)
{
    if (t == NULL)
        return;
    sw_buf_free(&t->text);
    sw_arena_free(&t->head_arena);
    sw_arena_free(&t->arena);
    free(t);
}

/* ---- refused rows ------------------------------------------------------------------------- */

/* Writes a row's original cells. If the row is not valid CSV, its whole line becomes the first
 * cell. */
static void put_cells(const struct sw_register_table *t, const struct sw_csv_row *row,
                      struct sw_buf *out)
{
    struct sw_str rest =
        sw_str_sub(sw_buf_view(&t->text), (size_t)(row->at[0] - t->text.p), t->text.n);
    struct sw_str line;
    bool first = true;

    sw_str_split(&rest, '\n', &line);
    for (size_t i = 0; i < t->head.n; i++) {
        struct sw_str title = t->head.field[i];

        if (table_is_own_title(title))
            continue;
        if (row->fault == NULL && i < row->n)
            sw_csv_put(out, row->field[i], first);
        else
            sw_csv_put(out, first ? sw_str_trim(line) : SW_STR(""), first);
        first = false;
    }
}

void sw_register_table_rejected(const struct sw_register_table *t, struct sw_refused_row *rows,
                                size_t n, struct sw_buf *out)
{
    struct sw_csv csv = {.rest = sw_buf_view(&t->text), .guarded = true};
    struct sw_csv_row *row = sw_malloc(sizeof(*row));
    struct sw_arena arena = {0};

    table_sort_refused(rows, n);
    sw_buf_cstr(out, "\xef\xbb\xbf"); /* Excel needs the byte order mark to recognise UTF-8. */
    put_cells(t, &t->head, out);
    sw_buf_cstr(out, "," TABLE_LINE_TITLE "," TABLE_REASON_TITLE "\r\n");
    for (size_t i = 0; i < n && sw_csv_next(&csv, &arena, row);) {
        if (row->line == rows[i].line) {
            put_cells(t, row, out);
            sw_buf_printf(out, ",%u", row->line);
            sw_csv_put(out, rows[i++].why, false);
            sw_buf_cstr(out, "\r\n");
        }
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    free(row);
}
