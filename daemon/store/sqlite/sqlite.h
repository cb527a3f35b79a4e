/* sqlite.h - what the files of the SQLite backend share. Private to store. */
#ifndef STORE_SQLITE_H
#define STORE_SQLITE_H

#include "sql.h"
#include "store/key.h"
#include <shouwang/store/backend.h>
#include <shouwang/store/record.h>
#include <sys/types.h>

/* The database and what SQLite keeps beside it. */
enum { STORE_MAIN, STORE_WAL, STORE_SHM, STORE_FILES };
enum { STORE_HEAD = 100 };

struct sw_store_file {
    dev_t device;
    ino_t number; /* 0: not known yet */
};

/* Owner: one thread at a time, normally the writer's. */
struct sw_store {
    struct sw_db db;
    bool in_memory; /* ":memory:", for tests and backtests */
    bool stopped;   /* a failure left open what is on disk: only a new open() can tell */
    int lock;       /* descriptor of the lock file, -1 */
    /* Pages: in the WAL, of these already copied to the database, and how many are to be in it
     * before a commit copies the next time. */
    int wal, copied, checkpoint_at;
    bool remembers;   /* the WAL has what was erased since */
    int64_t rejected; /* bytes of the refused inputs that are kept, -1: not counted yet */
    struct {
        char table[64]; /* empty: none yet */
        int64_t row;    /* the last that was read */
        bool found;     /* damage: told once */
    } scrub;
    struct sw_store_file file[STORE_FILES]; /* those that are open */
    unsigned char head[STORE_HEAD];         /* of the database, as we left it */
};

/* Statements of the backend. */
enum sw_store_text {
    TEXT_BEGIN,
    TEXT_COMMIT,
    TEXT_ROLLBACK,
    TEXT_FENCE,
    TEXT_OWNER,
    TEXT_EVENT,
    TEXT_BUNDLE,
    TEXT_ACTIVATION,
    TEXT_TRACE,
    TEXT_CASE,
    TEXT_STEP,
    TEXT_STEP_BEFORE,
    TEXT_SALT,
    TEXT_HEAD,
    TEXT_HEAD_SET,
    TEXT_MESSAGE,
    TEXT_TASK,
    TEXT_TASK_END,
    TEXT_TASKS_SEEN,
    TEXT_FATE,
    TEXT_OUTBOX,
    TEXT_REJECTED,
    TEXT_CHANGE_REJECTED,
    TEXT_REFUSAL,
    TEXT_TRIM_REJECTED,
    TEXT_DROP_REJECTED,
    TEXT_TAKE_OVER,
    TEXT_META,
    TEXT_SCRUB_NEXT,
    TEXT_READ_LOG,
    TEXT_READ_CASES,
    TEXT_READ_OUTBOX,
    TEXT_READ_BUNDLE,
    TEXT_GAPS,
    TEXT_READ_GAPS,
    STORE_TEXTS
};

/* place.c: a directory that can be synced, on a local disk; its lock; its sync. */
enum sw_code sw_place_check(const char *path, struct sw_err *err);
enum sw_code sw_place_lock(const char *path, int *lock, struct sw_err *err);
/* Checks whether the disk of `path` has next to no space or no free inodes. */
bool sw_place_is_full(const char *path);
/* fsync of the directory `path` lies in. */
enum sw_code sw_place_sync(const char *path, struct sw_err *err);

/* migrate.c: ordered steps from one version of the file to the next. */
struct sw_migration {
    const char *const *lines; /* SQL, NULL at the end */
    enum sw_code (*then)(struct sw_db *db,
                         struct sw_err *err); /* in the same transaction; or NULL */
};
/* Brings the file to version n, one transaction per step. steps[i] leads to version i + 1. SW_EBAD:
 * not ours, or newer than n. */
/* copy.c: SW_EINVALID: `to` exists. */
enum sw_code sw_db_copy(struct sw_db *db, const char *to, struct sw_err *err);
enum sw_code sw_migrate(struct sw_db *db, const struct sw_migration *steps, size_t n,
                        struct sw_err *err);
extern const struct sw_migration sw_migrations[];
extern const size_t sw_schema_version;
/* Before anything is changed in it: the file is empty, or ours and not newer than this program. */
enum sw_code sw_check_ours(struct sw_db *db, struct sw_err *err);
/* For reading: ours and of exactly this program's version. */
enum sw_code sw_check_version(struct sw_db *db, struct sw_err *err);

