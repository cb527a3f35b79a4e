/* driver.c - a thin wrapper around SQLite: connections, cached statements, parameters, columns and
 * error codes. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "service/store/sql/sealed.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <errno.h>
#include <shouwang/base/mem.h>

/* ---- results as codes --------------------------------------------------------------------- */

/* Maps SQLite's results to error codes and messages. Any other result means a bug or a damaged
 * file, and gives SW_EBAD. */
static const struct outcome {
    int rc; /* SQLite's primary result code */
    enum sw_code code;
    const char *text;
} outcomes[] = {
    {SQLITE_FULL, SW_EFULL, N_("the disk is full; free some space on it")},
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

    if (rc == SQLITE_AUTH) /* the keys could not be loaded (sql/sealed.c) */
        return sw_fail(err, SW_EBAD, "%s", sqlite3_errmsg(db->handle));
    return sw_fail(err, o->code, _("database %s: %s (SQLite %d: %s)"), db->path, _(o->text), rc,
                   rc == SQLITE_IOERR_DATA ? _("a page does not match its checksum")
                   : db->handle != NULL    ? sqlite3_errmsg(db->handle)
                                           : sqlite3_errstr(rc));
}

/* ---- the SQL functions seal() and unseal() ------------------------------------------------ */

static struct sw_str bytes_of(sqlite3_value *v)
{
    const char *p = sqlite3_value_blob(v);

    return (struct sw_str){p, (size_t)sqlite3_value_bytes(v)};
}

static void convert(sqlite3_context *call, int n, sqlite3_value **arg, bool seals)
{
    char digits[SW_INT_SIZE];
    struct sw_str row = SW_STR("");
    struct sw_str value;
    struct sw_err err = {.code = SW_OK};
    enum sw_code rc;

    if (sqlite3_value_type(arg[1]) == SQLITE_NULL || (n == 2 && sqlite3_value_bytes(arg[1]) == 0)) {
        sqlite3_result_value(call, arg[1]);
        return;
    }
    if (n == 3 && sqlite3_value_type(arg[2]) == SQLITE_INTEGER) /* SQLite would allocate for this */
        row = (struct sw_str){digits, sw_int_format(sqlite3_value_int64(arg[2]), digits)};
    else if (n == 3)
        row = bytes_of(arg[2]);
    value = bytes_of(arg[1]);
    rc = (seals ? sw_sealer_seal : sw_sealer_unseal)(sqlite3_user_data(call), bytes_of(arg[0]), row,
                                                     &value, &err);
    if (rc != SW_OK) {
        sqlite3_result_error(call, err.text, -1);
        sqlite3_result_error_code(call, rc == SW_EUNKNOWN ? SQLITE_CORRUPT : SQLITE_AUTH);
    } else if (seals) {
        sqlite3_result_blob64(call, value.p, value.n, SQLITE_TRANSIENT);
    } else {
        sqlite3_result_text64(call, value.p, value.n, SQLITE_TRANSIENT, SQLITE_UTF8);
    }
}

static void seal(sqlite3_context *call, int n, sqlite3_value **arg)
{
    convert(call, n, arg, true);
}

static void unseal(sqlite3_context *call, int n, sqlite3_value **arg)
{
    convert(call, n, arg, false);
}

/* ---- connection --------------------------------------------------------------------------- */

/* Turns off SQLite's statistics of its memory, for which it takes a lock in every allocation. That
 * is only possible before its first use. */
