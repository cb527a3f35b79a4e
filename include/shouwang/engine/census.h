/* census.h - the few properties by which the monthly report counts households.
 * Layer: engine. */
#ifndef SHOUWANG_ENGINE_CENSUS_H
#define SHOUWANG_ENGINE_CENSUS_H

#include <shouwang/engine/engine.h>

struct sw_census_row {
    struct sw_str id;
    struct sw_str area; /* the village's code */
    struct sw_str town; /* the township's name */
    struct sw_str kind; /* the label of the fact `kind`; empty if unknown */
    uint32_t persons;
    bool is_monitored;
    bool has_owner; /* set only for a monitored household */
};

/* Calls `each` for the households of sw_engine_households(), in a fraction of its time. The strings
 * are valid only during the callback. */
void sw_engine_census(const struct sw_engine *e,
                      void (*each)(void *ctx, const struct sw_census_row *row), void *ctx);

#endif
