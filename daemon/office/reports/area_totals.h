/* area_totals.h - counts households and open cases in each of the reader's areas.
 * Layer: view. */
#ifndef VIEW_AREA_TOTALS_H
#define VIEW_AREA_TOTALS_H

#include "core/result/result.h"

extern const struct sw_result_type sw_area_totals_type;

/* Writes one element for each area. No personal data is included. This evaluates every household
 * that has no cadre, so it is too slow for the event loop. */
void sw_area_totals_put(const struct sw_result *out);

#endif
