/* snapshot.h - saves the engine's state in a file beside the database, so that a restart replays
 * only the end of the log. The file is a cache: if it is unusable, the whole log is replayed.
 *
 * Layer: store. A forked child writes the state as it was at the fork to a temporary file and
 * fsyncs it, while the event loop continues. The caller renames the file once the log on disk has
 * reached the snapshot's position, because a snapshot must never be ahead of its log.
 *
 * The content is encrypted with a key derived from the lease's newest key, so a rotation makes the
 * file unusable. The engine receives no byte before it has been authenticated. A
 * snapshot that is ahead of its log (because an older database was restored) is deleted, since the
 * log will grow past that position with different inputs. */
#ifndef STORE_SNAPSHOT_H
#define STORE_SNAPSHOT_H

#include "service/store/backend.h"
#include "service/subprocess/subprocess.h"

/* Starts a child process that writes the engine, which is at log position `seq`, to "<path>.tmp".
 * The caller has given `child` its loop and callback. The child exits with status 0 once the file
 * is complete and durable, and with an enum sw_code otherwise. It holds none of this process's
 * descriptors, and is killed when the thread that forked it ends. */
enum sw_code sw_snapshot_fork(struct sw_subprocess *child, const char *path,
                              const struct sw_engine *e, int64_t seq, const struct sw_lease *lease,
                              struct sw_err *err);
/* Writes "<path>.tmp" like sw_snapshot_fork(), but in this process. Used at shutdown and in tests.
 * Returns SW_EFULL if the disk is full, or another code for other I/O errors. */
enum sw_code sw_snapshot_write(const char *path, const struct sw_engine *e, int64_t seq,
                               const struct sw_lease *lease, struct sw_err *err);
/* Renames the finished "<path>.tmp" to `path` and syncs the folder. Returns SW_ENOTFOUND if there
 * is no temporary file. */
enum sw_code sw_snapshot_publish(const char *path, struct sw_err *err);
/* Reads the snapshot's ruleset digest and log position from its header, without loading it. Returns
 * SW_ENOTFOUND if there is no snapshot. Returns SW_EBAD if the header is damaged, or if the
 * snapshot has another version, belongs to another database or is ahead of the log. */
enum sw_code sw_snapshot_peek(const char *path, const struct sw_lease *lease, char digest[65],
                              int64_t *seq, struct sw_err *err);
/* Loads a snapshot into a new engine, which the caller owns, and sets *seq to its log position.
 * `rules` must be the ruleset that sw_snapshot_peek() named, and the engine takes ownership of it
 * on success only. Returns NULL with *err set if there is no usable snapshot. */
struct sw_engine *sw_snapshot_load(const char *path, const struct sw_lease *lease,
                                   struct sw_ruleset *rules, int64_t *seq, struct sw_err *err);

#endif
