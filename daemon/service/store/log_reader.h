/* log_reader.h - reads the log in batches, decrypted and parsed, for a replay. Layer: store.
 *
 * Reading and replaying in turns keeps the code of each in the processor's cache, and lets a replay
 * prefetch the households that come next. Several threads may take the same batch.
 *
 *     sw_log_reader_begin(&r, q);
 *     while (sw_log_reader_next(&r, &batch, 100))
 *         for (struct sw_log_walk w = {&batch}; sw_log_walk_next(&w, engine);)
 *             … w.input, w.parsed …
 *     rc = sw_log_reader_end(&r, err); */
#ifndef STORE_LOG_READER_H
#define STORE_LOG_READER_H

#include "core/engine/state/hint.h"
#include "service/store/cursor.h"
#include <shouwang/base/mem.h>
#include <shouwang/model/event.h>

/* The caller sets the first three members, and zeroes the others. */
struct sw_log_reader {
    int64_t pos; /* the position of the last input that has been read */
    int64_t end; /* that of the last one to read */
    /* Also read the events that the engine has recorded itself, such as a decision to monitor. */
    bool with_own_events;
    bool has_ended;
    bool lacks_own_events; /* they could not be read, so the last batches may be incomplete */
    struct sw_store_cursor inputs, own_events;
    bool has_own_event; /* `own_events` is at a row that has not been taken */
};

struct sw_log_entry;

/* A part of the log. It starts as zero. */
struct sw_log_batch {
    SW_ROWS(struct sw_log_entry) entries;
    struct sw_arena arena;
};

/* Starts a read after r->pos. After sw_log_reader_end(), another one can go on from there. */
void sw_log_reader_begin(struct sw_log_reader *r, struct sw_query *q);
/* Replaces the contents of `b` by at most `most` further inputs. Returns false if there are none,
 * which may be due to an error. */
bool sw_log_reader_next(struct sw_log_reader *r, struct sw_log_batch *b, uint32_t most);
/* Ends the read, and returns its first error. `err` may be NULL. */
enum sw_code sw_log_reader_end(struct sw_log_reader *r, struct sw_err *err);
/* Frees the memory of a batch. */
void sw_log_batch_free(struct sw_log_batch *b);

enum { SW_LOG_AHEAD = SW_HINT_STEPS + 1 };

/* One engine's way through a batch. The caller sets `batch`, and zeroes the rest. */
struct sw_log_walk {
    const struct sw_log_batch *batch;
    const struct sw_input *input;
    const struct sw_envelope *parsed; /* NULL unless `input` is a valid event */
    uint32_t next;
    struct sw_hint hint[SW_LOG_AHEAD];
};

/* Loads into `e` the own events that precede the next input, and moves to that input. Returns false
 * at the end of the batch. `e` is NULL before the log's first ruleset. */
bool sw_log_walk_next(struct sw_log_walk *w, struct sw_engine *e);
/* Loads into `e` the own events that the current input has caused, as the next move would. */
void sw_log_walk_finish_input(struct sw_log_walk *w, struct sw_engine *e);

#endif
