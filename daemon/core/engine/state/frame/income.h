/* income.h - a household's net income: its income per head minus recorded rigid costs.
 * Layer: engine.
 *
 * The formulas are macros in the rule files (`net_income`, `left`), and the line is the parameter
 * `income_line`. Nothing is stored: every call computes from the engine's current state. */
#ifndef ENGINE_STATE_INCOME_H
#define ENGINE_STATE_INCOME_H

#include "core/engine/viewer/viewer.h"

struct sw_frame;

/* The task rule that lists the households whose income has to be found out. */
#define SW_INCOME_UNKNOWN_RULE "income_unknown"

/* A household's income in whole yuan per head and year, rounded down. */
struct sw_income {
    bool is_known;        /* false if the income is unknown; then only `heads` and `line` are set */
    bool has_net_own;     /* false if the transfers are unknown */
    bool is_below;        /* `net` is below the line */
    bool is_near;         /* `net` is below the line times the parameter `income_near` */
    bool is_line_example; /* the county has not set its own line */
    int64_t heads;
    int64_t per_head; /* the income before costs */
    int64_t rank_key; /* orders the income list, and is never shown */
    int64_t net;      /* the income minus recorded rigid costs; may be negative */
    int64_t net_own;  /* the same without transfers, such as pensions and allowances */
    int64_t line;     /* the area's income line; 0 if none is in force */
    /* a remark if only some of the transfers are known, and otherwise empty */
    struct sw_str own_remark;
};

/* Checks whether the rule folder defines `left`, `net_income` and the parameter `income_line`. */
bool sw_engine_has_income_line(const struct sw_engine *e);
/* Checks that a number is not NAN, which stands for unknown, and its magnitude is below 1e15. */
bool sw_figure_is_known(double figure);
/* Checks whether the rules have an income line, and the subject is a household that was neither
 * merged nor erased. */
bool sw_has_income(const struct sw_engine *e, uint32_t subject);
/* Computes a household's income. Invalidates the frame from the last sw_frame_for() call. */
struct sw_income sw_income_of(struct sw_engine *view, uint32_t household);
/* Computes only the members that ranking needs, and leaves the household's frame in *f. */
struct sw_income sw_income_left(struct sw_engine *view, uint32_t household, struct sw_frame *f);
/* Returns how many visits the income list suggests per week in a household's area. */
int64_t sw_income_weekly_visits(struct sw_engine *view, uint32_t household);

#endif
