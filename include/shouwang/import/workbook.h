/* workbook.h - an Excel workbook (.xlsx, Office Open XML) as tables in CSV.
 * Layer: intake. Pure. Our own reader of the few parts that hold what is seen in a cell: no library
 * in Debian 12 reads them for C. */
#ifndef SHOUWANG_INTAKE_WORKBOOK_H
#define SHOUWANG_INTAKE_WORKBOOK_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

struct sw_workbook;

/* Whether the bytes are one, whatever the file's name. */
bool sw_workbook_is(struct sw_str bytes);
/* `bytes` must outlive it. SW_EBAD: it is damaged. */
enum sw_code sw_workbook_open(struct sw_workbook **out, struct sw_str bytes,
                              struct sw_err *err) SW_MUST_USE;
void sw_workbook_close(struct sw_workbook *w);
/* Sheets that people see; hidden ones are none. */
size_t sw_workbook_sheets(const struct sw_workbook *w);
struct sw_str sw_workbook_sheet_name(const struct sw_workbook *w, size_t i);
/* Appends the sheet as CSV in UTF-8, a line for each row, so that line 7 is row 7. Dates are
 * written 2024-03-01, numbers as they are meant: with the unit or % that the cell's format shows.
 */
enum sw_code sw_workbook_csv(struct sw_workbook *w, size_t i, struct sw_buf *out,
                             struct sw_err *err) SW_MUST_USE;

#endif
