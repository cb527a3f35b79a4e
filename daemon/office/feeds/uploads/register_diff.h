/* register_diff.h - compares an imported table with the register before anything is stored: what
 * it adds, changes and no longer lists, which numbers it has twice, and whether a person should
 * look at it first.
 * The engine is only read. It may apply other inputs between two calls, and no call
 * takes longer than a few milliseconds, so a large table can be compared on the event loop.
 *
 *     call order: new, [cover…], add per row, [other_parts, add per row],
 *     finish until false, put or describe, is_suspicious
 *     then submit the opening event, the rows accepted by add, and the closing events */
#ifndef UPLOADS_REGISTER_DIFF_H
#define UPLOADS_REGISTER_DIFF_H

#include "core/result/result.h"
#include <shouwang/engine/engine.h>

struct sw_register_diff;

extern const struct sw_result_type sw_register_diff_type;

/* Creates the comparison of one table. Free it with sw_register_diff_free(). */
struct sw_register_diff *sw_register_diff_new(void);
/* Frees a comparison. Accepts NULL. */
void sw_register_diff_free(struct sw_register_diff *d);

/* Declares that the table is the whole list of `area`, given by code or name, so that imported
 * households and persons, or entries of a department's list, of the table's kinds which the table
 * omits are to be ended. May be called for several areas. An empty `area`, or "villages", stands
 * for the villages that occur in the table; it is ignored if an area is named too. Returns false
 * and sets *err if `area` matches no area, or more than one. */
bool sw_register_diff_cover(struct sw_register_diff *d, const struct sw_engine *e,
                            struct sw_str area, struct sw_err *err);
/* Declares that the following rows are from the list's other files, which were imported before.
 * They only count as listed, and are not to be sent again. */
void sw_register_diff_other_parts(struct sw_register_diff *d);
/* Compares one pseudonymised event, which comes from this line of the table. Events that are not
 * such rows are ignored. Returns false and sets *err if the row must not be sent,
 * because an earlier line has different values for the same household or person id. */
bool sw_register_diff_add(struct sw_register_diff *d, const struct sw_engine *e,
                          struct sw_str event, uint32_t line, struct sw_err *err);
/* Searches a part of the register for entries that the table no longer lists. Call it after the
 * last row, until it returns false. `unread` is the number of rows that gave no event because they
 * were refused. */
bool sw_register_diff_finish(struct sw_register_diff *d, const struct sw_engine *e,
                             uint32_t unread);

/* Writes the result as one JSON object, whose fields register_diff_report.c declares. */
void sw_register_diff_put(const struct sw_register_diff *d, struct sw_jw *w);

/* Replaces the contents of `out` by the event to send before the rows of the table with this import
 * id. With this event, a table that is loaded again after another table counts as a new import and
 * not as a duplicate. */
void sw_register_opening(const char *import, struct sw_buf *out);
/* Replaces the contents of `out` by the i-th event (from 0) that follows the rows. These end what
 * a whole list omits, and correct households' sizes. Returns false if there are no more. `time`
 * dates the end of a household or person, unless it is 0. The event is pseudonymised already. The
 * caller marks the event with the import id, like a row. */
bool sw_register_diff_closing(const struct sw_register_diff *d, const struct sw_engine *e,
                              uint32_t i, sw_time time, struct sw_buf *out);

#endif
