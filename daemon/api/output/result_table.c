/* result_table.c - lays out typed results as cells, tables and documents. */
#include "api/output/result_table.h"
#include "base/text/i18n.h"
#include "core/result/fact.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- cells -------------------------------------------------------------------------------- */

/* Returns a field's title in the current language. A field without one is not shown in it. */
static const char *title_of(const struct sw_result_field *f)
{
    return sw_speaks_chinese() ? f->chinese : f->english;
}

static struct sw_str choice_text(const struct sw_result_type *type, const struct sw_json *value)
{
    struct sw_str name = sw_json_text(value, "name");

    if (sw_speaks_chinese())
        return sw_json_text(value, "label");
    for (const struct sw_choice *c = type->choices; c != NULL && c->name != NULL; c++) {
        if (c->english != NULL && sw_str_is(name, c->name))
            return sw_str(c->english);
    }
    return name;
}

static void put_elements(const struct sw_result_type *type, const struct sw_json *value,
                         struct sw_buf *out)
{
    for (const struct sw_json *v = value->first; v != NULL; v = v->next) {
        if (v != value->first)
            sw_buf_cstr(out, sw_speaks_chinese() ? "、" : ", ");
        if (type->kind == SW_RESULT_MAP)
            sw_buf_printf(out, "%.*s ", SW_STR_ARG(v->key));
        sw_result_cell(type->element, v, out);
    }
}

static void put_members(const struct sw_result_type *type, const struct sw_json *object,
                        struct sw_buf *out)
{
    const struct sw_result_field *f;
    size_t start = out->n;

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        const struct sw_json *value = sw_json_get(object, f->key);

        if (title_of(f) == NULL || f->is_wide || value == NULL)
            continue;
        if (out->n > start)
            sw_buf_char(out, ' ');
        sw_result_cell(f->type, value, out);
    }
}

void sw_result_cell(const struct sw_result_type *type, const struct sw_json *value,
                    struct sw_buf *out)
{
    if (value == NULL)
        return;
    if (type->cell != NULL)
        type->cell(value, out);
    else if (type->kind == SW_RESULT_ENUM)
        sw_buf_str(out, choice_text(type, value));
    else if (type->kind == SW_RESULT_OBJECT)
        put_members(type, value, out);
    else if (type->element != NULL)
        put_elements(type, value, out);
    else
        sw_buf_str(out, value->text);
}

/* ---- tables ------------------------------------------------------------------------------- */

/* A column shows a field of the row or, if that is an object, one of the object's fields. */
struct column {
    const struct sw_result_field *outer; /* the field that holds the object, or NULL */
    const struct sw_result_field *field;
};

struct layout {
    bool is_spreadsheet;
    SW_ROWS(struct column) empty; /* the rare fields for which no row has a value */
    SW_ROWS(struct column) columns;
    SW_ROWS(struct sw_heading) headings;
};

static const struct sw_json *value_in(const struct sw_json *row, struct column c)
{
    return sw_json_get(c.outer == NULL ? row : sw_json_get(row, c.outer->key), c.field->key);
}

static bool has_value(const struct sw_json *value)
{
    return value != NULL && (value->kind == SW_JTRUE || value->text.n > 0 || value->count > 0);
}

static void find_empty_fields(struct layout *l, const struct sw_result_type *type,
                              struct sw_row_reader *rows)
{
    const struct sw_result_field *f, *inner;

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        if (f->is_rare)
            *SW_ADD(l->empty) = (struct column){NULL, f};
        for (size_t k = 0; (inner = sw_result_field_at(f->type, k)) != NULL; k++) {
            if (inner->is_rare)
                *SW_ADD(l->empty) = (struct column){f, inner};
        }
    }
    for (const struct sw_json *row = NULL;
         l->empty.n > 0 && (row = rows->next(rows, row)) != NULL;) {
        for (size_t i = l->empty.n; i-- > 0;) {
            if (has_value(value_in(row, l->empty.at[i])))
                l->empty.at[i] = l->empty.at[--l->empty.n];
        }
    }
}

