/* share.h - the confidence interval of a proportion measured in a small sample.
 * Layer: base. Pure. */
#ifndef BASE_SHARE_H
#define BASE_SHARE_H

#include <stdint.h>

/* The smallest sample size from which a conclusion should be drawn. */
enum { SW_SHARE_LEAST = 30 };

/* A confidence interval for a proportion. Both limits are between 0 and 1. */
struct sw_share_span {
    double low, high;
};
/* Returns the 90% Wilson score interval for `part` successes in `whole` trials. Unlike the normal
 * approximation, it is also accurate near 0 and 1. An empty sample gives 0 to 1. */
struct sw_share_span sw_share_span(uint64_t part, uint64_t whole);

#endif
