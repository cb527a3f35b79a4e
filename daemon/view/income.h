/* income.h - one household's income figures, for the pages that describe it. Private to engine/ and
 * explain/. */
#ifndef ENGINE_INCOME_H
#define ENGINE_INCOME_H

#include "engine/state/state.h"
#include <shouwang/engine/income.h>

/* Writes the member "income" for a household: "text", which says everything in Chinese, "below",
 * and those of "left", "left_own" and "line" that are known, in yuan. Writes nothing for an area, a
 * merged or erased household, or rules without an income line. Invalidates the frame from the last
 * sw_frame_for() call. */
void sw_income_put(struct sw_engine *view, uint32_t subject, struct sw_jw *w);

#endif