__attribute__((constructor)) static void turn_off_statistics(void)
{
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

static enum sw_code exec(struct sw_db *db, const char *sql, struct sw_err *err)
{
    int rc = sqlite3_exec(db->handle, sql, NULL, NULL, NULL);

    return rc == SQLITE_OK ? SW_OK : sw_db_fail(db, rc, err);
}

static enum sw_code check(struct sw_db *db, const char *sql, struct sw_err *err)
{
    sqlite3_stmt *stmt = NULL;
    int rc = sqlite3_prepare_v2(db->handle, sql, -1, &stmt, NULL);

    sqlite3_finalize(stmt);
    return rc == SQLITE_OK ? SW_OK : sw_db_fail(db, rc, err);
}

static bool expect_one_row(struct sw_db *db, bool waits)
{
    (void)waits;
    return sqlite3_changes(db->handle) == 1;
}

static bool is_writing(const struct sw_db *db)
{
    return sqlite3_get_autocommit(db->handle) == 0;
}

static int64_t last_entry(const struct sw_db *db)
{
    return sqlite3_last_insert_rowid(db->handle);
}

static void finalize(void *stmt)
{
    sqlite3_finalize(stmt);
}

static void close_handle(struct sw_db *db)
{
    SW_ASSERT(sqlite3_close(db->handle) == SQLITE_OK);
    sw_page_sums_free(db->pages);
}

static const struct sw_driver driver = {
    .backend = &sw_backend_sqlite,
    .exec = exec,
    .check = check,
    .expect_one_row = expect_one_row,
    .is_writing = is_writing,
    .last_entry = last_entry,
    .finalize = finalize,
    .close = close_handle,
};

enum sw_code sw_db_open(struct sw_db *db, const char *path, int flags, char **text, size_t n,
                        struct sw_err *err)
{
    const char *vfs;
    struct sw_page_sums *pages = sw_page_sums_new(&vfs);
    sqlite3 *handle;
    /* One thread at a time uses a connection, so SQLite's own mutexes would be pure cost. */
    int rc =
        sqlite3_open_v2(path, &handle, flags | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE, vfs);
    enum sw_code code = SW_OK;

    sw_db_init(db, &driver, handle, path, text, n);
    db->pages = pages;
    if (sqlite3_libversion_number() < SQLITE_NEEDED)
        code = sw_fail(err, SW_EBAD, _("SQLite %s is too old, 3.37 or later is needed"),
                       sqlite3_libversion());
    else if (rc != SQLITE_OK)
        code = sw_db_fail(db, rc, err);
    for (int args = 2; code == SW_OK && args <= 3; args++) {
        sqlite3_create_function(handle, "seal", args, SQLITE_UTF8, db->sealer, seal, NULL, NULL);
        sqlite3_create_function(handle, "unseal", args, SQLITE_UTF8, db->sealer, unseal, NULL,
                                NULL);
    }
    if (code != SW_OK)
        sw_db_close(db);
    return code;
}

/* ---- cursors ------------------------------------------------------------------------------ */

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
    sqlite3_stmt *stmt = db->stmt[u->query];
    int rc = SQLITE_OK;

    if (stmt == NULL)
        rc = sqlite3_prepare_v3(db->handle, db->text[u->query], -1, SQLITE_PREPARE_PERSISTENT,
                                &stmt, NULL);
    u->answer = db->stmt[u->query] = stmt;
    for (size_t i = 0; rc == SQLITE_OK && i < u->n; i++)
        rc = bind(stmt, (int)i + 1, &u->cell[i]);
    return rc;
}

/* Finds the column once, where sqlite3_column_type() and its relatives would each find it again.
 * Its value needs no protection, since the connection has no mutex. */
static struct sw_cell column(sqlite3_stmt *stmt, int at)
{
    sqlite3_value *value = sqlite3_column_value(stmt, at);
    const int type = sqlite3_value_type(value);
    struct sw_cell v = {.kind = type == SQLITE_TEXT ? SW_CELL_TEXT : SW_CELL_BYTES};

    if (type == SQLITE_INTEGER)
        return (struct sw_cell){.kind = SW_CELL_INT, .i = sqlite3_value_int64(value)};
    if (type == SQLITE_FLOAT)
        return (struct sw_cell){.kind = SW_CELL_REAL, .d = sqlite3_value_double(value)};
    if (type == SQLITE_NULL)
        return (struct sw_cell){.kind = SW_CELL_NULL};
    /* Read text as a blob too, because sqlite3_value_text() may copy the value to add a NUL. */
    v.s = bytes_of(value);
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
