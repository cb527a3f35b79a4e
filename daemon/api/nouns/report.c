/* report.c - operations that produce reports, and the output formats of `report stats`. */
#include "report.h"
#include "api/ids.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/share.h>
#include <shouwang/base/utf8.h>
#include <shouwang/report/scorecard.h>
#include <shouwang/report/text_table.h>
#include <stdlib.h>

/* The percentages in `report stats`. Each is the count `of` divided by the count `in`. */
static const struct {
    const char *name;
    enum sw_stat of, in;
    uint64_t least; /* the smallest denominator for which the percentage is shown */
} shares[] = {
    {"in_time_percent", SW_STAT_IN_TIME, SW_STAT_TIMED, 1},
    {"precision_percent", SW_STAT_TRUE, SW_STAT_VERIFIED, SW_SHARE_LEAST},
    {"agreed_percent", SW_STAT_AGREED, SW_STAT_COMPARED, SW_SHARE_LEAST},
};

enum { SHARES = SW_COUNTOF(shares), TOWN_DIGITS = 9 };

/* Ids of the computed table columns, numbered after enum sw_stat: the three percentages in
 * shares[], and the visits per confirmed case. */
enum { IN_TIME = SW_STATS, PRECISION, AGREED, VISITS_EACH };

struct stats_column {
    const char *title;
    /* What this column of `report stats` shows: a count (enum sw_stat), a percentage (IN_TIME,
     * PRECISION or AGREED), or the visits per confirmed case (VISITS_EACH). */
    int cell;
};

static const struct stats_column stats_columns[] = {
    {N_("CASES"), SW_STAT_OPENED},
    {N_("OPEN"), SW_STAT_OPEN},
    {N_("ANSWERED"), SW_STAT_ANSWERED},
    {N_("IN TIME %"), IN_TIME},
    {N_("OVERDUE"), SW_STAT_OVERDUE},
    {N_("VISITS"), SW_STAT_VISITS},
    {N_("TRUE"), SW_STAT_TRUE},
    {N_("NOT TRUE"), SW_STAT_NOT_TRUE},
    {N_("VISITS EACH (90 %)"), VISITS_EACH},
    {N_("PASSED UP"), SW_STAT_PASSED_UP},
    {N_("UNOWNED"), SW_STAT_UNOWNED},
    {N_("TEXTS"), SW_STAT_TEXTS},
    {N_("UNDELIVERED"), SW_STAT_UNDELIVERED},
    {N_("MISSED"), SW_STAT_MISSED},
    {0},
};

static const struct stats_column worth_columns[] = {
    {N_("VISITED"), SW_STAT_VERIFIED},
    {N_("TRUE"), SW_STAT_TRUE},
    {N_("VISITS EACH (90 %)"), VISITS_EACH},
    {N_("QUESTIONS"), SW_STAT_ASKED},
    {N_("ANSWERED"), SW_STAT_VOTES},
    {N_("AGREED %"), AGREED},
    {0},
};

struct stats_output {
    struct sw_call *call;
    enum sw_grouping by;
    /* Township names by nine-digit code. They come from the engine, since cases store only the
     * village's name. */
    struct sw_intern town_codes;
    SW_ROWS(struct sw_str) town_names;
    const struct stats_column *columns;
    struct sw_text_table *table; /* the table being built; NULL if the output is CSV or JSON */
    struct sw_buf text;          /* buffer for the whole CSV output, or for one cell of the table */
    /* For the table of visits per confirmed case (`report stats --worth`): the summed counts of all
     * areas that have too few visits for a row of their own. */
    uint64_t others[SW_STATS];
    unsigned int n_others;
    SW_ROWS(struct sw_stats_row) villages; /* those with votes, for the scorecard */
};

/* Appends one percentage of `report stats`, computed from the counts `n`. `share` selects which
 * one. Appends nothing if its denominator is too small. */
static void put_share(struct sw_buf *out, const uint64_t n[SW_STATS], int share)
{
    if (n[shares[share].in] >= shares[share].least)
        sw_buf_printf(out, "%.1f", 100 * (double)n[shares[share].of] / (double)n[shares[share].in]);
}

