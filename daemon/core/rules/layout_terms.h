/* layout_terms.h - names the parts of a table's layout in a clerk's words, for the form that
 * matches columns and for the person who approves the result. Layer: rules. Pure. */
#ifndef RULES_LAYOUT_TERMS_H
#define RULES_LAYOUT_TERMS_H

#include <shouwang/model/schema.h>

/* Returns the Chinese for a key of a layout, such as "time" or "subject.idno", or else the key. */
struct sw_str sw_layout_term(struct sw_str key);
/* Returns the Chinese name of a field that a column can fill. */
struct sw_str sw_layout_field_label(const struct sw_field *f);
/* Returns the Chinese name of the tables whose layout has this `event:`. */
struct sw_str sw_layout_kind_label(const struct sw_schema *schema, struct sw_str event);

struct sw_layout_line {
    struct sw_str label, text; /* a part of the layout, and the columns that it is read from */
};

/* Describes the n-th part of a layout, with strings in `arena`. No key is left out. Returns an
 * empty label after the last part. `root` may be NULL. */
struct sw_layout_line sw_layout_line_at(const struct sw_schema *schema, const struct sw_yaml *root,
                                        uint32_t n, struct sw_arena *arena);

#endif
