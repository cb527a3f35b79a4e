/* forecast.c - decides for which subjects time passes in a forecast. */
#include "core/engine/state/forecast.h"
#include "core/engine/state/schedule.h"
#include "core/engine/state/state.h"

void sw_forecast_begin(struct sw_engine *e, uint32_t area)
{
    e->ctx.is_forecast = true;
    e->ctx.forecast_area = area;
    if (area != SW_NONE)
        sw_keep_due_in(e, area);
}

bool sw_is_local_forecast(const struct sw_engine *e)
{
    return e->ctx.is_forecast && e->ctx.forecast_area != SW_NONE;
}

bool sw_stands_still(const struct sw_engine *e, uint32_t subject)
{
    const uint32_t area = e->ctx.forecast_area;

    if (!sw_is_local_forecast(e) || sw_area_within(&e->registry, sw_place_of(e, subject), area))
        return false;
    return !sw_is_area(subject) || !sw_area_within(&e->registry, area, sw_area_of(subject));
}
