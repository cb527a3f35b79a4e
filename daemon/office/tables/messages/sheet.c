/* sheet.c - presents the rows of a message to the code that converts tables (rows/), as a sheet
 * with one column for each of the layout's paths. A message and a table's row with the same values
 * therefore give the same event. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "messages_internal.h"
#include "office/tables/table_internal.h"
#include <math.h>
#include <shouwang/model/event.h>
#include <stdlib.h>

struct message_sheet {
    struct sw_table file;
    struct table_part part;
    struct table_sheet table;
    /* For each layout column, the first one with the same paths. Its index is the position of their
     * cell. The positions from BLANK on stand for values that a message has left out. */
    size_t position[SW_LAYOUT_COLUMNS];
    struct sw_str cell[SW_LAYOUT_COLUMNS], title[2 * SW_LAYOUT_COLUMNS];
    /* For each position, the array that was last searched for its paths, and whether any element
     * has one of them. */
    struct {
        const struct sw_json *array;
        bool has_path;
    } searched[SW_LAYOUT_COLUMNS];
    bool was_found[SW_LAYOUT_COLUMNS]; /* for each position, whether any row has had its paths */
    size_t n_rows;                     /* of the current message */
    struct sw_buf event;
};

enum { BLANK = SW_LAYOUT_COLUMNS };

/* ---- binding a layout --------------------------------------------------------------------- */

static bool have_same_paths(const struct sw_layout_column *a, const struct sw_layout_column *b)
{
    bool is_same = a->n_headers == b->n_headers;

    for (size_t i = 0; is_same && i < a->n_headers; i++)
        is_same = sw_str_eq(a->header[i], b->header[i]);
    return is_same;
}

struct message_sheet *message_sheet_new(const struct sw_layout *l)
{
    struct message_sheet *s = sw_calloc(1, sizeof(*s));
    struct table_sheet *t = &s->table;

    s->file.request = (struct sw_table_request){.schema = l->schema, .is_message = true};
    *SW_ADD(s->file.sheets) = t;
    s->file.current =
        s->file.sheets.n; /* sw_table_next() is to return only what is converted here */
    t->file = &s->file;
    t->part = &s->part;
    t->layout = l;
    t->title = s->title;
    t->width = l->n_columns;
    t->row = (struct table_row){.n = l->n_columns, .field = s->cell};
    t->key_cell = t->exported_cell = SIZE_MAX;
    t->person.name = t->person.township = t->person.village = SIZE_MAX;
    if (sw_layout_lists_benefit(l))
        t->clue = SW_ARENA_ARRAY(&t->head_arena, enum table_clue, t->width);
    for (size_t i = 0; i < l->n_columns; i++) {
        while (!have_same_paths(&l->column[s->position[i]], &l->column[i]))
            s->position[i]++;
        s->title[i] = s->title[BLANK + i] = l->column[i].label;
        t->shift[i] = l->column[i].shift;
    }
    return s;
}

void message_sheet_free(struct message_sheet *s)
{
    table_part_clear(&s->part);
    table_sheet_clear(&s->table);
    table_file_clear(&s->file);
    sw_buf_free(&s->event);
    free(s);
}

/* ---- the cells of a row ------------------------------------------------------------------- */

static const struct sw_json *find_in(const struct message_row *row, const struct message_row *from,
                                     const struct sw_layout_column *c)
{
    const struct sw_json *value = NULL;

    for (size_t i = 0; i < c->n_headers && value == NULL; i++)
        value = message_find(row, from, c->header[i]);
    return value;
}

/* Checks whether any element of the row's array has a column's path. */
static bool is_of_elements(struct message_sheet *s, const struct message_row *row, size_t position)
{
    if (s->searched[position].array != row->array) {
        struct message_row other = *row;

        other.json = row->array->first;
        while (other.json != NULL &&
               find_in(&other, &other, &s->table.layout->column[position]) == NULL)
            other.json = other.json->next;
        s->searched[position].array = row->array;
        s->searched[position].has_path = other.json != NULL;
    }
    return s->searched[position].has_path;
}

/* Returns a column's value in the row or else around it, or NULL. An element that has left out its
 * own amount must not get the message's total of the same name. */
