/* mem.c - memory allocation that aborts the process on failure, and small array helpers. */
#include "base/os/log.h"
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

[[noreturn]] static void out_of_memory(size_t size)
{
    fprintf(stderr, "%sfatal: out of memory asking for %zu bytes\n", sw_log_priority(SW_LOG_ERROR),
            size);
    abort();
}

void sw_bug(const char *file, int line, const char *what)
{
    fprintf(stderr, "%sfatal: %s:%d: this must hold: %s\n", sw_log_priority(SW_LOG_ERROR), file,
            line, what);
    abort();
}

void *sw_malloc(size_t size)
{
    void *p = malloc(size == 0 ? 1 : size);

    if (p == NULL)
        out_of_memory(size);
    return p;
}

void *sw_calloc(size_t count, size_t size)
{
    void *p = calloc(count == 0 ? 1 : count, size == 0 ? 1 : size);

    if (p == NULL)
        out_of_memory(size);
    return p;
}

void *sw_realloc(void *old, size_t size)
{
    void *p = realloc(old, size == 0 ? 1 : size);

    if (p == NULL)
        out_of_memory(size);
    return p;
}

char *sw_strdup(const char *s)
{
    size_t size = strlen(s) + 1;

    return memcpy(sw_malloc(size), s, size);
}

void *sw_grow(void *p, size_t *cap, size_t need, size_t size)
{
    size_t more = *cap;

    if (need <= *cap)
        return p;
    if (more < 8)
        more = 8;
    while (more < need)
        more += more / 2;
    if (more > SIZE_MAX / size)
        out_of_memory(SIZE_MAX);
    *cap = more;
    return sw_realloc(p, more * size);
}

void *sw_extend(void *at, size_t *cap, uint32_t *n, uint32_t i, size_t size)
{
    if (i < *n)
        return at;
    at = sw_grow(at, cap, (size_t)i + 1, size);
    memset((char *)at + *n * size, 0, (i + 1 - *n) * size);
    *n = i + 1;
    return at;
}

static uint64_t number_at(const void *p, size_t width)
{
    return width == sizeof(uint32_t) ? *(const uint32_t *)p : *(const uint64_t *)p;
}

size_t sw_first(const void *at, size_t n, size_t size, size_t offset, size_t width, uint64_t key)
{
    size_t from = 0;

    while (from < n) {
        size_t middle = from + (n - from) / 2;

        if (number_at((const char *)at + middle * size + offset, width) < key)
            from = middle + 1;
        else
            n = middle;
    }
    return from;
}
