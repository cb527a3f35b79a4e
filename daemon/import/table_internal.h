/* table_internal.h - what the files of one table share. Private to intake. */
#ifndef INTAKE_TABLE_INTERNAL_H
#define INTAKE_TABLE_INTERNAL_H

#include <shouwang/base/cell.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/json.h>
#include <shouwang/import/table.h>

/* ---- cells (table_cell.c): what people and spreadsheets write ------------------------------ */

bool table_is_blank(const struct sw_layout *l, struct sw_arena *arena, struct sw_str cell);
/* A person's, household's or area's number as registered; false: *why. */
bool table_code(struct sw_arena *arena, enum sw_field_type type, struct sw_str cell,
                struct sw_str *out, struct sw_err *why);
/* The JSON value of a cell for the column's field, as in an event's data; false: *why. */
bool table_value(struct sw_arena *arena, const struct sw_layout *l,
                 const struct sw_layout_column *c, struct sw_str cell, struct sw_json *out,
                 struct sw_err *why);

/* ---- a table -------------------------------------------------------------------------------- */

/* Keys seen: for rows with the same key and other values. Open addressing, a power of two. */
struct table_seen {
    uint64_t key, content;
    uint32_t line;
};

struct sw_table {
    struct sw_table_facts facts;
    struct sw_buf text; /* UTF-8 */
    struct sw_csv rest; /* behind the header */
    struct sw_arena head_arena, row_arena;
    struct sw_csv_row upper, head; /* header lines; upper.n == 0: there is one */
    struct sw_csv_row units;       /* the line of units below them; n == 0: there is none */
    struct sw_csv_row row;
    size_t width;                     /* cells up to the last title */
    size_t cell[SW_LAYOUT_COLUMNS];   /* where each column of the layout is, SIZE_MAX: nowhere */
    int64_t shift[SW_LAYOUT_COLUMNS]; /* from this table's unit to the schema's, as the layout's */
    const char *unit;                 /* told above the titles: 万元; NULL: nothing is */
    struct sw_buf data, unused;
    bool has_as_of;
    sw_time as_of; /* sw_table_state() */
    struct table_seen *seen;
    size_t n_seen, seen_size;
};

/* table_event.c: the row in t->row as an event in `out`, or the reasons why not; false then. */
bool table_event(struct sw_table *t, struct sw_buf *out);
/* table_header.c: find it with any separator and fill in what follows from it. */
enum sw_code table_find_header(struct sw_table *t, struct sw_err *err);
bool table_is_own_title(struct sw_str plain);
/* table_unit.c: what amounts count in this table, behind table_find_header(). SW_EINVALID when it
 * says two things. */
enum sw_code table_find_units(struct sw_table *t, struct sw_err *err);
/* table_cut.c: SW_EINVALID when a spreadsheet has cut all long numbers of a column. */
enum sw_code table_check_codes(struct sw_table *t, struct sw_err *err);
/* 个人负担 of 个人负担(万元); any other title as it is. */
struct sw_str table_without_unit(struct sw_str title);

/* Columns that sw_table_rejected() adds. */
#define TABLE_LINE_TITLE   "原行号"
#define TABLE_REASON_TITLE "拒收原因"

#endif
