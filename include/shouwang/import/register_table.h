/* register_table.h - converts the spreadsheets in which a county lists its register (areas,
 * households, persons and so on), row by row, into CloudEvents.
 *
 * These tables need no layout. The beginning of the file name gives the kind of table, as in
 * areas.csv or households-2026.xlsx, and the first line names the fields.
 *
 * Layer: import. Pure: the caller reads the file and sends the events. */
#ifndef SHOUWANG_IMPORT_REGISTER_TABLE_H
#define SHOUWANG_IMPORT_REGISTER_TABLE_H

#include <shouwang/import/table.h>

struct sw_register_table;

/* The kinds of register spreadsheet (areas.csv, households.csv and so on) are numbered in the order
 * in which they must be imported, because later ones refer to earlier ones. SW_REGISTER_EVENTS is
 * the last kind, events.csv, which holds events of any type. SW_REGISTER_KINDS is the number of
 * kinds. */
enum { SW_REGISTER_EVENTS = 7, SW_REGISTER_KINDS };

/* Returns the kind of table that a file name (without its folder) stands for, or SW_REGISTER_KINDS
 * if it is none of them. */
int sw_register_kind(const char *name);

/* Opens a spreadsheet of register entries or events, such as households.csv, from its `bytes`.
 * `kind` is the result of sw_register_kind(). `time` is the event time for register rows that have
 * none. With `backfill`, a register row's time is also given as the time at which it was recorded.
 * If `schema` is NULL, all cells are sent as text; otherwise it must outlive the table. Returns
 * NULL with *err if the file cannot be decoded, lacks a required column or has long numbers that a
 * spreadsheet has rounded. */
struct sw_register_table *sw_register_table_open(int kind, const struct sw_schema *schema,
                                                 struct sw_str bytes, sw_time time, bool backfill,
                                                 struct sw_err *err);
/* Frees a table. Accepts NULL. */
void sw_register_table_close(struct sw_register_table *t);
/* Appends the table's kind and encoding as a phrase for a report, in the current language. */
void sw_register_table_describe(const struct sw_register_table *t, struct sw_buf *out);
/* Reads the next row and stores its line number in *line. Returns SW_ROW_EVENT with the row's
 * event, SW_ROW_REFUSED with the reason, or SW_ROW_END after the last row, like sw_table_next(). */
enum sw_row sw_register_table_next(struct sw_register_table *t, uint32_t *line,
                                   struct sw_buf *text);
/* Appends the rows of this table that the import refused to `out`, as a CSV table with two extra
 * columns for the line number and the reason. Sorts `rows`. */
void sw_register_table_rejected(const struct sw_register_table *t, struct sw_refused_row *rows,
                                size_t n, struct sw_buf *out);

#endif
