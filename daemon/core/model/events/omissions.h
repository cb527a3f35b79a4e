/* omissions.h - the entries that a feed's full list has ended by omitting them. Layer: model. */
#ifndef MODEL_EVENTS_OMISSIONS_H
#define MODEL_EVENTS_OMISSIONS_H

#include <shouwang/model/replace.h>

/* Finds the next such entry, as sw_next_ending() does for those that a statement has ended. Its day
 * is that of the first complete list without it. Returns false after the last. */
bool sw_next_omission(const struct sw_registry *r, const struct sw_schema *s,
                      const struct sw_stream *st, const struct sw_history *h,
                      struct sw_ending *out);

#endif
