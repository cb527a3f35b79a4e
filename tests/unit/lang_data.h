/* lang_data.h - loads the CEL test data, one JSON value per line, from $SW_CEL_DATA or from
 * shared/data/cel beside the checkout. The data is not part of the project. */
#ifndef TESTS_LANG_DATA_H
#define TESTS_LANG_DATA_H

#include "base/os/file.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct data_file {
    struct sw_arena arena;
    struct sw_json **line;
    size_t n, cap;
    size_t n_malformed; /* lines that were skipped because they are not JSON */
};

/* Writes the path of data file `name` to `out` and returns it. */
static inline const char *data_path(const char *name, struct sw_buf *out)
{
    const char *dir = getenv("SW_CEL_DATA");

    sw_buf_printf(out, "%s/%s", dir == NULL ? "../shared/data/cel" : dir, name);
    return out->p;
}

/* Loads a data file. Returns false if it does not exist. */
static inline bool data_load(struct data_file *f, const char *name)
{
    struct sw_buf path = {0};
    struct sw_buf text = {0};
    struct sw_err err;
    struct sw_str rest;
    struct sw_str one;

    *f = (struct data_file){.line = NULL};
    if (sw_file_read(data_path(name, &path), 64 << 20, &text, &err) == SW_OK) {
        rest = sw_arena_str(&f->arena, sw_buf_view(&text));
        while (sw_str_split(&rest, '\n', &one)) {
            f->line = sw_grow(f->line, &f->cap, f->n + 1, sizeof(struct sw_json *));
            if (one.n > 0 && sw_json_parse_data(&f->arena, one, &f->line[f->n], &err) == SW_OK)
                f->n++;
            else
                f->n_malformed += sw_str_trim(one).n > 0;
        }
    }
    sw_buf_free(&path);
    sw_buf_free(&text);
    return f->n > 0;
}

static inline void data_free(struct data_file *f)
{
    sw_arena_free(&f->arena);
    free(f->line);
}

#endif
