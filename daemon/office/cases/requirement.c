/* requirement.c - shows each condition of a step as met, unmet or unknown. */
#include "office/cases/cases_internal.h"
#include "office/register/register.h"

/* In the order of enum sw_truth. */
static const struct sw_result_type status_type = {
    "RequirementStatus", SW_CHOICES(SW_CHOICE("unmet", "未满足"), SW_CHOICE("met", "已满足"),
                                    SW_CHOICE("unknown", "不详"))};

static struct sw_str guarantee_of(const struct sw_workflow_condition *condition)
{
    const struct sw_yaml *name = sw_yaml_get(condition->source, "guarantee");

    return name == NULL ? SW_STR("") : name->text;
}

#define REQUIREMENT(FIELD, FIELD_IF)                                                               \
    FIELD("name", TEXT, condition->name, NULL)                                                     \
    FIELD("label", TEXT, condition->label, "条件", "CONDITION")                                    \
    FIELD_IF(guarantee_of(condition).n > 0, "guarantee", TEXT, guarantee_of(condition),            \
             .description = "The basic guarantee that the condition tests.")                       \
    FIELD("status", CHOICE(status_type), r.truth, "结果", "STATUS")                                \
    FIELD("text", TEXT, r.text, "说明", "TEXT",                                                    \
          "Why it is unmet or unknown; otherwise the label.")                                      \
    FIELD("missing", LIST(OBJECT(sw_missing_type)), sw_missing_put(out, &r.missing), NULL)

const struct sw_result_type sw_requirement_type = {"CaseRequirement", SW_FIELDS(REQUIREMENT)};

void sw_requirements_put(const struct sw_result *out, const struct sw_case *c, uint32_t set)
{
    for (; set != 0; set &= set - 1) {
        const uint32_t i = (uint32_t)__builtin_ctz(set);
        const struct sw_workflow_condition *condition = &out->engine->rules->workflow->condition[i];
        const struct sw_condition_result r = sw_condition_check(out->engine, c, i);

        SW_PUT_OBJECT(out, REQUIREMENT);
    }
}

void sw_guarantees_put(const struct sw_result *out, uint32_t household)
{
    const struct sw_workflow *l = out->rules->workflow;
    const struct sw_case opened_now = {.subject = household, .opened = out->engine->now};

    for (uint32_t i = 0; i < l->n_conditions; i++) {
        if (guarantee_of(&l->condition[i]).n > 0)
            sw_requirements_put(out, &opened_now, UINT32_C(1) << i);
    }
}