/* Appends the visits needed per confirmed case and their 90 % confidence interval. */
static void put_visits_each(struct sw_buf *out, const uint64_t n[SW_STATS], bool csv)
{
    struct sw_share_span s = sw_share_span(n[SW_STAT_TRUE], n[SW_STAT_VERIFIED]);
    double visited = (double)n[SW_STAT_VERIFIED];

    if (n[SW_STAT_VERIFIED] < SW_SHARE_LEAST)
        sw_buf_cstr(out, csv ? ",," : _("too few to say"));
    else if (n[SW_STAT_TRUE] == 0)
        sw_buf_printf(out, csv ? ",%.1f," : _("more than %.0f"), 1 / s.high);
    else
        sw_buf_printf(out, csv ? "%.1f,%.1f,%.1f" : "%.1f (%.1f–%.1f)",
                      visited / (double)n[SW_STAT_TRUE], 1 / s.high, 1 / s.low);
}

/* ---- tables ------------------------------------------------------------------------------- */

static void start_table(struct stats_output *o)
{
    struct sw_heading headings[SW_COUNTOF(stats_columns) + 1] = {{N_("OF"), SW_ALIGN_LEFT}};
    /* Leave the first heading in place only for the ordinary statistics table. Its first column is
     * the group's key, such as a month or area code; the table of `report stats --worth` has no
     * such column. */
    size_t n = o->columns == stats_columns;

    headings[n++] = (struct sw_heading){N_("LABEL"), SW_ALIGN_LEFT};
    for (const struct stats_column *c = o->columns; c->title != NULL; c++)
        headings[n++] = (struct sw_heading){c->title, SW_ALIGN_RIGHT};
    o->table = sw_text_table_new(headings, n);
}

static void add_cells(struct stats_output *o, struct sw_str label, const uint64_t n[SW_STATS])
{
    sw_text_table_add(o->table, label);
    for (const struct stats_column *c = o->columns; c->title != NULL; c++) {
        sw_buf_clear(&o->text);
        if (c->cell < SW_STATS)
            sw_buf_printf(&o->text, "%llu", (unsigned long long)n[c->cell]);
        else if (c->cell == VISITS_EACH)
            put_visits_each(&o->text, n, false);
        else
            put_share(&o->text, n, c->cell - SW_STATS);
        sw_text_table_add(o->table, sw_buf_view(&o->text));
    }
}

/* Adds a group to the table of `report stats --worth`, which shows how many visits each confirmed
 * case took. Areas with too few visits for a result are summed up for one common row instead. */
static void add_worth_row(struct stats_output *o, const struct sw_stats_row *r)
{
    bool is_area = o->by == SW_GROUP_BY_TOWN || o->by == SW_GROUP_BY_VILLAGE;

    if (is_area && r->n[SW_STAT_VERIFIED] < SW_SHARE_LEAST) {
        for (int i = 0; i < SW_STATS; i++)
            o->others[i] += r->n[i];
        o->n_others++;
    } else if (o->by != SW_GROUP_ALL) {
        add_cells(o, r->label.n > 0 ? r->label : r->key, r->n);
    }
}

static void print_accuracy(FILE *out, const char *title, uint64_t right, uint64_t n)
{
    struct sw_share_span s = sw_share_span(right, n);

    if (n < SW_SCORECARD_LEAST)
        fprintf(out, _("  %s: too few to say (%llu answers)\n"), title, (unsigned long long)n);
    else
        fprintf(out, _("  %s: %.0f %% (%.0f–%.0f %%, %llu answers)\n"), title,
                100 * (double)right / (double)n, 100 * s.low, 100 * s.high, (unsigned long long)n);
}

