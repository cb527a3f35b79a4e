/* rules_backtest.c - `rules backtest` and `tuning backtest`: show the work that other rules would
 * have caused in the stored past, and the families in need that they would have missed.
 *
 * Both only read the database, in the CLI or in a worker process, at a low priority. */
#include "config/config.h"
#include "rules.h"
#include <shouwang/report/backtest.h>
#include <shouwang/report/text_table.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/replay.h>
#include <sys/resource.h>

enum { DEFAULT_DAYS = 365, NICENESS = 10 };

/* ---- printing ----------------------------------------------------------------------------- */

static void format_estimate(const struct sw_json *e, struct sw_buf *out)
{
    sw_buf_str(out, sw_json_word(e, "expected"));
    if (sw_json_int(e, "low") != sw_json_int(e, "high"))
        sw_buf_printf(out, " (%lld-%lld)", (long long)sw_json_int(e, "low"),
                      (long long)sw_json_int(e, "high"));
}

static void format_questions(const struct sw_json *row, struct sw_buf *out)
{
    format_estimate(sw_json_get(row, "questions"), out);
}

static void format_visits(const struct sw_json *row, struct sw_buf *out)
{
    format_estimate(sw_json_get(row, "visits"), out);
}

static void format_found(const struct sw_json *row, struct sw_buf *out)
{
    format_estimate(sw_json_get(row, "found"), out);
}

static void format_rules(const struct sw_json *row, struct sw_buf *out)
{
    bool is_current = sw_json_is_true(row, "is_current");

    if (sw_json_get(row, "value") == NULL)
        sw_buf_cstr(out, is_current ? _("active rules") : _("tested rules"));
    else
        sw_buf_printf(out, is_current ? _("%.*s (now)") : "%.*s",
                      SW_STR_ARG(sw_json_text(row, "value")));
    if (sw_json_get(row, "policy") != NULL)
        sw_buf_printf(out, " %.*s", SW_STR_ARG(sw_json_text(row, "policy")));
}

static void format_finding(const struct sw_json *f, struct sw_buf *out)
{
    struct sw_str finding = sw_json_text(f, "finding");
    long long days = sw_json_int(f, "days_early");

    if (sw_str_is(finding, "no_alert"))
        sw_buf_cstr(out, _("missed: no alert"));
    else if (sw_str_is(finding, "no_visit"))
        sw_buf_cstr(out, _("missed: alert, but no visit"));
    else
        sw_buf_printf(out, days < 0 ? _("alert %lld d after") : _("alert %lld d before"),
                      days < 0 ? -days : days);
    if (sw_json_is_true(f, "is_estimated"))
        sw_buf_cstr(out, _(" (estimated)"));
}

static void format_tested(const struct sw_json *row, struct sw_buf *out)
{
    format_finding(sw_json_get(row, "tested"), out);
}

static void format_active(const struct sw_json *row, struct sw_buf *out)
{
    format_finding(sw_json_get(row, "active"), out);
}

static void format_is_alert(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_json_is_true(row, "is_alert") ? "" : _("no new alert"));
}

static const struct sw_column total_columns[] = {
    {.key = "value", "标准", "WITH", .formatter = format_rules},
    {.key = "alerts", "预警", "ALERTS", SW_FORMAT_NUMBER},
    {.key = "unknown", "结果未知", "UNKNOWN", SW_FORMAT_NUMBER},
    {.key = "questions", "先问人次", "QUESTIONS", .formatter = format_questions},
    {.key = "visits", "入户次数", "VISITS", .formatter = format_visits},
    {.key = "found", "找到", "FOUND", .formatter = format_found},
    {.key = "late", "其中晚了", "LATE", SW_FORMAT_NUMBER},
    {.key = "missed", "漏掉", "MISSED", SW_FORMAT_NUMBER},
    {.key = "days_early", "提前天数", "DAYS EARLY", SW_FORMAT_NUMBER},
};
static const struct sw_column family_columns[] = {
    {.key = "household", "户号", "HOUSEHOLD"},
    {.key = "place", "地点", "PLACE"},
    {.key = "name", "户主", "NAME"},
    {.key = "confirmed", "查实日期", "CONFIRMED"},
    {.key = "active", "现行规则", "ACTIVE RULES", .formatter = format_active},
    {.key = "tested", "回测的规则", "TESTED RULES", .formatter = format_tested},
};
static const struct sw_column rise_columns[] = {
    {.key = "day", "日期", "DAY"},
    {.key = "household", "户号", "HOUSEHOLD"},
    {.key = "level", "等级", "LEVEL", SW_FORMAT_WORD},
    {.key = "is_alert", "说明", "REMARK", .formatter = format_is_alert},
};

