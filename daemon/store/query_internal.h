/* query_internal.h - the state of a read-only connection. Private to store/. */
#ifndef STORE_QUERY_INTERNAL_H
#define STORE_QUERY_INTERNAL_H

#include "key.h"
#include <shouwang/store/replay.h>

struct sw_query {
    const struct sw_backend *backend;
    void *reader;
    char *path;
    bool is_earlier;      /* the database has an earlier version than this program's */
    const char *key_file; /* path of the key file; NULL if it was not set */
    bool ignores_key;     /* replay with a dummy key; see sw_query_try_start() */
    sw_time limit;
    sw_time deadline; /* of the cursor being read (CLOCK_MONOTONIC); 0 for none */
};

/* Opens a database like sw_query_open(), but also accepts one of an earlier version, on which some
 * queries fail. */
enum sw_code sw_query_open_any(struct sw_query **out, const char *path, struct sw_err *err);
#endif
