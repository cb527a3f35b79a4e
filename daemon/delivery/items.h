/* items.h - the outbox's in-memory messages, indexed by handle and by id in constant time. Private
 * to delivery/.
 *
 * Heaps store handles instead of pointers, so an item can be freed without removing its heap
 * entries. */
#ifndef DELIVERY_ITEMS_H
#define DELIVERY_ITEMS_H

#include <shouwang/engine/effects.h>

enum sw_item_state {
    ITEM_LATER, /* waiting for the time of its next attempt */
    ITEM_READY, /* due, and waiting for its turn */
    ITEM_TAKEN  /* leased or in flight */
};

struct sw_item {
    struct sw_message_row m; /* its strings are in the same allocation, after the struct */
    uint64_t handle;         /* never 0; increases in order of arrival */
    struct sw_gateway_queue *queue;
    struct sw_outbox_attempt *attempt; /* the attempt that this item is in, or NULL */
    struct sw_item *next_by_id;
    struct sw_item *twin,
        /* a ring of untried items with the same text, which may share a request */
        *twin_before;
    uint32_t recipient; /* index of the item's recipient queue in its gateway queue */
    uint32_t attempts;
    uint8_t state;
    bool may_have_arrived; /* an earlier request was sent but got no response */
    bool is_ended; /* the message became final in the store while it was leased or in flight */
};

struct sw_items {
    /* indexed by the low bits of a handle; NULL marks a free slot */
    SW_ROWS(struct sw_item *) slot;
    SW_ROWS(uint32_t) free;
    struct sw_item **by_id;
    size_t buckets, n;
    uint64_t arrivals;
};

/* Creates an item with a copy of `m` and indexes it. The item belongs to `all`. */
struct sw_item *sw_item_new(struct sw_items *all, const struct sw_message_row *m);
/* Removes an item from the indexes and from its ring, and frees it. */
void sw_item_free(struct sw_items *all, struct sw_item *it);
/* Returns the item with this handle, or NULL if it has been freed. */
struct sw_item *sw_item_find(const struct sw_items *all, uint64_t handle);
/* Returns the item with this message id, or NULL. */
struct sw_item *sw_item_find_by_id(const struct sw_items *all, struct sw_str id);
/* Moves an item out of its ring and, unless `other` is NULL, into the ring of `other`. */
void sw_item_twin(struct sw_item *it, struct sw_item *other);
/* Frees all items and the indexes. */
void sw_items_free(struct sw_items *all);

#endif