static void print_cautions(const struct sw_json *result, FILE *out)
{
    if (!sw_json_is_true(result, "has_enough_confirmed"))
        fputs(_("Too few families have been confirmed to say how many these rules would miss.\n"),
              out);
    if (!sw_json_is_true(result, "has_enough_votes"))
        fputs(_("Too few informants have answered to estimate the visits; see their range.\n"),
              out);
    if (sw_json_is_true(result, "is_in_backfill"))
        fputs(_("The county has not gone live, so there are no questions or visits to count.\n"),
              out);
    if (sw_json_get(result, "live_from") != NULL)
        fprintf(out, _("Questions and visits count from %.*s, when the county went live.\n"),
                SW_STR_ARG(sw_json_text(result, "live_from")));
    if (sw_json_is_true(result, "has_later_dates"))
        fputs(_("Some rules or values begin after this period, and have no effect here.\n"), out);
    if (sw_json_is_true(result, "may_lack_events"))
        fputs(_("Events of this period may have expired and been purged, so alerts may be "
                "missing.\n"),
              out);
    if (sw_json_int(result, "left_out") > 0)
        fprintf(
            out,
            _("%lld further confirmed families were left out because of a merge or an erasure.\n"),
            (long long)sw_json_int(result, "left_out"));
    if (sw_json_int(result, "unreadable") > 0)
        fprintf(
            out,
            _("%lld stored events do not fit the schema.yaml of these rules, and were left out.\n"),
            (long long)sw_json_int(result, "unreadable"));
}

/* Returns the table of confirmed families, without the last column if nothing was compared. */
static struct sw_text_table *family_table(const struct sw_json *result)
{
    return sw_text_table_of(
        family_columns, SW_COUNTOF(family_columns) - (sw_json_get(result, "totals")->count == 1),
        sw_json_get(result, "families"));
}

void sw_backtest_render(const struct sw_json *result, FILE *out)
{
    fprintf(out, _("From %.*s to %.*s: %lld households, of which %lld were confirmed in need.\n"),
            SW_STR_ARG(sw_json_text(result, "from")), SW_STR_ARG(sw_json_text(result, "until")),
            (long long)sw_json_int(result, "households"),
            (long long)sw_json_int(result, "confirmed"));
    print_cautions(result, out);
    fputc('\n', out);
    sw_rows_print(total_columns, SW_COUNTOF(total_columns), sw_json_get(result, "totals"), out);
    fputs(_("\nUNKNOWN: new alerts with no known outcome; families in need among them are not "
            "counted.\n"
            "FOUND: confirmed families that get a visit. LATE: those alerted after the real "
            "confirmation.\n"
            "DAYS EARLY: the median time from alert to confirmation.\n"
            "Ranges and \"estimated\" mark answers that nobody gave. Where FOUND has a range, so "
            "does MISSED.\n"),
          out);
    if (sw_json_first(result, "families") != NULL) {
        fputc('\n', out);
        sw_text_table_print(family_table(result), out);
    }
    if (sw_json_first(result, "rises") != NULL) {
        fputc('\n', out);
        sw_rows_print(rise_columns, SW_COUNTOF(rise_columns), sw_json_get(result, "rises"), out);
    }
}

/* Prints the most detailed table of the result as CSV. */
static void print_csv(const struct sw_json *result, FILE *out)
{
    const struct sw_json *rises = sw_json_get(result, "rises");

    if (rises != NULL)
        sw_text_table_print_csv(sw_text_table_of(rise_columns, SW_COUNTOF(rise_columns), rises),
                                out);
    else if (sw_json_get(result, "families") != NULL)
        sw_text_table_print_csv(family_table(result), out);
    else
        sw_text_table_print_csv(sw_text_table_of(total_columns, SW_COUNTOF(total_columns),
                                                 sw_json_get(result, "totals")),
                                out);
}

/* ---- planning ----------------------------------------------------------------------------- */

