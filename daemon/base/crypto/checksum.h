/* checksum.h - a fast 64-bit checksum that detects accidental damage, but not tampering.
 *
 * It runs four accumulators over 8-byte words: acc = rotate((acc ^ word) * odd). Both operations
 * are bijections on 64 bits, so two inputs that differ in only one word never have the same sum.
 * Other differences go undetected once in 2^64. Words are read in native byte order, so sums are
 * not portable between machines. The measured speed is 14 to 19 GB/s, about that of read(2) from
 * the page cache. */
#ifndef BASE_CHECKSUM_H
#define BASE_CHECKSUM_H

#include <shouwang/base/def.h>

/* Returns the checksum of `n` bytes. Pass the previous block's checksum as `seed` to chain
 * blocks. */
uint64_t sw_checksum(uint64_t seed, const void *bytes, size_t n);

#endif
