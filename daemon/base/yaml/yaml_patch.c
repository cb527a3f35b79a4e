/* yaml_patch.c - looks up, compares and merges YAML trees. */
#include "yaml_patch.h"
#include "base/text/i18n.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { SMALL_MAP = 16 }; /* searching this many entries is faster than hashing them */

/* ---- looking up and comparing ------------------------------------------------------------- */

struct sw_yaml_index sw_yaml_index_of(const struct sw_yaml *map)
{
    struct sw_yaml_index index = {.map = map != NULL && map->kind == SW_YMAP ? map : NULL};

    if (index.map == NULL || map->count <= SMALL_MAP)
        return index;
    sw_intern_init(&index.keys, (struct sw_hash_key){0, 0});
    index.entry = sw_calloc(map->count, sizeof(const struct sw_yaml *));
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        const uint32_t id = sw_intern_add(&index.keys, y->key);

        if (index.entry[id] == NULL)
            index.entry[id] = y;
    }
    return index;
}

const struct sw_yaml *sw_yaml_find(const struct sw_yaml_index *index, struct sw_str key)
{
    const struct sw_yaml *y = index->map == NULL ? NULL : index->map->first;

    if (index->entry != NULL) {
        const uint32_t id = sw_intern_find(&index->keys, key);

        return id == SW_NONE ? NULL : index->entry[id];
    }
    while (y != NULL && !sw_str_eq(y->key, key))
        y = y->next;
    return y;
}

void sw_yaml_index_free(struct sw_yaml_index *index)
{
    sw_intern_free(&index->keys);
    free(index->entry);
}

const struct sw_yaml *sw_yaml_named(const struct sw_yaml *list, const char *name_key,
                                    struct sw_str name)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        const struct sw_yaml *own = sw_yaml_get(y, name_key);

        if (own == NULL ? name.n == 0 && y->kind == SW_YMAP : sw_str_eq(own->text, name))
            return y;
    }
    return NULL;
}

static struct sw_str without_last_breaks(struct sw_str text)
{
    while (sw_str_drop_end(&text, "\n")) {}
    return text;
}

bool sw_yaml_equal(const struct sw_yaml *a, const struct sw_yaml *b)
{
    struct sw_yaml_index index;
    bool is_equal = true;

    if (a == NULL || b == NULL || a->kind != b->kind || a->count != b->count)
        return a == b;
    if (a->kind == SW_YSCALAR)
        return sw_str_eq(without_last_breaks(a->text), without_last_breaks(b->text));
    index = sw_yaml_index_of(b);
    for (const struct sw_yaml *x = a->first, *y = b->first; x != NULL && is_equal;
         x = x->next, y = y->next)
        is_equal = sw_yaml_equal(x, a->kind == SW_YMAP ? sw_yaml_find(&index, x->key) : y);
    sw_yaml_index_free(&index);
    return is_equal;
}

/* ---- merging ------------------------------------------------------------------------------ */

void sw_yaml_append_copy(struct sw_yaml *parent, struct sw_yaml **last, const struct sw_yaml *entry,
                         struct sw_arena *arena)
{
    struct sw_yaml *copy = SW_ARENA_NEW(arena, struct sw_yaml);

    *copy = *entry;
    copy->next = NULL;
    sw_yaml_append(parent, last, copy);
}

static struct sw_yaml *empty_like(const struct sw_yaml *y, struct sw_arena *arena)
{
    struct sw_yaml *empty = SW_ARENA_NEW(arena, struct sw_yaml);

    *empty = (struct sw_yaml){.kind = y->kind, .at = y->at, .key = y->key, .key_at = y->key_at};
    return empty;
}

/* Checks for a written `null`. An empty value is none, so that a key whose lines have been turned
 * into comments removes nothing. */
static bool is_null(const struct sw_yaml *y)
{
    return y->plain && (sw_str_is(y->text, "null") || sw_str_is(y->text, "~"));
}

static bool is_choice(const struct sw_keys *keys, const struct sw_yaml *y)
{
    const struct sw_key *k = keys == NULL ? NULL : sw_keys_find(keys, y->key);

    return k != NULL && k->choice;
}

