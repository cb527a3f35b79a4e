/* case.c - operations on cases: the follow-up of an alert, from the first message to the outcome.
 */
#include "api/ids.h"
#include <shouwang/api/pages.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/utf8.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/proof.h>
#include <shouwang/report/rows.h>
#include <shouwang/report/sample.h>
#include <shouwang/report/text_table.h>
#include <shouwang/rules/steps.h>
#include <stdlib.h>

enum { MESSAGES_SHOWN = 1000 };

/* ---- case list ---------------------------------------------------------------------------- */

/* Returns a JSON array of causes with only the rule and label of each. */
static struct sw_str without_details(struct sw_call *call, struct sw_str causes)
{
    const struct sw_json *all = sw_call_parse(call, causes);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_array(&w);
    for (const struct sw_json *c = all == NULL ? NULL : all->first; c != NULL; c = c->next)
        sw_jw_value(&w, SW_OBJECT(call, {"rule", sw_json_text(c, "rule")},
                                  {"label", sw_json_text(c, "label")}));
    sw_jw_end(&w);
    return sw_buf_move(&text, &call->arena);
}

/* Adds a case to the result of `case list`. For a person or token, the texts of its causes are left
 * out, because they name illnesses and amounts. Those callers get them only by viewing a single
 * case, which is audited. */
static void add_case(void *ctx, const struct sw_case_row *r)
{
    struct sw_call *call = ctx;
    struct sw_case_row row = *r;

    if (!sw_call_next_row(call))
        return;
    if (call->caller != SW_CALLER_LOCAL)
        row.causes = without_details(call, r->causes);
    sw_jw_object(&call->rows);
    sw_case_put_members(&call->rows, &row, false);
    sw_jw_end(&call->rows);
}

/* Validates the filter arguments of `case list` and fills in the rest of *f from them. Returns
 * false after recording an error. */
static bool read_filter(struct sw_call *call, struct sw_case_filter *f)
{
    const char *month = sw_arg(call, "month").p;
    const char *cause = sw_arg(call, "cause").p;
    struct sw_buf list = {0};
    bool good = cause == NULL || sw_filter_causes(call, cause, &list);

    f->rules = sw_buf_move(&list, &call->arena);
    if (!good || !sw_filter_area_arg(call, &f->area, &f->codes) ||
        !sw_filter_state(call, &f->state) || !sw_filter_outcome(call, &f->outcome) ||
        !sw_filter_level(call, &f->level))
        return false;
    f->open_only = !sw_arg_flag(call, "all") && month == NULL && f->state.n + f->outcome.n == 0;
    sw_filter_months(call, month, month, &f->from, &f->until);
    return true;
}

static enum sw_status case_list(struct sw_call *call)
{
    struct sw_case_filter f = {.state = sw_arg(call, "state"),
                               .outcome = sw_arg(call, "outcome"),
                               .level = sw_arg(call, "level"),
                               .owner = sw_arg(call, "owner"),
                               .name = sw_utf8_prefix(sw_arg(call, "name"), 1),
                               .due_before = sw_arg_flag(call, "overdue") ? sw_realtime() : 0,
                               .limit = sw_call_rows_needed(call)};
    struct sw_err err;

