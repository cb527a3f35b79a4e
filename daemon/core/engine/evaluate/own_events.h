/* own_events.h - records an event of the engine that has fields of its own. */
#ifndef ENGINE_EVALUATE_OWN_EVENTS_H
#define ENGINE_EVALUATE_OWN_EVENTS_H

#include "core/engine/state/state.h"

/* Records an event of the household as of now, unless the stream has one with this id. `fields` is
 * a JSON object. */
void sw_record_event(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                     struct sw_str id, struct sw_str fields);
/* Returns the key under which a history has the engine's event with this id. */
uint64_t sw_own_event_key(struct sw_engine *e, const struct sw_stream *st, struct sw_str id);
/* Removes the engine's event with this id. `st` is NULL if the schema lacks its type. */
void sw_retract_event(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                      struct sw_str id);
/* Removes the household's `family.named` event of a day. The rules must have that type. */
void sw_retract_lead(struct sw_engine *e, uint32_t household, sw_day day);
/* Removes the events of sw_record_self_report() from the input with this number. */
void sw_retract_self_report(struct sw_engine *e, uint32_t household, int64_t input);
/* Removes the `family.named` events behind the subject's causes, after a visit has found them
 * untrue. With `only_newest`, does so only if no other cause is newer. */
void sw_retract_reports(struct sw_engine *e, uint32_t subject, bool only_newest);

#endif
