/* case.c - acting on a case, and the table of what can be done. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/event.h>
#include <shouwang/rules/ruleset.h>
#include <shouwang/store/query.h>

int cli_case_states(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_cases_put);
}

int cli_texts(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_texts_put);
}

int cli_measures(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_measures_put);
}
