/* rules_check.c - `rules check` and `rules test`, with the options and exit codes of promtool.
 *
 * Testing a folder runs the tests inside its rule files, those in its subfolder tests/, and any
 * test files named with it. Test files that are named without a folder run against the rules in
 * their `rule_files:`, as they do in promtool. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "core/rules/folder.h"
#include "office/rules/rules.h"
#include "office/tables/tables.h"
#include "rules_internal.h"
#include "service/loop/reload/rulecheck.h"
#include <stdlib.h>

enum { EXIT_LINT = 3 }; /* exit code if there are warnings and --lint-fatal was given */

/* ---- rules check -------------------------------------------------------------------------- */

#define DIAGNOSTIC_COUNTS(FIELD, FIELD_IF)                                                         \
    FIELD("error_count", INTEGER, diag->errors, NULL)                                              \
    FIELD("warning_count", INTEGER, diag->warnings, NULL)

const struct sw_result_type sw_diagnostic_counts_type = {SW_FIELDS(DIAGNOSTIC_COUNTS)};

bool sw_call_put_diagnostics(struct sw_call *call, const struct sw_diag *diag)
{
    sw_diag_print(diag, call->text);
    if (diag->errors > 0) {
        fprintf(call->text, _("  FAILED: %zu errors\n"), diag->errors);
        call->exit_code = EXIT_FAILURE;
    }
    SW_PUT_FIELDS(&(struct sw_result){.w = &call->w}, DIAGNOSTIC_COUNTS);
    return diag->errors == 0;
}

/* Prints the years whose official holidays are known, and a year whose holidays are needed
 * but only provisional. */
static void print_years(const struct sw_ruleset *rs, FILE *out)
{
    const struct sw_calendar *c = sw_ruleset_calendar(rs);
    sw_day today = sw_zone_day(sw_ruleset_schema(rs)->zone, sw_realtime());
    int32_t provisional = sw_ruleset_missing_year(rs, today);
    struct sw_buf text = {0};
    const int32_t *years;
    size_t n = sw_calendar_years(c, &years);

    for (size_t i = 0; i < n; i++)
        fprintf(out, "%s %d%s", i == 0 ? _("  calendar:") : "", (int)years[i],
                i + 1 == n ? "\n" : "");
    if (provisional == 0)
        return;
    sw_provisional_put(provisional, &text);
    fprintf(out, "  %s\n", text.p);
    sw_buf_free(&text);
}

/* Checks the descriptions of departments' tables in the subfolder feeds/, and returns their number.
 */
static size_t check_feeds(const char *dir, struct sw_diag *diag)
{
    /* errors in schema.yaml are discarded, because compiling the rules has reported them */
    struct sw_diag repeated = {0};
    struct sw_schema *schema = sw_folder_schema(dir, &repeated);
    struct sw_layouts all = {0};
    size_t n;

    if (schema != NULL)
        sw_layouts_load(dir, schema, &all, diag);
    n = all.n;
    sw_layouts_free(&all);
    sw_schema_free(schema);
    sw_diag_free(&repeated);
    return n;
}

enum sw_status sw_rules_check(struct sw_call *call)
{
    const char *dir = sw_call_rule_folder(call, sw_arg(call, "folder").p);
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;
    const bool is_own = sw_call_is_own_folder(call, sw_arg(call, "folder").p);
    size_t feeds;

    if (dir == NULL)
        return SW_STATUS_FAILED;
    fprintf(call->text, _("Checking %s\n"), dir);
    /* The configured folder is checked with the changes from the workbench, as a reload would. */
    rs = sw_rules_tuned(dir, is_own ? sw_call_tuned(call) : SW_STR(""), &diag);
    feeds = check_feeds(dir, &diag);
    if (rs == NULL)
        call->exit_code = EXIT_FAILURE;
    else
        sw_rules_warn_untested(dir, rs, &diag);
    if (sw_call_put_diagnostics(call, &diag) && rs != NULL) {
        print_years(rs, call->text);
        if (feeds > 0)
            fprintf(call->text, _("  tables of departments: %zu\n"), feeds);
        if (is_own)
            sw_call_print_drift(call, "  ");
        fprintf(call->text, _("  SUCCESS: %zu rules found\n"), sw_ruleset_rules(rs));
        if (sw_arg_flag(call, "lint_fatal") && diag.warnings > 0)
            call->exit_code = EXIT_LINT;
    }
    sw_diag_free(&diag);
    sw_ruleset_free(rs);
    return SW_STATUS_OK;
}

/* ---- rules test --------------------------------------------------------------------------- */

struct session {
    struct sw_call *call;
    bool verbose;
    /* run only tests whose name, or whose rule's name or label, contains this text; NULL runs
     * all */
    const char *run;
    struct sw_test_report report;
    size_t unusable; /* number of folders and files that had errors */
};

static bool on_wanted(void *ctx, const struct sw_test_case *test)
{
    const struct session *s = ctx;

    return s->run == NULL || sw_str_has(test->rule, s->run) || sw_str_has(test->label, s->run) ||
           sw_str_has(test->name, s->run);
}

static void on_done(void *ctx, const struct sw_test_case *test, struct sw_str failures)
{
    struct session *s = ctx;
    const char *space = test->rule.n > 0 ? " " : "";

    if (failures.n > 0)
        fprintf(s->call->text, _("  FAILED: %.*s%s%.*s\n%.*s"), SW_STR_ARG(test->rule), space,
                SW_STR_ARG(test->name), SW_STR_ARG(failures));
    else if (s->verbose)
        fprintf(s->call->text, _("  passed: %.*s%s%.*s\n"), SW_STR_ARG(test->rule), space,
                SW_STR_ARG(test->name));
}

