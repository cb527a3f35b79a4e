/* tests.c - collects the tests in a file, both those inside a rule and those of the whole
 * ruleset. */
#include "core/rules/rules_internal.h"

/* Parses one `tests:` list and links its tests at *end. Returns the new end of the linked list. */
static struct sw_test **read_list(struct sw_ruleset *rs, const struct sw_yaml *list, uint32_t rule,
                                  struct sw_test **end, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        *end = sw_test_read(rs, y, rule, diag);
        if (*end != NULL)
            end = &(*end)->next;
    }
    return end;
}

void sw_read_tests(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_test **first,
                   struct sw_diag *diag)
{
    const struct sw_yaml *params = sw_yaml_get(root, "test_params");
    const struct sw_yaml *rules = sw_yaml_get(root, "rules");
    struct sw_test **end;

    while (*first != NULL)
        first = &(*first)->next;
    end = first;
    sw_test_check_params(rs, params, diag);
    for (const struct sw_yaml *y = rules == NULL ? NULL : rules->first; y != NULL; y = y->next) {
        const struct sw_yaml *name = sw_yaml_get(y, "rule");
        uint32_t rule = name == NULL ? SW_NONE : sw_rule_find(rs, name->text);

        if (rule != SW_NONE)
            end = read_list(rs, sw_yaml_get(y, "tests"), rule, end, diag);
    }
    read_list(rs, sw_yaml_get(root, "tests"), SW_NONE, end, diag);
    for (struct sw_test *test = *first; test != NULL; test = test->next)
        test->params = params;
}

void sw_load_tests(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    sw_read_tests(rs, root, &rs->tests, diag);
}
