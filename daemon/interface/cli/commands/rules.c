/* rules.c - the commands that check, test and print rule files. */
#include "office/rules/rules.h"
#include "api/ids.h"
#include "api/output/local_time.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "core/rules/describe/describe.h"
#include "core/rules/pull.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include "interface/cli/local/local.h"
#include "rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/rulecheck.h"
#include <shouwang/lang/lang.h>

const struct sw_ruleset *sw_call_compile(struct sw_call *call, const char *folder)
{
    const char *dir = sw_call_rule_folder(call, folder);
    struct sw_diag diag = {0};

    if (dir != NULL)
        call->rules = sw_call_is_own_folder(call, folder) ? sw_call_next_rules(call, dir, &diag)
                                                          : sw_rules_tuned(dir, SW_STR(""), &diag);
    call->has_compiled_rules = true;
    if (call->rules == NULL)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return call->rules;
}

/* Writes `text` as the result, and frees it. */
static enum sw_status put_text(struct sw_call *call, struct sw_buf *text)
{
    fprintf(call->text, "%.*s", SW_STR_ARG(sw_buf_view(text)));
    sw_buf_free(text);
    return SW_STATUS_OK;
}

/* ---- rules show and rules export ---------------------------------------------------------- */

static enum sw_status fail_unknown_rule(struct sw_call *call, const struct sw_ruleset *rs,
                                        const char *name)
{
    struct sw_str near = sw_rule_nearest(rs, sw_str(name));

    if (near.n > 0)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no rule %s; did you mean %.*s?"), name,
                            SW_STR_ARG(near));
    return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                        _("no rule %s; `shouwang rules show` prints them all"), name);
}

static enum sw_status rules_show(struct sw_call *call)
{
    const char *name = sw_arg(call, "rule").p;
    const char *folder = sw_arg(call, "folder").p;
    const struct sw_ruleset *rs;
    struct sw_buf text = {0};
    uint32_t only = SW_NONE;
    bool is_complete = true;

    if (name != NULL && folder == NULL && sw_file_is_folder(name)) {
        folder = name;
        name = NULL;
    }
    rs = sw_call_compile(call, folder);
    if (rs == NULL)
        return SW_STATUS_INVALID;
    name = name == NULL ? NULL : sw_call_rule(call, rs, name);
    if (name != NULL && (only = sw_rule_find(rs, sw_str(name))) == SW_NONE)
        return fail_unknown_rule(call, rs, name);
    for (size_t i = 0; i < sw_ruleset_rules(rs); i++) {
        if (name == NULL || i == only)
            is_complete &= sw_rule_describe(rs, i, &text);
    }
    if (!is_complete)
        sw_call_note(call, _("Text in backquotes has no Chinese wording, or no label in "
                             "schema.yaml or under params."));
    return put_text(call, &text);
}

/* Compiles the active rules, which the call then owns. A county without any gets its folder. */
static const struct sw_ruleset *rules_in_force(struct sw_call *call)
{
    struct sw_bundle *active;
    struct sw_diag diag = {0};

    if (sw_call_config(call) == NULL)
        return NULL;
    active = sw_call_active_bundle(call);
    if (active == NULL) {
        sw_call_note(call, _("No active rules can be read, so this is what the files say."));
        return sw_call_compile(call, NULL);
    }
    if (!sw_bundle_matches_folder(active, call->config->rules))
        sw_call_note(call,
                     _("This is what is in force. For what the files say, add the folder: %s"),
                     call->config->rules);
    call->rules = sw_ruleset_build(active, "", &diag);
    call->has_compiled_rules = true;
    if (call->rules == NULL)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return call->rules;
}

static enum sw_status rules_export(struct sw_call *call)
{
    const struct sw_str document = sw_arg(call, "document");
    const char *folder = sw_arg(call, "folder").p, *title;
    struct sw_buf text = {0};
    const struct sw_ruleset *rs;
    int64_t number;

    if (sw_is_activation_number(folder, &number))
        rs = call->rules = sw_call_named_rules(call, folder, true, &title);
    else
        rs = folder == NULL ? rules_in_force(call) : sw_call_compile(call, folder);
    if (rs == NULL)
        return SW_STATUS_INVALID;
    if (sw_str_is(document, SW_LOCAL_RULES))
        sw_local_file_put(rs, sw_pulled_text(rs, &call->arena), &text);
    else if (sw_str_is(document, "workflow"))
        sw_ruleset_cases_put(rs, &text);
    else if (sw_str_is(document, "texts"))
        sw_ruleset_texts_put(rs, &text);
    else if (sw_str_is(document, "measures"))
        sw_ruleset_measures_put(rs, &text);
    else
        sw_ruleset_params_put(rs, &text);
    return put_text(call, &text);
}

