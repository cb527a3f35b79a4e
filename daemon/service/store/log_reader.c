/* log_reader.c - reads the log in batches, with the engine's own events in their places. */
#include "service/store/log_reader.h"
#include <stdlib.h>

/* A logged input, or an event that the engine recorded while it processed the input `input.seq`. */
struct sw_log_entry {
    const struct sw_cell *own_event; /* NULL for an input */
    struct sw_input input;
    const struct sw_envelope *parsed;
    size_t size; /* of the envelope, the text and its tree, which usually lie in a row */
};

enum { CACHE_LINE = 64 };

/* ---- reading ------------------------------------------------------------------------------ */

void sw_log_reader_begin(struct sw_log_reader *r, struct sw_query *q)
{
    r->inputs = sw_query_scan(q, QUERY_LOG);
    sw_put_int(&r->inputs, r->pos);
    if (!r->with_own_events)
        return;
    r->own_events = sw_query_scan(q, (enum sw_query_id)(QUERY_PERSISTED + SW_PERSISTED_EVENTS));
    sw_put_int(&r->own_events, r->pos);
    r->has_own_event = sw_cursor_next(&r->own_events);
}

/* Adds the engine's own events up to the log position `seq`. */
static void add_own_events(struct sw_log_reader *r, struct sw_log_batch *b, int64_t seq)
{
    struct sw_store_cursor *u = &r->own_events;

    for (; r->has_own_event && u->cell[0].i <= seq; r->has_own_event = sw_cursor_next(u)) {
        struct sw_cell *row = SW_ARENA_ARRAY(&b->arena, struct sw_cell, u->n);

        for (size_t i = 0; i < u->n; i++) {
            row[i] = u->cell[i];
            if (row[i].kind == SW_CELL_TEXT || row[i].kind == SW_CELL_BYTES)
                row[i].s = sw_arena_str(&b->arena, row[i].s);
        }
        *SW_ADD(b->entries) = (struct sw_log_entry){.own_event = row, .input.seq = row[0].i};
    }
}

static void add_input(struct sw_log_batch *b, struct sw_input in)
{
    const size_t used = b->arena.used;
    struct sw_envelope *env = sw_arena_alloc(&b->arena, sizeof(*env));

    in.body = sw_arena_str(&b->arena, in.body);
    if (in.kind != SW_IN_EVENT || sw_envelope_read(&b->arena, in.body, env, NULL) != SW_ACCEPTED)
        env = NULL;
    *SW_ADD(b->entries) =
        (struct sw_log_entry){.input = in, .parsed = env, .size = b->arena.used - used};
}

bool sw_log_reader_next(struct sw_log_reader *r, struct sw_log_batch *b, uint32_t most)
{
    b->entries.n = 0;
    sw_arena_reset(&b->arena);
    for (uint32_t n = 0; n < most; n++) {
        struct sw_input in;

        r->has_ended = r->has_ended || r->pos >= r->end || !sw_cursor_next(&r->inputs);
        if (r->has_ended)
            break;
        in = sw_get_input(&r->inputs);
        /* Earlier inputs may have been purged. The decisions that they caused still hold. */
        add_own_events(r, b, in.seq - 1);
        add_input(b, in);
        add_own_events(r, b, in.seq);
        r->pos = in.seq;
    }
    return b->entries.n > 0;
}

enum sw_code sw_log_reader_end(struct sw_log_reader *r, struct sw_err *err)
{
    const enum sw_code rc = sw_cursor_end(&r->inputs, err);
    const enum sw_code own =
        r->with_own_events ? sw_cursor_end(&r->own_events, rc == SW_OK ? err : NULL) : SW_OK;

    r->lacks_own_events = own != SW_OK;
    return rc == SW_OK ? own : rc;
}

void sw_log_batch_free(struct sw_log_batch *b)
{
    free(b->entries.at);
    sw_arena_free(&b->arena);
}

/* ---- replaying ---------------------------------------------------------------------------- */

/* Prefetches a parsed event, which another processor may have written. */
static void prefetch_event(const struct sw_log_entry *entry)
{
    for (size_t at = 0; entry->parsed != NULL && at < entry->size; at += CACHE_LINE)
        __builtin_prefetch((const void *)((uintptr_t)entry->parsed + at));
}

/* Returns the next entry, and prefetches those after it and their households. */
static const struct sw_log_entry *take_entry(struct sw_log_walk *w, const struct sw_engine *e)
{
    const struct sw_log_entry *all = w->batch->entries.at;
    const uint32_t i = w->next++, ahead = i + SW_LOG_AHEAD;
    struct sw_hint *hint = &w->hint[i % SW_LOG_AHEAD];

    for (uint32_t k = 1; k < SW_LOG_AHEAD; k++) {
        if (i == 0)
            w->hint[k].step = SW_HINT_STEPS;
        sw_hint_step(e, &w->hint[(i + k) % SW_LOG_AHEAD]);
    }
    hint->step = SW_HINT_STEPS;
    if (ahead + 2 < w->batch->entries.n)
        prefetch_event(&all[ahead + 2]);
    if (e != NULL && ahead < w->batch->entries.n && all[ahead].parsed != NULL)
        sw_hint_begin(e, hint, all[ahead].input.body);
    return &all[i];
}

bool sw_log_walk_next(struct sw_log_walk *w, struct sw_engine *e)
{
    while (w->next < w->batch->entries.n) {
        const struct sw_log_entry *entry = take_entry(w, e);

        if (entry->own_event == NULL) {
            w->input = &entry->input;
            w->parsed = entry->parsed;
            return true;
        }
        if (e != NULL)
            sw_engine_load_row(e, SW_PERSISTED_EVENTS, entry->own_event);
    }
    return false;
}

void sw_log_walk_finish_input(struct sw_log_walk *w, struct sw_engine *e)
{
    while (w->next < w->batch->entries.n &&
           w->batch->entries.at[w->next].input.seq == w->input->seq)
        sw_engine_load_row(e, SW_PERSISTED_EVENTS, take_entry(w, e)->own_event);
}
