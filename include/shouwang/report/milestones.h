/* milestones.h - what happened to households in each month, for the monthly report.
 * Layer: report. statistics.h counts a case in the month in which it opened. Here each milestone
 * counts in the month in which it was reached. */
#ifndef SHOUWANG_REPORT_MILESTONES_H
#define SHOUWANG_REPORT_MILESTONES_H

#include <shouwang/base/zone.h>
#include <shouwang/store/query.h>

/* The things that can happen to a household and that the monthly report counts. A case reaches each
 * of these milestones at most once per month. */
enum sw_milestone_kind {
    SW_MILESTONE_ALERT,    /* the case opened, and was not withdrawn in the same month */
    SW_MILESTONE_TRUE,     /* the month's last visit confirmed the alert */
    SW_MILESTONE_NOT_TRUE, /* the month's last visit found the alert untrue */
    SW_MILESTONE_HELPED,   /* a measure was taken, or a visit found the household already helped */
    SW_MILESTONE_CLEARED,  /* one person proposed that the risk is over, and another agreed */
    SW_MILESTONE_RELAPSED, /* the risk returned after it was cleared */
    /* the household was registered as monitored without having had a case in the preceding year */
    SW_MILESTONE_MISSED,
    SW_MILESTONE_KINDS
};

struct sw_milestone {
    enum sw_milestone_kind kind;
    /* month in which the milestone was reached, as year * 12 + month, with January as 0 */
    int32_t month;
    struct sw_str household; /* the household's id */
    struct sw_str area;      /* the village's code when the case was last stored */
    /* name of the rule that gave the alert the most points; empty if unknown */
    struct sw_str rule;
};

/* Passes the milestones of all households to `row`, in no particular order. Strings are valid
 * during the callback. Cases about areas are left out. Reads every step, at about 10 µs each, and
 * returns the database's error if that fails. */
enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 void (*row)(void *ctx, const struct sw_milestone *m), void *ctx,
                                 struct sw_err *err);

#endif
