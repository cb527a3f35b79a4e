/* happened.h - what became of families month by month, read off the record of cases.
 * Layer: store. One pass over cases and steps (about 10 µs a step). Figures (figures.h) follow a
 * case from the month in which it opened; here each thing counts in the month in which it happened,
 * as monthly reports want it. */
#ifndef SHOUWANG_REPORT_MILESTONES_H
#define SHOUWANG_REPORT_MILESTONES_H

#include <shouwang/base/zone.h>
#include <shouwang/store/query.h>

/* Each once a month and case. */
enum sw_milestone_kind {
    SW_MILESTONE_ALERT,    /* a case began; not one that was withdrawn in the same month */
    SW_MILESTONE_TRUE,     /* the last word of a visit in that month was: it is so */
    SW_MILESTONE_NOT_TRUE, /* … it is not so */
    SW_MILESTONE_HELPED,   /* a measure was taken, or it was found that the family is helped */
    SW_MILESTONE_CLEARED,  /* the risk is over: one proposed it, another agreed */
    SW_MILESTONE_RELAPSED, /* it came back after that */
    SW_MILESTONE_MISSED,   /* registered as monitored without a case in the year before */
    SW_MILESTONE_KINDS
};

struct sw_milestone {
    enum sw_milestone_kind what;
    int32_t month;           /* year * 12 + month, January being 0 */
    struct sw_str household; /* its id */
    struct sw_str area;      /* the village's code when it was last written */
    struct sw_str rule;      /* the cause with the most points at the alert; empty: not known */
};

/* In no particular order; strings are valid during the call. Cases of places are left out. */
enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 void (*row)(void *ctx, const struct sw_milestone *h), void *ctx,
                                 struct sw_err *err);

#endif
