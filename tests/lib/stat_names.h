/* stat_names.h - the names that scenarios and test output use for the counts of the statistics. */
#ifndef TESTS_STAT_NAMES_H
#define TESTS_STAT_NAMES_H

#include "office/reports/statistics.h"

static const char *const stat_names[SW_STATS] = {
    [SW_STAT_OPENED] = "opened",
    [SW_STAT_ALERTS] = "alerts",
    [SW_STAT_OPEN] = "open",
    [SW_STAT_ANSWERED] = "answered",
    [SW_STAT_TIMED] = "timed",
    [SW_STAT_IN_TIME] = "in_time",
    [SW_STAT_OVERDUE] = "overdue",
    [SW_STAT_VISITS] = "visits",
    [SW_STAT_VERIFIED] = "verified",
    [SW_STAT_TRUE] = "true",
    [SW_STAT_NOT_TRUE] = "not_true",
    [SW_STAT_WRONG_RECORD] = "wrong_record",
    [SW_STAT_PASSED_UP] = "passed_up",
    [SW_STAT_UNOWNED] = "unowned",
    [SW_STAT_TEXTS] = "texts",
    [SW_STAT_UNDELIVERED] = "undelivered",
    [SW_STAT_MISSED] = "missed",
    [SW_STAT_ASKED] = "asked",
    [SW_STAT_VOTES] = "votes",
    [SW_STAT_COMPARED] = "compared",
    [SW_STAT_AGREED] = "agreed",
    [SW_STAT_SAMPLED] = "sampled",
    [SW_STAT_OVERLOOKED] = "overlooked",
};

#endif
