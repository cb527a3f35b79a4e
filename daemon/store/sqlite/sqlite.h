/* sqlite.h - the state and functions that the files of the SQLite backend share. Private to
 * store/sqlite/.
 *
 * Unless its comment says otherwise, a function that returns enum sw_code fails with the codes of
 * sw_db_fail(). */
#ifndef STORE_SQLITE_H
#define STORE_SQLITE_H

#include "sql.h"
#include "store/key.h"
#include <shouwang/store/backend.h>
#include <shouwang/store/record.h>
#include <sys/types.h>

/* The files of a database: the main file, the write-ahead log and the shared-memory index. */
enum { STORE_MAIN, STORE_WAL, STORE_SHM, STORE_FILES };
enum { STORE_HEAD = 100 };

struct sw_store_file {
    dev_t device;
    ino_t number; /* inode number; 0 until it has been recorded */
};

/* A database opened for writing, by the one process that holds its lock. Only one thread at a time
 * may use it, normally the writer thread. */
struct sw_store {
    struct sw_db db;
    bool in_memory; /* the database is ":memory:", as in tests and backtests */
    bool stopped;   /* a failure left the disk in an unknown state, so writes are refused */
    int lock;       /* descriptor of the lock file, or -1 */
    /* Counts of pages in the write-ahead log (WAL): its length, how many are already copied to the
     * database, and the length at which the next commit first runs a checkpoint. */
    int wal, copied, checkpoint_at;
    bool wal_has_erased; /* the WAL may still hold erased or purged data */
    int64_t rejected;    /* total bytes of stored rejected inputs; -1 if it must be recounted */
    struct {
        /* the table that the background check for damage is reading; empty before the first */
        char table[64];
        int64_t row; /* rowid of the last row that the background check for damage has read */
        /* damage has been found and reported, so the background check has stopped */
        bool found;
    } scrub;
    /* the progress of encrypting older values with the newest data key */
    struct {
        bool is_running;
        size_t column;        /* index for sw_sealed_column() */
        sqlite3_value *after; /* primary key of the last row done in that column, or NULL */
    } rotation;
    bool has_started; /* the running service has committed since the database was opened */
    /* device and inode of the open database files, to detect that they were replaced */
    struct sw_store_file file[STORE_FILES];
    /* the first bytes of the database file after the last checkpoint, to detect that another file
     * was copied over it */
    unsigned char head[STORE_HEAD];
};

/* SQL for the text of the encrypted columns that many statements read (sealed.c). */
#define EVENT_BODY  "unseal('event.body', body, seq)"
#define STEP_TEXT   "unseal('step.text', text)"
#define STEP_DATA   "unseal('step.data', data)"
#define CASE_CAUSES "unseal('cases.causes', causes)"

/* Ids of the prepared statements of the writing connection. Their SQL is in sqlite.c. */
enum sw_store_text {
    TEXT_BEGIN,
    TEXT_COMMIT,
    TEXT_ROLLBACK,
    TEXT_FENCE,
    TEXT_OWNER,
    TEXT_EVENT,
    TEXT_IDENTITY,
    TEXT_BUNDLE,
    TEXT_ACTIVATION,
    TEXT_AUDIT,
    TEXT_CASE,
    TEXT_CASE_STATE,
    TEXT_STEP,
    TEXT_STEP_BEFORE,
    TEXT_SALT,
    TEXT_HEAD,
    TEXT_HEAD_SET,
    TEXT_MESSAGE,
    TEXT_TASK,
    TEXT_TASK_END,
    TEXT_TASKS_SEEN,
    TEXT_STATUS,
    TEXT_OUTBOX,
    TEXT_REJECTED,
    TEXT_CHANGE_REJECTED,
    TEXT_RETRACT_REJECTED,
    TEXT_REFUSAL,
    TEXT_TRIM_REJECTED,
    TEXT_DROP_REJECTED,
    TEXT_TAKE_OVER,
    TEXT_META,
    TEXT_SCRUB_NEXT,
    TEXT_READ_LOG,
    TEXT_READ_POSITIONS,
    TEXT_READ_CASES,
    TEXT_READ_OUTBOX,
    TEXT_READ_BUNDLE,
    TEXT_GAPS,
    TEXT_READ_GAPS,
    STORE_TEXTS
};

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

