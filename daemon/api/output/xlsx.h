/* xlsx.h - writes a table as a workbook in Office Open XML (.xlsx).
 * xlsx.c is the only file that uses libxlsxwriter. */
#ifndef OUTPUT_XLSX_H
#define OUTPUT_XLSX_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

/* If the first row of the CSV is a single field in these brackets, then each such row starts a
 * sheet with that name. Those sheets are set up to print on the width of an A4 page. */
#define SW_SHEET_OPEN  "【"
#define SW_SHEET_CLOSE "】"

/* What the cells of a column are. A cell that does not fit its kind is a text. */
enum sw_xlsx_cell {
    SW_XLSX_TEXT,
    SW_XLSX_NUMBER, /* "9500.5" or "25.0%" */
    SW_XLSX_DATE    /* "2026-11-21" or "2026-11-21 10:00:00" */
};

/* Converts CSV in UTF-8, as sw_csv_put_text() writes it, to a workbook, and appends
 * that to `out`. A sheet's first row is a frozen heading, and columns are as wide as their
 * contents. `kinds` has an entry for each column. If it is NULL, decimal numbers with at most ten
 * digits before the point become numbers, and all other cells texts. No cell is a formula.
 *
 * Takes about 2 microseconds per cell. Temporary files have no name and are in /dev/shm, if it is
 * writable. Returns SW_EINVALID if the table has more rows than a sheet or a longer text than a
 * cell, or SW_EIO. */
enum sw_code sw_xlsx_from_csv(struct sw_str csv, const enum sw_xlsx_cell *kinds, struct sw_buf *out,
                              struct sw_err *err) SW_MUST_USE;

#define SW_XLSX_MEDIA_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

#endif
