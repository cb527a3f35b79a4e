/* postgres.c - the PostgreSQL backend: one county in one schema.
 *
 * The writer never connects again. After a lost connection it is unknown whether the last commit
 * arrived, so the daemon exits and its successor reads what is there. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "postgres_internal.h"
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#define HOUR (3600 * SW_SECOND)
/* Tables are rewritten from 03:00 to 05:00 Beijing time, after the nightly backup. */
enum { NIGHT_BEGINS_UTC = 19, NIGHT_ENDS_UTC = 21 };
/* A rewrite that has made way for this many commits counts as failed. */
enum { INTERRUPTIONS_MAX = 30 };

struct owner {
    struct sw_store store;      /* must be first: the handle is passed to the functions of sql/ */
    bool is_new;                /* the schema is empty, and move_key() will create the county */
    _Atomic(char *) new_marks;  /* what set_marks() was last given, until the writer takes it */
    char *marks;                /* the marks that the next commit stores, or NULL */
    sw_time rewrite_after;      /* CLOCK_MONOTONIC */
    unsigned int interruptions; /* of the rewrite of the next table */
    _Atomic bool is_awaited;    /* see sw_backend.set_awaited */
    bool is_fail_over_pending;  /* no commit has yet logged the fail-over that this owner found */
};

/* ---- fail-overs --------------------------------------------------------------------------- */

/* SQL for the server's timeline, in eight hexadecimal digits. Every promotion raises it. */
#define TIMELINE "left(pg_walfile_name(pg_current_wal_lsn()), 8)"
/* SQL for the timeline, followed by "true" or "false" for whether commits wait for a replica. */
#define SERVER       "convert_to(" TIMELINE " || (" PG_IS_REPLICATED "), 'UTF8')"
#define NOTED_SERVER "(SELECT convert_from(value, 'UTF8') FROM meta WHERE name = 'server')"

/* Stores a description of the server, which the next owner compares with the server it finds. */
static enum sw_code note_server(struct sw_db *db, struct sw_err *err)
{
    return sw_db_exec(db,
                      "INSERT INTO meta SELECT 'server', " SERVER " WHERE NOT EXISTS"
                      " (SELECT FROM meta WHERE name = 'server' AND value = " SERVER ")"
                      " ON CONFLICT (name) DO UPDATE SET value = excluded.value",
                      err);
}

/* Finds out whether a replica was promoted. The old description then stays until the first commit,
 * so that a crash before that commit cannot hide the fail-over. */
static enum sw_code compare_server(struct owner *o, struct sw_lease *lease, struct sw_err *err)
{
    struct sw_buf was_replicated = {0};
    enum sw_code rc = sw_db_run(&o->store.db,
                                "SELECT substr(noted, 9) FROM " NOTED_SERVER " AS server (noted)"
                                " WHERE left(noted, 8) < " TIMELINE " COLLATE \"C\"",
                                NULL, 0, &was_replicated, err);

    o->is_fail_over_pending = lease->is_promoted = was_replicated.n > 0;
    lease->may_lack_commits = sw_str_is(sw_buf_view(&was_replicated), "false");
    sw_buf_free(&was_replicated);
    return rc == SW_OK && !lease->is_promoted ? note_server(&o->store.db, err) : rc;
}

/* ---- commits ------------------------------------------------------------------------------ */

static void set_marks(void *handle, struct sw_str text)
{
    struct owner *o = handle;

    free(atomic_exchange(&o->new_marks, sw_str_dup(text)));
}

static enum sw_code read_marks(void *connection, struct sw_buf *out, struct sw_err *err)
{
    return sw_db_run(connection, "SELECT marks FROM shouwang", NULL, 0, out, err);
}

static enum sw_code before_commit(struct sw_store *s, const struct sw_commit *c, struct sw_err *err)
{
    const struct owner *o = SW_CONTAINER(s, struct owner, store);
    struct sw_str marks = sw_str(o->marks);
    enum sw_code rc = SW_OK;

