/* rows.c - rows of commands that are not in the operation table yet. */
#include "cli.h"
#include <shouwang/base/log.h>
#include <shouwang/base/number.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

/* ---- rows that are no JSON yet ------------------------------------------------------------- */

void cli_put_line(struct sw_buf *line)
{
    sw_buf_char(line, '\n');
    fwrite(line->p, 1, line->n, stdout);
    sw_buf_free(line);
}

/* A value as if it had been read. What should be JSON and is none is left out. */
static struct sw_json *value_of(struct sw_arena *arena, const struct sw_cell *cell)
{
    struct sw_json *v = SW_ARENA_ARRAY(arena, struct sw_json, 1);
    char number[SW_DOUBLE_SIZE];

    if (cell->kind == SW_CELL_BYTES)
        return sw_json_parse(arena, sw_arena_str(arena, cell->s), &v, NULL) == SW_OK ? v : NULL;
    v->kind = cell->kind == SW_CELL_TEXT ? SW_JSTRING : SW_JNUMBER;
    if (cell->kind == SW_CELL_TEXT)
        v->text = sw_arena_str(arena, cell->s);
    else if (cell->kind == SW_CELL_INT)
        v->text = sw_arena_printf(arena, "%lld", (long long)cell->i);
    else
        v->text = sw_arena_str(arena, sw_str(sw_double_format(cell->d, number)));
    return v;
}

static void append(struct sw_json *to, struct sw_json **last, struct sw_json *v)
{
    if (*last == NULL)
        to->first = v;
    else
        (*last)->next = v;
    *last = v;
    to->count++;
}

void cli_put_row(struct cli_rows *l, const struct sw_column *column, const struct sw_cell *cell,
                 size_t n)
{
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};
    struct sw_json *row;
    struct sw_json *last = NULL;

    l->n++;
    if (l->into != NULL || l->lines) {
        sw_row_put(l->into != NULL ? l->into : &w, column, cell, n);
        if (l->lines)
            cli_put_line(&line);
        return;
    }
    row = SW_ARENA_ARRAY(&l->arena, struct sw_json, 1);
    row->kind = SW_JOBJECT;
    for (size_t i = 0; i < n; i++) {
        struct sw_json *v = cell[i].kind == SW_CELL_NULL ? NULL : value_of(&l->arena, &cell[i]);

        if (v != NULL) {
            v->key = sw_str(column[i].key);
            append(row, &last, v);
        }
    }
    append(&l->rows, &l->last, row);
}
