/* testfile.c - loads and runs separate test files. Their keys follow promtool's where possible;
 * promtool keys that do not apply are rejected with a hint (rules/tests/testkeys.c). */
#include "base/text/i18n.h"
#include "testrun_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

static void check_file(struct sw_test_file *f, struct sw_diag *diag)
{
    const struct sw_yaml *files = sw_yaml_get(f->root, "rule_files");

    sw_keys_read(&sw_test_file_keys, f->root, NULL, diag);
    if (files != NULL && files->count == 0)
        sw_diag_add(diag, SW_ERROR, files->at,
                    _("rule_files: names a folder, or rule files of one folder"));
}

struct sw_test_file *sw_test_file_load(const char *path, struct sw_diag *diag)
{
    struct sw_test_file *f = sw_calloc(1, sizeof(*f));
    size_t errors = diag->errors;

    f->root = sw_yaml_load(&f->arena, path, diag);
    if (f->root != NULL)
        check_file(f, diag);
    if (f->root != NULL && diag->errors == errors)
        return f;
    sw_test_file_free(f);
    return NULL;
}

void sw_test_file_free(struct sw_test_file *f)
{
    if (f == NULL)
        return;
    sw_arena_free(&f->arena);
    free(f);
}

const char *sw_test_file_path(const struct sw_test_file *f)
{
    return f->root->at.file.p;
}

const char *sw_test_file_rules(const struct sw_test_file *f, size_t i)
{
    const struct sw_yaml *list = sw_yaml_get(f->root, "rule_files");
    const struct sw_yaml *y = list == NULL ? NULL : list->first;

    for (; y != NULL && i > 0; i--)
        y = y->next;
    return y == NULL ? NULL : y->text.p;
}

bool sw_test_file_run(struct sw_test_file *file, struct sw_ruleset *rs,
                      struct sw_test_report *report, struct sw_diag *diag)
{
    const bool is_local = sw_is_local_file(file->root->at.file);
    struct sw_ruleset *tested = is_local ? sw_ruleset_ref(rs) : sw_ruleset_as_shipped(rs);
    struct sw_test *tests = NULL;
    size_t errors = diag->errors;

    sw_read_tests(tested, file->root, &tests, diag);
    if (diag->errors == errors)
        sw_tests_run(tested, tests, is_local, report);
    sw_ruleset_free(tested);
    return diag->errors == errors;
}
