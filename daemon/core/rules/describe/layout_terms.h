/* layout_terms.h - names the parts of a table's layout in a clerk's words, for the form that
 * matches columns. Layer: rules. Pure. */
#ifndef RULES_LAYOUT_TERMS_H
#define RULES_LAYOUT_TERMS_H

#include <shouwang/model/schema.h>

/* Returns the Chinese for a key of a layout, such as "time" or "subject.idno", or else the key. */
struct sw_str sw_layout_term(struct sw_str key);
/* Returns the Chinese name of a field that a column can fill. */
struct sw_str sw_layout_field_label(const struct sw_field *f);
/* Returns the Chinese name of the tables whose layout has this `event:`. */
struct sw_str sw_layout_kind_label(const struct sw_schema *schema, struct sw_str event);

#endif
