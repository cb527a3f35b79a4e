/* yaml_patch.h - looks up, compares and merges YAML trees. Layer: base. */
#ifndef BASE_YAML_PATCH_H
#define BASE_YAML_PATCH_H

#include <shouwang/base/intern.h>
#include <shouwang/base/yaml_keys.h>

/* Finds the entries of a map in constant time, for code that looks up all keys of another map. */
struct sw_yaml_index {
    const struct sw_yaml *map;
    struct sw_intern keys;
    const struct sw_yaml **entry; /* by the id of its key; NULL if the map is small */
};

/* Returns an index of `map`, which may be NULL or another kind of node. */
struct sw_yaml_index sw_yaml_index_of(const struct sw_yaml *map);
/* Returns the first entry with this key, or NULL. */
const struct sw_yaml *sw_yaml_find(const struct sw_yaml_index *index, struct sw_str key);
void sw_yaml_index_free(struct sw_yaml_index *index);

/* Returns the entry of `list` whose key `name_key` has the text `name`, or NULL. An empty name
 * finds a map without that key. */
const struct sw_yaml *sw_yaml_named(const struct sw_yaml *list, const char *name_key,
                                    struct sw_str name);
/* Checks whether two trees have the same value, whatever the order of their keys and the line
 * breaks after their texts. NULL equals only NULL. */
bool sw_yaml_equal(const struct sw_yaml *a, const struct sw_yaml *b);
/* Appends a copy of `entry` to `parent`, like sw_yaml_append(). The two share their children. */
void sw_yaml_append_copy(struct sw_yaml *parent, struct sw_yaml **last, const struct sw_yaml *entry,
                         struct sw_arena *arena);

struct sw_yaml_merge {
    struct sw_arena *arena;
    struct sw_diag *diag; /* gets a warning for each `null` that removes nothing */
    bool only_adds;       /* ignore the parts of the patch that would change or remove a value */
};

/* Returns the map `base`, which may be NULL, with the changes of the map `patch`. Neither is
 * modified, and each node keeps the position at which it was written. As in a JSON Merge Patch
 * (RFC 7396), maps are merged key by key, `null` removes a key, and any other value replaces the
 * old one. The table `keys` adds two cases: a key with SW_ONE_OF displaces its alternatives, and a
 * list with SW_EXTENDED gets further entries. */
struct sw_yaml *sw_yaml_merge(const struct sw_yaml_merge *m, const struct sw_keys *keys,
                              const struct sw_yaml *base, const struct sw_yaml *patch);

#endif
