/* statistics.h - counts what became of alerts: answers, visits, findings and messages.
 *
 * They are counted from the outlines. Alerts, visits, findings and messages count in the month in
 * which they happened, and under the rules, level and role of the case's latest alert. Alerts and
 * findings are the figures of the monthly report (courses.h), so a household counts once a month.
 * Everything else is about a case as a whole, and counts where the case opened. A missed household
 * counts in the month in which it was found, and under no rule, level or role. Grouping by person
 * is left out on purpose: the statistics are for finding noisy rules and areas without help, not
 * for ranking staff. */
#ifndef REPORTS_STATISTICS_H
#define REPORTS_STATISTICS_H

#include "office/courses/courses.h"

enum sw_stat {
    SW_STAT_OPENED,   /* cases that were opened */
    SW_STAT_ALERTS,   /* SW_FIGURE_ALERTS */
    SW_STAT_OPEN,     /* cases that are not closed yet */
    SW_STAT_ANSWERED, /* cases with any answer from a person */
    /* The number of cases for which punctuality is measured: they had a deadline, and were either
     * answered or have passed it. */
    SW_STAT_TIMED,
    SW_STAT_IN_TIME, /* cases that were answered by their deadline */
    SW_STAT_OVERDUE, /* cases that passed a deadline at least once */
    /* Visits, including those that found no one at home. The same answer from the same person
     * within an hour counts as one visit. */
    SW_STAT_VISITS,
    SW_STAT_VERIFIED,     /* the sum of the next three */
    SW_STAT_TRUE,         /* SW_FIGURE_TRUE */
    SW_STAT_NOT_TRUE,     /* SW_FIGURE_NOT_TRUE */
    SW_STAT_WRONG_RECORD, /* SW_FIGURE_WRONG_RECORD */
    /* cases that were escalated to the next higher area, such as from a village to its township */
    SW_STAT_PASSED_UP,
    SW_STAT_UNOWNED, /* open cases that have no owner now */
    SW_STAT_TEXTS,   /* The number of text messages about the counted cases. */
    /* messages that were rejected, expired or failed at the mobile network operator */
    SW_STAT_UNDELIVERED,
    /* The number of households that the rules missed: they were found in need, but had no case in
     * the preceding year. */
    SW_STAT_MISSED,
    SW_STAT_ASKED, /* questions sent to informants on whether a household copes */
    SW_STAT_VOTES, /* informants' votes, one per person and case, including "unsure" */
    /* informants' votes, other than "unsure", that can be compared with a later visit's finding */
    SW_STAT_COMPARED,
    SW_STAT_AGREED, /* informants' votes that matched the finding of a later visit */
    /* The number of cases that were closed because informants voted that the household can cope,
     * and whose household was visited afterwards nevertheless. */
    SW_STAT_SAMPLED,
    /* cases closed by votes that the household copes, in which a later visit found need */
    SW_STAT_OVERLOOKED,
    SW_STATS
};

enum sw_grouping {
    SW_GROUP_ALL,      /* no grouping: all cases count in a single row */
    SW_GROUP_BY_MONTH, /* with keys such as "2026-11" */
    SW_GROUP_BY_LEVEL, /* by the level of the alert */
    /* Group the statistics by rule. An alert counts under each rule that held at its time. */
    SW_GROUP_BY_RULE,
    /* Group the statistics by the role, in people.yaml, of the owner at the alert. The group's key
     * is empty for cases without an owner. */
    SW_GROUP_BY_ROLE,
    /* Group the statistics by township, which is the first nine digits of the area code. */
    SW_GROUP_BY_TOWN,
    SW_GROUP_BY_VILLAGE,
    SW_GROUPINGS
};
/* Returns a grouping's name, such as "month". The string is static. */
const char *sw_grouping_name(enum sw_grouping by);

struct sw_stats_filter {
    enum sw_grouping by;
    /* Only what happened at or after `from`, and before `until`, is counted. Both begin a month,
     * or are 0 and INT64_MAX. */
    sw_time from, until;
    struct sw_str area; /* only cases whose area code begins with this; empty matches all */
    /* JSON array of area codes that match in addition to the prefix `area`; may be empty */
    struct sw_str codes;
    const struct sw_zone *zone;
    sw_time now;
    /* Unless NULL, an array that receives the total of each enum sw_stat over all groups of cases,
     * with each case counted once. */
    uint64_t *all;
};

struct sw_stats_row {
    /* The month, level, rule, role or area code whose cases this row of statistics counts. It is
     * empty if the cases are not grouped, or if that value is unknown. */
    struct sw_str key;
    /* The display name of the village, rule, level or role whose cases this row of statistics
     * counts. It may be empty. */
    struct sw_str label;
    uint64_t n[SW_STATS];
};

/* Counts the cases that `f` selects, in groups such as months or rules, and passes each group's
 * statistics to `row`, in order of key. Strings are valid during the callback. */
void sw_stats_count(const struct sw_outlines *all, const struct sw_stats_filter *f,
                    void (*row)(void *ctx, const struct sw_stats_row *r), void *ctx);

#endif
