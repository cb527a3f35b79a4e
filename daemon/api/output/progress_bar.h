/* progress_bar.h - the one progress bar of the command-line tool.
 *
 * It is drawn on stderr, and only if that is a terminal. A thread renews its elapsed time, so that
 * work which cannot report for a while is still seen to run. Layer: api. */
#ifndef OUTPUT_PROGRESS_BAR_H
#define OUTPUT_PROGRESS_BAR_H

#include <shouwang/base/str.h>

/* Checks whether stderr is a terminal that can show the bar. */
bool sw_progress_bar_is_visible(void);
/* Shows that `done` of `total` units are done. With a `total` of 0 the share is unknown, and with
 * 100 the units are not shown. It is cheap enough to call for every unit. */
void sw_progress_bar_show(struct sw_str title, uint64_t done, uint64_t total);
/* Removes the bar until it is shown again. Call it before printing anything else. */
void sw_progress_bar_hide(void);

#endif
