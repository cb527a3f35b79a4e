/* conditions.c - evaluates the conditions of cases.yaml, on the household's frame and `case.…`. */
#include "core/engine/cases/monitoring/conditions.h"
#include "core/engine/cases/cases_internal.h"
#include "core/engine/state/frame/examples.h"

/* ---- what a condition reads --------------------------------------------------------------- */

static sw_day day_opened(const struct sw_engine *e, const struct sw_case *c)
{
    return sw_local_day(e, c->opened);
}

/* Returns the first day of the household's monitoring. If the register does not give one, or the
 * household is not monitored, returns the day on which the case opened. */
static sw_day monitored_since(const struct sw_engine *e, const struct sw_case *c)
{
    struct sw_value since = sw_known_fact(e, c->subject, FACT_SINCE);

    return since.kind == SW_KDATE && sw_is_monitored(e, c->subject) ? (sw_day)since.i
                                                                    : day_opened(e, c);
}

bool sw_case_was_helped(const struct sw_engine *e, const struct sw_case *c)
{
    return sw_has_measure(e, c->subject, day_opened(e, c)) ||
           sw_has_measure(e, c->subject, monitored_since(e, c));
}

static const struct sw_value *case_values(struct sw_engine *e, const struct sw_case *c)
{
    struct sw_value *v = SW_ARENA_ARRAY(&e->arena, struct sw_value, CASE_SLOTS);
    const bool is_area = sw_is_area(c->subject);

    v[SLOT_CASE_IS_HOUSEHOLD] = sw_value_bool(!is_area);
    v[SLOT_CASE_MONITORED] = sw_value_bool(!is_area && sw_is_monitored(e, c->subject));
    v[SLOT_CASE_SINCE] = sw_value_date(is_area ? day_opened(e, c) : monitored_since(e, c));
    /* Measures leave no history for an area, or if the schema lacks their event. */
    v[SLOT_CASE_HELPED] =
        sw_value_bool(is_area || e->rules->measure == 0 || sw_case_was_helped(e, c));
    v[SLOT_CASE_SERIOUS] = sw_value_bool(sw_level_blocks_exit(e, c->subject));
    v[SLOT_CASE_NEW_ALERT] = sw_value_bool(sw_case_has_new_alert(e, c));
    return v;
}

/* ---- results ------------------------------------------------------------------------------ */

static struct sw_str unmet_text(struct sw_engine *e, const struct sw_workflow_condition *condition,
                                struct sw_frame *f)
{
    const struct sw_value v =
        condition->unmet == NULL ? sw_value_unknown(0) : sw_eval(condition->unmet, f);

    return v.kind == SW_KSTRING && v.n > 0
               ? sw_arena_str(&e->arena, sw_value_text(v))
               : sw_arena_printf(&e->arena, "不满足“%.*s”", SW_STR_ARG(condition->label));
}

/* Asks for the first missing fact or parameter. One is enough for an SMS; the pages list all. */
static struct sw_str unknown_text(struct sw_engine *e,
                                  const struct sw_workflow_condition *condition,
                                  const struct sw_missing_list *missing)
{
    for (const struct sw_missing *m = missing->at; m < SW_ARRAY_END(missing->at, missing->n); m++) {
        if (m->kind == MISSING_PARAMETER)
            return sw_arena_printf(&e->arena, "还没有%.*s，请县里先设定", SW_STR_ARG(m->label));
        if (m->kind == MISSING_HOUSEHOLD_FACT || m->kind == MISSING_MEMBER_FACT)
            return sw_arena_printf(&e->arena, "“%.*s”不详，请先问清填上", SW_STR_ARG(m->label));
    }
    return sw_arena_printf(&e->arena, "资料不全，还不知道是否%.*s", SW_STR_ARG(condition->label));
}

struct sw_condition_result sw_condition_check(struct sw_engine *e, const struct sw_case *c,
                                              uint32_t condition)
{
    const struct sw_workflow_condition *test = &e->rules->workflow->condition[condition];
    const struct sw_value *values = case_values(e, c);
    struct sw_condition_result r = {.truth = SW_TRUTH_UNKNOWN, .text = test->label};
    struct sw_frame f;

    sw_frame_as_household(e, c->subject, &f);
    f.bank[BANK_CASE] = values;
    if (test->when != NULL)
        r.truth = sw_eval_truth(test->when, &f, NULL);
    if (r.truth == SW_TRUTH_UNKNOWN && !sw_is_area(c->subject))
        sw_missing_collect(e, &f, &r.missing);
    if (r.truth != SW_TRUE)
        r.text = r.truth == SW_FALSE ? sw_note_examples(e, test->when, unmet_text(e, test, &f))
                                     : unknown_text(e, test, &r.missing);
    return r;
}

struct sw_str sw_conditions_refusal(struct sw_engine *e, const struct sw_case *c, uint32_t set)
{
    for (; set != 0; set &= set - 1) {
        const struct sw_condition_result r = sw_condition_check(e, c, (uint32_t)__builtin_ctz(set));

        if (r.truth != SW_TRUE)
            return r.text;
    }
    return SW_STR("");
}

uint32_t sw_exit_conditions(const struct sw_workflow *l)
{
    uint32_t set = 0;

    for (size_t i = 0; i < l->n_states; i++)
        set |= l->state[i].procedure == PROCEDURE_EXIT ? l->state[i].required : 0;
    return set;
}

/* ---- what to ask again -------------------------------------------------------------------- */

struct sw_missing_list sw_condition_questions(struct sw_engine *e, const struct sw_case *c,
                                              uint32_t condition)
{
    const struct sw_prog *when = e->rules->workflow->condition[condition].when;
    struct sw_condition_result r = sw_condition_check(e, c, condition);
    struct sw_frame f;

    if (r.truth != SW_FALSE)
        return r.missing;
    sw_frame_for(e, c->subject, &f);
    f.bank[BANK_CASE] = case_values(e, c);
    sw_failure_causes(e, when, &f, &r.missing);
    return r.missing;
}
