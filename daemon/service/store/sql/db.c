/* db.c - the parts of a connection that do not depend on its driver. */
#include "base/text/i18n.h"
#include "service/store/sql/sql_internal.h"
#include <stdlib.h>

void sw_db_init(struct sw_db *db, const struct sw_driver *driver, void *handle, const char *path,
                char **text, size_t n)
{
    *db = (struct sw_db){.driver = driver, .handle = handle, .path = sw_strdup(path)};
    db->sealer = sw_sealer_new(db);
    *db = sw_db_own_view(db, text, n);
}

void sw_db_close(struct sw_db *db)
{
    if (db->driver == NULL)
        return;
    sw_db_end_view(db);
    db->driver->close(db);
    sw_sealer_free(db->sealer);
    free(db->path);
    *db = (struct sw_db){0};
}

struct sw_db sw_db_view(const struct sw_db *db, const char *const *text, size_t n)
{
    struct sw_db view = *db;

    view.text = text;
    view.own = NULL;
    view.stmt = sw_calloc(n, sizeof(*view.stmt));
    view.n = n;
    return view;
}

struct sw_db sw_db_own_view(const struct sw_db *db, char **text, size_t n)
{
    struct sw_db view = sw_db_view(db, (const char *const *)text, n);

    view.own = text;
    return view;
}

void sw_db_end_view(struct sw_db *view)
{
    for (size_t i = 0; i < view->n; i++) {
        if (view->driver->finalize != NULL)
            view->driver->finalize(view->stmt[i]);
        if (view->own != NULL)
            free(view->own[i]);
    }
    free(view->stmt);
    free(view->own);
}

struct sw_store_cursor sw_db_cursor(struct sw_db *db, int id)
{
    return (struct sw_store_cursor){.backend = db->driver->backend, .reader = db, .query = id};
}

enum sw_code sw_db_exec(struct sw_db *db, const char *sql, struct sw_err *err)
{
    return db->driver->exec(db, sql, err);
}

enum sw_code sw_db_run(struct sw_db *db, const char *sql, const struct sw_str *value, size_t n,
                       struct sw_buf *out, struct sw_err *err)
{
    struct sw_db view = sw_db_view(db, &sql, 1);
    struct sw_store_cursor u = sw_db_cursor(&view, 0);
    enum sw_code rc;

    for (size_t i = 0; i < n; i++)
        sw_put_str(&u, value[i]);
    while (sw_cursor_next(&u)) {
        if (out != NULL)
            sw_buf_str(out, sw_get_str(&u));
    }
    rc = sw_cursor_end(&u, err);
    sw_db_end_view(&view);
    return rc;
}

enum sw_code sw_db_query_int(struct sw_db *db, const char *sql, int64_t *out, struct sw_err *err)
{
    struct sw_db view = sw_db_view(db, &sql, 1);
    struct sw_store_cursor u = sw_db_cursor(&view, 0);
    bool found = sw_cursor_next(&u);
    enum sw_code rc;

    if (found)
        *out = sw_get_int(&u);
    rc = sw_cursor_end(&u, err);
    sw_db_end_view(&view);
    if (rc == SW_OK && !found)
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged; restore a backup (%s)"), db->path,
                     sql);
    return rc;
}

enum sw_code sw_db_finish(struct sw_db *db, enum sw_code rc, struct sw_err *err)
{
    if (rc == SW_OK)
        rc = sw_db_exec(db, SQL_COMMIT, err);
    if (rc == SW_OK || !db->driver->is_writing(db))
        return rc;
    if (sw_db_exec(db, SQL_ROLLBACK, NULL) != SW_OK && rc != SW_EIO)
        rc = sw_fail(err, SW_EIO, _("database %s: a failed batch cannot be taken back"), db->path);
    return rc;
}
