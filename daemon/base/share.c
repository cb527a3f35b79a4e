/* share.c - the Wilson score interval. Source: E. B. Wilson, "Probable inference", 1927. */
#include "base/share.h"
#include <math.h>

/* The z-score of a two-sided 90% confidence interval. */
#define NINE_OF_TEN 1.6448536269514722

struct sw_share_span sw_share_span(uint64_t part, uint64_t whole)
{
    const double z2 = NINE_OF_TEN * NINE_OF_TEN;
    const double k = (double)part;
    const double n = (double)whole;
    double half;

    if (whole == 0)
        return (struct sw_share_span){0, 1};
    half = NINE_OF_TEN * sqrt(k * (n - k) / n + z2 / 4);
    return (struct sw_share_span){.low = part == 0 ? 0 : (k + z2 / 2 - half) / (n + z2),
                                  .high = part >= whole ? 1 : (k + z2 / 2 + half) / (n + z2)};
}
