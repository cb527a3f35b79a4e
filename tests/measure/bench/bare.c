/* bare.c - appends lines to SQLite as durably as the daemon does, and does nothing else. */
#include "bare.h"
#include <sqlite3.h>
#include <stdio.h>

enum { COMMITS = 200 };

static void run_sql(sqlite3 *db, const char *sql)
{
    bench_must(sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK, "%s", sql);
}

static void append(sqlite3 *db, sqlite3_stmt *insert, struct sw_str lines, int64_t rows_a_commit)
{
    struct sw_str rest = lines;
    struct sw_str line;

    for (int64_t n = 0; n < COMMITS * rows_a_commit; n++) {
        if (n % rows_a_commit == 0)
            run_sql(db, "BEGIN");
        if (rest.n == 0)
            rest = lines;
        bench_must(sw_str_split(&rest, '\n', &line), "a line");
        sqlite3_bind_int64(insert, 1, INT64_C(1700000000000000) + n);
        sqlite3_bind_int64(insert, 2, n * 2654435761 % 1000000);
        sqlite3_bind_text(insert, 3, line.p, (int)line.n, SQLITE_STATIC);
        bench_must(sqlite3_step(insert) == SQLITE_DONE, "INSERT");
        sqlite3_reset(insert);
        if ((n + 1) % rows_a_commit == 0)
            run_sql(db, "COMMIT");
    }
}

double bare_rate(const struct bench *b, struct sw_str lines, int64_t rows_a_commit)
{
    char path[400];
    sqlite3_stmt *insert;
    sqlite3 *db;
    double took;

    snprintf(path, sizeof(path), "%s/bare", b->folder);
    bench_must(sqlite3_open_v2(path, &db,
                               SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX,
                               NULL) == SQLITE_OK,
               "%s", path);
    run_sql(db, "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;"
                "PRAGMA wal_autocheckpoint = 20000;"
                "CREATE TABLE event (seq INTEGER PRIMARY KEY, at INTEGER, household INTEGER,"
                " body TEXT)");
    bench_must(sqlite3_prepare_v3(db, "INSERT INTO event VALUES (NULL, ?, ?, ?)", -1,
                                  SQLITE_PREPARE_PERSISTENT, &insert, NULL) == SQLITE_OK,
               "INSERT");
    bench_wait_quiet(b);
    took = bench_now();
    append(db, insert, lines, rows_a_commit);
    took = bench_now() - took;
    sqlite3_finalize(insert);
    sqlite3_close(db);
    bench_remove(path);
    return (double)(COMMITS * rows_a_commit) / took;
}