/* One migration, from a version of the database to the next (migrate.c). */
struct sw_migration {
    /* the SQL of this migration, as an array of strings that ends with NULL */
    const char *const *lines;
    /* An optional function for the part of a migration that is written in C. It runs after the
     * migration's SQL, in the same transaction. May be NULL. */
    enum sw_code (*then)(struct sw_db *db, struct sw_err *err);
};
/* Writes a complete, durable copy of the database to the new file `to`, with mode 0600. Returns
 * SW_EINVALID if `to` exists. */
enum sw_code sw_db_copy(struct sw_db *db, const char *to, struct sw_err *err);
/* Migrates the database to version `n`, with one transaction per step; steps[i] leads to version i
 * + 1. A database of version 6 or later is first copied to "<path>.v<version>". Returns SW_EBAD if
 * the file belongs to another program or is newer than `n`. */
enum sw_code sw_migrate(struct sw_db *db, const struct sw_migration *steps, size_t n,
                        struct sw_err *err);
/* All migrations in order, and their number, which is the current version of the database. */
extern const struct sw_migration sw_migrations[];
extern const size_t sw_schema_version;
/* Returns SW_EBAD unless the file is empty, or is a Shouwang database no newer than this program.
 * Call it before the first write. */
enum sw_code sw_check_ours(struct sw_db *db, struct sw_err *err);
/* Returns SW_EBAD unless the file is a Shouwang database of exactly this program's version. */
enum sw_code sw_check_version(struct sw_db *db, struct sw_err *err);

/* Checks the file's integrity at a start, and returns SW_EBAD if it is damaged. To bound the time,
 * a large file is checked only in part (see check.c). */
enum sw_code sw_store_check(struct sw_store *s, struct sw_err *err);

/* Writes the batch `c` in one transaction, which is durable when SW_OK is returned. See
 * sw_backend.commit for the errors. */
enum sw_code sw_store_commit(void *handle, const struct sw_commit *c, struct sw_err *err);
/* Passes the logged inputs after position `after` to `row` in order, until `row` returns false.
 * Implements sw_backend.read_log. */
enum sw_code sw_store_read_log(void *handle, int64_t after,
                               bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                               struct sw_err *err);
/* Works like sw_store_read_log(), but fills in only each input's `seq`, and so needs no key. */
enum sw_code sw_store_read_positions(struct sw_store *s, int64_t after,
                                     bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                                     struct sw_err *err);
/* Passes the number, household, area and state of every case to `row`, until `row` returns false.
 * Implements sw_backend.read_cases. */
enum sw_code sw_store_read_cases(void *handle, bool (*row)(void *ctx, const struct sw_case_row *c),
                                 void *ctx, struct sw_err *err);
/* Passes the messages that are still to be sent to `row`, until `row` returns false. Implements
 * sw_backend.read_outbox. */
enum sw_code sw_store_read_outbox(void *handle,
                                  bool (*row)(void *ctx, const struct sw_outbox_row *m), void *ctx,
                                  struct sw_err *err);
/* Appends the packed rule files with this digest to `out`, or returns SW_ENOTFOUND. Implements
 * sw_backend.read_bundle. */
enum sw_code sw_store_read_bundle(void *handle, struct sw_str digest, struct sw_buf *out,
                                  struct sw_err *err);
/* Passes the missing sequence numbers of every publisher to `row`. Implements
 * sw_backend.read_gaps. */
enum sw_code sw_store_read_gaps(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                                void *ctx, struct sw_err *err);
/* Opens a read-only connection to the database at `where`. See sw_backend.open_reader for the
 * arguments and errors. */
enum sw_code sw_store_open_reader(void **reader, const char *where, const sw_time *deadline,
                                  bool *earlier, struct sw_err *err);
