/* visit_plan.h - how many visits the income list may suggest, and for what. Private to view/. */
#ifndef VIEW_VISIT_PLAN_H
#define VIEW_VISIT_PLAN_H

#include <shouwang/result/result.h>

/* ---- visits.c ----------------------------------------------------------------------------- */

/* Returns the day on which the household was visited for the income list this week, or 0. */
sw_day sw_list_visit_this_week(const struct sw_engine *e, uint32_t household);

/* What a township's visit budget leaves for the income list this week. */
struct sw_visit_capacity {
    uint32_t township;
    uint32_t n_villages; /* 0 until it has been computed */
    uint32_t visits;
};

/* Returns a village's part of its township's capacity, including list visits that were already
 * made. Households must live in the village. *capacity caches the last township, and begins as
 * zeros. */
uint32_t sw_visit_share(const struct sw_engine *e, uint32_t village,
                        struct sw_visit_capacity *capacity);

/* ---- visit_purpose.c ---------------------------------------------------------------------- */

/* The reasons for a visit, the most pressing first. */
enum sw_purpose { PURPOSE_FELL, PURPOSE_CLAIM, PURPOSE_MISSING, PURPOSE_LOW, PURPOSE_NONE };

extern const struct sw_result_type sw_purpose_type;

/* Returns a sentence for the visitor, in the view's arena, if the household has this reason for a
 * visit on the view's day. Returns an empty text otherwise. */
struct sw_str sw_purpose_text(struct sw_engine *view, uint32_t household, enum sw_purpose purpose);

/* ---- income.c ----------------------------------------------------------------------------- */

/* Returns why the income list suggests the household this week. */
enum sw_purpose sw_suggested_purpose(const struct sw_engine *e, uint32_t household);

#endif
