/* rules.c - operations on the county's rules: checking, reading, changing and restoring them. */
#include "rules.h"
#include "api/ids.h"
#include "service/activate.h"
#include "service/rulecheck.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/date.h>
#include <shouwang/base/file.h>
#include <shouwang/lang/lang.h>
#include <shouwang/report/local_time.h>
#include <shouwang/rules/describe.h>
#include <shouwang/rules/settings.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>

/* Compiles the rule files in `folder`. If that is NULL, compiles the configured rule folder with
 * the parameter values that supervisors have changed in the workbench. The call owns the result.
 * Returns NULL after printing the errors. */
static const struct sw_ruleset *compile(struct sw_call *call, const char *folder)
{
    const char *dir = sw_call_rule_folder(call, folder);
    struct sw_diag diag = {0};

    if (dir != NULL)
        call->rules = folder == NULL ? sw_call_next_rules(call, dir, &diag)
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

/* ---- rules list --------------------------------------------------------------------------- */

#define LINE(COLUMN)                                                                               \
    COLUMN("rule", sw_cell_text(line.name), "规则", "RULE")                                        \
    COLUMN("label", sw_cell_text(line.label), "名称", "LABEL")                                     \
    COLUMN("kind", sw_cell_text(line.task ? SW_STR("task") : SW_STR("risk")), NULL)                \
    COLUMN("category", sw_cell_text(line.category), "类别", "CATEGORY",                            \
           .formatter = format_category)                                                           \
    COLUMN("subject", sw_cell_text(line.subject), "对象", "ABOUT", SW_FORMAT_WORD)                 \
    COLUMN("enabled", sw_cell_bool(line.enabled), "状态", "STATE", .formatter = format_state)      \
    COLUMN("from", date_or(line.from, INT32_MIN, from), "自", "FROM")                              \
    COLUMN("until", date_or(line.until, SW_DAY_NEVER, until), "至", "UNTIL")                       \
    COLUMN("tests", sw_cell_int((int64_t)line.tests), "测试", "TESTS", SW_FORMAT_NUMBER)           \
    COLUMN("streams", sw_cell_json(sw_buf_view(&streams)), "读取的事件", "EVENTS READ")            \
    COLUMN("file", sw_cell_text(line.at.file), NULL)                                               \
    COLUMN("line", sw_cell_int(line.at.line), NULL)

static void format_category(const struct sw_json *row, struct sw_buf *out)
{
    if (sw_str_is(sw_json_text(row, "kind"), "task"))
        sw_buf_cstr(out, _("task"));
    else
        sw_buf_str(out, sw_json_text(row, "category"));
}

static void format_state(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_json_is_true(row, "enabled") ? _("active") : _("switched off"));
}

static const struct sw_column rule_columns[] = {LINE(SW_COLUMN)};

static struct sw_cell date_or(sw_day day, sw_day none, char out[SW_DATE_SIZE])
{
    return sw_cell_text(sw_str(day == none ? "" : sw_date_format(day, out)));
}

static void put_line(struct sw_call *call, const struct sw_ruleset *rs, size_t i)
{
    struct sw_buf streams = {0};
    struct sw_jw w = {.out = &streams};
    struct sw_rule_summary line;
    char from[SW_DATE_SIZE];
    char until[SW_DATE_SIZE];

    sw_rule_summary(rs, i, &line);
    sw_jw_array(&w);
    for (size_t k = 0; k < line.n_streams; k++)
        sw_jw_str(&w, line.stream[k]);
    sw_jw_end(&w);
    SW_CALL_ROW(call, rule_columns, LINE);
    sw_buf_free(&streams);
}

static enum sw_status rules_list(struct sw_call *call)
{
    const struct sw_ruleset *rs = compile(call, sw_arg(call, "folder").p);

    for (size_t i = 0; rs != NULL && i < sw_ruleset_rules(rs); i++)
        put_line(call, rs, i);
    return rs == NULL ? SW_STATUS_INVALID : SW_STATUS_OK;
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
                        _("no rule %s; `shouwang rules list` lists them"), name);
}

static enum sw_status rules_show(struct sw_call *call)
{
    const char *name = sw_arg(call, "rule").p;
    const char *folder = sw_arg(call, "folder").p;
    bool is_technical = sw_arg_flag(call, "technical");
    const struct sw_ruleset *rs;
    struct sw_buf text = {0};
    uint32_t only = SW_NONE;
    bool is_complete = true;

