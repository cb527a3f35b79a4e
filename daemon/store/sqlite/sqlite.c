/* sqlite.c - the SQLite backend: opening a database, becoming its owner, checkpoints and closing.
 *
 * The database uses WAL with synchronous=FULL, so a commit is durable when it returns. SQLite's
 * automatic checkpoints are off. The WAL is checkpointed when the writer is idle, and before a
 * commit that finds it WAL_LONG pages long. Sustained load thus cannot postpone a checkpoint for
 * ever, and the previous batch is acknowledged without waiting for it.
 *
 * The WAL is limited to 16 MiB because all inputs wait during a checkpoint. With 40 MB,
 * checkpoints caused the slowest 1% of acknowledgements under heavy load (benchmark row 19). With 4
 * MB, the pages of small indexes were copied again after every few commits (row 2). */
#include "sqlite.h"
#include <fcntl.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

/* A page of 8 KiB holds about 16 events. Both reading and writing were measured to be a fifth
 * faster than with SQLite's default of 4 KiB. */
#define PAGE_SIZE_PRAGMA "PRAGMA page_size = 8192;"

enum {
    PAGE = 8192,
    WAL_LONG = (16 << 20) / PAGE, /* WAL pages that trigger a checkpoint before a commit */
    WAL_IDLE = (1 << 20) / PAGE,  /* WAL pages that trigger a checkpoint when idle */
    /* after an incomplete checkpoint, the WAL grows by this many pages before the next attempt */
    WAL_AGAIN = WAL_LONG / 4,
    BUSY_MS = 2000,
};

/* An SQL prefix that protects the newest 500 rejected inputs of each feed from deletion, however
 * many the other feeds cause. It defines the table `spared`, with the id above which each feed's
 * rows must stay. It skips from feed to feed through the index, because it runs in every commit
 * with a rejected input. */
#define SPARED                                                                                     \
    "WITH RECURSIVE feeds(name) AS (SELECT min(feed) FROM rejected UNION ALL SELECT"               \
    " (SELECT min(feed) FROM rejected WHERE feed > name) FROM feeds WHERE name NOT NULL),"         \
    " spared AS MATERIALIZED (SELECT name, (SELECT id FROM rejected WHERE feed = name"             \
    " ORDER BY id DESC LIMIT 1 OFFSET 500) AS above FROM feeds) "

