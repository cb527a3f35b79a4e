/* case_plan.c - the plan of a monitored household: its risk, measures, next visit and what exit
 * requires. All is read from the household's history, so each of its cases shows the same plan. */
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/income_list/visit_list.h"
#include "office/cases/cases_internal.h"
#include "office/register/register.h"

enum { INTERVAL_DAYS_MAX = 3650 };

bool sw_has_plan(const struct sw_engine *e, uint32_t subject)
{
    return sw_subject_of(e, subject)->monitored && sw_monitoring_case(e, subject) != SW_NONE;
}

struct measures {
    const struct sw_result *out;
    sw_day since, until;
};

static void put_measure(void *ctx, const struct sw_delivered_measure *m)
{
    const struct measures *list = ctx;

    if (m->recorded >= list->since && m->day <= list->until)
        SW_PUT(list->out, OBJECT(sw_delivered_measure_type),
               sw_delivered_measure_put(list->out, m));
}

void sw_case_measures_put(const struct sw_result *out, const struct sw_case *c, sw_day entered)
{
    const sw_day opened = sw_zone_day(out->rules->schema->zone, c->opened);
    struct measures list = {out, entered != 0 && entered < opened ? entered : opened,
                            c->closed != SW_DAY_NEVER ? c->closed : out->engine->today};

    sw_delivered_measures(out->engine, c->subject, put_measure, &list);
}

/* Returns the day on which the household entered monitoring, or 0 if that is unknown. */
static sw_day entry_day(struct sw_engine *e, uint32_t household)
{
    const struct sw_value since = sw_known_fact(e, household, FACT_SINCE);

    return since.kind == SW_KDATE ? (sw_day)since.i : 0;
}

sw_day sw_plan_next_visit(struct sw_engine *e, uint32_t household)
{
    const sw_day entered = entry_day(e, household);
    const sw_day visited = sw_last_visit(e, household);
    const sw_day seen = visited > entered ? visited : entered;
    struct sw_frame f;
    double days;

    sw_frame_for(e, household, &f);
    days = sw_figure(e, FIGURE_PLAN_DAYS, &f);
    if (!(days >= 0 && days <= INTERVAL_DAYS_MAX))
        return SW_DAY_NEVER;
    return seen == 0 ? e->today : seen + (sw_day)days;
}

#define PLAN(FIELD, FIELD_IF)                                                                      \
    FIELD("case", INTEGER, c->number, "个案", "CASE")                                              \
    FIELD_IF(entered != 0, "monitored_on", DATE, entered, "纳入日期", "MONITORED")                 \
    FIELD_IF(risk.n > 0, "risk", TEXT, risk, "风险", "RISK")                                       \
    FIELD("measures", LIST(OBJECT(sw_delivered_measure_type)),                                     \
          sw_case_measures_put(out, c, entered), NULL)                                             \
    FIELD_IF(visited != 0, "visited_on", DATE, visited, "最近走访", "VISITED")                     \
    FIELD_IF(next != SW_DAY_NEVER, "next_visit_on", DATE, next, "下次走访", "NEXT VISIT")          \
    FIELD("is_visit_due", BOOLEAN, next <= e->today, NULL)                                         \
    FIELD("requirements", LIST(OBJECT(sw_requirement_type)),                                       \
          sw_requirements_put(out, c, sw_exit_conditions(e->rules->workflow)),                     \
          .description = "The conditions for leaving monitoring.")

const struct sw_result_type sw_plan_type = {"Plan", SW_FIELDS(PLAN)};

void sw_plan_put(const struct sw_result *out, uint32_t household)
{
    struct sw_engine *e = out->engine;
    const struct sw_case *c = sw_case_at(e, sw_monitoring_case(e, household));
    const struct sw_str risk = sw_monitoring_risk(e, household);
    const sw_day entered = entry_day(e, household);
    const sw_day visited = sw_last_visit(e, household);
    const sw_day next = sw_plan_next_visit(e, household);

    SW_PUT_FIELDS(out, PLAN);
}
