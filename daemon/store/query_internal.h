/* query_internal.h - the state of a read-only connection. Private to store/. */
#ifndef STORE_QUERY_INTERNAL_H
#define STORE_QUERY_INTERNAL_H

#include "key.h"
#include "question.h"
#include <shouwang/store/query.h>

struct sw_query {
    const struct sw_backend *backend;
    void *reader;
    char *path;
    bool is_earlier;      /* the database has an earlier version than this program's */
    const char *key_file; /* path of the key file; NULL if it was not set */
    bool ignores_key;     /* replay with a dummy key; see sw_query_try_start() */
    sw_time limit;
    sw_time deadline; /* of the cursor being read (CLOCK_MONOTONIC); 0 for none */
};

/* Opens a database like sw_query_open(), but also accepts one of an earlier version, on which some
 * queries fail. */
enum sw_code sw_query_open_any(struct sw_query **out, const char *path, struct sw_err *err);
/* Returns a cursor for the query. The connection's time limit starts to run now. */
struct sw_use sw_query_use(struct sw_query *q, enum sw_question question);
/* Returns a cursor without a time limit, for reading a whole table. */
struct sw_use sw_query_scan(struct sw_query *q, enum sw_question question);
/* Reads the next columns as a case, from `number` to `due`. */
struct sw_case_row sw_query_get_case(struct sw_use *u);
/* Reads the next columns as a task. */
struct sw_task_row sw_query_get_task(struct sw_use *u);
/* Lists every case in order of number, without a time limit. */
enum sw_code sw_query_all_cases(struct sw_query *q,
                                void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                                struct sw_err *err);
/* Lists the tasks for households that were found in need without having had a case
 * (SW_TASK_MISSED), oldest first and without a time limit. */
enum sw_code sw_query_all_missed(struct sw_query *q,
                                 void (*row)(void *ctx, const struct sw_task_row *m), void *ctx,
                                 struct sw_err *err);
/* Reads the next columns into *r as a message with its delivery status. The message's id is
 * formatted into `id`. */
void sw_query_get_message(struct sw_use *u, char id[MESSAGE_ID_SIZE], struct sw_queue_row *r);

/* The state of one replay. The caller zeroes it and sets `q`, `err`, and optionally `each` and
 * `ctx`. If `engine` is NULL, it is created from the log's first ruleset. The caller owns the
 * engine, even after a failure. `pos` is the position of the last input replayed. */
struct sw_replay {
    struct sw_query *q;
    struct sw_engine *engine;
    int64_t pos;
    /* Called with the effects of each input; returns false to stop the replay. May be NULL. */
    bool (*each)(void *ctx, bool accepted, const struct sw_effects *fx);
    void *ctx;
    struct sw_err *err;
    bool learns;          /* replay only facts and the engine's own events, and decide nothing */
    bool is_legacy;       /* the log dates from before decisions were stored */
    int64_t from;         /* position of the snapshot that was used; 0 if none was */
    struct sw_effects fx; /* effects of the current input */
    struct sw_use events;
    bool has_event;
};
/* Replays the inputs after `r->pos` through the engine. Returns SW_EBAD if the log does not begin
 * with a ruleset, a stored ruleset no longer compiles, or the key is unavailable. */
enum sw_code sw_replay_run(struct sw_replay *r);
/* Replays the facts of the log. This is the slow first half of sw_replay_county() without a
 * snapshot, and may run on any thread while the owner writes. */
enum sw_code sw_replay_facts(struct sw_replay *r);
/* Completes sw_replay_facts(): replays the inputs added since, and loads the stored decisions.
 * Returns SW_EBAD if a stored row refers to an unknown object. */
enum sw_code sw_replay_decisions(struct sw_replay *r);
/* Appends to `out` the fingerprint and the version of the program that last ran the county,
 * separated by a space. Appends nothing if the database predates stored decisions. */
enum sw_code sw_query_program(struct sw_query *q, struct sw_buf *out, struct sw_err *err);
/* Loads the county's state at the end of the log, within one read transaction. `snapshot` is the
 * path of a snapshot to start from if it is usable, or NULL.
 *
 * Afterwards `r->engine` is NULL if the log is empty. `r->learns` is false if the database predates
 * stored decisions, in which case they were made again from the log. Returns the errors of
 * sw_replay_run() and sw_replay_decisions(). */
enum sw_code sw_replay_county(struct sw_replay *r, const char *snapshot);

#endif