    if (!read_filter(call, &f))
        return SW_STATUS_INVALID;
    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    if (sw_query_cases(call->query, &f, add_case, call, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (f.name.n < sw_arg(call, "name").n)
        sw_call_note(call, _("only the surname is compared, so this lists every %.*s*"),
                     SW_STR_ARG(f.name));
    /* Explain an empty list, because the area code may have been mistyped. */
    if (call->n_rows == 0 && f.area.n > 0)
        sw_call_note(call, _("no such case in an area whose code begins with %.*s"),
                     SW_STR_ARG(f.area));
    if (call->n_rows == 0 && f.owner.n > 0)
        sw_call_note(call, _("no such case of an owner %s"), f.owner.p);
    return SW_STATUS_OK;
}

/* ---- case show and case proof ------------------------------------------------------------- */

/* The columns of a case's steps. `data` is included only for table output, which takes the names of
 * people from it. */
#define STEP(COLUMN)                                                                               \
    COLUMN("at_us", sw_cell_int(s->at), "时间", "TIME", SW_FORMAT_CLOCK)                           \
    COLUMN("kind", sw_cell_text(s->kind), "步骤", "STEP", .formatter = format_step)                \
    COLUMN("actor", sw_cell_text(s->actor), "操作人", "BY", .formatter = format_actor)             \
    COLUMN("text", sw_cell_text(s->text), "内容", "TEXT")                                          \
    COLUMN("data", SW_CELL_IF(has_data, sw_cell_json(s->data)), NULL)

static void format_step(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_step_label(sw_json_text(row, "kind")));
}

static void format_actor(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str name = sw_json_text(sw_json_get(row, "data"), "actor_name");

    sw_buf_printf(out, "%s%s%.*s", sw_label(sw_json_text(row, "actor")), name.n > 0 ? " " : "",
                  SW_STR_ARG(name));
}

static const struct sw_column step_columns[] = {STEP(SW_COLUMN)};

static void put_step(void *ctx, const struct sw_step_row *s)
{
    struct sw_call *call = ctx;
    bool has_data = call->output == SW_OUTPUT_TABLE && sw_call_parse(call, s->data) != NULL;

    SW_PUT_ROW(&call->w, step_columns, STEP);
}

static void put_message(void *w, const struct sw_queue_row *m)
{
    sw_message_put_row(w, m);
}

struct shown_case {
    struct sw_call *call;
    struct sw_json *page; /* the case's page from the running daemon, or NULL */
};

/* Writes the case's members. A running daemon supplies today's amounts in the causes, and the
 * member "income". Without it, the causes are those of the case's last step. */
static void put_case(void *ctx, const struct sw_case_row *stored)
{
    const struct shown_case *shown = ctx;
    const struct sw_json *page = shown->page;
    struct sw_call *call = shown->call;
    struct sw_case_row row = *stored;
    struct sw_buf causes = {0};

    if (sw_json_get(page, "causes") != NULL) {
        sw_jw_value(&(struct sw_jw){.out = &causes}, sw_json_get(page, "causes"));
        row.causes = sw_buf_move(&causes, &call->arena);
    }
    sw_case_put_members(&call->w, &row, false);
    if (sw_json_get(page, "income") != NULL) {
        sw_jw_key(&call->w, "income");
        sw_jw_value(&call->w, sw_json_get(page, "income"));
    }
}

static enum sw_status case_show(struct sw_call *call)
{
    struct sw_queue_filter f = {.number = sw_arg_number(call, "case", 0), .limit = MESSAGES_SHOWN};
    struct shown_case shown = {.call = call};
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;
    enum sw_code rc;

    if (q == NULL)
        return SW_STATUS_FAILED;
    if (sw_call_daemon(call, "workbench timeline", SW_OBJECT(call, {"case", sw_arg(call, "case")}),
                       &shown.page, &err) != SW_STATUS_OK)
        shown.page = NULL;
    rc = sw_query_case(q, f.number, put_case, &shown, &err);
    sw_jw_list(&call->w, "steps");
    if (rc == SW_OK)
        rc = sw_query_steps(q, f.number, put_step, call, &err);
    sw_jw_end(&call->w);
    sw_jw_list(&call->w, "messages");
    if (rc == SW_OK)
        rc = sw_query_queue(q, &f, put_message, &call->w, &err);
    sw_jw_end(&call->w);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

/* Appends the id and name of the person responsible for the case `c`, taken from the case's newest
 * step that records an owner. */
static void put_owner(const struct sw_json *c, struct sw_buf *out)
{
    const struct sw_json *newest = NULL;

    for (const struct sw_json *s = sw_json_first(c, "steps"); s != NULL; s = s->next) {
        if (sw_json_get(sw_json_get(s, "data"), "owner") != NULL)
            newest = sw_json_get(s, "data");
    }
    if (sw_json_text(c, "owner").n == 0)
        sw_buf_cstr(out, _("nobody"));
    else
        sw_buf_printf(out, "%.*s %.*s",
                      SW_STR_ARG(sw_json_text(newest != NULL ? newest : c, "owner")),
                      SW_STR_ARG(sw_json_text(newest, "owner_name")));
}

static void print_case(const struct sw_json *c, FILE *out)
{
    struct sw_buf owner = {0};
    char when[32];

    put_owner(c, &owner);
    fprintf(out, _("case %lld   %.*s %.*s (%.*s)\n"), (long long)sw_json_int(c, "case"),
            SW_STR_ARG(sw_json_text(c, "place")), SW_STR_ARG(sw_json_text(c, "name")),
            SW_STR_ARG(sw_json_text(c, "household")));
    fprintf(out, _("level %s, %.4g points; %s"), sw_label(sw_json_text(c, "level")),
            strtod(sw_json_word(c, "score").p, NULL), sw_label(sw_json_text(c, "state")));
    if (sw_json_text(c, "outcome").n > 0)
        fprintf(out, _(", outcome %s"), sw_label(sw_json_text(c, "outcome")));
    fprintf(out, _("\nowner %.*s; opened %s; rules %.12s\n"), SW_STR_ARG(sw_buf_view(&owner)),
            sw_local_time(sw_json_int(c, "opened_us"), when), sw_json_word(c, "rules").p);
    if (sw_json_int(c, "due_us") > 0)
        fprintf(out, _("due %s\n"), sw_local_time(sw_json_int(c, "due_us"), when));
    for (const struct sw_json *v = sw_json_first(c, "causes"); v != NULL; v = v->next)
        fprintf(out, "  %.*s +%.4g  %.*s\n", SW_STR_ARG(sw_json_text(v, "label")),
                strtod(sw_json_word(v, "points").p, NULL), SW_STR_ARG(sw_json_text(v, "text")));
    if (sw_json_get(c, "income") != NULL)
        fprintf(out, _("today: %.*s\n"),
                SW_STR_ARG(sw_json_text(sw_json_get(c, "income"), "text")));
    fputc('\n', out);
    sw_rows_print(step_columns, SW_COUNTOF(step_columns), sw_json_get(c, "steps"), out);
    fputc('\n', out);
    sw_rows_print(sw_message_columns, SW_MESSAGE_COLUMNS, sw_json_get(c, "messages"), out);
    sw_buf_free(&owner);
}

static enum sw_status case_proof(struct sw_call *call)
{
    struct sw_err err;

    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    return sw_proof_make(call->query, sw_arg_number(call, "case", 0), &call->w, &err) == SW_OK
               ? SW_STATUS_OK
               : sw_call_error(call, &err);
}

/* ---- case act ----------------------------------------------------------------------------- */

static enum sw_status put_new_state(struct sw_call *call)
{
    struct sw_case_row row;

