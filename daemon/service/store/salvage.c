/* salvage.c - reads what people said from the database that a restore has replaced.
 *
 * That database is often damaged, so each table is read on its own and as far as it goes. The log
 * is not used: only a step says which case a reply meant. */
#include "service/store/salvage.h"
#include "base/i18n.h"
#include "core/engine/erase/erase.h"
#include "core/engine/lifecycle/restore.h"
#include "query_internal.h"
#include "service/store/backup.h"
#include <glob.h>
#include <shouwang/base/json.h>

/* ---- finding the database ----------------------------------------------------------------- */

/* How far a copy of the county has got, by measures that no clock can falsify. */
struct progress {
    int64_t message_offset; /* rises with each restore */
    int64_t pos;
};

static bool is_further(struct progress a, struct progress b)
{
    return a.message_offset != b.message_offset ? a.message_offset > b.message_offset
                                                : a.pos > b.pos;
}

static bool has_erasure_after(const struct sw_engine *e, sw_time end)
{
    uint32_t next = 0;
    uint64_t key;
    sw_time at;

    while (sw_engine_erased(e, &next, &key, &at)) {
        if (at > end)
            return true;
    }
    return false;
}

/* Returns the progress of the database at `path`. It is zero if that is unreadable, belongs to
 * another county, or ends before an erasure and so may still hold the erased family. */
static struct progress progress_of(const struct sw_salvage *s, const char *path)
{
    struct progress found = {0};
    char id[SW_DATABASE_ID_SIZE];
    struct sw_store_cursor u;
    struct sw_query *q;
    struct sw_err err;

    if (sw_backup_database_id(path, id, &err) != SW_OK || strcmp(id, s->id) != 0 ||
        sw_query_open(&q, path, &err) != SW_OK)
        return found;
    u = sw_query_scan(q, QUERY_PROGRESS);
    if (sw_cursor_next(&u)) {
        found.message_offset = sw_get_int(&u);
        found.pos = sw_get_int(&u);
        if (has_erasure_after(s->engine, sw_get_int(&u)))
            found = (struct progress){0};
    }
    (void)sw_cursor_end(&u, NULL);
    sw_query_close(q);
    return found;
}

/* Opens the replaced database that has got furthest, and at least as far as the backup. It need not
 * be the one that was replaced last, since a restore can be repeated before the service starts. */
static enum sw_code open_replaced(const struct sw_salvage *s, struct sw_query **q,
                                  struct sw_err *err)
{
    struct progress best = {sw_engine_restored(s->engine).message_offset, s->pos - 1};
    struct sw_buf pattern = {0};
    const char *path = NULL;
    glob_t found = {0};
    enum sw_code rc;

    sw_buf_printf(&pattern, "%s.[0-9]*[0-9]", s->file);
    (void)glob(pattern.p, 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const struct progress progress = progress_of(s, found.gl_pathv[i]);

        if (is_further(progress, best)) {
            best = progress;
            path = found.gl_pathv[i];
        }
    }
    rc = path != NULL
             ? sw_query_open(q, path, err)
             : sw_fail(err, SW_ENOTFOUND, _("the replaced database is missing or unreadable"));
    globfree(&found);
    sw_buf_free(&pattern);
    return rc;
}

/* ---- reading it --------------------------------------------------------------------------- */

/* The columns of QUERY_LOST_STEPS. */
static const struct sw_persisted_shape step_shape = {.name = "step",
                                                     .n = 9,
                                                     .column = {{.name = "number"},
                                                                {.name = "at"},
                                                                {.name = "kind"},
                                                                {.name = "actor"},
                                                                {.name = "text"},
                                                                {.name = "seq"},
                                                                {.name = "data"},
                                                                {.name = "household"},
                                                                {.name = "area"}}};

/* Adds those rows of a query that the engine wants to s->rows, and ends the cursor. */
static enum sw_code read_rows(struct sw_salvage *s, struct sw_store_cursor *u,
                              const struct sw_persisted_shape *shape, struct sw_err *err)
{
    struct sw_buf row = {0};

    while (sw_cursor_next(u)) {
        struct sw_jw w = {.out = &row};

        sw_buf_clear(&row);
        sw_jw_object(&w);
        sw_jw_member(&w, "table", sw_str(shape->name));
        for (size_t i = 0; i < shape->n; i++) {
            if (u->cell[i].kind == SW_CELL_INT)
                sw_jw_member_int(&w, shape->column[i].name, sw_get_int(u));
            else
                sw_jw_member(&w, shape->column[i].name, sw_get_str(u));
        }
        sw_jw_end(&w);
        if (sw_engine_wants_salvaged(s->engine, sw_buf_view(&row)))
            sw_buf_printf(&s->rows, "%s\n", row.p);
    }
    sw_buf_free(&row);
    return sw_cursor_end(u, err);
}

static enum sw_code read_table(struct sw_salvage *s, struct sw_query *q, const char *name,
                               struct sw_err *err)
{
    struct sw_persisted_shape shape;
    struct sw_store_cursor u;
    size_t table = 0;

    while (sw_persisted_shape(table, &shape) > 0 && strcmp(shape.name, name) != 0)
        table++;
    u = sw_query_scan(q, (enum sw_query_id)(QUERY_PERSISTED + table));
    return read_rows(s, &u, &shape, err);
}

static enum sw_code read_steps(struct sw_salvage *s, struct sw_query *q, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_LOST_STEPS);

    sw_put_int(&u, s->pos);
    sw_put_int(&u, s->until);
    return read_rows(s, &u, &step_shape, err);
}

static enum sw_code read_values(struct sw_salvage *s, struct sw_query *q, struct sw_err *err)
{
    const enum sw_code rc = sw_query_identities(q, s->values, &(int64_t){0}, err);
    struct sw_buf unused = {0};

    sw_directory_mark(s->values, sw_buf_view(&s->rows));
    sw_directory_sweep(s->values, &unused);
    sw_buf_free(&unused);
    return rc;
}

enum sw_code sw_salvage(struct sw_salvage *s, struct sw_err *err)
{
    struct sw_query *q = NULL;
    const enum sw_code rc = open_replaced(s, &q, err);
    bool is_whole;

    if (rc != SW_OK)
        return rc;
    sw_query_key_file(q, s->key_file);
    is_whole = read_table(s, q, "application", err) == SW_OK;
    is_whole &= read_table(s, q, "review_item", err) == SW_OK;
    is_whole &= read_steps(s, q, err) == SW_OK;
    is_whole &= s->rows.n == 0 || read_values(s, q, err) == SW_OK;
    sw_query_close(q);
    return is_whole ? SW_OK : SW_EBAD;
}
