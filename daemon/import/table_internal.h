/* table_internal.h - the declarations shared by the table*.c files. Private to import/. */
#ifndef IMPORT_TABLE_INTERNAL_H
#define IMPORT_TABLE_INTERNAL_H

#include <shouwang/base/cell.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/json.h>
#include <shouwang/import/table.h>

/* ---- cells (table_cell.c) ----------------------------------------------------------------- */

/* Checks whether a cell is empty or holds a word for "no value", such as "-", "无" or one of the
 * layout's `blank:` words. */
bool table_is_blank(const struct sw_layout *l, struct sw_arena *arena, struct sw_str cell);
/* Normalises the number of a person, household or area to the form used in the register. Returns
 * false with *why if the cell holds a spreadsheet error, a rounded number or more than 200
 * bytes. */
bool table_code(struct sw_arena *arena, enum sw_field_type type, struct sw_str cell,
                struct sw_str *out, struct sw_err *why);
/* Converts a cell to the JSON value of the column's field. A blank cell of an optional field yields
 * SW_JNULL. Returns false with the reason in *why. */
bool table_value(struct sw_arena *arena, const struct sw_layout *l,
                 const struct sw_layout_column *c, struct sw_str cell, struct sw_json *out,
                 struct sw_err *why);

/* ---- tables ------------------------------------------------------------------------------- */

/* An entry of the hash table that detects rows with the same key but different content. The table
 * uses open addressing and its size is a power of two. `line` is 0 in a free slot. */
struct table_seen {
    uint64_t key, content;
    uint32_t line;
};

struct sw_table {
    struct sw_table_facts facts;
    struct sw_buf text; /* the whole table, converted to UTF-8 */
    struct sw_csv rest; /* CSV reader positioned at the next row */
    struct sw_arena head_arena, row_arena;
    /* the table's header line (`head`), and the line above it if the header has two lines;
     * otherwise upper.n is 0 */
    struct sw_csv_row upper, head;
    /* a line of units below the header; units.n is 0 if there is none */
    struct sw_csv_row units;
    struct sw_csv_row row;
    /* width of the table: the number of header cells up to the last one with a title */
    size_t width;
    /* position in the table of each layout column, or SIZE_MAX if it is missing */
    size_t cell[SW_LAYOUT_COLUMNS];
    /* for each layout column, the power of ten that converts this table's unit to the schema's: 4
     * for 万元 (10 000 yuan) */
    int64_t shift[SW_LAYOUT_COLUMNS];
    /* the unit of money that a note above or below the table declares, such as 万元 (10 000 yuan);
     * NULL if there is none */
    const char *unit;
    struct sw_buf data, unused;
    bool has_as_of;
    /* when the table was drawn up, if the caller gave that time with sw_table_set_as_of() */
    sw_time as_of;
    struct table_seen *seen;
    size_t n_seen, seen_size;
};

/* Replaces `out` with the event for the row in t->row. If the row is refused, puts the reasons
 * there instead and returns false. */
bool table_event(struct sw_table *t, struct sw_buf *out);
/* Finds the separator and the header, and locates the layout's columns. Returns SW_EINVALID if a
 * required column is missing or a title is ambiguous. */
enum sw_code table_find_header(struct sw_table *t, struct sw_err *err);
/* Checks whether a normalised column title is that of the line number or the reason, the two
 * columns that are added to a table of refused rows. */
bool table_is_own_title(struct sw_str plain);
/* Determines the unit of each money column. Must follow table_find_header(). Returns SW_EINVALID if
 * the table declares two different units or a foreign currency. */
enum sw_code table_find_units(struct sw_table *t, struct sw_err *err);
/* Returns SW_EINVALID if a spreadsheet has rounded all long numbers in a column that identifies
 * subjects or rows. */
enum sw_code table_check_codes(struct sw_table *t, struct sw_err *err);
/* Strips the unit from a normalised column title: 个人负担(万元) (own share, in 10 000 yuan)
 * becomes 个人负担 (own share). Titles without a unit are returned unchanged. */
struct sw_str table_without_unit(struct sw_str title);

/* Sorts refused rows by line number. */
void table_sort_refused(struct sw_refused_row *rows, size_t n);

/* Titles of the columns that sw_table_rejected() adds: original line number and reason. */
#define TABLE_LINE_TITLE   "原行号"
#define TABLE_REASON_TITLE "拒收原因"

#endif
