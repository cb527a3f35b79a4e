/* migrate.c - the versions of the database, as an ordered list of migrations. Each migration is one
 * transaction that ends by setting PRAGMA user_version, so it is applied completely or not at all.
 *
 * Once a version has been released, do not change schema.sql or its migrations; add a new one. A
 * file that is newer than the program is refused, because the program could corrupt data that it
 * does not know about. So is one that is older than schema.sql. */
#include "base/crypto/crypt.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <unistd.h>

static const unsigned char schema_sql[] = {
#embed "daemon/service/store/sqlite/schema.sql" suffix(, 0)
};
static const char *const schema[] = {(const char *)schema_sql, NULL};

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
 * `service`, which holds the log position and the ownership counter (`epoch`). */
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
        rc = sw_db_exec(db, "INSERT INTO service (id, epoch, pos) VALUES (0, 0, 0)", err);
    sw_buf_free(&id);
    return rc;
}

static const char *const release_4_1[] = {
    /* The ladder of a red alert. Older alerts have none, so an upgrade calls nobody. */
    "ALTER TABLE cases ADD COLUMN ladder_raised INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN ladder_stepped INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN ladder_failed INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN ladder_due INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN ladder_minutes INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN emergency_until INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN acknowledged_at INTEGER DEFAULT 0;",
    "ALTER TABLE cases ADD COLUMN acknowledged_by TEXT;",
    "ALTER TABLE cases ADD COLUMN unreached_by TEXT;",
    "ALTER TABLE cases ADD COLUMN denied_by TEXT;",
    "ALTER TABLE cases ADD COLUMN is_evacuated INTEGER DEFAULT 0;",
    "ALTER TABLE notice ADD COLUMN has_ladder_step INTEGER DEFAULT 0;",
    "ALTER TABLE notice ADD COLUMN has_escalation INTEGER DEFAULT 0;",
    "ALTER TABLE receiver ADD COLUMN called_at INTEGER DEFAULT 0;",
    "ALTER TABLE receiver ADD COLUMN is_redialled INTEGER DEFAULT 0;",
    "ALTER TABLE sent ADD COLUMN call_part INTEGER DEFAULT 0;",
    /* The texts that a gateway has accepted since its last delivery report. */
    ("CREATE TABLE gateway_silence (gateway TEXT NOT NULL, unreported INTEGER, since INTEGER, "
     "PRIMARY KEY (gateway)) STRICT, WITHOUT ROWID;"),
    NULL};

static const char *const format_6[] = {
    /* The old and new values of a change that is reported to another officer. */
    "ALTER TABLE reported_change ADD COLUMN changed_values ANY;", NULL};

static const char *const format_7[] = {
    /* What `why` looks up. Neither index changes once its row is written. */
    "CREATE INDEX cases_subject ON cases(household, area);",
    "CREATE INDEX message_caseless ON message(id) WHERE number IS NULL;",
    /* The daily ration of reminders, and what the last reminder and weekly text were. */
    "ALTER TABLE notice ADD COLUMN by_hand INTEGER DEFAULT 0;",
    "ALTER TABLE notice ADD COLUMN reminded_at INTEGER DEFAULT 0;",
    "ALTER TABLE receiver ADD COLUMN rationed INTEGER DEFAULT 0;",
    "ALTER TABLE receiver ADD COLUMN weekly_hash INTEGER DEFAULT 0;",
    /* What a provider bills for a message, and under what that is counted. The two times are those
     * of the response that accepted it, and of the last news that a request may have arrived. */
    "ALTER TABLE message ADD COLUMN segments INTEGER;",
    "ALTER TABLE message ADD COLUMN accepted_at INTEGER;",
    "ALTER TABLE message ADD COLUMN unanswered_at INTEGER;",
    "ALTER TABLE message ADD COLUMN area TEXT;", "ALTER TABLE message ADD COLUMN rule TEXT;", NULL};

static const char *const format_8[] = {
    /* `message list --to` reads these in place of whole tables. Both grow only at their ends. */
    "CREATE INDEX message_receiver ON message(id, receiver);",
    "CREATE INDEX step_message ON step(id) WHERE kind = 'message';",
    /* No query uses it. */
    "DROP INDEX step_outline;", NULL};

static const unsigned char alerts_sql[] = {
#embed "daemon/service/store/sqlite/alerts.sql" suffix(, 0)
};

