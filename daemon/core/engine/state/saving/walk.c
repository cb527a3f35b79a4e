/* walk.c - copies fields, arrays and containers to and from a snapshot. */
#include "core/engine/state/saving/walk.h"
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>

void sw_walk_bytes(struct sw_walk *w, void *p, size_t n)
{
    if (w->good && n > 0)
        w->good = w->put != NULL ? w->put(w->ctx, p, n) : w->get != NULL && w->get(w->ctx, p, n);
}

void *sw_walk_array(struct sw_walk *w, void *p, size_t count, size_t size, size_t *cap)
{
    if (w->put == NULL && w->good && count > 0) {
        p = sw_malloc(count * size);
        if (cap != NULL)
            *cap = count;
    }
    sw_walk_bytes(w, p, count * size);
    return p;
}

void sw_walk_intern(struct sw_walk *w, struct sw_intern *t)
{
    uint32_t text = t->count == 0 ? 0 : t->end[t->count - 1];

    WALK_FIELD(w, t->count);
    WALK_FIELD(w, t->slots);
    WALK_FIELD(w, text);
    t->slot = sw_walk_array(w, t->slot, t->slots, sizeof(*t->slot), NULL);
    WALK_ARRAY(w, t->end, t->count, t->end_cap);
    WALK_ARRAY(w, t->text, text, t->text_cap);
}

void sw_walk_history(struct sw_walk *w, struct sw_history *h)
{
    uint32_t length = w->put == NULL ? 0 : sw_history_length(h);

    WALK_FIELD(w, length);
    if (w->put != NULL) {
        if (w->good && length > 0)
            w->good = w->put(w->ctx, sw_history_records(h), length);
        return;
    }
    *h = SW_HISTORY_NONE;
    if (w->good && length > 0)
        sw_walk_bytes(w, sw_history_resize(h, length), length);
}

void sw_walk_heap(struct sw_walk *w, struct sw_heap *h)
{
    WALK_FIELD(w, h->n);
    WALK_ARRAY(w, h->at, h->n, h->cap);
}

void sw_walk_text(struct sw_walk *w, char **text)
{
    uint32_t length = w->put != NULL && *text != NULL ? (uint32_t)strlen(*text) : 0;

    WALK_FIELD(w, length);
    if (w->put == NULL)
        *text = w->good && length > 0 ? sw_calloc(1, (size_t)length + 1) : NULL;
    sw_walk_bytes(w, *text, length);
}

void sw_fold(uint64_t *digest, const void *p, size_t n)
{
    struct sw_hash_key key = {*digest, n};

    *digest = sw_siphash(key, p, n);
}

void sw_fold_history(uint64_t *digest, const struct sw_history *h)
{
    uint32_t length = sw_history_length(h);

    sw_fold(digest, &length, sizeof(length));
    if (length > 0)
        sw_fold(digest, sw_history_records(h), length);
}

void sw_fold_text(uint64_t *digest, const struct sw_registry *r, uint32_t text)
{
    struct sw_str s = sw_registry_text(r, text);

    sw_fold(digest, s.p, s.n);
}
