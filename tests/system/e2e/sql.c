/* sql.c - stands in for the sqlite3 program on an encrypted database.
 *
 *     sql read KEY_FILE DATABASE SQL     prints the rows, decrypted
 *     sql write KEY_FILE DATABASE SQL    changes the database, and keeps its checksums right
 *     sql dump KEY_FILE DATABASE         prints every encrypted value, decrypted
 *
 * A database on PostgreSQL is read through a backup, and cannot be written. */
#include "../../lib/plain_db.h"
#include "service/store/backup.h"
#include <stdio.h>
#include <unistd.h>

static enum sw_code print(const char *key_file, const char *path, const char *sql,
                          struct sw_err *err)
{
    struct sw_buf out = {0};
    struct sw_db db;
    enum sw_code rc = plain_open_views(&db, path, key_file, err);

    if (rc == SW_OK && (sql == NULL ? !plain_dump(&db, &out)
                                    : sqlite3_exec(db.handle, sql, plain_put_row, &out, NULL) != 0))
        rc = sw_fail(err, SW_EBAD, "%s", sqlite3_errmsg(db.handle));
    if (out.n > 0)
        fwrite(out.p, 1, out.n, stdout);
    sw_buf_free(&out);
    sw_db_close(&db);
    return rc;
}

static enum sw_code print_any(const char *key_file, const char *where, const char *sql,
                              struct sw_err *err)
{
    struct sw_buf copy = {0};
    enum sw_code rc;

    if (!sw_backend_for(where)->is_shared)
        return print(key_file, where, sql, err);
    sw_buf_printf(&copy, "%s-copy%d", key_file, getpid());
    rc = sw_backup_copy(where, copy.p, err);
    if (rc == SW_OK)
        rc = print(key_file, copy.p, sql, err);
    unlink(copy.p);
    sw_buf_free(&copy);
    return rc;
}

int main(int argc, char **argv)
{
    struct sw_err err = {SW_EINVALID, "usage: sql read|write|dump KEY_FILE DATABASE [SQL]"};
    enum sw_code rc = SW_EINVALID;

    if (argc == 5 && strcmp(argv[1], "write") == 0)
        rc = plain_edit(argv[3], argv[2], argv[4], &err);
    else if (argc == 5 ? strcmp(argv[1], "read") == 0 : argc == 4 && strcmp(argv[1], "dump") == 0)
        rc = print_any(argv[2], argv[3], argv[4], &err);
    if (rc != SW_OK)
        fprintf(stderr, "sql: %s\n", err.text);
    return rc != SW_OK;
}
