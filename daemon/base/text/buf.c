/* buf.c - a byte buffer that grows as needed. */
#include "base/text/number.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <stdlib.h>

void sw_buf_free(struct sw_buf *b)
{
    free(b->p);
    *b = (struct sw_buf){0};
}

void sw_buf_reserve(struct sw_buf *b, size_t more)
{
    /* minimum capacity; most buffers hold one line, built in small appends */
    enum { LEAST = 120 };

    if (b->cap - b->n <= more)
        b->p = sw_grow(b->p, &b->cap, b->n + more < LEAST ? LEAST : b->n + more + 1, 1);
}

void sw_buf_put(struct sw_buf *b, const void *bytes, size_t n)
{
    sw_buf_reserve(b, n);
    if (n > 0)
        memcpy(b->p + b->n, bytes, n);
    b->n += n;
    b->p[b->n] = '\0';
}

void sw_buf_str(struct sw_buf *b, struct sw_str s)
{
    sw_buf_put(b, s.p, s.n);
}

void sw_buf_cstr(struct sw_buf *b, const char *s)
{
    sw_buf_put(b, s, strlen(s));
}

void sw_buf_char(struct sw_buf *b, char c)
{
    sw_buf_reserve(b, 1);
    b->p[b->n++] = c;
    b->p[b->n] = '\0';
}

void sw_buf_int(struct sw_buf *b, int64_t i)
{
    sw_buf_reserve(b, SW_INT_SIZE);
    b->n += sw_int_format(i, b->p + b->n);
}

void sw_buf_vprintf(struct sw_buf *b, const char *fmt, va_list ap)
{
    char small[256]; /* only a longer result is formatted a second time */
    va_list again;
    int n;

    va_copy(again, ap);
    n = vsnprintf(small, sizeof(small), fmt, again);
    va_end(again);
    SW_ASSERT(n >= 0);
    if ((size_t)n < sizeof(small)) {
        sw_buf_put(b, small, (size_t)n);
        return;
    }
    sw_buf_reserve(b, (size_t)n);
    vsnprintf(b->p + b->n, (size_t)n + 1, fmt, ap);
    b->n += (size_t)n;
}

void sw_buf_printf(struct sw_buf *b, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(b, fmt, ap);
    va_end(ap);
}

struct sw_str sw_buf_move(struct sw_buf *b, struct sw_arena *to)
{
    struct sw_str text = sw_arena_str(to, sw_buf_view(b));

    sw_buf_free(b);
    return text;
}