static const char *const format_9[] = {
    /* The topic of a text without a case. The text is dropped once its topic has ended. */
    "ALTER TABLE notice ADD COLUMN topic TEXT;", "ALTER TABLE message ADD COLUMN topic TEXT;",
    /* The bytes of the rejected inputs that have ended or gone since unused values were last
     * deleted from `identity`, and the log's position then. Older versions kept no count. */
    "ALTER TABLE service ADD COLUMN unlisted INTEGER NOT NULL DEFAULT 0;",
    "ALTER TABLE service ADD COLUMN swept INTEGER NOT NULL DEFAULT 0;",
    ("UPDATE service SET unlisted = 1 WHERE (SELECT max(id) FROM rejected) >"
     " (SELECT count(*) FROM rejected WHERE ended = 0);"),
    /* When a gateway's pause ends by itself. */
    "ALTER TABLE gateway_pause ADD COLUMN until INTEGER;",
    /* The people that a ladder has tried, those unable to go, and the emergency for which it
     * climbs. */
    "ALTER TABLE cases ADD COLUMN ladder_tried TEXT;",
    "ALTER TABLE cases ADD COLUMN ladder_declined TEXT;",
    "ALTER TABLE cases ADD COLUMN ladder_cause TEXT;",
    "ALTER TABLE cases ADD COLUMN ladder_help_for TEXT;",
    "ALTER TABLE cases ADD COLUMN ladder_hindered INTEGER DEFAULT 0;",
    /* The ladder of an emergency that has no alert. Older items have none. */
    "ALTER TABLE review_item ADD COLUMN ladder_raised INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN ladder_stepped INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN ladder_failed INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN ladder_due INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN ladder_minutes INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN ladder_tried TEXT;",
    "ALTER TABLE review_item ADD COLUMN ladder_declined TEXT;",
    "ALTER TABLE review_item ADD COLUMN ladder_help_for TEXT;",
    "ALTER TABLE review_item ADD COLUMN ladder_hindered INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN emergency_until INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN acknowledged_at INTEGER DEFAULT 0;",
    "ALTER TABLE review_item ADD COLUMN acknowledged_by TEXT;",
    "ALTER TABLE county ADD COLUMN villages_at INTEGER;",
    /* The news that a text has given its reader, and its time. */
    "ALTER TABLE sent ADD COLUMN item INTEGER DEFAULT 0;",
    "ALTER TABLE sent ADD COLUMN worded_at INTEGER DEFAULT 0;",
    "ALTER TABLE sent ADD COLUMN status INTEGER DEFAULT 0;",
    "ALTER TABLE sent ADD COLUMN mention INTEGER DEFAULT 0;",
    /* A cadre's words on their way to other people. */
    "ALTER TABLE notice ADD COLUMN sender TEXT;",
    "ALTER TABLE notice ADD COLUMN about INTEGER DEFAULT 0;",
    "ALTER TABLE notice ADD COLUMN about_item INTEGER DEFAULT 0;",
    "ALTER TABLE receiver ADD COLUMN relayed_at INTEGER DEFAULT 0;", (const char *)alerts_sql,
    NULL};

const struct sw_migration sw_migrations[] = {
    {schema, make_identity}, {release_4_1, NULL}, {format_6, NULL},
    {format_7, NULL},        {format_8, NULL},    {format_9, NULL},
};
const size_t sw_migration_count = SW_COUNTOF(sw_migrations);
const size_t sw_schema_version = SW_FIRST_VERSION - 1 + SW_COUNTOF(sw_migrations);

/* Stops a migration from ending its transaction, after which a kill would leave it half done, and
 * from editing the schema's text. Within the transaction, SQLite itself refuses a VACUUM. */
static int authorize(void *ctx, int action, const char *name, const char *value,
                     const char *database, const char *trigger)
{
    (void)ctx;
    (void)value;
    (void)database;
    (void)trigger;
    if (action == SQLITE_PRAGMA && sqlite3_stricmp(name, "writable_schema") == 0)
        return SQLITE_DENY;
    return action == SQLITE_TRANSACTION ? SQLITE_DENY : SQLITE_OK;
}

static enum sw_code run_step(struct sw_db *db, const struct sw_migration *step, size_t version,
                             struct sw_err *err)
{
    struct sw_buf sql = {0};
    enum sw_code rc;

