/* lists.c - cases and messages, read from the database beside the daemon. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/number.h>
#include <shouwang/base/utf8.h>
#include <shouwang/engine/engine.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <time.h>

int cli_open_store(struct sw_call *c, struct sw_query **q)
{
    const struct sw_config *config = sw_call_config(c);
    struct sw_err err;

    if (config == NULL)
        return CLI_FAILED;
    if (sw_query_open(q, config->database, &err) != SW_OK)
        return cli_fail("%s", err.text);
    sw_query_key_file(*q, config->key_file);
    return CLI_GOOD;
}

int cli_open_engine(struct sw_call *c, struct sw_engine **e)
{
    int64_t pos;
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_engine(q, c->config->snapshot, e, &pos, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

/* ---- a list ------------------------------------------------------------------------------- */

int cli_show_asked(struct sw_call *c, int argc, char **argv, const struct cli_asked *what,
                   void *filter)
{
    struct cli_rows l = {.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    struct sw_query *q;
    struct sw_err err;
    const char *limit = cli_option(&argc, argv, "--limit");
    bool csv = cli_flag(&argc, argv, "--csv");
    int64_t n = csv ? INT32_MAX : 50;
    enum sw_code rc;

    if (cli_unknown_options(argc, argv) || argc > 1 ||
        (csv && (c->output == SW_OUTPUT_JSON_LINES)) ||
        (limit != NULL && (!sw_str_int(sw_str(limit), &n) || n < 1)))
        return CLI_USAGE;
    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = what->ask(q, filter, (uint32_t)n, &l, &err);
    if (csv)
        sw_text_table_print_csv(sw_text_table_of(what->columns, what->n, &l.rows), stdout);
    else if (!(c->output == SW_OUTPUT_JSON_LINES))
        sw_rows_print(what->columns, what->n, &l.rows, stdout);
    if (limit == NULL && (int64_t)l.n == n && fflush(stdout) == 0)
        fprintf(stderr, _("these are the first %lld; --limit N shows more\n"), (long long)n);
    sw_arena_free(&l.arena);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}
