/* sqlite_internal.h - the functions that only the files of this folder call. */
#ifndef STORE_SQLITE_SQLITE_INTERNAL_H
#define STORE_SQLITE_SQLITE_INTERNAL_H

#include "service/store/sqlite/driver.h"
#include "service/store/sqlite/sqlite.h"

/* ---- driver.c -------------------------------------------------------------------------------- */

/* Converts the result `rc` of the connection's last SQLite call into a message in *err, and returns
 * its code: SW_EFULL for a full disk or quota, SW_EBUSY for a lock or timeout, SW_EIO for an I/O,
 * permission or memory error, and SW_EBAD otherwise. */
enum sw_code sw_db_fail(const struct sw_db *db, int rc, struct sw_err *err);
/* Fetches the cursor's next row into its cells; the first call binds the parameters and starts the
 * statement. Returns false after the last row or on an error. Implements sw_backend.row. */
bool sw_db_row(struct sw_store_cursor *u);
/* Implements sw_backend.end: resets the statement and returns the cursor's error, if any. */
enum sw_code sw_db_end(struct sw_store_cursor *u, struct sw_err *err);

/* ---- page_sums.c ----------------------------------------------------------------------------- */

/* Registers a checksum layer for one connection, and sets *name to the name of its VFS. */
struct sw_page_sums *sw_page_sums_new(const char **name);
/* Unregisters and frees the layer, which may be NULL, after its connection was closed. */
void sw_page_sums_free(struct sw_page_sums *p);
/* Returns true if the database's pages have checksums. It is valid after the first query. */
bool sw_page_sums_are_checked(const struct sw_page_sums *p);
/* Gives checksums to an empty database, and runs `sql` as its first write. Close the connection
 * after a failure. */
enum sw_code sw_page_sums_add(struct sw_db *db, const char *sql, struct sw_err *err);

/* ---- directory.c ----------------------------------------------------------------------------- */

/* Checks that the directory of `path` is on a local disk and can be synced. Returns SW_EIO
 * otherwise. */
enum sw_code sw_directory_check(const char *path, struct sw_err *err);
/* Locks "<path>.lock" exclusively and sets *lock to its descriptor, which the caller closes to
 * unlock. Returns SW_EBUSY if another process holds the lock, or SW_EIO. */
enum sw_code sw_directory_lock(const char *path, int *lock, struct sw_err *err);
/* Returns true if the disk of `path` has almost no free space or no free inodes. */
bool sw_directory_is_full(const char *path);
/* Calls fsync() on the directory of `path`. Returns SW_EIO on failure. */
enum sw_code sw_directory_sync(const char *path, struct sw_err *err);

/* ---- copy.c ---------------------------------------------------------------------------------- */

/* Writes a complete, durable copy of the database to the new file `to`, with mode 0600. Returns
 * SW_EINVALID if `to` exists. */
enum sw_code sw_db_copy(struct sw_db *db, const char *to, struct sw_err *err);

/* ---- migrate.c ------------------------------------------------------------------------------- */

/* Returns SW_EBAD unless the file is empty, or is a Shouwang database no newer than this program.
 * Call it before the first write. */
enum sw_code sw_check_ours(struct sw_db *db, struct sw_err *err);
/* Returns SW_EBAD unless the file is a Shouwang database of exactly this program's version. */
enum sw_code sw_check_version(struct sw_db *db, struct sw_err *err);
/* Deletes the copies that were made before upgrades. */
void sw_store_drop_copies(const struct sw_db *db);

/* ---- check.c --------------------------------------------------------------------------------- */

/* Checks the file's integrity at a start, and returns SW_EBAD if it is damaged. To bound the time,
 * a large file is checked only in part (see check.c). */
enum sw_code sw_store_check(struct sw_sqlite *s, struct sw_err *err);

/* ---- reader.c -------------------------------------------------------------------------------- */

/* Opens a read-only connection to the database at `where`. See sw_backend.open_reader for the
 * arguments and errors. */
enum sw_code sw_store_open_reader(void **reader, const char *where, const sw_time *deadline,
                                  bool *earlier, struct sw_err *err);
/* Copies the reader's database to the new file `to`. A nonzero `restored` is recorded in the copy
 * as the time of a restore. Implements sw_backend.copy. */
enum sw_code sw_store_copy(void *reader, const char *to, sw_time restored, struct sw_err *err);

/* ---- replace.c ------------------------------------------------------------------------------- */

/* Replaces the database at `where` with the file that `make` creates. The old database is renamed
 * by appending `suffix`. Implements sw_backend.replace. */
enum sw_code sw_store_replace(const char *where, const char *file, const char *suffix,
                              enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                              void *ctx, bool *kept, struct sw_err *err);

/* ---- file_check.c ---------------------------------------------------------------------------- */

/* Records the device and inode of each database file and the current file header, so that
 * sw_store_check_files() can detect that they were replaced. Call it after each checkpoint. */
void sw_store_note_files(struct sw_sqlite *s);
/* Returns SW_EIO if the database's files have been removed, renamed or overwritten since they were
 * opened. Call it before a commit is acknowledged. */
enum sw_code sw_store_check_files(struct sw_sqlite *s, struct sw_err *err);

#endif
