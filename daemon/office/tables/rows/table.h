/* table.h - converts a spreadsheet file, row by row, into CloudEvents or refusals.
 *
 * Each table of a visible sheet is recognised by its column titles, either through a layout
 * (layout.h) or as a register table whose titles are field names, such as households.csv.
 *
 *     sw_table_choose(&t, &request, bytes, err);
 *     while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END)
 *         send or refuse;
 *     rc = sw_table_status(t, err);
 *     sw_table_close(t);
 *
 * Pure: the caller reads the file and sends the events. Messages are translated. */
#ifndef ROWS_TABLE_H
#define ROWS_TABLE_H

#include "office/tables/layout/layout.h"
#include <shouwang/base/err.h>
#include <shouwang/base/json.h>

/* A `line` identifies a row of a file: the row's number in the low 24 bits, and above them the
 * index of its table: see sw_table_sheets(). */
#define SW_LINE_BITS        24
#define SW_LINE_ROW(line)   ((line) & ((UINT32_C(1) << SW_LINE_BITS) - 1))
#define SW_LINE_SHEET(line) ((line) >> SW_LINE_BITS)

/* The kinds of register table with field names as titles (areas.csv, households.csv and so on) are
 * numbered in the order in which they must be imported, because later ones refer to earlier ones.
 * SW_REGISTER_EVENTS is the last kind, events.csv, which holds events of any type. */
enum { SW_REGISTER_EVENTS = 7, SW_REGISTER_KINDS };

/* Returns the kind of register table that a file name (without its folder) stands for, or
 * SW_REGISTER_KINDS if it is none of them. */
int sw_register_kind(const char *name);

/* Says how a file is to be read. Everything it points to must outlive the table. */
struct sw_table_request {
    /* If it is NULL, only register tables are read, and all their cells are sent as text. */
    const struct sw_schema *schema;
    const struct sw_layouts *layouts; /* may be NULL */
    /* The file's name without its folder, or NULL. It can say which layout is meant. */
    const char *name;
    const char *feed; /* if not NULL, only the layouts of this name or feed are tried */
    const char *unit; /* of the amounts for which neither table nor layout has one, or NULL */
    bool asks;        /* no layout is taken, because a person wants to choose it */
    /* The first of the sender's earlier choices, from sw_table_put_choices(), oldest first; or
     * NULL. */
    const struct sw_json *choices;
    struct sw_str sender;    /* the account that has sent the file; see sw_layout.owner */
    enum sw_charset charset; /* what the sender has declared; it overrides the layout's */
    /* When the table was drawn up, or 0. It overrides the layout's `stated:` column. */
    sw_time as_of;
    sw_time now;   /* the time of rows that have none, unless `as_of` is set */
    bool backfill; /* a register row's time is also given as the time at which it was recorded */
    /* In a table of events, one that another reverses comes after all others. It is then stored as
     * reversed, and never raises an alert. */
    bool puts_reversed_last;
    /* The file is a read of a subscription, which needs SW_ROW_REFUNDED and SW_ROW_UNREAD. */
    bool is_subscribed;
    bool is_message; /* the rows are those of a JSON message, which no spreadsheet has damaged */
};

struct sw_table;

/* Opens a file and recognises its sheets. `bytes` must outlive the table.
 *
 * On failure sets *out to NULL and puts advice in *err. Returns SW_ENOTFOUND if no layout fits, and
 * then names the nearest ones or the missing columns. Returns SW_EINVALID if a sheet has
 * conflicting units or rounded key numbers. Other codes are those of grid.h. */
enum sw_code sw_table_choose(struct sw_table **out, const struct sw_table_request *request,
                             struct sw_str bytes, struct sw_err *err) SW_MUST_USE;
/* Frees a table. Accepts NULL. */
void sw_table_close(struct sw_table *t);

enum sw_row { SW_ROW_END, SW_ROW_EVENT, SW_ROW_REFUSED };

/* Replaces `text` with the next event (SW_ROW_EVENT) or with all reasons for refusing a row
 * (SW_ROW_REFUSED), and stores the row's line in *line. The results of one row are consecutive, and
 * a refusal is the last of them. An event that belongs to no row has the line 0. Returns SW_ROW_END
 * after the last row, or if the file turns out to be damaged. */
