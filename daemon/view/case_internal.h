/* case_internal.h - questions about a case that several files of view/ ask. */
#ifndef VIEW_CASE_INTERNAL_H
#define VIEW_CASE_INTERNAL_H

#include "engine/viewer.h"
#include <shouwang/view/case.h>

/* Checks whether the case waits for an approval or ruling that the user `v` may give. Any officer
 * at the level of the case's owner may give it, so that either of two county officers can
 * decide. */
bool sw_viewer_approves(struct sw_engine *view, const struct sw_viewer *v, uint32_t index);

/* Checks whether a notice of the case is held by the storm or silence with this number. Number 0
 * matches any. */
bool sw_case_waits_for(const struct sw_engine *e, const struct sw_case *c, enum sw_wait what,
                       uint32_t number);

#endif
