/* sqlite.c - the SQLite backend: opening a database, becoming its owner, checkpoints and closing.
 *
 * The database uses WAL with synchronous=FULL, so a commit is durable when it returns. SQLite's
 * automatic checkpoints are off. The WAL is checkpointed when the writer is idle, and before a
 * commit that finds it WAL_LONG pages long. Sustained load thus cannot postpone a checkpoint for
 * ever, and the previous batch is acknowledged without waiting for it.
 *
 * The WAL is limited to 16 MiB because all inputs wait during a checkpoint. With 40 MB,
 * checkpoints caused the slowest 1% of acknowledgements under heavy load. With 4 MB, the pages of
 * small indexes were copied again after every few commits. */
#include "base/text/i18n.h"
#include "service/store/sql/sealed.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <fcntl.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    PAGE = 8192,
    WAL_LONG = (16 << 20) / PAGE, /* WAL pages that trigger a checkpoint before a commit */
    WAL_IDLE = (1 << 20) / PAGE,  /* WAL pages that trigger a checkpoint when idle */
    /* after an incomplete checkpoint, the WAL grows by this many pages before the next attempt */
    WAL_AGAIN = WAL_LONG / 4,
    BUSY_MS = 2000,
};

/* ---- checkpoints -------------------------------------------------------------------------- */

static int note_wal(void *ctx, sqlite3 *handle, const char *schema, int pages)
{
    struct sw_sqlite *s = ctx;

    (void)handle;
    (void)schema;
    if (pages < s->wal) { /* the WAL was fully checkpointed and has restarted */
        s->copied = 0;
        s->checkpoint_at = WAL_LONG;
    }
    s->wal = pages;
    return SQLITE_OK;
}

enum sw_code sw_store_checkpoint(struct sw_sqlite *s, struct sw_err *err)
{
    enum sw_code there = sw_store_check_files(s, err);
    int rc;

    if (there != SW_OK)
        return there;
    /* PASSIVE never waits for readers: it copies only up to the oldest reader's view. */
    rc = sqlite3_wal_checkpoint_v2(s->store.db.handle, NULL, SQLITE_CHECKPOINT_PASSIVE, &s->wal,
                                   &s->copied);
    s->checkpoint_at = s->wal + (s->copied == s->wal ? WAL_LONG : WAL_AGAIN);
    sw_store_note_files(s);
    return rc == SQLITE_OK || rc == SQLITE_BUSY ? SW_OK : sw_db_fail(&s->store.db, rc, err);
}

/* Checkpoints and truncates the WAL, so that no old data remains in it. If `waits` is true, waits
 * up to two seconds for readers. A reader that is still in the way is not an error; after an
 * erasure or purge, the backend tries again when idle. */
static enum sw_code truncate_wal(struct sw_sqlite *s, bool waits, struct sw_err *err)
{
    int rc;

    sqlite3_busy_timeout(s->store.db.handle, waits ? BUSY_MS : 0);
    rc =
        sqlite3_wal_checkpoint_v2(s->store.db.handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    sqlite3_busy_timeout(s->store.db.handle, BUSY_MS);
    sw_store_note_files(s);
    s->wal_has_erased = s->wal_has_erased && rc != SQLITE_OK;
    /* SQLITE_BUSY only means that a reader is still using the WAL. If the WAL holds erased data,
     * idle() tries again later. */
    if (rc == SQLITE_OK || rc == SQLITE_BUSY)
        return s->in_memory ? SW_OK : sw_directory_sync(s->store.db.path, err);
    return sw_db_fail(&s->store.db, rc, err);
}

/* Stops all further writes if the error `rc` leaves the disk in an unknown state. Returns `rc`. */
static enum sw_code stop_on_error(struct sw_sqlite *s, enum sw_code rc)
{
    int on = 1;

    if (!sw_store_is_fatal(rc) || s->store.stopped)
        return rc;
    s->store.stopped = true;
    /* The disk's state is unknown, so stop SQLite from checkpointing the WAL when the connection is
     * closed. */
    sqlite3_db_config(s->store.db.handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, on, NULL);
    return rc;
}

static enum sw_code idle(void *handle, struct sw_err *err)
{
    struct sw_sqlite *s = handle;
    enum sw_code rc;

