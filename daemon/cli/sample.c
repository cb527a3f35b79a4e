/* sample.c - households of a month to be looked at, drawn by lot: some that nobody visited because
 * people said that they cope, some that were visited. No cadre is named: it is not about them. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/engine/lists.h>
#include <shouwang/report/sample.h>
#include <time.h>

#define SAMPLE(COLUMN)                                                                             \
    COLUMN("do", sw_cell_text(sw_str(deeds[what])), "做什么", "TO DO", SW_FORMAT_WORD)             \
    COLUMN("area", sw_cell_text(r->area), NULL)                                                    \
    COLUMN("place", sw_cell_text(r->place), "地点", "PLACE")                                       \
    COLUMN("name", sw_cell_text(r->name), "户主", "NAME")                                          \
    COLUMN("household", sw_cell_text(r->household), "户", "HOUSEHOLD")                             \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("causes", sw_cell_json(r->causes), "原因", "CAUSE", .tell = tell_cause)

static const char *const deeds[SW_SAMPLES] = {
    [SW_SAMPLE_VISIT] = "visit", [SW_SAMPLE_CALL] = "call"};

/* The first has the most points. */
static void tell_cause(const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *causes = sw_json_get(row, "causes");

    if (causes != NULL && causes->first != NULL)
        sw_buf_str(out, sw_json_text(causes->first, "label"));
}

static const struct sw_column sample_columns[] = {SAMPLE(SW_COLUMN)};

static void on_sample(void *ctx, enum sw_sample what, const struct sw_case_row *r)
{
    CLI_PUT_ROW(ctx, sample_columns, SAMPLE);
}

static void show(const struct cli_rows *l)
{
    sw_rows_print(sample_columns, SW_COUNTOF(sample_columns), &l->rows, stdout);
    printf(_("\nVisit: people said that these cope; do they?\n"
             "Telephone: did somebody come, did it help, are you content?\n"));
    printf(_("What a visit found: shouwang case act NUMBER needs_help|not_true --by CADRE --reason "
             "WHY\n"));
}

int cli_cases_sample(struct sw_call *c, int argc, char **argv)
{
    struct cli_rows l = {.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    bool csv = cli_flag(&argc, argv, "--csv");
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;
    sw_time from, until;

    if (cli_unknown_options(argc, argv) || argc != 2 ||
        (csv && (c->output == SW_OUTPUT_JSON_LINES)) ||
        !sw_filter_month(c, argv[1], false, &from) || !sw_filter_month(c, argv[1], true, &until))
        return CLI_USAGE;
    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    if (until > (sw_time)time(NULL) * SW_SECOND)
        fprintf(stderr, _("%s is not over: when it is, others may be drawn\n"), argv[1]);
    rc = sw_query_sample(q, from, until, on_sample, &l, &err);
    if (csv)
        sw_text_table_print_csv(
            sw_text_table_of(sample_columns, SW_COUNTOF(sample_columns), &l.rows), stdout);
    else if (!(c->output == SW_OUTPUT_JSON_LINES) && rc == SW_OK)
        show(&l);
    sw_arena_free(&l.arena);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}
