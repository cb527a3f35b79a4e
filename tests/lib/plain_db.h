/* plain_db.h - lets tests use SQL on a database as if its columns were not encrypted. */
#ifndef TESTS_PLAIN_DB_H
#define TESTS_PLAIN_DB_H

#include "service/store/sql/sealed.h"
#include "service/store/sqlite/sqlite.h"
#include <shouwang/base/mem.h>

/* Returns the integer that `sql` selects, or 0 after an error. */
static inline int64_t plain_int(struct sw_db *db, const char *sql)
{
    int64_t n = 0;

    (void)sw_db_query_int(db, sql, &n, NULL);
    return n;
}

static inline bool plain_is_encrypted(struct sw_db *db)
{
    return plain_int(db, "SELECT count(*) FROM data_key") > 0;
}

/* Opens a connection that keeps page checksums and knows the keys. `key_file` may be NULL if the
 * database holds its key. */
static inline enum sw_code plain_open(struct sw_db *db, const char *path, const char *key_file,
                                      int flags, struct sw_err *err)
{
    enum sw_code rc = sw_db_open(db, path, flags, NULL, 0, err);

    if (rc == SW_OK) {
        sqlite3_busy_timeout(db->handle, 120000);
        sw_sealer_use_file(db->sealer, key_file);
    }
    return rc;
}

/* Appends the name of one column to the statement `sql`, or the call that decrypts it. */
static inline int plain_put_column(void *sql, int n, char **value, char **name)
{
    struct sw_sealed_column c;

    (void)n;
    (void)name;
    sw_buf_cstr(sql, strcmp(value[2], "0") == 0 ? "" : ", ");
    for (size_t i = 0; sw_sealed_column(i, &c); i++) {
        if (strcmp(c.table, value[0]) == 0 && strcmp(c.name, value[1]) == 0) {
            sw_sealed_call(sql, "unseal", &c, c.name);
            sw_buf_cstr(sql, " AS ");
        }
    }
    sw_buf_printf(sql, "\"%s\"", value[1]);
    return 0;
}

/* Opens a read-only connection in which a decrypting view hides each encrypted table. */
static inline enum sw_code plain_open_views(struct sw_db *db, const char *path,
                                            const char *key_file, struct sw_err *err)
{
    enum sw_code rc = plain_open(db, path, key_file, SQLITE_OPEN_READONLY, err);
    bool is_encrypted = rc == SW_OK && plain_is_encrypted(db);
    struct sw_sealed_column c;

    for (size_t i = 0; is_encrypted && rc == SW_OK && sw_sealed_column(i, &c); i++) {
        char *columns = sqlite3_mprintf("SELECT %Q, name, cid FROM pragma_table_info(%Q, 'main')",
                                        c.table, c.table);
        struct sw_buf sql = {0};

        sw_buf_printf(&sql, "CREATE TEMP VIEW IF NOT EXISTS %s AS SELECT ", c.table);
        sqlite3_exec(db->handle, columns, plain_put_column, &sql, NULL);
        sw_buf_printf(&sql, " FROM main.%s", c.table);
        rc = sw_db_exec(db, sql.p, err);
        sw_buf_free(&sql);
        sqlite3_free(columns);
    }
    return rc;
}

/* Replaces every value of every encrypted column with the result of the SQL function `function`,
 * which is "seal" or "unseal". */
static inline enum sw_code plain_convert(struct sw_db *db, const char *function, struct sw_err *err)
{
    struct sw_sealed_column c;
    struct sw_buf sql = {0};
    enum sw_code rc;

    for (size_t i = 0; sw_sealed_column(i, &c); i++) {
        sw_buf_printf(&sql, "UPDATE %s SET %s = ", c.table, c.name);
        sw_sealed_call(&sql, function, &c, c.name);
        sw_buf_cstr(&sql, ";");
    }
    rc = sw_db_exec(db, sql.p, err);
    sw_buf_free(&sql);
    return rc;
}

/* Changes a database as somebody could who has its key: decrypts it, runs `sql`, and encrypts it
 * again. */
static inline enum sw_code plain_edit(const char *path, const char *key_file, const char *sql,
                                      struct sw_err *err)
{
    struct sw_db db;
    enum sw_code rc = plain_open(&db, path, key_file, SQLITE_OPEN_READWRITE, err);
    bool is_encrypted = rc == SW_OK && plain_is_encrypted(&db);

    if (rc == SW_OK)
        rc = sw_db_exec(&db, "BEGIN IMMEDIATE", err);
    if (rc == SW_OK && is_encrypted)
        rc = plain_convert(&db, "unseal", err);
    if (rc == SW_OK)
        rc = sw_db_exec(&db, sql, err);
    if (rc == SW_OK && is_encrypted)
        rc = plain_convert(&db, "seal", err);
    if (rc == SW_OK)
        rc = sw_db_exec(&db, "COMMIT", err);
    sw_db_close(&db);
    return rc;
}

/* Appends one row to the buffer `out` as the sqlite3 program prints it, for sqlite3_exec(). */
static inline int plain_put_row(void *out, int n, char **value, char **name)
{
    (void)name;
    for (int i = 0; i < n; i++)
        sw_buf_printf(out, "%s%c", value[i] == NULL ? "" : value[i], i + 1 < n ? '|' : '\n');
    return 0;
}

/* Appends every encrypted value, decrypted, to `out`. `db` comes from plain_open_views(). Returns
 * false after an error. */
static inline bool plain_dump(struct sw_db *db, struct sw_buf *out)
{
    struct sw_sealed_column c;
    bool good = true;

    for (size_t i = 0; good && sw_sealed_column(i, &c); i++) {
        char *sql = sqlite3_mprintf("SELECT \"%w\" FROM %s", c.name, c.table);

        good = sqlite3_exec(db->handle, sql, plain_put_row, out, NULL) == SQLITE_OK;
        sqlite3_free(sql);
    }
    return good;
}

#endif
