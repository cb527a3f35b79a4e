/* migrate.c - the versions of the database, as an ordered list of migrations. Each migration is one
 * transaction that ends by setting PRAGMA user_version, so it is applied completely or not at all.
 * schema.sql shows the result.
 *
 * Never change a migration that has been released; add a new one, and test it on a file made by the
 * earlier ones. A file that is newer than the program is refused, because an older program could
 * corrupt data that it does not know about. */
#include "sqlite.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <unistd.h>

/* Migration to version 1, which creates the first tables. The Makefile turns the lines of
 * migration_1.sql into these C strings. */
static const char *const schema_1[] = {
#include "migration_1.inc"
    NULL};

static const char *const deadlines_2[] = {
    /* the case's deadline; 0 means none */
    "ALTER TABLE cases ADD COLUMN due INTEGER NOT NULL DEFAULT 0;", NULL};

/* Migration to version 3: tasks can be closed, and only one may be open per household and rule. */
static const char *const tasks_3[] = {
    "ALTER TABLE task ADD COLUMN closed INTEGER;\n",
    "DELETE FROM task WHERE id NOT IN (SELECT max(id) FROM task GROUP BY household, rule);\n",
    "CREATE UNIQUE INDEX task_open ON task(household, rule) WHERE closed IS NULL;\n", NULL};

/* Migration to version 4: steps get a column for their evidence (`data`), and are chained by
 * hashes; see store/record.h. */
static const char *const record_4[] = {
    /* `seq` is the log position of the input that caused the step; existing steps get 0. */
    "ALTER TABLE step ADD COLUMN seq INTEGER NOT NULL DEFAULT 0;\n",
    "ALTER TABLE step ADD COLUMN data TEXT NOT NULL DEFAULT '';\n",
    "ALTER TABLE step ADD COLUMN hash BLOB NOT NULL DEFAULT x'';\n",
    "ALTER TABLE step ADD COLUMN link BLOB NOT NULL DEFAULT x'';\n",
    "ALTER TABLE part ADD COLUMN n_step INTEGER NOT NULL DEFAULT 0;\n",
    "ALTER TABLE part ADD COLUMN head BLOB NOT NULL DEFAULT x'';\n",
    NULL};

static const char *const tasks_5[] = {
    /* The new column holds the task's area code, and is empty for existing tasks. */
    "ALTER TABLE task ADD COLUMN area TEXT NOT NULL DEFAULT '';\n", NULL};

/* Migration to version 6, which changes no table. From this version on, the pseudonym key may be in
 * a separate file. Older programs expect it in the table `meta`, so the new version number makes
 * them refuse the database. */
static const char *const key_6[] = {"-- the key may be in a file of its own: key.c\n", NULL};

/* Migration to version 7: adds counters for two new kinds of input, which record outages and
 * restores from a backup. */
static const char *const outage_7[] = {
    "ALTER TABLE part ADD COLUMN n_outage INTEGER NOT NULL DEFAULT 0;\n",
    "ALTER TABLE part ADD COLUMN n_restored INTEGER NOT NULL DEFAULT 0;\n", NULL};

/* Migration to version 8: adds salts and content hashes, so that a step's content can be deleted
 * without breaking the hash chains; see salt.c. */
static const char *const salts_8[] = {
    "ALTER TABLE cases ADD COLUMN salt BLOB NOT NULL DEFAULT x'';\n",
    "ALTER TABLE step ADD COLUMN content BLOB NOT NULL DEFAULT x'';\n", NULL};

/* Migration to version 9: the engine's decisions are stored in tables (tables.c), which the
 * service fills at its next start. The new column counts upgrades of the program. */
static const char *const decisions_9[] = {
    "ALTER TABLE part ADD COLUMN n_program INTEGER NOT NULL DEFAULT 0;\n", NULL};

static const char *const notices_10[] = {"-- notices for all notified cadres: tables.c\n", NULL};

/* Migration to version 11: adds a flag for tasks that are held back because too many arose at once,
 * and a sending priority for messages. */
