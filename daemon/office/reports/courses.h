/* courses.h - reads from the stored steps what happened in each case, and in which month. The
 * monthly report, the wall screen and the statistics all count alerts and findings from this.
 *
 * A month is a number: year * 12 + month, with January as 0. */
#ifndef REPORTS_COURSES_H
#define REPORTS_COURSES_H

#include "office/reports/figures.h"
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

/* What happened in one case within one month. */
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

#endif
