/* arena.c - an arena allocator that hands out memory from a list of chunks.
 *
 * Chunks double in size from 4 KiB to 1 MiB, and a larger object gets a chunk of its own. Under
 * AddressSanitizer every object is a separate chunk. */
#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { ALIGN = 16, FIRST_CHUNK = 4096, LARGEST_CHUNK = 1 << 20 };

struct sw_chunk {
    struct sw_chunk *older;
    size_t size; /* size of `data` in bytes */
    alignas(ALIGN) char data[];
};

static struct sw_chunk *add_chunk(struct sw_arena *a, size_t size)
{
    struct sw_chunk *c = sw_malloc(sizeof(*c) + size);

    c->older = a->first;
    c->size = size;
    a->first = c;
    a->at = c->data;
    a->end = c->data + size;
    return c;
}

void *sw_arena_alloc(struct sw_arena *a, size_t size)
{
    size_t rounded = (size + ALIGN - 1) & ~(size_t)(ALIGN - 1);
    char *p;

    a->used += rounded;
    if (SW_ASAN) {
        p = add_chunk(a, size)->data;
        a->at = a->end;
        return p;
    }
    if ((size_t)(a->end - a->at) < rounded) {
        size_t next = a->first == NULL ? FIRST_CHUNK : a->first->size * 2;

        if (next > LARGEST_CHUNK)
            next = LARGEST_CHUNK;
        add_chunk(a, next < rounded ? rounded : next);
    }
    p = a->at;
    a->at += rounded;
    return p;
}

void *sw_arena_zalloc(struct sw_arena *a, size_t size)
{
    return memset(sw_arena_alloc(a, size), 0, size);
}

void *sw_arena_extend(struct sw_arena *arena, void *array, size_t n, size_t *cap, size_t size)
{
    void *larger;

    if (n < *cap)
        return array;
    *cap = *cap == 0 ? 4 : 2 * *cap;
    larger = sw_arena_zalloc(arena, *cap * size);
    if (n > 0)
        memcpy(larger, array, n * size);
    return larger;
}

struct sw_str sw_arena_str(struct sw_arena *a, struct sw_str s)
{
    char *p = sw_arena_alloc(a, s.n + 1);

    if (s.n > 0)
        memcpy(p, s.p, s.n);
    p[s.n] = '\0';
    return (struct sw_str){p, s.n};
}

struct sw_str sw_arena_printf(struct sw_arena *a, const char *fmt, ...)
{
    /* A first formatting pass writes into this buffer. A result that fits is copied into the arena,
     * and only a longer one is formatted again. */
    char small[256];
    va_list ap;
    int n;
    char *p;

    va_start(ap, fmt);
    n = vsnprintf(small, sizeof(small), fmt, ap);
    va_end(ap);
    SW_ASSERT(n >= 0);
    if ((size_t)n < sizeof(small))
        return sw_arena_str(a, (struct sw_str){small, (size_t)n});
    p = sw_arena_alloc(a, (size_t)n + 1);
    va_start(ap, fmt);
    vsnprintf(p, (size_t)n + 1, fmt, ap);
    va_end(ap);
    return (struct sw_str){p, (size_t)n};
}

void sw_arena_rewind(struct sw_arena *a, const struct sw_arena *was)
{
    while (a->first != was->first) {
        struct sw_chunk *newest = a->first;

        a->first = newest->older;
        free(newest);
    }
    *a = *was;
}

void sw_arena_reset(struct sw_arena *a)
{
    struct sw_chunk *keep = SW_ASAN ? NULL : a->first;

    for (struct sw_chunk *c = a->first; c != NULL;) {
        struct sw_chunk *older = c->older;

        if (c != keep)
            free(c);
        c = older;
    }
    *a = (struct sw_arena){.first = keep};
    if (keep != NULL) {
        keep->older = NULL;
        a->at = keep->data;
        a->end = keep->data + keep->size;
    }
}

void sw_arena_free(struct sw_arena *a)
{
    sw_arena_reset(a);
    free(a->first);
    *a = (struct sw_arena){0};
}
