/* Tests that a county's numbers and rules cannot fail the shipped tests while mistakes still do,
 * that every shipped parameter has an effect, and that values can begin on a date. */
#include "../lib/tap.h"
#include "base/os/file.h"
#include "core/explain/ruletest.h"
#include "core/rules/describe_parts.h"
#include "core/rules/settings.h"
#include "ruleset_help.h"
#include "service/loop/reload/rulecheck.h"
#include <shouwang/base/mem.h>

enum { FILES = 64 };

static struct sw_ruleset *shipped;
static struct sw_arena arena;

/* Compiles the shipped folder with `n` files added or replaced. */
static struct sw_ruleset *compile_with(const struct rule_file *changed, size_t n,
                                       struct sw_diag *diag)
{
    struct rule_file files[FILES];
    size_t all = shipped->bundle->n;

    for (size_t i = 0; i < all; i++)
        files[i] =
            (struct rule_file){shipped->bundle->file[i].name.p, shipped->bundle->file[i].text};
    for (size_t k = 0; k < n; k++) {
        size_t i = 0;

        while (i < all && strcmp(files[i].name, changed[k].name) != 0)
            i++;
        files[i] = changed[k];
        all += i == all;
    }
    return build_rules(files, all, diag);
}

/* Compiles like compile_with(). Returns NULL after an error, whose text goes to `errors` or, if
 * that is NULL, to the output. */
static struct sw_ruleset *folder_with(const struct rule_file *changed, size_t n,
                                      struct sw_buf *errors)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_ruleset *rs = compile_with(changed, n, &diag);

    if (rs == NULL)
        sw_diag_format(&diag, errors != NULL ? errors : &text);
    if (text.n > 0)
        printf("# %s", text.p);
    sw_buf_free(&text);
    sw_diag_free(&diag);
    return rs;
}

/* Returns a shipped file in which the first `old` is replaced by `now`. */
static struct rule_file edited(const char *name, const char *old, const char *now)
{
    for (size_t i = 0; i < shipped->bundle->n; i++) {
        const char *text = shipped->bundle->file[i].text.p;
        const char *at = strstr(text, old);

        if (at != NULL && sw_str_is(shipped->bundle->file[i].name, name))
            return (struct rule_file){name, sw_arena_printf(&arena, "%.*s%s%s", (int)(at - text),
                                                            text, now, at + strlen(old))};
    }
    exit(printf("Bail out! %s has no \"%s\"\n", name, old));
}

static void on_test(void *text, const struct sw_test_case *test, struct sw_str failures)
{
    if (failures.n > 0)
        sw_buf_printf(text, "%.*s: %.*s", SW_STR_ARG(test->rule), SW_STR_ARG(failures));
}

/* Runs the tests inside `rs` and all shipped test files, as `rules test` does. Returns how many
 * fail. */
static size_t run_all_tests(struct sw_ruleset *rs, struct sw_buf *text)
{
    struct sw_test_report report = {.ctx = text, .done = on_test};
    struct sw_diag diag = {0};
    char **paths;
    size_t n;

    SW_ASSERT(sw_rules_test_files("rules", &paths, &n, &diag) && n > 0);
    sw_ruleset_test(rs, &report);
    for (size_t i = 0; i < n; i++) {
        struct sw_test_file *f = sw_test_file_load(paths[i], &diag);

        report.failed += f == NULL || !sw_test_file_run(f, rs, &report, &diag);
        sw_test_file_free(f);
    }
    sw_file_list_free(paths, n);
    sw_diag_format(&diag, text);
    sw_diag_free(&diag);
    return report.failed;
}

/* Runs all tests of the folder, frees `rs`, and checks that they pass or that the named one fails.
 */
static void check_tests(struct sw_ruleset *rs, const char *failing, const char *what)
{
    struct sw_buf text = {0};
    const size_t failed = rs == NULL ? 0 : run_all_tests(rs, &text);
    const bool is_right =
        rs != NULL &&
        (failing == NULL ? failed == 0 : failed > 0 && strstr(text.p, failing) != NULL);

    ok_named(is_right, what);
    if (!is_right && text.n > 0)
        printf("# %.2000s\n", text.p);
    sw_buf_free(&text);
    sw_ruleset_free(rs);
}

static bool has_value(const struct sw_ruleset *rs, const char *name, sw_day day, const char *want)
{
    char text[SW_DOUBLE_SIZE];

    return rs != NULL &&
           sw_str_is(
               sw_param_format(sw_param_on(&rs->param[sw_param_find(rs, sw_str(name))], day)->value,
                               text),
               want);
}

/* ---- every parameter ------------------------------------------------------------------------- */

