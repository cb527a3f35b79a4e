/* outcomes_internal.h - what a backtest needs to know of the county's recorded cases. */
#ifndef EXPLAIN_BACKTEST_OUTCOMES_INTERNAL_H
#define EXPLAIN_BACKTEST_OUTCOMES_INTERNAL_H

#include "core/explain/backtest/backtest.h"

/* A family is taken to have been in need for this many days before that was confirmed. */
enum { EVIDENCE_DAYS = 90 };

/* A period in which a family is known to have been in need. */
struct sw_need {
    sw_day from, confirmed;
    sw_day until; /* the day on which it was found to cope again, or SW_DAY_NEVER */
};

/* The days on which a household had a case. */
struct sw_case_span {
    sw_day opened, ended; /* `ended` is SW_DAY_NEVER while the case is open */
};

/* A step in an area's case, such as the answer that names the families which a flood has hit. */
struct sw_area_step {
    int64_t seq;   /* the input that caused the step */
    sw_day opened; /* the day on which the case was opened */
};

/* The history of one household or area, as read from the stored cases. Each list is oldest first.
 */
struct sw_subject_record {
    SW_ROWS(struct sw_need) needs; /* only for a household */
    /* Its cases, except those in which it was found to have no need. */
    SW_ROWS(struct sw_case_span) cases;
    SW_ROWS(struct sw_area_step) steps; /* only for an area */
    sw_day first_step;                  /* the day of its first step, or SW_DAY_NEVER */
    sw_day coped;                       /* the last day on which it was found to cope, or 0 */
    /* Up to this day the steps do not match the household's events, because its case came from a
     * merged household or a member was erased. Otherwise 0. */
    sw_day blurred_until;
};

/* Returns the record of one of the engine's subjects, which is empty if it has had no case. */
const struct sw_subject_record *sw_outcomes_of(const struct sw_outcomes *o, struct sw_engine *e,
                                               uint32_t subject);
/* Returns the day on which the case opened that the household had on `day`, or SW_DAY_NEVER. A case
 * that found no need does not count. */
sw_day sw_case_opened_by(const struct sw_subject_record *r, sw_day day);
/* Checks whether a case moved on that day because its household was merged. */
bool sw_outcomes_is_merge_day(const struct sw_outcomes *o, sw_day day);

#endif