    sw_engine_case(sw_call_engine(call), sw_arg_number(call, "case", 0), &row);
    sw_jw_member_int(&call->w, "case", row.number);
    sw_jw_member(&call->w, "state", row.state);
    return SW_STATUS_OK;
}

static enum sw_status case_act(struct sw_call *call)
{
    int64_t number = sw_arg_number(call, "case", 0);
    struct sw_str id = sw_arg(call, "case");
    struct sw_str subject = sw_arena_printf(&call->arena, "case/%lld", (long long)number);
    const char *action = sw_filter_case_action(call, sw_arg(call, "act").p);
    struct sw_str if_state = sw_arg(call, "if_state");
    enum sw_status status = SW_STATUS_OK;

    if (action == NULL || !sw_filter_state(call, &if_state))
        return SW_STATUS_INVALID;
    sw_arg_set(call, "act", sw_str(action));
    sw_arg_set(call, "if_state", if_state);
    /* Remove the case number from the API call's arguments, so that the rest can serve as the data
     * of the "case.act" event that is submitted. */
    sw_arg_set(call, "case", SW_STR(""));
    if (call->caller == SW_CALLER_LOCAL) {
        sw_call_submit(call, SW_CASE_ACT, subject, &call->args);
    } else {
        sw_arg_set(call, "by", SW_STR(""));
        status = sw_case_answer(call, number, &call->args);
    }
    sw_arg_set(call, "case", id);
    sw_call_then(call, put_new_state);
    return status;
}

static void print_new_state(const struct sw_json *result, FILE *out)
{
    fprintf(out, _("case %lld: %s\n"), (long long)sw_json_int(result, "case"),
            sw_label(sw_json_text(result, "state")));
}

/* ---- case sample -------------------------------------------------------------------------- */

#define SAMPLE(COLUMN)                                                                             \
    COLUMN("do", sw_cell_text(sw_str(kind == SW_SAMPLE_VISIT ? "visit" : "call")), "做什么",       \
           "TO DO", SW_FORMAT_WORD)                                                                \
    COLUMN("area", sw_cell_text(r->area), NULL)                                                    \
    COLUMN("place", sw_cell_text(r->place), "地点", "PLACE")                                       \
    COLUMN("name", sw_cell_text(r->name), "户主", "NAME")                                          \
    COLUMN("household", sw_cell_text(r->household), "户", "HOUSEHOLD")                             \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("causes", sw_cell_json(r->causes), "原因", "CAUSE", .formatter = format_main_cause)

/* Appends the label of a case's main cause. That is the first one, because causes are sorted by
 * points. */
static void format_main_cause(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_str(out, sw_json_text(sw_json_first(row, "causes"), "label"));
}

/* The columns of `case sample`, which draws closed cases at random for rechecking. No column names
 * a cadre, because the purpose is to check on households and not on staff. */
static const struct sw_column sample_columns[] = {SAMPLE(SW_COLUMN)};

static void add_sampled(void *ctx, enum sw_sample kind, const struct sw_case_row *r)
{
    struct sw_call *call = ctx;

    SW_CALL_ROW(call, sample_columns, SAMPLE);
}

static enum sw_status case_sample(struct sw_call *call)
{
    const char *month = sw_arg(call, "month").p;
    struct sw_err err;
    sw_time from = 0, until = 0;