/* Returns a local.yaml with every parameter at a limit.
 * Bit `bit` of a parameter's index chooses the limit, and `flip` reverses the choice. */
static struct rule_file params_at_limits(unsigned bit, bool flip)
{
    struct sw_ruleset limits = *shipped;
    struct sw_buf text = {0};

    limits.param = SW_ARENA_ARRAY(&arena, struct sw_param, limits.n_params);
    for (size_t i = 0; i < limits.n_params; i++) {
        struct sw_param *p = &limits.param[i];

        *p = shipped->param[i];
        p->n = 1;
        p->value = SW_ARENA_NEW(&arena, struct sw_dated);
        *p->value =
            (struct sw_dated){.from = INT32_MIN, .value = (i >> bit & 1) == flip ? p->min : p->max};
    }
    sw_ruleset_params_put(&limits, &text);
    return (struct rule_file){"local.yaml", sw_buf_move(&text, &arena)};
}

/* A failure here usually means that a file's test_params lacks a parameter that its rules read. */
static void test_limits(void)
{
    static const unsigned bits[] = {15, 0}; /* all alike, and neighbours opposed */

    for (size_t i = 0; i < 2 * SW_COUNTOF(bits); i++) {
        const struct rule_file params = params_at_limits(bits[i / 2], i % 2 == 1);

        check_tests(folder_with(&params, 1, NULL), NULL,
                    "the tests pass with every parameter at a limit");
    }
}

static void test_effects(void)
{
    const struct rule_file off = edited("housing.yaml", "- rule: water_outage\n",
                                        "- rule: water_outage\n    enabled: false\n");
    struct sw_ruleset *rs = folder_with(&off, 1, NULL);

    for (uint32_t i = 0; i < shipped->n_params; i++) {
        const struct sw_param *p = &shipped->param[i];

        ok_named(sw_param_is_read(shipped, i, true), p->name.p);
    }
    ok_named(!sw_param_is_read(rs, (uint32_t)sw_param_find(rs, SW_STR("water_days")), true),
             "a parameter that only a disabled rule reads has no effect");
    check_tests(rs, NULL, "disabling a rule fails no test");
}

/* ---- the county's files ---------------------------------------------------------------------- */

#define STRICT_RULE(name)                                                                          \
    "  - {rule: " name ", label: 严, category: health, score: 5, level: red, message: 严,\n"     \
    "     when: 'hh.kind.orValue(\"none\") != \"edge\"'}\n"

static const char local_text[] =
    "params:\n"
    "  yellow_line: {value: 90}\n"
    "  income_line: {values: [{from: 2024-02-01, value: 9200}]}\n"
    "  bill_line_poor: 500\n"
    "  dropout_days: {label: 天数, unit: 天, value: 100, min: 1, max: 100}\n"
    "  own_line: {label: 本县的线, unit: 元, value: 10, min: 1, max: 100}\n"
    "lists: {poor_kinds: [none]}\n"
    "macros: {means: p.own_line * 100}\n"
    "rules:\n" STRICT_RULE("orange") "tests:\n"
                                     "  - {rule: hospital_bills, household: {kind: none, "
                                     "income_12m: 40000, cushion: 1},\n"
                                     "     events: [{on: 2024-03-01, medical.bill: {person: "
                                     "张三, kind: inpatient, self_paid: 500}}],\n"
                                     "     expect: {2024-03-01: 50}}\n"
                                     "  - {rule: bills_over_line, household: {kind: none},\n"
                                     "     events: [{on: 2024-03-01, medical.bill: {person: "
                                     "张三, kind: inpatient, self_paid: 500}}],\n"
                                     "     expect: {2024-03-01: on}}\n"
                                     "  - {rule: orange, household: {kind: none}, expect: "
                                     "{2024-03-01: {level: red}}}\n";

