/* params.c - the numbers a county tunes, in either of their two forms. */
#include "cli.h"
#include <shouwang/rules/ruleset.h>

static void put_table(const struct sw_ruleset *rs, struct sw_buf *out)
{
    sw_ruleset_params_put(rs, SW_PARAMS_TABLE, out);
}

static void put_yaml(const struct sw_ruleset *rs, struct sw_buf *out)
{
    sw_ruleset_params_put(rs, SW_PARAMS_YAML, out);
}

int cli_params_csv(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, put_table);
}

int cli_params_yaml(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, put_yaml);
}
