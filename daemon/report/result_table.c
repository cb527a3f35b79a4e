/* result_table.c - lays out typed results as cells, tables and documents. */
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/report/result_table.h>
#include <stdlib.h>

/* ---- cells -------------------------------------------------------------------------------- */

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

        if (f->chinese == NULL || f->is_wide || value == NULL)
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
    const struct sw_json *first_row;
    bool is_spreadsheet;
    SW_ROWS(struct column) columns;
    SW_ROWS(struct sw_heading) headings;
};

static const char *title_of(const struct sw_result_field *f)
{
    return sw_speaks_chinese() ? f->chinese : f->english;
}

static const struct sw_json *value_in(const struct sw_json *row, struct column c)
{
    return sw_json_get(c.outer == NULL ? row : sw_json_get(row, c.outer->key), c.field->key);
}

static bool has_value(const struct sw_json *value)
{
    return value != NULL && (value->kind == SW_JTRUE || value->text.n > 0 || value->count > 0);
}

static bool is_shown(const struct layout *l, struct column c)
{
    const struct sw_json *row = l->first_row;

    if (c.field->chinese == NULL || l->is_spreadsheet)
        return c.field->chinese != NULL;
    while (c.field->is_rare && row != NULL && !has_value(value_in(row, c)))
        row = row->next;
    return !c.field->is_wide && (!c.field->is_rare || row != NULL);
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

struct sw_text_table *sw_result_table(const struct sw_result_type *type, const struct sw_json *rows,
                                      bool is_spreadsheet)
{
    struct layout l = {.first_row = rows == NULL ? NULL : rows->first,
                       .is_spreadsheet = is_spreadsheet};
    const struct sw_result_field *f;
    struct sw_text_table *table;
    struct sw_buf text = {0};

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++)
        add_columns(&l, f);
    table = sw_text_table_new(l.headings.at, l.headings.n);
    for (const struct sw_json *row = l.first_row; row != NULL; row = row->next) {
        for (size_t i = 0; i < l.columns.n; i++) {
            sw_buf_clear(&text);
            sw_result_cell(l.columns.at[i].field->type, value_in(row, l.columns.at[i]), &text);
            sw_text_table_add(table, sw_buf_view(&text));
        }
    }
    sw_buf_free(&text);
    free(l.columns.at);
    free(l.headings.at);
    return table;
}

/* ---- documents ---------------------------------------------------------------------------- */

static bool is_table(const struct sw_result_field *f)
{
    return f->type->kind == SW_RESULT_LIST && f->type->element->kind == SW_RESULT_OBJECT;
}

static void print_lines(const struct sw_result_type *type, const struct sw_json *object, FILE *to)
{
    struct sw_text_table *lines = sw_text_table_new(NULL, 2);
    const struct sw_result_field *f;
    struct sw_buf text = {0};

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        const struct sw_json *value = sw_json_get(object, f->key);

        if (f->chinese == NULL || is_table(f) || (f->is_rare && !has_value(value)))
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

        if (f->chinese == NULL || !is_table(f) || !has_value(rows))
            continue;
        fprintf(to, "\n%s\n", title_of(f));
        sw_text_table_print(sw_result_table(f->type->element, rows, false), to);
    }
}
