/* awaited.h - says which families a leader should hear of by name: those whose red alert nobody has
 * settled, and those who were found in need and have had no help. */
#ifndef ENGINE_CASES_AWAITED_H
#define ENGINE_CASES_AWAITED_H

#include "core/engine/cases/cases.h"

enum sw_family_wait {
    AWAITS_FINDING, /* of an alert at the highest level; this includes a second person's review */
    AWAITS_HELP,
    AWAITS_NEITHER
};

/* Returns what the family of a case waits for now, the finding if it waits for both. Returns
 * AWAITS_NEITHER for a closed case, and for one about an area or an erased household. */
enum sw_family_wait sw_family_awaits(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the deadline has passed, even if the daemon was down and has not marked the case.
 */
bool sw_case_is_overdue(const struct sw_engine *e, const struct sw_case *c);

#endif
