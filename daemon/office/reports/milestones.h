/* milestones.h - the figures (figures.h) in which each case counts in a report, and its cause. */
#ifndef REPORTS_MILESTONES_H
#define REPORTS_MILESTONES_H

#include "office/reports/courses.h"

/* The periods of a report: twelve months, the oldest first, and the calendar year so far. */
enum { SW_THIS_MONTH = SW_MONTHS - 1, SW_THIS_YEAR, SW_PERIODS };

/* What a report covers: one month, or the months of a calendar year from January to `last`. */
struct sw_report_span {
    int32_t last;
    bool is_year;
};

/* Returns the period of the span's first month. */
static inline int sw_span_first(struct sw_report_span span)
{
    return SW_THIS_MONTH - (span.is_year ? span.last % SW_MONTHS : 0);
}

/* The figures in which a case or household counts, as sets of SW_FIGURE_BIT(). */
struct sw_milestones {
    uint32_t funnel;
    uint16_t days_to_help;      /* valid with SW_FIGURE_WITH_MEASURE */
    uint16_t period[SW_MONTHS]; /* the figures up to SW_FIGURE_MISSED */
};

struct sw_milestone_row {
    int64_t number; /* the case; 0 for a household that the alerts missed */
    /* A missed household's id. For a case in a month of the span, the rule that its latest alert
     * was about. If the step does not say, the rules that were new or had grown, joined by commas,
     * with the most points first. Otherwise empty. */
    struct sw_str name;
    /* A case has one row for each month with a milestone, and one for the funnel. That of a
     * household in need has one for every month of the span, because the register can date an entry
     * or exit in any. */
    int period;
    bool is_erased; /* the row only says that the case's household was in the area `name` */
    struct sw_milestones reached;
};

/* Receives a row, whose name is valid during the call. */
typedef void sw_milestone_fn(void *ctx, const struct sw_milestone_row *row);

/* Passes to `each` the cases that count in the report on `span`, in order of number, and then the
 * erased and missed households. Steps after the span are ignored. Returns the database's error if
 * it fails. */
enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 struct sw_report_span span, sw_milestone_fn *each, void *ctx,
                                 struct sw_err *err);

/* Runs sw_query_milestones() in the process `shouwangd --milestones`, for a forked copy of the
 * daemon, which must not use the database itself. Returns SW_EIO if that process fails. */
enum sw_code sw_milestone_worker_run(const char *database, const char *key_file,
                                     const struct sw_zone *zone, struct sw_report_span span,
                                     sw_milestone_fn *each, void *ctx, struct sw_err *err);

#endif