    for (const char *const *line = step->lines; *line != NULL; line++)
        sw_buf_cstr(&sql, *line);
    rc = sw_db_exec(db, "BEGIN IMMEDIATE", err);
    sqlite3_set_authorizer(db->handle, authorize, NULL);
    if (rc == SW_OK)
        rc = sw_db_exec(db, sql.p, err);
    if (rc == SW_OK && step->then != NULL)
        rc = step->then(db, err);
    sqlite3_set_authorizer(db->handle, NULL, NULL);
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

/* Runs the migrations among the `n` in `steps` that are newer than the schema version `version`. */
static enum sw_code run_steps(struct sw_db *db, const struct sw_migration *steps, size_t n,
                              int64_t version, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < n; i++) {
        if (SW_FIRST_VERSION + i > (size_t)version)
            rc = run_step(db, &steps[i], SW_FIRST_VERSION + i, err);
    }
    return rc;
}

enum sw_code sw_check_known_version(const struct sw_db *db, int64_t version, size_t newest,
                                    struct sw_err *err)
{
    if ((size_t)version > newest)
        return sw_fail(err, SW_EBAD,
                       _("database %s has version %lld, this program knows up to %zu: install the "
                         "newer program, or restore the backup made before the upgrade"),
                       db->path, (long long)version, newest);
    if (version > 0 && version < SW_FIRST_VERSION)
        return sw_fail(err, SW_EBAD,
                       _("database %s has version %lld, this program needs at least %d and cannot "
                         "upgrade it: go on with the release that wrote it, or start with an empty "
                         "data folder and database, and import the data again"),
                       db->path, (long long)version, SW_FIRST_VERSION);
    return SW_OK;
}

/* Reads the database's version, which is 0 for an empty file. Returns SW_EBAD if the file belongs
 * to another program, or if its version is too old or above `newest`. */
static enum sw_code read_version(struct sw_db *db, int64_t *version, size_t newest,
                                 struct sw_err *err)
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
    return sw_check_known_version(db, *version, newest, err);
}

/* Copies the database to "<path>.v<version>" before an upgrade, so that the older program can be
 * reinstalled. */
static enum sw_code back_up_before_upgrade(struct sw_db *db, int64_t version, struct sw_err *err)
{
    struct sw_buf to = {0};
    enum sw_code rc;

    sw_buf_printf(&to, "%s.v%lld", db->path, (long long)version);
    unlink(to.p); /* remove any copy left by an earlier or interrupted upgrade */
    rc = sw_db_copy(db, to.p, err);
    if (rc == SW_OK)
        sw_log(SW_LOG_INFO, "store", "the database was copied before its upgrade", "file=%s", to.p);
    sw_buf_free(&to);
    return rc;
}

void sw_store_drop_copies(const struct sw_db *db)
{
    for (size_t v = SW_FIRST_VERSION; v < sw_schema_version; v++) {
        struct sw_buf path = {0};

        sw_buf_printf(&path, "%s.v%zu", db->path, v);
        unlink(path.p);
        sw_buf_free(&path);
    }
}

enum sw_code sw_migrate(struct sw_db *db, const struct sw_migration *steps, size_t n,
                        struct sw_err *err)
{
    const size_t newest = SW_FIRST_VERSION - 1 + n;
    int64_t version = 0;
    enum sw_code rc = read_version(db, &version, newest, err);

    if (rc == SW_OK && version > 0 && (size_t)version < newest)
        rc = back_up_before_upgrade(db, version, err);
    return rc == SW_OK ? run_steps(db, steps, n, version, err) : rc;
}

enum sw_code sw_migrate_copy(struct sw_db *db, struct sw_err *err)
{
    size_t n;
    char **text = sw_owner_statements(true, &n);
    struct sw_db owner = sw_db_own_view(db, text, n);
    int64_t version = 0;
    enum sw_code rc = read_version(db, &version, sw_schema_version, err);

    if (rc == SW_OK)
        rc = run_steps(db, sw_migrations, sw_migration_count, version, err);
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
    if ((size_t)version < sw_schema_version)
        return sw_fail(err, SW_EBAD,
                       _("database %s has version %lld, this program reads %zu: start the service "
                         "once to bring it up to date"),
                       db->path, (long long)version, sw_schema_version);
    return SW_OK;
}
