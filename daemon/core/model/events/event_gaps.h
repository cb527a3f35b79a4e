/* event_gaps.h - keeps the values of a record about which its correction is silent. */
#ifndef MODEL_EVENT_GAPS_H
#define MODEL_EVENT_GAPS_H

#include <shouwang/model/event.h>

/* Returns the text of an event with data, in `arena`, with the values that it lacks taken from the
 * record `old`. Returns an empty text if that record adds nothing. */
struct sw_str sw_event_fill_gaps(const struct sw_envelope *env, const struct sw_event *old,
                                 struct sw_arena *arena);

#endif
