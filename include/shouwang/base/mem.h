/* mem.h - allocation that either succeeds or ends the process.
 * Layer: base.
 * A daemon that has run out of memory cannot keep a promise it has not yet committed; it is stopped
 * and rebuilt from the log instead (Postfix's mymalloc has the same contract). Callers never test
 * the result. Free with free().
 * The library leaves free() and realloc() to the C library. shouwangd and shouwang replace them
 * with versions that erase released memory (daemon/wipe.c), so that no identity number stays in the
 * heap. Another program that handles personal data should do the same. */
#ifndef SHOUWANG_BASE_MEM_H
#define SHOUWANG_BASE_MEM_H

#include <shouwang/base/def.h>

/* 1 in a build with AddressSanitizer, which brings its own allocator. */
#if defined(__SANITIZE_ADDRESS__)
#define SW_ASAN 1
#elif defined(__has_feature)
#define SW_ASAN __has_feature(address_sanitizer)
#else
#define SW_ASAN 0
#endif

void *sw_malloc(size_t size);
void *sw_calloc(size_t count, size_t size); /* zeroed; overflow of count*size ends the process */
void *sw_realloc(void *old, size_t size);
char *sw_strdup(const char *s);

/* Make room for `need` elements of `size` bytes in the array `p` of capacity *cap.
 * Grows by half, at least to 8; returns the (moved) array. New elements are not initialised. */
void *sw_grow(void *p, size_t *cap, size_t need, size_t size);

/* An array that grows: `n` elements at `at`; free(at). SW_ADD: room for one more at its end, not
 * initialised, as a pointer. */
#define SW_ROWS(type)                                                                              \
    struct {                                                                                       \
        type *at;                                                                                  \
        size_t cap;                                                                                \
        uint32_t n;                                                                                \
    }
#define SW_ADD(list)                                                                               \
    ((list).at = sw_grow((list).at, &(list).cap, (size_t)(list).n + 1, sizeof(*(list).at)),        \
     &(list).at[(list).n++])

/* Where in an array sorted by `member` the first element stands whose member is not below `key`; n:
 * none is. The member has 4 or 8 bytes and is never negative. */
#define SW_FIRST(type, member, at, n, key)                                                         \
    sw_first(at, n, sizeof(type), offsetof(type, member), sizeof(((type *)0)->member), key)
size_t sw_first(const void *at, size_t n, size_t size, size_t offset, size_t width, uint64_t key);

/* Print "fatal: …" to stderr and abort(): an impossible state, a bug of ours. Asserts stay on. */
void sw_bug(const char *file, int line, const char *what) SW_NORETURN;
#define SW_ASSERT(cond) ((cond) ? (void)0 : sw_bug(__FILE__, __LINE__, #cond))

#endif