static const char *const retractions_11[] = {
    "ALTER TABLE task ADD COLUMN unseen INTEGER NOT NULL DEFAULT 0;\n",
    "ALTER TABLE message ADD COLUMN rank INTEGER NOT NULL DEFAULT 1;\n", NULL};

/* Migration to version 12: adds a table that counts the rows that retention has purged from the
 * log; see purge.c. */
static const char *const retention_12[] = {
    "CREATE TABLE IF NOT EXISTS forgotten (month TEXT PRIMARY KEY, until INTEGER NOT NULL,"
    " n INTEGER NOT NULL, pos INTEGER NOT NULL) STRICT, WITHOUT ROWID;\n",
    NULL};

/* Migration to version 13: adds a table with the person and the reason for each ruleset activation.
 * Earlier activations get only their time and digest, from the log. */
static const char *const activations_13[] = {
    "CREATE TABLE IF NOT EXISTS activation (\n",
    "    number INTEGER PRIMARY KEY, seq INTEGER NOT NULL, at INTEGER NOT NULL,\n",
    "    digest TEXT NOT NULL, version TEXT NOT NULL DEFAULT '',\n",
    "    origin TEXT NOT NULL DEFAULT '', person TEXT NOT NULL DEFAULT '',\n",
    "    reason TEXT NOT NULL DEFAULT '', preview TEXT NOT NULL DEFAULT '') STRICT;\n",
    "INSERT INTO activation (number, seq, at, digest)\n",
    "    SELECT row_number() OVER (ORDER BY seq), seq, now, body FROM event WHERE kind = 5\n",
    "    AND NOT EXISTS (SELECT 1 FROM activation);\n",
    NULL};

static enum sw_code put_meta(struct sw_db *db, const char *name, struct sw_str value, bool is_blob,
                             struct sw_err *err)
{
    sqlite3_stmt *stmt = NULL;
    int rc = sqlite3_prepare_v2(db->handle, "INSERT INTO meta VALUES (?1, ?2)", -1, &stmt, NULL);

    if (rc == SQLITE_OK)
        rc = sqlite3_bind_text(stmt, 1, name, -1, SQLITE_STATIC);
    if (rc == SQLITE_OK && is_blob)
        rc = sqlite3_bind_blob64(stmt, 2, value.p, value.n, SQLITE_STATIC);
    else if (rc == SQLITE_OK)
        rc = sqlite3_bind_text64(stmt, 2, value.p, value.n, SQLITE_STATIC, SQLITE_UTF8);
    if (rc == SQLITE_OK)
        rc = sqlite3_step(stmt);
    sqlite3_finalize(stmt);
    return rc == SQLITE_DONE ? SW_OK : sw_db_fail(db, rc, err);
}

/* Gives a new database its random id and pseudonym key, and creates the single row of the table
 * `part`, which holds the log position and the ownership counter (`epoch`). */
static enum sw_code make_identity(struct sw_db *db, struct sw_err *err)
{
    unsigned char bytes[32];
    struct sw_buf id = {0};
    enum sw_code rc;

    sw_random(bytes, sizeof(bytes));
    sw_hex_put(&id, (struct sw_str){(const char *)bytes, 16});
    rc = put_meta(db, "id", sw_buf_view(&id), false, err);
    if (rc == SW_OK)
        rc = put_meta(db, "key", (struct sw_str){(const char *)bytes + 16, 16}, true, err);
    if (rc == SW_OK)
        rc = sw_db_exec(db, "INSERT INTO part (part, epoch, pos) VALUES (0, 0, 0)", err);
    sw_buf_free(&id);
    return rc;
}

static const char *const votes_14[] = {"-- informants and their votes: tables.c\n", NULL};

