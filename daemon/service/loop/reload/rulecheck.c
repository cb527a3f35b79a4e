/* rulecheck.c - compiles a folder of rule files and runs its tests. */
#include "rulecheck.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include <glob.h>

static void complain(struct sw_diag *diag, const char *path, const char *text)
{
    sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = sw_str(path)}, "%s", text);
}

/* Warns about files that the daemon does not read, because a rule in local.yml or 新规则.yaml.txt
 * would otherwise be ignored silently. `within` names the subfolder of `dir` to check; NULL checks
 * `dir` and its known subfolders. */
static void warn_unread(const char *dir, const char *within, struct sw_diag *diag)
{
    static const char *const folders[] = {"followup", "system", "tests", "feeds", "gateways"};
    struct sw_buf folder = {0};
    struct sw_err err;
    char **paths;
    size_t n;

    sw_buf_printf(&folder, "%s%s%s", dir, within == NULL ? "" : "/", within == NULL ? "" : within);
    if (sw_file_list(folder.p, "", &paths, &n, &err) != SW_OK)
        n = 0;
    for (size_t i = 0; i < n; i++) {
        struct sw_str path = sw_str(paths[i]);
        bool is_read = sw_str_ends(path, SW_STR(".md")) || sw_str_ends(path, SW_STR(".yaml"));

        for (size_t k = 0; k < SW_COUNTOF(folders) && within == NULL; k++)
            is_read |= strcmp(sw_file_name(paths[i]), folders[k]) == 0;
        if (!is_read)
            sw_diag_add(diag, SW_WARNING, (struct sw_place){.file = path}, "%s",
                        sw_file_is_folder(paths[i])
                            ? _("this folder is not read")
                            : _("this file is not read: names of rule files end in .yaml"));
    }
    sw_file_list_free(paths, n);
    sw_buf_free(&folder);
    for (size_t k = 0; k < SW_COUNTOF(folders) && within == NULL; k++)
        warn_unread(dir, folders[k], diag);
}

/* Adds the rules that the tests of a test file name. */
static void add_tested(const struct sw_ruleset *rs, const char *path, struct sw_rule_set *tested)
{
    struct sw_diag ignored = {0}; /* running the tests reports their faults */
    struct sw_arena arena = {0};
    const struct sw_yaml *tests = sw_yaml_get(sw_yaml_load(&arena, path, &ignored), "tests");

    for (const struct sw_yaml *y = tests == NULL ? NULL : tests->first; y != NULL; y = y->next) {
        const struct sw_yaml *name = sw_yaml_get(y, "rule");
        const uint32_t rule = name == NULL ? SW_NONE : sw_rule_find(rs, name->text);

        if (rule != SW_NONE)
            sw_rules_add(tested, rule);
    }
    sw_arena_free(&arena);
    sw_diag_free(&ignored);
}

void sw_rules_warn_untested(const char *dir, const struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_rule_set tested = {0};
    char **paths;
    size_t n;

    if (!sw_rules_test_files(dir, &paths, &n, diag))
        return;
    for (size_t i = 0; i < n; i++)
        add_tested(rs, paths[i], &tested);
    sw_file_list_free(paths, n);
    for (const struct sw_test *test = rs->tests; test != NULL; test = test->next) {
        if (test->rule != SW_NONE)
            sw_rules_add(&tested, test->rule);
    }
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (!sw_rules_has(&tested, i))
            sw_diag_add(diag, SW_WARNING, sw_rule_at(&rs->rule[i]), _("%.*s has no tests"),
                        SW_STR_ARG(rs->rule[i].name));
    }
}

struct sw_ruleset *sw_rules_tuned(const char *dir, struct sw_str tuned, struct sw_diag *diag)
{
    const size_t errors = diag->errors;
    struct sw_ruleset *rs;
    struct sw_err err;
    struct sw_bundle *bundle = sw_bundle_load(dir, &err);

    warn_unread(dir, NULL, diag);

    if (bundle == NULL) {
        complain(diag, dir, err.text);
        return NULL;
    }
    rs = sw_ruleset_tune(bundle, tuned, dir, diag);
    sw_bundle_free(bundle);
    if (rs != NULL)
        sw_message_texts_check(rs, diag);
    if (diag->errors == errors)
        return rs;
    sw_ruleset_free(rs);
    return NULL;
}

struct sw_ruleset *sw_rules_compile(const char *dir, struct sw_diag *diag)
{
    return sw_rules_tuned(dir, SW_STR(""), diag);
}

bool sw_bundle_matches_folder(const struct sw_bundle *b, const char *dir)
{
    struct sw_err err;
    struct sw_bundle *files = sw_bundle_load(dir, &err);
    struct sw_bundle *tuned;
    bool matches;

    if (files == NULL)
        return false;
    tuned = sw_bundle_tune(files, sw_bundle_tuned(b));
    matches = strcmp(tuned->digest, b->digest) == 0;
    sw_bundle_free(tuned);
    sw_bundle_free(files);
    return matches;
}

bool sw_rules_match_folder(const struct sw_ruleset *rs, const char *dir)
{
    return sw_bundle_matches_folder(sw_ruleset_bundle(rs), dir);
}

/* ---- the rules that a test file names ----------------------------------------------------- */

/* Expands the glob patterns under `rule_files:`, relative to the test file, into `found`. Returns
 * false if a pattern matches nothing. */
