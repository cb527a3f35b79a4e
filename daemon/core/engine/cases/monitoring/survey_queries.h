/* survey_queries.h - survey rounds, which measure how many needy families had no warning.
 * Layer: engine. */
#ifndef ENGINE_CASES_SURVEY_QUERIES_H
#define ENGINE_CASES_SURVEY_QUERIES_H

#include "core/model/visit_events.h"
#include <shouwang/engine/engine.h>

/* Checks whether a running round has drawn the household, and no visit has rated its need since. */
bool sw_survey_awaits(const struct sw_engine *e, uint32_t household);

#endif