static const struct sw_json *value_of(struct message_sheet *s, const struct message_row *row,
                                      size_t position)
{
    const struct sw_layout_column *c = &s->table.layout->column[position];
    const struct sw_json *value = find_in(row, row, c);

    if (value == NULL && row->array != NULL && is_of_elements(s, row, position))
        return NULL;
    for (const struct message_row *from = row->outer; from != NULL && value == NULL;
         from = from->outer)
        value = find_in(row, from, c);
    return value;
}

/* Writes out a number such as 1.25E7, as Java prints a double. One with more digits than a double
 * keeps is left to be refused. */
static struct sw_str without_exponent(struct sw_str number, struct sw_arena *arena)
{
    double d;

    if ((memchr(number.p, 'E', number.n) == NULL && memchr(number.p, 'e', number.n) == NULL) ||
        !sw_double_parse(number, &d) || fabs(d) >= 1e15)
        return number;
    return sw_arena_printf(arena, fabs(d) < 1 ? "%.10f" : "%.15g", d);
}

static struct sw_str text_of(const struct sw_json *value, struct sw_arena *arena)
{
    struct sw_buf text = {0};

    if (value->kind == SW_JSTRING)
        return value->text;
    if (value->kind == SW_JNUMBER)
        return without_exponent(value->text, arena);
    if (value->kind == SW_JNULL || (value->kind >= SW_JARRAY && value->count == 0))
        return SW_STR("");
    sw_jw_value(&(struct sw_jw){.out = &text}, value);
    return sw_buf_move(&text, arena);
}

static bool is_date(const struct sw_layout *l, size_t column)
{
    const struct sw_field *f = l->column[column].field;

    return column == l->time_column || column == l->stated_column ||
           column == l->who_column[SW_WHO_BIRTH] || (f != NULL && f->type == SW_FDATE);
}

/* Returns the latest instant that a time with a Z can mean in a column of an untyped row, if it is
 * UTC. A record is not written before it happens. A key must be read alike in all its changes. */
static sw_time latest_utc(const struct sw_layout *l, const struct message_row *row, size_t column)
{
    bool is_key = l->n_keys == 0;

    if (l->messages.is_isostring)
        return INT64_MIN;
    for (size_t i = 0; i < l->n_keys; i++)
        is_key |= have_same_paths(&l->column[l->key_column[i]], &l->column[column]);
    return column == l->time_column && !is_key && row->changed != 0
               ? row->changed + 3600 * SW_SECOND
               : INT64_MAX;
}

/* Fills the cell of a layout column. The sheet lacks the column if the row lacks its path. */
static void read_cell(struct message_sheet *s, const struct message_row *row, size_t column)
{
    const size_t position = s->position[column];
    const struct sw_json *value = value_of(s, row, position);

    s->was_found[position] |= value != NULL;
    s->table.cell[column] = value == NULL ? SIZE_MAX : position;
    s->cell[position] = value == NULL ? SW_STR("") : text_of(value, &s->table.row_arena);
    if (!row->is_untyped || value == NULL || !is_date(s->table.layout, column))
        return;
    if (value->kind == SW_JNUMBER)
        s->cell[position] = cdc_untyped_date(value->text, &s->table.row_arena);
    else if (value->kind == SW_JSTRING)
        s->cell[position] = cdc_untyped_time(value->text, latest_utc(s->table.layout, row, column));
}

static bool is_field(const struct sw_layout_column *c)
{
    return c->field != NULL && !c->is_auxiliary;
}

/* Makes the missing values of a field blank if it has no other source. Many senders leave out what
 * is null or zero, and a required field then has to refuse its row. */
static void blank_if_needed(struct table_sheet *t, size_t column)
{
    const struct sw_layout_column *c = &t->layout->column[column];
    const bool has_first = table_has(t, column);

    if (table_source(t, column) != SIZE_MAX || !(has_first || c->required || c->if_blank.n > 0))
        return;
    for (size_t i = column; i <= column + c->n_terms; i++) {
        if (!has_first || !table_has(t, i))
            t->cell[i] = BLANK + i;
    }
}

