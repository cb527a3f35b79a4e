/* report_operations.c - operations that produce reports, and the fields of `report stats`. */
#include "api/ids.h"
#include "api/output/result_table.h"
#include "base/share.h"
#include "core/engine/cases/cases.h"
#include "core/engine/state/state.h"
#include "office/cases/cases.h"
#include "office/reports/reports_internal.h"
#include "office/reports/statistics.h"
#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

/* The statistics of a report, with one row for each group, such as a month or a township. Their
 * strings lie in the call's arena. */
struct groups {
    struct sw_call *call;
    enum sw_grouping by;
    SW_ROWS(struct sw_stats_row) rows;
    uint64_t all[SW_STATS];
};

static double ratio(uint64_t a, uint64_t b)
{
    return (double)a / (double)b;
}

/* ---- a group's counts --------------------------------------------------------------------- */

static double number_in(const struct sw_json *object, const char *key)
{
    return strtod(sw_json_word(object, key).p, NULL);
}

static void visits_each_cell(const struct sw_json *value, struct sw_buf *out)
{
    if (value->count == 0)
        sw_buf_cstr(out, _("too few to say"));
    else if (sw_json_get(value, "mean") == NULL)
        sw_buf_printf(out, _("more than %.0f"), number_in(value, "lower_bound"));
    else
        sw_buf_printf(out, "%.1f (%.1f–%.1f)", number_in(value, "mean"),
                      number_in(value, "lower_bound"), number_in(value, "upper_bound"));
}

#define VISITS_EACH(FIELD, FIELD_IF)                                                               \
    FIELD_IF(has_mean, "mean", NUMBER, ratio(n[SW_STAT_VERIFIED], n[SW_STAT_TRUE]), NULL)          \
    FIELD_IF(has_enough, "lower_bound", NUMBER, 1 / span.high, NULL)                               \
    FIELD_IF(has_mean, "upper_bound", NUMBER, 1 / span.low, NULL)
static const struct sw_result_type visits_each_type = {
    "VisitsEach", SW_FIELDS(VISITS_EACH), .cell = visits_each_cell,
    .description = "The visits per confirmed case with their 90 % interval, if there were enough."};

static void put_visits_each(const struct sw_result *out, const uint64_t n[SW_STATS])
{
    struct sw_share_span span = sw_share_span(n[SW_STAT_TRUE], n[SW_STAT_VERIFIED]);
    bool has_enough = n[SW_STAT_VERIFIED] >= SW_SHARE_LEAST;
    bool has_mean = has_enough && n[SW_STAT_TRUE] > 0;

    SW_PUT_FIELDS(out, VISITS_EACH);
}

