/* rules_internal.h - compiles, checks and tests rule folders. Private to cli/commands/. */
#ifndef CLI_COMMANDS_RULES_INTERNAL_H
#define CLI_COMMANDS_RULES_INTERNAL_H

#include "api/call.h"
#include <shouwang/base/diag.h>

/* Compiles the rule files in `folder`, or if that is NULL in the configured folder, which also gets
 * the changes from the workbench. The call owns the result. Returns NULL after printing the errors.
 */
const struct sw_ruleset *sw_call_compile(struct sw_call *call, const char *folder);

/* The results of sw_call_put_diagnostics() and of `rules test`. */
extern const struct sw_result_type sw_diagnostic_counts_type, sw_test_counts_type;
/* The result of `rules diff`. */
extern const struct sw_result_type sw_rule_differences_type;

/* Writes the diagnostics of a check to call->text, and their counts to the result.
 * If there is an error, it sets the exit code to 1 and returns false. */
bool sw_call_put_diagnostics(struct sw_call *call, const struct sw_diag *diag);

/* Handles `rules check`: compiles a rule folder and reports its errors and warnings. */
enum sw_status sw_rules_check(struct sw_call *call);
/* Handles `rules test`: runs the tests of rules. The exit code is 1 if one fails. */
enum sw_status sw_rules_test(struct sw_call *call);
/* Handles `rules diff`: compares two versions of the rules. */
enum sw_status sw_rules_diff(struct sw_call *call);
/* Handles `rules pull`: writes the changes from the workbench into local.yaml. */
enum sw_status sw_rules_pull(struct sw_call *call);

#endif