    (void)c;
    if (marks.n > 0)
        rc = sw_db_run(&s->db, "UPDATE shouwang SET marks = ?1", &marks, 1, NULL, err);
    if (rc == SW_OK && o->is_fail_over_pending)
        rc = note_server(&s->db, err);
    if (rc == SW_OK && s->has_erased)
        rc = sw_db_exec(&s->db, "UPDATE shouwang SET to_rewrite = tables", err);
    return rc;
}

static enum sw_code commit(void *handle, const struct sw_commit *c, struct sw_err *err)
{
    struct owner *o = handle;
    char *marks = atomic_exchange(&o->new_marks, NULL);
    enum sw_code rc;

    if (marks != NULL) {
        free(o->marks);
        o->marks = marks;
    }
    rc = sw_store_commit(&o->store, c, err);
    if (rc == SW_OK) {
        free(o->marks);
        o->marks = NULL;
        o->is_fail_over_pending = false;
    }
    o->store.stopped |= sw_store_is_fatal(rc);
    return rc;
}

/* ---- removing erased rows from the server's files ----------------------------------------- */

static void set_awaited(void *handle, bool is_awaited)
{
    struct owner *o = handle;

    o->is_awaited = is_awaited;
}

/* Rewrites a table, which locks it. Any commit may be an alert, so it cancels the rewrite. The time
 * limit is below that of the daemon's watchdog. */
static enum sw_code rewrite(struct owner *o, struct sw_str table, struct sw_err *err)
{
    struct sw_db *db = &o->store.db;
    struct sw_buf sql = {0};
    enum sw_code rc = sw_db_exec(db, "SET statement_timeout = '80s'", err);

    sw_buf_printf(&sql, "VACUUM FULL %.*s", SW_STR_ARG(table));
    sw_pg_yield_to(db, &o->is_awaited);
    if (rc == SW_OK)
        rc = sw_db_exec(db, sql.p, err);
    sw_pg_yield_to(db, NULL);
    (void)sw_db_exec(db, "SET statement_timeout = 0", NULL);
    sw_buf_free(&sql);
    return rc;
}

/* Rewrites the next table that may hold erased rows, because a plain VACUUM leaves their bytes in
 * the file. It waits for transactions from before the erasure, for which the server would copy
 * those rows too. Returns SW_EBUSY if there is more to do. */
static enum sw_code rewrite_next(struct owner *o, struct sw_err *err)
{
    static const char pending[] =
        "SELECT to_rewrite FROM shouwang WHERE NOT EXISTS (SELECT FROM pg_stat_activity"
        " WHERE coalesce(datname, current_database()) = current_database()"
        " AND age(backend_xmin) >= age(shouwang.xmin))";
    struct sw_db *db = &o->store.db;
    struct sw_buf tables = {0};
    enum sw_code rc = sw_db_run(db, pending, NULL, 0, &tables, err);
    struct sw_str rest = sw_buf_view(&tables);
    struct sw_str table;

    if (rc == SW_OK && rest.n > 0 && sw_str_split(&rest, ',', &table)) {
        rc = rewrite(o, table, err);
        if (rc == SW_OK)
            rc = sw_db_run(db, "UPDATE shouwang SET to_rewrite = ?1", &rest, 1, NULL, err);
    }
    if (rc == SW_EBUSY && o->is_awaited && ++o->interruptions < INTERRUPTIONS_MAX) {
        sw_buf_free(&tables);
        return rc;
    }
    o->interruptions = 0;
    if (rc != SW_OK && rc != SW_EIO) {
        sw_log(SW_LOG_WARN, "store", "erased rows are still in the server's files", "error=\"%s\"",
               err->text);
        o->rewrite_after = sw_monotonic() + HOUR;
    }
    sw_buf_free(&tables);
    return rc == SW_EIO ? rc : rest.n > 0 ? SW_EBUSY : SW_OK;
}

