/* figures.h - what became of alerts, counted from the record: the figures supervisors ask for.
 * Layer: store. One pass over cases and steps (about 10 µs a step), nothing kept in between, so
 * they equal a recount by definition. Cases count by the month in which they opened, missed
 * households by the month in which they were found (not by rule or level: they had none). There is
 * no way to count by person: figures are to find noisy rules and places without help, not to rank.
 */
#ifndef SHOUWANG_REPORT_STATISTICS_H
#define SHOUWANG_REPORT_STATISTICS_H

#include <shouwang/base/zone.h>
#include <shouwang/store/query.h>

enum sw_stat {
    SW_STAT_OPENED,      /* cases */
    SW_STAT_OPEN,        /* of them not over yet */
    SW_STAT_ANSWERED,    /* somebody answered, whatever it was: an act of a case's life */
    SW_STAT_TIMED,       /* had a deadline when they were answered, or it has passed unanswered */
    SW_STAT_IN_TIME,     /* of the timed: answered before it */
    SW_STAT_OVERDUE,     /* a deadline passed at least once */
    SW_STAT_VISITS,      /* answers from a visit, those that met nobody among them; the same
                              answer of the same person within the hour is the same visit */
    SW_STAT_VERIFIED,    /* cases with an outcome of a visit; true + not true */
    SW_STAT_TRUE,        /* the last word was: it is so (needs help, or is helped) */
    SW_STAT_NOT_TRUE,    /* the last word was: it is not so */
    SW_STAT_PASSED_UP,   /* handed to the next area upwards */
    SW_STAT_UNOWNED,     /* nobody owns it now */
    SW_STAT_TEXTS,       /* text messages about them */
    SW_STAT_UNDELIVERED, /* of them: refused, expired or never delivered by the operator */
    SW_STAT_MISSED,      /* households found by another way, without a case in the year before */
    SW_STAT_ASKED,       /* questions whether a household copes that went out */
    SW_STAT_VOTES,       /* answers to them: one of a person and case, also “cannot say” */
    SW_STAT_COMPARED, /* of them: “copes” or “does not”, before a visit said what it found */
    SW_STAT_AGREED,   /* … and the visit found the same */
    /* How well people judge is seen where somebody went whatever they said: so many had judged a
     * household in need and said so, and one that copes. */
    SW_STAT_NEEDY,
    SW_STAT_NEEDY_SEEN,
    SW_STAT_COPING,
    SW_STAT_COPING_SEEN,
    SW_STAT_SAMPLED,    /* visited after it had ended because people said that they cope */
    SW_STAT_OVERLOOKED, /* … and found in need */
    SW_STATS
};
const char *sw_stat_name(enum sw_stat f); /* "opened", "in_time" … */

enum sw_grouping {
    SW_GROUP_ALL,
    SW_GROUP_BY_MONTH, /* "2026-11" */
    SW_GROUP_BY_LEVEL, /* the highest it had */
    SW_GROUP_BY_RULE,  /* each cause it opened with: a case counts with several */
    SW_GROUP_BY_ROLE,  /* what its owner was when it opened: people.yaml; empty: nobody owned it */
    SW_GROUP_BY_TOWN,  /* nine digits of the area's code */
    SW_GROUP_BY_VILLAGE,
    SW_GROUPINGS
};
const char *sw_grouping_name(enum sw_grouping by); /* "month" */

struct sw_stats_filter {
    enum sw_grouping by;
    sw_time from, until; /* opened in [from, until) */
    struct sw_str area;  /* prefix of the code, empty: any */
    struct sw_str codes; /* beside those of `area`, these too: a JSON array; empty: none */
    const struct sw_zone *zone;
    sw_time now;
    uint64_t *all; /* gets SW_STATS of all rows together, each case once; NULL: not wanted */
};

struct sw_stats_row {
    struct sw_str key;   /* empty: SW_GROUP_ALL, or not known */
    struct sw_str label; /* the place, the rule's label; may be empty */
    uint64_t n[SW_STATS];
};

/* Rows in order of their keys; strings are valid during the call. */
enum sw_code sw_query_stats(struct sw_query *q, const struct sw_stats_filter *f,
                            void (*row)(void *ctx, const struct sw_stats_row *r), void *ctx,
                            struct sw_err *err);

#endif
