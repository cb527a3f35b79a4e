/* verify.c - checks a database's encrypted values, and whether the daemon could start from it. */
#include "service/store/verify.h"
#include "core/engine/feeds/statements.h"
#include "query_internal.h"

struct trial_start {
    struct sw_verification *v;
    struct sw_replay replay;
    int64_t pos; /* that of the last input whose erasure has been reported */
    int64_t end; /* that of the log's last input */
    struct sw_arena arena;
};

static void note_input(void *trial, const struct sw_input *in)
{
    struct trial_start *t = trial;
    struct sw_erased_row row;

    if (sw_erased_row_read(&t->arena, in, &row)) {
        t->v->engine = t->replay.engine;
        t->v->erased(t->v->ctx, &row);
        t->v->engine = nullptr;
    }
    sw_arena_reset(&t->arena);
    t->pos = in->seq;
    if (t->v->progress != NULL)
        t->v->progress(t->v->ctx, (uint64_t)t->pos, (uint64_t)t->end);
}

/* Returns the position of the log's last input. If that fails, so will the start. */
static int64_t end_of_log(struct sw_query *q)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_END);
    const int64_t end = sw_cursor_next(&u) ? sw_get_int(&u) : 0;

    sw_cursor_end(&u, NULL);
    return end;
}

enum sw_code sw_query_verify(struct sw_query *q, struct sw_verification *v, struct sw_err *err)
{
    static const char *const read_by_start[] = {"event", "identity", NULL};
    struct trial_start t = {
        v, {.q = q, .err = &v->why, .before = note_input, .ctx = &t}, .end = end_of_log(q)};
    enum sw_code rc;
    bool has_started;

    v->can_start = sw_replay_county(&t.replay, NULL) == SW_OK;
    has_started = v->can_start && t.replay.engine != NULL;
    v->wrong_records = has_started ? sw_rows_verify(t.replay.engine) : 0;
    sw_engine_free(t.replay.engine);
    sw_arena_free(&t.arena);
    if (has_started)
        return sw_query_check_sealed_except(q, read_by_start, err);
    /* The start has not read everything, and may have failed at a changed value. */
    rc = sw_query_check_sealed(q, err);
    return rc == SW_OK ? sw_query_erased(q, t.pos, v->erased, v->ctx, err) : rc;
}
