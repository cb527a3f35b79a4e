/* transfer.c - copies a county between PostgreSQL and SQLite, without its key.
 *
 * The tables are defined once, by ../sqlite/schema.sql, and everything else is a copy:
 *
 *     new county   empty SQLite database ──► PostgreSQL
 *     backup       PostgreSQL ──► SQLite file
 *     restore      SQLite file ──► migrations ──► PostgreSQL
 *     upgrade      PostgreSQL ──► temporary SQLite file ──► migrations ──► PostgreSQL
 *
 * An upgrade thus takes as long as a backup and a restore, but no migration is written twice. */
#include "base/text/i18n.h"
#include "postgres_internal.h"
#include "service/store/sqlite/sqlite.h"

/* The only table that SQLite lacks. It has one row, is in no backup, and outlasts a restore. */
static const char *const own_table[] = {
    ("CREATE TABLE shouwang ("
     " user_version bigint," /* the version of the tables, as in SQLite */
     " definition text,"     /* SQLite's CREATE statements at that version */
     " tables text,"         /* the names of the county's tables, separated by commas */
     " to_rewrite text,"     /* those whose files may still hold erased rows */
     " marks text)"),        /* see sw_backend.set_marks */
    "INSERT INTO shouwang VALUES (0, '', '', '', '')"};

/* ---- queries on SQLite's catalogue, which write the SQL for the table ?1 -------------------- */

#define COLUMNS     " FROM pragma_table_info(?1)"
#define NAMES(each) "group_concat(" each ", ', ')"
#define KEY         "(SELECT " NAMES("name") " FROM (SELECT name" COLUMNS " WHERE pk ORDER BY pk))"
#define SELECT(each)                                                                               \
    "SELECT format('SELECT %s FROM %s ORDER BY %s', " NAMES(each) ", ?1, " KEY ")" COLUMNS
#define INSERT(each)                                                                               \
    "SELECT format('INSERT INTO %s (%s) VALUES (%s)', ?1, " NAMES("name") ", " NAMES(              \
        each) ")" COLUMNS

/* Lists the tables. The log comes last, because it takes longest to rewrite. */
static const char list_tables[] =
    "SELECT group_concat(name) FROM (SELECT name FROM sqlite_schema WHERE type = 'table'"
    " AND name NOT LIKE 'sqlite%' ORDER BY name = 'event', name)";

/* Texts sort by their bytes, as in SQLite. The server keeps no statistics of them, because those
 * quote values that may be erased later, and it does not try to compress encrypted ones. */
static const char create_table[] =
    "SELECT format('CREATE TABLE %s (%s);', ?1, group_concat(name || CASE type"
    " WHEN 'INTEGER' THEN ' bigint' WHEN 'REAL' THEN ' float8'"
    " WHEN 'TEXT' THEN ' text COLLATE \"C\"' ELSE ' bytea' END"
    " || iif(\"notnull\", ' NOT NULL', '') || coalesce(' DEFAULT ' || ltrim(dflt_value, 'x'), "
    "'')))" COLUMNS " UNION ALL SELECT 'ALTER TABLE ' || ?1 || group_concat(' ALTER ' || name || ' "
    "SET STATISTICS 0'"
    " || iif(type = 'TEXT', '', ', ALTER ' || name || ' SET STORAGE EXTERNAL')) || ';'" COLUMNS
    " WHERE type NOT IN ('INTEGER', 'REAL')";

/* An index of SQLite ends with the primary key, and queries rely on that for their order. */
static const char create_indexes[] =
    "SELECT format('ALTER TABLE %s ADD PRIMARY KEY (%s);', ?1, " KEY ")"
    " UNION ALL SELECT iif(sql LIKE 'CREATE UNIQUE%', sql, substr(sql, 1, instr(sql, ')') - 1)"
    " || ', ' || " KEY " || substr(sql, instr(sql, ')'))) || ';'"
    " FROM sqlite_schema WHERE type = 'index' AND tbl_name = ?1 AND sql IS NOT NULL";

