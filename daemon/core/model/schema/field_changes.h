/* field_changes.h - the one form in which a change is stored: field, old value and new value.
 *
 * Audit records, reports to another officer and proposals all store such a list, as a JSON array.
 * Its values are worded when the change is made, so it reads the same under later rules. They may
 * hold pseudonyms. office/register/correction.c writes the list into a result.
 * Layer: model. */
#ifndef MODEL_FIELD_CHANGES_H
#define MODEL_FIELD_CHANGES_H

#include <shouwang/base/json.h>

struct sw_field_change {
    struct sw_str name, label;
    struct sw_str before, after; /* empty if there was, or is, no value */
    bool is_sensitive;           /* the permission `audit` alone does not show it */
};

/* A list that is being built. A zeroed struct is an empty list. */
struct sw_field_changes {
    struct sw_buf json;
    uint32_t n_omitted;
};

/* Adds a change, unless its values are equal. Long values are cut down to the part that differs.
 * Changes that would make the list too large for an event are only counted. */
void sw_field_changes_add(struct sw_field_changes *list, struct sw_field_change change);
/* Frees the list and returns it as JSON in `arena`, or returns an empty text if it is empty. */
struct sw_str sw_field_changes_finish(struct sw_field_changes *list, struct sw_arena *arena);

/* Reads one element of a parsed list. */
struct sw_field_change sw_field_change_read(const struct sw_json *element);
/* Appends a change in words, such as "家庭人口：4 → 3", after a semicolon unless `out` is empty. A
 * value that replaces none stands alone. */
void sw_field_change_describe(struct sw_field_change change, struct sw_buf *out);

#endif
