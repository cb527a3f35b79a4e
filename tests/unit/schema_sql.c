/* Checks that daemon/store/sqlite/schema.sql, which is written for readers, defines exactly the
 * tables and indexes that the migrations create. */
#include "../tap.h"
#include <ctype.h>
#include <shouwang/base/file.h>
#include <shouwang/store/backend.h>
#include <sqlite3.h>
#include <unistd.h>

static const char documented_path[] = "daemon/store/sqlite/schema.sql";

/* SQL function bare(sql): returns the statement without comments and white space. */
static void bare(sqlite3_context *call, int argc, sqlite3_value **argv)
{
    const char *c = (const char *)sqlite3_value_text(argv[0]);
    struct sw_buf out = {0};
    bool in_comment = false;

    (void)argc;
    for (; c != NULL && *c != '\0'; c++) {
        in_comment = in_comment ? *c != '\n' : strncmp(c, "--", 2) == 0;
        if (!in_comment && !isspace((unsigned char)*c))
            sw_buf_char(&out, *c);
    }
    sqlite3_result_text(call, out.p, (int)out.n, SQLITE_TRANSIENT);
    sw_buf_free(&out);
}

static int report(void *count, int columns, char **value, char **name)
{
    (void)columns;
    (void)name;
    note("%s", value[0]);
    ++*(int *)count;
    return 0;
}

/* Prints and counts the definitions that database `a` has and database `b` lacks. */
static int count_only_in(sqlite3 *db, const char *a, const char *b)
{
    char *sql = sqlite3_mprintf("SELECT sql FROM %s.sqlite_schema WHERE sql NOT NULL AND bare(sql)"
                                " NOT IN (SELECT bare(sql) FROM %s.sqlite_schema"
                                " WHERE sql NOT NULL)",
                                a, b);
    int count = 0;
    int rc = sqlite3_exec(db, sql, report, &count, NULL);

    sqlite3_free(sql);
    return rc == SQLITE_OK ? count : -1;
}

static void compare(const char *migrated_path)
{
    char *attach = sqlite3_mprintf("ATTACH %Q AS migrated", migrated_path);
    struct sw_buf documented = {0};
    struct sw_err err;
    sqlite3 *db;

    sqlite3_open(":memory:", &db);
    sqlite3_create_function(db, "bare", 1, SQLITE_UTF8, NULL, bare, NULL, NULL);
    is_int(sw_file_read(documented_path, 1 << 20, &documented, &err), SW_OK);
    is_int_named(sqlite3_exec(db, documented.p, NULL, NULL, NULL), SQLITE_OK, "schema.sql runs");
    is_int(sqlite3_exec(db, attach, NULL, NULL, NULL), SQLITE_OK);
    is_int_named(count_only_in(db, "migrated", "main"), 0,
                 "schema.sql has every definition that the migrations create");
    is_int_named(count_only_in(db, "main", "migrated"), 0, "schema.sql has no other definitions");
    sqlite3_close(db);
    sqlite3_free(attach);
    sw_buf_free(&documented);
}

int main(void)
{
    static const char *const suffixes[] = {"", "-wal", "-shm", ".lock"};
    char folder[] = "/tmp/shouwang-schema.XXXXXX";
    char path[sizeof(folder) + 16];
    struct sw_lease lease;
    struct sw_err err;
    void *handle = NULL;

    if (mkdtemp(folder) == NULL)
        return 2;
    snprintf(path, sizeof(path), "%s/db", folder);
    is_int(sw_backend_sqlite.open(&handle, path, &lease, &err), SW_OK);
    if (handle != NULL)
        sw_backend_sqlite.close(handle);
    compare(path);
    for (size_t i = 0; i < SW_COUNTOF(suffixes); i++) {
        snprintf(path, sizeof(path), "%s/db%s", folder, suffixes[i]);
        unlink(path);
    }
    rmdir(folder);
    return done_testing();
}