static const char create_references[] =
    "SELECT format('ALTER TABLE %s ADD FOREIGN KEY (%s) REFERENCES %s;', ?1, \"from\", \"table\")"
    " FROM pragma_foreign_key_list(?1)";

/* A column of type ANY holds bytes in PostgreSQL. In SQLite, its empty values and those of `meta`
 * are texts. */
enum { READ, WRITE };
static const char *const to_postgres[] = {
    [READ] = SELECT("iif(type = 'ANY', format('CAST(%s AS BLOB)', name), name)"),
    [WRITE] = INSERT("'?' || (cid + 1)")};
static const char *const to_sqlite[] = {
    [READ] = SELECT("name"),
    [WRITE] = INSERT(
        "replace(CASE WHEN type <> 'ANY' THEN '?' WHEN ?1 = 'meta'"
        " THEN 'CAST(? AS TEXT)' ELSE 'iif(length(?) = 0, '''', ?)' END, '?', '?' || (cid + 1))")};

/* ---- one table ---------------------------------------------------------------------------- */

/* Runs on `pg` the statements that the query `writer` makes from the catalogue of `lite`. */
static enum sw_code define(struct sw_db *lite, const char *writer, struct sw_str table,
                           struct sw_db *pg, struct sw_err *err)
{
    struct sw_buf sql = {0};
    enum sw_code rc = sw_db_run(lite, writer, &table, 1, &sql, err);

    for (char *rest = sql.p; rc == SW_OK && rest != NULL && *rest != '\0';)
        rc = sw_db_exec(pg, strsep(&rest, ";"), err);
    sw_buf_free(&sql);
    return rc;
}

static enum sw_code copy_rows(struct sw_db *from, const char *select, struct sw_db *to,
                              const char *insert, struct sw_err *err)
{
    struct sw_db source = sw_db_view(from, &select, 1);
    struct sw_db target = sw_db_view(to, &insert, 1);
    struct sw_store_cursor row = sw_db_cursor(&source, 0);
    enum sw_code rc = SW_OK;

    while (rc == SW_OK && sw_cursor_next(&row)) {
        struct sw_store_cursor u = sw_db_cursor(&target, 0);

        for (size_t i = 0; i < row.n; i++)
            sw_put_cell(&u, row.cell[i]);
        rc = sw_cursor_run(&u, err);
    }
    rc = sw_cursor_finish(&row, rc, err);
    sw_db_end_view(&source);
    sw_db_end_view(&target);
    return rc;
}

static enum sw_code copy_table(struct sw_db *from, struct sw_db *to, struct sw_str table,
                               struct sw_err *err)
{
    bool is_import = to->driver->backend == &sw_backend_postgres;
    struct sw_buf sql[2] = {{0}};
    enum sw_code rc = SW_OK;

    for (size_t i = READ; rc == SW_OK && i <= WRITE; i++)
        rc = sw_db_run(is_import ? from : to, (is_import ? to_postgres : to_sqlite)[i], &table, 1,
                       &sql[i], err);
    if (rc == SW_OK)
        rc = copy_rows(from, sql[READ].p, to, sql[WRITE].p, err);
    sw_buf_free(&sql[READ]);
    sw_buf_free(&sql[WRITE]);
    return rc;
}

/* ---- into PostgreSQL ---------------------------------------------------------------------- */

/* Reads the version, which is 0 for an empty schema. */
static enum sw_code read_version(struct sw_db *pg, int64_t *version, struct sw_err *err)
{
    enum sw_code rc =
        sw_db_query_int(pg, "SELECT to_regclass('shouwang') IS NOT NULL", version, err);

    if (rc != SW_OK || *version == 0)
        return rc;
    return sw_db_query_int(pg, "SELECT user_version FROM shouwang", version, err);
}

