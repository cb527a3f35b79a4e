/* corrections.h - keeps a case informed of a record that is corrected rather than taken back. */
#ifndef ENGINE_CASES_CORRECTIONS_H
#define ENGINE_CASES_CORRECTIONS_H

#include "core/engine/cases/cases.h"

/* Lets a household's event take the place of the one that it corrects, if that was the large cost
 * which the open case has announced. Call it before the household is evaluated, so that the cost is
 * not taken for retracted. */
void sw_case_follow_corrected_cost(struct sw_engine *e, const struct sw_event *ev);

#endif
