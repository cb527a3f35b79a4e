/* warnings.h - looks up recent hazard warnings, so that a later alert which refers to one, such as
 * an update, can be matched to it.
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

/* Looks up the hazard warning that another alert refers to. Returns the number of recent warnings
 * from `source` (normally those of the last 90 days) whose SW_WARNING_FULL or SW_WARNING_SHORT
 * attribute equals `digest`, not counting the one named `own`. If there are any, writes the
 * SW_WARNING_NAME of the newest to `name`. */
size_t sw_engine_find_warning(const struct sw_engine *e, struct sw_str source, struct sw_str digest,
                              const char *own, char name[SW_WARNING_LETTERS + 1]);

#endif
