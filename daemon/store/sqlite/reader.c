/* reader.c - read-only connections, and the SQL of each query in store/cursor.h.
 *
 * WAL mode gives each query a consistent view without blocking the writer, but the writer cannot
 * reuse the WAL while a view is open. Filters are parameters of fixed statements. A selective
 * filter has a separate statement, written so that SQLite can use an index. */
#include "sealed.h"
#include "sqlite.h"
#include <errno.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

enum { OPS_PER_CHECK = 1000 }; /* SQLite instructions between checks of the deadline */

struct reader {
    struct sw_db db; /* must be first: cursors treat a reader as a struct sw_db */
    const sw_time *deadline;
};

#define CASE_MEMBERS(score)                                                                        \
    "SELECT number, household, area, unseal('cases.place', place), unseal('cases.name', name),"    \
    " state, level, outcome, owner, " CASE_CAUSES ", rules, " score ", opened, updated, due"
/* A case with today's score, and a case as its last step left it. */
#define CASE_NOW      CASE_MEMBERS("coalesce(recent.score_now, case_score.score_now, score)")
#define CASE_RECORDED CASE_MEMBERS("score")
#define FROM_CASES_NOW(which)                                                                      \
    " FROM cases LEFT JOIN case_score USING (number) LEFT JOIN (SELECT number, score_now,"         \
    " max(entry) FROM case_score_journal WHERE " which " GROUP BY number) AS recent"               \
    " USING (number) WHERE " which
/* SQL for the name of a case's owner. It is taken from the latest step that names the owner,
 * because the register is not stored in tables. */
#define OWNER_NAME                                                                                 \
    ", coalesce((SELECT json_extract(" STEP_DATA ", '$.owner_name') FROM step"                     \
    " WHERE number = cases.number"                                                                 \
    " AND CASE data WHEN '' THEN '' ELSE json_extract(" STEP_DATA ", '$.owner') END = cases.owner" \
    " AND data <> '' ORDER BY id DESC LIMIT 1), '')"
#define CASES(which)                                                                               \
    CASE_NOW OWNER_NAME                                                                            \
        ", number IN (SELECT number FROM notice WHERE waits = 'storm')" FROM_CASES_NOW(            \
            "number < ?1") " AND " which                                                           \
                           " AND (?2 = '' OR state = ?2) AND (?3 = '' OR level = ?3)"              \
                           " AND (substr(area, 1, length(?4)) = ?4 OR area IN (SELECT value FROM"  \
                           " json_each(?9))) AND (?5 = '' OR owner = ?5)"                          \
                           " AND (?7 = '' OR household = ?7 OR (household = '' AND area = ?7))"    \
                           " AND (?8 = 0 OR (due > 0 AND due < ?8)) AND opened >= ?10 AND opened " \
                           "< ?11"                                                                 \
                           " AND (?12 = '' OR instr(unseal('cases.name', name), ?12 || '*') > 0)"  \
                           " AND (?13 = '' OR EXISTS (SELECT 1 FROM"                               \
                           " json_each(" CASE_CAUSES ") AS c JOIN json_each(?13) AS r"             \
                           " ON json_extract(c.value, '$.rule') = r.value))"                       \
                           " AND (?14 = '' OR outcome = ?14) ORDER BY number DESC LIMIT ?6"
#define RECEIVER "unseal('message.receiver', receiver)"
#define MESSAGE_COLUMNS                                                                            \
    "SELECT id, number, kind, gateway, " RECEIVER ", unseal('message.body', body),"                \
    " created, expires, state, attempts,"                                                          \
    " next_at, fate, unseal('message.detail', detail), fate_at FROM message WHERE "
/* SQL for the phone numbers of the cadre whose id or name is ?7, found through the steps that
 * record messages. The message id "17-2" has the row id (17 << 20) + 2. */