static const char *const live_15[] = {
    /* `trace` holds the audit records (struct sw_audit_row) */
    "CREATE TABLE IF NOT EXISTS trace (\n",
    "    seq INTEGER PRIMARY KEY, at INTEGER NOT NULL, kind TEXT NOT NULL,\n",
    "    subject TEXT NOT NULL, person TEXT NOT NULL, data TEXT NOT NULL) STRICT;\n",
    "CREATE INDEX IF NOT EXISTS trace_kind ON trace(kind);\n",
    "CREATE INDEX IF NOT EXISTS trace_subject ON trace(kind, subject);\n",
    "CREATE TABLE IF NOT EXISTS gaps (\n",
    "    feed TEXT NOT NULL, publisher TEXT NOT NULL, missing TEXT NOT NULL,\n",
    "    open INTEGER NOT NULL, lost INTEGER NOT NULL,\n",
    "    PRIMARY KEY (feed, publisher)) STRICT, WITHOUT ROWID;\n",
    NULL,
};

/* Completes the migration to version 15: adds the columns for retrying and dropping rejected
 * inputs, and those that track whether a message's delivery was confirmed. It checks for the
 * columns first, because SQLite has no ADD COLUMN IF NOT EXISTS. */
static enum sw_code add_columns_15(struct sw_db *db, struct sw_err *err)
{
    int64_t has = 0;
    enum sw_code rc = sw_db_query_int(
        db, "SELECT count(*) FROM pragma_table_info('rejected') WHERE name = 'feed'", &has, err);

    if (rc == SW_OK && has == 0)
        rc = sw_db_exec(db,
                        "ALTER TABLE rejected ADD COLUMN sender TEXT NOT NULL DEFAULT '';"
                        "ALTER TABLE rejected ADD COLUMN feed TEXT NOT NULL DEFAULT '';"
                        "ALTER TABLE rejected ADD COLUMN is_whole INTEGER NOT NULL DEFAULT 0;"
                        "ALTER TABLE rejected ADD COLUMN ended INTEGER NOT NULL DEFAULT 0;"
                        "ALTER TABLE rejected ADD COLUMN note TEXT NOT NULL DEFAULT '';"
                        "CREATE INDEX rejected_feed ON rejected(feed);"
                        "ALTER TABLE part ADD COLUMN n_refusals INTEGER NOT NULL DEFAULT 0;",
                        err);
    if (rc == SW_OK)
        rc = sw_store_create_persisted(db, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(
            db, "SELECT count(*) FROM pragma_table_info('message') WHERE name = 'course'", &has,
            err);
    /* Set the newly added columns `course` and `case_stage`, which track whether a delivery is
     * confirmed, for existing messages that have no delivery status yet. They are then tracked like
     * new messages. */
    if (rc == SW_OK && has > 0)
        rc = sw_db_exec(db,
                        "UPDATE message SET course = 'under_way', case_stage = iif(number IS NULL, "
                        "'ended', 'answered') WHERE state <> 2 AND course IS NULL",
                        err);
    return rc;
}

static const char *const safeguards_16[] = {"-- the tables and columns of 0.3.0: tables.c\n", NULL};

/* Adds the table of the values that pseudonyms stand for. The names and phones that are already in
 * the log can be replaced only once the key has been read; see clear_names.c. */
static const char *const identities[] = {
    "CREATE TABLE IF NOT EXISTS identity (\n",
    "    id INTEGER PRIMARY KEY, token BLOB NOT NULL, value TEXT NOT NULL) STRICT;\n",
    "INSERT OR IGNORE INTO meta SELECT '" CLEAR_NAMES "', '1' FROM part WHERE pos > 0;\n", NULL};

/* Migration to version 18: adds the table of data keys, and lets the encrypted columns hold bytes.
 * See encrypt.c. */
static const char *const encryption_18[] = {
    "CREATE TABLE IF NOT EXISTS data_key (id INTEGER PRIMARY KEY, wrapped BLOB NOT NULL) STRICT;\n",
    NULL};

/* Runs `sql`, which adds `column` to `table`, unless the table has that column already. */
static enum sw_code add_column(struct sw_db *db, const char *table, const char *column,
                               const char *sql, struct sw_err *err)
{
    struct sw_buf query = {0};
    int64_t has = 0;
    enum sw_code rc;

    sw_buf_printf(&query, "SELECT count(*) FROM pragma_table_info('%s') WHERE name = '%s'", table,
                  column);
    rc = sw_db_query_int(db, query.p, &has, err);
    sw_buf_free(&query);
    return rc != SW_OK || has > 0 ? rc : sw_db_exec(db, sql, err);
}

/* Migration to version 19: lets a refused row of a table be listed once, and be found when it is
 * corrected.
 */
static const char *const row_keys[] = {"-- rejected.row_key: add_row_keys()\n", NULL};

static enum sw_code add_row_keys(struct sw_db *db, struct sw_err *err)
{
    return add_column(db, "rejected", "row_key",
                      "ALTER TABLE rejected ADD COLUMN row_key INTEGER NOT NULL DEFAULT 0;"
                      "CREATE UNIQUE INDEX rejected_row ON rejected(row_key)"
                      " WHERE row_key <> 0 AND ended = 0;",
                      err);
}

static const char *const corrections[] = {"-- the table correction: tables.c\n", NULL};

static const char *const applications[] = {"-- the table application: tables.c\n", NULL};

static const char *const slices[] = {"-- county.unstarted_case, review_part: tables.c\n", NULL};

/* Migration that lets the retraction of a file close its refused rows. */
static const char *const row_imports[] = {"-- rejected.import: add_row_imports()\n", NULL};

static enum sw_code add_row_imports(struct sw_db *db, struct sw_err *err)
{
    return add_column(db, "rejected", "import",
                      "ALTER TABLE rejected ADD COLUMN import INTEGER NOT NULL DEFAULT 0", err);
}

/* Migration that lets the visit budget limit every visit. A household's alert that a storm or the
 * backlog holds has not been charged yet. */
static const char *const visit_orders[] = {"-- cases.visit_wanted: add_visit_orders()\n", NULL};

static enum sw_code add_visit_orders(struct sw_db *db, struct sw_err *err)
{
    int64_t has = 0;
    enum sw_code rc = sw_store_create_persisted(db, err);

