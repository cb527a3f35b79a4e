/* yaml.h - parses the subset of YAML used for configuration into a tree with source positions.
 * Layer: base. yaml.c is the only file that uses libyaml. Every scalar stays a string and the code
 * that reads a key decides its type, so `no`, 1e3 and 12:30 are never converted implicitly. The
 * following are errors: anchors, aliases, tags, merge keys, multiple documents, duplicate keys,
 * non-scalar keys, nesting deeper than 32 levels and invalid UTF-8. */
#ifndef SHOUWANG_BASE_YAML_H
#define SHOUWANG_BASE_YAML_H

#include <shouwang/base/diag.h>

enum sw_yaml_kind { SW_YSCALAR, SW_YLIST, SW_YMAP };

struct sw_yaml {
    enum sw_yaml_kind kind;
    bool plain;         /* true for a scalar that is neither quoted nor a block */
    uint32_t count;     /* number of entries in a list or map */
    struct sw_place at; /* position of the value, including its opening quote */
    struct sw_str key;  /* the entry's key, if the parent is a map */
    struct sw_place key_at;
    struct sw_str text; /* value of a scalar; NUL-terminated */
    struct sw_yaml *next;
    struct sw_yaml *first;
    /* the position after a scalar, or after the closing bracket of a list or map; 0 for a list or
     * map that is written without brackets */
    uint32_t end_line, end_column;
};

/* Parses `text` into a tree allocated in `arena`, and adds any errors to `diag`. Returns NULL if
 * the text cannot be parsed. An empty text gives an empty map. The file name `file` and `text` are
 * copied into the arena. */
struct sw_yaml *sw_yaml_parse(struct sw_arena *arena, struct sw_str file, struct sw_str text,
                              struct sw_diag *diag);
/* Reads the file at `path` (at most 16 MiB) and parses it like sw_yaml_parse(). */
struct sw_yaml *sw_yaml_load(struct sw_arena *arena, const char *path, struct sw_diag *diag);
/* Appends `child` to a list or map, for code that builds a tree from another format. *last tracks
 * the parent's last entry and must start as NULL. */
void sw_yaml_append(struct sw_yaml *parent, struct sw_yaml **last, struct sw_yaml *child);
/* Returns the value of `key`, or NULL if the key is absent or `map` is NULL or not a map. */
struct sw_yaml *sw_yaml_get(const struct sw_yaml *map, const char *key);
/* Returns the position of the value of `key`, or that of `map` if the key is absent. */
struct sw_place sw_yaml_at(const struct sw_yaml *map, const char *key);
/* Returns the position in the file of byte `offset` of a scalar's value. Accounts for every scalar
 * style: plain, single-quoted, double-quoted with escapes, and | and > blocks. */
struct sw_place sw_yaml_place(const struct sw_yaml *scalar, size_t offset);

/* Stores a scalar's text in *out, for values that are not read through a key table (yaml_keys.h).
 * If `y` is not a scalar, adds a diagnostic, leaves *out unchanged and returns false. */
bool sw_yaml_text(const struct sw_yaml *y, struct sw_str *out, struct sw_diag *diag);

#endif