#define PHONES_OF                                                                                  \
    "SELECT " RECEIVER " FROM (SELECT json_extract(" STEP_DATA ", '$.message') AS id FROM step"    \
    " WHERE kind = 'message' AND (json_extract(" STEP_DATA ", '$.cadre') = ?7"                     \
    " OR instr(" STEP_TEXT ", '→' || ?7 || '（') > 0"                                           \
    " OR instr(" STEP_TEXT ", '→' || ?7 || '：') > 0)) AS sent_to"                              \
    " JOIN message AS m"                                                                           \
    " ON m.id = (CAST(sent_to.id AS INTEGER) << 20)"                                               \
    " + CAST(substr(sent_to.id, instr(sent_to.id, '-') + 1) AS INTEGER) WHERE m.receiver <> ''"
#define QUEUE(which)                                                                               \
    MESSAGE_COLUMNS which " AND id < ?1 AND (?2 = '' OR gateway = ?2) AND (?3 = '' OR fate = ?3)"  \
                          " AND (?4 = 0 OR number = ?4) AND (?5 = 0 OR state <> 2)"                \
                          " AND (?7 = '' OR " RECEIVER " GLOB ?7"                                  \
                          " OR " RECEIVER " IN (" PHONES_OF "))"                                   \
                          " ORDER BY id DESC LIMIT ?6"
#define TASK_COLUMNS                                                                               \
    "SELECT household, area, rule, unseal('task.text', text), opened, closed FROM task"
#define AUDIT(which)                                                                               \
    "SELECT seq, at, kind, subject, unseal('trace.person', person), unseal('trace.data', data)"    \
    " FROM trace WHERE " which " AND seq < ?3 ORDER BY seq DESC LIMIT ?4"
#define STEP_COLUMNS "number, at, kind, unseal('step.actor', actor), " STEP_TEXT ", seq, " STEP_DATA
#define INPUTS       "SELECT seq, now, kind, " EVENT_BODY " FROM event WHERE "
#define RECORD(which)                                                                              \
    "SELECT id, " STEP_COLUMNS ", hash, link, content,"                                            \
    " (SELECT unseal('cases.salt', salt) FROM cases WHERE cases.number = step.number)"             \
    " FROM step WHERE " which " ORDER BY id"

/* SQL that checks the database's pages and foreign keys, and that no row of the log is missing. The
 * subquery `forgotten` gives the number of rows that retention has purged (`gone`) and the last log
 * position that a purge has reached (`until`). */
#define PROBLEMS(forgotten)                                                                        \
    "SELECT integrity_check FROM pragma_integrity_check WHERE integrity_check <> 'ok'"             \
    " UNION ALL SELECT format('%s row %d: refers to a missing row of %s', \"table\", rowid,"       \
    " parent) FROM pragma_foreign_key_check"                                                       \
    " UNION ALL SELECT format('event: %d rows from %d to %d, part is at %d', count(*),"            \
    " min(seq), max(seq), pos) FROM event, part, " forgotten                                       \
    " HAVING count(*) + gone <> pos OR coalesce(max(seq), 0) <> pos"                               \
    " OR count(*) FILTER (WHERE seq <= until) + gone <> until"