#define STATISTICS(FIELD, FIELD_IF)                                                                \
    FIELD("key", TEXT, row->key, "分组", "OF")                                                     \
    FIELD("label", TEXT, row->label, "名称", "LABEL", .is_rare = true)                             \
    FIELD("opened_count", INTEGER, n[SW_STAT_OPENED], "个案", "CASES")                             \
    FIELD("open_count", INTEGER, n[SW_STAT_OPEN], "未结", "OPEN")                                  \
    FIELD_IF(listed != SW_NONE, "listed_count", INTEGER, listed,                                   \
             .description =                                                                        \
                 "The cases that `case list` has now for this rule or area, of any month.")        \
    FIELD("answered_count", INTEGER, n[SW_STAT_ANSWERED], "已答复", "ANSWERED")                    \
    FIELD("timed_count", INTEGER, n[SW_STAT_TIMED], "有时限", "TIMED", .is_wide = true)            \
    FIELD("in_time_count", INTEGER, n[SW_STAT_IN_TIME], "按时答复", "ANSWERED IN TIME",            \
          .is_wide = true)                                                                         \
    FIELD_IF(n[SW_STAT_TIMED] > 0, "in_time_share", SHARE,                                         \
             ratio(n[SW_STAT_IN_TIME], n[SW_STAT_TIMED]), "按时", "IN TIME")                       \
    FIELD("overdue_count", INTEGER, n[SW_STAT_OVERDUE], "逾期", "OVERDUE")                         \
    FIELD("visit_count", INTEGER, n[SW_STAT_VISITS], "入户", "VISITS")                             \
    FIELD("verified_count", INTEGER, n[SW_STAT_VERIFIED], "入户户数", "VISITED", .is_wide = true)  \
    FIELD("true_count", INTEGER, n[SW_STAT_TRUE], "需帮扶", "IN NEED")                             \
    FIELD("not_true_count", INTEGER, n[SW_STAT_NOT_TRUE], "无风险", "NO RISK")                     \
    FIELD("wrong_record_count", INTEGER, n[SW_STAT_WRONG_RECORD], "信息有误", "WRONG RECORD")      \
    FIELD_IF(n[SW_STAT_VERIFIED] >= SW_SHARE_LEAST, "true_share", SHARE,                           \
             ratio(n[SW_STAT_TRUE], n[SW_STAT_VERIFIED]), "需帮比例", "PRECISION",                 \
             .is_wide = true)                                                                      \
    FIELD("visits_each", OBJECT(visits_each_type), put_visits_each(&items, n), "每实入户",         \
          "VISITS EACH (90 %)")                                                                    \
    FIELD("passed_up_count", INTEGER, n[SW_STAT_PASSED_UP], "上交", "PASSED UP")                   \
    FIELD("unowned_count", INTEGER, n[SW_STAT_UNOWNED], "无人负责", "UNOWNED")                     \
    FIELD("message_count", INTEGER, n[SW_STAT_TEXTS], "短信", "TEXTS")                             \
    FIELD("undelivered_count", INTEGER, n[SW_STAT_UNDELIVERED], "未送达", "UNDELIVERED")           \
    FIELD("missed_count", INTEGER, n[SW_STAT_MISSED], "纳入前没有预警", "MISSED")                  \
    FIELD("question_count", INTEGER, n[SW_STAT_ASKED], "问了", "QUESTIONS", .is_wide = true)       \
    FIELD("vote_count", INTEGER, n[SW_STAT_VOTES], "回答", "VOTES", .is_wide = true)               \
    FIELD("compared_count", INTEGER, n[SW_STAT_COMPARED], "可核对的回答", "COMPARED",              \
          .is_wide = true)                                                                         \
    FIELD("agreed_count", INTEGER, n[SW_STAT_AGREED], "相符的回答", "VOTES AGREED",                \
          .is_wide = true)                                                                         \
    FIELD_IF(n[SW_STAT_COMPARED] >= SW_SHARE_LEAST, "agreed_share", SHARE,                         \
             ratio(n[SW_STAT_AGREED], n[SW_STAT_COMPARED]), "与入户相符", "AGREED",                \
             .is_wide = true)                                                                      \
    FIELD("sampled_count", INTEGER, n[SW_STAT_SAMPLED], "事后抽查", "SAMPLED", .is_wide = true)    \
    FIELD("overlooked_count", INTEGER, n[SW_STAT_OVERLOOKED], "抽查出困难", "OVERLOOKED",          \
          .is_wide = true)                                                                         \
    FIELD("alert_count", INTEGER, n[SW_STAT_ALERTS], "新增预警", "ALERTED")
static const struct sw_result_type statistics_type = {"Statistics", SW_FIELDS(STATISTICS)};

static bool is_by_area(enum sw_grouping by)
{
    return by == SW_GROUP_BY_TOWN || by == SW_GROUP_BY_VILLAGE;
}

/* Returns the number of open cases that `case list --cause` finds for this rule in the filter's
 * area. */
static uint32_t count_of_rule(const struct sw_engine *e, const struct sw_stats_filter *f,
                              struct sw_str name)
{
    const uint32_t rule = sw_rule_find(e->rules, name);
    uint32_t n = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        const uint32_t place = sw_place_of(e, c->subject);

        n += sw_case_has_cause(e, c, name, rule) &&
             sw_filter_area_matches(place == SW_NONE ? SW_STR("")
                                                     : sw_area_code(&e->registry, place),
                                    f->area, f->codes);
    }
    return n;
}

