/* warnings.h - the hazard warnings that arrived lately, for resolving references to them.
 * Layer: engine. */
#ifndef SHOUWANG_ENGINE_WARNINGS_H
#define SHOUWANG_ENGINE_WARNINGS_H

#include <shouwang/base/str.h>

struct sw_engine;

/* Extension attributes of the events that are made from a CAP alert. The first three are digests of
 * SW_WARNING_LETTERS letters.
 *   SW_WARNING_NAME   the alert's sender and identifier; the events' ids begin with it
 *   SW_WARNING_FULL   the same two fields without punctuation
 *   SW_WARNING_SHORT  the identifier alone, without punctuation
 *   SW_WARNING_TITLE  the alert's own name for the hazard, as plain text
 */
#define SW_WARNING_NAME  "capname"
#define SW_WARNING_FULL  "capfull"
#define SW_WARNING_SHORT "capshort"
#define SW_WARNING_TITLE "captitle"

enum { SW_WARNING_LETTERS = 24 };

/* Counts the recent warnings of `source` (normally those of the last 90 days) that have `digest` as
 * their full or short digest, except the one named `own`. If there are any, writes the name of the
 * newest to `name`. */
size_t sw_engine_find_warning(const struct sw_engine *e, struct sw_str source, struct sw_str digest,
                              const char *own, char name[SW_WARNING_LETTERS + 1]);

#endif
