/* held_events.c - stores the events that wait for the approval of a review item. */
#include "base/utf8.h"
#include "core/engine/state/state_internal.h"
#include <stdlib.h>

enum { ENDED_KEPT = 200 };

struct sw_held_batch *sw_held_find(const struct sw_engine *e, const char *kind, uint64_t key)
{
    const struct sw_held_events *all = e->reviews->held;

    for (uint32_t i = all->open.n; i-- > 0;) {
        if (all->open.at[i].key == key && strcmp(all->open.at[i].kind, kind) == 0)
            return &all->open.at[i];
    }
    return NULL;
}

const struct sw_held_batch *sw_held_of(const struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_held_events *all = e->reviews->held;
    const struct sw_held_batch *open = sw_held_find(e, item->kind, item->key);

    if (item->state == SW_REVIEW_WAITING)
        return open;
    for (uint32_t i = all->ended.n; i-- > 0;) {
        if (all->ended.at[i].item == item->number)
            return &all->ended.at[i];
    }
    /* A key is used again once its item has ended. */
    return open != NULL && open->at <= item->decided ? open : NULL;
}

bool sw_last_input_is_held(const struct sw_engine *e)
{
    return e->reviews->held->last_input == e->ctx.seq;
}

bool sw_idno_is_held(struct sw_engine *e, struct sw_str token)
{
    const struct sw_held_events *all = e->reviews->held;

    for (uint32_t i = 0; i < all->open.n; i++) {
        /* The person is the first event that a form holds. */
        const struct sw_str body = sw_intern_text(&all->open.at[i].bodies, 0);
        struct sw_envelope env;
        struct sw_err err;

        if (sw_text_has(body, token) &&
            sw_envelope_read(&e->arena, body, &env, &err) == SW_ACCEPTED &&
            sw_str_is(env.type, "registry.person"))
            return true;
    }
    return false;
}

/* ---- adding and ending -------------------------------------------------------------------- */

static void init_tables(struct sw_held_batch *batch, struct sw_hash_key key)
{
    memset(&batch->events, 0, sizeof(batch->events));
    sw_intern_init(&batch->subjects, key);
    sw_intern_init(&batch->bodies, key);
    sw_intern_init(&batch->texts, key);
}

static void free_tables(struct sw_held_batch *batches, uint32_t n)
{
    for (uint32_t i = 0; i < n && batches != NULL; i++) {
        sw_intern_free(&batches[i].subjects);
        sw_intern_free(&batches[i].bodies);
        sw_intern_free(&batches[i].texts);
        free(batches[i].events.at);
    }
}

struct sw_held_batch *sw_event_hold(struct sw_engine *e, const struct sw_envelope *env,
                                    const char *kind, uint64_t key, struct sw_str subject)
{
    struct sw_held_batch *batch = sw_held_find(e, kind, key);
    struct sw_buf body = {0};

    if (batch == NULL) {
        batch = SW_ADD(e->reviews->held->open);
        *batch = (struct sw_held_batch){.key = key, .at = e->now};
        sw_utf8_copy(batch->kind, sizeof(batch->kind), sw_str(kind));
        init_tables(batch, e->registry.key);
        sw_intern_add(&batch->texts, sw_json_text(env->whole, SW_AUTHOR));
    }
    *SW_ADD(batch->events) = (struct sw_held_event){.content = sw_event_content(&e->registry, env)};
    sw_jw_value(&(struct sw_jw){.out = &body}, env->whole);
    sw_intern_add(&batch->subjects, subject);
    sw_intern_add(&batch->bodies, sw_buf_view(&body));
    sw_buf_free(&body);
    e->reviews->held->last_input = e->ctx.seq;
    return batch;
}

void sw_held_end(struct sw_engine *e, struct sw_held_batch *batch)
{
    struct sw_held_events *all = e->reviews->held;

    if (all->ended.n == ENDED_KEPT) {
        free_tables(all->ended.at, 1);
        memmove(all->ended.at, all->ended.at + 1, --all->ended.n * sizeof(*batch));
    }
    sw_intern_free(&batch->subjects);
    sw_intern_free(&batch->bodies);
    *SW_ADD(all->ended) = *batch;
    all->open.n--;
    memmove(batch, batch + 1, (size_t)(all->open.at + all->open.n - batch) * sizeof(*batch));
}

void sw_held_free(struct sw_held_events *all)
{
    free_tables(all->open.at, all->open.n);
    free_tables(all->ended.at, all->ended.n);
    free(all->open.at);
    free(all->ended.at);
    free(all);
}

/* ---- snapshots and digests ---------------------------------------------------------------- */

static void walk_tables(struct sw_walk *w, struct sw_hash_key key, struct sw_held_batch *batches,
                        uint32_t n)
{
    for (uint32_t i = 0; i < n && batches != NULL; i++) {
        if (w->put == NULL)
            init_tables(&batches[i], key);
        WALK_ROWS(w, batches[i].events);
        sw_walk_intern(w, &batches[i].subjects);
        sw_walk_intern(w, &batches[i].bodies);
        sw_walk_intern(w, &batches[i].texts);
    }
}

void sw_held_walk(struct sw_walk *w, struct sw_engine *e)
{
    struct sw_held_events *all = e->reviews->held;

    WALK_ROWS(w, all->open);
    walk_tables(w, e->registry.key, all->open.at, all->open.n);
    WALK_ROWS(w, all->ended);
    walk_tables(w, e->registry.key, all->ended.at, all->ended.n);
}

static void fold_batches(uint64_t *digest, const struct sw_held_batch *batches, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const uint64_t numbers[] = {batches[i].key, batches[i].item, batches[i].done};

        sw_fold(digest, numbers, sizeof(numbers));
        FOLD(digest, batches[i].events.at, batches[i].events.n);
    }
}

void sw_held_fold(uint64_t *digest, const struct sw_engine *e)
{
    const struct sw_held_events *all = e->reviews->held;

    fold_batches(digest, all->open.at, all->open.n);
    fold_batches(digest, all->ended.at, all->ended.n);
}
