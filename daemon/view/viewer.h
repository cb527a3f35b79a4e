/* viewer.h - helpers shared by the files that implement shouwang/engine/viewer.h. Private to
 * engine/. */
#ifndef VIEW_VIEWER_H
#define VIEW_VIEWER_H

#include "engine/viewer.h"
#include "view/cells.h"
#include <shouwang/view/household.h>

/* Opens a read-only view of the engine at the time of the web user's request. Close it with
 * sw_view_close(). */
struct sw_engine *sw_viewer_view(const struct sw_engine *e, const struct sw_viewer *v);
/* Checks whether the case waits for an approval or ruling that the user `v` may give. Any officer
 * at the level of the case's owner may give it, so that either of two county officers can
 * decide. */
bool sw_viewer_approves(struct sw_engine *view, const struct sw_viewer *v, uint32_t index);
/* Returns the last four characters of a household id, as a slice of `id`. */
struct sw_str sw_viewer_tail(struct sw_str id);

/* Writes the members of sw_viewer_household_row() for the household with this index. */
void sw_household_row(struct sw_engine *view, uint32_t household, struct sw_jw *w);

/* Writes what an approver needs to know of a household, as members of the open object: "kind",
 * "size", "members", the figures of income and costs, and "assets", each with "label" and "text".
 * `with_idno` adds the members' identity numbers. */
void sw_household_means(struct sw_engine *view, uint32_t household, bool with_idno,
                        struct sw_jw *w);

/* Returns an array with one byte for each household, which is not 0 for the current households of
 * the viewer's set SW_HOUSEHOLDS_OWN. The caller frees it. */
uint8_t *sw_own_households(const struct sw_engine *e, const struct sw_viewer *v);

/* Returns the number of a household's members as the register states it, or else the number of its
 * registered persons. */
uint32_t sw_household_size(const struct sw_engine *e, uint32_t household);

/* Checks whether a notice of the case is held by the storm or silence with this number. Number 0
 * matches any. */
bool sw_case_waits_for(const struct sw_engine *e, const struct sw_case *c, enum sw_wait what,
                       uint32_t number);

#endif
