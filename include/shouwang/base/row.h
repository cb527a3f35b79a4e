/* row.h - the values of a database row, and a compact form for holding many rows in memory.
 * Layer: base. Pure. The compact form is never stored or sent, so it may change at any time. */
#ifndef SHOUWANG_BASE_ROW_H
#define SHOUWANG_BASE_ROW_H

#include <shouwang/base/arena.h>

/* The type of one value in a database row. */
enum sw_cell_kind { SW_CELL_NULL, SW_CELL_INT, SW_CELL_REAL, SW_CELL_TEXT, SW_CELL_BYTES };
struct sw_cell {
    enum sw_cell_kind kind;
    union {
        int64_t i;
        double d;
        struct sw_str s;
    };
};

struct sw_packed_row;

/* Copies `n` cells and their strings into the arena, in about a quarter of their usual space. */
const struct sw_packed_row *sw_row_pack(struct sw_arena *arena, const struct sw_cell *cell,
                                        size_t n);
/* Stores the first `n` cells of a packed row in `cell`. Their strings point into the row, and are
 * followed by a NUL. */
void sw_row_unpack(const struct sw_packed_row *row, struct sw_cell *cell, size_t n);

#endif