    if (name != NULL && folder == NULL && sw_file_is_folder(name)) {
        folder = name;
        name = NULL;
    }
    if (is_technical && name == NULL)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("--technical needs the name of a rule"));
    rs = compile(call, folder);
    if (rs == NULL)
        return SW_STATUS_INVALID;
    name = name == NULL ? NULL : sw_call_rule(call, rs, name);
    if (name != NULL && (only = sw_rule_find(rs, sw_str(name))) == SW_NONE)
        return fail_unknown_rule(call, rs, name);
    if (is_technical)
        sw_rule_explain(rs, only, sw_zone_day(sw_ruleset_schema(rs)->zone, sw_realtime()), &text);
    for (size_t i = 0; !is_technical && i < sw_ruleset_rules(rs); i++) {
        if (name == NULL || i == only)
            is_complete &= sw_rule_describe(rs, i, &text);
    }
    if (!is_complete)
        sw_call_note(call, _("Text in backquotes has no Chinese wording, or no label in "
                             "schema.yaml or params.yaml."));
    return put_text(call, &text);
}

static enum sw_status rules_export(struct sw_call *call)
{
    const struct sw_ruleset *rs = compile(call, sw_arg(call, "folder").p);
    struct sw_str document = sw_arg(call, "document");
    struct sw_buf text = {0};

    if (rs == NULL)
        return SW_STATUS_INVALID;
    if (sw_str_is(document, "workflow"))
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
    struct sw_frame frame = {
        .arena = &call->arena, .budget = EVAL_BUDGET, .reads = sw_reads_new(l)};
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
    sw_value_put(l, value, &text);
    if (value.kind == SW_KERROR)
        return sw_call_fail(call, SW_STATUS_INVALID, "%s", sw_buf_move(&text, &call->arena).p);
    sw_buf_char(&text, '\n');
    return put_text(call, &text);
}

static enum sw_status rules_eval(struct sw_call *call)
{
    struct sw_text source = {.text = sw_arg(call, "expression"), .file = SW_STR("expression")};
    struct sw_lang *l = sw_lang_new(SW_LANG_CEL);
    struct zones zones = {.n = 0};
    struct sw_diag diag = {0};
    const struct sw_prog *p;
    enum sw_status status;

    sw_lang_zones(l, find_zone, &zones);
    p = sw_lang_compile_as(l, source, &(struct sw_compile_options){.unchecked = false}, &diag);
    sw_diag_print(&diag, stderr);
    if (p != NULL)
        status = evaluate(call, l, p);
    else
        status = sw_call_fail(
            call, SW_STATUS_INVALID,
            _("eval knows only numbers, texts, lists and dates; to try hh., p., events, days() or "
              "today, write a rule with tests: and run `shouwang rules test`"));
    sw_diag_free(&diag);
    sw_lang_free(l);
    for (size_t i = 0; i < zones.n; i++)
        sw_zone_free(zones.at[i]);
    return status;
}

/* ---- rules history ------------------------------------------------------------------------ */

#define ACTIVATION(COLUMN)                                                                         \
    COLUMN("number", sw_cell_int(a->number), "次", "NO.", SW_FORMAT_NUMBER)                        \
    COLUMN("at", sw_cell_text(sw_str(sw_local_time(a->at, when))), "时间", "WHEN")                 \
    COLUMN("by", sw_cell_text(a->by), "谁", "WHO", .none = "-")                                    \
    COLUMN("origin", sw_cell_text(a->origin), "方式", "HOW", .formatter = format_origin)           \
    COLUMN("reason", sw_cell_text(a->reason), "原因", "WHY", .none = "-")                          \
    COLUMN("version", sw_cell_text(sw_buf_view(&version)), "版本", "VERSION", .none = "-")         \
    COLUMN("preview", sw_cell_json(a->preview.n > 0 ? a->preview : SW_STR("null")), "试算",        \
           "PREVIEW", .formatter = format_preview)                                                 \
    COLUMN("digest", sw_cell_text(a->digest), NULL)                                                \
    COLUMN("input", sw_cell_int(a->seq), NULL)

static void format_origin(const struct sw_json *row, struct sw_buf *out)
{
    static const char *const words[][2] = {{"start", N_("at a start")},
                                           {"reload", N_("reload")},
                                           {"rollback", N_("rollback")},
                                           {"pages", N_("workbench")},
                                           {SW_ORIGIN_SETTINGS, N_("workbench")}};
    struct sw_str origin = sw_json_text(row, "origin");

    for (size_t i = 0; i < SW_COUNTOF(words); i++)
        sw_buf_cstr(out, sw_str_is(origin, words[i][0]) ? _(words[i][1]) : "");
    sw_buf_cstr(out, origin.n == 0 ? "-" : "");
}

static void format_preview(const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *totals = sw_json_get(row, "preview");

    if (totals != NULL && totals->kind == SW_JOBJECT)
        sw_activation_totals_put(totals, out);
    else
        sw_buf_char(out, '-');
}