static bool is_shown(const struct layout *l, struct column c)
{
    for (size_t i = 0; i < l->empty.n; i++) {
        if (l->empty.at[i].outer == c.outer && l->empty.at[i].field == c.field)
            return false;
    }
    return title_of(c.field) != NULL && (l->is_spreadsheet || !c.field->is_wide);
}

static void add_column(struct layout *l, struct column c, const char *title)
{
    enum sw_result_kind kind = c.field->type->kind;
    bool is_number = kind == SW_RESULT_INTEGER || kind == SW_RESULT_NUMBER;

    *SW_ADD(l->columns) = c;
    *SW_ADD(l->headings) = (struct sw_heading){title, is_number ? SW_ALIGN_RIGHT : SW_ALIGN_LEFT};
}

/* Adds the columns of a field. The first column of an object has the field's own title. */
static void add_columns(struct layout *l, const struct sw_result_field *f)
{
    const struct sw_result_field *inner;
    size_t first = l->columns.n;

    if (!is_shown(l, (struct column){NULL, f}))
        return;
    if (f->type->kind != SW_RESULT_OBJECT || f->type->cell != NULL) {
        add_column(l, (struct column){NULL, f}, title_of(f));
        return;
    }
    for (size_t i = 0; (inner = sw_result_field_at(f->type, i)) != NULL; i++) {
        if (is_shown(l, (struct column){f, inner}))
            add_column(l, (struct column){f, inner}, title_of(l->columns.n == first ? f : inner));
    }
}

static struct layout layout_of(const struct sw_result_type *type, struct sw_row_reader *rows,
                               bool is_spreadsheet)
{
    struct layout l = {.is_spreadsheet = is_spreadsheet};
    const struct sw_result_field *f;

    if (!is_spreadsheet)
        find_empty_fields(&l, type, rows);
    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++)
        add_columns(&l, f);
    return l;
}

static void free_layout(struct layout *l)
{
    free(l->empty.at);
    free(l->columns.at);
    free(l->headings.at);
}

/* Replaces `text` by a row's cell in this column, and returns it. */
static struct sw_str cell_of(const struct sw_json *row, struct column c, struct sw_buf *text)
{
    sw_buf_clear(text);
    sw_result_cell(c.field->type, value_in(row, c), text);
    return sw_buf_view(text);
}

static void add_row(struct sw_text_table *table, const struct layout *l, const struct sw_json *row)
{
    struct sw_buf text = {0};

    for (size_t i = 0; i < l->columns.n; i++)
        sw_text_table_add(table, cell_of(row, l->columns.at[i], &text));
    sw_buf_free(&text);
}

struct array_reader {
    struct sw_row_reader rows;
    const struct sw_json *first;
};

static const struct sw_json *next_element(struct sw_row_reader *rows, const struct sw_json *row)
{
    return row != NULL ? row->next : SW_CONTAINER(rows, struct array_reader, rows)->first;
}

struct sw_text_table *sw_result_table(const struct sw_result_type *type, const struct sw_json *rows,
                                      bool is_spreadsheet)
{
    struct array_reader array = {{next_element}, rows == NULL ? NULL : rows->first};
    struct layout l = layout_of(type, &array.rows, is_spreadsheet);
    struct sw_text_table *table = sw_text_table_new(l.headings.at, l.headings.n);

    for (const struct sw_json *row = array.first; row != NULL; row = row->next)
        add_row(table, &l, row);
    free_layout(&l);
    return table;
}

void sw_result_print_rows(const struct sw_result_type *type, struct sw_row_reader *rows, FILE *to)
{
    struct layout l = layout_of(type, rows, false);
    struct sw_text_table *table = sw_text_table_new(l.headings.at, l.headings.n);

    for (const struct sw_json *row = NULL; (row = rows->next(rows, row)) != NULL;) {
        add_row(table, &l, row);
        sw_text_table_flush(table, NULL);
    }
    for (size_t i = 0; i < l.headings.n; i++)
        sw_text_table_add_heading(table, l.headings.at[i]);
    for (const struct sw_json *row = NULL; (row = rows->next(rows, row)) != NULL;) {
        add_row(table, &l, row);
        sw_text_table_flush(table, to);
    }
    sw_text_table_print(table, NULL);
    free_layout(&l);
}

