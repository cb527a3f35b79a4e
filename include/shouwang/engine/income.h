/* income.h - the income list: each village's households, ranked by what is left of their income per
 * head after rigid costs and losses. It finds families who sink without any event that raises an
 * alert. Layer: engine.
 *
 * The formulas are macros in the rule files (`left`, `left_own`), and the line is the parameter
 * `income_line`. Nothing is stored: every call computes from the engine's current state. */
#ifndef SHOUWANG_ENGINE_INCOME_H
#define SHOUWANG_ENGINE_INCOME_H

#include <shouwang/engine/viewer.h>

struct sw_frame;

/* The task rule that lists the households whose income has to be found out. */
#define SW_INCOME_UNKNOWN_RULE "income_unknown"

/* A household's income in whole yuan per head and year, rounded down. */
struct sw_income {
    bool is_known;     /* false if the income is unknown; then only `heads` and `line` are set */
    bool has_left_own; /* false if the transfers are unknown */
    bool is_below;     /* less is left than the line */
    bool is_near;      /* less is left than the line times the parameter `income_near` */
    int64_t heads;
    int64_t per_head; /* the income before costs */
    int64_t left;     /* the income minus rigid costs and losses; may be negative */
    int64_t left_own; /* the same without transfers, such as pensions and allowances */
    int64_t line;     /* the area's income line; 0 if none is in force */
    /* a remark if only some of the transfers are known, and otherwise empty */
    struct sw_str own_remark;
};

/* The parts of a village's list, in their order. */
enum sw_income_group {
    SW_INCOME_UNSUPPORTED, /* gets no regular support, so nobody may know of its need */
    SW_INCOME_SUPPORTED,   /* the rules' macro `supported` says that somebody looks after it */
    SW_INCOME_WANTED,      /* the income is unknown, and SW_INCOME_UNKNOWN_RULE asks for it */
    SW_INCOME_UNKNOWN      /* the income is unknown */
};

/* One household in its village's list. Names are pseudonyms. */
struct sw_income_row {
    struct sw_str village, place; /* the village's code and name */
    struct sw_str household, family;
    enum sw_income_group group;
    uint32_t rank; /* from 1 to `of`: by group, then least left first, then by id */
    uint32_t of;   /* the number of households in the village */
    struct sw_income income;
    bool is_monitored;
    bool is_due;         /* the village's team is asked to visit the household this week */
    uint32_t open_case;  /* the number of its open case, or 0 */
    sw_day last_visited; /* 0 if no visit is recorded */
};

/* Checks whether the rule folder defines the macro `left` and the parameter `income_line`. */
bool sw_engine_has_income_line(const struct sw_engine *e);
/* Checks whether the rules have an income line, and the subject is a household that was neither
 * merged nor erased. */
bool sw_has_income(const struct sw_engine *e, uint32_t subject);
/* Computes a household's income. Invalidates the frame from the last sw_frame_for() call. */
struct sw_income sw_income_of(struct sw_engine *view, uint32_t household);
/* Computes only the members that ranking needs, and leaves the household's frame in *f. */
struct sw_income sw_income_left(struct sw_engine *view, uint32_t household, struct sw_frame *f);
/* Returns how many visits of each kind the income list suggests per week in a household's area. */
int64_t sw_income_weekly_visits(struct sw_engine *view, uint32_t household);
/* Calls `each` for every current household, in the order of village code and
 * rank. Only villages within `area` (an index of the register, or SW_NONE for all) in which the
 * viewer has the workbench are listed. The row is valid only during the callback. This takes
 * several microseconds per household, which is too slow for the daemon's loop. */
void sw_viewer_incomes(const struct sw_engine *e, const struct sw_viewer *v, uint32_t area,
                       void (*each)(void *ctx, const struct sw_income_row *row), void *ctx);
/* Adds this week's work from the income list, among the viewer's own households, to the open
 * object. "low_incomes" lists those to visit, in the order of each village's list, with their
 * "rank" and "income". "unknown_incomes" lists those whose income has to be found out. Each entry
 * has the members of sw_viewer_household_row(). To stay quick it stops after the village in which
 * it has seen 2 000 households, and then sets "more_villages". Returns the number of open tasks of
 * SW_INCOME_UNKNOWN_RULE among the viewer's households, listed or not. */
uint32_t sw_viewer_income_week(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_jw *w);

#endif
