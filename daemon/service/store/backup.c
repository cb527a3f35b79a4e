/* backup.c - copies a database for a backup, and collects its marks. Neither needs the key, and
 * both accept earlier database versions, so backups go on between an upgrade and the next start. */
#include "service/store/backup.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "core/engine/lifecycle/restore.h"
#include "query_internal.h"
#include <shouwang/base/intern.h>
#include <stdio.h>

enum { ID_SIZE = 33, MARKS_MAX = 16 << 20 };

static void keep_first(void *ctx, struct sw_str problem)
{
    struct sw_buf *first = ctx;

    if (first->n == 0)
        sw_buf_str(first, problem);
}

enum sw_code sw_query_check_pages(struct sw_query *q, struct sw_err *err)
{
    struct sw_buf first = {0};
    enum sw_code rc = sw_query_check(q, keep_first, &first, err);

    if (rc == SW_OK && first.n > 0)
        rc = sw_fail(err, SW_EBAD, _("%s is damaged: %s"), q->path, first.p);
    sw_buf_free(&first);
    return rc;
}

enum sw_code sw_backup_copy(const char *database, const char *to, struct sw_err *err)
{
    struct sw_query *q = NULL;
    enum sw_code rc = sw_query_open_any(&q, database, err);

    /* Check the source first. Copying does not read every page and gives the copy new checksums, so
     * damage could go unnoticed. */
    if (rc == SW_OK)
        rc = sw_query_check_pages(q, err);
    if (rc == SW_OK)
        rc = sw_query_backup(q, to, err);
    sw_query_close(q);
    return rc;
}

/* ---- the marks ---------------------------------------------------------------------------- */

/* Reads the id that a database shares with all its backups, as 32 hex digits and a NUL. */
static enum sw_code read_id(const char *database, char id[ID_SIZE], struct sw_err *err)
{
    struct sw_query *q = NULL;
    struct sw_store_cursor u;
    bool found = false;
    enum sw_code rc = sw_query_open_any(&q, database, err);

    if (rc != SW_OK)
        return rc;
    u = sw_query_cursor(q, QUERY_META);
    rc = sw_cursor_read_meta(&u, "id", id, ID_SIZE - 1, &found, err);
    id[ID_SIZE - 1] = '\0';
    if (rc == SW_OK && !found)
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged: meta has no proper %s"), database,
                     "id");
    sw_query_close(q);
    return rc;
}

/* Appends the marks that a shared database holds, unless it is lost or out of reach. */
static void read_shared_marks(const char *database, struct sw_buf *out)
{
    struct sw_query *q = NULL;

    if (sw_backend_for(database)->is_shared && sw_query_open_any(&q, database, NULL) == SW_OK)
        (void)q->backend->read_marks(q->reader, out, NULL);
    sw_query_close(q);
}

/* The union of several marks files of one county. */
struct marks {
    char id[ID_SIZE];
    bool is_found;
    long long epoch, pos;          /* those of the first file */
    long long reserved[SW_SERIES]; /* the highest of all files */
    bool has_risen;                /* the last file has raised one of them */
    struct sw_buf lines;           /* the further lines of all files, each once */
    struct sw_intern seen;
};

/* Adds the marks in `text`, and empties it. Returns false if they are not the county's. */
static bool add_marks(struct marks *m, struct sw_buf *text)
{
    struct sw_str rest = sw_buf_view(text);
    struct marks read;
    struct sw_str line;
    const bool is_ours = sw_str_split(&rest, '\n', &line) && line.n > 0 &&
                         /* NOLINTNEXTLINE(clang-analyzer-nullability.*): it has a line */
                         sscanf(text->p, "%32s %lld %lld %lld %lld %lld %lld", read.id, &read.epoch,
                                &read.pos, &read.reserved[0], &read.reserved[1], &read.reserved[2],
                                &read.reserved[3]) == 3 + SW_SERIES &&
                         strcmp(read.id, m->id) == 0;

    if (is_ours && !m->is_found) {
        m->is_found = true;
        m->epoch = read.epoch;
        m->pos = read.pos;
    }
    m->has_risen = false;
    for (size_t i = 0; is_ours && i < SW_SERIES; i++) {
        if (read.reserved[i] > m->reserved[i]) {
            m->reserved[i] = read.reserved[i];
            m->has_risen = true;
        }
    }
    while (is_ours && sw_str_split(&rest, '\n', &line)) {
        if (line.n > 0 && sw_intern_find(&m->seen, line) == SW_NONE) {
            sw_intern_add(&m->seen, line);
            sw_buf_printf(&m->lines, "%.*s\n", SW_STR_ARG(line));
        }
    }
    sw_buf_clear(text);
    return is_ours;
}

enum sw_code sw_backup_marks(const char *backup, struct sw_marks_places places, struct sw_buf *out,
                             bool *is_found, struct sw_err *err)
{
    struct marks m = {.id = ""};
    struct sw_buf text = {0};
    enum sw_code rc = read_id(backup, m.id, err);

    read_shared_marks(places.database, &text);
    add_marks(&m, &text);
    if (rc == SW_OK && (rc = sw_file_read(places.file, MARKS_MAX, &text, err)) == SW_ENOTFOUND)
        rc = SW_OK;
    add_marks(&m, &text);
    if (rc == SW_OK && places.saved != NULL) {
        rc = sw_file_read(places.saved, MARKS_MAX, &text, err);
        if (rc == SW_OK && !add_marks(&m, &text))
            rc =
                sw_fail(err, SW_EBAD, _("%s does not hold the marks of this county"), places.saved);
        /* This machine is behind the backup, so nobody knows which numbers have been used since. */
        if (m.has_risen)
            m.epoch = m.pos = 0;
    }
    *is_found = m.is_found;
    sw_buf_printf(out, "%s %lld %lld", m.id, m.epoch, m.pos);
    for (size_t i = 0; i < SW_SERIES; i++)
        sw_buf_printf(out, " %lld", m.reserved[i]);
    sw_buf_char(out, '\n');
    sw_buf_str(out, sw_buf_view(&m.lines));
    sw_intern_free(&m.seen);
    sw_buf_free(&m.lines);
    sw_buf_free(&text);
    return rc;
}