static bool named_paths(const struct sw_test_file *tests, glob_t *found, struct sw_diag *diag)
{
    const char *entry;
    bool good = true;

    for (size_t i = 0; (entry = sw_test_file_rules(tests, i)) != NULL && good; i++) {
        struct sw_buf path = {0};

        sw_file_resolve(sw_test_file_path(tests), sw_str(entry), &path);
        good = glob(path.p, i == 0 ? 0 : GLOB_APPEND, NULL, found) == 0;
        if (!good)
            sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = sw_str(sw_test_file_path(tests))},
                        _("rule_files: there is no %s"), path.p);
        sw_buf_free(&path);
    }
    return good;
}

/* Compiles only the named rule files of `dir`, together with the schema, parameters and other
 * supporting files of that folder. */
static struct sw_ruleset *compile_some(const struct sw_test_file *tests, const char *dir,
                                       const struct sw_str *names, size_t n, struct sw_diag *diag)
{
    struct sw_err err;
    struct sw_str missing;
    struct sw_bundle *bundle = sw_bundle_load(dir, &err);

    if (bundle == NULL) {
        complain(diag, dir, err.text);
        return NULL;
    }
    if (!sw_bundle_select(bundle, names, n, &missing)) {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = sw_str(sw_test_file_path(tests))},
                    _("rule_files: %.*s is no rule file (*.yaml)"), SW_STR_ARG(missing));
        sw_bundle_free(bundle);
        return NULL;
    }
    return sw_ruleset_build(bundle, dir, diag);
}

static struct sw_ruleset *compile_named(const struct sw_test_file *tests, const glob_t *found,
                                        struct sw_diag *diag)
{
    struct sw_arena arena = {0};
    struct sw_str *names = SW_ARENA_ARRAY(&arena, struct sw_str, found->gl_pathc);
    struct sw_buf dir = {0};
    struct sw_ruleset *rs = NULL;
    bool together = true;

    sw_file_folder(found->gl_pathv[0], &dir);
    for (size_t i = 0; i < found->gl_pathc; i++) {
        const char *path = found->gl_pathv[i];
        struct sw_buf own = {0};

        sw_file_folder(path, &own);
        together &= !sw_file_is_folder(path) && sw_str_eq(sw_buf_view(&own), sw_buf_view(&dir));
        sw_buf_free(&own);
        names[i] = sw_str(sw_file_name(path));
    }
    if (together)
        rs = compile_some(tests, dir.p, names, found->gl_pathc, diag);
    else
        complain(diag, sw_test_file_path(tests),
                 _("rule_files: expected one folder, or files of one folder"));
    sw_buf_free(&dir);
    sw_arena_free(&arena);
    return rs;
}

struct sw_ruleset *sw_rules_compile_for(const struct sw_test_file *tests, struct sw_diag *diag)
{
    glob_t found = {0};
    struct sw_ruleset *rs = NULL;

    if (named_paths(tests, &found, diag) && found.gl_pathc > 0)
        rs = found.gl_pathc == 1 && sw_file_is_folder(found.gl_pathv[0])
                 ? sw_rules_compile(found.gl_pathv[0], diag)
                 : compile_named(tests, &found, diag);
    globfree(&found);
    return rs;
}

/* ---- a folder with its tests -------------------------------------------------------------- */

bool sw_rules_test_files(const char *dir, char ***paths, size_t *n, struct sw_diag *diag)
{
    struct sw_buf folder = {0};
    struct sw_err err;
    bool good;

    sw_buf_printf(&folder, "%s/tests", dir);
    good = sw_file_list(folder.p, ".yaml", paths, n, &err) == SW_OK;
    if (!good)
        complain(diag, folder.p, err.text);
    sw_buf_free(&folder);
    return good;
}

static void on_test(void *ctx, const struct sw_test_case *test, struct sw_str failures)
{
    struct sw_buf *text = ctx;

    if (failures.n > 0)
        sw_buf_printf(text, _("test failed: %.*s %.*s\n%.*s"), SW_STR_ARG(test->rule),
                      SW_STR_ARG(test->name), SW_STR_ARG(failures));
}

static void run_own_file(const char *dir, struct sw_ruleset *rs, struct sw_test_report *report,
                         struct sw_diag *diag)
{
    char **paths;
    size_t n;

    if (!sw_rules_test_files(dir, &paths, &n, diag))
        return;
    for (size_t i = 0; i < n; i++) {
        struct sw_test_file *f =
            sw_is_local_file(sw_str(paths[i])) ? sw_test_file_load(paths[i], diag) : NULL;

        if (f != NULL)
            sw_test_file_run(f, rs, report, diag);
        sw_test_file_free(f);
    }
    sw_file_list_free(paths, n);
}

size_t sw_rules_run_tests(const char *dir, struct sw_ruleset *rs, struct sw_buf *text)
{
    struct sw_test_report report = {.ctx = text, .done = on_test};
    struct sw_diag diag = {0};
    size_t failed;

    sw_ruleset_test(rs, &report);
    run_own_file(dir, rs, &report, &diag);
    sw_diag_format(&diag, text);
    failed = report.failed + diag.errors;
    sw_diag_free(&diag);
    return failed;
}

struct sw_ruleset *sw_rules_load(const char *dir, struct sw_buf *text)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = sw_rules_compile(dir, &diag);

    sw_diag_format(&diag, text);
    sw_diag_free(&diag);
    if (rs != NULL && sw_rules_run_tests(dir, rs, text) > 0) {
        sw_ruleset_free(rs);
        rs = NULL;
    }
    return rs;
}