static const struct sw_column activation_columns[] = {ACTIVATION(SW_COLUMN)};

static void put_activation(void *ctx, const struct sw_activation *a)
{
    struct sw_call *call = ctx;
    struct sw_buf version = {0};
    char when[32];

    if (!sw_call_next_row(call))
        return;
    sw_buf_str(&version, a->version);
    if (version.n == 0)
        sw_stored_version_put(sw_call_database(call), a->digest, a->number, &version);
    SW_PUT_ROW(&call->rows, activation_columns, ACTIVATION);
    sw_buf_free(&version);
}

static enum sw_status rules_history(struct sw_call *call)
{
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    if (q == NULL)
        return SW_STATUS_FAILED;
    if (sw_query_activations(q, 0, sw_call_rows_needed(call), put_activation, call, &err) != SW_OK)
        return sw_call_error(call, &err);
    return SW_STATUS_OK;
}

/* ---- rules reload ------------------------------------------------------------------------- */

static enum sw_status rules_reload(struct sw_call *call)
{
    int64_t restored = sw_arg_number(call, "restored", 0);
    struct sw_activation_request request = {.origin = sw_str(restored > 0 ? "rollback" : "reload"),
                                            .by = sw_arg(call, "by"),
                                            .reason = sw_arg(call, "reason"),
                                            .releases = sw_arg_flag(call, "release"),
                                            .ending = sw_arg(call, "end_cases")};
    bool needs_author = request.releases || request.ending.n > 0 || restored > 0;

    if ((needs_author || request.by.n + request.reason.n > 0) &&
        (request.by.n == 0 || request.reason.n == 0))
        return sw_call_fail(
            call, SW_STATUS_INVALID,
            _("--by and --reason are both required: they are recorded with the change"));
    if (restored > 0) {
        struct sw_bundle *bundle = sw_call_stored_rules(call, restored).bundle;
        struct sw_buf tuned = {0};

        if (bundle == NULL)
            return SW_STATUS_NOT_FOUND;
        /* Texts, holidays and saved layouts are no rules, so they stay as they are now. */
        sw_settings_put(sw_call_rules(call), sw_bundle_tuned(bundle), NULL, 0, &tuned);
        request.tuned = sw_buf_move(&tuned, &call->arena);
        sw_bundle_free(bundle);
    }
    return sw_call_activate(call, request);
}

/* ---- the table ---------------------------------------------------------------------------- */

#define APPROVALS                                                                                  \
    {"release", NULL, N_("activate the rules even if they exceed the limits in messages.yaml"),    \
     .type = SW_ARG_FLAG},                                                                         \
    {                                                                                              \
        "end_cases", "CODE",                                                                       \
            N_("close the orange and red cases that a preview listed with this code"),             \
            .type = SW_ARG_TEXT                                                                    \
    }

#define FOLDER                                                                                     \
    {                                                                                              \
        "folder", "FOLDER", N_("a rule folder; by default the configured one"),                    \
            .is_positional = true                                                                  \
    }

