/* storms.c - the commands that release a storm, discard it, or undo the discard. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>

static const struct sw_column level_columns[] = {
    {.key = "level", "等级", "LEVEL", SW_FORMAT_WORD},
    {.key = "held", "扣住", "HELD", SW_FORMAT_NUMBER},
    {.key = "discard", "作废", "DISCARD", SW_FORMAT_NUMBER},
    {.key = "stay", "继续扣住", "STAY HELD", SW_FORMAT_NUMBER},
};

/* Returns the storm's row of `storm list`, or NULL after printing an error. */
static const struct sw_json *find_storm(struct cli *c, const char *name)
{
    const char *number = cli_id(c, "storm", name);
    const struct sw_json *rows = cli_ask(c, &c->arena, sw_list_storms.path, NULL);

    if (rows == NULL)
        return NULL;
    for (const struct sw_json *row = rows->first; row != NULL; row = row->next) {
        if (sw_str_is(sw_json_word(row, "storm"), number))
            return row;
    }
    cli_fail(_("there is no %.*s"), SW_STR_ARG(sw_arena_printf(&c->arena, "storm/%s", number)));
    return NULL;
}

static void print_preview(struct cli *c, const struct sw_json *storm)
{
    struct sw_buf line = {0};

    if (c->json) {
        sw_jw_value(&(struct sw_jw){.out = &line}, storm);
        cli_put_line(&line);
        return;
    }
    if (sw_json_first(storm, "levels") == NULL) {
        printf(_("the storm holds %.*s tasks and no cases\n"),
               SW_STR_ARG(sw_json_word(storm, "held")));
        return;
    }
    cli_show_rows(level_columns, SW_COUNTOF(level_columns), sw_json_get(storm, "levels"));
    printf(_("Cases above the lowest level stay held while their cause holds.\n"
             "If a wrong file caused them, retract it: shouwang retract FILE --by WHO --reason "
             "WHY\n"));
}

int cli_storm_release(struct cli *c, int argc, char **argv)
{
    return act_on(c, argc, argv, "storm.release", "storm");
}

int cli_storm_discard(struct cli *c, int argc, char **argv)
{
    bool only_preview = cli_flag(&argc, argv, "--preview");
    const struct sw_json *storm;
    struct sw_str number;
    struct act a;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (!only_preview && !act_is_signed(&a))
        return CLI_FAILED;
    storm = find_storm(c, argv[1]);
    if (storm == NULL)
        return CLI_FAILED;
    number = sw_json_word(storm, "storm");
    if (!sw_str_is(sw_json_text(storm, "state"), "held"))
        return cli_fail(_("storm %.*s holds nothing"), SW_STR_ARG(number));
    print_preview(c, storm);
    if (only_preview)
        return CLI_GOOD;
    if (act_send(c, &a, "storm.discard",
                 sw_arena_printf(&c->arena, "storm/%.*s", SW_STR_ARG(number)).p, NULL,
                 0) != CLI_GOOD)
        return CLI_FAILED;
    fprintf(stderr, _("done; to bring discarded cases back: shouwang storm undo %.*s\n"),
            SW_STR_ARG(number));
    return CLI_GOOD;
}

int cli_storm_undo(struct cli *c, int argc, char **argv)
{
    int status = act_on(c, argc, argv, "storm.undo", "storm");

    if (status == CLI_GOOD)
        fprintf(stderr, _("undone; `shouwang storm list` shows what is held again\n"));
    return status;
}
