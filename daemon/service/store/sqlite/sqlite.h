/* sqlite.h - the state and functions that the files of the SQLite backend share. Private to
 * store/.
 *
 * Unless its comment says otherwise, a function that returns enum sw_code fails with the codes of
 * sw_db_fail(). */
#ifndef STORE_SQLITE_H
#define STORE_SQLITE_H

#include "driver.h"
#include "service/store/sql/store.h"
#include <sys/types.h>

/* A page of 8 KiB holds about 16 events. Both reading and writing were measured to be a fifth
 * faster than with SQLite's default of 4 KiB. */
#define PAGE_SIZE_PRAGMA "PRAGMA page_size = 8192;"

/* The files of a database: the main file, the write-ahead log and the shared-memory index. */
enum { STORE_MAIN, STORE_WAL, STORE_SHM, STORE_FILES };
enum { STORE_HEAD = 100 };

struct sw_store_file {
    dev_t device;
    ino_t number; /* inode number; 0 until it has been recorded */
};

/* An SQLite database opened for writing, by the one process that holds its lock. */
struct sw_sqlite {
    struct sw_store store; /* must be first: the handle is passed to the functions of sql/ */
    bool in_memory;        /* the database is ":memory:", as in tests and backtests */
    int lock;              /* descriptor of the lock file, or -1 */
    /* Counts of pages in the write-ahead log (WAL): its length, how many are already copied to the
     * database, and the length at which the next commit first runs a checkpoint. */
    int wal, copied, checkpoint_at;
    _Atomic bool wal_has_erased; /* the WAL may still hold erased or purged data */
    bool is_rotation_stuck;      /* a key rotation has met a damaged row, and reported it */
    bool has_started; /* the running service has committed since the database was opened */
    /* device and inode of the open database files, to detect that they were replaced */
    struct sw_store_file file[STORE_FILES];
    /* the first bytes of the database file after the last checkpoint, to detect that another file
     * was copied over it */
    unsigned char head[STORE_HEAD];
};

/* One migration, from a version of the database to the next (migrate.c). */
struct sw_migration {
    /* the SQL of this migration, as an array of strings that ends with NULL */
    const char *const *lines;
    /* An optional function for the part of a migration that is written in C. It runs after the
     * migration's SQL, in the same transaction. May be NULL. */
    enum sw_code (*then)(struct sw_db *db, struct sw_err *err);
};
/* Works like sw_db_copy(), but has `fill` write the copy into the empty file. */
enum sw_code sw_db_copy_with(struct sw_db *db, const char *to,
                             enum sw_code (*fill)(struct sw_db *db, const char *to,
                                                  struct sw_err *err),
                             struct sw_err *err);
/* Opens the empty file `path`, or a temporary one for "", and gives it this version and the tables
 * that the SQL `definition` creates. Writes to it are not synced. Close *db even after a failure.
 */
enum sw_code sw_db_create(struct sw_db *db, const char *path, const char *definition,
                          int64_t version, struct sw_err *err);
/* Migrates the database with those of the `n` steps that it lacks, each in one transaction;
 * steps[i] leads to version SW_FIRST_VERSION + i. An existing database is first copied to
 * "<path>.v<version>". Returns SW_EBAD if the file belongs to another program, or if no step leads
 * to its version. */
enum sw_code sw_migrate(struct sw_db *db, const struct sw_migration *steps, size_t n,
                        struct sw_err *err);
/* All migrations in order. */
extern const struct sw_migration sw_migrations[];
extern const size_t sw_migration_count;
/* Brings a scratch copy to the current version and merges its journals, without copying it first.
 */
enum sw_code sw_migrate_copy(struct sw_db *db, struct sw_err *err);

/* Copies the WAL into the database as far as open readers allow, without waiting for them. */
enum sw_code sw_store_checkpoint(struct sw_sqlite *s, struct sw_err *err);

#endif
