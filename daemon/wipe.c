/* wipe.c - free() and realloc() that erase the memory they release, so that no identity number or
 * phone number stays in the heap.
 *
 * They replace the C library's functions in the whole process, because libraries copy incoming data
 * too. That is a decision for a program, so only shouwangd and shouwang link this file; it is not
 * part of libshouwang.a. M_PERTURB is not enough: glibc keeps small blocks for reuse as they are.
 * The cost is one memset() per block, and a small block that outgrows its size is always copied.
 * AddressSanitizer brings its own allocator, so nothing is replaced there. */
#include <dlfcn.h>
#include <malloc.h>
#include <shouwang/base/mem.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

/* Turns core dumps off, because memory that is in use holds the keys and every name. To debug a
 * crash, root can turn them on again with `prlimit --core=unlimited: --pid PID`. */
__attribute__((constructor)) static void forbid_core_dumps(void)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_CORE, &limit) == 0)
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, limit.rlim_max});
}

#if !SW_ASAN
static void (*next_free)(void *); /* the free() of glibc or of a preloaded allocator */
static void *(*next_realloc)(void *, size_t);

__attribute__((constructor)) static void find_next_free(void)
{
    *(void **)&next_free = dlsym(RTLD_NEXT, "free");
    *(void **)&next_realloc = dlsym(RTLD_NEXT, "realloc");
}

/* Zeroes the block `p` and passes it to the real free(). It is not inlined, because a compiler that
 * knows the requested size would report zeroing the larger usable size as an overflow. */
__attribute__((noinline)) void free(void *p)
{
    /* Until find_next_free() has run, the real free() is unknown and the block is leaked. */
    if (p == NULL || next_free == NULL)
        return;
    explicit_bzero(p, malloc_usable_size(p));
    next_free(p);
}

/* Checks whether glibc has given a block pages of its own, which begin with a header of 16 bytes.
 * The usable size of a block in its heap is never a multiple of 16. */
static bool has_own_pages(const void *p, size_t usable)
{
    return sizeof(size_t) == 8 && (uintptr_t)p % 4096 == 16 && (usable + 16) % 4096 == 0;
}

__attribute__((noinline)) void *realloc(void *old, size_t size)
{
    size_t had = malloc_usable_size(old);
    void *p = NULL;

    if (old == NULL)
        return malloc(size);
    if (size <= had && size > had / 2)
        return old;
    /* The kernel moves such pages without a copy, so nothing is left to erase. Copying a county's
     * largest arrays would hold the event loop for tens of milliseconds. */
    if (size > had && next_realloc != NULL && has_own_pages(old, had))
        return next_realloc(old, size);
    if (size > 0) { /* with size 0, realloc() only frees the block, as in glibc */
        p = malloc(size);
        if (p == NULL)
            return NULL;
        memcpy(p, old, size < had ? size : had);
    }
    free(old);
    return p;
}
#endif