static const char *const texts[STORE_TEXTS] = {
    [TEXT_BEGIN] = "BEGIN IMMEDIATE",
    [TEXT_COMMIT] = "COMMIT",
    [TEXT_ROLLBACK] = "ROLLBACK",
    [TEXT_FENCE] = "UPDATE part SET pos = ?3, n_event = n_event + ?4, n_reply = n_reply + ?5,"
                   " n_fate = n_fate + ?6, n_tick = n_tick + ?7, n_rules = n_rules + ?8,"
                   " n_history = n_history + ?9, n_outage = n_outage + ?10,"
                   " n_restored = n_restored + ?11, n_program = n_program + ?12,"
                   " n_refusals = n_refusals + ?13 WHERE part = 0 AND epoch = ?1 AND pos = ?2",
    [TEXT_OWNER] = "SELECT epoch, pos FROM part WHERE part = 0",
    [TEXT_EVENT] = "INSERT INTO event (seq, now, kind, body) "
                   "VALUES (?1, ?2, ?3, seal('event.body', ?4, ?1))",
    [TEXT_BUNDLE] = "INSERT INTO bundle (digest, body) SELECT ?1, seal('bundle.body', ?2)"
                    " WHERE NOT EXISTS (SELECT 1 FROM bundle WHERE digest = ?1)",
    [TEXT_IDENTITY] =
        "INSERT INTO identity (token, value) VALUES (?1, seal('identity.value', ?2, ?1))",
    [TEXT_ACTIVATION] = "INSERT INTO activation (number, seq, at, digest, version, origin, person,"
                        " reason, preview) VALUES (?1, ?2, ?3, ?4, ?5, ?6,"
                        " seal('activation.person', ?7), seal('activation.reason', ?8), ?9)",
    [TEXT_AUDIT] = "INSERT INTO trace VALUES (?1, ?2, ?3, ?4, seal('trace.person', ?5),"
                   " seal('trace.data', ?6))",
    [TEXT_CASE] =
        "INSERT INTO cases (number, household, area, place, name, state, level, outcome, owner,"
        " causes, rules, score, opened, updated, due)"
        " VALUES (?1, ?2, ?3, seal('cases.place', ?4), seal('cases.name', ?5), ?6, ?7, ?8, ?9,"
        " seal('cases.causes', ?10), ?11, ?12, ?13, ?14, ?15)"
        " ON CONFLICT (number) DO UPDATE SET household = ?2, area = ?3, place = excluded.place,"
        " name = excluded.name, level = ?7, outcome = ?8, owner = ?9,"
        " causes = excluded.causes, rules = ?11,"
        " score = ?12, opened = ?13, updated = ?14, due = ?15",
    /* This is separate because assigning even an unchanged state rewrites the index of open cases.
     */
    [TEXT_CASE_STATE] = "UPDATE cases SET state = ?2 WHERE number = ?1 AND state <> ?2",
    [TEXT_STEP] = "INSERT INTO step (number, at, kind, actor, text, seq, data, content, hash, link)"
                  " VALUES (?1, ?2, ?3, seal('step.actor', ?4), seal('step.text', ?5), ?6,"
                  " seal('step.data', ?7), ?8, ?9, ?10)",
    [TEXT_STEP_BEFORE] =
        "SELECT unseal('cases.salt', salt), (SELECT hash FROM step WHERE number = ?1"
        " ORDER BY id DESC LIMIT 1) FROM cases WHERE number = ?1",
    [TEXT_SALT] = "UPDATE cases SET salt = seal('cases.salt', ?2) WHERE number = ?1",
    [TEXT_HEAD] = "SELECT n_step, head FROM part WHERE part = 0",
    [TEXT_HEAD_SET] = "UPDATE part SET n_step = ?1, head = ?2 WHERE part = 0",
    [TEXT_MESSAGE] = "INSERT INTO message (id, number, kind, gateway, receiver, body, created,"
                     " expires, next_at, rank) VALUES (?1, ?2, ?3, ?4,"
                     " seal('message.receiver', ?5), seal('message.body', ?6), ?7, ?8, ?7, ?9)",
    [TEXT_TASK] = "INSERT INTO task (household, area, rule, text, opened, unseen)"
                  " VALUES (?1, ?2, ?3, seal('task.text', ?4), ?5, ?6)"
                  " ON CONFLICT (household, rule) WHERE closed IS NULL"
                  " DO UPDATE SET text = excluded.text",
    [TEXT_TASK_END] = "UPDATE task SET closed = ?3 WHERE household = ?1 AND rule = ?2"
                      " AND closed IS NULL",
    [TEXT_TASKS_SEEN] = "UPDATE task SET unseen = 0, closed = nullif(?3, 0) WHERE rule = ?1"
                        " AND opened >= ?2 AND unseen AND closed IS NULL",
    [TEXT_STATUS] = "UPDATE message SET state = 2, fate = ?2, detail = seal('message.detail', ?3),"
                    " fate_at = ?4 WHERE id = ?1",
    [TEXT_OUTBOX] = "UPDATE message SET state = iif(state = 2, 2, ?2), attempts = ?3, next_at = ?4,"
                    " detail = iif(state = 2, detail,"
                    " coalesce(seal('message.detail', ?5), detail)) WHERE id = ?1",
    [TEXT_REJECTED] =
        "INSERT INTO rejected (at, door, reason, text, body, sender, feed, is_whole, row_key,"
        " import) VALUES (?1, ?2, ?3, seal('rejected.text', ?4),"
        " seal('rejected.body', ?5), ?6, ?7, ?8, ?9, ?10)"
        " ON CONFLICT (row_key) WHERE row_key <> 0 AND ended = 0 DO UPDATE"
        " SET reason = excluded.reason, text = excluded.text, body = excluded.body,"
        " is_whole = excluded.is_whole, import = iif(import = excluded.import, import, 0)",
    [TEXT_CHANGE_REJECTED] =
        "UPDATE rejected SET reason = coalesce(?2, reason),"
        " text = coalesce(seal('rejected.text', ?3), text), ended = ?4,"
        " note = seal('rejected.note', ?5) WHERE ended = 0 AND id = iif(?1 <> 0, ?1, (SELECT id"
        " FROM rejected WHERE row_key = ?6 AND row_key <> 0 AND ended = 0))",
    [TEXT_RETRACT_REJECTED] = "UPDATE rejected SET ended = ?1, note = seal('rejected.note', ?2)"
                              " WHERE row_key <> 0 AND ended = 0 AND import = ?3",
    [TEXT_REFUSAL] = "INSERT INTO refusal (reason, n) VALUES (?1, 1)"
                     " ON CONFLICT (reason) DO UPDATE SET n = n + 1",
    [TEXT_TRIM_REJECTED] =
        SPARED "DELETE FROM rejected WHERE id IN (SELECT id FROM spared CROSS JOIN rejected"
               " ON feed = name AND id <= min(above, (SELECT max(id) FROM rejected) - 100000)) "
               "RETURNING length(body)",
    [TEXT_DROP_REJECTED] =
        SPARED "DELETE FROM rejected WHERE id = (SELECT min((SELECT min(id) FROM rejected"
               " WHERE feed = name)) FROM spared WHERE above NOT NULL) RETURNING length(body)",
    [TEXT_TAKE_OVER] = "UPDATE part SET epoch = epoch + 1 WHERE part = 0 RETURNING epoch, pos",
    [TEXT_META] = "SELECT value FROM meta WHERE name = ?1",
    /* Selects the next table for the background check for damage (scrub.c). Tables without rowid
     * are left out, because each start reads the large ones anyway. So is the table of rejected
     * inputs, which need not hold valid UTF-8. */
    [TEXT_SCRUB_NEXT] = "SELECT name FROM pragma_table_list WHERE schema = 'main' AND NOT wr"
                        " AND type = 'table' AND name NOT LIKE 'sqlite%' AND name <> 'rejected'"
                        " ORDER BY name <= ?1, name LIMIT 1",
    [TEXT_READ_LOG] = "SELECT seq, now, kind, unseal('event.body', body, seq) FROM event"
                      " WHERE seq > ?1 ORDER BY seq",
    [TEXT_READ_POSITIONS] = "SELECT seq FROM event WHERE seq > ?1 ORDER BY seq",
    [TEXT_READ_CASES] = "SELECT number, household, area, state FROM cases ORDER BY number",
    [TEXT_READ_OUTBOX] = "SELECT id, number, kind, gateway, unseal('message.receiver', receiver),"
                         " unseal('message.body', body), created, expires, state, attempts,"
                         " next_at, rank FROM message WHERE state <> 2 ORDER BY id",
    [TEXT_READ_BUNDLE] = "SELECT unseal('bundle.body', body) FROM bundle WHERE digest = ?1",
    [TEXT_GAPS] =
        "REPLACE INTO gaps (feed, publisher, missing, open, lost) VALUES (?1, ?2, ?3, ?4, ?5)",
    [TEXT_READ_GAPS] = "SELECT feed, publisher, missing, open, lost FROM gaps",
};