static void read_cells(struct message_sheet *s, const struct message_row *row)
{
    struct table_sheet *t = &s->table;
    const struct sw_layout *l = t->layout;

    for (size_t i = 0; i < l->n_columns; i++) {
        if (s->position[i] == i)
            read_cell(s, row, i);
        else
            t->cell[i] = t->cell[s->position[i]] == SIZE_MAX ? SIZE_MAX : s->position[i];
    }
    for (size_t i = 0; i < l->n_columns; i++) {
        if (is_field(&l->column[i]))
            blank_if_needed(t, i);
    }
    t->as_of = 0;
    if (l->stream->replaces == SW_REPLACES_NONE && table_has(t, l->stated_column) &&
        !sw_cell_instant(table_cell(t, l->stated_column), l->schema->zone, &t->as_of))
        table_note_unread(t, t->cell[l->stated_column]);
}

/* Makes the i-th row the current one. Returns the condition of `where:` that it fails, or NULL. */
static const struct sw_layout_condition *take_row(struct message_sheet *s, struct message_rows rows,
                                                  size_t i)
{
    const struct sw_layout_messages *m = &s->table.layout->messages;

    s->table.row.line = (uint32_t)i + 1;
    sw_buf_clear(&s->file.why);
    for (const struct sw_layout_condition *c = m->where; c < SW_ARRAY_END(m->where, m->n_where);
         c++) {
        read_cell(s, &rows.at[i], c->column);
        if (table_meets(&s->table, c, 1) == NULL)
            return c;
    }
    read_cells(s, &rows.at[i]);
    return NULL;
}

/* ---- how well a row fits ------------------------------------------------------------------ */

static bool has_path(const struct table_sheet *t, size_t column)
{
    return t->cell[column] < BLANK;
}

static void count_paths(const struct table_sheet *t, struct message_fit *fit)
{
    for (size_t i = 0; i < t->layout->n_columns; i++) {
        fit->paths += t->cell[i] == i;
        fit->has_fields |= has_path(t, i) && t->layout->column[i].field != NULL;
    }
}

/* Returns the required paths that the current row lacks, as a list for people. */
static struct sw_str list_lacking(struct message_sheet *s, struct sw_arena *arena)
{
    struct table_sheet *t = &s->table;
    struct sw_buf list = {0};

    for (size_t i = 0; i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];
        const size_t source = is_field(c) && c->required ? table_source(t, i) : i;

        if (c->required && c->if_blank.n == 0 && t->layout->column[source].n_headers > 0 &&
            !has_path(t, source))
            sw_buf_printf(&list, "%s%.*s", list.n > 0 ? _(", ") : "", SW_STR_ARG(c->label));
    }
    return sw_buf_move(&list, arena);
}

void message_sheet_put_unfound(const struct message_sheet *s, struct sw_buf *list)
{
    const struct sw_layout *l = s->table.layout;

    for (size_t i = 0; i < l->n_columns; i++) {
        if (s->position[i] == i && !s->was_found[i] && l->column[i].n_headers > 0 &&
            i != l->marker_column && i != l->status_column)
            sw_buf_printf(list, "%s%.*s", list->n > 0 ? _(", ") : "",
                          SW_STR_ARG(l->column[i].label));
    }
}

size_t message_sheet_count_paths(struct message_sheet *s, const struct message_row *row)
{
    size_t n = 0;

    memset(s->searched, 0, sizeof(s->searched));
    for (size_t i = 0; i < s->table.width; i++)
        n += s->position[i] == i && value_of(s, row, i) != NULL;
    return n;
}

struct sw_str message_sheet_key_text(const struct message_sheet *s, const struct message_row *row,
                                     struct sw_arena *arena)
{
    const struct sw_layout *l = s->table.layout;
    struct sw_str text = SW_STR("");

    for (size_t i = 0; i < l->n_keys; i++) {
        const struct sw_json *value = find_in(row, row, &l->column[l->key_column[i]]);
        const struct sw_str part = value == NULL ? SW_STR("") : text_of(value, arena);

        if (part.n > 0)
            text = text.n == 0
                       ? part
                       : sw_arena_printf(arena, "%.*s %.*s", SW_STR_ARG(text), SW_STR_ARG(part));
    }
    return text;
}

/* ---- converting --------------------------------------------------------------------------- */

void message_add_row(const struct sw_layout *l, struct sw_str event, struct sw_str why,
                     struct sw_arena *arena, struct sw_feed_rows *out)
{
    struct sw_feed_row *row = SW_ARENA_NEW(arena, struct sw_feed_row);

    *row = (struct sw_feed_row){.layout = l->name, .event = event, .why = why};
    sw_feed_rows_add(out, row, row);
}

