/* statistics.h - counts what became of alerts: answers, visits, findings and messages.
 * Layer: report.
 *
 * Every query counts the stored cases and steps again, at about 10 µs per step, so no stored total
 * can be out of date. A case counts in the month in which it opened. A missed household counts in
 * the month in which it was found, and under no rule, level or role. Grouping by person is left out
 * on purpose: the statistics are for finding noisy rules and areas without help, not for ranking
 * staff. */
#ifndef SHOUWANG_REPORT_STATISTICS_H
#define SHOUWANG_REPORT_STATISTICS_H

#include <shouwang/base/zone.h>
#include <shouwang/store/query.h>

enum sw_stat {
    SW_STAT_OPENED,   /* cases that were opened */
    SW_STAT_OPEN,     /* cases that are not closed yet */
    SW_STAT_ANSWERED, /* cases with any answer from a person */
    /* cases that count for punctuality: they had a deadline, and were either answered or have
     * passed it */
    SW_STAT_TIMED,
    SW_STAT_IN_TIME, /* cases that were answered by their deadline */
    SW_STAT_OVERDUE, /* cases that passed a deadline at least once */
    /* Visits, including those that found no one at home. The same answer from the same person
     * within an hour counts as one visit. */
    SW_STAT_VISITS,
    /* cases with a finding from a visit: SW_STAT_TRUE plus SW_STAT_NOT_TRUE */
    SW_STAT_VERIFIED,
    SW_STAT_TRUE,     /* cases whose last finding was "needs help" or "already helped" */
    SW_STAT_NOT_TRUE, /* cases whose last finding was "not true" */
    /* cases that were escalated to the next higher area, such as from a village to its township */
    SW_STAT_PASSED_UP,
    SW_STAT_UNOWNED, /* open cases that have no owner now */
    SW_STAT_TEXTS,   /* text messages about the cases */
    /* messages that were rejected, expired or failed at the mobile network operator */
    SW_STAT_UNDELIVERED,
    SW_STAT_MISSED, /* households found in need with no case in the preceding year */
    SW_STAT_ASKED,  /* questions sent to informants on whether a household copes */
    SW_STAT_VOTES,  /* informants' votes, one per person and case, including "unsure" */
    /* informants' votes, other than "unsure", that can be compared with a later visit's finding */
    SW_STAT_COMPARED,
    SW_STAT_AGREED, /* informants' votes that matched the finding of a later visit */
    /* This count and the next three measure the informants' accuracy. They include only spot
     * checks, where the household was visited regardless of the votes. */
    /* in spot checks, informants' votes on households that the visit found in need */
    SW_STAT_NEEDY,
    /* in spot checks, votes that correctly said that a household is in need */
    SW_STAT_NEEDY_SEEN,
    /* in spot checks, informants' votes on households that the visit found to cope */
    SW_STAT_COPING,
    SW_STAT_COPING_SEEN, /* in spot checks, votes that correctly said that a household copes */
    /* cases that were visited after informants' votes that the household copes had closed them */
    SW_STAT_SAMPLED,
    /* cases closed by votes that the household copes, in which a later visit found need */
    SW_STAT_OVERLOOKED,
    SW_STATS
};
/* Returns a count's name in JSON and CSV, such as "in_time". The string is static. */
const char *sw_stat_name(enum sw_stat stat);

enum sw_grouping {
    SW_GROUP_ALL,      /* no grouping: all cases count in a single row */
    SW_GROUP_BY_MONTH, /* by the month in which the case opened, with keys such as "2026-11" */
    SW_GROUP_BY_LEVEL, /* by the level with which the case opened */
    SW_GROUP_BY_RULE,  /* by rule: a case counts under each cause with which it opened */
    /* by the role of the case's first owner in people.yaml; the key is empty for no owner */
    SW_GROUP_BY_ROLE,
    SW_GROUP_BY_TOWN, /* by township, which is the first nine digits of the area code */
    SW_GROUP_BY_VILLAGE,
    SW_GROUPINGS
};
/* Returns a grouping's name, such as "month". The string is static. */
const char *sw_grouping_name(enum sw_grouping by);

struct sw_stats_filter {
    enum sw_grouping by;
    sw_time from, until; /* only cases opened in [from, until) */
    struct sw_str area;  /* only cases whose area code begins with this; empty matches all */
    /* JSON array of area codes that match in addition to the prefix `area`; may be empty */
    struct sw_str codes;
    const struct sw_zone *zone;
    sw_time now;
    uint64_t *all; /* receives SW_STATS totals, with each case counted once; may be NULL */
};

struct sw_stats_row {
    /* the group's month, level, rule, role or area code; empty for SW_GROUP_ALL or if unknown */
    struct sw_str key;
    struct sw_str label; /* the name of the village, rule, level or role; may be empty */
    uint64_t n[SW_STATS];
};

/* Passes one row per group to `row`, in order of key. Strings are valid during the callback. On a
 * database error it passes no rows and returns the error. */
enum sw_code sw_query_stats(struct sw_query *q, const struct sw_stats_filter *f,
                            void (*row)(void *ctx, const struct sw_stats_row *r), void *ctx,
                            struct sw_err *err);

#endif