/* ---- spreadsheets ------------------------------------------------------------------------- */

#define BYTE_ORDER_MARK "\xef\xbb\xbf" /* makes Excel read UTF-8 */

struct spreadsheet {
    struct layout layout;
    enum sw_xlsx_cell *kind;                    /* of each column */
    struct sw_result_field fact[SW_FIELDS_MAX]; /* the columns of a household's facts */
    struct sw_arena arena;                      /* their keys and titles */
    struct sw_buf cell;
};

static enum sw_xlsx_cell cell_kind(const struct sw_result_type *type)
{
    if (type == &sw_date_type || type == &sw_instant_type)
        return SW_XLSX_DATE;
    return type->kind == SW_RESULT_INTEGER || type->kind == SW_RESULT_NUMBER ? SW_XLSX_NUMBER
                                                                             : SW_XLSX_TEXT;
}

static enum sw_xlsx_cell fact_cell_kind(enum sw_field_type type)
{
    if (type == SW_FDATE)
        return SW_XLSX_DATE;
    return type == SW_FMONEY || type == SW_FINT || type == SW_FNUMBER ? SW_XLSX_NUMBER
                                                                      : SW_XLSX_TEXT;
}

static void add_fact_columns(struct spreadsheet *s, const struct sw_result_field *outer,
                             const struct sw_stream *facts)
{
    for (uint32_t i = SW_FACT_AREA + 1; i < facts->n_fields; i++) {
        const struct sw_field *f = &facts->fields[i];
        struct sw_str title = sw_speaks_chinese() && f->label.n > 0 ? f->label : f->name;

        s->fact[i] = (struct sw_result_field){.key = sw_arena_str(&s->arena, f->name).p,
                                              .type = &sw_fact_value_type};
        s->kind[s->layout.columns.n] = fact_cell_kind(f->type);
        add_column(&s->layout, (struct column){outer, &s->fact[i]},
                   sw_arena_str(&s->arena, title).p);
    }
}

static void add_sheet_columns(struct spreadsheet *s, const struct sw_result_type *type,
                              const struct sw_schema *schema)
{
    struct layout *l = &s->layout;
    const struct sw_result_field *f;

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        if (f->type == &sw_household_facts_type && schema != NULL)
            add_fact_columns(s, f, &schema->streams[SW_FACTS]);
        else
            add_columns(l, f);
    }
    SW_ASSERT(l->columns.n <= SW_CSV_FIELDS);
    for (size_t i = 0; i < l->columns.n; i++) {
        struct column c = l->columns.at[i];

        if (c.outer == NULL || c.outer->type != &sw_household_facts_type)
            s->kind[i] = cell_kind(c.field->type);
    }
}

/* Removes each column that is empty in all rows and whose field is marked `is_rare`. */
static void drop_empty_columns(struct spreadsheet *s, struct sw_row_reader *rows)
{
    struct layout *l = &s->layout;
    bool is_filled[SW_CSV_FIELDS] = {0};
    uint32_t n = 0;

    for (const struct sw_json *row = NULL; (row = rows->next(rows, row)) != NULL;) {
        for (size_t i = 0; i < l->columns.n; i++)
            is_filled[i] = is_filled[i] || cell_of(row, l->columns.at[i], &s->cell).n > 0;
    }
    for (size_t i = 0; i < l->columns.n; i++) {
        const struct column c = l->columns.at[i];

        if (!is_filled[i] && (c.field->is_rare || (c.outer != NULL && c.outer->is_rare)))
            continue;
        l->columns.at[n] = c;
        l->headings.at[n] = l->headings.at[i];
        s->kind[n++] = s->kind[i];
    }
    l->columns.n = l->headings.n = n;
}