struct run {
    struct sw_call *call;
    struct sw_backtest_request request;
    struct sw_ruleset *active, *tested;
    sw_day from, until;
    struct sw_param_curve curve; /* has no values unless a curve is wanted */
    /* The tested rules and then, if they differ, the active ones; or one plan per voting policy.
     * Each plan holds a reference to its rules. */
    struct sw_backtest_plan plans[SW_BACKTEST_VALUES];
    struct sw_backtest_result results[SW_BACKTEST_VALUES];
};

/* Loads the active rules, and finds the end of the log and the days to count. */
static enum sw_status open_past(struct run *r)
{
    struct sw_call *call = r->call;
    char day[SW_DATE_SIZE];
    struct sw_input last;
    struct sw_err err;
    struct sw_hash_key key;
    const char *title;

    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    if (sw_query_log_end(call->query, &key, &last, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (last.seq == 0)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("the log is empty: nothing is known of a county yet"));
    r->active = sw_call_named_rules(call, NULL, true, &title);
    if (r->active == NULL)
        return SW_STATUS_FAILED;
    r->request = (struct sw_backtest_request){.database = call->config->database,
                                              .key_file = call->config->key_file,
                                              .key = key,
                                              .end = last.seq,
                                              .active = r->active,
                                              .plans = r->plans,
                                              .progress = sw_call_progress,
                                              .ctx = call};
    r->until = sw_zone_day(sw_ruleset_schema(r->active)->zone, last.now);
    if (!sw_date_parse(sw_arg(call, "from"), &r->from))
        r->from = r->until - DEFAULT_DAYS + 1;
    if (r->from > r->until)
        return sw_call_fail(call, SW_STATUS_INVALID, _("--from: the stored past ends on %s"),
                            sw_date_format(r->until, day));
    return SW_STATUS_OK;
}

/* Compiles `rules` with changes in the workbench's format. Returns NULL after recording the error.
 */
static struct sw_ruleset *with_changes(struct run *r, const struct sw_ruleset *rules,
                                       struct sw_str changes)
{
    struct sw_ruleset *changed = NULL;
    struct sw_diag diag = {0};
    struct sw_buf tuned = {0};

    sw_tuned_put(rules, sw_call_parse(r->call, changes), r->until, &tuned, &diag);
    if (diag.errors == 0)
        changed = sw_ruleset_tune(sw_ruleset_bundle(rules), sw_buf_view(&tuned), "", &diag);
    for (const struct sw_diagnostic *d = diag.first; d != NULL; d = d->next) {
        if (d->severity == SW_ERROR)
            sw_call_fail(r->call, SW_STATUS_INVALID, "%.*s", SW_STR_ARG(d->message));
    }
    sw_diag_free(&diag);
    sw_buf_free(&tuned);
    return changed;
}

static struct sw_backtest_plan *add_plan(struct run *r, struct sw_ruleset *rules)
{
    struct sw_backtest_plan *plan = &r->plans[r->request.n_plans++];

    *plan = (struct sw_backtest_plan){.rules = rules, .from = r->from, .until = r->until};
    return plan;
}

static enum sw_status plan_curve(struct run *r, struct sw_str name)
{
    struct sw_call *call = r->call;
    struct sw_err err;

