/* replayed_steps.h - checks that replaying a database's log produces exactly its stored steps. */
#ifndef TESTS_REPLAYED_STEPS_H
#define TESTS_REPLAYED_STEPS_H

#include "service/store/query_internal.h"

struct step_comparison {
    struct sw_store_cursor stored; /* advances along with the log */
    const char *difference;        /* the first one, or NULL */
    int64_t position;              /* of the last stored step that was read */
};

static inline bool is_next_stored(struct step_comparison *c, const struct sw_step_row *made)
{
    struct sw_step_row s;

    if (!sw_cursor_next(&c->stored))
        return false;
    c->position = sw_get_int(&c->stored);
    s = sw_get_step(&c->stored);
    return s.number == made->number && s.at == made->at && s.seq == made->seq &&
           sw_str_eq(s.kind, made->kind) && sw_str_eq(s.actor, made->actor) &&
           sw_str_eq(s.text, made->text) && sw_str_eq(s.data, made->data);
}

static inline bool compare_steps(void *ctx, bool is_accepted, const struct sw_effects *fx)
{
    struct step_comparison *c = ctx;

    if (!is_accepted)
        c->difference = "an input of the log is no longer accepted";
    for (size_t i = 0; c->difference == NULL && i < fx->steps.n; i++) {
        if (!is_next_stored(c, &fx->steps.at[i]))
            c->difference = "the log produces another step";
    }
    return c->difference == NULL;
}

/* Replays the whole log, and returns SW_EBAD with the first difference from the stored steps. The
 * database must not have seen an erasure, a purge or another version of the program. */
static inline enum sw_code check_replayed_steps(struct sw_query *q, struct sw_err *err)
{
    struct step_comparison c = {.difference = NULL};
    struct sw_replay log = {.q = q, .err = err, .each = compare_steps, .ctx = &c};
    enum sw_code rc = sw_query_begin(q, err);

    if (rc != SW_OK)
        return rc;
    c.stored = sw_query_scan(q, QUERY_RECORD);
    rc = sw_replay_run(&log);
    if (rc == SW_OK && c.difference == NULL && sw_cursor_next(&c.stored))
        c.difference = "the log produces fewer steps than are stored";
    rc = sw_cursor_finish(&c.stored, rc, err);
    sw_query_end(q);
    sw_engine_free(log.engine);
    return rc != SW_OK || c.difference == NULL
               ? rc
               : sw_fail(err, SW_EBAD, "at step %lld: %s", (long long)c.position, c.difference);
}

#endif
