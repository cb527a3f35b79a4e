/* yaml_edit.h - changes single values in the text of a YAML file, and leaves its comments and
 * layout as they are. Layer: base. */
#ifndef BASE_YAML_EDIT_H
#define BASE_YAML_EDIT_H

#include <shouwang/base/yaml.h>

/* A text that is being edited. Each edit replaces `text` and `root`; older nodes stay valid. */
struct sw_yaml_doc {
    struct sw_arena *arena;
    struct sw_str text;         /* without a byte order mark and carriage returns */
    const struct sw_yaml *root; /* NULL after a syntax error, and then edits do nothing */
    bool has_bom, has_returns;
};

/* The way from the root to a node, read from its end. NULL stands for the root. */
struct sw_yaml_path {
    const struct sw_yaml_path *parent;
    struct sw_str key;
    const char *name_key; /* if set, `key` is the value of this key in an entry of a list */
};

struct sw_yaml_doc sw_yaml_doc_open(struct sw_str text, struct sw_arena *arena);
/* Returns the edited text, with the byte order mark and the line ends that it had at first. */
struct sw_str sw_yaml_doc_text(const struct sw_yaml_doc *doc);

/* Returns the node at `path` in the tree `root`, or NULL. */
const struct sw_yaml *sw_yaml_follow(const struct sw_yaml *root, const struct sw_yaml_path *path);
/* Writes `value` at `path`, which is created if necessary, or removes the entry if `value` is NULL.
 * Comments inside the old value move above the entry. */
void sw_yaml_doc_set(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                     const struct sw_yaml *value);
/* Makes the entry at `path` what it is in `from`, or removes it if `from` lacks it. Its lines are
 * copied with their comments, unless one of the texts has the entry inside brackets. */
void sw_yaml_doc_copy(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                      const struct sw_yaml_doc *from);
/* Appends each comment of the document to `out`, as a line. */
void sw_yaml_doc_comments(const struct sw_yaml_doc *doc, struct sw_buf *out);

#endif
