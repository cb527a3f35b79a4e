/* step_text.h - a recorded step of a case as text. Layer: report. */
#ifndef REPORT_STEP_TEXT_H
#define REPORT_STEP_TEXT_H

#include "service/store/query.h"
#include <shouwang/base/json.h>
#include <shouwang/engine/effects.h>

/* Appends a step with its causes, the events behind them, and the state in which it left the case.
 * `in_brief` leaves out the parameters and facts that the rules read. The labels come from the
 * legends that the step cites, which are read through `q`. Returns the error if that fails. */
enum sw_code sw_step_text(struct sw_query *q, const struct sw_step_row *step, bool in_brief,
                          struct sw_buf *out, struct sw_err *err);
/* Returns what English output shows in place of a step's recorded text: what was sent, a delivery
 * status, or a person's own words. It is empty for the engine's sentences. `data` may be NULL. */
struct sw_str sw_step_english(const struct sw_step_row *step, const struct sw_json *data,
                              struct sw_arena *arena);

#endif