    sw_filter_months(call, month, month, &from, &until);
    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    if (until > sw_realtime())
        sw_call_note(call, _("%s is not over, so the sample may still change"), month);
    return sw_query_sample(call->query, from, until, add_sampled, call, &err) == SW_OK
               ? SW_STATUS_OK
               : sw_call_error(call, &err);
}

static void print_sample(const struct sw_json *result, FILE *out)
{
    sw_rows_print(sample_columns, SW_COUNTOF(sample_columns), sw_json_get(result, "items"), out);
    fprintf(out, _("\nVisit: people said that these cope; do they?\n"
                   "Telephone: did somebody come, did it help, are you content?\n"));
    fprintf(out, _("What a visit found: shouwang case act NUMBER needs_help|not_true --by CADRE "
                   "--reason WHY\n"));
}

#define CASE                                                                                       \
    {                                                                                              \
        "case", "CASE", N_("the case's number"), SW_ARG_NUMBER, "case", .is_required = true,       \
                                                                        .is_positional = true      \
    }

const struct sw_operation sw_case_operations[] = {
    {
        .name = "case list",
        .summary = N_("List the open cases, newest first"),
        .details = N_("With --state, --outcome or --month, closed cases are listed too."),
        .args = SW_ARGS(
            {"state", "STATE", .help = N_("only cases in this state")},
            {"outcome", "OUTCOME", .help = N_("only cases with this outcome")},
            {"level", "LEVEL", .help = N_("only cases of this level")}, SW_ARG_AREA,
            {"owner", "CADRE", N_("only cases of this cadre"), .kind = "cadre"},
            {"month", "MONTH", N_("only cases opened in this month"), .type = SW_ARG_MONTH},
            {"name", "NAME", .help = N_("only households whose head has this surname")},
            {"cause", "CAUSE", .help = N_("only cases with this rule or category as a cause")},
            {"overdue", NULL, N_("only cases past their deadline"), .type = SW_ARG_FLAG},
            {"all", NULL, N_("include closed cases"), .type = SW_ARG_FLAG}),
        .example = "--level orange --area 610999101",
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .audit = "list/cases",
        .handler = case_list,
        SW_COLUMNS(sw_case_columns),
        .default_limit = 50,
    },
    {
        .name = "case show",
        .summary = N_("Show one case with every step and message"),
        .args = SW_ARGS(CASE),
        .example = "100",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        /* `case show` sets no `permission`, so only local callers may run it, because it shows full
         * phone numbers. */
        .handler = case_show,
        SW_COLUMNS(sw_case_columns),
        .render = print_case,
    },
    {
        .name = "case act",
        .summary = N_("Record a cadre's answer or action on a case"),
        .details = N_("Common actions are acknowledged, needs_help, helped, not_true, unreached, "
                      "passed_up and measure; cases.yaml defines which a state allows. pause, "
                      "resume and remind affect only the deadline."),
        .args = SW_ARGS(
            CASE,
            {"act", "ACTION", N_("the action, by its name or Chinese label"), .is_required = true,
             .is_positional = true},
            {"by", "CADRE", N_("the cadre who acts"), .kind = "cadre", .is_required = true},
            SW_ARG_REASON(false), {"measure", "NAME", .help = N_("the help that was given")},
            {"provider", "NAME", .help = N_("who provided the help")},
            {"amount", "YUAN", .help = N_("the value of the help")},
            {"delivered", "DATE", N_("when the help arrived; by default today"),
             .type = SW_ARG_DATE},
            {"category", "KIND",
             .help = N_("the category in which the household is to be monitored")},
            {"until", "DATE", .help = N_("the day on which a pause ends")},
            {"if_state", "STATE", .help = N_("act only if the case is still in this state")}),
        .example = "100 acknowledged --by C1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .refuses_tokens = true,
        .handler = case_act,
        .render = print_new_state,
    },
    {
        .name = "case proof",
        .summary = N_("Print a case's record, with hashes, for the paper file"),
        .details = N_("`shouwang db verify FILE` checks that a saved proof was not altered."),
        .args = SW_ARGS(CASE),
        .example = "100",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .keeps_pseudonyms = true,
        .handler = case_proof,
        .render = sw_proof_print,
    },
    {
        .name = "case sample",
        .summary = N_("Draw a random sample of a month's closed cases for checking"),
        .details = N_("Draws ten households to visit, whose cases ended because informants said "
                      "that they cope, and ten visited households to telephone."),
        .args = SW_ARGS({"month", "MONTH", N_("the month in which the cases ended"), SW_ARG_MONTH,
                         .is_required = true, .is_positional = true}),
        .example = "2026-11",
        .place = SW_RUNS_ON_DATABASE,
        .handler = case_sample,
        SW_COLUMNS(sample_columns),
        .render = print_sample,
    },
    {0},
};
