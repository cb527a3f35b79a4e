/* rules_backtest.c - `rules backtest`: shows the levels that other rules would have given in the
 * stored past, and the families in need that they would have missed.
 *
 * It only reads the database, in the CLI or in a worker process, at a low priority. */
#include "api/output/result_table.h"
#include "office/rules/backtest.h"
#include "office/rules/rules_internal.h"
#include "service/store/replay.h"
#include <stdlib.h>
#include <sys/resource.h>

enum { DEFAULT_DAYS = 365, NICENESS = 10 };

/* ---- printing ----------------------------------------------------------------------------- */

static void print_cautions(const struct sw_json *result, FILE *out)
{
    if (sw_json_int(result, "early_count") > 0)
        fprintf(
            out,
            _("%lld events of the file are older than the stored past, which begins on %.*s. "
              "No register is known for earlier days, so the rules first see them on that day.\n"),
            (long long)sw_json_int(result, "early_count"),
            SW_STR_ARG(sw_json_text(result, "since")));
    if (!sw_json_is_true(result, "has_enough_confirmed"))
        fputs(_("Too few families have been confirmed to say how many these rules would miss.\n"),
              out);
    if (sw_json_is_true(result, "has_later_dates"))
        fputs(_("Some rules or values begin after this period, and have no effect here.\n"), out);
    if (sw_json_is_true(result, "can_lack_events"))
        fputs(_("Events of this period may have expired and been purged, so alerts may be "
                "missing.\n"),
              out);
    if (sw_json_int(result, "left_out_count") > 0)
        fprintf(
            out,
            _("%lld further confirmed families were left out because of a merge or an erasure.\n"),
            (long long)sw_json_int(result, "left_out_count"));
    if (sw_json_int(result, "unreadable_count") > 0)
        fprintf(
            out,
            _("%lld stored events do not fit the schema.yaml of these rules, and were left out.\n"),
            (long long)sw_json_int(result, "unreadable_count"));
}

void sw_backtest_render(const struct sw_json *result, FILE *out)
{
    fprintf(out, _("From %.*s to %.*s: %lld households, of which %lld were confirmed in need.\n"),
            SW_STR_ARG(sw_json_text(result, "since")), SW_STR_ARG(sw_json_text(result, "until")),
            (long long)sw_json_int(result, "household_count"),
            (long long)sw_json_int(result, "confirmed_count"));
    if (sw_json_get(result, "added_count") != NULL)
        fprintf(out,
                _("From the file: %lld events added, %lld repeat a stored event or an earlier "
                  "line, %lld match nobody.\n"),
                (long long)sw_json_int(result, "added_count"),
                (long long)sw_json_int(result, "repeated_count"),
                (long long)sw_json_int(result, "pending_count"));
    print_cautions(result, out);
    sw_result_print(&sw_backtest_type, result, out);
    fputs(_("\nHIGHEST LEVEL: each household counts once. Cases and visits are not counted.\n"
            "FOUND: confirmed families that have a level during their need. LATE: those that get "
            "it after the confirmation.\n"
            "DAYS EARLY: the median time from getting a level to the confirmation.\n"),
          out);
    fputs(_("What staff found by themselves, and what followed from it, gives no level here.\n"),
          out);
}

/* ---- planning ----------------------------------------------------------------------------- */

