/* table_cut.c - detects long numbers that a spreadsheet has rounded to 15 digits. A single number
 * may really end in zeros. If all numbers of a column do, the column was rounded, and rows that had
 * distinct numbers now share one. */
#include "table_internal.h"
#include <shouwang/base/i18n.h>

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
    size_t digits = 0;
    size_t zeros = 0;

    while (digits < cell.n && cell.p[digits] >= '0' && cell.p[digits] <= '9')
        digits++;
    if (digits <= EXCEL_DIGITS)
        return;
    while (zeros < digits && cell.p[digits - 1 - zeros] == '0')
        zeros++;
    c->is_whole |= digits < cell.n || zeros < digits - EXCEL_DIGITS;
    c->zeros += digits - EXCEL_DIGITS;
    c->rows++;
}

static void find_cut(const struct sw_csv *rest, bool cut[SW_CSV_FIELDS])
{
    struct column column[SW_CSV_FIELDS] = {{.is_whole = false}};
    struct sw_arena arena = {0};
    struct sw_csv csv = *rest;
    struct sw_csv_row row;

    for (size_t n = 0; n < ROWS_SEARCHED && sw_csv_next(&csv, &arena, &row); n++) {
        for (size_t i = 0; i < row.n; i++)
            count_cell(&column[i], sw_cell_clean(row.field[i]));
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    for (size_t i = 0; i < SW_CSV_FIELDS; i++)
        cut[i] = column[i].zeros >= SURE && column[i].rows > 1 && !column[i].is_whole;
}

static enum sw_code fail_cut(struct sw_str title, struct sw_err *err)
{
    return sw_fail(err, SW_EINVALID,
                   _("column %.*s: all long numbers end in 0 from the 16th digit on: Excel has cut "
                     "them; set the column to text (文本) in the original and export it again"),
                   SW_STR_ARG(title));
}

enum sw_code sw_table_check_rounding(const struct sw_csv *rest, const struct sw_csv_row *head,
                                     struct sw_err *err)
{
    bool cut[SW_CSV_FIELDS];

    find_cut(rest, cut);
    for (size_t i = 0; i < head->n; i++) {
        if (cut[i])
            return fail_cut(head->field[i], err);
    }
    return SW_OK;
}

/* Checks whether a column identifies rows or subjects, so that the whole table must be rejected if
 * a spreadsheet has rounded its numbers. The subject column is exempt if the layout has a name
 * column, because each row can then fall back on the name. */
static bool is_code(const struct sw_layout *l, size_t column)
{
    bool found = column == l->takes_back_column;

    if (column == l->subject_column)
        return l->who_column[SW_WHO_NAME] == SIZE_MAX;
    for (size_t i = 0; i < l->n_keys; i++)
        found |= column == l->key_column[i];
    return found;
}

enum sw_code table_check_codes(struct sw_table *t, struct sw_err *err)
{
    const struct sw_layout *l = t->facts.layout;
    bool cut[SW_CSV_FIELDS];

    find_cut(&t->rest, cut);
    for (size_t i = 0; i < l->n_columns; i++) {
        if (is_code(l, i) && t->cell[i] < SW_CSV_FIELDS && cut[t->cell[i]])
            return fail_cut(l->column[i].label, err);
    }
    return SW_OK;
}