static void print_worth(struct stats_output *o, const uint64_t all[SW_STATS])
{
    FILE *out = o->call->text;

    if (o->n_others > 0 && o->others[SW_STAT_OPENED] < all[SW_STAT_OPENED])
        add_cells(o, sw_arena_printf(&o->call->arena, _("%u others"), o->n_others), o->others);
    add_cells(o, sw_str(_("all")), all);
    sw_text_table_print(o->table, out);
    if (all[SW_STAT_ASKED] == 0)
        return;
    fprintf(out, _("\nAccuracy of the votes, in cases that were visited regardless of them:\n"));
    print_accuracy(out, _("of a household in need they say so"), all[SW_STAT_NEEDY_SEEN],
                   all[SW_STAT_NEEDY]);
    print_accuracy(out, _("of one that copes they say so"), all[SW_STAT_COPING_SEEN],
                   all[SW_STAT_COPING]);
    fprintf(out, _("Visited later though people had said that they cope: %llu; in need: %llu\n"),
            (unsigned long long)all[SW_STAT_SAMPLED], (unsigned long long)all[SW_STAT_OVERLOOKED]);
}

/* ---- the scorecard of the informants ------------------------------------------------------ */

static void add_village(void *ctx, const struct sw_stats_row *row)
{
    struct stats_output *o = ctx;
    struct sw_stats_row r = *row;

    if (r.n[SW_STAT_FIRST_VOTES] == 0)
        return;
    r.key = sw_arena_str(&o->call->arena, row->key);
    r.label = row->label.n > 0 ? sw_arena_str(&o->call->arena, row->label) : r.key;
    *SW_ADD(o->villages) = r;
}

/* Returns the remark on a village's share of "copes" in the user's language, or an empty text. */
static const char *remark_on(enum sw_copes_flag flag)
{
    return flag == SW_COPES_ALWAYS  ? _("always says \"copes\"")
           : flag == SW_COPES_OFTEN ? _("says \"copes\" far more often than the others")
                                    : "";
}

/* Prints the share of "copes" in the flagged villages, or in all if the report is by village. */
static void print_villages(struct stats_output *o, const uint64_t all[SW_STATS])
{
    static const struct sw_heading headings[] = {{N_("LABEL"), SW_ALIGN_LEFT},
                                                 {N_("FAMILIES ASKED ABOUT"), SW_ALIGN_RIGHT},
                                                 {N_("FIRST ANSWER COPES %"), SW_ALIGN_RIGHT},
                                                 {N_("REMARK"), SW_ALIGN_LEFT}};
    struct sw_text_table *t = sw_text_table_new(headings, SW_COUNTOF(headings));
    struct sw_arena *arena = &o->call->arena;

    for (size_t i = 0; i <= o->villages.n; i++) {
        const bool is_total = i == o->villages.n;
        const uint64_t *n = is_total ? all : o->villages.at[i].n;
        enum sw_copes_flag flag =
            is_total ? SW_COPES_PLAUSIBLE : sw_scorecard_flag(n, all, o->villages.n);

        if (!is_total && flag == SW_COPES_PLAUSIBLE && o->by != SW_GROUP_BY_VILLAGE)
            continue;
        sw_text_table_add(t, is_total ? sw_str(_("all")) : o->villages.at[i].label);
        sw_text_table_add(
            t, sw_arena_printf(arena, "%llu", (unsigned long long)n[SW_STAT_FIRST_VOTES]));
        sw_text_table_add(t, sw_arena_printf(arena, "%.0f",
                                             100 * (double)n[SW_STAT_FIRST_COPES] /
                                                 (double)n[SW_STAT_FIRST_VOTES]));
        sw_text_table_add(t, sw_str(remark_on(flag)));
    }
    fputc('\n', o->call->text);
    sw_text_table_print(t, o->call->text);
}