static enum sw_code idle(void *handle, struct sw_err *err)
{
    struct owner *o = handle;
    sw_time hour = sw_realtime() / HOUR % 24;
    enum sw_code rc;

    if (o->store.rotation.is_running) {
        rc = sw_store_continue_rotation(&o->store, err);
        if (rc != SW_EBAD)
            return rc == SW_OK ? SW_EBUSY : rc;
        /* An old row is damaged. That ends the rotation, but new rows can still be written. */
        o->store.rotation.is_running = false;
        return err->code = SW_EUNKNOWN;
    }
    if (hour >= NIGHT_BEGINS_UTC && hour < NIGHT_ENDS_UTC && sw_monotonic() >= o->rewrite_after)
        return rewrite_next(o, err);
    /* Either statement notices a lost connection. */
    return o->is_fail_over_pending ? sw_db_exec(&o->store.db, "SELECT 1", err)
                                   : note_server(&o->store.db, err);
}

/* ---- opening and closing ------------------------------------------------------------------ */

/* Takes the server's time as the epoch. Epochs then keep rising after a restore, so another
 * machine's marks file does not look as if it were ahead of the database. */
static enum sw_code take_over(struct owner *o, struct sw_lease *out, struct sw_err *err)
{
    int64_t now = 0;
    enum sw_code rc = sw_db_query_int(
        &o->store.db, "SELECT CAST(date_part('epoch', now()) * 1e6 AS bigint)", &now, err);

    if (rc == SW_OK)
        rc = sw_store_take_over(&o->store, now, out, err);
    return rc == SW_OK ? compare_server(o, out, err) : rc;
}

static void close_owner(void *handle)
{
    struct owner *o = handle;

    sw_store_close(&o->store);
    free(atomic_load(&o->new_marks));
    free(o->marks);
    free(o);
}

static enum sw_code open_owner(void **handle, const char *where, struct sw_lease *out,
                               struct sw_err *err)
{
    struct owner *o = sw_calloc(1, sizeof(*o));
    struct sw_db *db = &o->store.db;
    int64_t version = 0;
    enum sw_code rc;

    *out = (struct sw_lease){0};
    o->store = (struct sw_store){.before_commit = before_commit, .rejected = -1};
    rc = sw_pg_open(db, where, PG_WRITER, NULL, err);
    if (rc == SW_OK)
        rc = sw_pg_become_writer(db, err);
    if (rc == SW_OK)
        rc = sw_pg_version(db, &version, err);
    o->is_new = version == 0;
    if (rc == SW_OK && !o->is_new && (size_t)version < sw_schema_version)
        rc = sw_pg_migrate(db, err);
    if (rc == SW_OK && !o->is_new)
        rc = take_over(o, out, err);
    if (rc == SW_OK)
        *handle = o;
    else
        close_owner(o);
    return rc;
}

/* Reads the key file. A new county is created only here, so that its key never reaches the server.
 */
static enum sw_code move_key(void *handle, const char *file, struct sw_lease *lease,
                             struct sw_err *err)
{
    struct owner *o = handle;
    enum sw_code rc = SW_OK;
    bool has_rotated;

    SW_ASSERT(file != NULL);
    if (o->is_new && (rc = sw_pg_create(&o->store.db, file, err)) == SW_OK)
        rc = take_over(o, lease, err);
    o->is_new = false;
    return rc == SW_OK ? sw_store_load_keys(&o->store, file, lease, &has_rotated, err) : rc;
}

/* ---- readers ------------------------------------------------------------------------------ */

/* Selects the references to missing cases, and any gap in the log that retention does not explain.
 * Damaged pages are for the server's own checksums to find. */