static void begin(struct session *s, const char *path)
{
    fprintf(s->call->text, _("Testing %s\n"), path);
}

/* Prints the diagnostics of a rule folder or test file, if there are errors among them. Frees
 * `diag` in any case. Returns true if there was no error. */
static bool report_errors(struct session *s, struct sw_diag *diag)
{
    struct sw_buf text = {0};
    bool good = diag->errors == 0;

    if (!good) {
        sw_diag_format(diag, &text);
        fprintf(s->call->text, _("%s  FAILED: %zu errors\n"), text.p, diag->errors);
        s->unusable++;
    }
    sw_buf_free(&text);
    sw_diag_free(diag);
    return good;
}

/* Runs a test file against `rs`. If `rs` is NULL, it uses the rules in the file's
 * `rule_files:`, or else the configured folder. */
static void test_file(struct session *s, const char *path, struct sw_ruleset *rs)
{
    struct sw_diag diag = {0};
    struct sw_test_file *f;
    struct sw_ruleset *own = NULL;
    const char *dir;

    begin(s, path);
    f = sw_test_file_load(path, &diag);
    if (f != NULL && rs == NULL && sw_test_file_rules(f, 0) != NULL) {
        own = sw_rules_compile_for(f, &diag);
    } else if (f != NULL && rs == NULL) {
        dir = sw_call_rule_folder(s->call, NULL);
        own = dir == NULL ? NULL : sw_rules_compile(dir, &diag);
        if (dir == NULL)
            sw_diag_add(&diag, SW_ERROR, (struct sw_place){.file = sw_str(path)},
                        _("no rules to test: name their FOLDER, or write rule_files: [..]"));
    }
    if (f != NULL && (rs != NULL || own != NULL))
        sw_test_file_run(f, rs != NULL ? rs : own, &s->report, &diag);
    report_errors(s, &diag);
    sw_ruleset_free(own);
    sw_test_file_free(f);
}

static void test_folder(struct session *s, const char *dir, const struct sw_json *paths)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;
    char **own = NULL;
    size_t n = 0;

    begin(s, dir);
    rs = sw_rules_compile(dir, &diag);
    if (rs != NULL)
        sw_rules_test_files(dir, &own, &n, &diag);
    if (report_errors(s, &diag)) {
        sw_ruleset_test(rs, &s->report);
        for (size_t i = 0; i < n; i++)
            test_file(s, own[i], rs);
        for (const struct sw_json *v = paths; v != NULL; v = v->next) {
            bool is_done = v->text.p == dir;

            for (size_t k = 0; k < n; k++)
                is_done |= sw_file_is_same(v->text.p, own[k]);
            if (!is_done)
                test_file(s, v->text.p, rs);
        }
    }
    sw_file_list_free(own, n);
    sw_ruleset_free(rs);
}

#define TEST_COUNTS(FIELD, FIELD_IF)                                                               \
    FIELD("passed_count", INTEGER, r->passed, NULL)                                                \
    FIELD("failed_count", INTEGER, r->failed, NULL)                                                \
    FIELD("error_count", INTEGER, s->unusable, NULL)

const struct sw_result_type sw_test_counts_type = {SW_FIELDS(TEST_COUNTS)};

static void print_counts(const struct session *s)
{
    const struct sw_test_report *r = &s->report;
    struct sw_call *call = s->call;
    bool good = r->failed == 0 && s->unusable == 0;

    fprintf(s->call->text, _("  %s: %zu tests passed, %zu failed, %zu expectations\n"),
            good ? _("SUCCESS") : _("FAILED"), r->passed, r->failed, r->expectations);
    if (r->left_out > 0)
        fprintf(s->call->text, _("  %zu tests left out by --run\n"), r->left_out);
    if (good && s->run != NULL && r->passed == 0) {
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no rule and no test has \"%s\" in its name"),
                     s->run);
        good = false;
    }
    call->exit_code = good ? EXIT_SUCCESS : EXIT_FAILURE;
    SW_PUT_FIELDS(&(struct sw_result){.w = &call->w}, TEST_COUNTS);
}

enum sw_status sw_rules_test(struct sw_call *call)
{
    const struct sw_json *paths = sw_arg_values(call, "path");
    struct session s = {.call = call,
                        .verbose = sw_arg_flag(call, "verbose"),
                        .run = sw_arg(call, "run").p,
                        .report = {.ctx = &s, .wanted = on_wanted, .done = on_done}};
    const char *dir = NULL;
    int folders = 0;

    for (const struct sw_json *v = paths; v != NULL; v = v->next) {
        if (!sw_file_is_folder(v->text.p))
            continue;
        if (++folders > 1)
            return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("only one folder can be tested"));
        dir = v->text.p;
    }
    if (paths == NULL && (dir = sw_call_rule_folder(call, NULL)) == NULL)
        return SW_STATUS_FAILED;
    if (dir != NULL)
        test_folder(&s, dir, paths);
    for (const struct sw_json *v = paths; dir == NULL && v != NULL; v = v->next)
        test_file(&s, v->text.p, NULL);
    print_counts(&s);
    return SW_STATUS_OK;
}
