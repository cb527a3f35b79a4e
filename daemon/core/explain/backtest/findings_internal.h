/* findings_internal.h - tells the staff's own findings from the data that rules get anyway. */
#ifndef EXPLAIN_BACKTEST_FINDINGS_INTERNAL_H
#define EXPLAIN_BACKTEST_FINDINGS_INTERNAL_H

#include "core/engine/evaluate/evaluate.h"

/* Returns the household about which staff have stated facts, costs or help on a form, or SW_NONE
 * for any other event. */
uint32_t sw_household_of_form(const struct sw_engine *e, const struct sw_envelope *env);
/* Returns the household in which a visit has found need, or SW_NONE for any other event. */
uint32_t sw_household_found_needy(const struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether an event of the engine holds the facts that a visitor has corrected. */
bool sw_is_correction(const struct sw_stream *st, const struct sw_own_event *row);
/* Checks whether the engine records events of this type for the course of a case: its alerts, its
 * measures and its end. */
bool sw_may_follow_finding(const struct sw_engine *e, const struct sw_stream *st);

#endif
