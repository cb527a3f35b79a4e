/* Checks that the tables of schema.sql match the engine's descriptions of its rows, and the list of
 * encrypted columns. */
#include "../lib/plain_db.h"
#include "../lib/tap.h"

/* Creates the table `wanted`, with a row for each column that the engine describes. `pk` is the
 * column's place in the primary key, or 0. */
static void list_wanted(struct sw_db *db)
{
    static const char *const types[] = {
        [SW_CELL_INT] = "INTEGER", [SW_CELL_REAL] = "REAL", [SW_CELL_TEXT] = "TEXT"};
    struct sw_persisted_shape s;
    struct sw_buf sql = {0};

    sw_buf_cstr(&sql, "CREATE TEMP TABLE wanted (tbl, name, type, pk);");
    for (size_t t = 0; sw_persisted_shape(t, &s) > 0; t++) {
        for (size_t i = 0; i < s.n; i++)
            sw_buf_printf(&sql, "INSERT INTO wanted VALUES ('%s', '%s', '%s', %zu);", s.name,
                          s.column[i].name, s.column[i].is_sealed ? "ANY" : types[s.column[i].kind],
                          i < s.keys ? i + 1 : 0);
        if (s.journal_rows > 0)
            sw_buf_printf(&sql,
                          "INSERT INTO wanted SELECT '%s_journal', * FROM"
                          " (SELECT name, type, 0 FROM wanted WHERE tbl = '%s'"
                          " UNION VALUES ('entry', 'INTEGER', 1), ('deleted', 'INTEGER', 0));",
                          s.name, s.name);
    }
    is_int(sw_db_exec(db, sql.p, NULL), SW_OK);
    sw_buf_free(&sql);
}

/* Creates the table `sealed`, with a row for each encrypted column. */
static void list_sealed(struct sw_db *db)
{
    struct sw_sealed_column c;
    struct sw_buf sql = {0};

    sw_buf_cstr(&sql, "CREATE TEMP TABLE sealed (tbl, name, key);");
    for (size_t i = 0; sw_sealed_column(i, &c); i++)
        sw_buf_printf(&sql, "INSERT INTO sealed VALUES ('%s', '%s', '%s');", c.table, c.name,
                      c.key);
    is_int(sw_db_exec(db, sql.p, NULL), SW_OK);
    sw_buf_free(&sql);
}

static void finds_nothing(struct sw_db *db, const char *sql, const char *name)
{
    struct sw_buf rows = {0};

    ok_named(sqlite3_exec(db->handle, sql, plain_put_row, &rows, NULL) == SQLITE_OK && rows.n == 0,
             name);
    if (rows.n > 0)
        note("%s", rows.p);
    sw_buf_free(&rows);
}

int main(void)
{
    struct sw_buf report = {0};
    struct sw_err err = {0};
    struct sw_db db;

    is_int(sw_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE, NULL, 0, &err), SW_OK);
    is_int_named(sw_migrate(&db, sw_migrations, sw_migration_count, &err), SW_OK,
                 "schema.sql runs");
    is_int(sw_db_exec(&db,
                      "CREATE TEMP TABLE found AS SELECT t.name AS tbl, c.name, c.type, c.pk"
                      " FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'",
                      &err),
           SW_OK);
    list_wanted(&db);
    list_sealed(&db);
    finds_nothing(&db, "SELECT * FROM wanted EXCEPT SELECT * FROM found",
                  "it has every column of the engine, with its type and key");
    finds_nothing(&db,
                  "SELECT * FROM found WHERE tbl IN (SELECT tbl FROM wanted)"
                  " AND tbl NOT IN ('cases', 'message') EXCEPT SELECT * FROM wanted",
                  "a table that only the engine writes has no other column");
    finds_nothing(&db,
                  "SELECT * FROM found WHERE tbl <> 'meta'"
                  " AND (type = 'ANY') <> ((tbl, name) IN (SELECT tbl, name FROM sealed))",
                  "exactly the encrypted columns have the type ANY");
    finds_nothing(&db, "SELECT tbl, name FROM sealed EXCEPT SELECT tbl, name FROM found",
                  "every encrypted column exists");
    finds_nothing(&db,
                  "SELECT tbl, key FROM sealed EXCEPT SELECT tbl, name FROM found WHERE pk = 1",
                  "its rows are found by the start of their primary key");
    is_int_named(sw_store_check_statements(&db, &report, &err), SW_OK,
                 "every statement of the store compiles");
    if (err.code != SW_OK)
        note("%s", err.text);
    sw_buf_free(&report);
    sw_db_close(&db);
    return done_testing();
}
