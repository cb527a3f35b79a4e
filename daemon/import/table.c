/* table.c - opens a department's table, iterates over its data rows, and writes the table of
 * refused rows. */
#include "table_internal.h"
#include <shouwang/base/charset.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/workbook.h>
#include <stdlib.h>

static enum sw_code open_text(struct sw_table **out, const struct sw_layout *layout,
                              struct sw_str bytes, struct sw_err *err)
{
    struct sw_table *t = sw_calloc(1, sizeof(*t));
    enum sw_code rc = SW_EIO;

    *out = NULL;
    t->facts.layout = layout;
    t->facts.encoding = sw_charset_table(bytes, &t->text, err);
    if (t->facts.encoding != NULL)
        rc = table_find_header(t, err);
    if (rc == SW_OK)
        rc = table_find_units(t, err);
    if (rc == SW_OK)
        rc = table_check_codes(t, err);
    if (rc == SW_OK)
        *out = t;
    else
        sw_table_close(t);
    return rc;
}

/* Opens the one sheet of a workbook that has the layout's columns. Two such sheets are an error,
 * because choosing one would lose the rows of the other unnoticed. */
static enum sw_code open_sheets(struct sw_table **out, const struct sw_layout *layout,
                                struct sw_workbook *w, struct sw_err *err)
{
    enum sw_code rc = sw_fail(err, SW_EINVALID, _("it is empty"));
    struct sw_err other = {.code = SW_OK};

    for (size_t i = 0; i < sw_workbook_sheets(w); i++) {
        struct sw_str name = sw_workbook_sheet_name(w, i);
        struct sw_err *why = rc == SW_EINVALID && i == 0 ? err : &other;
        struct sw_buf text = {0};
        struct sw_table *t = NULL;
        enum sw_code got;

        sw_buf_cstr(&text, "\xef\xbb\xbf");
        got = sw_workbook_csv(w, i, &text, why);
        if (got == SW_OK)
            got = open_text(&t, layout, sw_buf_view(&text), why);
        sw_buf_free(&text);
        if (got != SW_OK)
            continue;
        if (*out != NULL) {
            sw_fail(
                err, SW_EINVALID,
                _("both sheets %.*s and %.*s hold such a table; save each as a file of its own"),
                SW_STR_ARG((*out)->facts.sheet), SW_STR_ARG(name));
            sw_table_close(t);
            sw_table_close(*out);
            *out = NULL;
            return SW_EINVALID;
        }
        t->facts.sheet = sw_arena_str(&t->head_arena, name);
        *out = t;
        rc = SW_OK;
    }
    return rc;
}

enum sw_code sw_table_open(struct sw_table **out, const struct sw_layout *layout,
                           struct sw_str bytes, struct sw_err *err)
{
    const char *other = sw_table_unsupported_type(bytes);
    struct sw_workbook *w;
    enum sw_code rc;

    *out = NULL;
    if (other != NULL)
        return sw_fail(err, SW_EINVALID, "%s", _(other));
    if (!sw_workbook_is(bytes))
        return open_text(out, layout, bytes, err);
    rc = sw_workbook_open(&w, bytes, err);
    if (rc == SW_OK)
        rc = open_sheets(out, layout, w, err);
    sw_workbook_close(w);
    return rc;
}

const char *sw_table_text(struct sw_str bytes, struct sw_buf *out, struct sw_err *err)
{
    struct sw_workbook *w;
    size_t held = 0;

    if (!sw_workbook_is(bytes))
        return sw_charset_table(bytes, out, err);
    if (sw_workbook_open(&w, bytes, err) != SW_OK)
        return NULL;
    for (size_t i = 0; i < sw_workbook_sheets(w); i++) {
        struct sw_buf text = {0};

        if (sw_workbook_csv(w, i, &text, err) != SW_OK)
            /* Record the failure by setting the count of non-empty sheets to an impossible value.
             * The error message is already in *err. */
            held = SIZE_MAX / 2;
        else if (sw_str_trim(sw_buf_view(&text)).n > 0 && ++held == 1)
            sw_buf_str(out, sw_buf_view(&text));
        sw_buf_free(&text);
    }
    sw_workbook_close(w);
    if (held == 1)
        return "XLSX";
    if (held < SIZE_MAX / 2)
        sw_fail(err, SW_EINVALID, "%s",
                held == 0 ? _("it is empty")
                          : _("several sheets hold something; save each as a file of its own"));
    return NULL;
}

