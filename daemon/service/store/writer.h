/* writer.h - the thread that commits batches, in order.
 *
 * Layer: store. The event loop's thread submits a batch, the writer thread calls the backend, and
 * an ev_async brings the result back to the loop.
 *
 * In synchronous mode (no loop: tests, backtests, import into a database that no daemon has open),
 * sw_writer_submit() runs the same code and commits before it returns. */
#ifndef STORE_WRITER_H
#define STORE_WRITER_H

#include "service/store/backend.h"

/* The maximum number of pending batches. The service stops accepting inputs long before this. */
#define SW_WRITER_MAX 256

struct ev_loop;
struct sw_writer;

/* The writer's callbacks. They may call sw_writer_submit(), but not sw_writer_stop(). */
struct sw_writer_events {
    void *ctx;
    /* Called on the loop's thread, in order of submission, when the batch of `job` is durable.
     * `took` is the duration of the commit in microseconds, without the time spent in the queue. */
    void (*committed)(void *ctx, void *job, sw_time took);
    /* Called on the loop's thread when the condition of the store changes. `code` is one of:
     *     SW_EFULL     The store cannot write now; `text` says whether the disk is full, a quota
     *                  is exceeded or another program holds the database. The writer retries
     *                  the batch at intervals that grow from 1 s to 30 s.
     *     SW_OK        Writing works again.
     *     SW_EUNKNOWN  Old rows are damaged, but writing continues.
     *     other        The writer has stopped and commits nothing more. The process must exit.
     */
    void (*trouble)(void *ctx, enum sw_code code, const char *text);
    /* Called on the writer thread before each attempt to commit the batch of `job`. May be NULL. */
    void (*before)(void *ctx, void *job);
};

/* Starts a writer for the open database `handle`; a NULL `loop` selects synchronous mode. The
 * caller still owns `handle`, and closes it after sw_writer_stop(). */
struct sw_writer *sw_writer_start(struct ev_loop *loop, const struct sw_backend *backend,
                                  void *handle, struct sw_writer_events events);
/* Queues the batch `c` for commit. `c` and all data it points to must stay valid until committed()
 * is called for `job` or sw_writer_stop() has returned. It is a bug to have more than SW_WRITER_MAX
 * batches pending.
 *
 * In synchronous mode the call blocks until the batch is committed, and waits while the disk is
 * full. A batch that is submitted from inside committed() is committed after that callback
 * returns. */
void sw_writer_submit(struct sw_writer *w, const struct sw_commit *c, void *job);
/* Queues `work` like a batch. It runs once on the writer thread, where it may use the database's
 * handle, and committed() is then called for `job`. */
void sw_writer_run(struct sw_writer *w, void (*work)(void *job), void *job);
/* Returns the number of submitted batches for which committed() has not been called yet. Takes no
 * lock, so call it only on the loop's thread. */
size_t sw_writer_pending(const struct sw_writer *w);
/* Returns the submission time (CLOCK_MONOTONIC) of the batch that is being committed or retried, or
 * 0 if there is none. The watchdog uses it to detect a stalled writer. */
sw_time sw_writer_busy_since(struct sw_writer *w);
/* Waits until all submitted batches are committed or the writer has failed, ends the thread, runs
 * the outstanding callbacks and frees `w`. A full disk is retried only once. Returns the number of
 * batches that were not committed; their inputs were never acknowledged, so senders will resend
 * them. */
size_t sw_writer_stop(struct sw_writer *w);

#endif
