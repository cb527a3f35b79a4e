/* workbook.h - converts the sheets of an Excel workbook (.xlsx, Office Open XML) to CSV.
 *
 * Layer: import. Pure. Debian 12 has no C library that reads workbooks, so this module parses the
 * few XML files that determine the visible content of a cell. */
#ifndef SHOUWANG_IMPORT_WORKBOOK_H
#define SHOUWANG_IMPORT_WORKBOOK_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

struct sw_workbook;

/* Checks by content whether the bytes look like an XLSX workbook. */
bool sw_workbook_is(struct sw_str bytes);
/* Opens a workbook. `bytes` must outlive it. On failure sets *out to NULL and returns SW_EBAD
 * (damaged), SW_EINVALID (password-protected) or SW_EFULL (a file in it unpacks to more than
 * 256 MiB). */
enum sw_code sw_workbook_open(struct sw_workbook **out, struct sw_str bytes,
                              struct sw_err *err) SW_MUST_USE;
/* Frees a workbook. Accepts NULL. */
void sw_workbook_close(struct sw_workbook *w);
/* Returns the number of visible sheets. Hidden sheets are ignored. */
size_t sw_workbook_sheets(const struct sw_workbook *w);
/* Returns the name of visible sheet number `i`, from 0. It is valid until the workbook is
 * closed. */
struct sw_str sw_workbook_sheet_name(const struct sw_workbook *w, size_t i);
/* Appends visible sheet number `i` to `out` as CSV in UTF-8, with one line per row, so that line 7
 * is row 7. Dates are written as 2024-03-01, and numbers with the unit or % sign that the cell's
 * format shows.
 * Fails like sw_workbook_open(), or with SW_ENOTFOUND if the archive lacks the sheet. */
enum sw_code sw_workbook_csv(struct sw_workbook *w, size_t i, struct sw_buf *out,
                             struct sw_err *err) SW_MUST_USE;

#endif