static const char problems[] =
    "SELECT format('%s row %s: refers to a missing row of cases', name, id) FROM (SELECT 'step' AS"
    " name, id, number FROM step UNION ALL SELECT 'message', id, number FROM message) AS r"
    " WHERE number IS NOT NULL AND NOT EXISTS (SELECT FROM cases WHERE number = r.number)"
    " UNION ALL SELECT format('event: %s rows up to %s, service is at %s', n, last, pos)"
    " FROM service,"
    " (SELECT coalesce(sum(n), 0) AS purged, coalesce(max(until), 0) AS until FROM purge) AS f,"
    " LATERAL (SELECT count(*) AS n, coalesce(max(seq), 0) AS last,"
    " count(*) FILTER (WHERE seq <= until) AS early FROM event) AS e"
    " WHERE n + purged <> pos OR last <> pos OR early + purged <> until";

static enum sw_code open_reader(void **reader, const char *where, const sw_time *deadline,
                                bool *earlier, struct sw_err *err)
{
    struct sw_db *db = sw_calloc(1, sizeof(*db));
    int64_t version = 0;
    enum sw_code rc = sw_pg_open(db, where, PG_READER, deadline, err);

    if (rc == SW_OK)
        rc = sw_pg_version(db, &version, err);
    if (rc == SW_OK && version == 0)
        rc = sw_fail(err, SW_ENOTFOUND,
                     _("there is no database %s; the service makes it when it first starts"),
                     db->path);
    if (rc == SW_OK && earlier == NULL)
        rc = sw_require_version(db, version, err);
    if (rc != SW_OK) {
        sw_store_close_reader(db);
        return rc;
    }
    if (earlier != NULL)
        *earlier = (size_t)version < sw_schema_version;
    db->own[QUERY_INTEGRITY] = sw_strdup(problems);
    *reader = db;
    return SW_OK;
}

static bool is_missing(const char *where)
{
    struct sw_db db;
    int64_t version = -1;

    if (sw_pg_open(&db, where, PG_READER, NULL, NULL) == SW_OK)
        (void)sw_pg_version(&db, &version, NULL);
    sw_db_close(&db);
    return version == 0;
}

/* ---- backup and restore ------------------------------------------------------------------- */

static enum sw_code copy(void *reader, const char *to, sw_time restored, struct sw_err *err)
{
    SW_ASSERT(restored == 0); /* a backup is always an SQLite file */
    return sw_pg_export(reader, to, err);
}

static enum sw_code replace(const char *where, const char *file, const char *suffix,
                            enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                            void *ctx, bool *kept, struct sw_err *err)
{
    struct sw_arena arena = {0};
    const char *scratch = sw_arena_printf(&arena, "%s.restoring", file).p;
    const char *aside = sw_arena_printf(&arena, "%s.%s", file, suffix).p;
    struct sw_db db;
    enum sw_code rc = sw_pg_open(&db, where, PG_WRITER, NULL, err);

    if (rc == SW_OK)
        rc = sw_pg_try_lock(&db, err);
    if (rc == SW_OK)
        rc = sw_pg_become_writer(&db, err);
    if (rc == SW_OK) {
        unlink(scratch); /* remove any copy left by an interrupted restore */
        rc = make(ctx, scratch, err);
        *kept = rc == SW_OK && !is_missing(where);
        if (*kept && (rc = sw_pg_export(&db, aside, err)) != SW_OK)
            sw_fail_prefix(
                err, "%s",
                _("the present county cannot be kept; rename its schema and create an empty one"));
        if (rc == SW_OK && *kept)
            rc = sw_file_inherit_owner(aside, 0640, file, err);
        if (rc == SW_OK)
            rc = sw_pg_import(&db, scratch, err);
        unlink(scratch);
    }
    sw_db_close(&db);
    sw_arena_free(&arena);
    return rc;
}

/* ---- checking a server -------------------------------------------------------------------- */

