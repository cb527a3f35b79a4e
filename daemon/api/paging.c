/* paging.c - keys and cursors. A cursor is "k", two numbers and a text in hex, joined by dots. */
#include "api/paging.h"
#include "base/crypto/crypt.h"
#include "base/text/scan.h"

int sw_sort_key_compare(struct sw_sort_key a, struct sw_sort_key b)
{
    if (a.first != b.first)
        return a.first < b.first ? -1 : 1;
    if (a.second != b.second)
        return a.second < b.second ? -1 : 1;
    return sw_str_cmp(a.text, b.text);
}

/* Reads the next number of a cursor. INT64_MIN is refused, because a query may negate the key. */
static bool read_number(struct sw_str *rest, int64_t *n)
{
    return sw_str_take_int(rest, '.', n) && *n != INT64_MIN;
}

bool sw_paging_resume(struct sw_paging *p, struct sw_str cursor, struct sw_arena *arena)
{
    unsigned char *text = sw_arena_zalloc(arena, cursor.n / 2 + 1);

    p->has_cursor = sw_str_drop_front(&cursor, "k") && read_number(&cursor, &p->after.first) &&
                    read_number(&cursor, &p->after.second) &&
                    sw_hex_read(cursor, text, cursor.n / 2);
    p->after.text = (struct sw_str){(const char *)text, cursor.n / 2};
    return p->has_cursor;
}

bool sw_paging_has_passed(const struct sw_paging *p, struct sw_sort_key key)
{
    return p->has_cursor && sw_sort_key_compare(key, p->after) <= 0;
}

bool sw_paging_takes(struct sw_paging *p, struct sw_sort_key key)
{
    if (sw_paging_has_passed(p, key))
        return false;
    if (p->taken == p->limit) {
        p->has_more = true;
        return false;
    }
    if (++p->taken == p->limit) {
        sw_buf_printf(&p->cursor, "k%lld.%lld%s", (long long)key.first, (long long)key.second,
                      key.text.n > 0 ? "." : "");
        sw_hex_put(&p->cursor, key.text);
    }
    if (p->before_row != NULL)
        p->before_row(p->ctx);
    return true;
}
