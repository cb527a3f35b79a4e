/* measure.h - the measures of help in a household's history, from its cases and from feeds.
 * Layer: view. */
#ifndef VIEW_MEASURE_H
#define VIEW_MEASURE_H

#include "core/result/result.h"

struct sw_delivered_measure {
    uint32_t household;
    struct sw_str kind; /* empty if the measure is not in the county's catalogue */
    struct sw_str label;
    int64_t amount; /* in fen, or 0 if it is unknown */
    sw_day day;
    sw_day ended; /* SW_DAY_NEVER unless its end was reported */
};
extern const struct sw_result_type sw_delivered_measure_type;

/* Calls `each` for every measure of the household with this index. */
void sw_delivered_measures(const struct sw_engine *e, uint32_t household,
                           void (*each)(void *ctx, const struct sw_delivered_measure *m),
                           void *ctx);
/* Writes the fields of sw_delivered_measure_type. */
void sw_delivered_measure_put(const struct sw_result *out, const struct sw_delivered_measure *m);

#endif
