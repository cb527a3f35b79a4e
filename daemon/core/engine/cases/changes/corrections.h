/* corrections.h - what a case has to know when a record is corrected or a cause goes away. */
#ifndef ENGINE_CASES_CORRECTIONS_H
#define ENGINE_CASES_CORRECTIONS_H

#include "core/engine/cases/cases.h"

/* Lets a household's event take the place of the one that it corrects, if that was the large cost
 * which the open case has announced. Call it before the household is evaluated, so that the cost is
 * not taken for retracted. */
void sw_case_follow_corrected_cost(struct sw_engine *e, const struct sw_event *ev);
/* Checks whether the case has already outlasted its level once, while its visit was owed. Its cause
 * then had only aged, so the visit stays owed even if a later cause ends. */
bool sw_case_has_aged_cause(const struct sw_engine *e, const struct sw_case *c);

#endif