static void test_local_files(void)
{
    const struct rule_file files[] = {
        {"local.yaml", sw_str(local_text)},
        edited("school.yaml", "- rule: absence\n", "- rule: absence\n    enabled: false\n")};
    const struct rule_file mistaken[] = {{"local.yaml", SW_STR("rules:\n" STRICT_RULE("strict"))},
                                         edited("housing.yaml", "level: red", "level: orange")};
    const struct rule_file wrong_formula[] = {
        files[0], edited("levels.yaml", "score() >= p.yellow_line", "score() > p.yellow_line")};
    const struct rule_file typo = {
        "local.yaml", SW_STR("params: {yelow_line: {value: 9}, red_line: {value: 9}}")};
    struct sw_ruleset *rs = folder_with(files, SW_COUNTOF(files), NULL);
    struct sw_buf errors = {0};

    ok_named(has_value(rs, "income_line", sw_day_of(2024, 1, 31), "8300") &&
                 has_value(rs, "income_line", sw_day_of(2026, 1, 1), "9200"),
             "the county's dated value replaces the shipped ones from its day on");
    ok_named(has_value(rs, "dropout_days", 0, "100"), "a whole definition replaces the range too");
    check_tests(rs, NULL, "shipped tests ignore the county's policy, and its own tests see it");
    check_tests(folder_with(mistaken, 2, NULL), "house_lost",
                "a stricter local rule hides no wrong level");
    check_tests(folder_with(wrong_formula, 2, NULL), "yellow",
                "a local number hides no wrong formula");
    ok_named(folder_with(&typo, 1, &errors) == NULL && strstr(errors.p, "yellow_line") != NULL &&
                 strstr(errors.p, "outside the range") != NULL,
             "a misspelt name and a value out of range are refused");
    sw_buf_free(&errors);
}

/* Returns a local.yaml with `head` and a copy of a shipped file's rule. */
static struct rule_file copied(const char *head, struct rule_file from, const char *rule)
{
    const char *start = strstr(from.text.p, sw_arena_printf(&arena, "  - rule: %s\n", rule).p);
    const char *end = start == NULL ? NULL : strstr(start, "\n  - rule: ");

    if (end == NULL)
        exit(printf("Bail out! no rule follows %s\n", rule));
    return (struct rule_file){"local.yaml", sw_arena_printf(&arena, "%s\nrules:\n%.*s\n", head,
                                                            (int)(end - start), start)};
}

/* Checks that `local` gives so many errors and warnings, and that they have `words` if not NULL. */
static void check_advice(struct rule_file local, size_t errors, size_t warnings, const char *words)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};

    sw_ruleset_free(compile_with(&local, 1, &diag));
    sw_diag_format(&diag, &text);
    if (!ok_named(diag.errors == errors && diag.warnings == warnings &&
                      (words == NULL || (text.n > 0 && strstr(text.p, words) != NULL)),
                  words == NULL ? "no advice is needed" : words))
        note("got %s", text.n > 0 ? text.p : "nothing");
    sw_buf_free(&text);
    sw_diag_free(&diag);
}

static struct rule_file local_file(const char *text)
{
    return (struct rule_file){"local.yaml", sw_str(text)};
}

static void test_copied_rules(void)
{
    const char *old = ">= p.yellow_line\n    clear: ";

    check_advice(copied("", edited("levels.yaml", old, old), "yellow"), 0, 0, NULL);
    check_advice(
        copied("", edited("levels.yaml", old, ">= p.yellow_line && costs >= 5000\n    clear: "),
               "yellow"),
        0, 1, "but clear was not");
    check_advice(copied("",
                        edited("levels.yaml", old,
                               ">= p.yellow_line && costs >= 5000\n    clear: costs < 5000 || "),
                        "yellow"),
                 0, 0, NULL);
}

static void test_switches(void)
{
    const struct rule_file files[] = {
        local_file("rules: [{rule: absence, enabled: false}, {enabled: true, rule: water_outage}]"),
        edited("housing.yaml", "- rule: water_outage\n",
               "- rule: water_outage\n    enabled: false\n")};
    struct sw_ruleset *rs = folder_with(files, 2, NULL);

    ok_named(rs != NULL && rs->n_rules == shipped->n_rules &&
                 !rs->rule[sw_rule_find(rs, SW_STR("absence"))].enabled &&
                 rs->rule[sw_rule_find(rs, SW_STR("water_outage"))].enabled,
             "a name and enabled switch a shipped rule off or on");
    check_tests(rs, NULL, "which fails no test");
    check_advice(local_file("rules: [{rule: absence, level: red, only_if: hh.dibao}]"), 0, 0, NULL);
    check_advice(local_file("rules: [{rule: absence, only_if: hh.dibau}]"), 1, 0, "local.yaml:1:");
    check_advice(local_file("rules: [{rule: absense, enabled: false}]"), 1, 0, "check the name");
    check_advice(local_file("rules:\n  - {rule: absence, enabled: false}\n" STRICT_RULE("absence")),
                 1, 0, "change the rule itself");
}

static void test_ordinary_edit(void)
{
    const struct rule_file edit = edited("school.yaml", "level: orange", "level: red");
    struct sw_ruleset *rs = folder_with(&edit, 1, NULL);
    struct sw_buf text = {0};

    ok_named(rs != NULL && sw_rules_run_tests("rules", rs, &text) == 0,
             "no shipped test stops the reload of an edited rule");
    check_tests(rs, "dropout", "though `rules test` shows what the edit has changed");
    sw_buf_free(&text);
}

