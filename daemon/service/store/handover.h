/* handover.h - prepares a county without its erased or purged data, for another process to take
 * over. Layer: store.
 *
 * The writing side does all that takes longer with the log, while the owner of the database goes
 * on committing. The owner then only has to add the newest inputs and load the decisions.
 *
 *     head | keys of the survey | directory | engine with the facts up to the head's position
 *
 * These bytes are not encrypted, so their file must exist only in memory. */
#ifndef STORE_HANDOVER_H
#define STORE_HANDOVER_H

#include "service/store/erasure.h"
#include "service/store/replay.h"
#include <stdio.h>

/* Surveys the database for `erasure`, replays the log as it will be afterwards, and writes the
 * result to `fd`. It changes nothing. `erasure` is NULL after a purge, whose rows are gone already.
 * Returns the errors of sw_replay_run(), or those of sw_file_write_all(). */
enum sw_code sw_handover_write(struct sw_query *q, const struct sw_store_erasure *erasure, int fd,
                               struct sw_err *err);

/* The beginning of the file. */
struct sw_handover_head {
    int64_t pos;
    int64_t last_identity;
    struct sw_hash_key key;
    char rules[65]; /* the digest of the ruleset at `pos` */
    size_t directory_size;
    struct sw_survey survey; /* in the file, each buffer of keys has only its length */
};

struct sw_handover {
    FILE *file;
    struct sw_handover_head head;
};

/* Reads the head and the survey from the start of `fd`, which it owns from now on. Returns SW_EBAD
 * if the file is incomplete. Call sw_handover_close() in any case. */
enum sw_code sw_handover_open(struct sw_handover *h, int fd, struct sw_err *err);
/* Loads the county at the end of the log into r->engine, like sw_replay_county() without a
 * snapshot. It can be called once. */
enum sw_code sw_handover_load(struct sw_handover *h, struct sw_replay *r);
/* Does the same through an open `reader` of `backend` instead of r->q. This lets an erasure be
 * checked before it is committed. `path` is used only in error messages. */
enum sw_code sw_handover_load_uncommitted(struct sw_handover *h, struct sw_replay *r,
                                          const struct sw_backend *backend, void *reader,
                                          const char *path);
/* Frees the file and the survey. `h` may be zeroed. */
void sw_handover_close(struct sw_handover *h);

#endif
