/* gaps.c - numbered events that have not come: `gaps list`, `gaps drop`. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/url.h>

static void show_gaps(const struct sw_json *list)
{
    static const struct sw_column columns[] = {
        {.key = "feed", "部门", "FEED", .none = "-"},
        {.key = "publisher", "发布方", "PUBLISHER"},
        {.key = "open", "未到", "OPEN", SW_FORMAT_NUMBER},
        {.key = "lost", "已丢失", "LOST", SW_FORMAT_NUMBER},
        {.key = "missing", "未到的序号", "MISSING"},
    };

    sw_rows_print(columns, SW_COUNTOF(columns), list, stdout);
}

int cli_gaps_list(struct sw_call *c, int argc, char **argv)
{
    return cli_show_member(c, argc, argv, "/api/v1/gaps", NULL, show_gaps);
}

int cli_gaps_drop(struct sw_call *c, int argc, char **argv)
{
    struct sw_buf path = {0};

    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (sw_call_config(c) == NULL)
        return CLI_FAILED;
    sw_buf_cstr(&path, "/-/gaps?publisher=");
    sw_url_encode(&path, sw_str(argv[1]));
    return cli_tell(c, sw_buf_move(&path, &c->arena).p);
}