/* ---- checkpoints -------------------------------------------------------------------------- */

static int note_wal(void *ctx, sqlite3 *handle, const char *schema, int pages)
{
    struct sw_store *s = ctx;

    (void)handle;
    (void)schema;
    if (pages < s->wal) { /* the WAL was fully checkpointed and has restarted */
        s->copied = 0;
        s->checkpoint_at = WAL_LONG;
    }
    s->wal = pages;
    return SQLITE_OK;
}

enum sw_code sw_store_checkpoint(struct sw_store *s, struct sw_err *err)
{
    enum sw_code there = sw_store_check_files(s, err);
    int rc;

    if (there != SW_OK)
        return there;
    /* PASSIVE never waits for readers: it copies only up to the oldest reader's view. */
    rc = sqlite3_wal_checkpoint_v2(s->db.handle, NULL, SQLITE_CHECKPOINT_PASSIVE, &s->wal,
                                   &s->copied);
    s->checkpoint_at = s->wal + (s->copied == s->wal ? WAL_LONG : WAL_AGAIN);
    sw_store_note_files(s);
    return rc == SQLITE_OK || rc == SQLITE_BUSY ? SW_OK : sw_db_fail(&s->db, rc, err);
}

enum sw_code sw_store_truncate_wal(struct sw_store *s, bool waits, struct sw_err *err)
{
    int rc;

