/* replace_internal.h - the functions of replace.c that convert a history to a
 * new schema. Private to model. */
#ifndef MODEL_REPLACE_INTERNAL_H
#define MODEL_REPLACE_INTERNAL_H

#include <shouwang/model/replace.h>

/* Checks whether newer rows of a stream replace older ones in the same way in the schemas `from`
 * and `to`, that is, whether its settings `replaces:` and `key:` agree. `stream` is the id in
 * `from`. Also returns true if the stream has no `replaces:` in either schema. */
bool sw_replaces_alike(const struct sw_schema *from, const struct sw_schema *to, uint32_t stream);
/* Returns the time at which the source recorded an event, in seconds since 1970, for a record that
 * is being converted to a new schema. If the record's old stream `from` did not store that time,
 * uses the time at which the event happened. */
uint32_t sw_convert_stated(const struct sw_stream *from, const unsigned char *record,
                           const struct sw_schema *to);
/* Recomputes which records of `h` are replaced by newer ones, in the streams whose replacement
 * settings differ in the new schema. */
void sw_history_resolve_converted(struct sw_history *h, const struct sw_schema *from,
                                  const struct sw_schema *to);

#endif
