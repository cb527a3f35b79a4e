/* scorecard.c - flags villages that answer "copes" too often. See scorecard.h. */
#include "office/report/scorecard.h"
#include "base/share.h"
#include <math.h>

/* The accepted probability that chance alone gets any village flagged as implausible. */
#define FALSE_FLAGS 0.05

/* Returns the probability of `k` or more successes in `n` trials that each succeed with probability
 * `p`, which must be above 0. */
static double binomial_tail(uint64_t k, uint64_t n, double p)
{
    double log_term = (double)n * log(p); /* of exactly n successes; it could underflow as such */
    double sum = exp(log_term);

    for (uint64_t i = n; i > k && p < 1; i--) {
        log_term += log((double)i / (double)(n - i + 1) * (1 - p) / p);
        sum += exp(log_term);
    }
    return sum;
}

enum sw_copes_flag sw_scorecard_flag(const uint64_t village[SW_STATS], const uint64_t all[SW_STATS],
                                     size_t n_villages)
{
    const uint64_t answers = village[SW_STAT_FIRST_VOTES];
    const uint64_t copes = village[SW_STAT_FIRST_COPES];
    /* The others' share is uncertain too, so take the highest that their answers allow. */
    const double usual =
        sw_share_span(all[SW_STAT_FIRST_COPES] - copes, all[SW_STAT_FIRST_VOTES] - answers).high;
    /* Bonferroni's correction: each village is one more chance of a false flag. */
    const bool is_implausible =
        binomial_tail(copes, answers, usual) * (double)n_villages < FALSE_FLAGS;

    if (copes == answers && (is_implausible || answers >= SW_SHARE_LEAST))
        return SW_COPES_ALWAYS;
    return is_implausible ? SW_COPES_OFTEN : SW_COPES_PLAUSIBLE;
}
