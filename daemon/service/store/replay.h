/* replay.h - builds an engine from a database, with control over each stage. Most callers need only
 * sw_query_engine() of store/query.h.
 *
 * Layer: store. */
#ifndef STORE_REPLAY_H
#define STORE_REPLAY_H

#include "service/store/cursor.h"

/* The state of one replay. The caller zeroes it and sets `q`, `err`, and optionally `each` and
 * `ctx`. If `engine` is NULL, it is created from the log's first ruleset. The caller owns the
 * engine, even after a failure. `pos` is the position of the last input replayed. */
/* A position in the log that keeps rising across restores, each of which raises `message_offset`.
 */
struct sw_log_mark {
    int64_t message_offset, pos;
};

/* Checks whether `a` lies before `b`. */
static inline bool sw_log_mark_precedes(struct sw_log_mark a, struct sw_log_mark b)
{
    return a.message_offset == b.message_offset ? a.pos < b.pos
                                                : a.message_offset < b.message_offset;
}

struct sw_replay {
    struct sw_query *q;
    struct sw_engine *engine;
    int64_t pos;
    /* Called with the effects of each input; returns false to stop the replay. May be NULL. */
    bool (*each)(void *ctx, bool accepted, const struct sw_effects *fx);
    void (*before)(void *ctx, const struct sw_input *in); /* is shown each input; may be NULL */
    void *ctx;
    struct sw_err *err;
    /* only rebuild the register and the histories; do not evaluate rules or make decisions again */
    bool facts_only;
    /* log position of the snapshot that the replay started from; 0 if none was used */
    int64_t from;
    /* If this is set and no snapshot is used, the engine's directory loses the values to which no
     * logged input, open rejected input or listed reply refers. Their keys are appended here. */
    struct sw_buf *unused;
    int64_t last_identity;          /* id of the last row of the table `identity` that was loaded */
    char last_key[SW_IDENTITY_KEY]; /* that row's key */
    uint64_t refused;               /* logged inputs that the engine no longer accepts */
    int64_t message_offset;         /* the database's at the last load; each restore raises it */
    struct sw_log_mark furthest;    /* the newest commit that a standby has ever seen */
    bool has_decisions;             /* the engine is exactly that of the snapshot */
    bool is_whole; /* sw_replay_follow() has reached the end once, and can go on from `pos` */
    /* the rows (cases, steps, messages …) that the engine produced for the current input */
    struct sw_effects fx;
};
/* Replays the logged inputs after position `r->pos` through the engine. Returns SW_EBAD if the log
 * does not begin with a ruleset, a stored ruleset no longer compiles, or the pseudonym key is
 * unavailable. */
enum sw_code sw_replay_run(struct sw_replay *r);
/* Reads the key with which an engine for this database is created, and the position and time of
 * the log's last input. Both are 0 if the log is empty. Returns SW_EBAD without the right key file.
 */
enum sw_code sw_query_log_end(struct sw_query *q, struct sw_hash_key *key, struct sw_input *last,
                              struct sw_err *err);
/* Appends to `out` the source code fingerprint (sw_code_fingerprint) and the version of the program
 * that last made decisions in this database, separated by a space. Appends nothing if the database
 * is new. */
enum sw_code sw_query_program(struct sw_query *q, struct sw_buf *out, struct sw_err *err);
/* Loads the county's state at the end of the log, within one read transaction. `snapshot` is the
 * path of a snapshot to start from if it is usable, or NULL. If sw_replay_follow() has left an
 * engine in `r`, only the rest of the log and the decisions are read.
 *
 * Afterwards `r->engine` is NULL if the log is empty. Returns the errors of
 * sw_replay_run(), and SW_EBAD if a stored row refers to an unknown object. */
enum sw_code sw_replay_county(struct sw_replay *r, const char *snapshot);
/* Brings the facts in `r->engine` to the end of a log that another process writes, and loads no
 * decisions. Call it repeatedly. It starts afresh after an erasure, a purge, a restore or lost
 * commits; `r->engine` is NULL while a purge is running. After SW_EIO, SW_EBUSY or SW_EFULL the
 * engine is kept if it can go on later, and after any other failure it is freed. */
enum sw_code sw_replay_follow(struct sw_replay *r, const char *snapshot);
/* Adds the identities and the facts that have been stored since the last call, and checks nothing
 * about the engine that `r` has so far. Call it in a read transaction. */
enum sw_code sw_replay_facts(struct sw_replay *r);
/* Does the same in a transaction of its own, and then loads the decisions. */
enum sw_code sw_replay_rest(struct sw_replay *r);
/* Compiles the stored ruleset with this digest, as it was in force at log position `seq`. The
 * caller owns *out, which is NULL on failure. */
enum sw_code sw_replay_rules(struct sw_replay *r, struct sw_str digest, int64_t seq,
                             struct sw_ruleset **out);

#endif
