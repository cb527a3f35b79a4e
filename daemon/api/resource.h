/* resource.h - a resource is a kind of thing that can be listed, such as cases or storms.
 *
 * Its file in daemon/office/ declares its fields, filters, orders and visibility once. From
 * that, sw_listing_run() produces every page and export. An item is whatever the resource uses to
 * refer to one thing, such as an index or a stored row; it is always passed by pointer. Arrays of
 * filters and orders end with an entry whose name is NULL. */
#ifndef API_RESOURCE_H
#define API_RESOURCE_H

#include "api/argument.h"
#include "api/paging.h"
#include "base/text/i18n.h"
#include "core/result/result.h"

struct sw_listing;
struct sw_query;

/* The value that the caller gave for a filter. */
struct sw_filter_value {
    struct sw_str text; /* for an enumeration, the name */
    /* a number, the day of a date, the first day of a month, or the index in an enumeration */
    int64_t number;
};

struct sw_filter {
    struct sw_arg arg; /* becomes an argument of the list's operation */
    /* Checks an item. It is called only if the argument is given, and a flag is true. It is NULL if
     * the resource's `each` applies the filter itself, as in SQL. */
    bool (*matches)(const struct sw_listing *l, const void *item, struct sw_filter_value wanted);
    /* If set, the value must be a name or label of this enumeration. Any other is an error, because
     * an empty list would be believed. */
    const struct sw_result_type *values;
};

struct sw_order {
    const char *name; /* the value of the argument "sort" */
    /* Returns the item's key, whose text must last as long as the listing. */
    struct sw_sort_key (*key)(const struct sw_listing *l, const void *item);
    /* `each` offers the items in this order, so they are written at once and never copied. */
    bool is_natural;
};

struct sw_resource {
    const struct sw_result_type *type;
    /* Writes an item's fields. What it allocates in the engine's arena is released afterwards. */
    void (*put)(struct sw_listing *l, const void *item);
    /* Passes every item to sw_listing_offer(). It reports a failure in l->err. */
    void (*each)(struct sw_listing *l);
    size_t item_size; /* the bytes to copy of an item, if an order is not natural */

    /* Returns the index of an item's area, or SW_NONE for the whole county. If set, the list has
     * the filter "area", and only items in areas where the viewer has the listing's permission. */
    uint32_t (*area_of)(const struct sw_listing *l, const void *item);
    /* If set, checks whether the viewer may see an item although it is outside those areas. */
    bool (*is_also_visible)(const struct sw_listing *l, const void *item);
    /* If set, the list leaves out the items for which this is true, unless it gets the flag "all".
     */
    bool (*is_finished)(const struct sw_listing *l, const void *item);

    const struct sw_filter *filters; /* may be NULL */
    /* The first order is the default, and its key must never change during an item's life. If there
     * are several, the list has the argument "sort". */
    const struct sw_order *orders;
    /* `each` begins at the cursor and stops after the page, so the list has no "total". */
    bool is_uncounted;
};
#define SW_FILTERS(...) .filters = ((const struct sw_filter[]){__VA_ARGS__, {.matches = NULL}})
#define SW_ORDERS(...)  .orders = ((const struct sw_order[]){__VA_ARGS__, {0}})

/* One request for a list. The caller sets the members down to `progress_ctx`, and zeroes the
 * others. */
struct sw_listing {
    const struct sw_resource *resource;
    /* Receives the items, in the open array. Without a viewer, every area is visible. */
    struct sw_result out;
    /* An object of checked arguments with string values, or NULL. */
    const struct sw_json *args;
    unsigned int permission;  /* the bits of enum sw_permission of which the viewer needs one */
    struct sw_paging *paging; /* NULL only counts the items */
    struct sw_query *query;   /* the database, for a resource of history */
    void *context;            /* anything else that the resource's header asks for */
    /* Receives the progress of a long list, with `progress_ctx`. May be NULL. */
    void (*progress)(void *ctx, uint64_t done, uint64_t total);
    void *progress_ctx;

    /* How many items `each` will offer, if it knows and sets this, and how many it has offered. */
    uint32_t expected, offered;
    void *shared;  /* free for `each` to pass data to the resource's other functions */
    uint32_t area; /* the index of the area that the filter "area" names, or SW_NONE */
    const struct sw_order *order;
    uint32_t total; /* the items that match, on all pages */
    struct sw_err err;
    struct sw_selection *selection; /* private to listing.c */
};

/* Returns the i-th argument that a list of this resource takes apart from paging, or NULL. */
const struct sw_arg *sw_resource_arg(const struct sw_resource *r, size_t i);
/* Writes the requested page. Returns SW_EINVALID for a filter that can never match, or the error of
 * `each`, with the reason in l->err. */
enum sw_code sw_listing_run(struct sw_listing *l) SW_MUST_USE;
/* Adds an item to the list if it is visible and matches the filters. Only for `each`. */
void sw_listing_offer(struct sw_listing *l, const void *item);
/* Checks whether the list includes the area with this index, so that `each` can skip the others. */
bool sw_listing_covers(const struct sw_listing *l, uint32_t area);
/* Offers each uint32_t from 0 up to n - 1. */
void sw_listing_offer_indexes(struct sw_listing *l, uint32_t n);
/* Returns the index that an item of sw_listing_offer_indexes() holds. */
static inline uint32_t sw_item_index(const void *item)
{
    return *(const uint32_t *)item;
}
/* Returns the key that sorts such items by descending index, which is usually newest first. */
struct sw_sort_key sw_highest_index_first(const struct sw_listing *l, const void *item);
/* Returns the key that sorts such items by ascending index. */
struct sw_sort_key sw_lowest_index_first(const struct sw_listing *l, const void *item);
/* Returns the value of a filter. Its text is empty if it was not given, or is a false flag. */
struct sw_filter_value sw_listing_filter(const struct sw_listing *l, const char *name);
/* Replaces value->text, a name or label that was typed for `argument`, by its name and index in an
 * enumeration. Returns SW_EINVALID, and suggests values in *err, if it is neither. Any word passes,
 * with the index -1, if the values are unknown, as when the rules do not compile. */
enum sw_code sw_choice_read(const struct sw_result_type *type, const struct sw_ruleset *rules,
                            const char *argument, struct sw_filter_value *value,
                            struct sw_err *err);

/* Checks whether the user who will read the result has any of the `permissions` in an area. Returns
 * true if the result is not restricted to a user. */
bool sw_reader_may(const struct sw_result *out, unsigned int permissions, uint32_t area);
/* Returns the area with this code, or SW_NONE. The code is not empty, but may lack its final zeros.
 */
uint32_t sw_area_of_typed_code(const struct sw_engine *e, struct sw_str typed);

/* Returns all items of a resource of the engine, even finished ones, as a JSON array in `arena`. */
const struct sw_json *sw_resource_read(const struct sw_resource *r, const struct sw_engine *e,
                                       struct sw_arena *arena);

#endif
