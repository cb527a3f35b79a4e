/* household.c - operations on registered households: listing and ending them. */
#include "api/ids.h"
#include "config/config.h"
#include "household_export.h"
#include "workbench.h"
#include <shouwang/api/daemon.h>
#include <shouwang/base/charset.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/file.h>
#include <shouwang/model/registry.h>
#include <shouwang/report/statistics.h>
#include <shouwang/report/text_table.h>
#include <shouwang/view/proposal.h>

enum { FILE_MAX = 1 << 20, COLUMNS_MAX = 64 };

/* ---- household list ----------------------------------------------------------------------- */

struct household_listing {
    struct sw_call *call;
    struct sw_str area, codes; /* from sw_filter_area_arg() */
    /* the template for each household's row: the second line of roll.csv in the rule folder */
    struct sw_csv_row cells;
    /* the table of households being built; NULL if the output is JSON */
    struct sw_text_table *table;
    /* A placeholder, such as "{{twon}}", that names no field of a household; NULL if there is none.
     * The placeholders come from roll.csv, the file in the rule folder that defines the columns of
     * the household list. */
    struct sw_str unknown;
};

/* Fills in one cell of the row template (roll.csv) for a household. Returns the household's field
 * for a placeholder such as "{{name}}", and otherwise the cell's own text. */
static struct sw_str fill_cell(struct household_listing *l, struct sw_str cell,
                               const struct sw_named_text *text, size_t n)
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

static void add_household(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct household_listing *l = ctx;
    const struct sw_named_text *monitored = sw_text_named(text, n, SW_STR("monitored"));
    bool is_monitored = monitored != NULL && sw_str_is(monitored->value, SW_YES);

    if (!sw_area_matches(sw_text_named(text, n, SW_STR("area"))->value, l->area, l->codes) ||
        (sw_arg_flag(l->call, "monitored") && !is_monitored) || !sw_call_next_row(l->call))
        return;
    for (size_t i = 0; i < l->cells.n; i++)
        sw_text_table_add(l->table, fill_cell(l, l->cells.field[i], text, n));
    if (l->table != NULL)
        return;
    sw_jw_object(&l->call->rows);
    for (size_t i = 0; i < n; i++) {
        sw_jw_key_str(&l->call->rows, text[i].name);
        sw_jw_str(&l->call->rows, text[i].value);
    }
    sw_jw_end(&l->call->rows);
}

/* Creates the empty output table of `household list`. Its columns are defined by roll.csv in the
 * rule folder, whose first line has the titles and whose second line has placeholders such as
 * "{{town}}". Records an error if that file is unreadable or malformed. */
static enum sw_status start_table(struct household_listing *l)
{
    struct sw_arena *arena = &l->call->arena;
    const char *path = sw_arena_printf(arena, "%s/roll.csv", l->call->config->rules).p;
    struct sw_heading headings[COLUMNS_MAX];
    struct sw_buf raw = {0};
    struct sw_buf text = {0};
    struct sw_csv_row titles;
    struct sw_err err;
    bool is_read = sw_file_read(path, FILE_MAX, &raw, &err) == SW_OK &&
                   sw_charset_utf8(sw_buf_view(&raw), &text, &err) == SW_OK;
    struct sw_csv csv = {.rest = sw_buf_move(&text, arena)};

    sw_buf_free(&raw);
    if (!is_read)
        return sw_call_error(l->call, &err);
    if (!sw_csv_next(&csv, arena, &titles) || !sw_csv_next(&csv, arena, &l->cells) ||
        titles.fault != NULL || l->cells.fault != NULL || titles.n != l->cells.n ||
        titles.n > COLUMNS_MAX)
        return sw_call_fail(l->call, SW_STATUS_FAILED,
                            _("%s: one line of titles, and one that says what stands below each, "
                              "such as {{town}}"),
                            path);
    for (size_t i = 0; i < titles.n; i++)
        headings[i] = (struct sw_heading){sw_arena_str(arena, titles.field[i]).p, SW_ALIGN_LEFT};
    l->table = sw_text_table_new(headings, titles.n);
    return SW_STATUS_OK;
}

static enum sw_status household_list(struct sw_call *call)
{
    struct household_listing l = {.call = call};

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    if (!sw_filter_area_arg(call, &l.area, &l.codes))
        return SW_STATUS_INVALID;
    if ((call->output == SW_OUTPUT_TABLE || call->output == SW_OUTPUT_CSV) &&
        start_table(&l) != SW_STATUS_OK)
        return SW_STATUS_FAILED;
    (sw_arg_flag(call, "ended") ? sw_engine_ended_households
                                : sw_engine_households)(call->engine, add_household, &l);
    if (call->output == SW_OUTPUT_CSV)
        sw_text_table_print_csv(l.table, call->text);
    else if (l.table != NULL)
        sw_text_table_print(l.table, l.unknown.p == NULL ? call->text : NULL);
    if (l.unknown.p == NULL)
        return SW_STATUS_OK;
    return sw_call_fail(call, SW_STATUS_FAILED,
                        _("roll.csv: nothing is called %.*s; `shouwang household list --format "
                          "json` shows the fields"),
                        SW_STR_ARG(l.unknown));
}

