/* rules.c - operations on the county's rules: trying, activating and restoring them. */
#include "rules.h"
#include "service/activate.h"
#include <shouwang/report/local_time.h>
#include <shouwang/rules/settings.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>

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

const struct sw_operation sw_rules_operations[] = {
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
    {0},
};