    if (sw_param_curve_choose(&r->curve, r->tested, name, sw_arg(call, "values"), r->until,
                              &call->arena, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (!r->curve.is_policy)
        add_plan(r, sw_ruleset_ref(r->tested))->curve = &r->curve;
    for (size_t i = 0; r->curve.is_policy && i < r->curve.n; i++) {
        struct sw_str change = sw_arena_printf(&call->arena, "{\"params\":{\"%s\":\"%s\"}}",
                                               r->curve.name.p, r->curve.text[i].p);

        if (add_plan(r, with_changes(r, r->tested, change))->rules == NULL)
            return SW_STATUS_INVALID;
    }
    return SW_STATUS_OK;
}

static bool tests_active_rules(const struct run *r)
{
    return strcmp(sw_ruleset_digest(r->tested), sw_ruleset_digest(r->active)) == 0;
}

static enum sw_status make_plans(struct run *r)
{
    struct sw_str curve = sw_arg(r->call, "curve");
    bool lists_rises = sw_arg_flag(r->call, "rises");

    if (curve.n > 0 ? lists_rises : sw_arg(r->call, "values").n > 0)
        return sw_call_fail(r->call, SW_STATUS_BAD_ARGUMENTS,
                            _("--values needs --curve, and --rises cannot be used with it"));
    if (curve.n > 0)
        return plan_curve(r, curve);
    add_plan(r, sw_ruleset_ref(r->tested))->lists_rises = lists_rises;
    if (!tests_active_rules(r))
        add_plan(r, sw_ruleset_ref(r->active));
    return SW_STATUS_OK;
}

/* ---- running ------------------------------------------------------------------------------ */

static void put_result(struct run *r, struct sw_jw *w)
{
    const struct sw_param_curve *curve = &r->curve;
    size_t last = r->request.n_plans - 1;

    sw_backtest_put_basis(&r->results[0], &r->plans[0], w);
    sw_jw_list(w, "totals");
    for (size_t i = 0; i < curve->n; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "value", curve->text[i]);
        sw_jw_flag(w, "is_current", i == curve->current && tests_active_rules(r));
        if (curve->is_policy)
            sw_jw_member(w, "policy", curve->policy[i]);
        sw_backtest_put_totals(&r->results[curve->is_policy ? i : 0], curve->is_policy ? 0 : i, w);
        sw_jw_end(w);
    }
    for (size_t i = 0; curve->n == 0 && i <= last; i++) {
        sw_jw_object(w);
        sw_jw_flag(w, "is_current", i == 0);
        sw_backtest_put_totals(&r->results[last - i], 0, w);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    if (curve->n == 0)
        sw_backtest_put_families(&r->results[0], &r->results[last], w);
    if (r->plans[0].lists_rises)
        sw_backtest_put_rises(&r->results[0], w);
}

static enum sw_status run_plans(struct run *r)
{
    struct sw_call *call = r->call;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_err err;

    setpriority(PRIO_PROCESS, 0, NICENESS);
    if (sw_query_backtest(sw_call_database(call), &r->request, r->results, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (call->output != SW_OUTPUT_CSV) {
        put_result(r, &call->w);
        return SW_STATUS_OK;
    }
    sw_jw_object(&w);
    put_result(r, &w);
    sw_jw_end(&w);
    print_csv(sw_call_parse(call, sw_buf_move(&text, &call->arena)), call->text);
    return SW_STATUS_OK;
}

/* Handles a backtest. `load` sets r->tested, or records an error and returns false. */
static enum sw_status backtest(struct sw_call *call, bool (*load)(struct run *r))
{
    struct run *r = SW_ARENA_NEW(&call->arena, struct run);
    enum sw_status status;

    r->call = call;
    status = open_past(r);
    if (status == SW_STATUS_OK)
        status = load(r) ? make_plans(r) : SW_STATUS_INVALID;
    if (status == SW_STATUS_OK)
        status = run_plans(r);
    for (size_t i = 0; i < r->request.n_plans; i++) {
        sw_ruleset_free(r->plans[i].rules);
        sw_backtest_result_free(&r->results[i]);
    }
    sw_ruleset_free(r->tested);
    sw_ruleset_free(r->active);
    return status;
}

static bool load_named(struct run *r)
{
    const char *title;

    r->tested = sw_call_named_rules(r->call, sw_arg(r->call, "rules").p, false, &title);
    return r->tested != NULL;
}

static bool load_changed(struct run *r)
{
    struct sw_str changes = sw_arg(r->call, "changes");
    struct sw_str unknown = sw_changes_unknown(r->active, sw_call_parse(r->call, changes));

    if (unknown.n > 0) {
        sw_call_fail(r->call, SW_STATUS_INVALID, _("there is no parameter or rule \"%.*s\""),
                     SW_STR_ARG(unknown));
        return false;
    }
    r->tested = changes.n == 0 ? sw_ruleset_ref(r->active) : with_changes(r, r->active, changes);
    if (r->tested != NULL && changes.n > 0 && tests_active_rules(r)) {
        sw_call_fail(r->call, SW_STATUS_INVALID,
                     _("--changes changes nothing; expected a new value, as in "
                       "{\"params\":{\"ask_line\":\"20\"}}"));
        return false;
    }
    return r->tested != NULL;
}

enum sw_status sw_rules_backtest(struct sw_call *call)
{
    return backtest(call, load_named);
}

enum sw_status sw_tuning_backtest(struct sw_call *call)
{
    return backtest(call, load_changed);
}