const struct sw_operation sw_rules_operations[] = {
    {
        .name = "rules check",
        .summary = N_("Check that the rule files compile"),
        .args = SW_ARGS(FOLDER, {"lint_fatal", NULL, N_("exit with 3 if there are warnings"),
                                 .type = SW_ARG_FLAG}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_check,
    },
    {
        .name = "rules test",
        .summary = N_("Run the tests in the rule files and in separate test files"),
        .args = SW_ARGS(
            {"path", "PATH",
             N_("a rule folder, test files, or both; by default the configured folder"),
             .is_positional = true, .is_repeated = true},
            {"verbose", NULL, N_("also list the tests that pass"), .type = SW_ARG_FLAG,
             .short_name = 'v'},
            {"run", "TEXT",
             N_("run only tests whose name, or whose rule's name or label, contains this text"),
             .type = SW_ARG_TEXT},
            {"junit", "FILE", N_("write the results as JUnit XML; - is standard output"),
             .type = SW_ARG_TEXT}),
        .example = "--run house",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_test,
    },
    {
        .name = "rules eval",
        .summary = N_("Evaluate one expression of the rule language"),
        .args =
            SW_ARGS({"expression", "EXPRESSION",
                     N_("a CEL expression; write -- before one that begins with a minus sign"),
                     .is_required = true, .is_positional = true},
                    {"code", NULL, N_("also print its byte code and type"), .type = SW_ARG_FLAG}),
        .example = "'20000 / 4 < 8700'",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_eval,
    },
    {
        .name = "rules list",
        .summary = N_("List the rules and the events that each one reads"),
        .args = SW_ARGS(FOLDER),
        .example = "",
        .place = SW_RUNS_LOCALLY,
        .handler = rules_list,
        SW_COLUMNS(rule_columns),
    },
    {
        .name = "rules show",
        .summary = N_("Print rules in plain Chinese, for review and signature"),
        .args = SW_ARGS({"rule", "RULE", N_("a rule's name or label; by default all rules"),
                         .is_positional = true},
                        FOLDER,
                        {"technical", NULL,
                         N_("print one rule's code, inputs, parameters and triggers instead"),
                         .type = SW_ARG_FLAG}),
        .example = "house_lost",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_show,
    },
    {
        .name = "rules preview",
        .summary = N_("Show the households that new rules would affect"),
        .details = N_("The rules are tried on a copy of the county. Nothing is changed or sent, "
                      "and the daemon need not be running."),
        .args = SW_ARGS({"rules", "FOLDER|NUMBER",
                         N_("a folder or an activation's number; by default the configured folder"),
                         .is_positional = true},
                        {"date", "DATE", N_("compare at the end of this day, up to a year ahead"),
                         .type = SW_ARG_DATE},
                        {"limit", "N", N_("list at most this many households; by default 20"),
                         .type = SW_ARG_NUMBER}),
        .example = "--limit 50",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_preview,
    },
    {
        .name = "rules backtest",
        .summary = N_("Show the work that rules would have caused, and the families missed"),
        .details = N_("The rules are run over the stored past, as it was known on each day, and "
                      "compared with the active ones. "
                      "Recorded answers are used where there are any, and others are estimated. A "
                      "family is confirmed in need "
                      "when a visit finds need or the county begins to monitor it. Nothing is "
                      "changed or sent, and the daemon need not be running."),
        .args = SW_ARGS({"rules", "FOLDER|NUMBER",
                         N_("a folder or an activation's number; by default the configured folder"),
                         .is_positional = true},
                        SW_ARGS_BACKTEST),
        .example = "--curve ask_line",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .audit = "list/backtest",
        .handler = sw_rules_backtest,
        .render = sw_backtest_render,
        .has_own_csv = true,
    },
    {
        .name = "rules diff",
        .summary = N_("Print the changes between two versions as a form for signature"),
        .args = SW_ARGS({"old", "OLD",
                         N_("a folder or an activation's number; by default the active rules"),
                         .is_positional = true},
                        {"new", "NEW",
                         N_("a folder or an activation's number; by default the configured folder"),
                         .is_positional = true}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_diff,
    },
    {
        .name = "rules history",
        .summary = N_("List when rules were activated, by whom, why and with what effect"),
        .example = "--limit 5",
        .place = SW_RUNS_ON_DATABASE,
        .handler = rules_history,
        SW_COLUMNS(activation_columns),
        .default_limit = 100,
    },
    {
        .name = "rules reload",
        .summary = N_("Make the daemon read the rules, gateways and credentials again"),
        .details =
            N_("The old rules stay active if the new ones do not compile, fail a test, exceed "
               "a limit or would close orange or red cases. --release and --end-cases need --by "
               "and --reason."),
        .args = SW_ARGS(SW_ARG_BY(false), SW_ARG_REASON(false), APPROVALS,
                        {"restored", "NUMBER",
                         N_("set by `rules rollback`: the activation whose files it has restored"),
                         .type = SW_ARG_NUMBER}),
        .example = "--by 王芳 --reason 县专班第3次会议",
        .kind = SW_OP_COMMAND,
        .may_be_anonymous = true,
        .handler = rules_reload,
    },
    {
        .name = "rules rollback",
        .summary = N_("Restore the rule files of an earlier activation and activate them"),
        .args =
            SW_ARGS({"activation", "NUMBER",
                     N_("a number from `rules history`; by default the previous activation"),
                     .type = SW_ARG_NUMBER, .is_positional = true},
                    SW_ARGS_SIGNED, APPROVALS,
                    {"force", NULL, N_("move aside rule files that were edited but never active"),
                     .type = SW_ARG_FLAG}),
        .example = "1 --by 王芳 --reason 阈值填错",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_rules_rollback,
    },
    {
        .name = "rules export",
        .summary = N_("Print the parameters, workflow, message texts or measures"),
        .details = N_(
            "params.yaml lists every parameter. "
            "workflow describes cases.yaml in words. texts shows every text message, filled in "
            "with the longest names. measures is a booklet of the help that a household can get."),
        .args = SW_ARGS({"document", "DOCUMENT", N_("the kind of document"),
                         .choices = "params.yaml|workflow|texts|measures", .is_required = true,
                         .is_positional = true},
                        FOLDER),
        .example = "params.yaml",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = rules_export,
        .has_own_csv = true,
    },
    {0},
};
