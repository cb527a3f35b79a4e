/* testrun.c - runs rule tests through the real engine.
 *
 * Each test has its own engine. testfeed.c sends the events and advances the days. At the end of
 * each day listed under `expect:`, testexpect.c checks the engine's state.
 *
 * A county's policy must not fail a test that was written without it. So a test sees only its rule,
 * the rules that this refers to and those under `with:`, whether enabled or not. It sees no value
 * from the workbench, and only the county's own tests see what local.yaml replaces. */
#include "testrun_internal.h"
#include <stdlib.h>

void sw_trial_fail(struct sw_trial *t, const struct sw_yaml *at, const char *fmt, ...)
{
    va_list ap;

    sw_buf_printf(&t->failures, "%.*s:%u: ", SW_STR_ARG(at->at.file), at->at.line);
    va_start(ap, fmt);
    sw_buf_vprintf(&t->failures, fmt, ap);
    va_end(ap);
    sw_buf_char(&t->failures, '\n');
}

static void run_entries(struct sw_trial *t)
{
    sw_trial_setup(t);
    /* If setting up the rule test has failed, its expected results are meaningless and are not
     * checked. */
    if (t->failures.n > 0)
        return;
    for (size_t i = 0; i < t->test->n_entries; i++) {
        const struct sw_test_entry *m = &t->test->entry[i];

        sw_trial_advance_to(t, m->day);
        if (m->kind == ENTRY_EXPECTATION)
            sw_trial_expect(t, m->y);
        else
            sw_trial_feed(t, m);
        sw_trial_advance_to(t, m->day);
    }
}

/* Returns the parameters as a test sees them: with the values of its `test_params:`, or else of the
 * rule folder. The values have no source, so that no message calls one an example. */
static struct sw_param *params_for(const struct sw_ruleset *rs, const struct sw_test *test,
                                   struct sw_arena *arena)
{
    struct sw_param *all = SW_ARENA_ARRAY(arena, struct sw_param, rs->n_params + 1);

    for (size_t i = 0; i < rs->n_params; i++) {
        const struct sw_param *filed = &rs->filed_param[i];
        const struct sw_yaml *fixed = sw_yaml_get(test->params, filed->name.p);
        struct sw_dated *d = SW_ARENA_ARRAY(arena, struct sw_dated, filed->n);

        all[i] = *filed;
        all[i].value = d;
        for (size_t k = 0; k < filed->n; k++)
            d[k] = (struct sw_dated){.from = filed->value[k].from, .value = filed->value[k].value};
        if (fixed == NULL)
            continue;
        all[i].n = 1;
        *d = (struct sw_dated){.from = INT32_MIN, .value = sw_value_unknown(0)};
        if (!sw_str_is(fixed->text, "unset"))
            sw_param_read(filed, fixed, &d->value, &(struct sw_diag){0});
    }
    return all;
}

/* Runs a test on a shallow copy of the ruleset, in which only the rules in `only` are enabled. */
static void run_trial(struct sw_trial *t, const struct sw_ruleset *rs, struct sw_rule_set only)
{
    struct sw_ruleset seen = *rs;

    seen.param = params_for(rs, t->test, &t->arena);
    seen.rule = SW_ARENA_ARRAY(&t->arena, struct sw_rule, rs->n_rules + 1);
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        seen.rule[i] = rs->rule[i];
        seen.rule[i].enabled = sw_rules_has(&only, i);
    }
    t->e = sw_engine_new((struct sw_hash_key){0, 0}, sw_ruleset_ref(&seen));
    t->e->registry.lenient = true;
    t->e->ctx.only = &only;
    /* Evaluate each rule even for households that have none of the events that it reads, which the
     * engine normally skips. */
    t->e->ctx.no_pruning = true;
    run_entries(t);
    sw_engine_free(t->e);
    free(t->tasks.at);
    sw_buf_free(&t->event);
    sw_effects_free(&t->fx);
    sw_arena_free(&t->arena);
}

/* Adds a rule and those that it refers to. Only the county's own tests add the points of local.yaml
 * to a total, so that a county's points cannot fail a shipped test. */
static void add_needed(const struct sw_ruleset *rs, const struct sw_test *test, uint32_t rule,
                       struct sw_rule_set *rules)
{
    for (uint32_t k = 0; k < rs->n_rules; k++) {
        const bool is_foreign = (rs->rule[k].is_summand || rs->rule[k].hard > 0) &&
                                rs->rule[k].score != NULL && k != rule &&
                                sw_is_local_file(rs->rule[k].source->at.file);

        if (sw_rules_has(&rs->needs[rule], k) && (!is_foreign || sw_is_local_file(test->what.file)))
            sw_rules_add(rules, k);
    }
}

/* Returns the rules that a test names, and those that they refer to. If `is_wide`, adds all others,
 * except that a shipped rule is never tested together with those of local.yaml. */
static struct sw_rule_set rules_for(const struct sw_ruleset *rs, const struct sw_test *test,
                                    bool is_wide)
{
    const bool sees_local = test->rule == SW_NONE || sw_is_local_file(test->what.file) ||
                            sw_is_local_file(rs->rule[test->rule].source->at.file);
    struct sw_rule_set rules = {0};

    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (i == test->rule || sw_rules_has(&test->with, i) ||
            (is_wide && (sees_local || !sw_is_local_file(rs->rule[i].source->at.file))))
            add_needed(rs, test, i, &rules);
    }
    return rules;
}

/* Runs one test and reports the result. A test without `with:` may rely on any rule for the
 * household's level. It therefore runs with all rules if it names no rule, or if it has failed with
 * its own rule alone. */
static void run_test(const struct sw_ruleset *rs, const struct sw_test *test,
                     struct sw_test_report *report)
{
    const bool is_open = sw_yaml_get(test->y, "with") == NULL;
    struct sw_trial t = {.test = test};

    run_trial(&t, rs, rules_for(rs, test, is_open && test->rule == SW_NONE));
    if (t.failures.n > 0 && is_open && test->rule != SW_NONE) {
        sw_buf_free(&t.failures);
        t = (struct sw_trial){.test = test};
        run_trial(&t, rs, rules_for(rs, test, true));
    }
    report->expectations += t.expectations;
    report->passed += t.failures.n == 0;
    report->failed += t.failures.n > 0;
    if (report->done != NULL)
        report->done(report->ctx, &test->what, sw_buf_view(&t.failures));
    sw_buf_free(&t.failures);
}

void sw_tests_run(const struct sw_ruleset *rs, const struct sw_test *first, bool local,
                  struct sw_test_report *report)
{
    for (const struct sw_test *test = first; test != NULL; test = test->next) {
        if (sw_is_local_file(test->what.file) != local)
            continue;
        if (report->wanted == NULL || report->wanted(report->ctx, &test->what))
            run_test(rs, test, report);
        else
            report->left_out++;
    }
}

void sw_ruleset_test(struct sw_ruleset *rs, struct sw_test_report *report)
{
    struct sw_ruleset *shipped = sw_ruleset_as_shipped(rs);

    sw_tests_run(shipped, shipped->tests, false, report);
    sw_ruleset_free(shipped);
    sw_tests_run(rs, rs->tests, true, report);
}