/* Copies the reader's database to the new file `to`. A nonzero `restored` is recorded in the copy
 * as the time of a restore. Implements sw_backend.copy. */
enum sw_code sw_store_copy(void *reader, const char *to, sw_time restored, struct sw_err *err);
/* Sets the reader's key file. Implements sw_backend.use_key_file. */
void sw_store_use_key_file(void *reader, const char *file);
/* Implements sw_backend.close_reader: closes the connection and frees the reader. */
void sw_store_close_reader(void *reader);
/* Runs the callback f->check, which verifies that the database is still usable after an erasure. It
 * gets a reader that sees the uncommitted changes of the open transaction. Returns SW_EINVALID if
 * the check fails. */
enum sw_code sw_store_check_erasure(struct sw_db *db, const struct sw_store_erasure *f,
                                    struct sw_err *err);
/* Replaces the database at `where` with the file that `make` creates. The old database is renamed
 * by appending `suffix`. Implements sw_backend.replace. */
enum sw_code sw_store_replace(const char *where, const char *suffix,
                              enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                              void *ctx, bool *kept, struct sw_err *err);
/* Inserts `n` case steps, and extends the two hash chains that make tampering evident: one per case
 * and one over all steps (store/record.h). Stores the new end of the overall chain. Call it inside
 * a transaction. */
enum sw_code sw_store_add_steps(struct sw_db *db, const struct sw_step_row *at, size_t n,
                                struct sw_err *err);
/* Reads the cursor's next column as a SHA-256 value from the hash chains over case steps. A value
 * of the wrong length has been tampered with, and reads as all zeros. */
void sw_get_seal(struct sw_store_cursor *u, struct sw_seal *out);
/* Binds a SHA-256 value as the next parameter of the cursor's SQL statement. `seal` is borrowed
 * until the cursor ends. */
void sw_put_seal(struct sw_store_cursor *u, const struct sw_seal *seal);
/* Computes the hash chains, in their original unsalted format, over the case steps that are already
 * stored. Part of the migration to version 4. */
enum sw_code sw_store_seal_steps(struct sw_db *db, struct sw_err *err);
/* Gives each case a random salt and recomputes the hashes of its steps with it. A hash that was
 * tampered with is left as it is. Part of the migration to version 8. */
enum sw_code sw_store_salt_steps(struct sw_db *db, struct sw_err *err);
/* Builds a connection's array of SQL statements. It holds copies of the `n` statements in `texts`,
 * followed by generated ones for each table of the engine's stored decisions: those that
 * change it if `to_write` is true, otherwise a select. Sets *out_n to the total. The caller frees
 * each string and the array. */
char **sw_persisted_statements(const char *const *texts, size_t n, bool to_write, size_t *out_n);
/* Creates the missing tables and columns for the engine's stored decisions, as sw_persisted_shape()
 * describes them. */
enum sw_code sw_store_create_persisted(struct sw_db *db, struct sw_err *err);
/* Converts each case's list of notified cadres into notices. Part of the migration to version
 * 10. */
enum sw_code sw_store_migrate_notices(struct sw_db *db, struct sw_err *err);
/* Sets the column `knows` of each existing notice, which says whether its recipient has been
 * informed of the case. Part of the migration to version 11. */
enum sw_code sw_store_migrate_knows(struct sw_db *db, struct sw_err *err);
/* Applies all journals to their tables and empties them, inside the open transaction. Call it
 * before changing such a table with other SQL. */
enum sw_code sw_store_merge_journals(struct sw_db *db, struct sw_err *err);
/* Writes or deletes one row in a table of the engine's stored decisions. */
enum sw_code sw_store_put_persisted(struct sw_db *db, const struct sw_persisted_row *row,
                                    struct sw_err *err);
/* Redacts all rows that mention the erased subject, inside the open transaction, and deletes the
 * copies made before upgrades. Returns SW_EINVALID if f->check fails. */
