/* ruletest.h - runs the tests of rules, both those inside rule files and those in separate test
 * files.
 * Layer: explain. Each test runs in a new instance of the real engine, with its own county and its
 * own dates.
 *
 * A separate test file looks like the `tests:` section of a rule file, and uses promtool's key
 * names where they apply:
 *
 *     rule_files: [..]               # rule folder or files, relative to this file
 *     test_params: {med_line: 5000}  # parameter values that the tests assume
 *     tests:
 *       - name: …
 *         rule: med_oop_12m          # optional: the rule that on, off and points refer to
 *         with: [levels.yaml]        # optional: further rules that take part
 *         household: {kind: out}
 *         events: [{on: 2024-03-01, medical.bill: {person: 张三, self_paid: 6000}}]
 *         expect: {2024-03-01: on}
 */
#ifndef EXPLAIN_RULETEST_H
#define EXPLAIN_RULETEST_H

#include <shouwang/rules/ruleset.h>

struct sw_test_report {
    void *ctx;
    /* Optional filter. Returns false to skip a test. If NULL, all tests run. */
    bool (*wanted)(void *ctx, const struct sw_test_case *test);
    /* Optional callback, called after each test. `failures` is empty if the test passed. Otherwise
     * it describes each unmet expectation, the actual value, and the state of the rule on that day.
     * The text is valid only during the call. */
    void (*done)(void *ctx, const struct sw_test_case *test, struct sw_str failures);
    /* the numbers of tests that passed, failed or were skipped, and of expectations checked */
    size_t passed, failed, left_out, expectations;
};

/* Runs the tests inside the rule files, file by file, and adds the results to `report`. */
void sw_ruleset_test(struct sw_ruleset *rs, struct sw_test_report *report);

struct sw_test_file;

/* Loads a test file. Returns NULL, with errors in `diag`, if the file cannot be read or is not a
 * valid test file. The caller frees the result with sw_test_file_free(). */
struct sw_test_file *sw_test_file_load(const char *path, struct sw_diag *diag);
/* Frees a test file. Accepts NULL. */
void sw_test_file_free(struct sw_test_file *f);
/* Returns the path from which the file was loaded. The string belongs to `f`. */
const char *sw_test_file_path(const struct sw_test_file *f);
/* Returns entry `i` of `rule_files` as written in the file, or NULL after the last entry. The
 * string belongs to `f`. */
const char *sw_test_file_rules(const struct sw_test_file *f, size_t i);
/* Runs the file's tests against `rs` and adds the results to `report`. Returns false, with errors
 * in `diag` and without running any test, if a test is malformed or does not match the ruleset. A
 * test that merely fails does not make the result false. */
bool sw_test_file_run(struct sw_test_file *f, struct sw_ruleset *rs, struct sw_test_report *report,
                      struct sw_diag *diag);

#endif