static void put_villages(struct stats_output *o, const uint64_t all[SW_STATS])
{
    static const char *const flags[] = {
        [SW_COPES_PLAUSIBLE] = "", [SW_COPES_OFTEN] = "often", [SW_COPES_ALWAYS] = "always"};
    struct sw_jw *w = &o->call->w;

    sw_jw_list(w, "villages");
    for (size_t i = 0; i < o->villages.n; i++) {
        const struct sw_stats_row *r = &o->villages.at[i];
        enum sw_copes_flag flag = sw_scorecard_flag(r->n, all, o->villages.n);

        sw_jw_object(w);
        sw_jw_member(w, "area", r->key);
        sw_jw_member(w, "label", r->label);
        sw_jw_member_int(w, "answers", (int64_t)r->n[SW_STAT_FIRST_VOTES]);
        sw_jw_member_int(w, "copes", (int64_t)r->n[SW_STAT_FIRST_COPES]);
        sw_jw_member(w, "flag", sw_str(flags[flag]));
        sw_jw_member(w, "remark", sw_str(remark_on(flag)));
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

/* Prints the scorecard, or writes it as the member "scorecard" of a JSON result. `f` is the filter
 * with which the report was counted. */
static enum sw_status put_scorecard(struct stats_output *o, struct sw_stats_filter f)
{
    static const char *const ratings[] = {
        [SW_RATING_TOO_FEW] = "too_few", [SW_RATING_GOOD] = "good", [SW_RATING_POOR] = "poor"};
    struct sw_jw *w = &o->call->w;
    struct sw_scorecard card;
    struct sw_err err;

    f.by = SW_GROUP_BY_VILLAGE;
    if (o->by != f.by && sw_query_stats(o->call->query, &f, add_village, o, &err) != SW_OK)
        return sw_call_error(o->call, &err);
    card = sw_scorecard_rate(f.all);
    sw_buf_clear(&o->text);
    sw_scorecard_describe(&card, &o->text);
    if (o->call->output == SW_OUTPUT_TABLE) {
        fprintf(o->call->text, "\n%s\n", o->text.p);
        if (o->villages.n > 0)
            print_villages(o, f.all);
        return SW_STATUS_OK;
    }
    sw_jw_key(w, "scorecard");
    sw_jw_object(w);
    sw_jw_member(w, "rating", sw_str(ratings[card.rating]));
    sw_jw_member(w, "advice", sw_buf_view(&o->text));
    put_villages(o, f.all);
    sw_jw_end(w);
    return SW_STATUS_OK;
}

/* ---- CSV and JSON, which always have every count ------------------------------------------ */

static void put_csv_titles(struct sw_buf *out, const char *by)
{
    sw_buf_printf(out, "\xef\xbb\xbf%s,label", by); /* Excel needs the byte order mark */
    for (int i = 0; i < SW_STATS; i++)
        sw_buf_printf(out, ",%s", sw_stat_name((enum sw_stat)i));
    for (int i = 0; i < SHARES; i++)
        sw_buf_printf(out, ",%s", shares[i].name);
    sw_buf_cstr(out, ",visits_per_true,visits_per_true_low,visits_per_true_high\r\n");
}

static void put_csv(struct sw_buf *out, const struct sw_stats_row *r)
{
    sw_csv_put_text(out, r->key, true);
    sw_csv_put_text(out, r->label, false);
    for (int i = 0; i < SW_STATS; i++)
        sw_buf_printf(out, ",%llu", (unsigned long long)r->n[i]);
    for (int i = 0; i < SHARES; i++) {
        sw_buf_char(out, ',');
        put_share(out, r->n, i);
    }
    sw_buf_char(out, ',');
    put_visits_each(out, r->n, true);
    sw_buf_cstr(out, "\r\n");
}

static void put_json(struct sw_jw *w, const struct sw_stats_row *r)
{
    sw_jw_object(w);
    sw_jw_member(w, "key", r->key);
    sw_jw_member(w, "label", r->label);
    for (int i = 0; i < SW_STATS; i++)
        sw_jw_member_int(w, sw_stat_name((enum sw_stat)i), (int64_t)r->n[i]);
    sw_jw_end(w);
}

/* ---- the operations ----------------------------------------------------------------------- */

static void add_town(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct stats_output *o = ctx;
    struct sw_str code = sw_utf8_prefix(sw_text_named(text, n, SW_STR("area"))->value, TOWN_DIGITS);

    if (sw_intern_add(&o->town_codes, code) == o->town_names.n)
        *SW_ADD(o->town_names) =
            sw_arena_str(&o->call->arena, sw_text_named(text, n, SW_STR("town"))->value);
}

static void add_row(void *ctx, const struct sw_stats_row *row)
{
    struct stats_output *o = ctx;
    struct sw_stats_row r = *row;
    uint32_t town = sw_intern_find(&o->town_codes, r.key);

    if (r.label.n == 0 && town != SW_NONE)
        r.label = o->town_names.at[town];
    if (o->by == SW_GROUP_BY_VILLAGE)
        add_village(o, &r);
    if (!sw_call_next_row(o->call))
        return;
    if (o->call->output == SW_OUTPUT_CSV) {
        put_csv(&o->text, &r);
    } else if (o->table == NULL) {
        put_json(&o->call->rows, &r);
    } else if (o->columns == worth_columns) {
        add_worth_row(o, &r);
    } else {
        sw_text_table_add(o->table,
                          r.key.n > 0 ? r.key : sw_str(o->by == SW_GROUP_ALL ? _("all") : "-"));
        add_cells(o, r.label, r.n);
    }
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

static enum sw_status report_stats(struct sw_call *call)
{
    uint64_t all[SW_STATS];
    struct sw_stats_filter f = {.until = INT64_MAX, .now = sw_realtime(), .all = all};
    enum sw_status status = read_filter(call, &f);
    struct stats_output o = {.call = call,
                             .by = f.by,
                             .columns = sw_arg_flag(call, "worth") ? worth_columns : stats_columns};
    struct sw_err err;

    if (status != SW_STATUS_OK)
        return status;
    if (sw_call_database(call) == NULL ||
        (f.by == SW_GROUP_BY_TOWN && sw_call_engine(call) == NULL))
        return SW_STATUS_FAILED;
    sw_intern_init(&o.town_codes, (struct sw_hash_key){0, 0});
    if (f.by == SW_GROUP_BY_TOWN)
        sw_engine_households(call->engine, add_town, &o);
    if (call->output == SW_OUTPUT_CSV)
        put_csv_titles(&o.text, sw_grouping_name(f.by));
    else if (call->output == SW_OUTPUT_TABLE)
        start_table(&o);
    if (sw_query_stats(call->query, &f, add_row, &o, &err) != SW_OK)
        status = sw_call_error(call, &err);
    if (call->output == SW_OUTPUT_CSV)
        fwrite(o.text.p, 1, o.text.n, call->text);
    else if (o.table != NULL && o.columns == worth_columns && status == SW_STATUS_OK)
        print_worth(&o, all);
    else if (o.table != NULL)
        sw_text_table_print(o.table, status == SW_STATUS_OK ? call->text : NULL);
    if (status == SW_STATUS_OK && o.columns == worth_columns && call->output != SW_OUTPUT_CSV)
        status = put_scorecard(&o, f);
    free(o.villages.at);
    sw_buf_free(&o.text);
    sw_intern_free(&o.town_codes);
    free(o.town_names.at);
    return status;
}

const struct sw_operation sw_report_operations[] = {
    {
        .name = "report month",
        .summary = N_("Print the monthly report: households by cause, township and month"),
        .args = SW_ARGS({"month", "MONTH", N_("the month; by default the previous one"),
                         SW_ARG_MONTH, .is_positional = true},
                        SW_ARG_AREA),
        .example = "2026-11 --format csv",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .handler = sw_report_month,
        .render = sw_monthly_print,
        .has_own_csv = true,
    },
    {
        .name = "report stats",
        .summary = N_("Count cases, answers and findings by month, rule or area"),
        .details = N_("A case counts in the month in which it opened."),
        .args = SW_ARGS(
            {"group_by", "GROUP", N_("the rows; by default month, or rule with --worth"),
             .choices = "all|month|level|rule|role|town|village"},
            {"from", "MONTH", N_("the first month"), .type = SW_ARG_MONTH},
            {"until", "MONTH", N_("the last month"), .type = SW_ARG_MONTH}, SW_ARG_AREA,
            {"worth", NULL, N_("show the visits per confirmed case, and the informants' accuracy"),
             .type = SW_ARG_FLAG}),
        .example = "--group-by rule --from 2026-01",
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .handler = report_stats,
        .has_own_csv = true,
    },
    {0},
};
