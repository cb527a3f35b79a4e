/* forecast.h - turns a copy of the engine into a forecast, which is never stored. */
#ifndef ENGINE_STATE_FORECAST_H
#define ENGINE_STATE_FORECAST_H

#include "core/engine/engine_struct.h"

/* Makes the engine write no more rows of its decisions. Unless `area` is SW_NONE, time then passes
 * only inside that area, and for the areas that contain it. This cannot be undone. */
void sw_forecast_begin(struct sw_engine *e, uint32_t area);
/* Checks whether the engine is the forecast of one area. */
bool sw_is_local_forecast(const struct sw_engine *e);
/* Checks whether the engine is the forecast of an area that leaves the subject out. */
bool sw_stands_still(const struct sw_engine *e, uint32_t subject);

#endif
