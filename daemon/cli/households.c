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

struct listing {
    struct sw_str area; /* prefix of the code, empty: any */
    bool monitored, json;
    struct sw_arena arena;
    struct sw_csv_row title, cell;
    struct sw_text_table *table;
    struct sw_str unknown; /* a name of roll.csv that stands for nothing; NULL: none */
};

static bool is_wanted(const struct listing *l, const struct sw_named_text *text, size_t n)
{
    const struct sw_named_text *monitored = sw_text_named(text, n, SW_STR("monitored"));

    return sw_str_starts(sw_text_named(text, n, SW_STR("area"))->value, l->area) &&
           (!l->monitored || (monitored != NULL && sw_str_is(monitored->value, SW_YES)));
}

/* "{{town}}" stands for the town; anything else for itself. */
static struct sw_str filled(struct listing *l, struct sw_str cell, const struct sw_named_text *text,
                            size_t n)
{
    struct sw_str name = sw_str_trim(cell);
    const struct sw_named_text *found;

    if (!sw_str_starts(name, SW_STR("{{")) || name.n < 4)
        return cell;
    name = sw_str_trim(sw_str_sub(name, 2, name.n - 4));
    found = sw_text_named(text, n, name);
    if (found == NULL)
        l->unknown = name;
    return found == NULL ? SW_STR("") : found->value;
}

static void put_json(const struct sw_named_text *text, size_t n)
{
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};

    sw_jw_object(&w);
    for (size_t i = 0; i < n; i++) {
        sw_jw_key_str(&w, text[i].name);
        sw_jw_str(&w, text[i].value);
    }
    sw_jw_end(&w);
    cli_put_line(&line);
}

static void on_household(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct listing *l = ctx;

    if (!is_wanted(l, text, n))
        return;
    if (l->json)
        put_json(text, n);
    for (size_t i = 0; !l->json && i < l->cell.n; i++)
        sw_text_table_add(l->table, filled(l, l->cell.field[i], text, n));
}

/* ---- its columns --------------------------------------------------------------------------- */

static int read_columns(struct sw_call *c, struct listing *l)
{
    struct sw_buf path = {0};
    struct sw_buf raw = {0};
    struct sw_buf text = {0};
    struct sw_csv csv = {.line = 0};
    struct sw_err err;
    int status = CLI_GOOD;

    sw_buf_printf(&path, "%s/roll.csv", c->config->rules);
    if (sw_file_read(path.p, FILE_MAX, &raw, &err) != SW_OK ||
        sw_charset_utf8(sw_buf_view(&raw), &text, &err) != SW_OK)
        status = cli_fail("%s", err.text);
    csv.rest = sw_arena_str(&l->arena, sw_buf_view(&text));
    if (status == CLI_GOOD &&
        (!sw_csv_next(&csv, &l->arena, &l->title) || !sw_csv_next(&csv, &l->arena, &l->cell) ||
         l->title.fault != NULL || l->cell.fault != NULL || l->title.n != l->cell.n ||
         l->cell.n > COLUMNS_MAX))
        status =
            cli_fail(_("%s: one line of titles, and one that says what stands below each, such "
                       "as {{town}}"),
                     path.p);
    sw_buf_free(&path);
    sw_buf_free(&raw);
    sw_buf_free(&text);
    return status;
}

static void put_titles(struct listing *l)
{
    struct sw_heading column[COLUMNS_MAX];

    for (size_t i = 0; i < l->title.n; i++)
        column[i] =
            (struct sw_heading){sw_arena_str(&l->arena, l->title.field[i]).p, SW_ALIGN_LEFT};
    l->table = sw_text_table_new(column, l->title.n);
}

/* ---- the verb ------------------------------------------------------------------------------ */

static int list_all(struct sw_call *c, struct listing *l, bool csv)
{
    struct sw_engine *e;

    if ((!l->json && read_columns(c, l) != CLI_GOOD) || cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    if (!l->json)
        put_titles(l);
    sw_engine_households(e, on_household, l);
    sw_engine_free(e);
    if (csv && l->unknown.p == NULL)
        sw_text_table_print_csv(l->table, stdout);
    else if (!l->json)
        sw_text_table_print(l->table, l->unknown.p == NULL ? stdout : NULL);
    if (l->unknown.p == NULL)
        return CLI_GOOD;
    return cli_fail(_("roll.csv: nothing is called %.*s; `shouwang households list --json` shows "
                      "what there is"),
                    SW_STR_ARG(l->unknown));
}

int cli_households_list(struct sw_call *c, int argc, char **argv)
{
    struct listing l = {.json = (c->output == SW_OUTPUT_JSON_LINES)};
    bool csv;
    int status;

    l.area = sw_str(sw_call_id(c, "area", cli_option(&argc, argv, "--area")));
    l.monitored = cli_flag(&argc, argv, "--monitored");
    csv = cli_flag(&argc, argv, "--csv");
    if (cli_unknown_options(argc, argv) || argc > 1 || (csv && l.json))
        return CLI_USAGE;
    if (sw_call_config(c) == NULL || !sw_filter_area(c, l.area))
        return CLI_FAILED;
    status = list_all(c, &l, csv);
    sw_arena_free(&l.arena);
    return status;
}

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
