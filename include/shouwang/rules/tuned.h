/* tuned.h - parameter values that supervisors changed, and rules that they disabled, in the
 * workbench.
 * Layer: rules.
 *
 * The service cannot write to the rule folder, and it reads the folder again at each reload. The
 * changes are therefore stored as one more file of the bundle, which overrides the other files and
 * is carried over to each new bundle. This also puts them in the log, in backups and in proofs.
 *
 *     {"params": {"ask_line": [{"value": "15", "was": "12", "from": ""}]}, "off": ["water"]}
 *
 * Each tuned value records in `was` the value from the folder that it replaces. If the folder's
 * value changes later, the folder takes precedence. settings.h describes two further members. */
#ifndef SHOUWANG_RULES_TUNED_H
#define SHOUWANG_RULES_TUNED_H

#include <shouwang/base/json.h>
#include <shouwang/rules/ruleset.h>

/* Name of the file that holds the changes made in the workbench. It exists only inside a bundle of
 * rule files and is never read from disk. */
#define SW_TUNED "tuned.json"

/* Returns the text of the bundle's tuned.json, which records the changes made in the workbench, or
 * an empty string if there are none. */
struct sw_str sw_bundle_tuned(const struct sw_bundle *b);
/* Returns a copy of the bundle in which `tuned` is the new text of tuned.json, the record of
 * changes made in the workbench. An empty text removes that file. The caller owns the copy. */
struct sw_bundle *sw_bundle_tune(const struct sw_bundle *b, struct sw_str tuned);
/* Compiles a copy of the bundle `b` with `tuned`, the JSON text of the changes made in the
 * workbench, and returns the ruleset like sw_ruleset_build(). The caller keeps `b`. A changed value
 * whose original has since changed in the rule folder causes a warning and is removed from the new
 * ruleset's bundle. */
struct sw_ruleset *sw_ruleset_tune(const struct sw_bundle *b, struct sw_str tuned, const char *dir,
                                   struct sw_diag *diag);

/* Appends to `out` a new tuned.json, which combines the workbench changes already in `rs` with
 * `changes`. Appends nothing if the result equals the rule folder. `changes` is NULL or has the
 * form {"params": {"ask_line": "15"}, "rules": {"water": false}}, and affects the values in force
 * on `today`. Values that are not numbers or are out of range are reported in `diag`. */
void sw_tuned_put(const struct sw_ruleset *rs, const struct sw_json *changes, sw_day today,
                  struct sw_buf *out, struct sw_diag *diag);
/* Returns the first name in `changes` that is no parameter or rule of `rs`, or an empty string. */
struct sw_str sw_changes_unknown(const struct sw_ruleset *rs, const struct sw_json *changes);
/* Appends a Chinese description of `changes` (see sw_tuned_put()) to `out`. Each change is preceded
 * by a semicolon. */
void sw_changes_put(const struct sw_ruleset *rs, const struct sw_json *changes, struct sw_buf *out);
/* Writes the parameters that can be changed and the rules that can be switched off in the
 * workbench, as the members `params` and `rules` of the open JSON object. */
void sw_tunable_put(const struct sw_ruleset *rs, sw_day today, struct sw_jw *w);

#endif
