/* parameter.c - the parameters and rules that two people can change in the workbench. Their values
 * are decimal texts or "unset", exactly as a rule file has them and as a change gives them. */
#include "base/text/number.h"
#include "core/rules/describe/describe.h"
#include "core/rules/describe_parts.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include "office/rules/rule_form.h"
#include "office/rules/rules_internal.h"

#define LATER_VALUE(FIELD, FIELD_IF)                                                               \
    FIELD("since", DATE, d->from, NULL)                                                            \
    FIELD("value", TEXT, sw_param_format(d->value, text), NULL)

static const struct sw_result_type later_value_type = {"LaterValue", SW_FIELDS(LATER_VALUE)};

static void put_later_values(const struct sw_result *out, const struct sw_param *p, sw_day today)
{
    char text[SW_DOUBLE_SIZE];

    for (const struct sw_dated *d = sw_param_on(p, today) + 1; d < SW_ARRAY_END(p->value, p->n);
         d++)
        SW_PUT_OBJECT(out, LATER_VALUE);
}

#define PARAMETER(FIELD, FIELD_IF)                                                                 \
    FIELD("name", TEXT, p->name, "参数", "PARAMETER")                                              \
    FIELD("label", TEXT, SW_LABEL_OR_NAME(p), "名称", "LABEL")                                     \
    FIELD_IF(p->group.n > 0, "group", TEXT, p->group,                                              \
             .description = "The heading to list it under.")                                       \
    FIELD_IF(p->help.n > 0, "text", TEXT, p->help,                                                 \
             .description = "What the number means and does.")                                     \
    FIELD("is_used", BOOLEAN, sw_param_is_read(rs, (uint32_t)i, true),                             \
          .description = "The engine or an enabled rule reads it.")                                \
    FIELD("value", TEXT, sw_param_format(d->value, text), "取值", "VALUE")                         \
    FIELD("unit", TEXT, p->unit, "单位", "UNIT")                                                   \
    FIELD("min_value", TEXT, sw_param_format(p->min, text), "最小", "MIN")                         \
    FIELD("max_value", TEXT, sw_param_format(p->max, text), "最大", "MAX")                         \
    FIELD_IF(d->from != INT32_MIN, "since", DATE, d->from, NULL)                                   \
    FIELD_IF(d->is_tuned, "default_value", TEXT,                                                   \
             sw_param_format(sw_param_on(&rs->filed_param[i], today)->value, text), "文件里是",    \
             "IN THE FOLDER", .is_rare = true)                                                     \
    FIELD("is_example", BOOLEAN, sw_param_is_example(d), "示例", "EXAMPLE")                        \
    FIELD("is_line_outdated", BOOLEAN,                                                             \
          sw_str_is(p->name, SW_INCOME_LINE) && sw_line_is_outdated(rs, today), NULL)              \
    FIELD("is_whole", BOOLEAN, p->kind == SW_KINT, NULL)                                           \
    FIELD_IF(d->source.n > 0, "source", TEXT, d->source, NULL)                                     \
    FIELD("later_values", LIST(OBJECT(later_value_type)), put_later_values(out, p, today),         \
          .description = "A change without a date does not affect these.")

const struct sw_result_type sw_parameter_type = {"TunableParameter", SW_FIELDS(PARAMETER)};

void sw_parameters_put(const struct sw_result *out, sw_day today)
{
    const struct sw_ruleset *rs = out->rules;
    char text[SW_DOUBLE_SIZE];

    for (size_t i = 0; i < rs->n_params; i++) {
        const struct sw_param *p = &rs->param[i];
        const struct sw_dated *d = sw_param_on(p, today);

        SW_PUT_OBJECT(out, PARAMETER);
    }
}

static void put_names_read(const struct sw_result *out, const struct sw_rule *r)
{
    for (uint32_t i = 0; i < out->rules->n_params; i++) {
        if (sw_rule_reads(r, i))
            SW_PUT(out, TEXT, out->rules->param[i].name);
    }
}

/* Checks whether local.yaml gives the rule any of its keys. */
static bool is_local(const struct sw_rule *r)
{
    bool has_local_key = false;

    for (const struct sw_yaml *y = r->source->first; y != NULL; y = y->next)
        has_local_key |= sw_is_local_file(y->at.file);
    return has_local_key;
}

#define TUNABLE_RULE(FIELD, FIELD_IF)                                                              \
    FIELD("name", TEXT, r->name, "规则", "RULE")                                                   \
    FIELD("label", TEXT, r->label, "名称", "LABEL")                                                \
    FIELD("is_enabled", BOOLEAN, r->enabled, "启用", "ENABLED")                                    \
    FIELD("can_switch", BOOLEAN, r->enabled || r->is_tuned,                                        \
          .description = "False for a rule that its own file disables.")                           \
    FIELD_IF(help != NULL, "summary", TEXT, help->text,                                            \
             .description = "What the rule finds, in one sentence.")                               \
    FIELD("is_local", BOOLEAN, is_local(r), "本县", "LOCAL", "The county wrote or amended it.",    \
          .is_rare = true)                                                                         \
    FIELD("is_shipped", BOOLEAN, !sw_is_local_file(sw_rule_at(r).file), NULL)                      \
    FIELD("is_alert", BOOLEAN, !r->task, .description = "It gives points or a level.")             \
    FIELD("is_of_area", BOOLEAN, r->subject != OF_HOUSEHOLD, NULL)                                 \
    FIELD_IF(r->hard > 0, "level", LEVEL, out->rules->level[r->hard].name, "等级", "LEVEL")        \
    FIELD("parameter_names", LIST(TEXT), put_names_read(out, r), NULL)                             \
    FIELD_IF(is_opened, "text", TEXT, sw_buf_view(&words),                                         \
             .description = "The rule in plain Chinese.")                                          \
    FIELD_IF(is_opened, "source_text", TEXT, sw_rule_source(out, r),                               \
             .description = "The lines of its file that define the rule.")                         \
    FIELD_IF(form.n > 0, "filled_form", TEXT, form,                                                \
             .description = "The form that wrote the rule, as `tuning check` takes it.")

const struct sw_result_type sw_tunable_rule_type = {"TunableRule", SW_FIELDS(TUNABLE_RULE)};

void sw_tunable_rules_put(const struct sw_result *out, struct sw_str opened)
{
    for (size_t i = 0; i < out->rules->n_rules; i++) {
        const struct sw_rule *r = &out->rules->rule[i];
        const bool is_opened = sw_str_eq(r->name, opened);
        const struct sw_str form = is_opened ? sw_rule_form(out, r) : SW_STR("");
        const struct sw_yaml *help = sw_yaml_get(r->source, "help");
        struct sw_buf words = {0};

        if (is_opened)
            sw_rule_describe(out->rules, i, &words);
        SW_PUT_OBJECT(out, TUNABLE_RULE);
        sw_buf_free(&words);
    }
}