    /* The engine describes this table, and the store also works without that engine. */
    if (rc == SW_OK)
        rc =
            sw_db_query_int(db, "SELECT count(*) FROM pragma_table_info('visit_count')", &has, err);
    if (rc != SW_OK || has == 0)
        return rc;
    return sw_db_exec(db,
                      "UPDATE visit_count SET at = 0, reported = 0 WHERE at IS NULL;"
                      "UPDATE cases SET visit_wanted = 0 WHERE visit_wanted IS NULL;"
                      "UPDATE cases SET visit_wanted = n.since FROM notice n"
                      " WHERE n.number = cases.number AND n.waits = 'storm' AND n.notice = 'alert'"
                      " AND cases.household <> '' AND cases.closed IS NULL"
                      " AND cases.clock_paused > 0;",
                      err);
}

/* Migration that lets a case's points move without a step. */
static const char *const points_now[] = {"-- cases.score_now, causes_now: add_points_now()\n",
                                         NULL};

static enum sw_code add_points_now(struct sw_db *db, struct sw_err *err)
{
    return add_column(db, "cases", "score_now",
                      "ALTER TABLE cases ADD COLUMN score_now REAL;"
                      "ALTER TABLE cases ADD COLUMN causes_now ANY;",
                      err);
}

/* Migration that adds the journals of subjects and hits. */
static const char *const journals[] = {"-- NAME_journal: sw_store_create_persisted()\n", NULL};

/* Migration that moves today's score of a case to its own table. */
static const char *const case_scores[] = {"-- case_score: move_scores()\n", NULL};

static enum sw_code move_scores(struct sw_db *db, struct sw_err *err)
{
    enum sw_code rc = sw_store_create_persisted(db, err);

