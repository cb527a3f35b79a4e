/* courses.h - reads from the stored steps what happened in each case, and in which month. The
 * monthly report, the wall screen and the statistics all count alerts and findings from this.
 * A case's milestones are the figures (figures.h) in which it counts in one report.
 *
 * A month is a number: year * 12 + month, with January as 0. */
#ifndef COURSES_COURSES_H
#define COURSES_COURSES_H

#include "office/courses/figures.h"
#include "service/store/query.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/zone.h>

enum { SW_MONTHS = 12 };

/* Returns the month of a day. */
int32_t sw_month_of(sw_day day);
/* Returns the first day of a month. */
sw_day sw_month_start(int32_t month);

/* A step that opened a case, or brought it news of which people were notified. */
struct sw_alert_step {
    int64_t position;
    int32_t month;
    uint32_t previous; /* the case's alert before this one, or SW_NONE */
};

/* The events of one case within one month. */
struct sw_case_month {
    uint32_t number;
    int32_t month;
    uint32_t figures; /* a set of SW_FIGURE_BIT(), up to SW_FIGURE_RELAPSED; may be empty */
    uint32_t alert;   /* the case's latest alert by the end of the month, or SW_NONE */
    uint32_t next;    /* the case's next month, or SW_NONE */
};

/* How far a case has come since its first alert of the last twelve months. */
struct sw_case_course {
    uint32_t first_month;  /* an index in sw_courses.months, or SW_NONE */
    uint32_t funnel;       /* a set of SW_FIGURE_BIT(); empty without such an alert */
    uint16_t days_to_help; /* valid with SW_FIGURE_WITH_MEASURE */
    bool was_in_need; /* at any time: a visit found need, or the case admitted or released it */
};

struct sw_courses {
    SW_ROWS(struct sw_case_course) cases; /* by case number */
    SW_ROWS(struct sw_case_month) months; /* the oldest first */
    SW_ROWS(struct sw_alert_step) alerts;
};

/* Fills *out from the steps up to the end of the month `last`. Takes about 2 µs per alert, and more
 * per answer. Returns the database's error if that fails. In either case, free *out with
 * sw_courses_free(). */
enum sw_code sw_query_courses(struct sw_query *q, const struct sw_zone *zone, int32_t last,
                              struct sw_courses *out, struct sw_err *err);
/* Frees the contents of *all. */
void sw_courses_free(struct sw_courses *all);

/* Returns the string member `key` of a step's data, at any depth, without parsing the rest. Returns
 * an empty string if there is none. */
struct sw_str sw_step_member(struct sw_str data, const char *key);

/* ---- the milestones of a report -------------------------------------------------------------- */

/* The periods of a report: twelve months, the oldest first, and the calendar year so far. */
enum { SW_THIS_MONTH = SW_MONTHS - 1, SW_THIS_YEAR, SW_PERIODS };

/* The period of a report: one month, or the months of a calendar year from January to `last`. */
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

struct sw_call;

/* Runs sw_query_milestones() for a call, which must not be on the daemon's loop. A forked copy of
 * the daemon must not use the database, so it starts the process `shouwangd --milestones`, and
 * returns SW_EIO if that fails. */
enum sw_code sw_call_milestones(struct sw_call *call, struct sw_report_span span,
                                sw_milestone_fn *each, void *ctx, struct sw_err *err);
/* Runs `shouwangd --milestones`, and returns its exit status. */
int sw_milestone_worker_main(const char *database, const char *key_file, const char *zone_name,
                             const char *span);

#endif
