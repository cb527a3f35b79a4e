/* income_course.c - writes a household's income as stated over time, and around its monitoring. */
#include "core/engine/evaluate/income_course.h"
#include "core/engine/state/state.h"
#include "office/register/register.h"
#include <math.h>

static const struct sw_result_type point_type = {
    "IncomeOccasion",
    SW_CHOICES(SW_CHOICE("entry", "纳入监测时"), SW_CHOICE("exit", "消除风险时"),
               SW_CHOICE("after_6_months", "半年后"), SW_CHOICE("after_12_months", "一年后"))};

/* Rounds an income per head down to whole yuan, as sw_income_of() does, and returns it in fen. */
static int64_t rounded_down(double yuan)
{
    return llround(floor(yuan)) * 100;
}

#define POINT(FIELD, FIELD_IF)                                                                     \
    FIELD("point", CHOICE(point_type), point, "时点", "POINT")                                     \
    FIELD("day", DATE, r.day, "日期", "DAY")                                                       \
    FIELD_IF(!isnan(r.all), "per_head", AMOUNT, rounded_down(r.all), "人均收入", "PER HEAD")       \
    FIELD_IF(!isnan(r.own), "per_head_without_transfers", AMOUNT, rounded_down(r.own),             \
             "不算转移性收入", "WITHOUT TRANSFERS")                                                \
    FIELD_IF(!isnan(r.all), "stated_on", DATE, r.stated, "填报日期", "STATED")

const struct sw_result_type sw_income_point_type = {"IncomePoint", SW_FIELDS(POINT)};

void sw_income_course_put(const struct sw_result *out, uint32_t household)
{
    for (enum sw_income_point point = 0; point < SW_INCOME_POINTS; point++) {
        const struct sw_income_reading r = sw_income_at(out->engine, household, point);

        if (r.day != SW_DAY_NEVER)
            SW_PUT_OBJECT(out, POINT);
    }
}

#define STATEMENT(FIELD, FIELD_IF)                                                                 \
    FIELD("stated_on", DATE, r.stated, NULL)                                                       \
    FIELD("per_head", AMOUNT, rounded_down(r.all), NULL)

const struct sw_result_type sw_income_statement_type = {"IncomeStatement", SW_FIELDS(STATEMENT)};

void sw_income_statements_put(const struct sw_result *out, uint32_t household)
{
    enum { SHOWN = 6 };
    struct sw_income_reading r = sw_income_known_on(out->engine, household, out->engine->today);

    for (int n = 0; n < SHOWN && !isnan(r.all); n++) {
        SW_PUT_OBJECT(out, STATEMENT);
        r = sw_income_known_on(out->engine, household, r.stated - 1);
    }
}
