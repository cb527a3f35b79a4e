/* inbox.h - watches a folder into which people and programs put tables.
 *
 * Layer: import. Blocking and single-threaded. The caller supplies the functions that talk to the
 * daemon. Progress and errors are printed to stderr as they happen. */
#ifndef SHOUWANG_IMPORT_INBOX_H
#define SHOUWANG_IMPORT_INBOX_H

#include <shouwang/base/buf.h>
#include <signal.h>

/* Size in bytes of the largest file that can be imported. */
enum { SW_IMPORT_FILE_MAX = 1 << 30 };

enum sw_import_outcome {
    /* the import succeeded: every row of the file is stored, or was stored earlier */
    SW_IMPORT_COMPLETE,
    SW_IMPORT_PARTIAL,  /* the import stored some rows of the file and refused others */
    SW_IMPORT_REFUSED,  /* the import refused every row of the file */
    SW_IMPORT_UNUSABLE, /* the file cannot be read as a table of any known kind */
    /* the import was cut short, because the daemon did not answer or a signal arrived; the file
     * must be imported again */
    SW_IMPORT_INTERRUPTED
};

/* One file that is to be imported. */
struct sw_import_job {
    const char *path; /* the file's path, as reports show it */
    /* the file's name without its folder, from which the kind of table is recognised */
    const char *name;
    struct sw_str bytes;
    /* the rows are imported as a backfill, so no `feed.batch.closed` event is sent after them */
    bool backfill;
    /* restricts the layouts that are tried for the table to those with this name or of this feed;
     * if NULL, the file's name selects them */
    const char *feed;
    /* when the table was drawn up, which dates register rows and complete lists; 0 if it was not
     * given */
    sw_time as_of;
    /* If the file is imported again because a database restore lost its rows, the time of its first
     * import; otherwise 0. */
    sw_time first_imported;
    /* path of the CSV file to write the refused rows to; if NULL, none is written */
    const char *rejected_path;
    /* The words by which the import's report refers to the CSV file of refused rows. They are its
     * path, or a description of where to find it. */
    const char *rejected_label;
    const volatile sig_atomic_t *stop; /* interrupts the import when it is set; may be NULL */
    /* receives the human-readable report of the import; the job's creator frees it */
    struct sw_buf report;
};

struct sw_inbox_conf {
    const char *dir;
    int64_t wait; /* seconds for which a file must be unchanged before it is imported */
    void *ctx;
    /* Imports one file. */
    enum sw_import_outcome (*import)(void *ctx, struct sw_import_job *job);
    /* Asks the daemon whether a backup was restored recently. If so, stores the time of the restore
     * in *at and that of the backup in *from. Returns false with *err if there is no answer. */
    bool (*find_restore)(void *ctx, sw_time *at, sw_time *from, struct sw_err *err);
    /* Reports that `n` files are about to be imported again, because the database was restored at
     * `at` from a backup made at `from` and lost their rows. */
    void (*announce_lost)(void *ctx, sw_time at, sw_time from, size_t n);
};

/* Imports the files that appear in the folder until SIGTERM or SIGINT arrives, and then returns
 * SW_OK. Returns SW_EIO if the folder cannot be used or another process is watching it. */
enum sw_code sw_inbox_watch(const struct sw_inbox_conf *conf, struct sw_err *err) SW_MUST_USE;

#endif
