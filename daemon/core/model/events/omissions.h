/* omissions.h - the entries that a feed's full list has ended by omitting them. Layer: model. */
#ifndef MODEL_EVENTS_OMISSIONS_H
#define MODEL_EVENTS_OMISSIONS_H

#include <shouwang/model/replace.h>

/* Finds the next entry of the history that a later full list has omitted, and is used like
 * sw_next_ending(). out->day is the day of the first complete list without the entry. Returns false
 * if there are no more. */
bool sw_next_omission(const struct sw_registry *r, const struct sw_schema *s,
                      const struct sw_stream *st, const struct sw_history *h,
                      struct sw_ending *out);

#endif
