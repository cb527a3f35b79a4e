/* archive.c - finds and unpacks the files of a ZIP archive in memory, using libzip. */
#include "grid_internal.h"
#include <zip.h>

struct grid_archive {
    struct sw_grid *g;
    zip_t *zip;
    zip_file_t *file;             /* the selected file, or NULL */
    SW_ROWS(struct sw_str) paths; /* normalised, in the order of the archive */
};

/* Appends the parts of `path` to the folder in `out`, in lower case and each after a slash. */
static void append_path(struct sw_buf *out, struct sw_str path)
{
    for (size_t from = 0, to = 0; from < path.n; from = ++to) {
        struct sw_str part;

        while (to < path.n && path.p[to] != '/' && path.p[to] != '\\')
            to++;
        part = sw_str_sub(path, from, to - from);
        if (sw_str_is(part, "..")) {
            while (out->n > 0 && out->p[--out->n] != '/')
                continue;
        } else if (part.n > 0 && !sw_str_is(part, ".")) {
            sw_buf_char(out, '/');
            for (size_t i = 0; i < part.n; i++)
                sw_buf_char(out, (char)(part.p[i] >= 'A' && part.p[i] <= 'Z' ? part.p[i] | 0x20
                                                                             : part.p[i]));
        }
    }
}

struct grid_archive *grid_archive_open(struct sw_grid *g)
{
    zip_source_t *source = zip_source_buffer_create(g->bytes.p, g->bytes.n, 0, NULL);
    zip_t *zip = source == NULL ? NULL : zip_open_from_source(source, ZIP_RDONLY, NULL);
    struct grid_archive *a;
    struct sw_buf path = {0};

    if (zip == NULL) {
        zip_source_free(source);
        grid_damaged(g);
        return NULL;
    }
    a = sw_calloc(1, sizeof(*a));
    a->g = g;
    a->zip = zip;
    for (zip_int64_t i = 0; i < zip_get_num_entries(zip, 0); i++) {
        sw_buf_clear(&path);
        append_path(&path, sw_str(zip_get_name(zip, (zip_uint64_t)i, ZIP_FL_ENC_RAW)));
        *SW_ADD(a->paths) = grid_keep(g, sw_buf_view(&path));
    }
    sw_buf_free(&path);
    return a;
}

void grid_archive_close(struct grid_archive *a)
{
    if (a == NULL)
        return;
    if (a->file != NULL)
        zip_fclose(a->file);
    zip_discard(a->zip);
    free(a->paths.at);
    free(a);
}

int64_t grid_archive_find(struct grid_archive *a, struct sw_str base, struct sw_str path)
{
    struct sw_buf whole = {0};
    int64_t found = -1;

    if (path.n == 0 || !grid_spend(a->g, (uint64_t)a->paths.n * path.n + base.n))
        return -1;
    if (path.p[0] != '/' && path.p[0] != '\\') {
        append_path(&whole, base);
        append_path(&whole, SW_STR(".."));
    }
    append_path(&whole, path);
    for (uint32_t i = 0; i < a->paths.n && found < 0; i++) {
        if (sw_str_eq(a->paths.at[i], sw_buf_view(&whole)))
            found = i;
    }
    sw_buf_free(&whole);
    return found;
}

struct sw_str grid_archive_path(const struct grid_archive *a, int64_t file)
{
    return a->paths.at[file];
}

bool grid_archive_select(struct grid_archive *a, int64_t file)
{
    if (a->file != NULL)
        zip_fclose(a->file);
    zip_error_clear(a->zip);
    a->file = file < 0 ? NULL : zip_fopen_index(a->zip, (zip_uint64_t)file, 0);
    if (a->file != NULL)
        return true;
    if (zip_error_code_zip(zip_get_error(a->zip)) == ZIP_ER_NOPASSWD)
        return grid_locked(a->g);
    return grid_damaged(a->g);
}

int64_t grid_archive_read(void *archive, char *to, size_t size)
{
    struct grid_archive *a = archive;
    zip_int64_t n = zip_fread(a->file, to, size);

    /* Charge the bytes that come out, because a ZIP bomb can declare any size. */
    if (n < 0)
        grid_damaged(a->g);
    return n >= 0 && grid_spend(a->g, (uint64_t)n) ? n : -1;
}
