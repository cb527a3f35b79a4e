/* postgres_internal.h - what the files of the PostgreSQL backend share. Private to store/.
 *
 * Unless its comment says otherwise, a function fails with the codes that sql/db.h lists. */
#ifndef STORE_POSTGRES_POSTGRES_INTERNAL_H
#define STORE_POSTGRES_POSTGRES_INTERNAL_H

#include "service/store/sql/store.h"

/* ---- statements (translate.c) ------------------------------------------------------------- */

enum sw_pg_kind {
    PG_CHANGE, /* returns no rows */
    PG_LOOKUP, /* returns rows, which are fetched at once */
    PG_SCAN,   /* may return a whole table, which is fetched in portions */
    PG_BEGIN,  /* SQL_BEGIN, and likewise the following */
    PG_COMMIT,
    PG_ROLLBACK,
    PG_HOLD,
    PG_RELEASE
};

/* The source of one parameter of a translated statement. */
struct sw_pg_parameter {
    int cell;             /* index among the cursor's cells */
    struct sw_str sealed; /* "table.column" if the value must be encrypted; otherwise empty */
    int row;              /* index of the cell with the third argument of seal(), or -1 */
};

struct sw_pg_statement {
    enum sw_pg_kind kind;
    const char *sql;
    struct sw_pg_parameter *parameter; /* $1, $2 and so on */
    int n;
    bool seals; /* a parameter must be encrypted */
};

/* Translates a statement of store/sql/. The result is allocated in `arena`. A result column that
 * must be decrypted is named "table.column", or "table.column row" if the result column `row` is
 * part of its context. */
struct sw_pg_statement sw_pg_translate(const char *sql, struct sw_arena *arena);

/* ---- connections (driver.c) --------------------------------------------------------------- */

/* The purpose of a connection. Only a reader connects again after it was cut off. */
enum sw_pg_role { PG_WRITER, PG_READER, PG_LOCK, PG_PROBE };
#define PG_LOCK_NAME "shouwang lock" /* the application_name of a connection for PG_LOCK */

/* Connects to `where` (see sw_backend_for()), with the statements of that role. A wait for the
 * server ends with SW_EBUSY at *deadline (CLOCK_MONOTONIC), unless that is 0 or `deadline` is NULL;
 * it then ends with SW_EIO only if the connection stalls. Returns SW_EIO if the server cannot be
 * reached, and SW_EINVALID if it refuses this user or is unsuitable; *db is then left closed. */
enum sw_code sw_pg_open(struct sw_db *db, const char *where, enum sw_pg_role role,
                        const sw_time *deadline, struct sw_err *err);
/* From now on, cancels a running statement as soon as *flag is set, so that it fails with SW_EBUSY.
 * NULL ends that. */
void sw_pg_yield_to(struct sw_db *db, const _Atomic bool *flag);
/* Implements sw_backend.row. */
bool sw_pg_row(struct sw_store_cursor *u);
/* Implements sw_backend.end. */
enum sw_code sw_pg_end(struct sw_store_cursor *u, struct sw_err *err);

/* ---- locks (lock.c) ----------------------------------------------------------------------- */

/* SQL that is true if a commit waits for a replica. */
#define PG_IS_REPLICATED "SELECT current_setting('synchronous_standby_names') <> ''"

/* Takes the county's lock until the connection ends. Returns SW_EBUSY if another one has it. */
enum sw_code sw_pg_try_lock(struct sw_db *db, struct sw_err *err);
/* Ends the former owner's writing connection, which may be stuck in a transaction, and makes this
 * one the county's writing connection. */
enum sw_code sw_pg_become_writer(struct sw_db *db, struct sw_err *err);
/* Checks that the server has advisory locks and shows their holders, without disturbing the
 * county's. */
enum sw_code sw_pg_check_locks(struct sw_db *db, struct sw_err *err);

/* ---- tables (transfer.c) ------------------------------------------------------------------ */

/* Sets *version to that of the county's tables, or to 0 if there are none. Returns SW_EBAD if they
 * are newer than this program. */
enum sw_code sw_pg_version(struct sw_db *pg, int64_t *version, struct sw_err *err);
/* Creates an empty county, and writes its new key to `key_file`. */
enum sw_code sw_pg_create(struct sw_db *pg, const char *key_file, struct sw_err *err);
/* Creates the tables of a county without any row, inside the open transaction. */
enum sw_code sw_pg_create_tables(struct sw_db *pg, struct sw_err *err);
/* Brings the county to this program's version, in one transaction. */
enum sw_code sw_pg_migrate(struct sw_db *pg, struct sw_err *err);
/* Writes the county to the new SQLite file `to`. Returns SW_EINVALID if that exists. */
enum sw_code sw_pg_export(struct sw_db *pg, const char *to, struct sw_err *err);
/* Replaces the county with that of the SQLite file `from`, in one transaction. The file is migrated
 * in place first. Returns SW_EINVALID if it is not encrypted yet. */
enum sw_code sw_pg_import(struct sw_db *pg, const char *from, struct sw_err *err);

#endif
