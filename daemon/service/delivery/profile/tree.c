/* tree.c - reads values from validated YAML trees, copies trees, and applies profile variants.
 *
 * A variant is a merge patch (RFC 7396): maps are merged key by key, `null` removes a key, and any
 * other value replaces the old one. The steps of `sign` form a list, but are replaced by name.
 * Nodes retain their source positions, so a diagnostic points into the variant that caused it. */
#include "base/text/number.h"
#include "service/delivery/load_internal.h"

struct sw_str sw_tree_text(const struct sw_yaml *map, const char *key)
{
    const struct sw_yaml *y = sw_yaml_get(map, key);

    return y == NULL ? ABSENT : y->text;
}

int64_t sw_tree_int(const struct sw_yaml *map, const char *key, int64_t otherwise)
{
    const struct sw_yaml *y = key == NULL ? map : sw_yaml_get(map, key);
    char buffer[SW_NUMBER_SIZE];

    if (y != NULL)
        sw_str_int(sw_number_normalise(y->text, buffer), &otherwise);
    return otherwise;
}

bool sw_tree_is(const struct sw_yaml *map, const char *key, const char *word)
{
    return sw_str_is(sw_tree_text(map, key), word);
}

unsigned int sw_tree_word(const struct sw_yaml *y, const char *const *words)
{
    unsigned int i = 0;

    while (y != NULL && words[i] != NULL && !sw_str_is(y->text, words[i]))
        i++;
    return i;
}

const struct sw_yaml *sw_tree_entries(const struct sw_yaml *y, size_t *n)
{
    bool is_list = y != NULL && y->kind == SW_YLIST;

    *n = is_list ? y->count : y != NULL;
    return is_list ? y->first : y;
}

/* ---- copies ------------------------------------------------------------------------------- */

/* Returns a shallow copy of a node without its siblings. The copy shares the node's children if
 * `is_whole` is set, and otherwise has none. */
static struct sw_yaml *alone(struct sw_arena *arena, const struct sw_yaml *y, bool is_whole)
{
    struct sw_yaml *copy = SW_ARENA_NEW(arena, struct sw_yaml);

    *copy = *y;
    copy->next = NULL;
    if (!is_whole) {
        copy->first = NULL;
        copy->count = 0;
    }
    return copy;
}

struct sw_yaml *sw_tree_copy_secret(struct sw_arena *arena, const struct sw_yaml *y)
{
    struct sw_yaml *copy = alone(arena, y, false);
    struct sw_yaml *last = NULL;

    copy->key = sw_arena_str(arena, y->key);
    copy->text = sw_arena_str(arena, y->text);
    copy->at.text = copy->key_at.text = ABSENT;
    for (const struct sw_yaml *c = y->first; c != NULL; c = c->next)
        sw_yaml_append(copy, &last, sw_tree_copy_secret(arena, c));
    return copy;
}

/* ---- variants ----------------------------------------------------------------------------- */

/* Returns the YAML node whose key is the name of `entry`, a child of `parent`. In a map that is
 * `entry` itself. In a list, whose entries are written as `- name: …`, it is the first child of
 * `entry`. */
static const struct sw_yaml *named(const struct sw_yaml *parent, const struct sw_yaml *entry)
{
    return parent->kind == SW_YLIST && entry->first != NULL ? entry->first : entry;
}

static const struct sw_yaml *namesake(const struct sw_yaml *parent, const struct sw_yaml *entry)
{
    const struct sw_yaml *y = parent->first;

    while (y != NULL && !sw_str_eq(named(parent, y)->key, named(parent, entry)->key))
        y = y->next;
    return y;
}

static bool is_null(const struct sw_yaml *y)
{
    return y->kind == SW_YSCALAR && y->plain && sw_str_is(y->text, "null");
}

struct sw_yaml *sw_tree_patch(struct sw_arena *arena, const struct sw_yaml *base,
                              const struct sw_yaml *patch)
{
    bool are_steps = base->kind == SW_YLIST && sw_str_is(base->key, "sign");
    struct sw_yaml *last = NULL;
    struct sw_yaml *merged;

    if (base->kind != patch->kind || (base->kind != SW_YMAP && !are_steps))
        return alone(arena, patch, true);
    merged = alone(arena, base, false);
    for (const struct sw_yaml *y = base->first; y != NULL; y = y->next) {
        const struct sw_yaml *change = namesake(patch, y);

        if (change == NULL)
            sw_yaml_append(merged, &last, alone(arena, y, true));
        else if (!is_null(named(patch, change)))
            sw_yaml_append(merged, &last,
                           are_steps ? alone(arena, change, true)
                                     : sw_tree_patch(arena, y, change));
    }
    for (const struct sw_yaml *y = patch->first; y != NULL; y = y->next) {
        if (namesake(base, y) == NULL && !is_null(named(patch, y)))
            sw_yaml_append(merged, &last, alone(arena, y, true));
    }
    return merged;
}