void sw_table_close(struct sw_table *t)
{
    if (t == NULL)
        return;
    sw_buf_free(&t->text);
    sw_buf_free(&t->data);
    sw_buf_free(&t->unused);
    sw_arena_free(&t->head_arena);
    sw_arena_free(&t->row_arena);
    free(t->seen);
    free(t);
}

const struct sw_table_facts *sw_table_facts(const struct sw_table *t)
{
    return &t->facts;
}

/* ---- data rows ---------------------------------------------------------------------------- */

static bool is_blank_row(const struct sw_csv_row *row)
{
    for (size_t i = 0; i < row->n; i++) {
        if (sw_cell_clean(row->field[i]).n > 0)
            return false;
    }
    return true;
}

static bool is_footer_word(struct sw_table *t, struct sw_str cell)
{
    static const char *const words[] = {
        "合计",   "总计",       "小计",     "制表",     "填表",       "审核",  "复核",  "经办",
        "负责人", "单位负责人", "填报单位", "填报日期", "单位(盖章)", "备注:", "说明:", "注:"};
    struct sw_str plain = sw_layout_normalise(&t->row_arena, cell);

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_starts(plain, sw_str(words[i])))
            return true;
    }
    for (size_t i = 0; i < t->facts.layout->n_footer; i++) {
        if (sw_str_starts(plain, t->facts.layout->footer[i]))
            return true;
    }
    return false;
}

/* Checks whether the current row is a repeated header or a footer instead of data. A footer starts
 * with a word such as 合计 (total) and names no person, household or area. */
static bool is_no_data(struct sw_table *t)
{
    size_t subject = t->cell[t->facts.layout->subject_column];
    struct sw_str about = subject < t->row.n ? sw_cell_clean(t->row.field[subject]) : SW_STR("");
    struct sw_str title = subject < t->head.n ? sw_cell_clean(t->head.field[subject]) : SW_STR("");
    size_t first = 0;

    if (about.n > 0 && sw_str_eq(about, title))
        return true;
    while (first < t->row.n && sw_cell_clean(t->row.field[first]).n == 0)
        first++;
    return (about.n == 0 || first == subject) && first < t->row.n &&
           is_footer_word(t, t->row.field[first]);
}

/* Returns an error message if the current row is malformed, has undecodable bytes, or has the wrong
 * number of cells; otherwise NULL. One separator too many or too few would shift all later
 * cells. */
static const char *shape_fault(const struct sw_table *t)
{
    if (t->row.fault != NULL)
        return _(t->row.fault);
    if (t->row.n < t->width)
        return _("fewer cells than the header has titles");
    for (size_t i = t->width; i < t->row.n; i++) {
        if (sw_cell_clean(t->row.field[i]).n > 0)
            return _("more cells than the header has titles");
    }
    for (size_t i = 0; i < t->row.n; i++) {
        if (sw_str_has(t->row.field[i], SW_REPLACEMENT_CHAR))
            return _("bytes that do not fit the file's encoding");
    }
    return NULL;
}

void sw_table_set_as_of(struct sw_table *t, sw_time as_of)
{
    t->has_as_of = true;
    t->as_of = as_of;
}

enum sw_row sw_table_next(struct sw_table *t, uint32_t *line, struct sw_buf *text)
{
    for (;;) {
        const char *fault;

        sw_arena_reset(&t->row_arena);
        if (!sw_csv_next(&t->rest, &t->row_arena, &t->row))
            return SW_ROW_END;
        if (t->row.fault == NULL && is_blank_row(&t->row))
            continue;
        if (t->row.fault == NULL && is_no_data(t)) {
            t->facts.skipped++;
            continue;
        }
        t->facts.rows++;
        *line = t->row.line;
        fault = shape_fault(t);
        if (fault == NULL)
            return table_event(t, text) ? SW_ROW_EVENT : SW_ROW_REFUSED;
        sw_buf_clear(text);
        sw_buf_cstr(text, fault);
        return SW_ROW_REFUSED;
    }
}