struct run {
    struct sw_call *call;
    struct sw_backtest_request request;
    struct sw_ruleset *active, *tested;
    sw_day from, until;
    struct sw_param_curve curve; /* has no values unless a curve is wanted */
    struct sw_added_file file;
    /* The tested rules and then, if they differ, the active ones.
     * Each plan holds a reference to its rules. */
    struct sw_backtest_plan plans[SW_BACKTEST_PLANS];
    struct sw_backtest_result results[SW_BACKTEST_PLANS];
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
    r->request = (struct sw_backtest_request){.key = key,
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

static bool has_file(const struct run *r)
{
    return sw_arg(r->call, "with").n > 0;
}

static struct sw_backtest_plan *add_plan(struct run *r, struct sw_ruleset *rules)
{
    struct sw_backtest_plan *plan = &r->plans[r->request.n_plans++];

    *plan = (struct sw_backtest_plan){
        .rules = rules, .from = r->from, .until = r->until, .passes_every_day = has_file(r)};
    if (plan == r->plans && has_file(r))
        plan->file = &r->file;
    return plan;
}

static enum sw_status plan_curve(struct run *r, struct sw_str name)
{
    struct sw_call *call = r->call;
    struct sw_err err;

    if (sw_param_curve_choose(&r->curve, r->tested, name, sw_arg(call, "values"), r->until,
                              &call->arena, &err) != SW_OK)
        return sw_call_error(call, &err);
    add_plan(r, sw_ruleset_ref(r->tested))->curve = &r->curve;
    return SW_STATUS_OK;
}

static bool tests_active_rules(const struct run *r)
{
    return !has_file(r) && strcmp(sw_ruleset_digest(r->tested), sw_ruleset_digest(r->active)) == 0;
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

static enum sw_status run_plans(struct run *r)
{
    struct sw_call *call = r->call;
    const struct sw_backtest_report report = {r->plans, r->results, r->request.n_plans, &r->curve,
                                              tests_active_rules(r)};
    struct sw_err err;

    setpriority(PRIO_PROCESS, 0, NICENESS);
    if (sw_query_backtest(sw_call_database(call), &r->request, r->results, &err) != SW_OK)
        return sw_call_error(call, &err);
    sw_backtest_put(&report, &call->w);
    return SW_STATUS_OK;
}

/* Sets r->tested, or records an error and returns false. Only the CLI itself may be given a folder.
 */
static bool load_tested(struct run *r)
{
    struct sw_call *call = r->call;
    struct sw_str changes = sw_arg(call, "changes");
    const char *typed = sw_arg(call, "rules").p;
    const char *title;

    if (has_file(r) && !call->has_console)
        sw_call_fail(
            call, SW_STATUS_INVALID,
            _("a file can only be added on the command line, by an account that can read the key"));
    else if (typed != NULL && (!call->has_console || changes.n > 0))
        sw_call_fail(call, SW_STATUS_INVALID,
                     _("other rules can only be tested on the command line, by an account that can "
                       "read the key, and without changes"));
    else if (changes.n > 0)
        r->tested = sw_call_changed_rules(call, r->active, changes, r->until);
    else if (call->caller == SW_CALLER_LOCAL)
        r->tested = sw_call_named_rules(call, typed, false, &title);
    else
        r->tested = sw_ruleset_ref(r->active);
    if (r->tested != NULL && changes.n > 0 && tests_active_rules(r)) {
        sw_call_fail(call, SW_STATUS_INVALID,
                     _("--changes changes nothing; expected a new value, as in "
                       "{\"params\":{\"yellow_line\":\"20\"}}"));
        return false;
    }
    return r->tested != NULL;
}

enum sw_status sw_rules_backtest(struct sw_call *call)
{
    struct run *r = SW_ARENA_NEW(&call->arena, struct run);
    enum sw_status status;

    r->call = call;
    status = open_past(r);
    if (status == SW_STATUS_OK)
        status = load_tested(r) ? make_plans(r) : SW_STATUS_INVALID;
    if (status == SW_STATUS_OK && has_file(r))
        status = sw_call_added_file(call, r->tested, &r->file);
    if (status == SW_STATUS_OK)
        status = run_plans(r);
    free(r->file.inputs.at);
    free(r->file.refused.at);
    for (size_t i = 0; i < r->request.n_plans; i++) {
        sw_ruleset_free(r->plans[i].rules);
        sw_backtest_result_free(&r->results[i]);
    }
    sw_ruleset_free(r->tested);
    sw_ruleset_free(r->active);
    return status;
}
