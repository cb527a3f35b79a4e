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
    SW_STAT_OPENED,   /* cases */
    SW_STAT_OPEN,     /* cases that are not closed yet */
    SW_STAT_ANSWERED, /* cases with any answer from a person */
    SW_STAT_TIMED,    /* cases that had a deadline when answered, or passed one unanswered */
    SW_STAT_IN_TIME,  /* timed cases that were answered by the deadline */
    SW_STAT_OVERDUE,  /* cases that passed a deadline at least once */
    /* Visits, including those that found no one at home. The same answer from the same person
     * within an hour counts as one visit. */
    SW_STAT_VISITS,
    SW_STAT_VERIFIED,    /* cases with a finding from a visit: the sum of the next two */
    SW_STAT_TRUE,        /* cases whose last finding was "needs help" or "already helped" */
    SW_STAT_NOT_TRUE,    /* cases whose last finding was "not true" */
    SW_STAT_PASSED_UP,   /* cases handed to the next higher area */
    SW_STAT_UNOWNED,     /* open cases that have no owner now */
    SW_STAT_TEXTS,       /* text messages about the cases */
    SW_STAT_UNDELIVERED, /* messages that were rejected, expired or failed at the operator */
    SW_STAT_MISSED,      /* households found in need with no case in the preceding year */
    SW_STAT_ASKED,       /* questions sent to informants on whether a household copes */
    SW_STAT_VOTES,       /* answers to those questions, one per person and case, even "unsure" */
    SW_STAT_COMPARED,    /* votes other than "unsure" that a visit's finding followed */
    SW_STAT_AGREED,      /* compared votes that matched the finding */
    /* The next four measure the informants' accuracy. They count the compared votes of spot checks,
     * where the household was visited regardless of the votes. */
    SW_STAT_NEEDY,       /* votes on households found in need */
    SW_STAT_NEEDY_SEEN,  /* correct votes on households found in need */
    SW_STAT_COPING,      /* votes on households found to cope */
    SW_STAT_COPING_SEEN, /* correct votes on households found to cope */
    SW_STAT_SAMPLED,     /* cases visited after votes of "copes" had closed them */
    SW_STAT_OVERLOOKED,  /* sampled cases in which the visit found need */
    SW_STATS
};
/* Returns a count's name in JSON and CSV, such as "in_time". The string is static. */
const char *sw_stat_name(enum sw_stat stat);

enum sw_grouping {
    SW_GROUP_ALL,      /* a single row */
    SW_GROUP_BY_MONTH, /* keys such as "2026-11" */
    SW_GROUP_BY_LEVEL, /* the level with which the case opened */
    SW_GROUP_BY_RULE,  /* a case counts under each cause with which it opened */
    SW_GROUP_BY_ROLE,  /* the first owner's role in people.yaml; an empty key for no owner */
    SW_GROUP_BY_TOWN,  /* the first nine digits of the area code */
    SW_GROUP_BY_VILLAGE,
    SW_GROUPINGS
};
/* Returns a grouping's name, such as "month". The string is static. */
const char *sw_grouping_name(enum sw_grouping by);

struct sw_stats_filter {
    enum sw_grouping by;
    sw_time from, until; /* only cases opened in [from, until) */
    struct sw_str area;  /* a prefix of the area code; empty matches all */
    struct sw_str codes; /* a JSON array of area codes that match too; may be empty */
    const struct sw_zone *zone;
    sw_time now;
    uint64_t *all; /* receives SW_STATS totals, with each case counted once; may be NULL */
};

struct sw_stats_row {
    struct sw_str key;   /* empty for SW_GROUP_ALL, or if the value is unknown */
    struct sw_str label; /* the name of the village, rule, level or role; may be empty */
    uint64_t n[SW_STATS];
};

/* Passes one row per group to `row`, in order of key. Strings are valid during the callback. On a
 * database error it passes no rows and returns the error. */
enum sw_code sw_query_stats(struct sw_query *q, const struct sw_stats_filter *f,
                            void (*row)(void *ctx, const struct sw_stats_row *r), void *ctx,
                            struct sw_err *err);

#endif
