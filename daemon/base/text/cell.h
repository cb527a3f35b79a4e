/* cell.h - cleans and parses table cells written by people, spreadsheets and export programs.
 * Events are read with the same functions.
 * Layer: base. Pure. Ambiguous input is rejected rather than guessed at. */
#ifndef BASE_CELL_H
#define BASE_CELL_H

#include <shouwang/base/date.h>
#include <shouwang/base/zone.h>

/* Returns the cell without leading and trailing white space, including Unicode spaces and invisible
 * characters (U+00A0, U+200B, U+3000 and others). The result points into `cell`. */
struct sw_str sw_cell_trim(struct sw_str cell);
/* Trims the cell and removes the two notations that make a spreadsheet treat digits as text: a
 * leading apostrophe and ="…". The result points into `cell`. */
struct sw_str sw_cell_clean(struct sw_str cell);
/* Checks whether a spreadsheet has damaged a long number or code by converting it to scientific
 * notation, such as 1.1E+17. */
bool sw_cell_is_scientific(struct sw_str cell);

/* Parses a date with an optional time. Stores the local day in `zone` and the microseconds since
 * midnight (0 if there is no time). Returns false if the cell is not a valid date.
 *
 * Accepted dates: 2024-03-01, 2024/3/1, 2024.3.1, 20240301, 2024年3月1日, 二〇二四年三月一日,
 * 01-MAR-2024, spreadsheet serial numbers (45352.5), and seconds or milliseconds since 1970.
 * Accepted times: 8:30, 083015, 上午8时30分, 8:30 PM, T08:30:15.5+08:00. A UTC offset is converted
 * to `zone`, so 2024-02-29T16:00:00Z is 1 March in China. */
bool sw_cell_date(struct sw_str cell, const struct sw_zone *zone, sw_day *day, sw_time *of_day);
/* Parses a date with an optional time like sw_cell_date(), and stores it as an instant. */
bool sw_cell_instant(struct sw_str cell, const struct sw_zone *zone, sw_time *at);

/* Copies `s` into `buffer`, mapping full-width digits, letters and signs to ASCII. */
struct sw_str sw_cell_narrow(struct sw_str s, char *buffer, size_t size);
#define SW_CELL_NUMBER_SIZE 80
/* Rewrites a cell such as "¥1,234.50", "(500)", "３万元" or "12.5%" as a JSON number in `out`.
 * `shift` is the power of ten by which to scale a cell that has no unit of its own. Returns an
 * empty string if the cell is not a number. */
struct sw_str sw_cell_number(struct sw_str cell, int64_t shift, char out[SW_CELL_NUMBER_SIZE]);
/* Checks whether a cell ends in a percent sign. */
bool sw_cell_is_share(struct sw_str cell);
/* Checks for the dash that Excel's accounting format shows for zero. It has blanks on both sides or
 * follows a currency symbol. A bare dash was typed by a person and may mean "unknown". */
bool sw_cell_is_accounting_zero(struct sw_str cell);

#endif
