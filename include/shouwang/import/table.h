/* table.h - converts a department's table, row by row, into CloudEvents. Reads XLSX, and CSV or TSV
 * in UTF-8, GB18030 or UTF-16.
 *
 * Layer: import. Pure: the caller reads the file and sends the events. */
#ifndef SHOUWANG_IMPORT_TABLE_H
#define SHOUWANG_IMPORT_TABLE_H

#include <shouwang/base/csv.h>
#include <shouwang/base/err.h>
#include <shouwang/base/json.h>
#include <shouwang/import/layout.h>

struct sw_table;

/* Returns NULL if the bytes may be a text file or an XLSX workbook. Otherwise returns a static
 * message that names the file type and gives advice; translate it with _(). */
const char *sw_table_unsupported_type(struct sw_str bytes);

/* Appends the text of a table to `out` in UTF-8, without using a layout. A workbook must have
 * exactly one sheet with content, which is converted to CSV. Returns the name of the original
 * encoding or "XLSX", or NULL with *err. */
const char *sw_table_text(struct sw_str bytes, struct sw_buf *out, struct sw_err *err) SW_MUST_USE;

/* Checks for a column in which a spreadsheet has rounded all long numbers to 15 digits. `rest` is
 * positioned after the header `head`, and is not advanced. Returns SW_EINVALID with the column's
 * title in *err if there is one. */
enum sw_code sw_table_check_rounding(const struct sw_csv *rest, const struct sw_csv_row *head,
                                     struct sw_err *err) SW_MUST_USE;

/* Opens a table: detects its encoding, separator, header and units. `layout` must outlive the
 * table, but `bytes` may be freed after the call.
 *
 * On failure sets *out to NULL and puts advice in *err. Returns SW_EINVALID if the bytes are not a
 * table (Word, ZIP, PDF …), lack the layout's columns, have conflicting units or have rounded key
 * numbers. Other codes come from sw_workbook_open() or mean that the text could not be decoded. */
enum sw_code sw_table_open(struct sw_table **out, const struct sw_layout *layout,
                           struct sw_str bytes, struct sw_err *err) SW_MUST_USE;
/* Opens a table with the one layout whose header it has. The candidates are the layouts whose name
 * or feed is `feed` or, if that is NULL, those whose `files:` match the file name `name`. Returns
 * SW_EINVALID with advice in *err, and sets *out to NULL, if no layout or more than one fits. */
enum sw_code sw_table_choose(struct sw_table **out, const struct sw_layouts *layouts,
                             const char *name, const char *feed, struct sw_str bytes,
                             struct sw_err *err) SW_MUST_USE;
/* Frees a table. Accepts NULL. */
void sw_table_close(struct sw_table *t);
/* Sets the time at which the table was drawn up, overriding the table's own column. Affects only
 * event types whose newer rows supersede older ones (`replaces:` in the schema). Call it before the
 * first row. */
void sw_table_set_as_of(struct sw_table *t, sw_time as_of);

enum sw_row { SW_ROW_END, SW_ROW_EVENT, SW_ROW_REFUSED };

/* Reads the next data row and stores its line number in *line. Replaces `text` with the row's event
 * (SW_ROW_EVENT) or with all reasons for refusing the row (SW_ROW_REFUSED). Returns SW_ROW_END
 * after the last row. Blank rows, footers and repeated headers are skipped. */
enum sw_row sw_table_next(struct sw_table *t, uint32_t *line, struct sw_buf *text);

/* The detected properties of a table, and counters that sw_table_next() updates. */
struct sw_table_facts {
    const struct sw_layout *layout;
    const char *encoding;
    struct sw_str sheet; /* name of the workbook's sheet; empty for a text file */
    char separator;
    uint32_t header_line; /* line number of the last line of the header */
    uint64_t rows;        /* data rows read so far */
    uint64_t skipped;     /* footers and repeated headers skipped so far */
    bool is_other_unit;   /* the table declares a different unit of money than the layout */
    /* True if the imported table is a file of previously refused rows, as written by
     * sw_table_rejected() for a clerk to correct. */
    bool is_rest;
    /* These four members apply to event types whose newer rows supersede older ones (`replaces:` in
     * the schema). `repeats` counts duplicate rows. `stated` and `time` are the first row's
     * `recordedtime` and `time`. `one_list` is true if all rows so far have the same `recordedtime`
     * and are about the same period. */
    uint64_t repeats;
    sw_time stated, time;
    bool one_list;
    /* titles of the columns that the layout neither reads nor lists under `ignore:` */
    struct sw_str unused;
};
/* Returns the table's properties and counters, which are valid until the table is closed. */
const struct sw_table_facts *sw_table_facts(const struct sw_table *t);

/* A row that was refused by sw_table_next() or by the daemon. */
struct sw_refused_row {
    uint32_t line;
    struct sw_str why;
};

/* Appends the refused rows to `out` as a CSV table that a clerk can correct and import again. Two
 * extra columns hold the original line number and the reason. Sorts `rows` by line. */
void sw_table_rejected(const struct sw_table *t, struct sw_refused_row *rows, size_t n,
                       struct sw_buf *out);

#endif
