/* bills.c - adds up the outlines of the messages and login codes. */
#include "base/text/scan.h"
#include "office/courses/courses.h"
#include <stdlib.h>

void sw_billed_add(struct sw_billed *sum, const struct sw_billed *more)
{
    sum->texts += more->texts;
    sum->segments += more->segments;
    sum->calls += more->calls;
    sum->undelivered += more->undelivered;
    sum->estimated += more->estimated;
    sum->uncertain += more->uncertain;
}

static void add_bills(struct sw_billed *by_group, const struct sw_bill_outlines *bills,
                      int32_t first, int32_t last)
{
    for (uint32_t i = 0; i < bills->list.n; i++) {
        const struct sw_bill_outline *o = &bills->list.at[i];
        const struct sw_bill b = o->bill;

        if (o->month >= first && o->month <= last)
            sw_billed_add(&by_group[o->group],
                          &(struct sw_billed){b.is_text, b.segments, b.is_call, b.is_undelivered,
                                              b.is_estimated, b.is_uncertain});
    }
}

static struct sw_billed_row row_of(struct sw_str group, struct sw_billed n)
{
    struct sw_billed_row row = {SW_STR(""), SW_STR(""), SW_STR(""), SW_STR(""), n};
    struct sw_str *const values[] = {&row.kind, &row.gateway, &row.rule, &row.area};

    for (size_t i = 0; i < SW_COUNTOF(values); i++)
        sw_str_split(&group, '\0', values[i]);
    return row;
}

void sw_billed_each(const struct sw_outlines *all, int32_t first, int32_t last,
                    void (*each)(void *ctx, const struct sw_billed_row *row), void *ctx)
{
    struct sw_billed *sums = sw_calloc((size_t)all->bill_groups.count + 1, sizeof(*sums));

    add_bills(sums, &all->messages, first, last);
    add_bills(sums, &all->codes, first, last);
    for (uint32_t i = 0; i < all->bill_groups.count; i++) {
        if (sums[i].texts + sums[i].calls + sums[i].uncertain > 0) {
            const struct sw_billed_row row = row_of(sw_intern_text(&all->bill_groups, i), sums[i]);

            each(ctx, &row);
        }
    }
    free(sums);
}