static const char *const texts[QUERY_PERSISTED] = {
    [QUERY_CASES] = CASES("1"),
    [QUERY_CASES_OPEN] = CASES("state <> 'closed'"),
    [QUERY_CASE] = CASE_NOW FROM_CASES_NOW("number = ?1"),
    [QUERY_CASE_RECORDED] = CASE_RECORDED " FROM cases WHERE number = ?1",
    [QUERY_STEPS] = "SELECT " STEP_COLUMNS " FROM step WHERE number = ?1 ORDER BY id",
    [QUERY_STEPS_NEWEST] = ("SELECT " STEP_COLUMNS " FROM step"
                            " WHERE number = ?1 ORDER BY id DESC LIMIT ?2"),
    [QUERY_QUEUE] = QUEUE("1"),
    [QUERY_QUEUE_CASE] = QUEUE("number = ?4"),
    [QUERY_QUEUE_WAITING] = QUEUE("state <> 2"),
    [QUERY_QUEUE_STATUS] = QUEUE("fate = ?3"),
    [QUERY_REFUSED_ROWS] = "SELECT count(*) FROM rejected WHERE row_key <> 0 AND ended = 0",
    [QUERY_REJECTED] =
        "SELECT at, door, reason, unseal('rejected.text', text), unseal('rejected.body', body),"
        " sender, feed, is_whole, id, ended, unseal('rejected.note', note) FROM rejected"
        " WHERE id BETWEEN ?2 AND ?3 AND (?4 = '' OR feed = ?4) AND (?5 = '' OR reason = ?5)"
        " AND at >= ?6 AND (NOT ?7 OR ended = 0) ORDER BY id DESC LIMIT ?1",
    [QUERY_TASKS] =
        TASK_COLUMNS " WHERE (closed IS NULL OR ?2) AND NOT unseen ORDER BY id DESC LIMIT ?1",
    [QUERY_TASKS_OF] =
        TASK_COLUMNS " WHERE closed IS NULL AND NOT unseen AND household IN"
                     " (SELECT value FROM json_each(?2)) ORDER BY opened, id LIMIT ?1",
    [QUERY_MISSED] = TASK_COLUMNS " WHERE rule = '" SW_TASK_MISSED "' ORDER BY id",
    [QUERY_INPUTS] = "SELECT 'inputs.event', n_event FROM part"
                     " UNION ALL SELECT 'inputs.reply', n_reply FROM part"
                     " UNION ALL SELECT 'inputs.fate', n_fate FROM part"
                     " UNION ALL SELECT 'inputs.tick', n_tick FROM part"
                     " UNION ALL SELECT 'inputs.rules', n_rules FROM part"
                     " UNION ALL SELECT 'inputs.history', n_history FROM part"
                     " UNION ALL SELECT 'inputs.outage', n_outage FROM part"
                     " UNION ALL SELECT 'inputs.restored', n_restored FROM part"
                     " UNION ALL SELECT 'inputs.program', n_program FROM part"
                     " UNION ALL SELECT 'inputs.refusals', n_refusals FROM part",
    [QUERY_REFUSALS] = "SELECT 'rejected.' || reason, n FROM refusal ORDER BY reason",
    [QUERY_CASE_STATES] =
        "SELECT 'cases.' || state, count(*) FROM cases GROUP BY state ORDER BY state",
    [QUERY_STATUSES] = ("SELECT 'messages.' || fate, count(*) FROM message WHERE fate IS NOT NULL"
                        " GROUP BY fate ORDER BY fate"),
    [QUERY_WAITING] = "SELECT 'messages.waiting', count(*) FROM message WHERE state <> 2",
    [QUERY_TASK_COUNT] = "SELECT 'tasks', count(*) FROM task WHERE closed IS NULL AND NOT unseen",
    [QUERY_RECORD] = RECORD("1"),
    [QUERY_RECORD_CASE] = RECORD("number = ?1"),
    /* The condition is that of the index step_outline, so the table is read only for the data. */
    [QUERY_STEP_OUTLINES] =
        ("SELECT id, number, at, kind, unseal('step.data',"
         " CASE WHEN kind NOT IN ('raised', 'risen', 'cause', 'closed', 'again', 'came_back')"
         " THEN (SELECT data FROM step whole WHERE whole.id = step.id) END) FROM step"
         " WHERE kind <> 'message' AND kind <> 'receipt' AND kind <> 'sent' AND kind <> 'not_sent'"
         " AND kind <> 'deferred' AND kind <> 'held' AND kind <> 'released' AND kind <> 'question'"
         " AND kind <> 'reminded' AND kind <> 'overdue' AND kind <> 'escalated'"
         " AND kind <> 'changed' AND kind <> 'lowered' AND kind <> 'eased' AND kind <> 'cause_gone'"
         " ORDER BY id"),
    [QUERY_STEP_DATA] = "SELECT " STEP_DATA " FROM step WHERE id = ?1",
    [QUERY_RECORD_HEAD] = "SELECT n_step, head FROM part WHERE part = 0",
    [QUERY_ALL_CASES] = CASE_RECORDED " FROM cases ORDER BY number",
    [QUERY_MESSAGE] = MESSAGE_COLUMNS "id = ?1",
    [QUERY_LOG] = INPUTS "seq > ?1 ORDER BY seq",
    [QUERY_INPUT] = INPUTS "seq = ?1",
    [QUERY_ERASURES] =
        INPUTS "seq > ?1"
               " AND kind = 1 AND instr(" EVENT_BODY ", '\"person.erase\"') > 0 ORDER BY seq",
    [QUERY_IDENTITIES] = "SELECT id, token, unseal('identity.value', value, token) FROM identity"
                         " WHERE id > ?1 ORDER BY id",
    [QUERY_LAST_PURGE] = "SELECT coalesce(max(pos), 0) FROM forgotten",
    [QUERY_BUNDLE] = "SELECT unseal('bundle.body', body) FROM bundle WHERE digest = ?1",
    [QUERY_ACTIVATIONS] = "SELECT number, seq, at, digest, version, origin,"
                          " unseal('activation.person', person),"
                          " unseal('activation.reason', reason), preview"
                          " FROM activation WHERE number < ?1 ORDER BY number DESC LIMIT ?2",
    [QUERY_ACTIVATION] = "SELECT coalesce(max(number), 0) FROM activation WHERE seq <= ?1",
    [QUERY_AUDIT] = AUDIT("kind = ?1"),
    [QUERY_AUDIT_OF] = AUDIT("kind = ?1 AND subject = ?2"),
    [QUERY_AUDIT_ALL] = AUDIT("kind NOT IN ('active', 'platform_clock')"),
    [QUERY_META] = "SELECT value FROM meta WHERE name = ?1",
    [QUERY_HOLD] = "SAVEPOINT look",
    [QUERY_RELEASE] = "RELEASE look",
    [QUERY_INTEGRITY] = PROBLEMS("(SELECT coalesce(sum(n), 0) AS gone, coalesce(max(until), 0) AS"
                                 " until FROM forgotten)") " UNION ALL SELECT 'the pages have no "
                                                           "checksums' WHERE NOT has_checksums()",
    [QUERY_INTEGRITY_EARLIER] = PROBLEMS("(SELECT 0 AS gone, 0 AS until)"),
    [QUERY_SEALED] = "", /* generated by sw_sealed_check_sql() */
    [QUERY_END] = "SELECT pos, (SELECT now FROM event WHERE seq = pos) FROM part WHERE part = 0",
};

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

