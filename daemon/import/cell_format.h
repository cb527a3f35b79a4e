/* cell_format.h - how a workbook shows numbers. Private to intake. */
#ifndef INTAKE_CELL_FORMAT_H
#define INTAKE_CELL_FORMAT_H

#include <shouwang/base/buf.h>

struct cell_format {
    enum { CELL_NUMBER, CELL_DATE, CELL_SHARE } kind;
    int shift;        /* shown as a number so many decimal places smaller: 4 where 12500 is 1.25 */
    const char *unit; /* shown behind it: "万元"; NULL: none */
};

/* A format of the workbook's own. */
struct numbered {
    int64_t id;
    struct sw_str code;
};

struct cell_format cell_format_of(int64_t id, const struct numbered *own, size_t n);
/* The number `text` as people see it, but not rounded: 2024-03-01 for 45352, 12.5% for 0.125. */
void cell_format_put(const struct cell_format *f, struct sw_str text, bool since_1904,
                     struct sw_buf *out);

#endif
