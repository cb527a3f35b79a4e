/* grid.h - reads the bytes of a spreadsheet file as sheets, rows and typed cells.
 *
 * The format is recognised by content, never by the file's name: Office Open XML
 * (.xlsx, ECMA-376), the binary format of Excel 95 to 2003 (.xls), Excel 2003 XML, an HTML table,
 * or delimited text in UTF-8, GB18030 or UTF-16.
 *
 *     sw_grid_open(&grid, bytes, SW_CHARSET_NONE, err);
 *     sw_grid_start(grid, 0, err);
 *     while ((row = sw_grid_next(grid)) != NULL)
 *         use(sw_grid_at(row, 2)->text);
 *     rc = sw_grid_status(grid, err);
 *     sw_grid_close(grid);
 *
 * Files are untrusted. All unpacked bytes, cells and texts of a file are charged to one budget,
 * which grows with the size of the file, so a small file cannot cause much work. Reading a sheet
 * again is not charged twice. Error messages are translated and say what to do. */
#ifndef GRID_GRID_H
#define GRID_GRID_H

#include "base/text/charset.h"
#include <shouwang/base/err.h>
#include <shouwang/base/str.h>

enum sw_grid_kind {
    SW_GRID_EMPTY, /* `text` is empty */
    /* Any text, not trimmed. A truth value is the text TRUE or FALSE. Delimited text and HTML have
     * no types, so their numbers and dates are texts too, unless a spreadsheet annotated them. */
    SW_GRID_TEXT,
    /* `number` is the stored value, whatever the cell's format displays. `text` is that value with
     * at most 15 significant digits, such as -1250.5. From 1e15 on digits have been lost, and
     * `text` has an exponent (see sw_cell_is_scientific()). */
    SW_GRID_NUMBER,
    SW_GRID_DATE, /* `text` is 2024-03-01, 2024-03-01 08:30:00 or 08:30:00 */
    /* `text` is a spreadsheet's error, such as #N/A. It is =? for a formula that was saved without
     * its result, and #REF! for a reference to a text that the workbook lacks. */
    SW_GRID_ERROR
};

/* One cell. A formula yields the result that was saved with it. */
struct sw_grid_cell {
    struct sw_str text; /* UTF-8 without any NUL, even at its end */
    double number;
    /* The unit of money in which `number` is stored, if the cell's format names one: "元", "百元",
     * "千元", "万元" or "亿元". Otherwise NULL. 12500 displayed as 1.25万元 has the unit "元". */
    const char *unit;
    enum sw_grid_kind kind;
    /* If `unit` is NULL: the format displays number / 10^scale. Under a heading in 万元 (10 000
     * yuan), a scale of 4 therefore means that the number is stored in yuan. */
    uint8_t scale;
    bool is_percent; /* the format displays 0.125 as 12.5% */
    /* The cell continues a merged range that starts in an earlier row, or in an earlier column. It
     * repeats the value of the range's first cell, so an amount in it must not be counted again. */
    bool is_merged_down, is_merged_right;
};

struct sw_grid_row {
    uint32_t line; /* the row's number in the sheet, or its first line in a text file; from 1 */
    /* The number of cells. In delimited text it is the number of fields. In other formats a row
     * ends with its last value, so a short row is not an error. */
    size_t n;
    const struct sw_grid_cell *cells;
    bool is_hidden; /* hidden by hand or by a filter */
    bool is_struck; /* at least one of its values is struck through */
    /* NULL, or why a line of delimited text cannot be split: an untranslated message, to be passed
     * to _(). The only cell then holds the whole line. */
    const char *fault;
    bool has_stray_quote; /* as in struct sw_csv_row */
};

struct sw_grid_sheet {
    struct sw_str name; /* empty for delimited text and HTML */
    bool is_hidden;
};

struct sw_grid_facts {
    /* "XLSX", "XLS", "XML" or "HTML", or the encoding of delimited text, such as "GB18030". In
     * texts, bytes that do not fit the encoding become SW_REPLACEMENT_CHAR (charset.h). */
    const char *format;
    /* The encoding of a text file that declares none; otherwise SW_CHARSET_NONE. */
    enum sw_charset assumed;
    /* The encoding that a text file declares, if it has bytes that do not fit it. */
    enum sw_charset doubtful;
    char separator; /* of delimited text: a comma, tab, semicolon or |. Otherwise 0. */
    size_t n_sheets;
    const struct sw_grid_sheet *sheets; /* in HTML, one for each table */
};

struct sw_grid;

/* Opens a file. `bytes` must outlive the grid. A text file is in the encoding of its byte order
 * mark, or else `declared`, or else that of its own HTML or XML declaration.
 *
 * On failure sets *out to NULL and returns SW_EINVALID (empty, not a table, or protected by a
 * password), SW_EBAD (damaged) or SW_EFULL (over the budget). */
enum sw_code sw_grid_open(struct sw_grid **out, struct sw_str bytes, enum sw_charset declared,
                          struct sw_err *err) SW_MUST_USE;
/* Frees a grid. Accepts NULL. */
void sw_grid_close(struct sw_grid *g);
/* Returns the file's format and sheets, which are valid until the grid is closed. */
const struct sw_grid_facts *sw_grid_facts(const struct sw_grid *g);

/* Moves to the top of sheet number `sheet`, from 0, and selects all columns. It may be called again
 * at any time, for any sheet. Returns SW_EBAD or SW_EFULL on failure. */
enum sw_code sw_grid_start(struct sw_grid *g, size_t sheet, struct sw_err *err) SW_MUST_USE;
/* Returns the next row that has any value, valid until the next call with this grid. Returns NULL
 * at the end of the sheet or on failure; the caller must then check sw_grid_status(). */
const struct sw_grid_row *sw_grid_next(struct sw_grid *g);
/* Returns SW_OK, or SW_EBAD or SW_EFULL if sw_grid_next() stopped before the end of the sheet. */
enum sw_code sw_grid_status(const struct sw_grid *g, struct sw_err *err) SW_MUST_USE;
/* Returns the cell in a column, from 0. Any column beyond the row's end yields an empty cell. */
const struct sw_grid_cell *sw_grid_at(const struct sw_grid_row *row, size_t column);

#endif