static void test_macro_order(void)
{
    check_advice(local_file("macros: {wage: later * 2, later: income}"), 0, 0, NULL);
    check_advice(local_file("macros: {hen: egg + 1, egg: hen + 1}"), 1, 0, "hen");
}

static void test_common_mistakes(void)
{
    check_advice(local_file("macros: {big: farm.loss.exists(share >= 30%)}"), 1, 0, "as 0.3");
    check_advice(local_file("macros: {big: score() >= 30%}"), 1, 0, "as 30");
    check_advice(local_file("params: {bill_line_poor: {value: 4000, from: 2027-02-01}}"), 1, 0,
                 "values: [{from:");
}

/* ---- values from the workbench --------------------------------------------------------------- */

/* Replaces *rs by the ruleset with the changed parameters. Returns false if they are refused. */
static bool tune(struct sw_ruleset **rs, const char *params)
{
    struct sw_diag diag = {0};
    struct sw_buf tuned = {0};
    struct sw_ruleset *changed = NULL;
    struct sw_json *changes;
    struct sw_err err;

    if (sw_json_parse(&arena, sw_arena_printf(&arena, "{\"params\": {%s}}", params), &changes,
                      &err) != SW_OK)
        exit(printf("Bail out! %s\n", err.text));
    sw_tuning_put(*rs, changes, sw_day_of(2027, 2, 1), &tuned, &diag);
    if (diag.errors == 0 && sw_changes_unknown(*rs, changes).n == 0) {
        changed = sw_ruleset_tune((*rs)->bundle, sw_buf_view(&tuned), "", &diag);
        sw_ruleset_free(*rs);
        *rs = changed;
    }
    sw_buf_free(&tuned);
    sw_diag_free(&diag);
    return changed != NULL;
}

static void test_start_dates(void)
{
    const sw_day march = sw_day_of(2027, 3, 1);
    struct sw_ruleset *rs = sw_ruleset_ref(shipped);

    ok_named(tune(&rs, "\"yellow_line\": \"20\", \"yellow_line@2027-03-01\": \"12\"") &&
                 has_value(rs, "yellow_line", march - 1, "20") &&
                 has_value(rs, "yellow_line", march, "12"),
             "a later value can return to the folder's");
    ok_named(tune(&rs, "\"yellow_line@2027-03-01\": \"20\"") &&
                 tune(&rs, "\"yellow_line\": \"12\"") && sw_bundle_tuned(rs->bundle).n == 0,
             "a cancelled value leaves nothing behind");
    ok_named(tune(&rs, "\"loss_line_poor@2027-01-10\": \"3000\"") &&
                 has_value(rs, "loss_line_poor", sw_day_of(2027, 1, 9), "unset") &&
                 has_value(rs, "loss_line_poor", march, "3000"),
             "a value can be backdated");
    ok_named(!tune(&rs, "\"loss_line_poor@2027-01-09\": \"4000\""),
             "but not to before the present one");
    ok_named(tune(&rs, "\"loss_line_poor\": \"unset\"") &&
                 has_value(rs, "loss_line_poor", march, "unset"),
             "a line can be taken out of use");
    ok_named(!tune(&rs, "\"yellow_line\": \"unset\"") &&
                 !tune(&rs, "\"yellow_line@2027-02-30\": \"20\""),
             "other numbers cannot, and a date must exist");
    sw_ruleset_free(rs);
}

static void test_unfixed_values(void)
{
    const struct rule_file files[] = {
        {"local.yaml",
         SW_STR("tests:\n"
                "  - {rule: yellow, household: {kind: none, income_12m: 40000, cushion: 1},\n"
                "     events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, "
                "self_paid: 5000}}],\n"
                "     expect: {2024-03-01: on}}\n")}};
    struct sw_ruleset *rs = folder_with(files, 1, NULL);

    ok_named(rs != NULL && tune(&rs, "\"yellow_line\": \"80\""),
             "the line is raised in the workbench");
    check_tests(rs, NULL, "a test without test_params does not see that");
}

int main(void)
{
    struct sw_diag diag = {0};

    shipped = sw_rules_compile("rules", &diag);
    if (shipped == NULL)
        exit(printf("Bail out! the shipped rules do not compile\n"));
    test_limits();
    test_effects();
    test_local_files();
    test_copied_rules();
    test_switches();
    test_ordinary_edit();
    test_macro_order();
    test_common_mistakes();
    test_start_dates();
    test_unfixed_values();
    sw_ruleset_free(shipped);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return done_testing();
}
