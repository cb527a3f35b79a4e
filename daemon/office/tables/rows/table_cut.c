/* table_cut.c - detects long numbers that a spreadsheet has rounded to 15 digits. A single number
 * may really end in zeros. If all numbers of a column do, the column was rounded, and rows that had
 * distinct numbers now share one. */
#include "base/text/i18n.h"
#include "base/text/scan.h"
#include "office/tables/table_internal.h"

enum {
    EXCEL_DIGITS = 15,
    ROWS_SEARCHED = 500,
    /* Spreadsheets replace the digits after the 15th of a long number with zeros. A column counts
     * as damaged in this way only if its numbers have at least this many such zeros in total. Six
     * occur by chance once in a million tables. */
    SURE = 6
};

struct column {
    /* True if a long number in the column has a non-zero digit after the 15th, or is followed by
     * other text. Either shows that the spreadsheet did not round the column. */
    bool is_whole;
    size_t rows, zeros;
};

static void count_cell(struct column *c, struct sw_str cell)
{
    const size_t digits = sw_digits_at(cell, 0);
    size_t zeros = 0;

    if (digits <= EXCEL_DIGITS)
        return;
    while (zeros < digits && cell.p[digits - 1 - zeros] == '0')
        zeros++;
    c->is_whole |= digits < cell.n || zeros < digits - EXCEL_DIGITS;
    c->zeros += digits - EXCEL_DIGITS;
    c->rows++;
}

/* Checks whether a column identifies rows or subjects, so that the whole table must be rejected if
 * a spreadsheet has rounded its numbers. The subject column is exempt if the layout has a name
 * column, because each row can then fall back on the name. */
static bool is_code(const struct sw_layout *l, size_t column)
{
    bool found = column == l->reverses_column || column == l->member_column;

    if (column == l->subject_column)
        return l->who_column[SW_WHO_NAME] == SIZE_MAX;
    for (size_t i = 0; i < l->n_keys; i++)
        found |= column == l->key_column[i];
    return found;
}

/* Checks whether a sheet's column identifies rows or subjects. In a register table with field names
 * as titles, any column may. */
static bool is_code_cell(const struct table_sheet *t, size_t cell)
{
    bool found = t->layout == NULL;

    for (size_t i = 0; !found && i < t->layout->n_columns; i++)
        found = t->cell[i] == cell && is_code(t->layout, i);
    return found;
}

enum sw_code table_check_codes(struct table_sheet *t, struct sw_err *err)
{
    struct column *column = SW_ARENA_ARRAY(&t->head_arena, struct column, t->width + 1);
    enum sw_code rc = table_rewind(t, err);

    for (size_t n = 0; rc == SW_OK && n < ROWS_SEARCHED && table_next_row(t); n++) {
        for (size_t i = 0; i < t->row.n && i < t->width; i++)
            count_cell(&column[i], sw_cell_clean(t->row.field[i]));
    }
    for (size_t i = 0; rc == SW_OK && i < t->width; i++) {
        if (column[i].zeros >= SURE && column[i].rows > 1 && !column[i].is_whole &&
            is_code_cell(t, i))
            rc = sw_fail(
                err, SW_EINVALID,
                _("column %.*s: all long numbers end in 0 from the 16th digit on: Excel has cut "
                  "them; set the column to text (文本) in the original and export it again"),
                SW_STR_ARG(t->title[i]));
    }
    return rc == SW_OK ? sw_grid_status(t->file->grid, err) : rc;
}
