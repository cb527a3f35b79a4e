/* clock.h - reads the system's clocks.
 * Layer: base. Reading a clock counts as I/O: lang, model, rules, engine and explain receive the
 * time as an argument and must not call these functions (tests/tools/lint/pure checks this). */
#ifndef BASE_CLOCK_H
#define BASE_CLOCK_H

#include <shouwang/base/def.h>

/* Returns the wall-clock time in microseconds since 1970. The value jumps when the system time is
 * set, so do not use it to measure durations. */
sw_time sw_realtime(void);
/* Returns microseconds since an arbitrary start. The value never decreases; use it for timeouts
 * and durations. */
sw_time sw_monotonic(void);
/* Returns the microseconds since the machine booted, including time spent suspended. Setting the
 * system time does not affect it. Use it for periods that people experience, such as an expiry. */
sw_time sw_uptime(void);

#endif
