/* search_index.h - an index from search terms to the households that may contain them. Private to
 * engine/.
 *
 * It is a bit-sliced signature file (Faloutsos and Christodoulakis, "Signature files", 1984): each
 * household has a Bloom filter of its terms, and a lookup reads only the bits of the wanted terms,
 * for 64 households at a time. It takes 64 bytes per household. The index is a cache that no
 * snapshot holds. A household that is stale, or was never indexed, is a candidate for every term.
 */
#ifndef ENGINE_STATE_SEARCH_INDEX_H
#define ENGINE_STATE_SEARCH_INDEX_H

#include <shouwang/base/str.h>

enum { SIGNATURE_BITS = 512, BLOCK_HOUSEHOLDS = 64 };

/* A set of terms, as a Bloom filter. A zeroed struct is the empty set. */
struct sw_signature {
    uint64_t word[SIGNATURE_BITS / 64];
};

struct sw_search_index;

/* Adds a term to a signature. */
void sw_signature_add(struct sw_signature *s, struct sw_str term);

/* Creates an index in which every household is stale. Free it with sw_search_index_free(). */
struct sw_search_index *sw_search_index_new(void);
/* Frees an index. */
void sw_search_index_free(struct sw_search_index *x);
/* Replaces the terms of a household, which is then no longer stale. */
void sw_search_index_put(struct sw_search_index *x, uint32_t household,
                         const struct sw_signature *terms);
/* Marks a household as stale, because its terms may have changed. */
void sw_search_index_invalidate(struct sw_search_index *x, uint32_t household);
/* Returns the number of households that are not stale. */
uint32_t sw_search_index_count(const struct sw_search_index *x);
/* Returns the stale households of a block. Bit i stands for household BLOCK_HOUSEHOLDS * block + i,
 * which need not exist. */
uint64_t sw_search_index_stale(const struct sw_search_index *x, uint32_t block);
/* Returns the households of a block that may have all of the `wanted` terms, in the same form as
 * sw_search_index_stale(). The caller has to check each of them. */
uint64_t sw_search_index_candidates(const struct sw_search_index *x, uint32_t block,
                                    const struct sw_signature *wanted);

/* Asks for one term in several households, which mostly share their block. */
struct sw_term_lookup {
    const struct sw_search_index *index;
    struct sw_signature wanted;
    uint32_t block; /* the last that was asked for, or SW_NONE */
    uint64_t candidates;
};

/* Begins such a lookup. The index must not change while it is used. */
struct sw_term_lookup sw_term_lookup(const struct sw_search_index *x, struct sw_str term);
/* Returns false if the household certainly lacks the term. */
bool sw_term_may_occur(struct sw_term_lookup *lookup, uint32_t household);

#endif
