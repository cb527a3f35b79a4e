/* income.c - operations on the income list, which ranks each village's households by their income
 * per head minus rigid costs. */
#include <shouwang/api/call.h>
#include <shouwang/base/date.h>
#include <shouwang/engine/income.h>
#include <shouwang/model/registry.h>

enum { CODE_DIGITS = 12 };

static const struct {
    const char *name, *label;
} groups[] = {
    [SW_INCOME_UNSUPPORTED] = {"unsupported", N_("not supported")},
    [SW_INCOME_SUPPORTED] = {"supported", N_("already supported")},
    [SW_INCOME_WANTED] = {"wanted", N_("find out the income")},
    [SW_INCOME_UNKNOWN] = {"unknown", N_("income unknown")},
};

#define ROW(COLUMN)                                                                                \
    COLUMN("village", sw_cell_text(r->village), NULL)                                              \
    COLUMN("place", sw_cell_text(r->place), "地点", "PLACE")                                       \
    COLUMN("rank", sw_cell_int(r->rank), "村里排第", "RANK", SW_FORMAT_NUMBER)                     \
    COLUMN("of", sw_cell_int(r->of), NULL)                                                         \
    COLUMN("group", sw_cell_text(sw_str(groups[r->group].name)), "分组", "GROUP",                  \
           .formatter = format_group)                                                              \
    COLUMN("household", sw_cell_text(r->household), "户", "HOUSEHOLD")                             \
    COLUMN("family", sw_cell_text(r->family), "户主", "HEAD")                                      \
    COLUMN("heads", SW_CELL_IF(i->heads > 0, sw_cell_int(i->heads)), "人口", "MEMBERS",            \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("per_head", SW_CELL_IF(i->is_known, sw_cell_int(i->per_head)), "人均收入", "PER HEAD",  \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("left", SW_CELL_IF(i->is_known, sw_cell_int(i->left)), "减刚性支出后", "LEFT",          \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("left_own", SW_CELL_IF(i->has_left_own, sw_cell_int(i->left_own)), "再减转移性收入",    \
           "WITHOUT TRANSFERS", SW_FORMAT_NUMBER)                                                  \
    COLUMN("line", SW_CELL_IF(i->line > 0, sw_cell_int(i->line)), "监测线", "LINE",                \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("below", sw_cell_bool(i->is_below), "低于线", "BELOW", .formatter = format_below)       \
    COLUMN("monitored", sw_cell_bool(r->is_monitored), "监测户", "MONITORED",                      \
           .formatter = format_monitored)                                                          \
    COLUMN("case", SW_CELL_IF(r->open_case != 0, sw_cell_int(r->open_case)), "个案", "CASE",       \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("visited", SW_CELL_IF(r->last_visited != 0, visited), "最近走访", "VISITED")            \
    COLUMN("due", sw_cell_bool(r->is_due), "本周走访", "THIS WEEK", .formatter = format_due)       \
    COLUMN("remark", SW_CELL_IF(i->own_remark.n > 0, sw_cell_text(i->own_remark)), "备注",         \
           "REMARK", .is_rare = true)

static void format_group(const struct sw_json *row, struct sw_buf *out)
{
    for (size_t i = 0; i < SW_COUNTOF(groups); i++) {
        if (sw_str_is(sw_json_text(row, "group"), groups[i].name))
            sw_buf_cstr(out, _(groups[i].label));
    }
}

static void put_yes(const struct sw_json *row, const char *key, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_json_is_true(row, key) ? _("yes") : "");
}

static void format_below(const struct sw_json *row, struct sw_buf *out)
{
    put_yes(row, "below", out);
}

static void format_monitored(const struct sw_json *row, struct sw_buf *out)
{
    put_yes(row, "monitored", out);
}

static void format_due(const struct sw_json *row, struct sw_buf *out)
{
    put_yes(row, "due", out);
}

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void add_row(void *ctx, const struct sw_income_row *r)
{
    const struct sw_income *i = &r->income;
    struct sw_call *call = ctx;
    char day[SW_DATE_SIZE];
    struct sw_cell visited = sw_cell_text(sw_str(sw_date_format(r->last_visited, day)));

    if (i->is_below || !sw_arg_flag(call, "below"))
        SW_CALL_ROW(call, columns, ROW);
}

/* Returns the area with this code, whose trailing zeros may be left out, or SW_NONE. */
static uint32_t find_area(struct sw_call *call, struct sw_str code)
{
    const struct sw_registry *r = sw_engine_registry(sw_call_engine(call));
    uint32_t area = sw_registry_area(r, code);

    if (area != SW_NONE || code.n >= CODE_DIGITS)
        return area;
    return sw_registry_area(
        r, sw_arena_printf(&call->arena, "%s%0*d", code.p, CODE_DIGITS - (int)code.n, 0));
}

static enum sw_status income_list(struct sw_call *call)
{
    struct sw_str code = sw_arg(call, "area");
    uint32_t area = SW_NONE;

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    if (!sw_engine_has_income_line(sw_call_engine(call)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the rules have no income line yet; copy income.yaml from "
                              "/usr/share/shouwang/rules and run `shouwang rules check`"));
    if (code.n > 0 && (area = find_area(call, code)) == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no area has the code %s"), code.p);
    sw_viewer_incomes(sw_call_engine(call), sw_call_viewer(call), area, add_row, call);
    sw_jw_member_int(&call->w, "total", call->n_rows);
    return SW_STATUS_OK;
}

#define FILTERS                                                                                    \
    SW_ARGS({"area", "AREA", N_("only this area, by its full code"), .kind = "area"},              \
            {"below", NULL, N_("only households below the income line"), .type = SW_ARG_FLAG})

const struct sw_operation sw_income_operations[] = {
    {
        .name = "income list",
        .summary = N_("Rank each village's households by income minus rigid costs"),
        .details = N_("Amounts are yuan per head and year. Households without support come first, "
                      "then those that are monitored or on an allowance and were visited recently, "
                      "each with the least left first. Those with an unknown income come last."),
        .args = FILTERS,
        .example = "--below",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/incomes",
        .handler = income_list,
        SW_COLUMNS(columns),
    },
    {
        .name = "income export",
        .summary = N_("Export the whole income list of an area"),
        .args = FILTERS,
        .example = "--format csv",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_EXPORT,
        .scope = "area",
        .needs_fresh_login = true,
        .audit = "export/incomes",
        .handler = income_list,
        SW_COLUMNS(columns),
    },
    {0},
};