/* ---- rules eval --------------------------------------------------------------------------- */

enum { EVAL_BUDGET = 100000, ZONES_MAX = 64 };

/* The time zones that were loaded while evaluating an expression, kept here so that they can be
 * freed afterwards. */
struct zones {
    struct sw_zone *at[ZONES_MAX];
    size_t n;
};

static const struct sw_zone *find_zone(void *ctx, struct sw_str name)
{
    struct zones *z = ctx;
    struct sw_err err;

    for (size_t i = 0; i < z->n; i++) {
        if (sw_str_eq(sw_zone_name(z->at[i]), name))
            return z->at[i];
    }
    if (z->n == ZONES_MAX || sw_zone_load(&z->at[z->n], name, &err) != SW_OK)
        return NULL;
    return z->at[z->n++];
}

static enum sw_status evaluate(struct sw_call *call, struct sw_lang *l, const struct sw_prog *p)
{
    const sw_time now = sw_realtime();
    struct sw_frame frame = {.zone = sw_local_zone(),
                             .today = sw_zone_day(NULL, now + sw_local_utc_offset(now) * SW_SECOND),
                             .arena = &call->arena,
                             .budget = EVAL_BUDGET,
                             .reads = sw_reads_new(l)};
    struct sw_buf text = {0};
    struct sw_value value;

    sw_frame_begin(&frame);
    value = sw_eval(p, &frame);
    sw_reads_free(frame.reads);
    if (sw_arg_flag(call, "code")) {
        sw_prog_put(p, &text);
        sw_type_put(sw_prog_type(p), &text);
        sw_buf_char(&text, '\n');
    }
    /* The rule language would round a fraction, as for a message. */
    sw_value_put(value.kind == SW_KDOUBLE ? NULL : l, value, &text);
    if (value.kind == SW_KERROR)
        return sw_call_fail(call, SW_STATUS_INVALID, "%s", sw_buf_move(&text, &call->arena).p);
    sw_buf_char(&text, '\n');
    return put_text(call, &text);
}

static enum sw_status rules_eval(struct sw_call *call)
{
    struct sw_text source = {.text = sw_arg(call, "expression"), .file = SW_STR("expression")};
    struct sw_lang *l = sw_lang_new(SW_LANG_RULES);
    struct zones zones = {.n = 0};
    struct sw_diag diag = {0};
    const struct sw_prog *p;
    enum sw_status status;

    sw_lang_zones(l, find_zone, &zones);
    p = sw_lang_compile_as(l, source, &(struct sw_compile_options){.unchecked = false}, &diag);
    if (p != NULL) {
        status = evaluate(call, l, p);
    } else {
        sw_diag_print(&diag, stderr);
        status = sw_call_fail(
            call, SW_STATUS_INVALID,
            _("eval knows no household; to try hh., p. or events, write a rule with tests: and "
              "run `shouwang rules test`"));
    }
    sw_diag_free(&diag);
    sw_lang_free(l);
    for (size_t i = 0; i < zones.n; i++)
        sw_zone_free(zones.at[i]);
    return status;
}

/* ---- rules exchange ----------------------------------------------------------------------- */

static enum sw_status rules_exchange(struct sw_call *call)
{
    struct sw_err err;

    if (sw_file_exchange(sw_arg(call, "staged").p, sw_arg(call, "folder").p, &err) != SW_OK)
        return sw_call_error(call, &err);
    return SW_STATUS_OK;
}

/* ---- the table ------------------------------------------------------------------------------- */

#define FOLDER                                                                                     \
    {                                                                                              \
        "folder", "FOLDER", N_("a rule folder; by default the configured one"),                    \
            .is_positional = true                                                                  \
    }

