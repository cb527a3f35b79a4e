/* payers.h - reads the lists on which the paying offices report who receives a benefit.
 * `stream` is the type of a list's rows. Whatever is dated after today does not count. */
#ifndef ENGINE_STATE_PAYERS_H
#define ENGINE_STATE_PAYERS_H

#include "core/engine/state/subjects.h"

/* Returns the day of the newest entry (entries.h) for the person, or for anybody of the
 * household if `person` is SW_NONE. Returns SW_DAY_NEVER if there is none, or if the entry, the
 * last whole list and the last sign of the list's capture are all over 400 days old. */
sw_day sw_payer_listed_on(const struct sw_engine *e, struct sw_arena *arena, uint16_t stream,
                          uint32_t household, uint32_t person);
/* Returns the day of the newest whole list that covers the household and is at most 400 days old,
 * or SW_DAY_NEVER. Only such a list shows that somebody does not receive a benefit. */
sw_day sw_payer_whole_on(const struct sw_engine *e, uint16_t stream, uint32_t household);
/* Notes that a captured change of a list has come today. */
void sw_payer_follow(struct sw_engine *e, const struct sw_stream *list);
/* Notes a feed's heartbeat, which vouches for those of its lists that are being captured. */
void sw_payers_renew(struct sw_engine *e, uint32_t feed);
/* Returns the number of areas with households for which there is no such list. */
uint32_t sw_payer_areas_missing(const struct sw_engine *e, uint16_t stream);

#endif
