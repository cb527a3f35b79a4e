/* restore.h - what the service needs from the engine to continue after a restore.
 * Layer: engine. */
#ifndef ENGINE_RESTORE_H
#define ENGINE_RESTORE_H

#include <shouwang/engine/engine.h>

/* The series of numbers that people and gateways quote, and that a restore must not give again. */
enum sw_series {
    SW_SERIES_CASE,
    SW_SERIES_APPLICATION,
    SW_SERIES_REVIEW,
    SW_SERIES_MESSAGE, /* the first part of a message's id */
    SW_SERIES
};

struct sw_numbers {
    int64_t of[SW_SERIES];
};

/* Returns the lowest unused number of each series. */
struct sw_numbers sw_engine_next_numbers(const struct sw_engine *e);

#endif
