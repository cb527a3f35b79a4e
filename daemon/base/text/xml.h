/* xml.h - parses a small XML document into a tree of elements and texts. */
#ifndef BASE_XML_H
#define BASE_XML_H

#include "base/text/charset.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/err.h>

struct sw_xml {
    /* element name; "NAMESPACE NAME" for a root in an unexpected namespace */
    struct sw_str name;
    struct sw_str text; /* trimmed UTF-8 content, if the element has no children */
    struct sw_xml *parent, *first, *last, *next;
};

/* Parses a document and returns its root, allocated in `arena`. `space` is the expected namespace
 * of the root. The bytes are decoded by sw_charset_decode(). The XML declaration is ignored,
 * because a relay may recode a document without changing it.
 *
 * Returns NULL with *err if the document is not well-formed or has a DOCTYPE, which could define
 * entities. */
const struct sw_xml *sw_xml_read(struct sw_arena *arena, struct sw_str bytes,
                                 enum sw_charset declared, const char *space, struct sw_err *err);
/* Returns the first element called `name` among `x` and its later siblings, or NULL. */
const struct sw_xml *sw_xml_find(const struct sw_xml *x, const char *name);
/* Returns the text of the first child called `name`, or an empty string if there is none. */
struct sw_str sw_xml_text(const struct sw_xml *x, const char *name);

#define SW_XML_EACH(child, of, name)                                                               \
    for (const struct sw_xml *(child) = sw_xml_find((of)->first, name); (child) != NULL;           \
         (child) = sw_xml_find((child)->next, name))

#endif
