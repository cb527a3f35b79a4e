/* enumerations.c - writes names with their labels, and has the enumerations of the rule files. */
#include "core/result/result.h"
#include "core/rules/rules.h"
#include "core/rules/workflow/workflow.h"

struct sw_str sw_result_label(const struct sw_result *out, const struct sw_result_type *type,
                              struct sw_str wanted)
{
    struct sw_str name, label;

    for (size_t i = 0; sw_result_choice_at(type, out->rules, i, &name, &label); i++) {
        if (sw_str_eq(name, wanted) && label.n > 0)
            return label;
    }
    return wanted;
}

void sw_result_enum(const struct sw_result *out, const struct sw_result_type *type,
                    struct sw_str name)
{
    sw_jw_object(out->w);
    sw_jw_member(out->w, "name", name);
    sw_jw_member(out->w, "label", sw_result_label(out, type, name));
    sw_jw_end(out->w);
}

void sw_result_choice(const struct sw_result *out, const struct sw_result_type *type, size_t i)
{
    sw_result_enum(out, type, sw_str(type->choices[i].name));
}

static bool level_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                     struct sw_str *label)
{
    if (i > rules->n_levels)
        return false;
    *name = rules->level[i].name;
    *label = rules->level[i].label;
    return true;
}

const struct sw_result_type sw_level_type = {
    .name = "Level",
    .kind = SW_RESULT_ENUM,
    .description = "An alert level of the county's rules, or \"none\".",
    .choice_at = level_at,
};

static bool case_state_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                          struct sw_str *label)
{
    if (i >= rules->workflow->n_states)
        return false;
    *name = rules->workflow->state[i].name;
    *label = rules->workflow->state[i].label;
    return true;
}

const struct sw_result_type sw_case_state_type = {
    .name = "CaseState",
    .kind = SW_RESULT_ENUM,
    .description = "A state in the county's cases.yaml.",
    .choice_at = case_state_at,
};

static bool outcome_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                       struct sw_str *label)
{
    i++; /* the first entry stands for no outcome */
    if (i >= rules->workflow->n_outcomes)
        return false;
    *name = rules->workflow->outcome[i].name;
    *label = rules->workflow->outcome[i].label;
    return true;
}

const struct sw_result_type sw_outcome_type = {
    .name = "CaseOutcome",
    .kind = SW_RESULT_ENUM,
    .description = "An outcome in the county's cases.yaml.",
    .choice_at = outcome_at,
};

static bool rule_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    if (i >= rules->n_rules)
        return false;
    *name = rules->rule[i].name;
    *label = rules->rule[i].label;
    return true;
}

const struct sw_result_type sw_rule_type = {
    .name = "RuleName",
    .kind = SW_RESULT_ENUM,
    .description = "One of the county's rules.",
    .choice_at = rule_at,
};

static bool role_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    if (i >= rules->routing.n_roles)
        return false;
    *name = rules->routing.role[i].name;
    *label = rules->routing.role[i].label;
    return true;
}

const struct sw_result_type sw_role_type = {
    .name = "Role",
    .kind = SW_RESULT_ENUM,
    .description = "A role in the county's people.yaml.",
    .choice_at = role_at,
};
