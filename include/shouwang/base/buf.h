/* buf.h - a byte buffer that grows as needed.
 * Layer: base. A zeroed struct is a valid empty buffer. The code that declares a buffer owns it and
 * must call sw_buf_free(). Appending cannot fail (see mem.h). */
#ifndef SHOUWANG_BASE_BUF_H
#define SHOUWANG_BASE_BUF_H

#include <shouwang/base/str.h>
#include <stdarg.h>

struct sw_buf {
    char *p; /* NULL until the first append; every append writes a NUL at p[n] */
    size_t n;
    size_t cap;
};

/* Frees the buffer's memory. The buffer is left empty and can be used again. */
void sw_buf_free(struct sw_buf *b);
/* Ensures capacity for `more` additional bytes and a terminating NUL. May move b->p. */
void sw_buf_reserve(struct sw_buf *b, size_t more);
/* Appends `n` bytes. */
void sw_buf_put(struct sw_buf *b, const void *bytes, size_t n);
/* Appends a string. */
void sw_buf_str(struct sw_buf *b, struct sw_str s);
/* Appends a NUL-terminated string. */
void sw_buf_cstr(struct sw_buf *b, const char *s);
/* Appends one byte. */
void sw_buf_char(struct sw_buf *b, char c);
/* Appends a decimal number, several times as fast as printf(). */
void sw_buf_int(struct sw_buf *b, int64_t i);
/* Appends text formatted as by printf(). */
void sw_buf_printf(struct sw_buf *b, const char *fmt, ...) SW_PRINTF(2, 3);
/* Appends text formatted as by vprintf(). */
void sw_buf_vprintf(struct sw_buf *b, const char *fmt, va_list ap) SW_PRINTF(2, 0);

struct sw_arena;
/* Copies the contents into the arena `to`, frees the buffer and returns the copy. */
struct sw_str sw_buf_move(struct sw_buf *b, struct sw_arena *to);

/* Sets the length to 0 and retains the memory for reuse. Does not write a NUL. */
static inline void sw_buf_clear(struct sw_buf *b)
{
    b->n = 0;
}

/* Returns the contents as a borrowed string, valid until the buffer is next modified. */
static inline struct sw_str sw_buf_view(const struct sw_buf *b)
{
    return (struct sw_str){b->p, b->n};
}

#endif
