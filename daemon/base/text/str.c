/* str.c - operations on borrowed strings (struct sw_str). */
#include "base/text/scan.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/str.h>
#include <stdckdint.h>

int sw_str_cmp(struct sw_str a, struct sw_str b)
{
    size_t n = a.n < b.n ? a.n : b.n;
    int order = n == 0 ? 0 : memcmp(a.p, b.p, n);

    if (order != 0)
        return order;
    return (a.n > b.n) - (a.n < b.n);
}

bool sw_str_ends(struct sw_str s, struct sw_str suffix)
{
    if (suffix.n == 0 || suffix.n > s.n)
        return suffix.n == 0;
    /* The last byte usually decides, which saves a call. */
    return s.p[s.n - 1] == suffix.p[suffix.n - 1] &&
           memcmp(s.p + s.n - suffix.n, suffix.p, suffix.n) == 0;
}

/* Sixteen bytes that the compiler compares in one instruction, on x86-64 as on ARM. */
typedef char block __attribute__((vector_size(16)));

/* Checks whether `text` might start at one of the sixteen bytes from `p` on, going by its first,
 * middle and last byte. */
static bool may_start_in_block(const char *p, struct sw_str text)
{
    block first, middle, last;
    uint64_t equal[2];

    memcpy(&first, p, sizeof(first));
    memcpy(&middle, p + text.n / 2, sizeof(middle));
    memcpy(&last, p + text.n - 1, sizeof(last));
    first = (block)((first == text.p[0]) & (middle == text.p[text.n / 2]) &
                    (last == text.p[text.n - 1]));
    memcpy(equal, &first, sizeof(equal));
    return (equal[0] | equal[1]) != 0;
}

/* Every event and cell is searched for several short words that it rarely has. Ruling them out
 * first is faster than memmem() alone, which builds a table for each call. */
const char *sw_text_find(struct sw_str text, struct sw_str part)
{
    const size_t reach = sizeof(block) + part.n - 1; /* the bytes that one block's test reads */
    size_t at = 0;

    if (part.n == 0 || part.n > text.n)
        return NULL;
    if (text.n >= reach) {
        while (at < text.n - reach && !may_start_in_block(text.p + at, part))
            at += sizeof(block);
        if (at >= text.n - reach && !may_start_in_block(text.p + text.n - reach, part))
            return NULL;
    } else if (memchr(text.p, part.p[part.n - 1], text.n) == NULL) {
        return NULL;
    }
    return memmem(text.p + at, text.n - at, part.p, part.n);
}

bool sw_text_has(struct sw_str text, struct sw_str part)
{
    return sw_text_find(text, part) != NULL;
}

bool sw_str_drop_front(struct sw_str *s, const char *prefix)
{
    bool is_there = sw_str_starts(*s, sw_str(prefix));

    if (is_there)
        *s = sw_str_sub(*s, strlen(prefix), s->n);
    return is_there;
}

bool sw_str_drop_end(struct sw_str *s, const char *suffix)
{
    bool is_there = sw_str_ends(*s, sw_str(suffix));

    if (is_there)
        s->n -= strlen(suffix);
    return is_there;
}

struct sw_str sw_str_sub(struct sw_str s, size_t from, size_t n)
{
    if (from > s.n)
        from = s.n;
    if (n > s.n - from)
        n = s.n - from;
    return (struct sw_str){n == 0 && s.p == NULL ? NULL : s.p + from, n};
}

static bool is_blank(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

struct sw_str sw_str_trim(struct sw_str s)
{
    while (s.n > 0 && is_blank(s.p[0])) {
        s.p++;
        s.n--;
    }
    while (s.n > 0 && is_blank(s.p[s.n - 1]))
        s.n--;
    return s;
}

bool sw_str_split(struct sw_str *rest, char sep, struct sw_str *part)
{
    const char *cut = rest->n == 0 ? NULL : memchr(rest->p, sep, rest->n);

    if (cut == NULL) {
        *part = *rest;
        *rest = (struct sw_str){NULL, 0};
        return part->p != NULL;
    }
    *part = (struct sw_str){rest->p, (size_t)(cut - rest->p)};
    rest->n -= part->n + 1;
    rest->p = cut + 1;
    return true;
}

bool sw_str_int(struct sw_str s, int64_t *out)
{
    bool negative = s.n > 0 && s.p[0] == '-';
    int64_t value = 0;

    if (s.n == (size_t)negative)
        return false;
    for (size_t i = negative; i < s.n; i++) {
        int digit = s.p[i] - '0';

        if (digit < 0 || digit > 9)
            return false;
        /* Accumulate a negative value, because INT64_MIN has no positive counterpart. */
        if (ckd_mul(&value, value, 10) || ckd_sub(&value, value, digit))
            return false;
    }
    if (!negative && value == INT64_MIN)
        return false;
    *out = negative ? value : -value;
    return true;
}

char *sw_str_dup(struct sw_str s)
{
    char *copy = sw_malloc(s.n + 1);

    if (s.n > 0)
        memcpy(copy, s.p, s.n);
    copy[s.n] = '\0';
    return copy;
}

/* Returns the bytewise edit distance of two strings, counting a swap of adjacent bytes as one edit.
 * Returns limit + 1 at once if the lengths differ by more than `limit` or exceed 64. */
static size_t edit_distance(struct sw_str a, struct sw_str b, size_t limit)
{
    size_t row[3][65]; /* the current row of the distance matrix and the two before it */

    if (a.n > 64 || b.n > 64 || (a.n > b.n ? a.n - b.n : b.n - a.n) > limit)
        return limit + 1;
    for (size_t j = 0; j <= b.n; j++)
        row[0][j] = j;
    for (size_t i = 1; i <= a.n; i++) {
        size_t *now = row[i % 3];
        const size_t *up = row[(i - 1) % 3];

        now[0] = i;
        for (size_t j = 1; j <= b.n; j++) {
            size_t best = up[j - 1] + (a.p[i - 1] != b.p[j - 1]);

            if (up[j] + 1 < best)
                best = up[j] + 1;
            if (now[j - 1] + 1 < best)
                best = now[j - 1] + 1;
            if (i > 1 && j > 1 && a.p[i - 1] == b.p[j - 2] && a.p[i - 2] == b.p[j - 1] &&
                row[(i - 2) % 3][j - 2] + 1 < best)
                best = row[(i - 2) % 3][j - 2] + 1;
            now[j] = best;
        }
    }
    return row[a.n % 3][b.n];
}

struct sw_str sw_str_nearest(struct sw_str s, const struct sw_str *names, size_t n)
{
    size_t limit = s.n / 3 > 2 ? s.n / 3 : 2;
    size_t best = limit + 1;
    struct sw_str found = {NULL, 0};

    for (size_t i = 0; i < n; i++) {
        size_t d = edit_distance(s, names[i], limit);

        if (d < best && d < s.n) {
            best = d;
            found = names[i];
        }
    }
    return found;
}
