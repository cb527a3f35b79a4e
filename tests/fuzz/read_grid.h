/* read_grid.h - reads every cell of a file and checks what grid/grid.h promises. */
#ifndef TESTS_FUZZ_READ_GRID_H
#define TESTS_FUZZ_READ_GRID_H

#include "base/text/utf8.h"
#include "office/tables/grid/grid.h"
#include <math.h>
#include <shouwang/base/mem.h>

/* Reads the rest of a sheet and returns the number of rows. */
static size_t read_rows(struct sw_grid *g)
{
    size_t rows = 0;

    for (const struct sw_grid_row *row; (row = sw_grid_next(g)) != NULL; rows++) {
        SW_ASSERT(row->line > 0);
        for (size_t i = 0; i < row->n; i++) {
            const struct sw_grid_cell *cell = sw_grid_at(row, i);

            SW_ASSERT((cell->kind == SW_GRID_EMPTY) == (cell->text.n == 0));
            SW_ASSERT(sw_utf8_check(cell->text) == cell->text.n && isfinite(cell->number));
        }
    }
    return rows;
}

/* Reads each sheet twice, which must yield the same number of rows. */
static void read_grid(struct sw_str bytes)
{
    struct sw_err err = {.code = SW_OK};
    struct sw_grid *g;

    if (sw_grid_open(&g, bytes, SW_CHARSET_NONE, &err) != SW_OK) {
        SW_ASSERT(g == NULL && err.text[0] != '\0');
        return;
    }
    for (size_t i = 0; i < sw_grid_facts(g)->n_sheets; i++) {
        size_t rows = sw_grid_start(g, i, NULL) == SW_OK ? read_rows(g) : 0;

        if (sw_grid_status(g, NULL) != SW_OK)
            continue;
        SW_ASSERT(sw_grid_start(g, i, NULL) == SW_OK);
        SW_ASSERT(read_rows(g) == rows);
    }
    sw_grid_close(g);
}

#endif
