/* inbox.h - watches a folder into which people and programs put tables.
 *
 * Layer: import. Blocking and single-threaded. The caller supplies the functions that talk to the
 * daemon. Progress and errors are printed to stderr as they happen. */
#ifndef SHOUWANG_IMPORT_INBOX_H
#define SHOUWANG_IMPORT_INBOX_H

#include <shouwang/base/buf.h>
#include <signal.h>

enum { SW_IMPORT_FILE_MAX = 1 << 30 }; /* bytes */

enum sw_import_outcome {
    SW_IMPORT_COMPLETE,   /* every row is stored, or was stored earlier */
    SW_IMPORT_PARTIAL,    /* some rows were refused */
    SW_IMPORT_REFUSED,    /* all rows were refused */
    SW_IMPORT_UNUSABLE,   /* the file cannot be read as a table of any known kind */
    SW_IMPORT_INTERRUPTED /* the daemon did not answer, or a signal arrived; import it again */
};

/* One file that is to be imported. */
struct sw_import_job {
    const char *path; /* the file's name in reports */
    const char *name; /* the name without a folder, which selects the kind of table */
    struct sw_str bytes;
    bool backfill;    /* the rows are a backfill, so the end of the batch is not reported */
    const char *feed; /* selects layouts by their name or feed; NULL selects by the file name */
    sw_time as_of;    /* the time of register rows and full lists; 0 if it was not given */
    /* If a restore lost the file, the time when it was first imported; otherwise 0. */
    sw_time first_imported;
    const char *rejected_path;         /* the file for refused rows; NULL writes none */
    const char *rejected_label;        /* how the report refers to that file */
    const volatile sig_atomic_t *stop; /* interrupts the import when it is set; may be NULL */
    struct sw_buf report;              /* receives lines for people; the job's creator frees it */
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
    /* Reports that `n` files which that restore lost are about to be imported again. */
    void (*announce_lost)(void *ctx, sw_time at, sw_time from, size_t n);
};

/* Imports the files that appear in the folder until SIGTERM or SIGINT arrives, and then returns
 * SW_OK. Returns SW_EIO if the folder cannot be used or another process is watching it. */
enum sw_code sw_inbox_watch(const struct sw_inbox_conf *conf, struct sw_err *err) SW_MUST_USE;

#endif