    sqlite3_busy_timeout(s->db.handle, waits ? BUSY_MS : 0);
    rc = sqlite3_wal_checkpoint_v2(s->db.handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    sqlite3_busy_timeout(s->db.handle, BUSY_MS);
    sw_store_note_files(s);
    s->wal_has_erased = s->wal_has_erased && rc != SQLITE_OK;
    /* SQLITE_BUSY only means that a reader is still using the WAL. If the WAL holds erased data,
     * idle() tries again later. */
    if (rc == SQLITE_OK || rc == SQLITE_BUSY)
        return s->in_memory ? SW_OK : sw_directory_sync(s->db.path, err);
    return sw_db_fail(&s->db, rc, err);
}

enum sw_code sw_store_stop_on_error(struct sw_store *s, enum sw_code rc)
{
    int on = 1;

    if (rc == SW_OK || rc == SW_EFULL || rc == SW_EBUSY || rc == SW_EINVALID || s->stopped)
        return rc;
    s->stopped = true;
    /* The disk's state is unknown, so stop SQLite from checkpointing the WAL when the connection is
     * closed. */
    sqlite3_db_config(s->db.handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, on, NULL);
    return rc;
}

static enum sw_code idle(void *handle, struct sw_err *err)
{
    struct sw_store *s = handle;
    enum sw_code rc;

    if (s->stopped)
        return SW_OK;
    rc = s->wal_has_erased               ? sw_store_truncate_wal(s, false, err)
         : s->wal - s->copied < WAL_IDLE ? sw_store_check_files(s, err)
                                         : sw_store_checkpoint(s, err);
    if (rc != SW_OK)
        return sw_store_stop_on_error(s, rc);
    if (!s->rotation.is_running || s->scrub.found)
        return sw_store_scrub(s, err);
    rc = sw_store_continue_rotation(s, err);
    if (rc != SW_EBAD)
        return rc == SW_OK ? SW_EBUSY : sw_store_stop_on_error(s, rc);
    /* An old row is damaged. That ends the rotation's slices, but new rows can still be written. */
    s->scrub.found = true;
    return err->code = SW_EUNKNOWN;
}

/* ---- the steps of opening, in order ------------------------------------------------------- */

static enum sw_code lock_directory(struct sw_store *s, const char *where, struct sw_err *err)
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

static enum sw_code connect_to(struct sw_store *s, const char *where, struct sw_err *err)
{
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;

    size_t n;
    char **all = sw_persisted_statements(texts, STORE_TEXTS, true, &n);

    return sw_db_open(&s->db, where, flags, all, n, err);
}

static enum sw_code check_owner_program(struct sw_store *s, const char *where, struct sw_err *err)
{
    enum sw_code rc =
        sw_db_exec(&s->db, "PRAGMA busy_timeout = 2000; PRAGMA trusted_schema = OFF;", err);

    (void)where;
    return rc == SW_OK ? sw_check_ours(&s->db, err) : rc;
}

/* Switches to WAL mode and checks the result, because SQLite silently stays in the old mode if it
 * cannot change it. */
static enum sw_code begin_wal(struct sw_store *s, const char *where, struct sw_err *err)
{
    int64_t is_wal = 0;
    int64_t pages = 0;
    const char *wal = "PRAGMA journal_mode = WAL";
    enum sw_code rc = sw_db_exec(&s->db, PAGE_SIZE_PRAGMA, err);

