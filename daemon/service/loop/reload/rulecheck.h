/* rulecheck.h - loads and checks rule files for the daemon and the CLI. The daemon accepts a folder
 * of rules only if it compiles and the county's own tests pass: those inside the rule files, and
 * those in tests/local.yaml. Only `rules test` runs the other files of tests/, which are shipped.
 *
 * The caller owns each ruleset that is returned, and frees it with sw_ruleset_free(). */
#ifndef SERVICE_RULECHECK_H
#define SERVICE_RULECHECK_H

#include "core/explain/ruletest.h"

/* Compiles the rule files in `dir`. Adds errors and warnings to `diag`, and returns NULL if there
 * is an error. */
struct sw_ruleset *sw_rules_compile(const char *dir, struct sw_diag *diag);
/* Compiles like sw_rules_compile(), and also applies the values that were tuned in the workbench
 * (rules/settings.h). */
struct sw_ruleset *sw_rules_tuned(const char *dir, struct sw_str tuned, struct sw_diag *diag);
/* Checks, without compiling, whether `dir` holds exactly the files that `rs` was compiled from.
 * Returns false if they cannot be read. */
bool sw_rules_match_folder(const struct sw_ruleset *rs, const char *dir);
/* Does the same for rules that have not been compiled. */
bool sw_bundle_matches_folder(const struct sw_bundle *b, const char *dir);
/* Compiles the rules that a test file names under `rule_files:`, which must be one folder or files
 * of one folder. Returns NULL on error, with the reason in `diag`. */
struct sw_ruleset *sw_rules_compile_for(const struct sw_test_file *tests, struct sw_diag *diag);
/* Lists the files *.yaml in the subfolder tests/ of `dir`, sorted. The caller frees each path and
 * the array. Returns false, with the reason in `diag`, if the folder cannot be read. */
bool sw_rules_test_files(const char *dir, char ***paths, size_t *n, struct sw_diag *diag);
/* Warns about each rule that has no test, neither in the rule files nor in tests/ of `dir`. */
void sw_rules_warn_untested(const char *dir, const struct sw_ruleset *rs, struct sw_diag *diag);
/* Runs the tests inside `rs` and tests/local.yaml of `dir`. Returns the number of tests that fail
 * or cannot be run, and appends a report for people to `text`. */
size_t sw_rules_run_tests(const char *dir, struct sw_ruleset *rs, struct sw_buf *text);
/* Compiles the rules in `dir` and runs their tests. Returns NULL if there is an error or a test
 * fails. Appends the diagnostics and failures to `text`. */
struct sw_ruleset *sw_rules_load(const char *dir, struct sw_buf *text);

#endif
