/* progress_internal.h - the tallies that progress.c counts and monthly.c writes. Private to
 * reports/. */
#ifndef REPORTS_PROGRESS_INTERNAL_H
#define REPORTS_PROGRESS_INTERNAL_H

#include "core/engine/evaluate/income_course.h"
#include "office/reports/progress.h"
#include "office/reports/reports.h"
#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>

struct sw_labelled_tally {
    struct sw_str label;
    struct sw_tally tally;
};

/* The reported span's tallies by a label, such as a cause. */
struct sw_breakdown {
    SW_ROWS(struct sw_labelled_tally) groups;
};

/* The tallies of an area with all areas inside it. Only the last month and the year have the
 * funnel. What happened in the year is the sum of its months. */
struct sw_area_progress {
    struct sw_tally period[SW_PERIODS];
    struct sw_breakdown kinds; /* by the fact `kind`, the official category of a household */
};

struct sw_progress {
    const struct sw_engine *engine;
    const struct sw_registry *registry;
    const struct sw_schema *schema;
    uint32_t area; /* SW_NONE only if the register has no single outermost area */
    bool is_whole; /* every household counts, including those without an area */
    struct sw_report_span span;
    int period;         /* the reported one: SW_THIS_MONTH or SW_THIS_YEAR */
    int32_t live_month; /* the month of go-live; until then, the current one */
    sw_day today;
    sw_day last_day[SW_MONTHS]; /* of each month, but not after today */
    /* the indexes of facts; SW_NONE for one that the schema does not declare */
    uint32_t monitored_fact, since_fact, cleared_fact, kind_fact, size_fact, satisfaction_fact;
    uint32_t risk_fact;
    struct household_progress *households; /* by index in the register */
    struct sw_area_progress *areas;        /* by index in the register */
    struct sw_area_progress *total;        /* the element of `areas` for `area` */
    struct sw_breakdown causes;            /* of the total; the first group is "other" */
    SW_ROWS(uint32_t) exited;              /* the households that have a date of exit */
    struct sw_str message_costs;           /* a sentence for the summary; borrowed */
};

/* Checks whether a figure is known for a period. Before go-live only those of the register are. */
bool sw_progress_knows(const struct sw_progress *p, int period, enum sw_figure figure);
/* Returns the period of a day's month, or -1 if that is none of the report's twelve. */
int sw_progress_period(const struct sw_progress *p, sw_day day);
/* Returns a month as "2026-11", allocated in `arena`. */
struct sw_str sw_month_text(int32_t month, struct sw_arena *arena);

/* The median incomes per head, in yuan, of the same households at entry and at a later point. */
struct sw_income_change {
    uint32_t households;
    bool has_medians; /* false if they are so few that a median would reveal a family's income */
    int64_t before, after;
};

struct sw_follow_up {
    struct sw_income_change all, own; /* with and without transfers */
    uint32_t unknown;                 /* the households that lack one of the two incomes */
};

/* Compares the incomes of the households that had reached `point` by the end of the month. */
struct sw_follow_up sw_follow_up_at(const struct sw_progress *p, enum sw_income_point point);

#endif
