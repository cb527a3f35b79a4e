/* search_index.c - stores the households' signatures; see search_index.h. */
#include "core/engine/state/search_index.h"
#include <shouwang/base/hash.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* A family of four has about 30 terms. Its Bloom filter then has a false positive rate of about 1
 * in 500. */
enum { BITS_PER_TERM = 4 };

/* The signatures of BLOCK_HOUSEHOLDS households. Each word has one bit for each of them. */
struct block {
    uint64_t is_indexed;
    uint64_t slice[SIGNATURE_BITS];
};

struct sw_search_index {
    SW_ROWS(struct block) blocks;
    uint32_t n_indexed;
};

void sw_signature_add(struct sw_signature *s, struct sw_str term)
{
    uint64_t hash = sw_siphash((struct sw_hash_key){0, 0}, term.p, term.n);

    for (int i = 0; i < BITS_PER_TERM; i++, hash /= SIGNATURE_BITS)
        s->word[hash % SIGNATURE_BITS / 64] |= UINT64_C(1) << hash % 64;
}

struct sw_search_index *sw_search_index_new(void)
{
    return sw_calloc(1, sizeof(struct sw_search_index));
}

void sw_search_index_free(struct sw_search_index *x)
{
    free(x->blocks.at);
    free(x);
}

void sw_search_index_put(struct sw_search_index *x, uint32_t household,
                         const struct sw_signature *terms)
{
    const uint32_t column = household % BLOCK_HOUSEHOLDS;
    const uint64_t own = UINT64_C(1) << column;
    struct block *b;

    while (x->blocks.n <= household / BLOCK_HOUSEHOLDS)
        *SW_ADD(x->blocks) = (struct block){.is_indexed = 0};
    b = &x->blocks.at[household / BLOCK_HOUSEHOLDS];
    for (size_t i = 0; i < SIGNATURE_BITS; i++)
        b->slice[i] = (b->slice[i] & ~own) | (terms->word[i / 64] >> i % 64 & 1) << column;
    x->n_indexed += (b->is_indexed & own) == 0;
    b->is_indexed |= own;
}

void sw_search_index_invalidate(struct sw_search_index *x, uint32_t household)
{
    const uint64_t own = UINT64_C(1) << household % BLOCK_HOUSEHOLDS;

    if ((sw_search_index_stale(x, household / BLOCK_HOUSEHOLDS) & own) != 0)
        return;
    x->blocks.at[household / BLOCK_HOUSEHOLDS].is_indexed &= ~own;
    x->n_indexed--;
}

uint32_t sw_search_index_count(const struct sw_search_index *x)
{
    return x->n_indexed;
}

uint64_t sw_search_index_stale(const struct sw_search_index *x, uint32_t block)
{
    return block < x->blocks.n ? ~x->blocks.at[block].is_indexed : UINT64_MAX;
}

uint64_t sw_search_index_candidates(const struct sw_search_index *x, uint32_t block,
                                    const struct sw_signature *wanted)
{
    /* A search reads the same few words of every block, and would mostly wait for memory. */
    enum { BLOCKS_AHEAD = 8 };
    const uint32_t ahead = block + BLOCKS_AHEAD < x->blocks.n ? block + BLOCKS_AHEAD : block;
    uint64_t found = UINT64_MAX;

    for (size_t w = 0; w < SW_COUNTOF(wanted->word) && block < x->blocks.n; w++) {
        for (uint64_t bits = wanted->word[w]; bits != 0 && found != 0; bits &= bits - 1) {
            const size_t i = w * 64 + (size_t)__builtin_ctzll(bits);

            __builtin_prefetch(&x->blocks.at[ahead].slice[i]);
            found &= x->blocks.at[block].slice[i];
        }
    }
    return found | sw_search_index_stale(x, block);
}

struct sw_term_lookup sw_term_lookup(const struct sw_search_index *x, struct sw_str term)
{
    struct sw_term_lookup lookup = {.index = x, .block = SW_NONE};

    sw_signature_add(&lookup.wanted, term);
    return lookup;
}

bool sw_term_may_occur(struct sw_term_lookup *lookup, uint32_t household)
{
    if (lookup->block != household / BLOCK_HOUSEHOLDS) {
        lookup->block = household / BLOCK_HOUSEHOLDS;
        lookup->candidates =
            sw_search_index_candidates(lookup->index, lookup->block, &lookup->wanted);
    }
    return (lookup->candidates >> household % BLOCK_HOUSEHOLDS & 1) != 0;
}
