/* warnings.h - the hazard warnings that arrived lately, for resolving references to them.
 * Layer: engine. */
#ifndef SHOUWANG_ENGINE_WARNINGS_H
#define SHOUWANG_ENGINE_WARNINGS_H

#include <shouwang/base/str.h>

struct sw_engine;

/* Extension attributes of the events that are made from an alert. The first three are digests of
 * SW_WARNING_LETTERS letters. */
#define SW_WARNING_NAME                                                                            \
    "capname"                       /* of its sender and identifier; the events' ids begin with it \
                                     */
#define SW_WARNING_FULL  "capfull"  /* of the same without punctuation */
#define SW_WARNING_SHORT "capshort" /* of the identifier alone, without punctuation */
#define SW_WARNING_TITLE "captitle" /* what the alert calls the hazard */

enum { SW_WARNING_LETTERS = 24 };

/* Counts the warnings of `source` from the last 90 days whose full or short digest is `digest`,
 * except the one named `own`. If there is any, writes the name of the last to `name`. */
size_t sw_engine_find_warning(const struct sw_engine *e, struct sw_str source, struct sw_str digest,
                              const char *own, char name[SW_WARNING_LETTERS + 1]);

#endif
