/* Pages through a resource whose items come and go between the requests. Every item that stays must
 * be listed exactly once and in order, however the listing selects its page. */
#include "../lib/tap.h"
#include "api/resource.h"
#include <shouwang/base/mem.h>

enum { ITEMS = 3000, RANKS = 7 };

static bool exists[ITEMS], has_changed[ITEMS];
static unsigned int times_listed[ITEMS];
static struct sw_sort_key last;
static bool is_ordered;

static void each(struct sw_listing *l)
{
    for (uint32_t i = 0; i < ITEMS; i++) {
        if (exists[i])
            sw_listing_offer(l, &i);
    }
}

static void put(struct sw_listing *l, const void *item)
{
    is_ordered &= sw_sort_key_compare(last, l->order->key(l, item)) < 0;
    last = l->order->key(l, item);
    times_listed[sw_item_index(item)]++;
}

/* Returns a key in which each of the three members decides for some pairs. */
static struct sw_sort_key mixed_key(const struct sw_listing *l, const void *item)
{
    uint32_t i = sw_item_index(item);

    (void)l;
    return SW_SORT_KEY(i / 2 % RANKS, -(int64_t)(i / 2), sw_str(i % 2 == 0 ? "乙.b" : ""));
}

static const struct sw_resource numbers = {
    .put = put,
    .each = each,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"old", sw_lowest_index_first, true}, {"new", sw_highest_index_first, false},
              {"mixed", mixed_key, false}),
};

/* Lists the page after `cursor`, and returns the next cursor or an empty string. */
static struct sw_str list_page(const char *order, uint32_t limit, struct sw_str cursor,
                               struct sw_arena *arena)
{
    struct sw_json sort = {.kind = SW_JSTRING, .key = SW_STR("sort"), .text = sw_str(order)};
    struct sw_paging paging = {.limit = limit};
    struct sw_buf text = {0};
    struct sw_listing l = {.resource = &numbers,
                           .out = {.w = &(struct sw_jw){.out = &text}},
                           .args = &(struct sw_json){.kind = SW_JOBJECT, .first = &sort},
                           .paging = &paging};

    sw_jw_array(l.out.w);
    SW_ASSERT(cursor.n == 0 || sw_paging_resume(&paging, cursor, arena));
    SW_ASSERT(sw_listing_run(&l) == SW_OK && paging.taken <= limit);
    sw_buf_free(&text);
    cursor = sw_buf_move(&paging.cursor, arena);
    return paging.has_more ? cursor : SW_STR("");
}

static bool lists_each_once(const char *order, uint32_t limit, struct sw_arena *arena)
{
    struct sw_str cursor = SW_STR("");
    bool good = true;
    size_t next = 0;

    for (size_t i = 0; i < ITEMS; i++) {
        exists[i] = i % 5 != 0;
        has_changed[i] = false;
        times_listed[i] = 0;
    }
    last = SW_SORT_KEY(INT64_MIN);
    is_ordered = true;
    while ((cursor = list_page(order, limit, cursor, arena)).n > 0) {
        next = (next + 1237) % ITEMS;
        exists[next] = !exists[next];
        has_changed[next] = true;
    }
    for (size_t i = 0; i < ITEMS; i++)
        good &= has_changed[i] ? times_listed[i] <= 1 : times_listed[i] == exists[i];
    return good && is_ordered;
}

int main(void)
{
    static const char *const malformed[] = {
        "50", "k", "k1", "k1.x", "k1.2.f", "k1.2.zz", "k-9223372036854775808.0"};
    static const uint32_t limits[] = {7, 100, 2399, 2400, UINT32_MAX};
    struct sw_arena arena = {0};

    for (const struct sw_order *order = numbers.orders; order->name != NULL; order++) {
        for (size_t i = 0; i < SW_COUNTOF(limits); i++)
            ok_named(lists_each_once(order->name, limits[i], &arena),
                     sw_arena_printf(&arena, "order %s, pages of %u", order->name, limits[i]).p);
    }
    for (size_t i = 0; i < SW_COUNTOF(malformed); i++)
        ok_named(!sw_paging_resume(&(struct sw_paging){0}, sw_str(malformed[i]), &arena),
                 malformed[i]);
    sw_arena_free(&arena);
    return done_testing();
}
