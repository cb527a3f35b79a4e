/* differences.c - a department's lists against the register, and the county office's word on them.
 */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/engine/engine.h>

/* Rows of sw_difference_columns; NULL: told why. */
static const struct sw_json *differences(struct sw_call *c, const char *name)
{
    struct sw_json *rows = NULL;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_engine *e;
    struct sw_err err;
    uint32_t feed;
    size_t lists;

    if (cli_open_engine(c, &e) != CLI_GOOD)
        return NULL;
    feed = sw_filter_feed(c, sw_engine_rules(e), name);
    sw_jw_array(&w);
    lists = sw_engine_differences(e, feed, &w);
    sw_jw_end(&w);
    sw_engine_free(e);
    if (sw_json_parse(&c->arena, sw_buf_move(&text, &c->arena), &rows, &err) != SW_OK)
        cli_fail("%s", err.text);
    if (feed != SW_NONE && lists == 0)
        cli_fail(_("no whole list of %s has arrived, of a type that has compare: in schema.yaml"),
                 name);
    return lists == 0 ? NULL : rows;
}

int cli_feeds_compare(struct sw_call *c, int argc, char **argv)
{
    bool csv = cli_flag(&argc, argv, "--csv");
    const struct sw_json *rows;

    if (cli_unknown_options(argc, argv) || argc != 2 ||
        (csv && (c->output == SW_OUTPUT_JSON_LINES)))
        return CLI_USAGE;
    rows = differences(c, argv[1]);
    if (rows == NULL)
        return CLI_FAILED;
    if (csv)
        sw_text_table_print_csv(
            sw_text_table_of(sw_difference_columns, SW_DIFFERENCE_COLUMNS, rows), stdout);
    else if (!(c->output == SW_OUTPUT_JSON_LINES))
        sw_rows_print(sw_difference_columns, SW_DIFFERENCE_COLUMNS, rows, stdout);
    for (const struct sw_json *row = rows->first;
         (c->output == SW_OUTPUT_JSON_LINES) && row != NULL; row = row->next) {
        struct sw_buf line = {0};

        sw_jw_value(&(struct sw_jw){.out = &line}, row);
        cli_put_line(&line);
    }
    return CLI_GOOD;
}

int cli_feeds_settle(struct sw_call *c, int argc, char **argv)
{
    const struct sw_json *rows;
    struct act a;
    int status = CLI_GOOD;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc < 3 || a.reason == NULL)
        return CLI_USAGE;
    rows = differences(c, argv[1]);
    if (rows == NULL)
        return CLI_FAILED;
    for (int i = 2; i < argc; i++) {
        const struct sw_json *row = rows->first;

        while (row != NULL && !sw_str_is(sw_json_text(row, "id"), argv[i]))
            row = row->next;
        if (row == NULL)
            status = cli_fail(_("no difference %s is open; see shouwang feeds compare %s"), argv[i],
                              argv[1]);
        else if (act_send(c, &a, SW_SETTLE, sw_arena_printf(&c->arena, "difference/%s", argv[i]).p,
                          NULL, 0) != CLI_GOOD)
            return CLI_FAILED;
        else
            fprintf(stderr, _("%s is settled\n"), argv[i]);
    }
    return status;
}
