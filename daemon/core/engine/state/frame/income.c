/* income.c - computes a household's net income per head. */
#include "core/engine/state/frame/income.h"
#include "core/engine/state/state_internal.h"
#include <math.h>

bool sw_engine_has_income_line(const struct sw_engine *e)
{
    return e->rules->figure[FIGURE_LEFT] != NULL && e->rules->figure[FIGURE_NET] != NULL &&
           e->rules->figure[FIGURE_LINE] != NULL;
}

bool sw_figure_is_known(double figure)
{
    return fabs(figure) < 1e15;
}

/* Rounds a figure down. Returns 0 for an unknown one, and for one that is absurdly large. */
static int64_t whole(double figure)
{
    return sw_figure_is_known(figure) ? (int64_t)floor(figure) : 0;
}

struct sw_income sw_income_left(struct sw_engine *view, uint32_t household, struct sw_frame *f)
{
    double net, line;

    sw_frame_for(view, household, f);
    net = sw_figure(view, FIGURE_NET, f);
    line = sw_figure(view, FIGURE_LINE, f);
    return (struct sw_income){.is_known = !isnan(net),
                              .is_below = net < line,
                              .is_near = net < sw_figure(view, FIGURE_NEAR, f),
                              .rank_key = whole(sw_figure(view, FIGURE_LEFT, f)),
                              .net = whole(net),
                              .line = whole(line)};
}

struct sw_income sw_income_of(struct sw_engine *view, uint32_t household)
{
    const struct sw_prog *remark = view->rules->figure[FIGURE_TRANSFERS_IS];
    struct sw_frame f;
    struct sw_income income = sw_income_left(view, household, &f);
    double heads = sw_figure(view, FIGURE_HEADS, &f);
    double own = sw_figure(view, FIGURE_NET_OWN, &f);
    struct sw_value text;

    income.is_line_example = sw_reads_example(view, view->rules->figure[FIGURE_LINE]);
    income.heads = whole(heads);
    income.per_head = whole(sw_figure(view, FIGURE_INCOME, &f) / heads);
    income.has_net_own = !isnan(own);
    income.net_own = whole(own);
    text = remark != NULL && income.has_net_own ? sw_eval(remark, &f) : sw_value_unknown(0);
    income.own_remark = text.kind == SW_KSTRING ? sw_value_text(text) : SW_STR("");
    return income;
}

bool sw_has_income(const struct sw_engine *e, uint32_t subject)
{
    return sw_engine_has_income_line(e) && !sw_is_area(subject) &&
           e->registry.household[subject].merged_into == SW_NONE;
}

int64_t sw_income_weekly_visits(struct sw_engine *view, uint32_t household)
{
    struct sw_frame f;

    sw_frame_for(view, household, &f);
    return whole(sw_figure(view, FIGURE_WEEK, &f));
}
