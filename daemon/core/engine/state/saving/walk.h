/* walk.h - writes a module's state to a snapshot, or reads it back.
 *
 * Each module has one walk function that serves both directions, so that what is written and what
 * is read cannot drift apart. Data is copied as it lies in memory. A pointer that was read this way
 * is garbage, and the walk function must replace it even after an error, since a half-loaded engine
 * is freed. */
#ifndef ENGINE_STATE_WALK_H
#define ENGINE_STATE_WALK_H

#include "base/heap.h"
#include <shouwang/base/intern.h>
#include <shouwang/model/registry.h>

/* A snapshot that is being saved (`put` is set) or loaded (`put` is NULL and `get` is set). */
struct sw_walk {
    bool (*put)(void *ctx, const void *bytes, size_t n);
    bool (*get)(void *ctx, void *bytes, size_t n);
    void *ctx;
    bool good; /* True until saving or loading fails. After that, further calls copy nothing. */
};

/* Writes the `n` bytes at `p` to the snapshot, or reads them from it, depending on the direction of
 * `w`. */
void sw_walk_bytes(struct sw_walk *w, void *p, size_t n);
/* Saves the `count` elements at `p` and returns `p`. When loading, returns a new array of exactly
 * that size and sets *cap (which may be NULL); returns `p` if `count` is 0 or after an error. */
void *sw_walk_array(struct sw_walk *w, void *p, size_t count, size_t size, size_t *cap);
/* Saves a table of interned strings, or loads it into an empty table. */
void sw_walk_intern(struct sw_walk *w, struct sw_intern *t);
/* Saves a history, such as the stored events of one household, to a snapshot, or loads it from one.
 * Loading overwrites *h without freeing it. */
void sw_walk_history(struct sw_walk *w, struct sw_history *h);
/* Saves a heap, or loads it into an empty heap. */
void sw_walk_heap(struct sw_walk *w, struct sw_heap *h);
/* Saves or loads a malloc'ed string. Loading overwrites *text, with NULL for an empty string. */
void sw_walk_text(struct sw_walk *w, char **text);

#define WALK_FIELD(w, x)             sw_walk_bytes((w), &(x), sizeof(x))
#define WALK_ARRAY(w, p, count, cap) ((p) = sw_walk_array((w), (p), (count), sizeof(*(p)), &(cap)))
#define WALK_ROWS(w, rows)           (WALK_FIELD(w, (rows).n), WALK_ARRAY(w, (rows).at, (rows).n, (rows).cap))

/* Mixes the `n` bytes at `p` into a digest of the engine's state. */
void sw_fold(uint64_t *digest, const void *p, size_t n);
/* Mixes the events in the history of a household or area into a digest of the engine's state. */
void sw_fold_history(uint64_t *digest, const struct sw_history *h);
/* Mixes a text of the register into the digest by its content. The id itself would differ after a
 * restart, because decisions add texts as well. */
void sw_fold_text(uint64_t *digest, const struct sw_registry *r, uint32_t text);

#define FOLD(digest, p, count) sw_fold((digest), (p), (count) * sizeof(*(p)))

#endif