/* ---- household end and restore ------------------------------------------------------------ */

static enum sw_status set_ended(struct sw_call *call, bool ends)
{
    const struct sw_registry *r = sw_engine_registry(sw_call_engine(call));
    const char *id = sw_arg(call, "household").p;
    uint32_t h = sw_registry_household(r, sw_str(id));
    struct sw_json *data =
        SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")});
    struct sw_json ended = {
        .kind = ends ? SW_JTRUE : SW_JFALSE, .key = SW_STR("ended"), .next = data->first};

    if (h == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%s: no such household"), id);
    if (!ends && r->household[h].is_empty)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("%s has no member left: register one, or reverse the report of the "
                              "death or departure"),
                            id);
    if (!ends && r->household[h].standing.ended == SW_END_RETRACTED)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("%s came with an import that was retracted: import it again"), id);
    data->first = &ended;
    data->count++;
    sw_call_submit(call, "registry.household", sw_arena_printf(&call->arena, "household/%s", id),
                   data);
    sw_call_note(call, ends ? _("%s has ended") : _("%s is back in the register"), id);
    return SW_STATUS_OK;
}

static enum sw_status household_end(struct sw_call *call)
{
    return set_ended(call, true);
}

static enum sw_status household_restore(struct sw_call *call)
{
    return set_ended(call, false);
}

#define HOUSEHOLD SW_ARG_ID("household", "HOUSEHOLD", N_("the household's id"))

const struct sw_operation sw_household_operations[] = {
    {
        .name = "household list",
        .summary = N_("List the registered households"),
        .details = N_("Tables and CSV have the columns that roll.csv in the rule folder defines. "
                      "JSON has every field."),
        .args = SW_ARGS(SW_ARG_AREA,
                        {"monitored", NULL, N_("only monitored households"), .type = SW_ARG_FLAG},
                        {"ended", NULL, N_("list the households that have ended instead"),
                         .type = SW_ARG_FLAG}),
        .example = "--monitored --format csv",
        .place = SW_RUNS_ON_DATABASE,
        .handler = household_list,
        .has_own_csv = true,
    },
    {
        .name = "household export",
        .summary = N_("Export the roll in the columns of the national system"),
        .details = N_("There is one row for each person. The file can be corrected and imported."),
        .args = SW_ARGS(SW_ARG_AREA,
                        {"monitored", NULL, N_("only monitored households"), .type = SW_ARG_FLAG}),
        .example = "--monitored --format csv",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_EXPORT,
        .scope = "area",
        .needs_fresh_login = true,
        .audit = "export/roll",
        .handler = sw_household_export,
        SW_COLUMNS(sw_resident_columns),
    },
    {
        .name = "household unowned",
        .summary = N_("List the households that lack a cadre, and their stand-ins"),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .audit = "list/owners",
        .handler = sw_call_county_list,
        .list = &sw_list_owners,
    },
    {
        .name = "household end",
        .summary = N_("Take a household off the roll, and keep its history"),
        .details = N_("An orange or red case stays open until a person closes it. An import that "
                      "still lists the household does not bring it back."),
        .args = SW_ARGS(HOUSEHOLD, SW_ARGS_SIGNED),
        .scope = "household",
        .example = "H100007 --by 王芳 --reason 整户迁出本县",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .handler = household_end,
    },
    {
        .name = "household restore",
        .summary = N_("Put an ended household back on the roll"),
        .args = SW_ARGS(HOUSEHOLD, SW_ARGS_SIGNED),
        .scope = "household",
        .example = "H100007 --by 王芳 --reason 又迁回来了",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = household_restore,
    },
    {
        .name = "household assign",
        .summary = N_("Make a cadre responsible for a household"),
        .args =
            SW_ARGS(SW_ARG_ID("cadre", "CADRE", N_("the cadre's id, name or phone number")),
                    {"household", "HOUSEHOLD", N_("the household to assign"), .kind = "household"},
                    {"case", "CASE", N_("assign the household of this case"), .kind = "case"}),
        .example = "C1 --household H100421",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .handler = sw_household_assign,
        .result = &sw_proposed_type,
    },
    {0},
};
