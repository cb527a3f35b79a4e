/* subscribe.h - reads departments' tables over ODBC, on a schedule.
 * Only the command `feed read` uses it; the daemon does not link it. */
#ifndef SUBSCRIBE_SUBSCRIBE_H
#define SUBSCRIBE_SUBSCRIBE_H

#include "service/subprocess/subprocess.h"
#include <shouwang/base/yaml_keys.h>
#include <shouwang/base/zone.h>

/* ---- config.c ----------------------------------------------------------------------------- */

/* One query. Its strings are NUL-terminated, or {NULL, 0} if they are not configured. */
struct sw_table_query {
    struct sw_str name, layout, odbc, password_file, sql;
    struct sw_str every_text, timeout_text;
    sw_time every, timeout;
    int32_t window, nightly_window; /* in days; both are 0 if the whole table is read */
    const struct sw_zone *zone;
};

/* The contents of subscriptions.yaml. */
struct sw_reader_config {
    struct sw_arena arena;
    struct sw_str control, zone_name;
    struct sw_zone *zone;
    struct sw_table_query *queries;
    size_t n_queries;
};

extern const struct sw_keys sw_reader_keys;

/* Loads a file into the zeroed *config. Returns false after adding errors to `diag`. */
bool sw_reader_config_load(struct sw_reader_config *config, const char *path, struct sw_diag *diag);
/* Frees the contents of a configuration, even one that failed to load. */
void sw_reader_config_free(struct sw_reader_config *config);

/* ---- fetch.c ------------------------------------------------------------------------------ */

/* One read of a table by a child process. */
struct sw_fetch {
    const struct sw_table_query *query;
    sw_day since;        /* the window's first day */
    struct sw_str piece; /* the current piece of the CSV */
    int64_t offset;      /* where that piece starts */
    bool is_complete;    /* the piece is the last, and the whole query has succeeded */

    struct sw_subprocess child;
    struct sw_err *outcome; /* in memory that is shared with the child */
};

/* Starts reading the last `days` days. Call sw_fetch_end() afterwards, even if this fails. */
enum sw_code sw_fetch_start(struct sw_fetch *f, const struct sw_table_query *query, int32_t days,
                            struct sw_err *err);
/* Waits for the next piece, which has `size` bytes unless it is the last. Fails if the query fails,
 * the child dies or the deadline passes. */
enum sw_code sw_fetch_next(struct sw_fetch *f, size_t size, struct sw_err *err);
/* Kills the child if it still runs, and frees the read. */
void sw_fetch_end(struct sw_fetch *f);

/* ---- odbc.c ------------------------------------------------------------------------------- */

/* Runs the query with the midnight of `from` for each "?", and writes the result to `fd` as CSV.
 * The error contains no password. Call it only in a child process, because drivers may hang. */
enum sw_code sw_odbc_write_csv(const struct sw_table_query *query, sw_day from, int fd,
                               struct sw_err *err);

/* ---- schedule.c --------------------------------------------------------------------------- */

/* Reads and delivers a table's `window` if `is_recent`, and otherwise its `nightly_window`. Returns
 * whether that succeeded. */
typedef bool (*sw_table_reader)(void *ctx, const struct sw_table_query *query, bool is_recent);
/* Calls `read_table` whenever a query is due, in one process for each query. Returns only if such a
 * process cannot start or has died. The others end when the caller's process does. */
enum sw_code sw_reader_run(const struct sw_reader_config *config, sw_table_reader read_table,
                           void *ctx, struct sw_err *err);

#endif
