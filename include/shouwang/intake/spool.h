/* spool.h - stores a publisher's events on its own disk, numbered from 1, until the daemon has
 * acknowledged them.
 *
 * Layer: intake. Blocking. Only one process can use a spool at a time.
 *
 *     FOLDER/name                      the publisher's name; random, so each spool is distinct
 *     FOLDER/0000000000000501.jsonl    one event per line, starting at that number
 *
 * Events are stored as given, including identity numbers. The folder is therefore accessible only
 * to its owner, and a file is deleted as soon as all its events are acknowledged. */
#ifndef SHOUWANG_INTAKE_SPOOL_H
#define SHOUWANG_INTAKE_SPOOL_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

struct sw_spool;

/* Opens and locks a spool, creating the folder if necessary. An incomplete line left by a crash is
 * discarded. On failure sets *out to NULL and returns SW_EBUSY if another process has the spool, or
 * a file error. */
enum sw_code sw_spool_open(struct sw_spool **out, const char *folder,
                           struct sw_err *err) SW_MUST_USE;
/* Unlocks and frees the spool, discarding events that were not synced. Accepts NULL. */
void sw_spool_close(struct sw_spool *s);
/* Returns the publisher's name, which is valid until the spool is closed. */
const char *sw_spool_name(const struct sw_spool *s);
/* Returns the sequence number of the oldest event on disk. */
int64_t sw_spool_first(const struct sw_spool *s);
/* Returns the sequence number of the newest event on disk, or sw_spool_first() - 1 if the spool is
 * empty. */
int64_t sw_spool_last(const struct sw_spool *s);

/* Buffers an event for the next sw_spool_sync(). Sets its `publisher` and `sequence` and, if it has
 * no `time`, sets that to `now`. Returns false with *err, and skips the event, if it is not a
 * CloudEvent or is too large. */
bool sw_spool_add(struct sw_spool *s, struct sw_str event, sw_time now, struct sw_err *err);
/* Writes the buffered events and syncs them to disk. After a failure the spool may only be
 * closed. */
enum sw_code sw_spool_sync(struct sw_spool *s, struct sw_err *err) SW_MUST_USE;
/* Deletes the files in which no event has a number above `done`. Returns SW_EIO on failure. */
enum sw_code sw_spool_trim(struct sw_spool *s, int64_t done, struct sw_err *err) SW_MUST_USE;

/* A read position in a spool. Initialise it to zero, and free `text` with sw_buf_free(). */
struct sw_spool_reader {
    struct sw_buf text; /* contents of the current file */
    size_t at;
    int64_t number; /* sequence number of the line at offset `at` */
};

/* Reads the event with this number, which must be in the spool. *event is valid until the reader is
 * used again. Reading in order takes constant time per event. Returns SW_EBAD if a file was
 * truncated, or an error of sw_file_read(). */
enum sw_code sw_spool_read(const struct sw_spool *s, struct sw_spool_reader *r, int64_t number,
                           struct sw_str *event, struct sw_err *err) SW_MUST_USE;

#endif