enum sw_row sw_table_next(struct sw_table *t, uint32_t *line, struct sw_buf *text);
/* Returns SW_OK, or the error that made sw_table_next() stop before the end of the file. */
enum sw_code sw_table_status(const struct sw_table *t, struct sw_err *err) SW_MUST_USE;

/* The properties of all sheets that have the same layout. sw_table_next() updates the counters. */
struct sw_table_facts {
    const struct sw_table_facts *next; /* the sheets with the next layout, or NULL */
    const struct sw_layout *layout;    /* NULL for a register table with field names as titles */
    int kind;                          /* the kind of that register table, if `layout` is NULL */
    bool is_register;                  /* the rows change the register */
    const char *encoding;              /* as `format` in grid.h */
    struct sw_str sheet;               /* name of the first of the sheets; empty for a text file */
    uint32_t header_line;              /* number of the last row of that sheet's header */
    uint64_t rows;                     /* data rows read so far */
    uint64_t skipped; /* other rows so far: footers, repeated headers, rows that the layout skips */
    uint64_t hidden;  /* data rows that are hidden in the sheet; they are imported too */
    uint64_t ignored; /* unreadable cells that did not keep their rows from counting */
    bool is_other_unit; /* a sheet declares a different unit of money than the layout */
    /* The table consists of rows that were refused before, as `event refused-rows` writes. */
    bool is_rest;
    /* These five members apply to event types whose newer rows supersede older ones (`replaces:` in
     * the schema). `repeats` counts duplicate rows, and `endings` those that end an entry. `stated`
     * and `time` are the first row's `recordedtime` and `time`. `one_list` is true if all rows so
     * far have the same `recordedtime` and are about the same period. */
    uint64_t repeats, endings;
    sw_time stated, time;
    bool one_list;
    /* titles of the first sheet's columns that the layout neither reads nor lists under `ignore:`
     */
    struct sw_str unused;
};
/* Returns the facts of the file's first layout, which are valid until the table is closed. */
const struct sw_table_facts *sw_table_facts(const struct sw_table *t);
/* Returns the number of tables: those that are read, and then those with records that are not. */
size_t sw_table_sheets(const struct sw_table *t);
/* Returns the name of the sheet of one of those tables, by its SW_LINE_SHEET(). */
struct sw_str sw_table_sheet_name(const struct sw_table *t, size_t index);
/* Appends one line for each column of the first sheet that the layout reads. The line has the
 * column's title as the layout spells it. Inessential columns are always listed, so that a
 * subscription does not wait for one that has gone. */
void sw_table_columns(const struct sw_table *t, struct sw_buf *out);

/* Writes into the open array how to know a later file of the lists that a person has chosen. */
void sw_table_put_choices(const struct sw_table *t, struct sw_jw *w);
/* Writes into the open object the title of each field's column in the first sheet. */
void sw_table_put_titles(const struct sw_table *t, struct sw_jw *w);

/* Appends lines for a report: how each sheet was recognised or why it was not read, the columns
 * that are not read, and the hidden, struck and skipped rows so far. */
void sw_table_describe(const struct sw_table *t, struct sw_buf *out);

/* A row that was refused by sw_table_next() or by the daemon. */
struct sw_refused_row {
    uint32_t line;
    struct sw_str why;
    /* the daemon's code for the refusal, from sw_refusal_name(); empty if sw_table_next() refused
     */
    struct sw_str code;
};

/* The code of a row that is listed although it counts, and of a table that is not read. */
#define SW_ROW_DOUBT "doubt"

/* Returns the tables that are not read and the doubtful rows so far, and their number in *n. */
const struct sw_refused_row *sw_table_doubts(const struct sw_table *t, size_t *n);
/* Appends a line for each unread table and each reason for doubt. They head the report. */
void sw_table_describe_doubts(const struct sw_table *t, struct sw_buf *out);
/* Appends a line for each table of a file with several: the notice that closes the entry which it
 * got if an earlier import of this file could not read it. */
void sw_table_close_gaps(const struct sw_table *t, struct sw_buf *out);

/* Reads the refused rows again and appends one line for each to `out`: its record, as described in
 * refused.h. Rewrites each `why` with the table's own titles in place of field names; the new text
 * lives as long as the table. Sorts `rows` by line. sw_table_next() must not be called afterwards.
 */
void sw_table_records(struct sw_table *t, struct sw_refused_row *rows, size_t n,
                      struct sw_buf *out);

#endif
