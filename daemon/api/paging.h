/* paging.h - selects one page of a list by the keys of its rows.
 *
 * A cursor is the key of a page's last row, and the next page begins after it. Rows that are added
 * or removed in between therefore shift no other row. */
#ifndef API_PAGING_H
#define API_PAGING_H

#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>

/* A row's position in a list. Keys ascend, compared member by member, so negate a number to get the
 * newest row first. A key is unique in its list, and must not contain personal data in clear. */
struct sw_sort_key {
    int64_t first, second;
    struct sw_str text;
};
/* Makes a key from its first one, two or three members. */
#define SW_SORT_KEY(...) ((struct sw_sort_key){.first = __VA_ARGS__})

struct sw_paging {
    uint32_t limit; /* the most rows of the page */
    bool has_cursor;
    struct sw_sort_key after; /* the cursor's key */
    /* If set, this is called before each row is written, so that a long list can be moved away. */
    void (*before_row)(void *ctx);
    void *ctx;

    uint32_t taken;  /* the rows on the page so far */
    bool is_expired; /* the cursor's place in the list is no longer known, so the page is void */
    bool has_more;   /* a row follows the page */
    struct sw_buf cursor; /* the next cursor, once the page is full; the owner frees it */
};

/* Compares two keys like strcmp(). */
int sw_sort_key_compare(struct sw_sort_key a, struct sw_sort_key b);
/* Makes the page begin after a cursor, whose text is decoded into `arena`. Returns false if the
 * cursor is malformed. */
bool sw_paging_resume(struct sw_paging *p, struct sw_str cursor, struct sw_arena *arena);
/* Checks whether a row with this key was on an earlier page. */
bool sw_paging_has_passed(const struct sw_paging *p, struct sw_sort_key key);
/* Returns whether the next row belongs on the page, in which case the caller writes it. Rows must
 * be offered in the order of their keys. */
bool sw_paging_takes(struct sw_paging *p, struct sw_sort_key key);

#endif
