/* text_table.c - prints tables with aligned columns or as CSV. */
#include "api/output/text_table.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

enum { COLUMNS_MAX = 64 };

struct sw_text_table {
    struct sw_arena arena;
    size_t columns;
    enum sw_align align[COLUMNS_MAX];
    size_t width[COLUMNS_MAX];
    struct sw_str *cell; /* all cells of the table, row by row, beginning with the titles */
    size_t n, cap;
};

static struct sw_text_measure measure;

/* Returns a copy in which each ESC is replaced by '?', so that text from outside cannot send
 * control sequences to the terminal. */
static struct sw_str without_escapes(struct sw_arena *arena, struct sw_str text)
{
    char *copy = sw_arena_zalloc(arena, text.n + 1);

    for (size_t i = 0; i < text.n; i++)
        copy[i] = (char)(text.p[i] == '\033' ? '?' : text.p[i]);
    return (struct sw_str){copy, text.n};
}

void sw_text_table_add(struct sw_text_table *t, struct sw_str text)
{
    t->cell = sw_grow(t->cell, &t->cap, t->n + 1, sizeof(*t->cell));
    t->cell[t->n++] = without_escapes(&t->arena, text);
}

void sw_text_table_add_heading(struct sw_text_table *t, struct sw_heading column)
{
    sw_text_table_add(t, sw_str(column.title[0] == '\0' ? "" : _(column.title)));
}

struct sw_text_measure sw_text_measure_use(struct sw_text_measure next)
{
    struct sw_text_measure before = measure;

    measure = next;
    return before;
}

static size_t width_of(struct sw_str text)
{
    return measure.width == NULL ? sw_utf8_width(text) : measure.width(measure.ctx, text);
}

struct sw_text_table *sw_text_table_new(const struct sw_heading *columns, size_t n)
{
    struct sw_text_table *t = sw_calloc(1, sizeof(*t));

    SW_ASSERT(n <= COLUMNS_MAX);
    t->columns = n;
    for (size_t i = 0; columns != NULL && i < n; i++) {
        t->align[i] = columns[i].align;
        sw_text_table_add_heading(t, columns[i]);
    }
    return t;
}

/* Prints a row's last cell. Its further lines are indented to the start of that column. */
static void print_lines(const struct sw_text_table *t, struct sw_str text, FILE *to)
{
    struct sw_str line;
    size_t indent = 0;

    for (size_t i = 0; i + 1 < t->columns; i++)
        indent += t->width[i] + 2;
    sw_str_split(&text, '\n', &line);
    fprintf(to, "%.*s\n", SW_STR_ARG(line));
    while (sw_str_split(&text, '\n', &line))
        fprintf(to, "%*s%.*s\n", (int)indent, "", SW_STR_ARG(line));
}

static void print_cell(const struct sw_text_table *t, size_t i, FILE *to)
{
    size_t column = i % t->columns;
    bool is_last = column + 1 == t->columns;
    int pad = (int)(t->width[column] - width_of(t->cell[i]));

    if (t->align[column] == SW_ALIGN_RIGHT)
        fprintf(to, "%*s", pad, "");
    if (is_last)
        print_lines(t, t->cell[i], to);
    else
        fprintf(to, "%.*s%*s  ", SW_STR_ARG(t->cell[i]),
                t->align[column] == SW_ALIGN_RIGHT ? 0 : pad, "");
}

void sw_text_table_print_csv(struct sw_text_table *t, FILE *to)
{
    struct sw_buf out = {0};

    fputs("\xef\xbb\xbf", to); /* the byte order mark makes Excel read UTF-8 */
    for (size_t i = 0; i < t->n; i++) {
        sw_csv_put_text(&out, t->cell[i], i % t->columns == 0);
        if ((i + 1) % t->columns == 0)
            sw_buf_cstr(&out, "\r\n");
    }
    if (out.n > 0)
        fwrite(out.p, 1, out.n, to);
    sw_buf_free(&out);
    sw_text_table_print(t, NULL);
}

void sw_text_table_flush(struct sw_text_table *t, FILE *to)
{
    for (size_t i = 0; i < t->n; i++) {
        size_t width = width_of(t->cell[i]);

        if (width > t->width[i % t->columns])
            t->width[i % t->columns] = width;
    }
    for (size_t i = 0; i < t->n && to != NULL; i++)
        print_cell(t, i, to);
    t->n = 0;
    sw_arena_reset(&t->arena);
}

void sw_text_table_print(struct sw_text_table *t, FILE *to)
{
    if (to != NULL)
        sw_text_table_flush(t, to);
    free(t->cell);
    sw_arena_free(&t->arena);
    free(t);
}