/* Moves the events that the rows have been converted to. */
static void take_events(struct message_sheet *s, struct sw_arena *arena, struct sw_feed_rows *out)
{
    uint32_t line;

    while (sw_table_next(&s->file, &line, &s->event) != SW_ROW_END)
        message_add_row(s->table.layout, sw_arena_str(arena, sw_buf_view(&s->event)), SW_STR(""),
                        arena, out);
}

/* Refuses a row with an amount in base64, whose scale only the missing schema could give. Its other
 * amounts are encoded too, even those that look like numbers. */
static void refuse_encoded_amounts(struct table_sheet *t)
{
    for (size_t i = 0; i < t->width && t->file->why.n == 0; i++) {
        const struct sw_field *f = t->layout->column[i].field;

        if (f != NULL && f->type == SW_FMONEY && cdc_is_encoded_decimal(table_filled(t, i)))
            table_refuse(t, i,
                         _("this decimal is in base64, and cannot be read without its schema; have "
                           "Debezium send that, or set decimal.handling.mode=string"));
    }
}

static void refuse(struct message_sheet *s, struct message_fit *fit, struct sw_arena *arena,
                   struct sw_feed_rows *out)
{
    struct table_sheet *t = &s->table;
    const struct sw_str lacks = list_lacking(s, arena);
    struct sw_str why = sw_arena_str(arena, sw_buf_view(&s->file.why));
    char id[TABLE_ID_SIZE];

    if (lacks.n > 0 && fit->lacking++ == 0)
        fit->lacks = lacks;
    if (s->n_rows > 1)
        why = sw_arena_printf(arena, _("row %u: %.*s"), t->row.line, SW_STR_ARG(why));
    sw_buf_clear(&s->event);
    for (size_t i = 0; i < t->width; i++)
        sw_buf_printf(&s->event, "%.*s\n", SW_STR_ARG(table_cell(t, i)));
    table_id(sw_buf_view(&s->event), id);
    message_add_row(t->layout, sw_arena_str(arena, table_partial_event(t, id)), why, arena, out);
}

/* Converts a row that cancels a record by little more than its key. Returns false for any other. */
static bool convert_short_cancellation(struct message_sheet *s, struct sw_arena *arena,
                                       struct sw_feed_rows *out)
{
    struct table_sheet *t = &s->table;
    const struct sw_layout *l = t->layout;
    const struct sw_layout_condition *why = table_meets(t, l->cancelled, l->n_cancelled);
    char key[TABLE_ID_SIZE];
    bool has_key;

    if (why == NULL || l->stream->replaces != SW_REPLACES_NONE || l->messages.envelope != CDC_NONE)
        return false;
    if (table_filled(t, l->subject_column).n + table_filled(t, l->who_column[SW_WHO_NAME]).n > 0)
        return table_convert_undated_void(t);
    has_key = table_row_key(t, key);
    sw_buf_clear(&s->file.why);
    if (has_key)
        message_cancellation(l, key, t->as_of, arena, out);
    return has_key;
}

static void convert(struct message_sheet *s, const struct message_row *row, struct message_fit *fit,
                    struct sw_arena *arena, struct sw_feed_rows *out)
{
    const bool is_too_large = sw_feed_message_size(row->json, true) > SW_EVENT_BYTES_MAX;
    struct table_sheet *t = &s->table;

    if (table_meets(t, t->layout->skip, t->layout->n_skip) != NULL) {
        out->skipped++;
        return;
    }
    if (convert_short_cancellation(s, arena, out))
        return;
    for (size_t i = 0; i < t->width; i++) {
        if (t->layout->column[i].is_needed && !table_has(t, i))
            table_refuse(t, i, _("the cell is empty"));
    }
    if (is_too_large)
        table_refuse(t, SIZE_MAX, _("the row is larger than 64 KiB"));
    if (row->is_untyped)
        refuse_encoded_amounts(t);
    if (s->file.why.n == 0)
        (void)table_convert_event(t);
    if (s->file.why.n == 0)
        return;
    refuse(s, fit, arena, out);
    out->last->is_too_large = is_too_large;
}

