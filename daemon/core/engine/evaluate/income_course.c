/* income_course.c - reads a household's income at entry, at exit, and 6 and 12 months later. */
#include "core/engine/evaluate/income_course.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/state/frame/income.h"
#include "core/model/register/facts.h"
#include <math.h>

/* The rule income_after_exit asks for the visits on the same days. */
enum { HALF_YEAR_DAYS = 183, YEAR_DAYS = 365, NEAR_DAYS = 60 };

/* Returns the day of the statement of a fact that is in force today, or SW_DAY_NEVER. */
static sw_day stated_on(const struct sw_engine *e, uint32_t household, const char *name)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    const struct sw_fact_filter filter = {.person = SW_NONE,
                                          .last = sw_stamp(e->today, UINT16_MAX)};
    struct sw_fact_source source[SW_FIELDS_MAX];
    struct sw_value value[SW_FIELDS_MAX];
    uint32_t i;

    if (sw_stream_field(facts, sw_str(name), &i) == NULL)
        return SW_DAY_NEVER;
    sw_facts_trace(&e->registry.household[household].history, facts, filter, value, source);
    return value[i].kind == SW_KUNKNOWN ? SW_DAY_NEVER : sw_stamp_day(source[i].at);
}

/* Returns the income as it was known on the day `last`, as far as it was stated from `first` on. */
static struct sw_income_reading read_between(struct sw_engine *view, uint32_t household,
                                             sw_day first, sw_day last)
{
    const sw_day today = view->today;
    struct sw_income_reading r = {.all = NAN, .own = NAN};
    struct sw_frame f;

    view->today = last < today ? last : today;
    r.stated = stated_on(view, household, "income_12m");
    if (r.stated >= first && r.stated <= last) {
        const sw_day transfers = stated_on(view, household, "transfers_12m");
        double heads;

        sw_frame_for(view, household, &f);
        heads = sw_figure(view, FIGURE_HEADS, &f);
        r.all = sw_figure(view, FIGURE_INCOME, &f) / heads;
        if (transfers >= first && transfers <= last)
            r.own = r.all - sw_figure(view, FIGURE_TRANSFERS, &f) / heads;
    }
    view->today = today;
    return r;
}

/* Dates a reading, and makes its absurd figures unknown. */
static struct sw_income_reading for_day(struct sw_income_reading r, sw_day day)
{
    return (struct sw_income_reading){sw_figure_is_known(r.all) ? r.all : (double)NAN,
                                      sw_figure_is_known(r.own) ? fmax(0, r.own) : (double)NAN, day,
                                      r.stated};
}

static sw_day day_of(const struct sw_engine *e, uint32_t household, enum sw_income_point point)
{
    static const sw_day after_exit[SW_INCOME_POINTS] = {0, 0, HALF_YEAR_DAYS, YEAR_DAYS};
    const struct sw_value since = sw_known_fact(e, household, FACT_SINCE);
    const struct sw_value cleared = sw_known_fact(e, household, FACT_CLEARED);

    if (point == SW_AT_ENTRY)
        return since.kind == SW_KDATE ? (sw_day)since.i : SW_DAY_NEVER;
    if (cleared.kind != SW_KDATE || sw_is_monitored(e, household) ||
        (since.kind == SW_KDATE && cleared.i < since.i))
        return SW_DAY_NEVER;
    return (sw_day)cleared.i + after_exit[point];
}

struct sw_income_reading sw_income_at(struct sw_engine *view, uint32_t household,
                                      enum sw_income_point point)
{
    const sw_day day = day_of(view, household, point);
    struct sw_income_reading r = {.all = NAN, .own = NAN, .day = day};

    if (day == SW_DAY_NEVER)
        return r;
    if (point <= SW_AT_EXIT)
        r = read_between(view, household, INT32_MIN, day);
    if (!sw_figure_is_known(r.all))
        r = read_between(view, household, day - NEAR_DAYS, day + NEAR_DAYS);
    return for_day(r, day);
}

struct sw_income_reading sw_income_known_on(struct sw_engine *view, uint32_t household, sw_day day)
{
    return for_day(read_between(view, household, INT32_MIN, day), day);
}