static void put_csv_row(struct spreadsheet *s, const struct sw_json *row, struct sw_buf *line)
{
    for (size_t i = 0; i < s->layout.columns.n; i++) {
        const struct sw_str text = cell_of(row, s->layout.columns.at[i], &s->cell);

        /* CSV may be printed to a terminal, which would obey an escape sequence. */
        for (size_t k = 0; k < text.n; k++) {
            if (text.p[k] == '\033')
                s->cell.p[k] = '?';
        }
        sw_csv_put_text(line, text, i == 0);
    }
}

static void end_line(struct sw_buf *line, FILE *to)
{
    sw_buf_cstr(line, "\r\n");
    fwrite(line->p, 1, line->n, to);
    sw_buf_clear(line);
}

void sw_spreadsheet_print(const struct sw_result_type *type, const struct sw_schema *schema,
                          bool omits_empty, struct sw_row_reader *rows,
                          enum sw_xlsx_cell kinds[SW_CSV_FIELDS], FILE *to)
{
    struct spreadsheet s = {.layout.is_spreadsheet = true};
    struct sw_buf line = {0};

    s.kind = kinds;
    add_sheet_columns(&s, type, schema);
    if (omits_empty)
        drop_empty_columns(&s, rows);
    sw_buf_cstr(&line, BYTE_ORDER_MARK);
    for (size_t i = 0; i < s.layout.headings.n; i++)
        sw_csv_put_text(&line, sw_str(s.layout.headings.at[i].title), i == 0);
    end_line(&line, to);
    for (const struct sw_json *row = NULL; (row = rows->next(rows, row)) != NULL;) {
        put_csv_row(&s, row, &line);
        end_line(&line, to);
    }
    sw_buf_free(&line);
    sw_buf_free(&s.cell);
    sw_arena_free(&s.arena);
    free_layout(&s.layout);
}

/* ---- documents ---------------------------------------------------------------------------- */

static bool is_table(const struct sw_result_field *f)
{
    return f->type->kind == SW_RESULT_LIST && f->type->element->kind == SW_RESULT_OBJECT;
}

/* Checks whether a field is an object that contains a table, and so does not fit on one line. */
static bool is_section(const struct sw_result_field *f)
{
    const struct sw_result_field *inner;

    if (f->type->kind != SW_RESULT_OBJECT || f->type->cell != NULL)
        return false;
    for (size_t i = 0; (inner = sw_result_field_at(f->type, i)) != NULL; i++) {
        if (title_of(inner) != NULL && is_table(inner))
            return true;
    }
    return false;
}

static void print_lines(const struct sw_result_type *type, const struct sw_json *object, FILE *to)
{
    struct sw_text_table *lines = sw_text_table_new(NULL, 2);
    const struct sw_result_field *f;
    struct sw_buf text = {0};

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        const struct sw_json *value = sw_json_get(object, f->key);

        if (title_of(f) == NULL || is_table(f) || is_section(f) ||
            (f->is_rare && !has_value(value)))
            continue;
        sw_buf_clear(&text);
        sw_result_cell(f->type, value, &text);
        if (text.n > 0) {
            sw_text_table_add(lines, sw_str(title_of(f)));
            sw_text_table_add(lines, sw_buf_view(&text));
        }
    }
    sw_buf_free(&text);
    sw_text_table_print(lines, to);
}

void sw_result_print(const struct sw_result_type *type, const struct sw_json *object, FILE *to)
{
    const struct sw_result_field *f;

    print_lines(type, object, to);
    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        const struct sw_json *rows = sw_json_get(object, f->key);

        if (title_of(f) == NULL || !(is_table(f) || is_section(f)) || !has_value(rows))
            continue;
        fprintf(to, "\n%s\n", title_of(f));
        if (is_section(f))
            sw_result_print(f->type, rows, to);
        else
            sw_text_table_print(sw_result_table(f->type->element, rows, false), to);
    }
}
