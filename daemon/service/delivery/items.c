/* items.c - the outbox's message index: one allocation per message, a table of slots for lookup by
 * handle, and a chained hash table for lookup by id. */
#include "items_internal.h"
#include <shouwang/base/hash.h>
#include <stdlib.h>

/* A handle identifies a message in the outbox. Its low SLOT_BITS are the index in the table of
 * slots, and its high bits count the messages added so far. */
enum { SLOT_BITS = 24, SLOTS = 1 << SLOT_BITS };

/* Returns the hash bucket of an id. The daemon generates the ids, so the hash needs no secret
 * key. */
static struct sw_item **bucket_of(const struct sw_items *all, struct sw_str id)
{
    return &all->by_id[sw_siphash((struct sw_hash_key){0, 0}, id.p, id.n) & (all->buckets - 1)];
}

static void chain(struct sw_items *all, struct sw_item *it)
{
    struct sw_item **first = bucket_of(all, it->m.id);

    it->next_by_id = *first;
    *first = it;
}

static void widen(struct sw_items *all)
{
    free(all->by_id);
    all->buckets = all->buckets == 0 ? 64 : all->buckets * 2;
    all->by_id = sw_calloc(all->buckets, sizeof(struct sw_item *));
    for (uint32_t i = 0; i < all->slot.n; i++) {
        if (all->slot.at[i] != NULL)
            chain(all, all->slot.at[i]);
    }
}

static struct sw_str copy_behind(char **at, struct sw_str s)
{
    struct sw_str copy = {*at, s.n};

    if (s.n > 0)
        memcpy(*at, s.p, s.n);
    *at += s.n;
    return copy;
}

struct sw_item *sw_item_new(struct sw_items *all, const struct sw_message_row *m)
{
    size_t bytes = m->id.n + m->kind.n + m->gateway.n + m->to.n + m->body.n + m->form.n;
    struct sw_item *it = sw_malloc(sizeof(*it) + bytes);
    char *at = (char *)(it + 1);
    uint32_t slot = all->free.n > 0 ? all->free.at[--all->free.n] : all->slot.n;

    SW_ASSERT(slot < SLOTS);
    if (all->n++ == all->buckets)
        widen(all);
    if (slot == all->slot.n)
        SW_ADD(all->slot);
    all->slot.at[slot] = it;
    *it = (struct sw_item){
        .m = *m, .handle = ++all->arrivals << SLOT_BITS | slot, .twin = it, .twin_before = it};
    it->m.id = copy_behind(&at, m->id);
    it->m.kind = copy_behind(&at, m->kind);
    it->m.gateway = copy_behind(&at, m->gateway);
    it->m.to = copy_behind(&at, m->to);
    it->m.body = copy_behind(&at, m->body);
    it->m.form = copy_behind(&at, m->form);
    chain(all, it);
    return it;
}

void sw_item_twin(struct sw_item *it, struct sw_item *other)
{
    it->twin->twin_before = it->twin_before;
    it->twin_before->twin = it->twin;
    it->twin = other == NULL ? it : other->twin;
    it->twin_before = other == NULL ? it : other;
    it->twin->twin_before = it;
    it->twin_before->twin = it;
}

void sw_item_free(struct sw_items *all, struct sw_item *it)
{
    struct sw_item **link = bucket_of(all, it->m.id);
    uint32_t slot = (uint32_t)(it->handle % SLOTS);

    while (*link != it)
        link = &(*link)->next_by_id;
    *link = it->next_by_id;
    sw_item_twin(it, NULL);
    all->slot.at[slot] = NULL;
    *SW_ADD(all->free) = slot;
    all->n--;
    free(it);
}

struct sw_item *sw_item_find(const struct sw_items *all, uint64_t handle)
{
    struct sw_item *it = handle % SLOTS < all->slot.n ? all->slot.at[handle % SLOTS] : NULL;

    return it != NULL && it->handle == handle ? it : NULL;
}

struct sw_item *sw_item_find_by_id(const struct sw_items *all, struct sw_str id)
{
    struct sw_item *it = all->n == 0 ? NULL : *bucket_of(all, id);

    while (it != NULL && !sw_str_eq(it->m.id, id))
        it = it->next_by_id;
    return it;
}

void sw_items_free(struct sw_items *all)
{
    for (uint32_t i = 0; i < all->slot.n; i++)
        free(all->slot.at[i]);
    free(all->slot.at);
    free(all->free.at);
    free(all->by_id);
}