    if (rc != SW_OK)
        return rc;
    return sw_db_exec(db,
                      "INSERT INTO case_score (number, score_now)"
                      " SELECT number, score_now FROM cases WHERE score_now NOT NULL;"
                      "ALTER TABLE cases DROP COLUMN causes_now;"
                      "ALTER TABLE cases DROP COLUMN score_now;",
                      err);
}

/* Migration that lets the monthly report find its steps without reading all of them. With NOT IN,
 * SQLite would build a temporary table for every insert. */
static const char *const step_outlines[] = {
    "CREATE INDEX IF NOT EXISTS step_outline ON step(id, number, at, kind)"
    " WHERE kind <> 'message' AND kind <> 'receipt' AND kind <> 'sent' AND kind <> 'not_sent'"
    " AND kind <> 'deferred' AND kind <> 'held' AND kind <> 'released' AND kind <> 'question'"
    " AND kind <> 'reminded' AND kind <> 'overdue' AND kind <> 'escalated'"
    " AND kind <> 'changed' AND kind <> 'lowered' AND kind <> 'eased' AND kind <> 'cause_gone';",
    NULL};

/* Migration that adds the dates of the entry procedure and of a public notice. */
static const char *const procedure[] = {"-- cases.entry_due, notice_ends: persisted.c\n", NULL};

static const char *const new_alerts[] = {"-- cases.new_alert: persisted.c\n", NULL};

const struct sw_migration sw_migrations[] = {
    {schema_1, make_identity},
    {deadlines_2, NULL},
    {tasks_3, NULL},
    {record_4, sw_store_seal_steps},
    {tasks_5, NULL},
    {key_6, NULL},
    {outage_7, NULL},
    {salts_8, sw_store_salt_steps},
    {decisions_9, sw_store_create_persisted},
    {notices_10, sw_store_migrate_notices},
    {retractions_11, sw_store_migrate_knows},
    {retention_12, NULL},
    {activations_13, NULL},
    {votes_14, sw_store_create_persisted},
    {live_15, add_columns_15},
    {safeguards_16, sw_store_create_persisted},
    {identities, NULL},
    {encryption_18, sw_store_retype_sealed},
    {row_keys, add_row_keys},
    {corrections, sw_store_create_persisted},
    {row_imports, add_row_imports},
    {visit_orders, add_visit_orders},
    {points_now, add_points_now},
    {journals, sw_store_create_persisted},
    {case_scores, move_scores},
    {slices, sw_store_create_persisted},
    {step_outlines, NULL},
    {procedure, sw_store_create_persisted},
    {applications, sw_store_create_persisted},
    {new_alerts, sw_store_create_persisted},
};
const size_t sw_schema_version = SW_COUNTOF(sw_migrations);

static enum sw_code run_step(struct sw_db *db, const struct sw_migration *step, size_t version,
                             struct sw_err *err)
{
    struct sw_buf sql = {0};
    enum sw_code rc;

    for (const char *const *line = step->lines; *line != NULL; line++)
        sw_buf_cstr(&sql, *line);
    rc = sw_db_exec(db, "BEGIN IMMEDIATE", err);
    if (rc == SW_OK)
        rc = sw_db_exec(db, sql.p, err);
    if (rc == SW_OK && step->then != NULL)
        rc = step->then(db, err);
    sw_buf_clear(&sql);
    sw_buf_printf(&sql, "PRAGMA application_id = %d; PRAGMA user_version = %zu; COMMIT",
                  SW_APPLICATION_ID, version);
    if (rc == SW_OK)
        rc = sw_db_exec(db, sql.p, err);
    if (rc != SW_OK)
        sqlite3_exec(db->handle, "ROLLBACK", NULL, NULL, NULL);
    sw_buf_free(&sql);
    return rc;
}

static enum sw_code fail_newer(const struct sw_db *db, int64_t version, size_t n,
                               struct sw_err *err)
{
    return sw_fail(err, SW_EBAD,
                   _("database %s has version %lld, this program knows up to %zu: install the "
                     "newer program, or restore the backup made before the upgrade"),
                   db->path, (long long)version, n);
}

/* Reads the database's version, which is 0 for an empty file. Returns SW_EBAD if the file belongs
 * to another program or its version is above `n`. */
static enum sw_code read_version(struct sw_db *db, int64_t *version, size_t n, struct sw_err *err)
{
    int64_t application = 0;
    int64_t tables = 0;
    enum sw_code rc = sw_db_query_int(db, "PRAGMA user_version", version, err);

