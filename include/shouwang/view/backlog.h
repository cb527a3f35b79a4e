/* backlog.h - the cases that wait for their township's visit budget. Layer: view. */
#ifndef SHOUWANG_VIEW_BACKLOG_H
#define SHOUWANG_VIEW_BACKLOG_H

#include <shouwang/view/resource.h>

extern const struct sw_result_type sw_backlog_type;

/* Writes the backlog or, during go-live, the cases that would form it now. Takes O(open cases). */
void sw_backlog_put(const struct sw_result *out, bool lists_cases);
/* Returns the longest wait of a red case for the visit budget, in working days; 0 if none waits.
 * Takes O(open cases). */
int32_t sw_backlog_longest_red(const struct sw_engine *e);

#endif
