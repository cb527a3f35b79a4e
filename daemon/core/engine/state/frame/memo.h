/* memo.h - memoises what rules say about one household, for the lists that cover the whole county.
 *
 * A result is kept with a fingerprint of all that a frame can read: the household, its persons,
 * history and hits, the areas around it, the rules and the day. No input has to invalidate
 * anything, because a result whose fingerprint differs is computed again. Only the views of queries
 * have a memo, so it can change no decision. */
#ifndef ENGINE_STATE_MEMO_H
#define ENGINE_STATE_MEMO_H

#include "core/engine/engine_struct.h"

enum sw_memo_kind {
    MEMO_CLAIMS,
    MEMO_INCOME,
    MEMO_PURPOSE,
    MEMO_TO_ENTER,
    MEMO_TRANSFERS,
    MEMO_KINDS
};

/* Returns the bytes of a result, which are static or in the view's arena. They must have no
 * pointer, no undefined padding, and depend on nothing outside the fingerprint. */
typedef struct sw_str sw_memo_compute(struct sw_engine *view, uint32_t household);

/* Creates an empty memo, whose table hashes with `key`. Free it with sw_memo_free(). */
struct sw_memo *sw_memo_new(struct sw_hash_key key);
/* Frees a memo, which may be NULL. */
void sw_memo_free(struct sw_memo *m);
/* Returns what `compute` would, and calls it unless the view's memo has that. Each kind has one
 * such function. The bytes are not aligned, and are valid until the next call. */
struct sw_str sw_memo_get(struct sw_engine *view, uint32_t household, enum sw_memo_kind kind,
                          sw_memo_compute *compute);
/* Checks whether the view's memo has a result of this kind for the household, which may be out of
 * date. A caller that needs only a part of a missing result may rather compute that part. */
bool sw_memo_has(const struct sw_engine *view, uint32_t household, enum sw_memo_kind kind);

#endif