    if (rc == SW_OK)
        rc = sw_db_query_int(&s->db, "PRAGMA page_count", &pages, err);
    if (rc == SW_OK && pages == 0 && !s->in_memory)
        rc = sw_page_sums_add(&s->db, wal, err);
    else if (rc == SW_OK)
        rc = sw_db_exec(&s->db, wal, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(&s->db, "SELECT journal_mode = 'wal' FROM pragma_journal_mode",
                             &is_wal, err);
    if (rc == SW_OK && is_wal == 0 && !s->in_memory)
        rc = sw_fail(err, SW_EIO,
                     _("database %s cannot keep a write-ahead log here; use a local disk"), where);
    return rc;
}

static enum sw_code configure(struct sw_store *s, const char *where, struct sw_err *err)
{
    /* Retain the WAL file after closing, because a reader without write permission cannot create
     * it. */
    int keep_wal = 1;

    (void)where;
    sqlite3_file_control(s->db.handle, "main", SQLITE_FCNTL_PERSIST_WAL, &keep_wal);
    /* Track the WAL's length. Installing this hook also turns off SQLite's automatic
     * checkpoints. */
    sqlite3_wal_hook(s->db.handle, note_wal, s);
    return sw_db_exec(&s->db,
                      "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;"
                      "PRAGMA secure_delete = ON; PRAGMA cache_size = -16384;"
                      "PRAGMA journal_size_limit = 67108864;",
                      err);
}

static enum sw_code bring_up_to_date(struct sw_store *s, const char *where, struct sw_err *err)
{
    (void)where;
    return sw_migrate(&s->db, sw_migrations, sw_schema_version, err);
}

static enum sw_code check(struct sw_store *s, const char *where, struct sw_err *err)
{
    (void)where;
    return sw_store_check(s, err);
}

/* Checkpoints the WAL left by the process that last wrote to the database. If that process stopped
 * after a failed fsync, some pages may exist only in the page cache although the kernel regards
 * them as written. The checkpoint writes them again. */
static enum sw_code flush_old_wal(struct sw_store *s, const char *where, struct sw_err *err)
{
    (void)where;
    return sw_store_truncate_wal(s, true, err);
}

/* The steps of opening a database. Each relies on the previous ones. */
static enum sw_code (*const opening[])(struct sw_store *s, const char *where,
                                       struct sw_err *err) = {
    lock_directory,   connect_to, check_owner_program, begin_wal, configure,
    bring_up_to_date, check,      flush_old_wal,
};

static enum sw_code read_meta(struct sw_store *s, const char *name, void *out, size_t size,
                              bool *found, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_META);

    return sw_cursor_read_meta(&u, name, out, size, found, err);
}

static enum sw_code read_identity(struct sw_store *s, struct sw_lease *lease, struct sw_err *err)
{
    char fingerprint[SW_FINGERPRINT_SIZE];
    /* time of the last restore from a backup, as decimal digits (microseconds since 1970) */
    char restored[16];
    bool has_restored = false;
    bool has_id;
    char flag;
    bool has_fingerprint = false;
    enum sw_code rc = read_meta(s, "id", lease->id, sizeof(lease->id) - 1, &has_id, err);

    if (rc == SW_OK)
        rc = read_meta(s, "restored", restored, sizeof(restored), &has_restored, err);
    if (has_restored && !sw_str_int((struct sw_str){restored, sizeof(restored)}, &lease->restored))
        lease->restored = 0;
    if (rc == SW_OK)
        rc = read_meta(s, CLEAR_NAMES, &flag, sizeof(flag), &lease->has_clear_names, err);
    if (rc == SW_OK)
        rc = read_meta(s, "key", &lease->key, sizeof(lease->key), &lease->has_key, err);
    if (rc == SW_OK && !lease->has_key)
        rc = read_meta(s, SW_FINGERPRINT_NAME, fingerprint, sizeof(fingerprint), &has_fingerprint,
                       err);
    if (rc == SW_OK && (!has_id || (!lease->has_key && !has_fingerprint)))
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged: meta has no proper %s"), s->db.path,
                     has_id ? "key" : "id");
    return rc;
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
    struct sw_store *s = handle;
    char fingerprint[SW_FINGERPRINT_SIZE];
    struct sw_key_file keys = {.county = lease->key};
    enum sw_code rc;

