/* scan.c - takes borrowed strings apart at words, separators and numbers. */
#include "base/text/scan.h"

size_t sw_str_find(struct sw_str s, struct sw_str part)
{
    const char *at = s.n == 0 || part.n == 0 ? NULL : memmem(s.p, s.n, part.p, part.n);

    return at == NULL ? s.n : (size_t)(at - s.p);
}

bool sw_str_cut(struct sw_str *rest, const char *mark, struct sw_str *before)
{
    const struct sw_str all = *rest;

    *before = sw_str_sub(all, 0, sw_str_find(all, sw_str(mark)));
    *rest = sw_str_sub(all, before->n + strlen(mark), all.n);
    return before->n < all.n;
}

bool sw_str_lists(struct sw_str list, char sep, struct sw_str item)
{
    struct sw_str one;

    while (list.n > 0 && sw_str_split(&list, sep, &one)) {
        if (sw_str_eq(one, item))
            return true;
    }
    return false;
}

bool sw_str_take_int(struct sw_str *rest, char sep, int64_t *out)
{
    struct sw_str digits;

    return sw_str_split(rest, sep, &digits) && sw_str_int(digits, out);
}

size_t sw_digits_at(struct sw_str s, size_t at)
{
    size_t n = 0;

    while (at + n < s.n && s.p[at + n] >= '0' && s.p[at + n] <= '9')
        n++;
    return n;
}
