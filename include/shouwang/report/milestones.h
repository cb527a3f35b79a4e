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
    /* For the monthly report: a household's case opened, and was not withdrawn in the same
     * month. */
    SW_MILESTONE_ALERT,
    /* For the monthly report: the month's last visit to a household confirmed the alert about
     * it. */
    SW_MILESTONE_TRUE,
    /* For the monthly report: the month's last visit to a household found the alert about it
     * untrue. */
    SW_MILESTONE_NOT_TRUE,
    /* For the monthly report: a household received an aid measure, or a visit found that it had
     * already been helped. */
    SW_MILESTONE_HELPED,
    /* For the monthly report: one person proposed that a household is no longer at risk, and
     * another agreed. */
    SW_MILESTONE_CLEARED,
    /* For the monthly report: a household is at risk again after it had been declared no longer at
     * risk. */
    SW_MILESTONE_RELAPSED,
    /* For the monthly report: the alerts missed a household. It was registered as monitored without
     * having had a case in the preceding year. */
    SW_MILESTONE_MISSED,
    SW_MILESTONE_KINDS
};

struct sw_milestone {
    enum sw_milestone_kind kind;
    /* month in which the milestone was reached, as year * 12 + month, with January as 0 */
    int32_t month;
    int64_t number; /* the case; 0 for SW_MILESTONE_MISSED */
    /* For SW_MILESTONE_MISSED, the household's id. Otherwise the name of the rule that gave the
     * alert the most points, or empty if that is unknown or was not requested. */
    struct sw_str name;
};

/* Passes the milestones of all cases to `row`, in no particular order. Only those of `month` name
 * their rule. Strings are valid during the callback. Reads every step, at about 1 µs each, and
 * returns the database's error if that fails. */
enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone, int32_t month,
                                 void (*row)(void *ctx, const struct sw_milestone *m), void *ctx,
                                 struct sw_err *err);

/* A process that runs sw_query_milestones() for a forked copy of the daemon, which has the engine
 * but must not use the database. */
struct sw_milestone_worker {
    int pid, output;
};
/* Starts `shouwangd --milestones`. A failure is reported by sw_milestone_worker_finish(). */
struct sw_milestone_worker sw_milestone_worker_start(const char *database, const char *key_file,
                                                     const struct sw_zone *zone, int32_t month);
/* Waits for the worker, and passes its milestones to `row`. Returns SW_EIO if it has failed. */
enum sw_code sw_milestone_worker_finish(struct sw_milestone_worker w,
                                        void (*row)(void *ctx, const struct sw_milestone *m),
                                        void *ctx, struct sw_err *err);
/* Runs `shouwangd --milestones`, and returns its exit status. */
int sw_milestone_worker_main(const char *database, const char *key_file, const char *zone_name,
                             const char *month);

#endif