/* Checks whether `y` is one of several alternative keys, of which `map` gives one. */
static bool is_displaced(const struct sw_keys *keys, const struct sw_yaml *y,
                         const struct sw_yaml *map)
{
    if (map == NULL || !is_choice(keys, y))
        return false;
    for (const struct sw_yaml *other = map->first; other != NULL; other = other->next) {
        if (is_choice(keys, other) && !is_null(other))
            return true;
    }
    return false;
}

/* Returns the entry of `list` that has the same name as `y`, or NULL. `k` declares the list. */
static const struct sw_yaml *namesake(const struct sw_key *k, const struct sw_yaml *y,
                                      const struct sw_yaml *list)
{
    const struct sw_yaml *name = k->name_key == NULL ? NULL : sw_yaml_get(y, k->name_key);

    return name == NULL ? NULL : sw_yaml_named(list, k->name_key, name->text);
}

/* Returns the new entries of the list `patch`, followed by those of `base` with their changes. */
static const struct sw_yaml *extend(const struct sw_yaml_merge *m, const struct sw_key *k,
                                    const struct sw_yaml *base, const struct sw_yaml *patch)
{
    struct sw_yaml *list = empty_like(patch, m->arena), *last = NULL;

    for (const struct sw_yaml *y = patch->first; y != NULL; y = y->next) {
        if (namesake(k, y, base) == NULL || namesake(k, y, patch) != y)
            sw_yaml_append_copy(list, &last, y, m->arena);
    }
    for (const struct sw_yaml *y = base->first; y != NULL; y = y->next) {
        const struct sw_yaml *change = namesake(k, y, patch);

        sw_yaml_append_copy(
            list, &last, change == NULL ? y : sw_yaml_merge(m, k->item->of, y, change), m->arena);
    }
    return list;
}

/* Returns the new value of a key that both `base` and `patch` give. `keys` may be NULL. */
static const struct sw_yaml *merge_value(const struct sw_yaml_merge *m, const struct sw_keys *keys,
                                         const struct sw_yaml *base, const struct sw_yaml *patch)
{
    const struct sw_key *k = keys == NULL ? NULL : sw_keys_find(keys, patch->key);

    if (base->kind == SW_YMAP && patch->kind == SW_YMAP) {
        while (k != NULL && k->kind != SW_KEY_MAP)
            k = k->or_else;
        return sw_yaml_merge(m, k == NULL ? NULL : k->of, base, patch);
    }
    if (m->only_adds)
        return base;
    if (k != NULL && k->is_extended && base->kind == SW_YLIST && patch->kind == SW_YLIST)
        return extend(m, k, base, patch);
    return patch;
}

struct sw_yaml *sw_yaml_merge(const struct sw_yaml_merge *m, const struct sw_keys *keys,
                              const struct sw_yaml *base, const struct sw_yaml *patch)
{
    struct sw_yaml_index old = sw_yaml_index_of(base), changes = sw_yaml_index_of(patch);
    struct sw_yaml *map = empty_like(patch, m->arena), *last = NULL;

    for (const struct sw_yaml *y = base == NULL ? NULL : base->first; y != NULL; y = y->next) {
        const struct sw_yaml *change = sw_yaml_find(&changes, y->key);

        if (change != NULL && !is_null(change))
            sw_yaml_append_copy(map, &last, merge_value(m, keys, y, change), m->arena);
        else if (m->only_adds || (change == NULL && !is_displaced(keys, y, patch)))
            sw_yaml_append_copy(map, &last, y, m->arena);
    }
    for (const struct sw_yaml *y = patch->first; y != NULL; y = y->next) {
        if (sw_yaml_find(&old, y->key) != NULL || (m->only_adds && is_displaced(keys, y, base)))
            continue;
        if (is_null(y))
            sw_diag_add(m->diag, SW_WARNING, y->key_at, _("there is no %.*s to remove"),
                        SW_STR_ARG(y->key));
        else
            sw_yaml_append_copy(map, &last, y, m->arena);
    }
    sw_yaml_index_free(&old);
    sw_yaml_index_free(&changes);
    return map;
}