void sw_store_use_key_file(void *reader, const char *file)
{
    struct reader *r = reader;

    sw_sealer_use_file(r->db.sealer, file);
}

void sw_store_close_reader(void *reader)
{
    struct reader *r = reader;

    sw_db_close(&r->db);
    free(r);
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
    text = sw_persisted_statements(texts, QUERY_PERSISTED, false, &n);
    free(text[QUERY_SEALED]);
    text[QUERY_SEALED] = sw_sealed_check_sql();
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

enum sw_code sw_store_check_erasure(struct sw_db *db, const struct sw_store_erasure *f,
                                    struct sw_err *err)
{
    struct sw_db view = {.handle = db->handle, .path = sw_strdup(db->path)};
    enum sw_code rc;

    view.own = sw_persisted_statements(texts, QUERY_PERSISTED, false, &view.n);
    view.text = (const char *const *)view.own;
    view.stmt = sw_calloc(view.n, sizeof(*view.stmt));
    rc = f->check(f->ctx, &view, err);
    /* The connection is borrowed, so prevent sw_db_close() from closing it. */
    view.handle = NULL;
    sw_db_close(&view);
    return rc == SW_OK ? rc : SW_EINVALID;
}

/* Writes the time `restored` into the database file `copy`, so that the daemon that opens it knows
 * that it comes from a backup and may lack later cases and messages. */
static enum sw_code mark(const char *copy, sw_time restored, struct sw_err *err)
{
    struct sw_db db;
    struct sw_buf sql = {0};
    enum sw_code rc = sw_db_open(&db, copy, SQLITE_OPEN_READWRITE, NULL, 0, err);

    if (rc != SW_OK)
        return rc;
    sw_buf_printf(&sql, "INSERT OR REPLACE INTO meta (name, value) VALUES ('restored', '%lld')",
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
