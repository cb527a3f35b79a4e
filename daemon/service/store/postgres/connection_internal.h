/* connection_internal.h - a libpq connection that sends statements ahead of their results. Private
 * to store/postgres/.
 *
 * The first error is kept in the connection, and nothing more is sent until sw_pg_reset(). */
#ifndef STORE_POSTGRES_CONNECTION_INTERNAL_H
#define STORE_POSTGRES_CONNECTION_INTERNAL_H

#include "postgres_internal.h"
#include <libpq-fe.h>

enum { PG_PENDING_MAX = 2000 };

struct sw_pg_connection {
    PGconn *conn; /* NULL once the connection is lost */
    const char *url, *password_file;
    enum sw_pg_role role;
    const sw_time *deadline;
    const _Atomic bool *yields_to; /* see sw_pg_yield_to() */
    char pid[24]; /* the id of the server's process, in digits; "0" until it is known */
    bool has_failed;
    struct sw_err error;              /* the latest failure */
    int pending;                      /* statements whose results have not been read */
    bool must_change[PG_PENDING_MAX]; /* for each of those: it must change exactly one row */
};

/* The parameters of a statement, as libpq takes them. */
struct sw_pg_values {
    int n;
    Oid type[SW_CELLS];
    const char *value[SW_CELLS];
    int length[SW_CELLS], is_binary[SW_CELLS];
};

/* Connects, checks the server and sets up the session, or fails as sw_pg_open() describes. */
void sw_pg_connect(struct sw_pg_connection *c);
/* Returns a further connection to the database of `c`, which may have failed. *deadline must not be
 * 0. Close it with sw_pg_disconnect(). */
struct sw_pg_connection sw_pg_open_probe(const struct sw_pg_connection *c, const sw_time *deadline);
/* Closes the connection, if it is open. */
void sw_pg_disconnect(struct sw_pg_connection *c);
/* Returns true if the connection, which must be idle, has ended. */
bool sw_pg_is_lost(const struct sw_pg_connection *c);
/* Records a failure, unless there is one already. The database's URL is put before the text. */
void sw_pg_fail(struct sw_pg_connection *c, enum sw_code code, const char *format, ...)
    SW_PRINTF(3, 4);
/* Rolls back, discards all prepared statements and clears the failure, unless the connection is
 * lost. */
void sw_pg_reset(struct sw_pg_connection *c);
/* Sends a statement. `v` is NULL if it has no parameters. */
void sw_pg_send(struct sw_pg_connection *c, const char *sql, const struct sw_pg_values *v);
/* Sends the request to prepare `sql` under `name`, for parameters with the types in `v`. */
void sw_pg_prepare(struct sw_pg_connection *c, const char *name, const char *sql,
                   const struct sw_pg_values *v);
/* Sends the prepared statement `name`. */
void sw_pg_send_prepared(struct sw_pg_connection *c, const char *name,
                         const struct sw_pg_values *v);
/* Sends the queued statements to the server, without waiting for their results. */
void sw_pg_flush(struct sw_pg_connection *c);
/* Waits for all statements sent. Returns the last one's result in binary format, which the caller
 * frees with PQclear(), or NULL after a failure. */
PGresult *sw_pg_wait(struct sw_pg_connection *c);

#endif