    if (s->store.stopped)
        return SW_OK;
    rc = s->wal_has_erased               ? truncate_wal(s, false, err)
         : s->wal - s->copied < WAL_IDLE ? sw_store_check_files(s, err)
                                         : sw_store_checkpoint(s, err);
    if (rc != SW_OK)
        return stop_on_error(s, rc);
    if (!s->store.rotation.is_running || s->is_rotation_stuck)
        return s->wal_has_erased ? SW_EBUSY : SW_OK;
    rc = sw_store_continue_rotation(&s->store, err);
    if (rc != SW_EBAD)
        return rc == SW_OK ? SW_EBUSY : stop_on_error(s, rc);
    /* An old row is damaged. That ends the rotation's slices, but new rows can still be written. */
    s->is_rotation_stuck = true;
    return err->code = SW_EUNKNOWN;
}

static bool holds_erased(void *handle)
{
    const struct sw_sqlite *s = handle;

    return s->wal_has_erased;
}

/* ---- commits ------------------------------------------------------------------------------ */

static enum sw_code before_commit(struct sw_store *store, const struct sw_commit *c,
                                  struct sw_err *err)
{
    (void)err;
    if (c == NULL && store->has_erased)
        SW_CONTAINER(store, struct sw_sqlite, store)->wal_has_erased = true;
    if (c != NULL &&
        c->erasure != NULL) /* the copies from before upgrades still hold the erased data */
        sw_store_drop_copies(&store->db);
    return SW_OK;
}

static enum sw_code commit(void *handle, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_sqlite *s = handle;
    enum sw_code rc = SW_OK;

    if (!s->store.stopped && s->wal >= s->checkpoint_at)
        rc = sw_store_checkpoint(s, err);
    /* Try the commit even if the checkpoint found the disk full, because the WAL file may still
     * have unused space. */
    if (rc == SW_OK || rc == SW_EFULL)
        rc = sw_store_commit(&s->store, c, err);
    if (rc == SW_OK && c->fx != NULL && !s->in_memory)
        s->has_started = true;
    if (rc == SW_OK && (c->erasure != NULL || c->new_key != NULL || c->unused != NULL ||
                        (c->purge != NULL && c->purge->done))) {
        s->wal_has_erased = true;
        rc = truncate_wal(s, c->new_key != NULL, err);
    } else if (rc == SW_OK) {
        rc = sw_store_check_files(s, err);
    }
    return stop_on_error(s, rc);
}

/* ---- the steps of opening, in order ------------------------------------------------------- */

static enum sw_code lock_directory(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    enum sw_code rc;
    int fd;

    if (s->in_memory)
        return SW_OK;
    rc = sw_directory_check(where, err);
    if (rc == SW_OK)
        rc = sw_directory_lock(where, &s->lock, err);
    if (rc != SW_OK)
        return rc;
    /* Create the file here to set its permissions, which the WAL inherits. A failure is ignored,
     * because SQLite reports it better. */
    fd = open(where, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    if (fd >= 0)
        close(fd);
    return SW_OK;
}

static enum sw_code connect_to(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;

    size_t n;
    char **all = sw_owner_statements(true, &n);

    return sw_db_open(&s->store.db, where, flags, all, n, err);
}

static enum sw_code check_owner_program(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    enum sw_code rc =
        sw_db_exec(&s->store.db, "PRAGMA busy_timeout = 2000; PRAGMA trusted_schema = OFF;", err);

    (void)where;
    if (rc == SW_OK)
        rc = sw_check_ours(&s->store.db, err);
    if (rc != SW_OK) /* leave a refused database and its WAL as they are */
        sqlite3_db_config(s->store.db.handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    return rc;
}

/* Switches to WAL mode and checks the result, because SQLite silently stays in the old mode if it
 * cannot change it. */
static enum sw_code begin_wal(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    int64_t is_wal = 0;
    int64_t pages = 0;
    const char *wal = "PRAGMA journal_mode = WAL";
    enum sw_code rc = sw_db_exec(&s->store.db, PAGE_SIZE_PRAGMA, err);

    if (rc == SW_OK)
        rc = sw_db_query_int(&s->store.db, "PRAGMA page_count", &pages, err);
    if (rc == SW_OK && pages == 0 && !s->in_memory)
        rc = sw_page_sums_add(&s->store.db, wal, err);
    else if (rc == SW_OK)
        rc = sw_db_exec(&s->store.db, wal, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(&s->store.db, "SELECT journal_mode = 'wal' FROM pragma_journal_mode",
                             &is_wal, err);
    if (rc == SW_OK && is_wal == 0 && !s->in_memory)
        rc = sw_fail(err, SW_EIO,
                     _("database %s cannot keep a write-ahead log here; use a local disk"), where);
    return rc;
}

static enum sw_code configure(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    /* Retain the WAL file after closing, because a reader without write permission cannot create
     * it. */
    int keep_wal = 1;

    (void)where;
    sqlite3_file_control(s->store.db.handle, "main", SQLITE_FCNTL_PERSIST_WAL, &keep_wal);
    /* Track the WAL's length. Installing this hook also turns off SQLite's automatic
     * checkpoints. */
    sqlite3_wal_hook(s->store.db.handle, note_wal, s);
    /* The page cache has 32 MiB, so that the tables `hit_journal` and `hit` of 100 000 households
     * both fit while the first is merged into the second (sql/persisted.c). */
    return sw_db_exec(&s->store.db,
                      "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;"
                      "PRAGMA secure_delete = ON; PRAGMA cache_size = -32768;"
                      "PRAGMA journal_size_limit = 67108864;",
                      err);
}

static enum sw_code bring_up_to_date(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    (void)where;
    return sw_migrate(&s->store.db, sw_migrations, sw_migration_count, err);
}

static enum sw_code check(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    (void)where;
    return sw_store_check(s, err);
}

/* Checkpoints the WAL left by the process that last wrote to the database. If that process stopped
 * after a failed fsync, some pages may exist only in the page cache although the kernel regards
 * them as written. The checkpoint writes them again. */
static enum sw_code flush_old_wal(struct sw_sqlite *s, const char *where, struct sw_err *err)
{
    (void)where;
    return truncate_wal(s, true, err);
}

/* The steps of opening a database. Each relies on the previous ones. */
static enum sw_code (*const opening[])(struct sw_sqlite *s, const char *where,
                                       struct sw_err *err) = {
    lock_directory,   connect_to, check_owner_program, begin_wal, configure,
    bring_up_to_date, check,      flush_old_wal,
};

/* Loads the keys, from `key_file` unless the database still holds the county key, and fills in
 * those of *lease. Then gives a new database its first data key, or rotates to a newer key in the
 * file. Returns SW_EBAD if the file does not open the database. */
static enum sw_code unlock(struct sw_sqlite *s, const char *key_file, struct sw_lease *lease,
                           struct sw_err *err)
{
    bool has_rotated = false;
    enum sw_code rc = sw_store_load_keys(&s->store, key_file, lease, &has_rotated, err);

    if (rc != SW_OK || (!has_rotated && s->store.db.sealer->keys.data.n > 0))
        return rc;
    if (!has_rotated)
        rc = sw_sealer_add_key(s->store.db.sealer, err);
    s->wal_has_erased = s->wal_has_erased || has_rotated;
    return rc == SW_OK ? truncate_wal(s, true, err) : rc;
}

/* Deletes the pseudonym key from the table `meta` and stores its fingerprint there instead, in one
 * transaction. */
static enum sw_code replace_key_by_fingerprint(struct sw_db *db,
                                               const char fingerprint[SW_FINGERPRINT_SIZE],
                                               struct sw_err *err)
{
    struct sw_buf sql = {0};
    enum sw_code rc;

    sw_buf_printf(&sql,
                  "BEGIN IMMEDIATE; INSERT OR REPLACE INTO meta VALUES ('" SW_FINGERPRINT_NAME
                  "', '%.*s'); DELETE FROM meta WHERE name = 'key'; COMMIT",
                  SW_FINGERPRINT_SIZE, fingerprint);
    rc = sw_db_exec(db, sql.p, err);
    if (rc != SW_OK)
        (void)sw_db_exec(db, "ROLLBACK", NULL);
    sw_buf_free(&sql);
    return rc;
}

/* Moves the pseudonym key from the database into `file`, or reads it from `file` if it was moved
 * earlier (sw_backend.move_key). The file is written before the key leaves the database, so a crash
 * in between leaves two identical copies. */
static enum sw_code move_key(void *handle, const char *file, struct sw_lease *lease,
                             struct sw_err *err)
{
    struct sw_sqlite *s = handle;
    char fingerprint[SW_FINGERPRINT_SIZE];
    struct sw_key_file keys = {.county = lease->key};
    enum sw_code rc;

    if (!lease->has_key)
        return unlock(s, file, lease, err);
    sw_key_fingerprint(&lease->key, fingerprint);
    rc = sw_key_store(file, &keys, err);
    sw_key_file_free(&keys);
    if (rc == SW_OK)
        rc = replace_key_by_fingerprint(&s->store.db, fingerprint, err);
    lease->has_key = rc != SW_OK;
    if (rc == SW_OK)
        rc = truncate_wal(s, true, err);
    return rc == SW_OK ? unlock(s, file, lease, err) : rc;
}

/* Merges the journals, so that the tables of a closed database are complete by themselves. After a
 * failure the journals simply remain. */
static enum sw_code merge_before_closing(struct sw_sqlite *s)
{
    enum sw_code rc = sw_db_exec(&s->store.db, "BEGIN", NULL);

    if (rc == SW_OK)
        rc = sw_store_merge_journals(&s->store.db, NULL);
    return rc == SW_OK ? sw_db_exec(&s->store.db, "COMMIT", NULL) : rc;
}

static void close_store(void *handle)
{
    struct sw_sqlite *s = handle;

    /* Closing checkpoints the WAL, which must not happen if the database's files were replaced
     * meanwhile. Check that first. */
    if (!s->store.stopped)
        (void)stop_on_error(s, sw_store_check_files(s, NULL));
    if (!s->store.stopped && s->has_started)
        (void)stop_on_error(s, merge_before_closing(s));
    sw_store_close(&s->store);
    if (s->lock >= 0)
        close(s->lock);
    free(s);
}

static enum sw_code open_store(void **handle, const char *where, struct sw_lease *out,
                               struct sw_err *err)
{
    struct sw_sqlite *s = sw_calloc(1, sizeof(*s));
    enum sw_code rc = SW_OK;

    s->in_memory = strcmp(where, ":memory:") == 0;
    s->lock = -1;
    s->store = (struct sw_store){.before_commit = before_commit, .rejected = -1};
    s->checkpoint_at = WAL_LONG;
    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(opening); i++)
        rc = opening[i](s, where, err);
    if (rc == SW_OK)
        rc = sw_store_take_over(&s->store, 0, out, err);
    if (rc == SW_OK && out->has_key)
        rc = unlock(s, NULL, out, err);
    /* Check for a full disk, which SQLite reports as a plain I/O error when it cannot create or
     * extend the WAL or shared-memory file. */
    if (rc == SW_EIO && !s->in_memory && sw_directory_is_full(where))
        rc = sw_fail(err, SW_EFULL, _("database %s: the disk is full; free some space on it"),
                     where);
    if (rc == SW_OK)
        *handle = s;
    else
        close_store(s);
    return rc;
}

static bool is_missing(const char *where)
{
    struct stat st;

    return stat(where, &st) != 0 || st.st_size == 0;
}

static enum sw_code check_usable(const char *where, struct sw_buf *report, struct sw_err *err)
{
    static const sw_time no_deadline = 0;
    void *reader;
    enum sw_code rc = sw_directory_check(where, err);

    sw_buf_printf(report, "SQLite %s: %s\n", sqlite3_libversion(), where);
    if (rc != SW_OK || is_missing(where))
        return rc;
    rc = sw_store_open_reader(&reader, where, &no_deadline, NULL, err);
    if (rc != SW_OK)
        return rc;
    rc = sw_store_check_statements(reader, report, err);
    sw_store_close_reader(reader);
    return rc;
}

const struct sw_backend sw_backend_sqlite = {
    .name = "sqlite",
    .is_missing = is_missing,
    .check = check_usable,
    .open = open_store,
    .move_key = move_key,
    .commit = commit,
    .read_log = sw_store_read_log,
    .read_outbox = sw_store_read_outbox,
    .read_gaps = sw_store_read_gaps,
    .read_bundle = sw_store_read_bundle,
    .idle = idle,
    .holds_erased = holds_erased,
    .close = close_store,
    .open_reader = sw_store_open_reader,
    .use_key_file = sw_store_use_key_file,
    .check_key = sw_store_check_key,
    .row = sw_db_row,
    .end = sw_db_end,
    .copy = sw_store_copy,
    .close_reader = sw_store_close_reader,
    .replace = sw_store_replace,
};