/* Returns the number of open cases that `case list` has for a row, or SW_NONE unless the row is
 * that of a rule or an area. `by_area` is needed only for an area. */
static uint32_t count_listed(struct sw_call *call, const struct sw_stats_filter *f,
                             const struct sw_backlog *by_area, struct sw_str key)
{
    uint32_t area;

    if (f->by == SW_GROUP_BY_RULE)
        return count_of_rule(sw_call_engine(call), f, key);
    if (!is_by_area(f->by))
        return SW_NONE;
    area = sw_registry_area(sw_call_registry(call),
                            sw_arena_printf(&call->arena, "%.*s%s", SW_STR_ARG(key),
                                            f->by == SW_GROUP_BY_TOWN ? "000" : ""));
    return area == SW_NONE ? 0 : by_area[area].open;
}

static void put_statistics(struct sw_call *call, const struct sw_stats_row *row, uint32_t listed)
{
    const struct sw_sort_key key = {.text = row->key};
    const uint64_t *n = row->n;

    SW_CALL_ITEM(call, key, STATISTICS);
}

/* ---- what the visits found ---------------------------------------------------------------- */

static struct sw_str label_of(const struct sw_stats_row *row)
{
    return row->label.n > 0 ? row->label : row->key;
}

#define YIELD(FIELD, FIELD_IF)                                                                     \
    FIELD("label", TEXT, label, "名称", "LABEL")                                                   \
    FIELD("verified_count", INTEGER, n[SW_STAT_VERIFIED], "入户户数", "VISITED")                   \
    FIELD("true_count", INTEGER, n[SW_STAT_TRUE], "需帮扶", "IN NEED")                             \
    FIELD("visits_each", OBJECT(visits_each_type), put_visits_each(out, n),                        \
          "入户几次找到一户（九成在此范围）", "VISITS EACH (90 %)")                                \
    FIELD("question_count", INTEGER, n[SW_STAT_ASKED], "问了", "QUESTIONS")                        \
    FIELD("vote_count", INTEGER, n[SW_STAT_VOTES], "已答复", "ANSWERED")                           \
    FIELD_IF(n[SW_STAT_COMPARED] >= SW_SHARE_LEAST, "agreed_share", SHARE,                         \
             ratio(n[SW_STAT_AGREED], n[SW_STAT_COMPARED]), "与入户相符", "AGREED")
static const struct sw_result_type yield_type = {SW_FIELDS(YIELD)};

static void put_yield(const struct sw_result *out, struct sw_str label, const uint64_t n[SW_STATS])
{
    SW_PUT_OBJECT(out, YIELD);
}

/* Writes what the visits found in each group, and in all. Areas with too few visits share a row. */
static void put_yields(const struct sw_result *out, const struct groups *g)
{
    bool is_area = g->by == SW_GROUP_BY_TOWN || g->by == SW_GROUP_BY_VILLAGE;
    uint64_t others[SW_STATS] = {0};
    unsigned int n_others = 0;

    for (size_t i = 0; i < g->rows.n; i++) {
        const struct sw_stats_row *row = &g->rows.at[i];

        if (is_area && row->n[SW_STAT_VERIFIED] < SW_SHARE_LEAST) {
            for (int k = 0; k < SW_STATS; k++)
                others[k] += row->n[k];
            n_others++;
        } else if (g->by != SW_GROUP_ALL) {
            put_yield(out, label_of(row), row->n);
        }
    }
    if (n_others > 0 && others[SW_STAT_OPENED] < g->all[SW_STAT_OPENED])
        put_yield(out, sw_arena_printf(&g->call->arena, _("%u others"), n_others), others);
    put_yield(out, sw_str(_("all")), g->all);
}

#define FINDINGS(FIELD, FIELD_IF)                                                                  \
    FIELD("sampled_count", INTEGER, n[SW_STAT_SAMPLED], "都说扛得住、后来抽查入户的",              \
          "SAID TO COPE, VISITED LATER")                                                           \
    FIELD("overlooked_count", INTEGER, n[SW_STAT_OVERLOOKED], "其中真困难的", "OF THOSE IN NEED")  \
    FIELD("yields", LIST(OBJECT(yield_type)), put_yields(out, g), "入户成效", "VISITS")
