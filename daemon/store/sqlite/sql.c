/* sql.c - a thin wrapper around SQLite: connections, cached statements, parameters, columns and
 * error codes. */
#include "sql.h"
#include "sealed.h"
#include <errno.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- results as codes --------------------------------------------------------------------- */

/* Maps SQLite's results to error codes and messages. Any other result means a bug or a damaged
 * file, and gives SW_EBAD. */
static const struct outcome {
    int rc; /* SQLite's primary result code */
    enum sw_code code;
    const char *text;
} outcomes[] = {
    {SQLITE_FULL, SW_EFULL, N_("the disk is full; make room on it")},
    {SQLITE_BUSY, SW_EBUSY, N_("another program is writing to it")},
    {SQLITE_LOCKED, SW_EBUSY, N_("another connection of this program is using it")},
    {SQLITE_INTERRUPT, SW_EBUSY, N_("this took too long and was stopped; ask for less")},
    {SQLITE_IOERR, SW_EIO, N_("the disk failed; look at the system's log")},
    {SQLITE_CANTOPEN, SW_EIO, N_("it cannot be opened; look at owner and permissions")},
    {SQLITE_READONLY, SW_EIO, N_("it may only be read; look at owner and permissions")},
    {SQLITE_PERM, SW_EIO, N_("it cannot be opened; look at owner and permissions")},
    {SQLITE_NOMEM, SW_EIO, N_("out of memory")},
    {SQLITE_CORRUPT, SW_EBAD, N_("it is damaged; restore a backup")},
    {SQLITE_NOTADB, SW_EBAD, N_("it is no database or it is damaged; restore a backup")},
};

static const struct outcome *outcome_of(const struct sw_db *db, int rc)
{
    static const struct outcome other = {0, SW_EBAD, N_("this should not happen; report it")};

    /* SQLite recognises only ENOSPC as a full disk, and reports an exceeded quota as a failed
     * write. Other I/O errors, above all a failed sync, leave the disk in an unknown state and
     * remain SW_EIO. */
    if (rc == SQLITE_IOERR_WRITE && sqlite3_system_errno(db->handle) == EDQUOT)
        return &outcomes[0];
    if (rc == SQLITE_IOERR_DATA) /* a page does not match its checksum */
        rc = SQLITE_CORRUPT;
    for (size_t i = 0; i < SW_COUNTOF(outcomes); i++) {
        if (outcomes[i].rc == (rc & 0xff))
            return &outcomes[i];
    }
    return &other;
}

enum sw_code sw_db_fail(const struct sw_db *db, int rc, struct sw_err *err)
{
    const struct outcome *o = outcome_of(db, rc);

    if (rc == SQLITE_AUTH) /* the keys could not be loaded (sealed.c) */
        return sw_fail(err, SW_EBAD, "%s", sqlite3_errmsg(db->handle));
    return sw_fail(err, o->code, _("database %s: %s (SQLite %d: %s)"), db->path, _(o->text), rc,
                   rc == SQLITE_IOERR_DATA ? _("a page does not match its checksum")
                   : db->handle != NULL    ? sqlite3_errmsg(db->handle)
                                           : sqlite3_errstr(rc));
}

/* ---- connection --------------------------------------------------------------------------- */

/* Turns off SQLite's statistics of its memory, for which it takes a lock in every allocation. That
 * is only possible before its first use. */
