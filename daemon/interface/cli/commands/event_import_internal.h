/* event_import_internal.h - the client's side of an import, shared by `event import`,
 * `feed read` and `feed try`. Private to cli/commands/. These functions run in the CLI only. */
#ifndef CLI_COMMANDS_EVENT_IMPORT_INTERNAL_H
#define CLI_COMMANDS_EVENT_IMPORT_INTERNAL_H

#include "event_internal.h"
#include <sys/stat.h>

enum { SW_TRANSFER_PIECE = 180000 }; /* the most bytes in one request */

/* One file on its way to the daemon. */
struct sw_transfer {
    int fd;         /* a regular file, which is read from its start */
    struct stat st; /* its status; the transfer fails if the file changes */
    /* If set, supplies the pieces of a stream in place of `fd`, and st.st_size is an upper bound.
     * Returns false after filling t->err. */
    bool (*produce)(struct sw_transfer *t, int64_t offset, struct sw_str *piece, bool *is_last);
    void *ctx;
    /* the arguments of `upload send` other than size, offset and data */
    const struct sw_json *args;
    int patience; /* seconds for which the daemon may be unavailable */
    /* Called with each intermediate record of the upload. May be NULL. */
    void (*progress)(const struct sw_json *record);
    /* the last record of the upload, or the daemon's problem document; in the call's arena */
    const struct sw_json *record;
    struct sw_err err;
};

/* Sets t->fd and t->st for a file. A pipe is copied into memory first, since its size must be
 * known. Fills t->err on failure. The caller closes t->fd unless it is negative. */
enum sw_code sw_transfer_open(const char *path, struct sw_transfer *t);
/* Sends a file to the daemon and waits until the upload is finished or needs a confirmation.
 * Returns SW_STATUS_OK with t->record, or another status with the reason in t->err. */
enum sw_status sw_transfer_run(struct sw_call *call, struct sw_transfer *t);
/* Appends the line "NAME: 3 rows: 2 stored, …" for an upload's record. */
void sw_transfer_put_counts(struct sw_buf *out, const char *name, const struct sw_json *record);
/* Appends the remarks on an upload, and its first refused rows with their reasons. */
void sw_transfer_put_remarks(struct sw_buf *report, const char *path, const struct sw_json *record);
/* Appends the families that a waiting upload affects most, and returns them as a JSON array.
 * Returns NULL after appending an error. */
const struct sw_json *sw_transfer_put_preview(struct sw_call *call, const char *path,
                                              const struct sw_json *record, struct sw_buf *report);

extern const struct sw_result_type sw_trial_type;
/* Handles `feed try`, whose result has that type. */
enum sw_status sw_feed_try(struct sw_call *call);
/* Handles `feed read`. */
enum sw_status sw_feed_read_tables(struct sw_call *call);

/* Returns the name of the state in an upload's record. */
static inline struct sw_str sw_transfer_state(const struct sw_json *record)
{
    return sw_json_text(sw_json_get(record, "state"), "name");
}

#endif
