/* cell_format.h - the number formats of a workbook. Private to import/. */
#ifndef IMPORT_CELL_FORMAT_H
#define IMPORT_CELL_FORMAT_H

#include <shouwang/base/buf.h>

struct cell_format {
    enum { CELL_NUMBER, CELL_DATE, CELL_SHARE } kind;
    /* The spreadsheet displays a cell's value divided by 10^shift. For example, it is 4 if 12500 is
     * displayed as 1.25. */
    int shift;
    /* The unit that the spreadsheet displays after the number, such as "万元" (10 000 yuan), or
     * NULL. */
    const char *unit;
};

/* A custom number format that the workbook defines: its id and its format code. */
struct numbered {
    int64_t id;
    struct sw_str code;
};

/* Returns the format with this id, from the workbook's `n` custom formats in `own` or else from the
 * built-in ones. An unknown id yields a plain number. */
struct cell_format cell_format_of(int64_t id, const struct numbered *own, size_t n);
/* Appends the number `text` as the spreadsheet displays it, but without rounding: 2024-03-01 for
 * 45352, or 12.5% for 0.125. `since_1904` selects the 1904 date system. Text that is not a number
 * is appended unchanged. */
void cell_format_put(const struct cell_format *f, struct sw_str text, bool since_1904,
                     struct sw_buf *out);

#endif