    if (rc == SW_OK)
        rc = sw_db_query_int(db, "PRAGMA application_id", &application, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(db, "SELECT count(*) FROM sqlite_schema", &tables, err);
    if (rc != SW_OK)
        return rc;
    if (application != SW_APPLICATION_ID && (application != 0 || *version != 0 || tables != 0))
        return sw_fail(err, SW_EBAD, _("%s is a database of another program"), db->path);
    return *version >= 0 && (size_t)*version <= n ? SW_OK : fail_newer(db, *version, n, err);
}

/* Copies the database to "<path>.v<version>" before an upgrade, so that the older program can be
 * reinstalled. No copy is made before version 6, because those files hold the key, which must not
 * be stored beside the data. */
static enum sw_code back_up_before_upgrade(struct sw_db *db, int64_t version, struct sw_err *err)
{
    struct sw_buf to = {0};
    enum sw_code rc;

    if (version < 6)
        return SW_OK;
    sw_buf_printf(&to, "%s.v%lld", db->path, (long long)version);
    unlink(to.p); /* remove any copy left by an earlier or interrupted upgrade */
    rc = sw_db_copy(db, to.p, err);
    if (rc == SW_OK)
        sw_log(SW_LOG_INFO, "store", "the database was copied before its upgrade", "file=%s", to.p);
    sw_buf_free(&to);
    return rc;
}

void sw_store_drop_copies(const struct sw_db *db, size_t version)
{
    for (size_t v = 1; v < version; v++) {
        struct sw_buf path = {0};

        sw_buf_printf(&path, "%s.v%zu", db->path, v);
        unlink(path.p);
        sw_buf_free(&path);
    }
}

enum sw_code sw_migrate(struct sw_db *db, const struct sw_migration *steps, size_t n,
                        struct sw_err *err)
{
    int64_t version = 0;
    enum sw_code rc = read_version(db, &version, n, err);

    if (rc == SW_OK && version > 0 && (size_t)version < n)
        rc = back_up_before_upgrade(db, version, err);
    for (size_t v = (size_t)version; rc == SW_OK && v < n; v++)
        rc = run_step(db, &steps[v], v + 1, err);
    return rc;
}

enum sw_code sw_migrate_copy(struct sw_db *db, struct sw_err *err)
{
    size_t n;
    char **text = sw_owner_statements(true, &n);
    struct sw_db owner = sw_db_own_view(db, text, n);
    int64_t version = 0;
    enum sw_code rc = read_version(db, &version, sw_schema_version, err);

    for (size_t v = (size_t)version; rc == SW_OK && v < sw_schema_version; v++)
        rc = run_step(db, &sw_migrations[v], v + 1, err);
    if (rc == SW_OK)
        rc = sw_db_exec(db, SQL_BEGIN, err);
    if (rc == SW_OK)
        rc = sw_store_merge_journals(&owner, err);
    sw_db_end_view(&owner);
    return sw_db_finish(db, rc, err);
}

enum sw_code sw_check_ours(struct sw_db *db, struct sw_err *err)
{
    int64_t version;

    return read_version(db, &version, sw_schema_version, err);
}

enum sw_code sw_check_version(struct sw_db *db, struct sw_err *err)
{
    int64_t version = 0;
    enum sw_code rc = read_version(db, &version, sw_schema_version, err);

    return rc == SW_OK ? sw_require_version(db, version, err) : rc;
}

enum sw_code sw_require_version(const struct sw_db *db, int64_t version, struct sw_err *err)
{
    if ((size_t)version > sw_schema_version)
        return fail_newer(db, version, sw_schema_version, err);
    if ((size_t)version < sw_schema_version)
        return sw_fail(err, SW_EBAD,
                       _("database %s has version %lld, this program reads %zu: start the service "
                         "once to bring it up to date"),
                       db->path, (long long)version, sw_schema_version);
    return SW_OK;
}
