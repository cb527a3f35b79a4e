/* rules_preview.c - previews a rule folder or an earlier activation. It loads the county from the
 * database and its snapshot, so the daemon need not be running. */
#include "api/access/audit.h"
#include "base/os/clock.h"
#include "core/explain/preview.h"
#include "interface/cli/local/local.h"
#include "office/rules/rules.h"
#include "service/loop/reload/rulecheck.h"
#include <stdlib.h>
#include <unistd.h>

static enum sw_status preview(struct sw_call *call, const struct sw_preview *settings,
                              const char *title)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_diag diag = {0};

    if (e == NULL)
        return SW_STATUS_FAILED;
    sw_engine_check_areas(e, settings->rules, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return sw_call_put_preview(call, settings, title);
}

/* Runs the tests of the previewed rules and fails the call if any test fails, because the daemon
 * would refuse those rules. */
static void run_tests(struct sw_call *call, struct sw_ruleset *rules, const char *folder)
{
    struct sw_buf text = {0};
    size_t failed = sw_rules_run_tests(folder, rules, &text);

    if (failed > 0) {
        fprintf(stderr, "%.*s", SW_STR_ARG(sw_buf_view(&text)));
        sw_call_fail(call, SW_STATUS_INVALID,
                     _("%zu tests of %s fail: the service does not take these rules "
                       "before they pass"),
                     failed, folder);
        call->exit_code = EXIT_FAILURE;
    }
    sw_buf_free(&text);
}

/* Fails the call if the daemon would refuse the rules because an open case has no state in them. */
static void check_workflow(struct sw_call *call, const struct sw_ruleset *rules)
{
    struct sw_buf why = {0};

    if (!sw_engine_check_workflow(sw_call_engine(call), rules, &why)) {
        sw_call_fail(call, SW_STATUS_INVALID, "%.*s", SW_STR_ARG(sw_str_trim(sw_buf_view(&why))));
        call->exit_code = EXIT_FAILURE;
    }
    sw_buf_free(&why);
}

enum sw_status cli_rules_preview(struct sw_call *call)
{
    const char *typed = sw_arg(call, "rules").p;
    struct sw_preview settings = {.now = sw_realtime(),
                                  .listed = sw_preview_limit(call, UINT32_MAX),
                                  .passed = sw_call_progress,
                                  .ctx = call};
    bool has_date = sw_date_parse(sw_arg(call, "date"), &settings.until);
    const char *title;
    enum sw_status status;
    int64_t number;
    sw_day today;

    if (sw_arg(call, "changes").n > 0)
        return sw_call_forward(call);
    sw_audit_from_cli(call);
    settings.rules = sw_call_named_rules(call, typed, false, &title);
    if (settings.rules == NULL)
        return SW_STATUS_INVALID;
    today = sw_zone_day(sw_ruleset_schema(settings.rules)->zone, settings.now);
    if (has_date && (settings.until < today || settings.until - today > SW_PREVIEW_DAYS))
        status =
            sw_call_fail(call, SW_STATUS_INVALID,
                         _("--date: expected a day like 2026-08-01, within a year from today"));
    else
        status = preview(call, &settings, title);
    if (status == SW_STATUS_OK)
        check_workflow(call, settings.rules);
    /* Run the tests only for a rule folder. The rules of an earlier activation passed theirs at
     * that time. */
    if (status == SW_STATUS_OK && !sw_is_activation_number(typed, &number))
        run_tests(call, settings.rules, title);
    sw_ruleset_free(settings.rules);
    return status;
}
