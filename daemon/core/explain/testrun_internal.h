/* testrun_internal.h - the state of a running rule test. Private to explain/.
 *
 *     testrun.c     runs each test in its own engine and reports the result
 *     testfeed.c    registers areas, households and persons, sends events and advances the days
 *     testexpect.c  checks the expectations and describes failures
 */
#ifndef EXPLAIN_TESTRUN_INTERNAL_H
#define EXPLAIN_TESTRUN_INTERNAL_H

#include "core/engine/cases/cases.h"
#include "core/explain/ruletest.h"
#include "core/rules/tests/tests.h"

/* The state of one running rule test. */
struct sw_trial {
    struct sw_engine *e;
    const struct sw_test *test;
    /* what the engine produces, such as tasks and messages, for the event or clock tick that is
     * being applied */
    struct sw_effects fx;
    struct sw_arena arena;
    struct sw_buf failures;
    SW_ROWS(struct sw_task_row) tasks; /* all tasks opened so far */
    struct sw_str town, village;       /* area codes of the main household's township and village */
    struct sw_buf event;               /* JSON text of the event being built */
    struct sw_jw w;                    /* JSON writer that appends to `event` */
    /* the YAML entry of the test from which the current event was built; error messages cite its
     * line */
    const struct sw_yaml *at;
    size_t expectations;
};

/* Records an unmet expectation or a mistake in the test, prefixed with the file and line of
 * `at`. */
void sw_trial_fail(struct sw_trial *t, const struct sw_yaml *at, const char *fmt, ...)
    SW_PRINTF(3, 4);

/* Starts the engine on the day before the test's first day, and registers the test's initial areas,
 * households and members. */
void sw_trial_setup(struct sw_trial *t);
/* Advances the engine to `day`, running all work that is due on or before that day. */
void sw_trial_advance_to(struct sw_trial *t, sw_day day);
/* Sends one entry of `events:` to the engine, once for each household that it names. A rejected
 * event is recorded as a failure. */
void sw_trial_feed(struct sw_trial *t, const struct sw_test_entry *m);
/* Compares one day's entry of `expect:` with the engine's current state, and records each
 * difference as a failure. */
void sw_trial_expect(struct sw_trial *t, const struct sw_yaml *want);

/* Runs tests from the list that starts at `first`, and adds the results to `report`. It runs those
 * of local.yaml if `local` is true, and otherwise the rest. */
void sw_tests_run(const struct sw_ruleset *rs, const struct sw_test *first, bool local,
                  struct sw_test_report *report);

#endif