/* Notes the refunds and bills among the rows. */
static void survey(struct message_sheet *s, struct message_rows rows)
{
    struct table_sheet *t = &s->table;

    if (!table_needs_survey(t))
        return;
    for (size_t i = 0; i < rows.n; i++) {
        if (take_row(s, rows, i) == NULL &&
            table_meets(t, t->layout->skip, t->layout->n_skip) == NULL)
            table_survey_event(t);
    }
}

/* Does the same for the current row if it is the only one, and not the usual plain report. */
static void survey_only_row(struct message_sheet *s, struct message_rows rows)
{
    s->table.stands_alone = table_is_plain_row(&s->table);
    if (!s->table.stands_alone)
        survey(s, rows);
    sw_buf_clear(&s->file.why);
}

static void list_ignored(const struct table_sheet *t, struct sw_arena *arena,
                         struct sw_feed_rows *out)
{
    for (const struct table_unread *u = t->unread.at; u < SW_ARRAY_END(t->unread.at, t->unread.n);
         u++) {
        out->ignored =
            sw_arena_printf(arena, "%.*s%s%.*s", SW_STR_ARG(out->ignored),
                            out->ignored.n > 0 ? _(", ") : "", SW_STR_ARG(t->title[u->cell]));
        out->n_ignored += u->count;
    }
}

/* Forgets the last message. */
static void begin(struct message_sheet *s, struct message_rows rows, sw_time now)
{
    struct table_sheet *t = &s->table;

    table_part_clear(&s->part);
    sw_arena_reset(&s->file.arena);
    sw_arena_reset(&t->row_arena);
    memset(s->searched, 0, t->width * sizeof(*s->searched));
    t->unread.n = t->skipped.n = 0;
    t->stands_alone = false;
    s->n_rows = rows.n;
    s->file.request.now = now / SW_SECOND * SW_SECOND;
}

struct message_fit message_sheet_convert(struct message_sheet *s, struct message_rows rows,
                                         sw_time now, struct sw_arena *arena,
                                         struct sw_feed_rows *out)
{
    struct message_fit fit = {0};

    begin(s, rows, now);
    if (rows.n > 1)
        survey(s, rows);
    for (size_t i = 0; i < rows.n; i++) {
        const struct sw_layout_condition *unmet = take_row(s, rows, i);

        if (unmet != NULL) {
            fit.unmet = fit.unmet == NULL ? unmet : fit.unmet;
            continue;
        }
        if (rows.n == 1)
            survey_only_row(s, rows);
        if (fit.selected++ == 0)
            count_paths(&s->table, &fit);
        convert(s, &rows.at[i], &fit, arena, out);
    }
    take_events(s, arena, out);
    list_ignored(&s->table, arena, out);
    return fit;
}

/* ---- captured changes --------------------------------------------------------------------- */

const struct sw_json *message_sheet_value(const struct message_sheet *s, const struct sw_json *row,
                                          size_t column)
{
    const struct message_row whole = {.json = row};

    return row == NULL || column == SIZE_MAX
               ? NULL
               : find_in(&whole, &whole, &s->table.layout->column[column]);
}

struct table_sheet *message_sheet_table(struct message_sheet *s)
{
    return &s->table;
}

bool message_sheet_has(const struct message_sheet *s, size_t column)
{
    return column != SIZE_MAX && has_path(&s->table, column);
}

void message_sheet_refuse(struct message_sheet *s, struct sw_arena *arena, struct sw_feed_rows *out)
{
    s->table.row.line = 1;
    refuse(s, &(struct message_fit){0}, arena, out);
}

void message_sheet_take(struct message_sheet *s, struct message_row *row, sw_time now)
{
    begin(s, (struct message_rows){.at = row, .n = 1}, now);
    sw_buf_clear(&s->file.why);
    read_cells(s, row);
}

const char *message_sheet_key(struct message_sheet *s, struct message_row *row, sw_time now,
                              struct sw_arena *arena)
{
    char *key = sw_arena_alloc(arena, TABLE_ID_SIZE);

    if (row != NULL)
        message_sheet_take(s, row, now);
    return table_row_key(&s->table, key) ? key : NULL;
}

void message_sheet_delete(struct message_sheet *s, struct message_row *row, sw_time now,
                          struct sw_arena *arena, struct sw_feed_rows *out)
{
    message_sheet_take(s, row, now);
    table_convert_deleted(&s->table);
    take_events(s, arena, out);
}
