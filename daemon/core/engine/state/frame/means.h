/* means.h - a household's means: its income, costs, assets and social assistance.
 * Layer: engine. Every call computes from the engine's current state. */
#ifndef ENGINE_STATE_MEANS_H
#define ENGINE_STATE_MEANS_H

#include <shouwang/engine/engine.h>

#define SW_NO_AMOUNT INT64_MIN

/* Yearly amounts in whole yuan. One that is unknown is SW_NO_AMOUNT. */
struct sw_means {
    int64_t heads; /* the divisor of the amounts per head */
    int64_t income, income_per_head;
    int64_t costs, costs_per_head; /* with estimates and losses */
    int64_t rigid, rigid_per_head; /* only the unavoidable costs that were recorded */
    int64_t net;                   /* `income_per_head` minus `rigid_per_head` */
};

/* Computes a household's means. Invalidates the frame from the last sw_frame_for() call. */
struct sw_means sw_means_of(struct sw_engine *e, uint32_t household);
/* Returns a person's age in whole years. */
int sw_age_on(sw_day day, sw_day birth);

struct sw_asset {
    const char *name; /* of a household's fact */
    const char *label;
};

enum { SW_ASSETS = 4 };
extern const struct sw_asset sw_assets[SW_ASSETS];

/* The categories of social assistance. The payer's list of each is the stream NAME.listed. */
#define SW_ASSISTANCE_CATEGORIES(CATEGORY)                                                         \
    CATEGORY("tekun", "特困人员")                                                                  \
    CATEGORY("dibao", "低保对象")                                                                  \
    CATEGORY("margin", "低保边缘家庭")                                                             \
    CATEGORY("expense", "刚性支出困难家庭")

struct sw_assistance {
    sw_day listed; /* the day of the list that has the household, or SW_DAY_NEVER if none does */
    sw_day since;  /* the earliest date of recognition in its rows, or SW_DAY_NEVER */
};

/* Returns what the payer's list of a category says about a household. */
struct sw_assistance sw_assistance_of(struct sw_engine *e, uint32_t household,
                                      const char *category);

#endif
