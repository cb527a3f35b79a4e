/* follow_up.c - compares the incomes of families that have left monitoring with those at entry.
 * Families enter in a bad year and leave when they earn enough, so this shows no effect of help. */
#include "progress_internal.h"
#include <math.h>
#include <stdlib.h>

enum { HOUSEHOLDS_LEAST = 5 };

struct pairs {
    SW_ROWS(double) before, after;
};

static void add_if_known(struct pairs *pairs, double before, double after)
{
    if (isnan(before) || isnan(after))
        return;
    *SW_ADD(pairs->before) = before;
    *SW_ADD(pairs->after) = after;
}

static int by_amount(const void *a, const void *b)
{
    const double *x = a;
    const double *y = b;

    return (*x > *y) - (*x < *y);
}

static int64_t median_of(double *yuan, uint32_t n)
{
    SW_ASSERT(yuan != NULL);
    qsort(yuan, n, sizeof(*yuan), by_amount);
    return llround((yuan[(n - 1) / 2] + yuan[n / 2]) / 2);
}

/* Returns the medians of the pairs, and frees them. */
static struct sw_income_change finish(struct pairs *pairs)
{
    struct sw_income_change change = {.households = pairs->before.n};

    if (change.households >= HOUSEHOLDS_LEAST) {
        change.has_medians = true;
        change.before = median_of(pairs->before.at, change.households);
        change.after = median_of(pairs->after.at, change.households);
    }
    free(pairs->before.at);
    free(pairs->after.at);
    return change;
}

struct sw_follow_up sw_follow_up_at(const struct sw_progress *p, enum sw_income_point point)
{
    struct sw_result view = sw_result_open(p->engine, NULL, NULL);
    struct pairs all = {0};
    struct pairs own = {0};
    uint32_t unknown = 0;

    for (uint32_t i = 0; i < p->exited.n; i++) {
        const struct sw_income_reading entry =
            sw_income_at(view.engine, p->exited.at[i], SW_AT_ENTRY);
        const struct sw_income_reading later = sw_income_at(view.engine, p->exited.at[i], point);

        if (later.day > p->last_day[SW_THIS_MONTH])
            continue;
        /* One statement that serves for both points would pass for an unchanged income. */
        if (isnan(entry.all) || isnan(later.all) || later.stated <= entry.stated) {
            unknown++;
            continue;
        }
        add_if_known(&all, entry.all, later.all);
        add_if_known(&own, entry.own, later.own);
    }
    sw_result_close(&view);
    return (struct sw_follow_up){finish(&all), finish(&own), unknown};
}
