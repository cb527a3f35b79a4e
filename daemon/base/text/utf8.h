/* utf8.h - UTF-8 validation, decoding, truncation and display width.
 * Layer: base. Follows RFC 3629: overlong forms, surrogates and values above U+10FFFF are
 * invalid. */
#ifndef BASE_UTF8_H
#define BASE_UTF8_H

#include <shouwang/base/str.h>

/* Returns the offset of the first invalid byte, or s.n if the whole string is valid UTF-8. Takes
 * about 0.1 ns per ASCII byte. */
size_t sw_utf8_check(struct sw_str s);
/* Returns the code point at offset *at and advances *at past it. Returns -1 at the end of the
 * string. Also returns -1 for an invalid byte, and then advances *at by one. */
int32_t sw_utf8_next(struct sw_str s, size_t *at);
/* Checks whether a code point is white space, an ASCII control character or an invisible character
 * (U+00A0, U+200B, U+3000 and others). The joiners U+200C and U+200D do not count. */
bool sw_utf8_is_blank(int32_t c);
/* Encodes `cp` into `out`, which must hold 4 bytes. Returns the number of bytes written, or 0 if
 * `cp` is not a Unicode scalar value. */
size_t sw_utf8_put(char *out, uint32_t cp);
/* Returns the number of code points in a valid string. */
size_t sw_utf8_length(struct sw_str s);
/* Returns the first `n` code points of a valid string (all of it if shorter). */
struct sw_str sw_utf8_prefix(struct sw_str s, size_t n);
/* Returns the last `n` code points of a valid string (all of it if shorter). */
struct sw_str sw_utf8_suffix(struct sw_str s, size_t n);
/* Returns the longest prefix of at most `bytes` bytes that does not end inside a character. */
struct sw_str sw_utf8_cut(struct sw_str s, size_t bytes);
/* Copies as many whole characters as fit into size - 1 bytes, and fills the rest of `out` with
 * NUL. */
void sw_utf8_copy(char *out, size_t size, struct sw_str s);
/* Replaces NUL and every byte that is not part of a valid character by '?', in place. */
void sw_utf8_repair(char *text, size_t n);
/* Returns the width of `s` in terminal columns. East Asian wide and full-width characters take two
 * columns; combining marks and control characters take none. */
size_t sw_utf8_width(struct sw_str s);

#endif
