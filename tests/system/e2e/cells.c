/* cells FILE - prints each row of a spreadsheet file as a line of JSON: the sheet's number, the
 * row's number, and then its cells. A number is a JSON number with its stored value, an empty or
 * merged cell is null, and any other cell is a string. */
#include "base/os/file.h"
#include "base/text/number.h"
#include "office/tables/grid/grid.h"
#include <shouwang/base/json.h>
#include <stdio.h>

static void print_row(size_t sheet, const struct sw_grid_row *row)
{
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};
    char number[SW_DOUBLE_SIZE];

    sw_jw_array(&w);
    sw_jw_int(&w, (int64_t)sheet);
    sw_jw_int(&w, row->line);
    for (const struct sw_grid_cell *c = row->cells; c < row->cells + row->n; c++) {
        if (c->kind == SW_GRID_EMPTY || c->is_merged_down || c->is_merged_right)
            sw_jw_raw(&w, SW_STR("null"));
        else if (c->kind == SW_GRID_NUMBER)
            sw_jw_raw(&w, sw_str(sw_double_format(c->number, number)));
        else
            sw_jw_str(&w, c->text);
    }
    sw_jw_end(&w);
    puts(line.p);
    sw_buf_free(&line);
}

int main(int argc, char **argv)
{
    struct sw_buf bytes = {0};
    struct sw_grid *g = NULL;
    struct sw_err err;
    enum sw_code rc;

    rc = sw_file_read(argv[argc - 1], SIZE_MAX / 2, &bytes, &err);
    if (rc == SW_OK)
        rc = sw_grid_open(&g, sw_buf_view(&bytes), SW_CHARSET_NONE, &err);
    for (size_t sheet = 0; rc == SW_OK && sheet < sw_grid_facts(g)->n_sheets; sheet++) {
        rc = sw_grid_start(g, sheet, &err);
        for (const struct sw_grid_row *row; rc == SW_OK && (row = sw_grid_next(g)) != NULL;)
            print_row(sheet, row);
        rc = sw_grid_status(g, &err);
    }
    if (rc != SW_OK)
        fprintf(stderr, "cells: %s\n", err.text);
    sw_grid_close(g);
    sw_buf_free(&bytes);
    return rc != SW_OK;
}
