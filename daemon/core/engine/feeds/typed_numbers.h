/* typed_numbers.h - identity numbers that one account has registered, and nobody has confirmed.
 *
 * Such a number brings the departments' records at once, so that the alert goes out. But it may be
 * a stranger's, so nobody reads those records until a second person has approved it. A decline or
 * expiry leaves them withheld, and retyping the number asks again. All this follows from the
 * log, and is noted in the household's history. */
#ifndef ENGINE_FEEDS_TYPED_NUMBERS_H
#define ENGINE_FEEDS_TYPED_NUMBERS_H

#include "core/engine/state/state.h"

/* Notes that the number in a person's register event is only typed, or else that it is confirmed.
 * Does nothing for an event without a number. */
void sw_typed_number_note(struct sw_engine *e, const struct sw_envelope *env, bool is_confirmed);
/* Checks whether a number, given as its pseudonym, awaits confirmation in this household. */
bool sw_number_is_typed(const struct sw_engine *e, uint32_t household, struct sw_str number);
/* Keeps a replaced number from becoming an alias if nobody had confirmed it. `before` is a person's
 * number before a register event, as an id in sw_registry.idno, or SW_NONE. */
void sw_typed_number_follow_change(struct sw_engine *e, uint32_t before);
/* Notes it if an event has reached its household through a typed number. */
void sw_typed_number_follow_event(struct sw_engine *e, const struct sw_envelope *env,
                                  const struct sw_event *ev);
/* Checks whether a subject is a household that has records through a typed number. */
bool sw_has_unconfirmed_records(const struct sw_engine *e, uint32_t subject);

#endif
