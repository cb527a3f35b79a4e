/* text_table.h - tables for terminals and spreadsheets.
 * Columns are aligned by display width, in which a Chinese character counts as two. */
#ifndef OUTPUT_TEXT_TABLE_H
#define OUTPUT_TEXT_TABLE_H

#include <shouwang/base/buf.h>
#include <stdio.h>

struct sw_text_table;

enum sw_align { SW_ALIGN_LEFT, SW_ALIGN_RIGHT };

struct sw_heading {
    const char *title; /* the column's title, marked for translation with N_() */
    enum sw_align align;
};

/* Gives the display width that a cell will have once its pseudonyms are replaced. If `width` is
 * NULL, a cell is measured as it is. */
struct sw_text_measure {
    size_t (*width)(void *ctx, struct sw_str text);
    void *ctx;
};

/* Makes all tables that are printed from now on use `next`. Returns the previous measure, which the
 * caller restores afterwards. Not thread-safe. */
struct sw_text_measure sw_text_measure_use(struct sw_text_measure next);
/* Creates an empty table with n columns, at most 64. If `columns` is NULL, it has no headings.
 * Printing it frees it. */
struct sw_text_table *sw_text_table_new(const struct sw_heading *columns, size_t n);
/* Appends the translated title of a column as the next cell. */
void sw_text_table_add_heading(struct sw_text_table *t, struct sw_heading column);
/* Appends a copy of the next cell, row by row. Only a row's last cell may have several lines. */
void sw_text_table_add(struct sw_text_table *t, struct sw_str text);
/* Widens the columns for the cells that were added, prints them unless `to` is NULL, and removes
 * them. A table too long to hold is added twice, row by row: first to measure it, then to print. */
void sw_text_table_flush(struct sw_text_table *t, FILE *to);
/* Prints the table with aligned columns and frees it. If `to` is NULL, it only frees it. */
void sw_text_table_print(struct sw_text_table *t, FILE *to);
/* Prints the table as CSV (RFC 4180) with a byte order mark, and frees it. Formulas and codes are
 * protected as by sw_csv_put_text(). */
void sw_text_table_print_csv(struct sw_text_table *t, FILE *to);

#endif
