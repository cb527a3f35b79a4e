/* mem.h - memory allocation that aborts the process on failure, and small array helpers.
 * Layer: base. Callers never check for NULL, and release memory with free(). A daemon that runs out
 * of memory cannot finish its uncommitted work reliably, so it stops and rebuilds its state from
 * the log. Postfix's mymalloc has the same contract. */
#ifndef SHOUWANG_BASE_MEM_H
#define SHOUWANG_BASE_MEM_H

#include <shouwang/base/def.h>

/* SW_ASAN is 1 in a build with AddressSanitizer, which has its own allocator. */
#if defined(__SANITIZE_ADDRESS__)
#define SW_ASAN 1
#elif defined(__has_feature)
#define SW_ASAN __has_feature(address_sanitizer)
#else
#define SW_ASAN 0
#endif

/* Allocates `size` uninitialised bytes. Never returns NULL, even for size 0. */
void *sw_malloc(size_t size);
/* Allocates a zeroed array. Aborts if memory is exhausted or count * size overflows. */
void *sw_calloc(size_t count, size_t size);
/* Resizes an allocation like realloc(). Never returns NULL, even for size 0. */
void *sw_realloc(void *old, size_t size);
/* Returns a copy of `s`, which the caller must free. */
char *sw_strdup(const char *s);

/* Ensures that the array `p` can hold `need` elements of `size` bytes, and returns the array, which
 * may have moved. The capacity *cap starts at 8 and grows by 50% at a time. New elements are not
 * initialised. */
void *sw_grow(void *p, size_t *cap, size_t need, size_t size);

/* SW_ROWS(type) declares a growable array of `n` elements at `at`; release it with free(at).
 * SW_ADD(list) appends an uninitialised element and returns a pointer to it. */
#define SW_ROWS(type)                                                                              \
    struct {                                                                                       \
        type *at;                                                                                  \
        size_t cap;                                                                                \
        uint32_t n;                                                                                \
    }
#define SW_ADD(list)                                                                               \
    ((list).at = sw_grow((list).at, &(list).cap, (size_t)(list).n + 1, sizeof(*(list).at)),        \
     &(list).at[(list).n++])
/* Returns a pointer to element `i` of such a list, first extending the list with zeros if needed.
 */
#define SW_ELEMENT(list, i)                                                                        \
    ((list).at = sw_extend((list).at, &(list).cap, &(list).n, i, sizeof(*(list).at)), &(list).at[i])
/* Implements SW_ELEMENT(), and returns the array's new address. Use the macro instead. */
void *sw_extend(void *at, size_t *cap, uint32_t *n, uint32_t i, size_t size);

/* Searches an array sorted by `member` and returns the index of the first element with member >=
 * key, or `n` if there is none. The member must be a non-negative integer of 4 or 8 bytes. */
#define SW_FIRST(type, member, at, n, key)                                                         \
    sw_first(at, n, sizeof(type), offsetof(type, member), sizeof(((type *)0)->member), key)
/* Implements SW_FIRST() by binary search. Use the macro instead. */
size_t sw_first(const void *at, size_t n, size_t size, size_t offset, size_t width, uint64_t key);

/* Reports a failed assertion on stderr and calls abort(). SW_ASSERT() is active in every build. */
void sw_bug(const char *file, int line, const char *what) SW_NORETURN;
#define SW_ASSERT(cond) ((cond) ? (void)0 : sw_bug(__FILE__, __LINE__, #cond))

#endif
