/* households.c - households as the county has them, in the columns of roll.csv: its first line is
 * the titles, its second says what stands below each. As CSV it is the county's roll of those that
 * are monitored. */
#include "cli.h"
#include <shouwang/base/charset.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/number.h>
#include <shouwang/engine/engine.h>
#include <shouwang/engine/lists.h>

enum { FILE_MAX = 1 << 20, COLUMNS_MAX = 64, SILENT_DAYS = 90 };

/* ---- villages without data ------------------------------------------------------------------ */

static void on_silent(void *ctx, const struct sw_silent_area *s)
{
    struct sw_buf number = {0};
    char day[SW_DATE_SIZE];

    sw_text_table_add(ctx, s->town);
    sw_text_table_add(ctx, s->village);
    sw_buf_printf(&number, "%u", s->households);
    sw_text_table_add(ctx, sw_buf_view(&number));
    sw_text_table_add(ctx, s->feed);
    sw_text_table_add(ctx, s->last == SW_DAY_NEVER ? sw_str(_("never"))
                                                   : sw_str(sw_date_format(s->last, day)));
    sw_buf_free(&number);
}

int cli_feeds_areas(struct sw_call *c, int argc, char **argv)
{
    static const struct sw_heading columns[] = {{N_("TOWN"), SW_ALIGN_LEFT},
                                                {N_("VILLAGE"), SW_ALIGN_LEFT},
                                                {N_("HOUSEHOLDS"), SW_ALIGN_RIGHT},
                                                {N_("DEPARTMENT"), SW_ALIGN_LEFT},
                                                {N_("LAST HEARD"), SW_ALIGN_LEFT}};
    const char *typed = cli_option(&argc, argv, "--days");
    bool csv = cli_flag(&argc, argv, "--csv");
    struct sw_text_table *table;
    struct sw_engine *e;
    int64_t days = SILENT_DAYS;

    if (cli_unknown_options(argc, argv) || argc > 1 || (c->output == SW_OUTPUT_JSON_LINES) ||
        (typed != NULL && (!sw_str_int(sw_str(typed), &days) || days < 1 || days > 36500)))
        return CLI_USAGE;
    if (cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    table = sw_text_table_new(columns, SW_COUNTOF(columns));
    sw_engine_silent_areas(e, (int32_t)days, on_silent, table);
    sw_engine_free(e);
    if (csv)
        sw_text_table_print_csv(table, stdout);
    else
        sw_text_table_print(table, stdout);
    return CLI_GOOD;
}
