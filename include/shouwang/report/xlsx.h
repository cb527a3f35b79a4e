/* xlsx.h - writes a table as a workbook in Office Open XML (.xlsx).
 * Layer: report. xlsx.c is the only file that uses libxlsxwriter. */
#ifndef SHOUWANG_REPORT_XLSX_H
#define SHOUWANG_REPORT_XLSX_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

/* If the first row of the CSV is a single field in these brackets, then each such row starts a
 * sheet with that name. Those sheets are set up to print on the width of an A4 page. */
#define SW_SHEET_OPEN  "【"
#define SW_SHEET_CLOSE "】"

/* Converts CSV in UTF-8, as sw_csv_put_text() writes it, to a workbook, and appends
 * that to `out`. A sheet's first row is a frozen heading, and columns are as wide as their
 * contents. Decimal numbers with at most ten digits before the point become numbers. All other
 * cells are texts, so the workbook holds no formula and no number that a spreadsheet would round.
 *
 * Takes about 2 microseconds per cell. Temporary files have no name and are in /dev/shm, if it is
 * writable. Returns SW_EINVALID if the table has more rows than a sheet, or SW_EIO. */
enum sw_code sw_xlsx_from_csv(struct sw_str csv, struct sw_buf *out,
                              struct sw_err *err) SW_MUST_USE;

#define SW_XLSX_MEDIA_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

#endif
