/* rules_internal.h - the functions that only the files of this folder call. */
#ifndef RULES_RULES_INTERNAL_H
#define RULES_RULES_INTERNAL_H

#include "base/yaml/yaml_patch.h"
#include "core/rules/describe_parts.h"
#include "core/rules/tests/tests.h"
#include "core/rules/workflow/deadlines.h"
#include "core/rules/workflow/voting.h"
#include "core/rules/workflow/workflow.h"

/* Returns the rule file with this name, or NULL. */
struct sw_bundle_file *sw_rule_file(const struct sw_ruleset *rs, struct sw_str name);

/* ---- bundle.c -------------------------------------------------------------------------------- */

/* Compiles `root`, the tree of the bundle's schema.yaml with the keys in `local`, and adds the
 * feeds of the bundle's layouts. The trees must outlive the result, which is NULL after an error.
 */
struct sw_schema *sw_compile_schema(const struct sw_bundle *b, const struct sw_yaml *root,
                                    const struct sw_yaml *local, struct sw_diag *diag);

/* ---- deadlines.c ----------------------------------------------------------------------------- */

/* Loads calendar.yaml into rs->calendar. Does nothing if `root` is NULL. */
void sw_load_calendar(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Loads each level's deadline from `deadline:` in messages.yaml. `map` is NULL if the key is
 * absent. The default text is 尽快 ("as soon as possible"). */
void sw_load_deadlines(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag);
/* Appends the allowed time `t` in Chinese, such as "2个工作日" (2 working days). `t` must have a
 * number of days or hours. */
void sw_term_put(const struct sw_term *t, struct sw_buf *out);
/* Gives a deadline that has a number its text, such as "3个工作日内". */
void sw_term_default_text(struct sw_ruleset *rs, struct sw_term *t);

/* ---- stages.c -------------------------------------------------------------------------------- */

/* Loads each level's reminder and escalation stages from `clocks:` in messages.yaml. `map` is NULL
 * if the key is absent. */
void sw_load_clocks(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag);

/* ---- describe.c ------------------------------------------------------------------------------ */

/* Returns the unit to write after a parameter's value. A ratio (比例) has none. */
struct sw_str sw_param_suffix(const struct sw_param *p);
/* Appends a parameter value followed by its unit. */
void sw_param_put(const struct sw_param *p, struct sw_value v, struct sw_buf *out);
/* Sets has[id] for each stream that `of` returns for any of the rule's expressions, except its
 * message. Other elements are left unchanged. */
void sw_rule_streams(const struct sw_rule *rule, sw_ids_of *of, bool has[SW_STREAMS_MAX]);
/* Returns true if any of the rule's expressions, except its message, reads the parameter. */
bool sw_rule_uses_param(const struct sw_rule *rule, uint32_t param);
/* Appends the conditions in Chinese, each on a line, and the definitions that they use. */
void sw_conditions_describe(const struct sw_ruleset *rs, struct sw_buf *out);

/* ---- macros.c -------------------------------------------------------------------------------- */

/* Defines the macros of all rule files, whose declarations must be loaded and valid. */
void sw_load_macros(struct sw_ruleset *rs, struct sw_diag *diag);

/* ---- params.c -------------------------------------------------------------------------------- */

/* Parses "unset" or a number in the parameter's range. Otherwise reports an error and returns
 * false. */
bool sw_param_read_value(const struct sw_param *p, const struct sw_yaml *y, struct sw_value *out,
                         struct sw_diag *diag);
/* Loads the `params:` of a rule file other than local.yaml. Errors go to `diag`. */
void sw_load_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Loads the `params:` of local.yaml, which take precedence. `root` may be NULL. */
void sw_load_local_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* ---- overlay.c ------------------------------------------------------------------------------- */

/* Returns the index of the file in system/ that has this name, or else SYSTEM_FILES. */
size_t sw_system_file_named(struct sw_str name);
/* Returns the index of the file in system/ that has this top-level key, or else SYSTEM_FILES. */
size_t sw_system_file_of(struct sw_str key);
/* Returns a map of the keys of `root` for which sw_system_file_of() gives `file`. `root` may be
 * NULL. */
struct sw_yaml *sw_keys_for(size_t file, const struct sw_yaml *root, struct sw_arena *arena);
/* Returns the tree `shipped` of a file in system/ with its keys in `local`, the tree of local.yaml.
 * Either may be NULL. Returns `shipped` itself if there are no such keys. */
const struct sw_yaml *sw_overlay_system_file(const struct sw_yaml_merge *m, size_t file,
                                             const struct sw_yaml *shipped,
                                             const struct sw_yaml *local);
/* Fills rs->system from the parsed files. If rs->is_as_shipped, local.yaml can only add keys. */
void sw_overlay_system(struct sw_ruleset *rs, struct sw_diag *diag);
/* Moves to the other rule files' trees what local.yaml defines again, or drops it if
 * rs->is_as_shipped. */
void sw_overlay_rule_files(struct sw_ruleset *rs, struct sw_diag *diag);

/* ---- replacements.c -------------------------------------------------------------------------- */

/* Removes from the parsed files the rules that `own`, the list in local.yaml, defines again, and
 * applies its amendments. If rs->is_as_shipped, drops those entries instead. `own` may be NULL. */
void sw_replace_rules(struct sw_ruleset *rs, struct sw_yaml *own, struct sw_diag *diag);

/* ---- settings.c ------------------------------------------------------------------------------ */

/* Applies the parameter values that were changed in the workbench (tuned.json), and warns about
 * those that have since changed in the rule folder. `root` is NULL if there is no tuned.json. */
void sw_tune_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Disables the rules that were switched off in the workbench, and warns about those that no longer
 * exist. `root` is the parsed tuned.json, which records such changes, or NULL if there are none. */
void sw_tune_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* ---- ruleset_order.c ------------------------------------------------------------------------- */

/* Finds which rules read the results of other rules with fired(), and orders the rules so that each
 * is evaluated after those that it reads. Fills rs->order, rs->needs and rs->askers. Reports an
 * error for a cycle or for a reference to a rule with another kind of subject. */
void sw_sort_rules(struct sw_ruleset *rs, struct sw_diag *diag);
/* Builds the indexes from streams and subject kinds to rules, and finds the feeds that each rule
 * depends on. Must be called after sw_sort_rules(). */
void sw_index_rules(struct sw_ruleset *rs);
/* Gives each rule that names no category that of the first rule which reads the same events. */
void sw_infer_categories(struct sw_ruleset *rs);

/* ---- wording.c ------------------------------------------------------------------------------- */

/* Loads messages.yaml: templates, deadlines, reminder stages and sending limits. If `root` is NULL,
 * the defaults apply. */
void sw_load_wording(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Returns the key of a template, or of the signature, in messages.yaml. */
const struct sw_key *sw_text_key(enum sw_template which);

/* ---- routes.c -------------------------------------------------------------------------------- */

/* Loads people.yaml: roles, routes and channels. If `root` is NULL, the defaults apply. The rules
 * must be loaded first. */
void sw_load_people(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Loads the key `copy` of people.yaml, which may be NULL. The roles must be loaded first. */
void sw_load_copies(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag);

/* ---- rules.c --------------------------------------------------------------------------------- */

/* Returns the number of the named level. If it does not exist, reports an error at `at` and returns
 * 0. */
uint32_t sw_level_named(const struct sw_ruleset *rs, struct sw_str name, struct sw_place at,
                        struct sw_diag *diag);
/* Returns the index of y's text in `names`. If it is not found, returns -1 and reports an error
 * that starts with `what`, such as _("no role"), and suggests valid names. */
int64_t sw_find_name(const struct sw_yaml *y, const char *what, const struct sw_str *names,
                     const struct sw_str *labels, size_t n, struct sw_diag *diag);
/* Returns the index of the category of rules that the YAML scalar `y` names, or reports an error
 * and returns -1. */
int64_t sw_find_category(const struct sw_ruleset *rs, const struct sw_yaml *y,
                         struct sw_diag *diag);
/* Returns the number of the level named by `y`, or reports an error that starts with `what` and
 * returns 0. */
uint8_t sw_find_level(const struct sw_ruleset *rs, const struct sw_yaml *y, const char *what,
                      struct sw_diag *diag);
/* First pass over a rule file: loads its metadata, categories, levels and lists. */
void sw_load_declarations(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Second pass over a rule file: loads and compiles its rules. */
void sw_load_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* ---- versions.c ------------------------------------------------------------------------------ */

/* Checks the top-level keys of a rule file and appends its metadata to rs->file. */
void sw_load_rule_file(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Warns about each parameter and each event type that no rule or figure reads. */
void sw_check_unused(const struct sw_ruleset *rs, struct sw_diag *diag);

/* ---- figures.c ------------------------------------------------------------------------------- */

/* Fills rs->figure. */
void sw_compile_figures(struct sw_ruleset *rs);

/* ---- decisions.c ----------------------------------------------------------------------------- */

/* Validates the streams in which the engine records its own decisions for rules to read (`feed:
 * engine` in schema.yaml). Stores their ids in the ruleset, and also those of the streams
 * measure.logged and visit.done. */
void sw_check_decisions(struct sw_ruleset *rs, struct sw_diag *diag);

/* ---- sending.c ------------------------------------------------------------------------------- */

/* Loads `quiet:` and `budget:` from messages.yaml and sets the default visit budget. `root` may be
 * NULL. */
void sw_load_sending(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* ---- texts.c --------------------------------------------------------------------------------- */

/* Returns the template or signature with this key in messages.yaml, or TEXTS if there is none. */
enum sw_template sw_text_named(struct sw_str name);
/* Warns about each cause, question and menu in the rule files that is too long for a field. */
void sw_check_texts(const struct sw_ruleset *rs, struct sw_diag *diag);

/* ---- tests.c --------------------------------------------------------------------------------- */

/* Parses the tests of a rule file and appends them to rs->tests. */
void sw_load_tests(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Returns the `score` of a rule's YAML map, or NULL if it is absent or 0. */
const struct sw_yaml *sw_rule_points(const struct sw_yaml *rule);
/* Warns if the parameters under a rule file's `rising_params` do not rise in that order. */
void sw_check_rising_params(struct sw_ruleset *rs, const struct sw_yaml *root,
                            struct sw_diag *diag);

/* ---- testform.c ------------------------------------------------------------------------------ */

/* Parses and validates one test, reporting mistakes in `diag`. `rule` is the enclosing rule, or
 * SW_NONE. Returns NULL if the test's own keys are invalid; a test with other mistakes is still
 * returned. */
struct sw_test *sw_test_read(struct sw_ruleset *rs, const struct sw_yaml *y, uint32_t rule,
                             struct sw_diag *diag);
/* Checks that each entry of `test_params` names a parameter and has a valid number. Tests fix these
 * values so that tuning a number does not break them. `map` may be NULL. */
void sw_test_check_params(const struct sw_ruleset *rs, const struct sw_yaml *map,
                          struct sw_diag *diag);

/* ---- voting.c -------------------------------------------------------------------------------- */

/* Loads the voting policy of a rule file, if it has one. */
void sw_load_voting(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* ---- conditions.c ---------------------------------------------------------------------------- */

/* Reads the names and labels under `conditions:`. `map` may be NULL. */
void sw_name_conditions(struct sw_workflow *l, const struct sw_yaml *map, struct sw_diag *diag);
/* Returns the index of the condition that `y` names, or reports an error and returns 0. */
uint8_t sw_condition_named(const struct sw_workflow *l, const struct sw_yaml *y,
                           struct sw_diag *diag);
/* Declares `case.…` and compiles the conditions, after the macros and rules. The built-in workflow
 * may use macros that a folder lacks. Such a condition stays NULL, and is always unknown. */
void sw_compile_conditions(struct sw_ruleset *rs, bool is_built_in, struct sw_diag *diag);

/* ---- workflow_check.c ------------------------------------------------------------------------ */

/* Reports an error for each state in which a case could get stuck or that lacks a required
 * transition. `states` is the `states:` map, used for error positions. */
void sw_workflow_check(const struct sw_workflow *l, const struct sw_yaml *states,
                       struct sw_diag *diag);

/* ---- workflow_approvals.c -------------------------------------------------------------------- */

/* Sets `decides` and `approval` of every state. Reports an error if there are too many approvals,
 * or if a procedure could end without a person. */
void sw_workflow_number_approvals(struct sw_workflow *l, const struct sw_yaml *states,
                                  struct sw_diag *diag);

/* ---- workflow.c ------------------------------------------------------------------------------ */

/* Loads and checks cases.yaml into rs->workflow. If `root` is NULL, the copy of the shipped file
 * that is compiled into the program is used. Errors go to `diag`. */
void sw_load_workflow(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

#endif