    if (!lease->has_key)
        return sw_store_unlock(s, file, lease, err);
    sw_key_fingerprint(&lease->key, fingerprint);
    rc = sw_key_store(file, &keys, err);
    sw_key_file_free(&keys);
    if (rc == SW_OK)
        rc = replace_key_by_fingerprint(&s->db, fingerprint, err);
    lease->has_key = rc != SW_OK;
    if (rc == SW_OK)
        rc = sw_store_truncate_wal(s, true, err);
    return rc == SW_OK ? sw_store_unlock(s, file, lease, err) : rc;
}

static enum sw_code take_over(struct sw_store *s, struct sw_lease *out, struct sw_err *err)
{
    struct sw_lease lease = {0};
    struct sw_store_cursor u;
    enum sw_code rc = read_identity(s, &lease, err);

    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(&s->db, TEXT_TAKE_OVER);
    while (sw_cursor_next(&u)) {
        lease.epoch = sw_get_int(&u);
        lease.pos = sw_get_int(&u);
    }
    rc = sw_cursor_end(&u, err);
    if (rc == SW_OK && lease.epoch == 0)
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged: nothing is in part"), s->db.path);
    *out = lease;
    return rc;
}

/* Merges the journals, so that the tables of a closed database are complete by themselves. After a
 * failure the journals simply remain. */
static enum sw_code merge_before_closing(struct sw_store *s)
{
    enum sw_code rc = sw_db_exec(&s->db, "BEGIN", NULL);

    if (rc == SW_OK)
        rc = sw_store_merge_journals(&s->db, NULL);
    return rc == SW_OK ? sw_db_exec(&s->db, "COMMIT", NULL) : rc;
}

static void close_store(void *handle)
{
    struct sw_store *s = handle;

    /* Closing checkpoints the WAL, which must not happen if the database's files were replaced
     * meanwhile. Check that first. */
    if (!s->stopped)
        (void)sw_store_stop_on_error(s, sw_store_check_files(s, NULL));
    if (!s->stopped && s->has_started)
        (void)sw_store_stop_on_error(s, merge_before_closing(s));
    sqlite3_value_free(s->rotation.after);
    sw_db_close(&s->db);
    if (s->lock >= 0)
        close(s->lock);
    free(s);
}

static enum sw_code open_store(void **handle, const char *where, struct sw_lease *out,
                               struct sw_err *err)
{
    struct sw_store *s = sw_calloc(1, sizeof(*s));
    enum sw_code rc = SW_OK;

    s->in_memory = strcmp(where, ":memory:") == 0;
    s->lock = -1;
    s->rejected = -1;
    s->checkpoint_at = WAL_LONG;
    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(opening); i++)
        rc = opening[i](s, where, err);
    if (rc == SW_OK)
        rc = take_over(s, out, err);
    if (rc == SW_OK && out->has_key)
        rc = sw_store_unlock(s, NULL, out, err);
    /* Check for a full disk, which SQLite reports as a plain I/O error when it cannot create or
     * extend the WAL or shared-memory file. */
    if (rc == SW_EIO && !s->in_memory && sw_directory_is_full(where))
        rc = sw_fail(err, SW_EFULL, _("database %s: the disk is full; make room on it"), where);
    if (rc == SW_OK)
        *handle = s;
    else
        close_store(s);
    return rc;
}

const struct sw_backend sw_backend_sqlite = {
    .name = "sqlite",
    .open = open_store,
    .move_key = move_key,
    .commit = sw_store_commit,
    .read_log = sw_store_read_log,
    .read_cases = sw_store_read_cases,
    .read_outbox = sw_store_read_outbox,
    .read_gaps = sw_store_read_gaps,
    .read_bundle = sw_store_read_bundle,
    .idle = idle,
    .close = close_store,
    .open_reader = sw_store_open_reader,
    .use_key_file = sw_store_use_key_file,
    .row = sw_db_row,
    .end = sw_db_end,
    .copy = sw_store_copy,
    .close_reader = sw_store_close_reader,
    .replace = sw_store_replace,
};
