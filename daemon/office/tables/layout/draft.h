/* draft.h - drafts a layout for a sample that no layout fits. Pure. */
#ifndef LAYOUT_DRAFT_H
#define LAYOUT_DRAFT_H

#include <shouwang/base/buf.h>
#include <shouwang/base/json.h>
#include <shouwang/model/schema.h>

/* A column of a table or a path of a message, with its value in the first row. */
struct sw_draft_column {
    struct sw_str title, value;
};

struct sw_draft {
    const struct sw_schema *schema;
    struct sw_str feed;             /* empty if it is not known */
    const struct sw_stream *stream; /* the type of the events, or NULL if it is not known */
    struct sw_str messages;         /* the value of `messages:` as JSON; empty for a table */
    const struct sw_draft_column *column;
    size_t n;
};

/* Checks whether a value is a valid identity number. */
bool sw_draft_is_idno(struct sw_str value);
/* Appends the YAML text of a layout. A value that the sample leaves in doubt is marked TODO. The
 * text quotes titles, but no values. */
void sw_layout_draft(const struct sw_draft *d, struct sw_buf *out);

#endif