__attribute__((constructor)) static void turn_off_statistics(void)
{
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

enum sw_code sw_db_open(struct sw_db *db, const char *path, int flags, char **text, size_t n,
                        struct sw_err *err)
{
    const char *vfs;
    enum sw_code code;
    int rc;

    *db = (struct sw_db){
        .path = sw_strdup(path), .text = (const char *const *)text, .own = text, .n = n};
    db->stmt = sw_calloc(n, sizeof(*db->stmt));
    if (sqlite3_libversion_number() < SQLITE_NEEDED) {
        sw_db_close(db);
        return sw_fail(err, SW_EBAD, _("SQLite %s is too old, 3.37 or later is needed"),
                       sqlite3_libversion());
    }
    db->pages = sw_page_sums_new(&vfs);
    /* One thread at a time uses a connection, so SQLite's own mutexes would be pure cost. */
    rc = sqlite3_open_v2(path, &db->handle, flags | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE,
                         vfs);
    if (rc == SQLITE_OK) {
        db->sealer = sw_sealer_new(db);
        return SW_OK;
    }
    code = sw_db_fail(db, rc, err);
    sw_db_close(db);
    return code;
}

void sw_db_close(struct sw_db *db)
{
    for (size_t i = 0; i < db->n; i++) {
        sqlite3_finalize(db->stmt[i]);
        free(db->own[i]);
    }
    SW_ASSERT(sqlite3_close(db->handle) == SQLITE_OK);
    sw_sealer_free(db->sealer);
    sw_page_sums_free(db->pages);
    free(db->stmt);
    free(db->own);
    free(db->path);
    *db = (struct sw_db){0};
}

struct sw_db sw_db_view(const struct sw_db *db, const char *const *text, size_t n)
{
    return (struct sw_db){.handle = db->handle,
                          .path = db->path,
                          .text = text,
                          .stmt = sw_calloc(n, sizeof(*db->stmt)),
                          .n = n};
}

void sw_db_end_view(struct sw_db *view)
{
    for (size_t i = 0; i < view->n; i++)
        sqlite3_finalize(view->stmt[i]);
    free(view->stmt);
}

enum sw_code sw_db_exec(struct sw_db *db, const char *sql, struct sw_err *err)
{
    int rc = sqlite3_exec(db->handle, sql, NULL, NULL, NULL);

    return rc == SQLITE_OK ? SW_OK : sw_db_fail(db, rc, err);
}

enum sw_code sw_db_query_int(struct sw_db *db, const char *sql, int64_t *out, struct sw_err *err)
{
    sqlite3_stmt *stmt = NULL;
    int rc = sqlite3_prepare_v2(db->handle, sql, -1, &stmt, NULL);

    if (rc == SQLITE_OK)
        rc = sqlite3_step(stmt);
    if (rc == SQLITE_ROW) {
        *out = sqlite3_column_int64(stmt, 0);
        rc = sqlite3_reset(stmt);
    }
    sqlite3_finalize(stmt);
    return rc == SQLITE_OK ? SW_OK : sw_db_fail(db, rc, err);
}

/* ---- cursors ------------------------------------------------------------------------------ */

struct sw_store_cursor sw_db_cursor(struct sw_db *db, int id)
{
    return (struct sw_store_cursor){.backend = &sw_backend_sqlite, .reader = db, .query = id};
}

/* Returns a non-NULL pointer to the text, because a NULL pointer would bind SQL NULL instead of an
 * empty string. */
static const char *start_of(struct sw_str s)
{
    return s.n == 0 ? "" : s.p;
}

static int bind(sqlite3_stmt *stmt, int at, const struct sw_cell *v)
{
    switch (v->kind) {
    case SW_CELL_INT: return sqlite3_bind_int64(stmt, at, v->i);
    case SW_CELL_REAL: return sqlite3_bind_double(stmt, at, v->d);
    case SW_CELL_TEXT:
        return sqlite3_bind_text64(stmt, at, start_of(v->s), v->s.n, SQLITE_STATIC, SQLITE_UTF8);
    case SW_CELL_BYTES: return sqlite3_bind_blob64(stmt, at, start_of(v->s), v->s.n, SQLITE_STATIC);
    case SW_CELL_NULL: break;
    }
    return sqlite3_bind_null(stmt, at);
}

static int begin(struct sw_store_cursor *u)
{
    struct sw_db *db = u->reader;
    sqlite3_stmt **stmt = &db->stmt[u->query];
    int rc = SQLITE_OK;

    if (*stmt == NULL)
        rc = sqlite3_prepare_v3(db->handle, db->text[u->query], -1, SQLITE_PREPARE_PERSISTENT, stmt,
                                NULL);
    u->answer = *stmt;
    for (size_t i = 0; rc == SQLITE_OK && i < u->n; i++)
        rc = bind(*stmt, (int)i + 1, &u->cell[i]);
    return rc;
}

static struct sw_cell column(sqlite3_stmt *stmt, int at)
{
    int type = sqlite3_column_type(stmt, at);
    struct sw_cell v = {.kind = type == SQLITE_TEXT ? SW_CELL_TEXT : SW_CELL_BYTES};

    if (type == SQLITE_INTEGER)
        return (struct sw_cell){.kind = SW_CELL_INT, .i = sqlite3_column_int64(stmt, at)};
    if (type == SQLITE_FLOAT)
        return (struct sw_cell){.kind = SW_CELL_REAL, .d = sqlite3_column_double(stmt, at)};
    if (type == SQLITE_NULL)
        return (struct sw_cell){.kind = SW_CELL_NULL};
    /* Read text as a blob too, because sqlite3_column_text() may copy the value to add a NUL. */
    v.s.p = sqlite3_column_blob(stmt, at);
    v.s.n = (size_t)sqlite3_column_bytes(stmt, at);
    return v;
}

bool sw_db_row(struct sw_store_cursor *u)
{
    if (u->answer == NULL && u->result == SQLITE_OK)
        u->result = begin(u);
    if (u->result == SQLITE_OK || u->result == SQLITE_ROW)
        u->result = sqlite3_step(u->answer);
    u->n = u->result == SQLITE_ROW ? (size_t)sqlite3_column_count(u->answer) : 0;
    SW_ASSERT(u->n <= SW_CELLS);
    for (size_t i = 0; i < u->n; i++)
        u->cell[i] = column(u->answer, (int)i);
    return u->result == SQLITE_ROW;
}

enum sw_code sw_db_end(struct sw_store_cursor *u, struct sw_err *err)
{
    enum sw_code code = SW_OK;

    if (u->result != SQLITE_OK && u->result != SQLITE_ROW && u->result != SQLITE_DONE)
        code = sw_db_fail(u->reader, u->result, err);
    if (u->answer != NULL) {
        /* The result of sqlite3_reset() is ignored, because it only repeats the last step's
         * error. */
        sqlite3_reset(u->answer);
        sqlite3_clear_bindings(u->answer);
    }
    return code;
}