enum sw_code sw_store_erase(struct sw_db *db, const struct sw_store_erasure *f, struct sw_err *err);
/* The name in the table `meta` that marks a database whose log has clear names and phones. */
#define CLEAR_NAMES "clear_names"
/* Stores the value of one pseudonym. */
enum sw_code sw_store_add_identity(struct sw_db *db, const struct sw_identity *row,
                                   struct sw_err *err);
/* Deletes the identities whose keys are concatenated in `keys`, inside the open transaction. */
enum sw_code sw_store_drop_identities(struct sw_db *db, struct sw_str keys, struct sw_err *err);
/* Replaces clear names and phones by pseudonyms, inside the open transaction. */
enum sw_code sw_store_pseudonymise(struct sw_db *db, const struct sw_store_upgrade *f,
                                   struct sw_err *err);
/* Deletes one limited portion of the data whose retention period has ended, inside the open
 * transaction, and records the progress in *w. */
enum sw_code sw_store_purge(struct sw_db *db, struct sw_purge *w, struct sw_err *err);
/* Deletes the copies that were made before upgrades from a version below `version`. */
void sw_store_drop_copies(const struct sw_db *db, size_t version);

enum { FIRST_ENCRYPTED_VERSION = 18 };
/* Gives each encrypted column the type ANY. Part of the migration to version
 * 18. The values are encrypted later, by sw_store_unlock(), because that needs the key. */
enum sw_code sw_store_retype_sealed(struct sw_db *db, struct sw_err *err);
/* Replaces every value of every encrypted column with the result of the SQL function `function`,
 * which takes the arguments of seal(). */
enum sw_code sw_store_apply_to_sealed(struct sw_db *db, const char *function, struct sw_err *err);
/* Loads the keys, from `key_file` unless the database still holds the county key, and fills in
 * those of *lease. Then encrypts a database of an earlier version and gives it checksums, or
 * rotates to a newer key in the file. Returns SW_EBAD if the file does not open the database. */
enum sw_code sw_store_unlock(struct sw_store *s, const char *key_file, struct sw_lease *lease,
                             struct sw_err *err);
/* Rotates to the key `added`, or to the newest loaded key if it is NULL, inside the open
 * transaction, and encrypts a first slice of the older values again. */
enum sw_code sw_store_rotate(struct sw_store *s, const struct sw_cipher_key *added,
                             struct sw_err *err);
/* Encrypts the next slice of older values again, in a transaction of its own. */
enum sw_code sw_store_continue_rotation(struct sw_store *s, struct sw_err *err);
/* Discards the loaded data keys and the progress of a rotation, as is needed after a rollback. */
void sw_store_restart_rotation(struct sw_store *s);

/* Records the device and inode of each database file and the current file header, so that
 * sw_store_check_files() can detect that they were replaced. Call it after each checkpoint. */
void sw_store_note_files(struct sw_store *s);
/* Returns SW_EIO if the database's files have been removed, renamed or overwritten since they were
 * opened. Call it before a commit is acknowledged. */
enum sw_code sw_store_check_files(struct sw_store *s, struct sw_err *err);
/* The number of rows that one call of sw_store_scrub() reads. */
enum { SCRUB_ROWS = 1000 };
/* Reads the next few old rows to detect damage. Returns SW_EUNKNOWN the first time it finds any,
 * and does nothing from then on. */
enum sw_code sw_store_scrub(struct sw_store *s, struct sw_err *err);
/* Copies the WAL into the database as far as open readers allow, without waiting for them. */
enum sw_code sw_store_checkpoint(struct sw_store *s, struct sw_err *err);
/* Checkpoints and truncates the WAL, so that no old data remains in it. If `waits` is true, waits
 * up to two seconds for readers. A reader that is still in the way is not an error; after an
 * erasure or purge, the backend tries again when idle. */
enum sw_code sw_store_truncate_wal(struct sw_store *s, bool waits, struct sw_err *err);
/* Stops all further writes if the error `rc` leaves the disk in an unknown state. Returns `rc`. */
enum sw_code sw_store_stop_on_error(struct sw_store *s, enum sw_code rc);

#endif