const struct sw_operation cli_rules_commands[] = {
    {
        .name = "rules check",
        .is_common = true,
        .summary = N_("Check that the rule files compile"),
        .args = SW_ARGS(FOLDER, {"lint_fatal", NULL, N_("exit with 3 if there are warnings"),
                                 .type = SW_ARG_FLAG}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_check,
        .result = &sw_diagnostic_counts_type,
    },
    {
        .name = "rules diff",
        .is_common = true,
        .summary = N_("Compare the rule files with the active rules, or two versions"),
        .details = N_("Without arguments it lists what only the workbench has set, and then the "
                      "edits of the files that are not active. With one, it lists what has changed "
                      "from that version to the active rules."),
        .args = SW_ARGS(
            {"old", "FOLDER|NUMBER", N_("a folder, or a number from `rules history`"),
             .is_positional = true},
            {"new", "FOLDER|NUMBER",
             N_("a folder or an activation's number; by default the active rules"),
             .is_positional = true},
            {"exit_code", NULL, N_("exit with 1 if there are differences"), .type = SW_ARG_FLAG}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_diff,
        .result = &sw_rule_differences_type,
    },
    {
        .name = "rules pull",
        .is_common = true,
        .summary = N_("Write the changes from the workbench into local.yaml"),
        .details = N_("The file keeps its comments and any edits that are not active yet. Nothing "
                      "that is in force changes."),
        .example = "",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_pull,
    },
    {
        .name = "rules exchange",
        .summary = N_("Exchange two rule folders in one step, as an upgrade does"),
        .args = SW_ARGS({"staged", "FOLDER", N_("the new folder, beside the other"),
                         .is_positional = true, .is_required = true},
                        {"folder", "FOLDER", N_("the folder that the daemon reads"),
                         .is_positional = true, .is_required = true}),
        .example = "rules.merged rules",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_exchange,
    },
    {
        .name = "rules rollback",
        .is_common = true,
        .summary = N_("Restore the rule files of an earlier activation and activate them"),
        .args =
            SW_ARGS({"activation", "NUMBER",
                     N_("a number from `rules history`; by default the previous activation"),
                     .type = SW_ARG_NUMBER, .is_positional = true},
                    SW_ARGS_SIGNED, SW_ARG_RELEASE,
                    {"force", NULL, N_("move aside rule files that were edited but never active"),
                     .type = SW_ARG_FLAG}),
        .example = "1 --by 王芳 --reason 阈值填错",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = cli_rules_rollback,
    },
    {
        .name = "rules test",
        .is_common = true,
        .summary = N_("Run the tests in the rule files and in separate test files"),
        .args = SW_ARGS(
            {"path", "PATH",
             N_("a rule folder, test files, or both; by default the configured folder"),
             .is_positional = true, .is_repeated = true},
            {"verbose", NULL, N_("also list the tests that pass"), .type = SW_ARG_FLAG,
             .short_name = 'v'},
            {"run", "TEXT",
             N_("run only tests whose name, or whose rule's name or label, contains this text"),
             .type = SW_ARG_TEXT}),
        .example = "--run house",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_test,
        .result = &sw_test_counts_type,
    },
    {
        .name = "rules eval",
        .summary = N_("Evaluate one expression of the rule language"),
        .args = SW_ARGS(
            {"expression", "EXPRESSION",
             N_("such as days(90) or 0.5 * 3; write -- before one that begins with a minus sign"),
             .is_required = true, .is_positional = true},
            {"code", NULL, N_("also print its byte code and type"), .type = SW_ARG_FLAG}),
        .example = "'20000 / 4 < 8700'",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_eval,
    },
    {
        .name = "rules show",
        .is_common = true,
        .summary = N_("Print rules in plain Chinese, for review and signature"),
        .details = N_("`explain HOUSEHOLD --rule RULE` shows the values that a rule reads."),
        .args = SW_ARGS({"rule", "RULE", N_("a rule's name or label; by default all rules"),
                         .is_positional = true},
                        FOLDER),
        .example = "house_lost",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_show,
    },
    {
        .name = "rules export",
        .is_common = true,
        .summary = N_("Print the parameters, local.yaml, workflow or texts that are in force"),
        .details = N_(
            "params lists every parameter, in the form that local.yaml takes. "
            "local.yaml is the county's own rule file as it is "
            "in force, with the edits from the workbench. "
            "workflow describes cases.yaml in words. texts shows every text message, filled in "
            "with the longest names. measures is a booklet of the help that a household can get."),
        .args = SW_ARGS({"document", "DOCUMENT", N_("the kind of document"),
                         .choices = "params|local.yaml|workflow|texts|measures",
                         .is_required = true, .is_positional = true},
                        {"folder", "FOLDER|NUMBER",
                         N_("a folder or an activation's number; by default the active rules"),
                         .is_positional = true}),
        .example = "params",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_export,
    },
    {0},
};