/* check.c: is the file whole? Bounded: a large one is checked at its ends only. */
enum sw_code sw_store_check(struct sw_store *s, struct sw_err *err);

/* commit.c, read.c: the backend's functions, see backend.h. */
enum sw_code sw_store_commit(void *handle, const struct sw_commit *c, struct sw_err *err);
enum sw_code sw_store_read_log(void *handle, int64_t after,
                               bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                               struct sw_err *err);
enum sw_code sw_store_read_cases(void *handle, bool (*row)(void *ctx, const struct sw_case_row *c),
                                 void *ctx, struct sw_err *err);
enum sw_code sw_store_read_outbox(void *handle,
                                  bool (*row)(void *ctx, const struct sw_outbox_row *m), void *ctx,
                                  struct sw_err *err);
enum sw_code sw_store_read_bundle(void *handle, struct sw_str digest, struct sw_buf *out,
                                  struct sw_err *err);
enum sw_code sw_store_read_gaps(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                                void *ctx, struct sw_err *err);
/* look.c */
enum sw_code sw_store_look(void **reader, const char *where, const sw_time *deadline, bool *earlier,
                           struct sw_err *err);
enum sw_code sw_store_copy(void *reader, const char *to, sw_time restored, struct sw_err *err);
void sw_store_leave(void *reader);
/* Calls f->check with a reader inside the open transaction. Returns SW_EINVALID if it fails. */
enum sw_code sw_store_check_forgotten(struct sw_db *db, const struct sw_forgotten *f,
                                      struct sw_err *err);
/* replace.c */
enum sw_code sw_store_replace(const char *where, const char *suffix,
                              enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                              void *ctx, bool *kept, struct sw_err *err);
/* steps.c: append steps to the record. */
enum sw_code sw_store_add_steps(struct sw_db *db, const struct sw_step_row *at, size_t n,
                                struct sw_err *err);
/* A seal as it is stored; another length is somebody's work and reads as nothing. */
void sw_get_seal(struct sw_use *u, struct sw_seal *out);
void sw_put_seal(struct sw_use *u, const struct sw_seal *seal);
/* Chain the steps of a database that has none chained, as before version 8. */
enum sw_code sw_store_seal_steps(struct sw_db *db, struct sw_err *err);
/* salt.c: draw the cases' salts and chain their steps with them, as far as the old chain holds. */
enum sw_code sw_store_salt_steps(struct sw_db *db, struct sw_err *err);
/* kept.c: tables of what was decided. Their statements, to write or to read them, stand behind the
 * n others; all *out_n are the caller's, free() each and the array. */
char **sw_kept_texts(const char *const *texts, size_t n, bool to_write, size_t *out_n);
/* Tables and columns that are not there yet. */
enum sw_code sw_store_make_kept(struct sw_db *db, struct sw_err *err);
/* Who was told of a case has a notice. */
enum sw_code sw_store_keep_told(struct sw_db *db, struct sw_err *err);
enum sw_code sw_store_keep_knowing(struct sw_db *db, struct sw_err *err);
enum sw_code sw_store_put_kept(struct sw_db *db, const struct sw_kept_row *row, struct sw_err *err);
/* forget.c: somebody is erased, within the transaction. */
enum sw_code sw_store_forget(struct sw_db *db, const struct sw_forgotten *f, struct sw_err *err);
/* sweep.c: some rows of the log that are kept no more. */
enum sw_code sw_store_sweep(struct sw_db *db, struct sw_sweep *w, struct sw_err *err);
/* lost.c: after each checkpoint; and before anybody is told of a commit. SW_EIO: the files are not
 * there any more, or are others. */
void sw_store_note_files(struct sw_store *s);
enum sw_code sw_store_check_files(struct sw_store *s, struct sw_err *err);
/* scrub.c: some more rows are read and found good; SW_EUNKNOWN, once: they are not. */
enum { SCRUB_ROWS = 1000 };
enum sw_code sw_store_scrub(struct sw_store *s, struct sw_err *err);
/* sqlite.c: copy the WAL into the database, as far as readers allow. */
enum sw_code sw_store_checkpoint(struct sw_store *s, struct sw_err *err);
/* The same, and nothing stays in the WAL, unless a reader needs it (`waits`: for two
 * seconds): then idle() does it. */
enum sw_code sw_store_settle(struct sw_store *s, bool waits, struct sw_err *err);
/* Stops the store for good when `rc` leaves open what is on disk. Returns rc. */
enum sw_code sw_store_note(struct sw_store *s, enum sw_code rc);

#endif
