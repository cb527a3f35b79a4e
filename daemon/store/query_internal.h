/* query_internal.h - what the files that read a store beside its owner share. Private to store. */
#ifndef STORE_QUERY_INTERNAL_H
#define STORE_QUERY_INTERNAL_H

#include "key.h"
#include "question.h"
#include <shouwang/store/query.h>

struct sw_query {
    const struct sw_backend *backend;
    void *reader;
    char *path;
    bool is_earlier;      /* of a version before this program's */
    const char *key_file; /* NULL: not said */
    bool ignores_key;     /* see sw_query_try_start() */
    sw_time limit;
    sw_time deadline; /* of the use that is being read; monotonic, 0: none */
};

/* As sw_query_open(), also one of an earlier version: not every list can be read from it. */
enum sw_code sw_query_open_any(struct sw_query **out, const char *path, struct sw_err *err);
/* A use whose time begins now. */
struct sw_use sw_query_use(struct sw_query *q, enum sw_question question);
/* Returns a use without a time limit, for reading a whole table. */
struct sw_use sw_query_scan(struct sw_query *q, enum sw_question question);
struct sw_case_row sw_query_get_case(struct sw_use *u);
struct sw_task_row sw_query_get_task(struct sw_use *u);
/* Every case by number; every household found without one, the oldest first. As long as it takes.
 */
enum sw_code sw_query_all_cases(struct sw_query *q,
                                void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                                struct sw_err *err);
enum sw_code sw_query_all_missed(struct sw_query *q,
                                 void (*row)(void *ctx, const struct sw_task_row *m), void *ctx,
                                 struct sw_err *err);
/* The columns of a message; `id` holds its text. */
void sw_query_get_message(struct sw_use *u, char id[MESSAGE_ID_SIZE], struct sw_queue_row *r);

/* replay.c: inputs of the log after `pos` through `engine`, made with the first rules when it is
 * NULL; `each` is told what each brought about and says whether to go on. The engine becomes the
 * caller's. */
struct sw_replay {
    struct sw_query *q;
    struct sw_engine *engine;
    int64_t pos;
    bool (*each)(void *ctx, bool accepted, const struct sw_effects *fx); /* or NULL */
    void *ctx;
    struct sw_err *err;
    bool learns;          /* facts alone; with what the engine itself told rules */
    bool is_legacy;       /* the log is from before decisions were stored */
    int64_t from;         /* the snapshot's position, 0: none was used */
    struct sw_effects fx; /* of the input in hand */
    struct sw_use events;
    bool has_event;
};
enum sw_code sw_replay_run(struct sw_replay *r);
/* The same as sw_replay_county() without a snapshot, in two parts: what takes long, in whatever
 * thread, and what must know everything. */
enum sw_code sw_replay_facts(struct sw_replay *r);
enum sw_code sw_replay_decisions(struct sw_replay *r);
/* The print and the version of the program that had the county last, a space between them; empty:
 * decisions were not kept yet. */
enum sw_code sw_query_program(struct sw_query *q, struct sw_buf *out, struct sw_err *err);
/* The county as it is at the end of the log, of one moment; `engine` NULL: the log is empty. Not
 * `learns` afterwards: decisions were not kept yet, and the log was lived through. `snapshot`:
 * path, or NULL. */
enum sw_code sw_replay_county(struct sw_replay *r, const char *snapshot);

#endif
