/* query_internal.h - the state of a read-only connection. Private to store/. */
#ifndef STORE_QUERY_INTERNAL_H
#define STORE_QUERY_INTERNAL_H

#include "key.h"
#include "service/store/replay.h"

struct sw_query {
    const struct sw_backend *backend;
    void *reader;
    char *path;
    bool is_earlier;        /* the database's schema version is older than this program's */
    const char *key_file;   /* path of the key file, or NULL */
    char *default_key_file; /* "NAME.key" for the database "NAME.db"; otherwise NULL */
    sw_time limit;
    /* time (CLOCK_MONOTONIC) at which the running query is aborted; 0 for no limit */
    sw_time deadline;
};

/* Opens a database like sw_query_open(), but also accepts one of an earlier version, on which some
 * queries fail. */
enum sw_code sw_query_open_any(struct sw_query **out, const char *path, struct sw_err *err);
/* Checks every page, as sw_query_check() does. Returns SW_EBAD with the first problem in *err. */
enum sw_code sw_query_check_pages(struct sw_query *q, struct sw_err *err);
/* Parses an erasure order into *out. Returns false if the input is not an erasure order. */
bool sw_erased_row_read(struct sw_arena *arena, const struct sw_input *in,
                        struct sw_erased_row *out);

/* Does what sw_query_check_sealed() does, but skips the tables `except`, which ends with NULL. */
enum sw_code sw_query_check_sealed_except(struct sw_query *q, const char *const *except,
                                          struct sw_err *err);

#endif
