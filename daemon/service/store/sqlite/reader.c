/* reader.c - read-only connections.
 *
 * WAL mode gives each query a consistent view without blocking the writer, but the writer cannot
 * reuse the WAL while a view is open. */
#include "base/os/clock.h"
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <errno.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/mem.h>
#include <unistd.h>

enum { OPS_PER_CHECK = 1000 }; /* SQLite instructions between checks of the deadline */

struct reader {
    struct sw_db db; /* must be first: cursors treat a reader as a struct sw_db */
    const sw_time *deadline;
};

/* SQL that checks the database's pages and foreign keys, and that no row of the log is missing. The
 * subquery gives the number of rows that retention has purged (`purged`) and the last log
 * position that a purge has reached (`until`). */
static const char problems[] =
    "SELECT integrity_check FROM pragma_integrity_check WHERE integrity_check <> 'ok'"
    " UNION ALL SELECT format('%s row %d: refers to a missing row of %s', \"table\", rowid,"
    " parent) FROM pragma_foreign_key_check"
    " UNION ALL SELECT format('event: %d rows from %d to %d, service is at %d', count(*),"
    " min(seq), max(seq), pos) FROM event, service,"
    " (SELECT coalesce(sum(n), 0) AS purged, coalesce(max(until), 0) AS until FROM purge)"
    " HAVING count(*) + purged <> pos OR coalesce(max(seq), 0) <> pos"
    " OR count(*) FILTER (WHERE seq <= until) + purged <> until"
    " UNION ALL SELECT 'the pages have no checksums' WHERE NOT has_checksums()";

/* Returns nonzero once the deadline has passed, which makes SQLite stop with SQLITE_INTERRUPT. */
static int on_progress(void *ctx)
{
    const struct reader *r = ctx;

    return *r->deadline != 0 && sw_monotonic() > *r->deadline;
}

static enum sw_code check_version(struct sw_db *db, bool *earlier, struct sw_err *err)
{
    int64_t version = 0;
    enum sw_code rc = earlier == NULL ? sw_check_version(db, err) : sw_check_ours(db, err);

    if (rc != SW_OK || earlier == NULL)
        return rc;
    rc = sw_db_query_int(db, "PRAGMA user_version", &version, err);
    if (rc == SW_OK && version == 0)
        rc = sw_fail(err, SW_EBAD, _("%s is empty"), db->path);
    *earlier = (size_t)version < sw_schema_version;
    return rc;
}

static void has_checksums(sqlite3_context *call, int n, sqlite3_value **arg)
{
    const struct reader *r = sqlite3_user_data(call);

    (void)n;
    (void)arg;
    sqlite3_result_int(call, sw_page_sums_are_checked(r->db.pages));
}

enum sw_code sw_store_open_reader(void **reader, const char *where, const sw_time *deadline,
                                  bool *earlier, struct sw_err *err)
{
    struct reader *r;
    char **text;
    size_t n;
    enum sw_code rc;

    if (access(where, F_OK) != 0 && errno == ENOENT)
        return sw_fail(err, SW_ENOTFOUND,
                       _("there is no database %s; the service makes it when it "
                         "first starts"),
                       where);
    r = sw_calloc(1, sizeof(*r));
    r->deadline = deadline;
    text = sw_reader_statements(true, &n);
    text[QUERY_INTEGRITY] = sw_strdup(problems);
    rc = sw_db_open(&r->db, where, SQLITE_OPEN_READONLY, text, n, err);
    if (rc == SW_OK)
        rc = sw_db_exec(&r->db, "PRAGMA busy_timeout = 2000; PRAGMA trusted_schema = OFF;", err);
    if (rc == SW_OK)
        rc = check_version(&r->db, earlier, err);
    if (rc != SW_OK) {
        sw_store_close_reader(r);
        return rc;
    }
    sqlite3_create_function(r->db.handle, "has_checksums", 0, SQLITE_UTF8, r, has_checksums, NULL,
                            NULL);
    sqlite3_progress_handler(r->db.handle, OPS_PER_CHECK, on_progress, r);
    *reader = r;
    return SW_OK;
}

/* Writes the time `restored` into the database file `copy`, so that the daemon that opens it knows
 * that it comes from a backup and may lack later cases and messages. The time is raised above
 * those in the copy, so that no wrong clock can make this restore pass for an earlier one. */
static enum sw_code mark(const char *copy, sw_time restored, struct sw_err *err)
{
    struct sw_db db;
    struct sw_buf sql = {0};
    enum sw_code rc = sw_db_open(&db, copy, SQLITE_OPEN_READWRITE, NULL, 0, err);

    if (rc != SW_OK)
        return rc;
    sw_buf_printf(&sql,
                  "INSERT OR REPLACE INTO meta (name, value) VALUES ('restored', CAST(max(%lld,"
                  " coalesce((SELECT restored + 1 FROM county), 0),"
                  " coalesce((SELECT now FROM event ORDER BY seq DESC LIMIT 1), 0)) AS TEXT))",
                  (long long)restored);
    rc = sw_db_exec(&db, sql.p, err);
    sw_buf_free(&sql);
    sw_db_close(&db);
    return rc;
}

enum sw_code sw_store_copy(void *reader, const char *to, sw_time restored, struct sw_err *err)
{
    struct reader *r = reader;
    enum sw_code rc = sw_db_copy(&r->db, to, err);

    return rc == SW_OK && restored != 0 ? mark(to, restored, err) : rc;
}