enum sw_code sw_pg_version(struct sw_db *pg, int64_t *version, struct sw_err *err)
{
    enum sw_code rc = read_version(pg, version, err);

    return rc == SW_OK ? sw_check_known_version(pg, *version, sw_schema_version, err) : rc;
}

/* Leaves the schema with only the table `shouwang`. */
static enum sw_code clear(struct sw_db *pg, struct sw_err *err)
{
    struct sw_buf sql = {0};
    int64_t version = 0;
    enum sw_code rc = read_version(pg, &version, err);

    for (size_t i = 0; rc == SW_OK && version == 0 && i < SW_COUNTOF(own_table); i++)
        rc = sw_db_exec(pg, own_table[i], err);
    if (rc != SW_OK || version == 0)
        return rc;
    sw_buf_cstr(&sql, "DROP TABLE IF EXISTS ");
    rc = sw_db_run(pg, "SELECT tables FROM shouwang", NULL, 0, &sql, err);
    if (rc == SW_OK)
        rc = sw_db_exec(pg, sql.p, err);
    sw_buf_free(&sql);
    return rc;
}

static enum sw_code describe(struct sw_db *lite, struct sw_str tables, struct sw_db *pg,
                             struct sw_err *err)
{
    struct sw_buf definition = {0};
    struct sw_buf sql = {0};
    enum sw_code rc = sw_db_run(lite,
                                "SELECT sql || ';' FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'"
                                " ORDER BY type <> 'table', rowid",
                                NULL, 0, &definition, err);

    sw_buf_printf(
        &sql,
        "UPDATE shouwang SET user_version = %zu, definition = ?1, tables = ?2, to_rewrite = ''",
        sw_schema_version);
    if (rc == SW_OK)
        rc =
            sw_db_run(pg, sql.p, (struct sw_str[]){sw_buf_view(&definition), tables}, 2, NULL, err);
    sw_buf_free(&definition);
    sw_buf_free(&sql);
    return rc;
}

/* Replaces the county's tables with those of `lite`, inside the open transaction. */
static enum sw_code replace_tables(struct sw_db *lite, struct sw_db *pg, bool with_rows,
                                   struct sw_err *err)
{
    struct sw_buf tables = {0};
    enum sw_code rc = sw_db_run(lite, list_tables, NULL, 0, &tables, err);
    struct sw_str rest = sw_buf_view(&tables);
    struct sw_str table;

    if (rc == SW_OK)
        rc = clear(pg, err);
    if (rc == SW_OK)
        rc = describe(lite, rest, pg, err);
    while (rc == SW_OK && sw_str_split(&rest, ',', &table)) {
        rc = define(lite, create_table, table, pg, err);
        if (rc == SW_OK && with_rows)
            rc = copy_table(lite, pg, table, err);
        if (rc == SW_OK)
            rc = define(lite, create_indexes, table, pg, err);
    }
    for (rest = sw_buf_view(&tables); rc == SW_OK && sw_str_split(&rest, ',', &table);)
        rc = define(lite, create_references, table, pg, err);
    sw_buf_free(&tables);
    return rc;
}

static enum sw_code import(struct sw_db *lite, struct sw_db *pg, struct sw_err *err)
{
    int64_t is_sealed = 0;
    enum sw_code rc = sw_migrate_copy(lite, err);

    if (rc == SW_OK)
        rc = sw_db_query_int(lite,
                             "SELECT EXISTS (SELECT 1 FROM data_key) AND NOT EXISTS"
                             " (SELECT 1 FROM meta WHERE name = 'key')",
                             &is_sealed, err);
    if (rc == SW_OK && !is_sealed)
        rc = sw_fail(err, SW_EINVALID,
                     _("this backup still holds its key; restore it without database: "
                       "in the configuration, start the daemon once, and make a new backup"));
    if (rc == SW_OK)
        rc = sw_db_exec(pg, SQL_BEGIN, err);
    if (rc == SW_OK)
        rc = replace_tables(lite, pg, true, err);
    return sw_db_finish(pg, rc, err);
}

