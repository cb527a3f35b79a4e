/* scorecard.h - finds the villages that answer "copes" too often. It rates no person.
 * Layer: report. Pure. */
#ifndef REPORT_SCORECARD_H
#define REPORT_SCORECARD_H

#include "office/report/statistics.h"

enum {
    /* The fewest checked families from which the informants' accuracy is stated. It is low because
     * few are in need in one month; the confidence interval shows the uncertainty. */
    SW_SCORECARD_LEAST = 5
};

enum sw_copes_flag {
    SW_COPES_PLAUSIBLE,
    SW_COPES_OFTEN, /* more often than chance explains, given the share in the other villages */
    SW_COPES_ALWAYS /* every time, and either implausibly often or SW_SHARE_LEAST times or more */
};

/* Evaluates how often a village's first answer about a family was "copes". `village` has its
 * counts, and `all` the totals of the `n_villages` villages with answers, including this one. If
 * all villages answer alike, at most one report in twenty finds any of them implausible. */
enum sw_copes_flag sw_scorecard_flag(const uint64_t village[SW_STATS], const uint64_t all[SW_STATS],
                                     size_t n_villages);

#endif