/* ---- the refused rows --------------------------------------------------------------------- */

static int by_line(const void *a, const void *b)
{
    uint32_t x = ((const struct sw_refused_row *)a)->line;
    uint32_t y = ((const struct sw_refused_row *)b)->line;

    return (x > y) - (x < y);
}

void table_sort_refused(struct sw_refused_row *rows, size_t n)
{
    if (n > 1)
        qsort(rows, n, sizeof(*rows), by_line);
}

/* Appends a CSV cell. A long number gets a leading tab, which stops a spreadsheet from turning it
 * into 1.1E+17. */
static void put_cell(struct sw_buf *out, struct sw_str cell, bool first)
{
    struct sw_str clean = sw_cell_clean(cell);
    struct sw_buf guarded = {0};
    size_t digits = 0;

    while (digits < clean.n && clean.p[digits] >= '0' && clean.p[digits] <= '9')
        digits++;
    if (digits < 12 || digits + 1 < clean.n) {
        sw_csv_put(out, cell, first);
        return;
    }
    sw_buf_char(&guarded, '\t');
    sw_buf_str(&guarded, clean);
    sw_csv_put(out, sw_buf_view(&guarded), first);
    sw_buf_free(&guarded);
}

static bool is_own_column(const struct sw_table *t, struct sw_arena *arena, size_t i)
{
    return i < t->head.n && table_is_own_title(sw_layout_normalise(arena, t->head.field[i]));
}

/* Appends a row to the CSV table of refused rows, padded to the width of the header. If the source
 * is itself such a table, its old columns for the line number and the reason are omitted. */
static void put_row(const struct sw_table *t, struct sw_arena *arena, const struct sw_csv_row *row,
                    struct sw_buf *out)
{
    bool first = true;

    for (size_t i = 0; i < t->width || i < row->n; i++) {
        if (is_own_column(t, arena, i))
            continue;
        put_cell(out, i < row->n ? row->field[i] : SW_STR(""), first);
        first = false;
    }
}

/* Appends a row that could not be split into cells, with its whole line in the first cell. */
static void put_raw(const struct sw_table *t, const struct sw_csv_row *row, struct sw_buf *out)
{
    const char *end = t->text.p + t->text.n;
    size_t n = 0;

    while (row->at[0] + n < end && row->at[0][n] != '\n' && row->at[0][n] != '\r')
        n++;
    sw_csv_put(out, (struct sw_str){row->at[0], n}, true);
    for (size_t i = 1; i < t->width; i++)
        sw_buf_char(out, ',');
}

static void put_header(const struct sw_table *t, struct sw_arena *arena, struct sw_buf *out)
{
    sw_buf_cstr(out, "\xef\xbb\xbf"); /* Excel needs a byte order mark to read UTF-8 */
    if (t->unit != NULL && t->facts.is_other_unit)
        sw_buf_printf(out, "单位：%s\r\n", t->unit);
    if (t->upper.n > 0) {
        put_row(t, arena, &t->upper, out);
        sw_buf_cstr(out, ",,\r\n");
    }
    put_row(t, arena, &t->head, out);
    sw_buf_cstr(out, "," TABLE_LINE_TITLE "," TABLE_REASON_TITLE "\r\n");
    if (t->units.n > 0) {
        put_row(t, arena, &t->units, out);
        sw_buf_cstr(out, ",,\r\n");
    }
}

void sw_table_rejected(const struct sw_table *t, struct sw_refused_row *rows, size_t n,
                       struct sw_buf *out)
{
    struct sw_csv csv = {
        .rest = sw_buf_view(&t->text), .separator = t->facts.separator, .guarded = true};
    struct sw_csv_row *row = sw_malloc(sizeof(*row));
    struct sw_arena arena = {0};
    size_t i = 0;

    table_sort_refused(rows, n);
    put_header(t, &arena, out);
    while (i < n && sw_csv_next(&csv, &arena, row)) {
        if (row->line == rows[i].line) {
            if (row->fault != NULL)
                put_raw(t, row, out);
            else
                put_row(t, &arena, row, out);
            sw_buf_printf(out, ",%u", row->line);
            sw_csv_put(out, rows[i].why, false);
            sw_buf_cstr(out, "\r\n");
            i++;
        }
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    free(row);
}