enum sw_code sw_pg_import(struct sw_db *pg, const char *from, struct sw_err *err)
{
    struct sw_db lite;
    enum sw_code rc = sw_db_open(&lite, from, SQLITE_OPEN_READWRITE, NULL, 0, err);

    if (rc == SW_OK)
        rc = import(&lite, pg, err);
    sw_db_close(&lite);
    return rc;
}

enum sw_code sw_pg_create(struct sw_db *pg, const char *key_file, struct sw_err *err)
{
    struct sw_lease lease;
    void *empty;
    enum sw_code rc = sw_backend_sqlite.open(&empty, ":memory:", &lease, err);

    if (rc != SW_OK)
        return rc;
    rc = sw_backend_sqlite.move_key(empty, key_file, &lease, err);
    if (rc == SW_OK)
        rc = import(&((struct sw_store *)empty)->db, pg, err);
    sw_backend_sqlite.close(empty);
    explicit_bzero(&lease, sizeof(lease));
    return rc;
}

enum sw_code sw_pg_create_tables(struct sw_db *pg, struct sw_err *err)
{
    struct sw_db lite;
    enum sw_code rc = sw_db_open(&lite, ":memory:", SQLITE_OPEN_READWRITE, NULL, 0, err);

    if (rc == SW_OK)
        rc = sw_migrate_copy(&lite, err);
    if (rc == SW_OK)
        rc = replace_tables(&lite, pg, false, err);
    sw_db_close(&lite);
    return rc;
}

/* ---- out of PostgreSQL -------------------------------------------------------------------- */

static enum sw_code export_rows(struct sw_db *pg, struct sw_db *lite, struct sw_err *err)
{
    struct sw_buf tables = {0};
    enum sw_code rc = sw_db_run(lite, list_tables, NULL, 0, &tables, err);
    struct sw_str rest = sw_buf_view(&tables);
    struct sw_str table;

    if (rc == SW_OK)
        rc = sw_db_exec(lite, SQL_BEGIN, err);
    while (rc == SW_OK && sw_str_split(&rest, ',', &table))
        rc = copy_table(pg, lite, table, err);
    sw_buf_free(&tables);
    return sw_db_finish(lite, rc, err);
}

/* Copies one commit of the county into the empty file `path`, and leaves that open in *lite. */
static enum sw_code export_to(struct sw_db *pg, const char *path, struct sw_db *lite,
                              struct sw_err *err)
{
    struct sw_buf definition = {0};
    int64_t version = 0;
    enum sw_code rc = sw_db_exec(pg, SQL_HOLD, err);

    if (rc != SW_OK)
        return rc;
    rc = read_version(pg, &version, err);
    if (rc == SW_OK)
        rc = sw_db_run(pg, "SELECT definition FROM shouwang", NULL, 0, &definition, err);
    if (rc == SW_OK)
        rc = sw_db_create(lite, path, definition.p, version, err);
    if (rc == SW_OK)
        rc = export_rows(pg, lite, err);
    (void)sw_db_exec(pg, SQL_RELEASE, NULL);
    sw_buf_free(&definition);
    return rc;
}

static enum sw_code fill_file(struct sw_db *pg, const char *to, struct sw_err *err)
{
    struct sw_db lite = {0};
    enum sw_code rc = export_to(pg, to, &lite, err);

    sw_db_close(&lite);
    return rc;
}

enum sw_code sw_pg_export(struct sw_db *pg, const char *to, struct sw_err *err)
{
    return sw_db_copy_with(pg, to, fill_file, err);
}

enum sw_code sw_pg_migrate(struct sw_db *pg, struct sw_err *err)
{
    struct sw_db lite = {0};
    enum sw_code rc = export_to(pg, "", &lite, err);

    if (rc == SW_OK)
        rc = import(&lite, pg, err);
    sw_db_close(&lite);
    return rc;
}
