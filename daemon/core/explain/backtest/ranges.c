/* ranges.c - turns a backtest's counts into estimates with a range.
 *
 * Recorded cases are certain. The range covers the estimated ones, with two standard deviations on
 * each side. */
#include "base/share.h"
#include "core/explain/backtest/backtest_internal.h"
#include <math.h>

/* The assumed relative error of the method itself, for example because new alerts are about other
 * families than those that the rates were measured on. */
#define METHOD_ERROR 0.05

static double square(double x)
{
    return x * x;
}

/* Returns `expected` with the range for this variance, limited to the range `least` to `most`. */
static struct sw_estimate around(double expected, double variance, double least, double most)
{
    double margin = 2 * sqrt(variance);

    return (struct sw_estimate){llround(expected), llround(fmax(least, expected - margin)),
                                llround(fmin(most, expected + margin))};
}

struct sw_estimate sw_backtest_visits(const struct sw_backtest_result *r, size_t value)
{
    const double *t = r->tally[value];
    double certain = t[SW_TALLY_VISITS] - t[SW_TALLY_POLLED_VISITS];
    /* Chance enters twice: in the votes that were drawn, and in those that people would give. */
    double by_chance = 2 * t[SW_TALLY_DRAWN_VARIANCE] + t[SW_TALLY_NEW_VISITS];
    double by_rates = square(t[SW_TALLY_DRAWN_MEAN]) / (r->needy_votes + 1);

    if (r->votes < SW_SHARE_LEAST) /* Any of the families that are asked about may be visited. */
        return around(t[SW_TALLY_VISITS], INFINITY, certain,
                      certain + fmax(t[SW_TALLY_POLLS], t[SW_TALLY_POLLED_VISITS]));
    return around(t[SW_TALLY_VISITS],
                  by_chance + by_rates + square(METHOD_ERROR * t[SW_TALLY_NEW_VISITS]), 0,
                  INFINITY);
}

struct sw_estimate sw_backtest_questions(const struct sw_backtest_result *r, size_t value)
{
    const double *t = r->tally[value];
    double estimated = t[SW_TALLY_NEW_QUESTIONS];

    return around(t[SW_TALLY_QUESTIONS], 2 * estimated + square(METHOD_ERROR * estimated),
                  t[SW_TALLY_QUESTIONS] - estimated, INFINITY);
}

struct sw_estimate sw_backtest_found(const struct sw_backtest_result *r, size_t value)
{
    double found = 0;
    double drawn = 0;

    for (uint32_t i = 0; i < r->families.n; i++) {
        found += r->families.at[i].by[value].is_found;
        drawn += r->families.at[i].by[value].is_drawn;
    }
    /* The variance of one yes-or-no outcome is at most a quarter. */
    return around(found, drawn / 4, 0, r->families.n);
}
