/* held_events.h - events that are logged, but take effect only if a review item is approved.
 * Layer: engine. */
#ifndef ENGINE_HELD_EVENTS_H
#define ENGINE_HELD_EVENTS_H

#include "core/engine/review.h"

/* The types of the events that sw_held_next_step() returns. */
#define SW_HELD_APPLY   "held.apply"
#define SW_HELD_DISCARD "held.discard"

/* The attribute with which an event is logged if a part of it waits; see review/roll.h. */
#define HELD_PART "held"

/* Checks whether the last input was an event that is now held. */
bool sw_last_input_is_held(const struct sw_engine *e);
/* Returns the input that was just accepted in the form in which it must be logged. A held event may
 * have gained an attribute; its text is then valid as long as the input's effects. */
struct sw_input sw_input_as_logged(const struct sw_engine *e, struct sw_input in);
/* Checks whether a held form would register a person with the identity number `token`. */
bool sw_idno_is_held(struct sw_engine *e, struct sw_str token);
/* Returns the event that applies or discards held events whose item has ended, in `arena`, or an
 * empty text if there are none. The service submits it before any other event. */
struct sw_str sw_held_next_step(struct sw_engine *e, struct sw_arena *arena);

#endif
