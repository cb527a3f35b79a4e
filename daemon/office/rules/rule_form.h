/* rule_form.h - the form that writes a common rule into local.yaml, and the source text of a rule.
 *
 * A filled form is a JSON object of strings:
 *
 *     {"label": "脱贫户看病花钱多", "who": "poor", "record": "medical.bill", "period": "year",
 *      "measure": "sum.self_paid", "comparison": "at_least", "line": "10000", "level": "orange"}
 *
 * It may also have "place", "kind", "days" (the working days allowed) and "base", which makes the
 * line a percentage of the income. A second condition has the fields "record2", "line2" and so on.
 * "rule" names the rule to replace. If that is a shipped rule, the form amends it: its conditions
 * are added to the rule's, and every field is optional. A form that has nothing but "rule" deletes
 * the county's rule or amendment.
 *
 * The result is an ordinary rule, with the form in a comment. It can be reopened for as long as
 * that form gives the same text, so the form never hides or overwrites an edit made by hand. */
#ifndef RULES_RULE_FORM_H
#define RULES_RULE_FORM_H

#include "core/result/result.h"
#include "core/rules/rules.h"

extern const struct sw_result_type sw_form_choice_type;

/* Writes the choices of all the form's fields to the open list, except those for which the county
 * has no data. Reads every household's history. */
void sw_form_choices_put(const struct sw_result *out);
/* Returns the lines that define a rule in its file. They belong to the ruleset. */
struct sw_str sw_rule_source(const struct sw_result *out, const struct sw_rule *r);
/* Returns the filled form of a rule, or an empty string if no form gives its text. A shipped alert
 * rule that has no amendment has the empty form. */
struct sw_str sw_rule_form(const struct sw_result *out, const struct sw_rule *r);
/* Returns the change of local.yaml that a filled form asks for, in the format of sw_tuning_put().
 * Adds the faults of the form to `diag`. The text is in the arena of the result's engine. */
struct sw_str sw_rule_form_changes(const struct sw_result *out, const struct sw_json *form,
                                   struct sw_diag *diag);

#endif
