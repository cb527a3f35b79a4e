/* str.h - borrowed strings. A struct sw_str is a pointer and a length; it does not own its bytes
 * and need not be NUL-terminated.
 * Layer: base. */
#ifndef SHOUWANG_BASE_STR_H
#define SHOUWANG_BASE_STR_H

#include <shouwang/base/def.h>
#include <string.h>

struct sw_str {
    const char *p; /* the string's first byte; may be NULL when n == 0 */
    size_t n;      /* length in bytes */
};

#define SW_STR(literal) ((struct sw_str){"" literal, sizeof(literal) - 1})
#define SW_STR_ARG(s)   (int)(s).n, (s).p /* expands to the printf arguments for "%.*s" */

/* Returns a view of a NUL-terminated string. NULL gives an empty string. */
static inline struct sw_str sw_str(const char *cstr)
{
    return (struct sw_str){cstr, cstr == NULL ? 0 : strlen(cstr)};
}

/* Checks whether two strings have the same bytes. */
static inline bool sw_str_eq(struct sw_str a, struct sw_str b)
{
    return a.n == b.n && (a.n == 0 || memcmp(a.p, b.p, a.n) == 0);
}

/* Checks whether `a` equals the NUL-terminated string `cstr`. */
static inline bool sw_str_is(struct sw_str a, const char *cstr)
{
    return sw_str_eq(a, sw_str(cstr));
}

/* Checks whether `s` starts with `prefix`. */
static inline bool sw_str_starts(struct sw_str s, struct sw_str prefix)
{
    return s.n >= prefix.n && (prefix.n == 0 || memcmp(s.p, prefix.p, prefix.n) == 0);
}

/* Compares bytewise like strcmp() and returns <0, 0 or >0. A prefix sorts before a longer
 * string. */
int sw_str_cmp(struct sw_str a, struct sw_str b);
/* Checks whether `s` ends with `suffix`. */
bool sw_str_ends(struct sw_str s, struct sw_str suffix);
/* Checks whether `text` contains `part`, unless that is empty. */
bool sw_text_has(struct sw_str text, struct sw_str part);

/* Checks whether `s` contains the NUL-terminated `text`. Every string contains an empty text. */
static inline bool sw_str_has(struct sw_str s, const char *text)
{
    return sw_str(text).n == 0 || sw_text_has(s, sw_str(text));
}

/* Removes `prefix` from the start of *s. Returns false, changing nothing, if it is not there. */
bool sw_str_drop_front(struct sw_str *s, const char *prefix);
/* Removes `suffix` from the end of *s. Returns false, changing nothing, if it is not there. */
bool sw_str_drop_end(struct sw_str *s, const char *suffix);
/* Returns the `n` bytes of `s` that start at offset `from`, clamped to the end of `s`. */
struct sw_str sw_str_sub(struct sw_str s, size_t from, size_t n);
/* Returns `s` without leading and trailing ASCII white space. */
struct sw_str sw_str_trim(struct sw_str s);
/* Takes the next `sep`-separated item from *rest, stores it in *part and advances *rest. Returns
 * false when no item is left, which is marked by rest->p == NULL. "a,,b" has three items and "" has
 * one. */
bool sw_str_split(struct sw_str *rest, char sep, struct sw_str *part);
/* Parses all of `s` as a decimal integer with an optional minus sign. Returns false and leaves *out
 * unchanged if the text is malformed or does not fit into int64_t. */
bool sw_str_int(struct sw_str s, int64_t *out);
/* Returns a NUL-terminated copy of `s`, which the caller must free. */
char *sw_str_dup(struct sw_str s);
/* Returns the one of the `n` names that is most similar to `s`, for "did you mean" hints. Returns
 * an empty string unless the edit distance is at most max(2, s.n / 3) and less than s.n. */
struct sw_str sw_str_nearest(struct sw_str s, const struct sw_str *names, size_t n);

#endif