static const struct sw_result_type findings_type = {"Findings", SW_FIELDS(FINDINGS)};

static void put_findings(const struct groups *g)
{
    const struct sw_result *out = sw_call_result(g->call);
    const uint64_t *n = g->all;

    SW_PUT_FIELDS(out, FINDINGS);
}

/* ---- the operations ----------------------------------------------------------------------- */

/* Returns the name of the township whose villages' codes begin with `prefix`, or an empty text. A
 * stored case has only the name of its village. */
static struct sw_str town_name(const struct sw_engine *e, struct sw_str prefix)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t a = 0; prefix.n > 0 && a < r->area_code.count; a++) {
        if (r->area[a].first_household != SW_NONE && sw_str_starts(sw_area_code(r, a), prefix))
            return sw_area_name(r, sw_township_of(e, AREA_BIT | a));
    }
    return SW_STR("");
}

static struct sw_str rule_label(const struct sw_ruleset *rules, struct sw_str name)
{
    const uint32_t rule = sw_rule_find(rules, name);

    return rule == SW_NONE ? SW_STR("") : rules->rule[rule].label;
}

static void add_row(void *ctx, const struct sw_stats_row *row)
{
    struct groups *g = ctx;
    struct sw_stats_row *copy = SW_ADD(g->rows);

    *copy = *row;
    copy->key = sw_arena_str(&g->call->arena, row->key);
    copy->label = sw_arena_str(&g->call->arena, row->label);
    if (g->by == SW_GROUP_BY_TOWN && row->label.n == 0)
        copy->label = town_name(sw_call_engine(g->call), row->key);
    if (g->by == SW_GROUP_BY_RULE && row->label.n == 0)
        copy->label = rule_label(sw_call_engine(g->call)->rules, row->key);
}

static enum sw_status count_groups(struct groups *g, struct sw_stats_filter f)
{
    struct sw_call *call = g->call;
    struct sw_outlines *outlines;

    f.by = g->by;
    f.all = g->all;
    if ((is_by_area(f.by) || f.by == SW_GROUP_BY_RULE) && sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    outlines = sw_call_outlines(call, SW_CASE_OUTLINES);
    if (outlines == NULL)
        return SW_STATUS_FAILED;
    sw_stats_count(outlines, &f, add_row, g);
    sw_call_release_outlines(call, outlines);
    return SW_STATUS_OK;
}

static enum sw_status read_filter(struct sw_call *call, struct sw_stats_filter *f)
{
    const char *from = sw_arg(call, "from").p;
    const char *until = sw_arg(call, "until").p;
    const struct sw_ruleset *rules = sw_call_valid_rules(call);

    f->by = sw_arg_flag(call, "worth") ? SW_GROUP_BY_RULE : SW_GROUP_BY_MONTH;
    for (enum sw_grouping by = SW_GROUP_ALL; by < SW_GROUPINGS; by++) {
        if (sw_str_is(sw_arg(call, "group_by"), sw_grouping_name(by)))
            f->by = by;
    }
    if (rules == NULL)
        return SW_STATUS_FAILED;
    f->zone = sw_ruleset_schema(rules)->zone;
    if (!sw_filter_area_arg(call, &f->area, &f->codes))
        return SW_STATUS_INVALID;
    sw_filter_months(call, from, until, &f->from, &f->until);
    if (from != NULL && until != NULL && f->from >= f->until)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("--from %s is after --until %s"), from,
                            until);
    return SW_STATUS_OK;
}

#define WORTH(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(wants_worth, "findings", OBJECT(findings_type), put_findings(&groups), NULL)

static enum sw_status report_stats(struct sw_call *call)
{
    struct sw_stats_filter f = {.until = INT64_MAX, .now = sw_call_time(call)};
    enum sw_status status = read_filter(call, &f);
    struct groups groups = {.call = call, .by = f.by};
    bool wants_worth = sw_arg_flag(call, "worth");

