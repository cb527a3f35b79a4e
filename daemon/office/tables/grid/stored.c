/* stored.c - holds whole sheets in memory, for the formats that are parsed in one go. */
#include "grid_internal.h"

static void store(struct sw_grid *g, struct grid_place at, struct grid_stored_cell cell)
{
    if (at.column >= GRID_COLUMNS || at.line > GRID_LINES)
        grid_too_large(g);
    if (at.line == 0)
        grid_damaged(g);
    if (!grid_hold(g, sizeof(cell)))
        return;
    cell.line = at.line;
    cell.column = (uint16_t)at.column;
    *SW_ADD(g->sheets.at[at.sheet].cells) = cell;
}

void grid_store_text(struct sw_grid *g, struct grid_place at, enum sw_grid_kind kind,
                     struct sw_str text)
{
    text = grid_keep(g, text);
    if (text.n > 0)
        store(g, at,
              (struct grid_stored_cell){.kind = kind, .text = text.p, .length = (uint32_t)text.n});
}

void grid_store_number(struct sw_grid *g, struct grid_place at, double number, size_t style)
{
    store(g, at,
          (struct grid_stored_cell){.kind = SW_GRID_NUMBER,
                                    .number = number,
                                    .style = (uint16_t)(style < UINT16_MAX ? style : UINT16_MAX)});
}

void grid_store_mark(struct sw_grid *g, struct grid_place at, enum grid_mark mark)
{
    at.column = 0;
    store(g, at, (struct grid_stored_cell){.kind = SW_GRID_EMPTY, .style = mark});
}

static int by_line(const void *a, const void *b)
{
    const struct grid_stored_cell *x = a;
    const struct grid_stored_cell *y = b;

    return (x->line > y->line) - (x->line < y->line);
}

bool grid_stored_start(struct sw_grid *g)
{
    struct grid_stored_cell *cells = g->sheet->cells.at;

    g->next_cell = 0;
    for (size_t i = 1; i < g->sheet->cells.n; i++) {
        if (cells[i].line < cells[i - 1].line)
            qsort(cells, g->sheet->cells.n, sizeof(*cells), by_line);
    }
    return true;
}

bool grid_stored_next(struct sw_grid *g)
{
    for (; g->next_cell < g->sheet->cells.n; g->next_cell++) {
        const struct grid_stored_cell *cell = &g->sheet->cells.at[g->next_cell];

        if (cell->line != g->row.line && g->row.n > 0)
            break;
        if (cell->line != g->row.line)
            g->row = (struct sw_grid_row){.line = cell->line};
        if (cell->kind == SW_GRID_EMPTY && cell->style == GRID_STRUCK)
            g->row.is_struck = true;
        else if (cell->kind == SW_GRID_EMPTY)
            g->row.is_hidden = true;
        else if (cell->kind == SW_GRID_NUMBER)
            *grid_cell(g, cell->column) = grid_number(g, cell->number, cell->style);
        else
            *grid_cell(g, cell->column) =
                (struct sw_grid_cell){.kind = cell->kind, .text = {cell->text, cell->length}};
    }
    return g->row.n > 0;
}