/* Checks what some derivatives of PostgreSQL do differently. */
static enum sw_code check_texts(struct sw_db *db, struct sw_err *err)
{
    const struct sw_str value[] = {SW_STR(""), SW_STR("守望𠮷")};
    struct sw_buf got = {0};
    enum sw_code rc =
        sw_db_run(db, "SELECT ?2 WHERE ?1 = '' AND length(?2) = 3", value, 2, &got, err);

    if (rc == SW_OK && !sw_str_eq(sw_buf_view(&got), value[1]))
        rc = sw_fail(
            err, SW_EINVALID,
            _("database %s changes empty or Chinese texts; turn off its Oracle compatibility"),
            db->path);
    sw_buf_free(&got);
    return rc;
}

/* Checks the statements against the county's tables, or against new ones that are rolled back. */
static enum sw_code check_tables(struct sw_db *db, struct sw_buf *report, struct sw_err *err)
{
    int64_t version = 0;
    int64_t has_erased = 0;
    enum sw_code rc = sw_pg_version(db, &version, err);

    if (rc == SW_OK)
        rc = sw_db_exec(db, SQL_BEGIN, err);
    if (rc == SW_OK)
        rc = version == 0 ? sw_pg_create_tables(db, err) : sw_require_version(db, version, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(db, "SELECT to_rewrite <> '' FROM shouwang", &has_erased, err);
    if (rc == SW_OK)
        rc = sw_store_check_statements(db, report, err);
    if (has_erased)
        sw_buf_cstr(
            report,
            _("erased rows are still in the server's files; the daemon removes them at night\n"));
    (void)sw_db_exec(db, SQL_ROLLBACK, NULL);
    return rc;
}

static enum sw_code check(const char *where, struct sw_buf *report, struct sw_err *err)
{
    static const struct {
        const char *is_good, *warning;
    } settings[] = {
        {PG_IS_REPLICATED,
         N_("warning: no synchronous replica; losing the server loses acknowledged inputs\n")},
        {"SELECT current_setting('fsync') = 'on'",
         N_("warning: fsync is off; a power cut can damage the database\n")},
        {"SELECT current_setting('data_checksums') = 'on'",
         N_("warning: data_checksums is off; a damaged page can go unnoticed\n")},
    };
    struct sw_db db;
    enum sw_code rc = sw_pg_open(&db, where, PG_WRITER, NULL, err);

    if (rc == SW_OK)
        rc = sw_db_run(&db,
                       "SELECT format('PostgreSQL %s: %s.%s\n', current_setting('server_version'),"
                       " current_database(), current_schema())",
                       NULL, 0, report, err);
    if (rc == SW_OK)
        rc = check_texts(&db, err);
    if (rc == SW_OK)
        rc = sw_pg_check_locks(&db, err);
    if (rc == SW_OK)
        rc = check_tables(&db, report, err);
    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(settings); i++) {
        int64_t is_good = 1;

        rc = sw_db_query_int(&db, settings[i].is_good, &is_good, err);
        if (!is_good)
            sw_buf_cstr(report, _(settings[i].warning));
    }
    sw_db_close(&db);
    return rc;
}

const struct sw_backend sw_backend_postgres = {
    .name = "postgres",
    .is_shared = true,
    .is_missing = is_missing,
    .check = check,
    .open = open_owner,
    .move_key = move_key,
    .commit = commit,
    .read_log = sw_store_read_log,
    .read_outbox = sw_store_read_outbox,
    .read_gaps = sw_store_read_gaps,
    .read_bundle = sw_store_read_bundle,
    .set_marks = set_marks,
    .read_marks = read_marks,
    .idle = idle,
    .set_awaited = set_awaited,
    .close = close_owner,
    .open_reader = open_reader,
    .use_key_file = sw_store_use_key_file,
    .check_key = sw_store_check_key,
    .row = sw_pg_row,
    .end = sw_pg_end,
    .copy = copy,
    .close_reader = sw_store_close_reader,
    .replace = replace,
};
