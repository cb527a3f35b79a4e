/* xml_internal.h - parses a small XML document into a tree of elements and texts. Private to
 * intake/. */
#ifndef INTAKE_XML_INTERNAL_H
#define INTAKE_XML_INTERNAL_H

#include "base/text/charset.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/err.h>

struct xml {
    /* element name; "NAMESPACE NAME" for a root in an unexpected namespace */
    struct sw_str name;
    struct sw_str text; /* trimmed UTF-8 content, if the element has no children */
    struct xml *parent, *first, *last, *next;
};

/* Parses a document and returns its root, allocated in `arena`. `space` is the expected namespace
 * of the root. The bytes are decoded by sw_charset_decode(). The XML declaration is ignored,
 * because a relay may recode a document without changing it.
 *
 * Returns NULL with *err if the document is not well-formed or has a DOCTYPE, which could define
 * entities. */
const struct xml *xml_read(struct sw_arena *arena, struct sw_str bytes, enum sw_charset declared,
                           const char *space, struct sw_err *err);
/* Returns the first element called `name` among `x` and its later siblings, or NULL. */
const struct xml *xml_find(const struct xml *x, const char *name);
/* Returns the text of the first child called `name`, or an empty string if there is none. */
struct sw_str xml_text(const struct xml *x, const char *name);

#define XML_EACH(child, of, name)                                                                  \
    for (const struct xml *(child) = xml_find((of)->first, name); (child) != NULL;                 \
         (child) = xml_find((child)->next, name))

#endif
