/* utf8.c - UTF-8 validation, decoding, truncation and display width. It uses only macros of ICU, so
 * a program that evaluates rules need not link that library. */
#include "base/text/utf8.h"
#include <unicode/utf8.h>

/* Decodes the character at offset `at` into *cp. Returns its length, or 0 if it is invalid. */
static size_t decode(struct sw_str s, size_t at, UChar32 *cp)
{
    const uint8_t *bytes = (const uint8_t *)s.p + at;
    size_t n = 0;

    U8_NEXT(bytes, n, s.n - at, *cp);
    return *cp < 0 ? 0 : n;
}

size_t sw_utf8_check(struct sw_str s)
{
    size_t at = 0;
    UChar32 cp;

    while (at < s.n) {
        uint64_t eight;
        size_t n;

        if (s.n - at >= 8) {
            memcpy(&eight, s.p + at, 8);
            if ((eight & UINT64_C(0x8080808080808080)) == 0) {
                at += 8;
                continue;
            }
        }
        if ((s.p[at] & 0x80) == 0) {
            at++;
            continue;
        }
        n = decode(s, at, &cp);
        if (n == 0)
            return at;
        at += n;
    }
    return s.n;
}

int32_t sw_utf8_next(struct sw_str s, size_t *at)
{
    UChar32 cp;
    size_t n;

    if (*at >= s.n)
        return -1;
    if ((s.p[*at] & 0x80) == 0)
        return s.p[(*at)++];
    n = decode(s, *at, &cp);
    if (n == 0) {
        (*at)++;
        return -1;
    }
    *at += n;
    return cp;
}

bool sw_utf8_is_blank(int32_t c)
{
    return (c >= 0 && c <= ' ') || c == 0x7f || c == 0xa0 || c == 0xad || c == 0x1680 ||
           c == 0x180e || (c >= 0x2000 && c <= 0x200b) || (c >= 0x200e && c <= 0x200f) ||
           (c >= 0x2028 && c <= 0x202f) || (c >= 0x205f && c <= 0x2064) || c == 0x3000 ||
           c == 0x3164 || c == 0xfeff;
}

size_t sw_utf8_put(char *out, uint32_t cp)
{
    uint8_t *bytes = (uint8_t *)out;
    size_t n = 0;

    if (cp > 0x10ffff || U_IS_SURROGATE(cp))
        return 0;
    U8_APPEND_UNSAFE(bytes, n, cp);
    return n;
}

static bool is_lead(char c)
{
    return (c & 0xc0) != 0x80;
}

size_t sw_utf8_length(struct sw_str s)
{
    size_t n = 0;

    for (size_t i = 0; i < s.n; i++)
        n += is_lead(s.p[i]);
    return n;
}

struct sw_str sw_utf8_prefix(struct sw_str s, size_t n)
{
    size_t at = 0;

    for (; at < s.n; at++) {
        if (is_lead(s.p[at]) && n-- == 0)
            break;
    }
    return sw_str_sub(s, 0, at);
}

struct sw_str sw_utf8_suffix(struct sw_str s, size_t n)
{
    size_t at = s.n;

    while (at > 0 && n > 0)
        n -= is_lead(s.p[--at]);
    return sw_str_sub(s, at, s.n);
}

struct sw_str sw_utf8_cut(struct sw_str s, size_t bytes)
{
    for (int back = 0; back < 3 && bytes > 0 && bytes < s.n && !is_lead(s.p[bytes]); back++)
        bytes--;
    return sw_str_sub(s, 0, bytes);
}

void sw_utf8_copy(char *out, size_t size, struct sw_str s)
{
    s = sw_utf8_cut(s, size - 1);
    memset(out, 0, size);
    if (s.n > 0)
        memcpy(out, s.p, s.n);
}

void sw_utf8_repair(char *text, size_t n)
{
    for (size_t at = 0; at < n;) {
        if (sw_utf8_next((struct sw_str){text, n}, &at) <= 0)
            text[at - 1] = '?';
    }
}

/* Ranges of wide (2 columns) and zero-width characters. The wide ranges follow EastAsianWidth W and
 * F of Unicode 15, merged where only unassigned code points lie between them. */
static const struct {
    uint32_t first, last;
    uint8_t width;
} blocks[] = {
    {0x0300, 0x036f, 0},   {0x1100, 0x115f, 2},   {0x200b, 0x200f, 0},   {0x20d0, 0x20ff, 0},
    {0x2e80, 0x303e, 2},   {0x3041, 0x33ff, 2},   {0x3400, 0x4dbf, 2},   {0x4e00, 0x9fff, 2},
    {0xa000, 0xa4cf, 2},   {0xa960, 0xa97f, 2},   {0xac00, 0xd7a3, 2},   {0xf900, 0xfaff, 2},
    {0xfe00, 0xfe0f, 0},   {0xfe30, 0xfe6f, 2},   {0xff00, 0xff60, 2},   {0xffe0, 0xffe6, 2},
    {0x1f300, 0x1f64f, 2}, {0x1f900, 0x1f9ff, 2}, {0x20000, 0x3fffd, 2},
};

static size_t width_of(uint32_t cp)
{
    if (cp < 0x20 || cp == 0x7f)
        return 0;
    for (size_t i = 0; cp >= blocks[0].first && i < SW_COUNTOF(blocks); i++) {
        if (cp >= blocks[i].first && cp <= blocks[i].last)
            return blocks[i].width;
    }
    return 1;
}

size_t sw_utf8_width(struct sw_str s)
{
    size_t width = 0;

    for (size_t at = 0; at < s.n;) {
        int32_t cp = sw_utf8_next(s, &at);

        width += cp < 0 ? 1 : width_of((uint32_t)cp);
    }
    return width;
}