    if (status == SW_STATUS_OK)
        status = count_groups(&groups, f);
    if (status == SW_STATUS_OK) {
        struct sw_backlog *by_area =
            is_by_area(f.by) ? sw_backlog_by_area(sw_call_engine(call)) : NULL;

        for (size_t i = 0; i < groups.rows.n; i++)
            put_statistics(call, &groups.rows.at[i],
                           count_listed(call, &f, by_area, groups.rows.at[i].key));
        free(by_area);
        SW_PUT_FIELDS(sw_call_result(call), WORTH);
    }
    free(groups.rows.at);
    return status;
}

static void print_stats(const struct sw_json *result, FILE *out)
{
    const struct sw_json *findings = sw_json_get(result, "findings");

    if (findings == NULL) {
        sw_text_table_print(sw_result_table(&statistics_type, sw_json_get(result, "items"), false),
                            out);
        return;
    }
    sw_result_print(&findings_type, findings, out);
}

const struct sw_operation sw_report_operations[] = {
    {
        .name = "report month",
        .summary = N_("Print the report of a month or a year, by cause, township and village"),
        .args = SW_ARGS({"month", "MONTH", N_("the month; by default the previous one"),
                         SW_ARG_MONTH, .is_positional = true},
                        {"year", "YEAR", N_("a calendar year instead, as the sum of its months"),
                         .type = SW_ARG_NUMBER},
                        SW_ARG_AREA),
        .example = "2026-11 --format csv",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .audit = "list/report month",
        .uses_county_term = true,
        .handler = sw_report_month,
        .result = &sw_report_month_type,
        .render = sw_report_month_print,
        .render_csv = sw_monthly_print_csv,
    },
    {
        .name = "report stats",
        .summary = N_("Count cases, answers and findings by month, rule or area"),
        .details =
            N_("Alerts, visits, findings and texts count in the month in which they happened, "
               "as in `report month`. The rest counts in the month in which the case opened."),
        .args = SW_ARGS(
            {"group_by", "GROUP", N_("the rows; by default month, or rule with --worth"),
             .choices = "all|month|level|rule|role|town|village"},
            {"from", "MONTH", N_("the first month"), .type = SW_ARG_MONTH},
            {"until", "MONTH", N_("the last month"), .type = SW_ARG_MONTH}, SW_ARG_AREA,
            {"worth", NULL, N_("show the visits per confirmed case, and what the sample found"),
             .type = SW_ARG_FLAG}),
        .example = "--group-by rule --from 2026-01",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .uses_county_term = true,
        .handler = report_stats,
        .item = &statistics_type,
        .result = SW_RESULT(WORTH),
        .render = print_stats,
    },
    {
        .name = "report messages",
        .is_common = true,
        .summary = N_("Count a month's texts, billed parts and calls, and what they cost"),
        .details = N_("A text counts once, in the month in which a gateway took it. Its parts are "
                      "those of the text as it was sent. The cost is at the `price` that each "
                      "gateway has in the configuration today."),
        .args = SW_ARGS({"month", "MONTH", N_("the month; by default the previous one"),
                         SW_ARG_MONTH, .is_positional = true},
                        {"group_by", "GROUP", N_("the rows; by default kind"),
                         .choices = "kind|town|rule|gateway"},
                        SW_ARG_AREA),
        .example = "2026-11 --group-by town",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .uses_county_term = true,
        .handler = sw_report_messages,
        .item = &sw_message_costs_type,
        .result = &sw_message_total_type,
        .prints_result = true,
    },
    {
        .name = "report visits",
        .summary = N_("Count all visits, and the families in need that they found, by route"),
        .details = N_("A household counts as visited at most once a day. A confirmed case is the "
                      "alert's find, unless another visit found the family in the 30 days before."),
        .example = "--from 2026-01-01",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .uses_county_term = true,
        .handler = sw_call_list,
        .resource = &sw_visit_route_resource,
    },
    {0},
};
