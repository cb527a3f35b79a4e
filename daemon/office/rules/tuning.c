/* tuning.c - operations that change parameters and rules on the workbench. Every change needs two
 * people, and so does its reversal. Before go-live, the first administrator sets parameters alone.
 *
 *   rules preview ─► tuning propose ─► review approve ─► loop/reload/activate.c
 *
 * A preview runs the rule tests and signs its result, and only a signed change can be proposed. The
 * proposal is a review item (engine/review/tuning.c), which applies to the rules that are active
 * when it is approved. Changes of texts and holidays do not count as activations here. */
#include "api/access/audit.h"
#include "api/access/totp.h"
#include "api/daemon.h"
#include "base/crypto/crypt.h"
#include "base/text/utf8.h"
#include "core/engine/lifecycle/setup.h"
#include "core/rules/describe/describe.h"
#include "core/rules/param_order.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include "office/rules/rule_form.h"
#include "office/rules/rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/activate.h"
#include "service/store/query.h"

/* An approved change of parameters can be reverted for this long. */
#define WEEK (7 * 86400 * SW_SECOND)
enum { ACTIVATIONS_SHOWN = 10, REASON_CHARACTERS = 120 };

/* ---- past activations ------------------------------------------------------------------------ */

/* The newest activation that changed more than settings. */
struct newest {
    int64_t number;
    sw_time approved; /* when two people approved it; 0 if it came about otherwise */
};

static void skip_settings(void *ctx, const struct sw_activation *a)
{
    struct newest *n = ctx;

    if (a->number != n->number)
        return;
    n->number -= sw_str_is(a->origin, SW_ORIGIN_SETTINGS);
    n->approved = sw_str_is(a->origin, "pages") ? a->at : 0;
}

/* Finds that activation. It reads the database, so a child process cannot call it. */
static struct newest find_newest(struct sw_call *call)
{
    struct newest n = {.number = sw_ruleset_activation(sw_call_rules(call))};
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    for (int64_t asked = 0; n.number != asked && !call->has_store_failed;) {
        asked = n.number;
        call->has_store_failed =
            q == NULL || sw_query_activations(q, asked + 1, 1, skip_settings, &n, &err) != SW_OK;
    }
    return n;
}

static bool can_revert(struct sw_call *call, struct newest n)
{
    return n.approved > sw_call_viewer(call)->now - WEEK;
}

static enum sw_status read_previous(struct sw_call *call, int64_t number, struct sw_str *tuned)
{
    const struct newest newest = find_newest(call);

    if (!can_revert(call, newest) || number != newest.number - 1)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("only the newest change can be reverted, and only within 7 days"));
    return sw_call_restored_tuning(call, number, tuned);
}

enum sw_status sw_tuning_previous(struct sw_call *call, int64_t number, struct sw_str *tuned)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; number > 0 && (item = sw_review_at(sw_call_engine(call), i)) != NULL;
         i++) {
        if (item->state == SW_REVIEW_WAITING && strcmp(item->kind, SW_TUNING_REVIEW) == 0 &&
            sw_tuning_proposal_of(item, &call->arena).rollback == number)
            return sw_call_restored_tuning(call, number, tuned);
    }
    return read_previous(call, number, tuned);
}

/* ---- the signature of a preview -------------------------------------------------------------- */

struct sw_str sw_tuning_seal(struct sw_call *call, struct sw_tuning_proposal p)
{
    return sw_call_sign(call, "preview %lld %lld %lld %.*s",
                        (long long)sw_ruleset_activation(sw_call_rules(call)),
                        (long long)p.rollback, (long long)p.concerned, SW_STR_ARG(p.changes));
}

/* ---- proposals ---------------------------------------------------------------------------- */

static struct sw_str reason_of(struct sw_call *call)
{
    return sw_utf8_prefix(sw_arg(call, "reason"), REASON_CHARACTERS);
}

/* Sets *tuned to the tuned.json that a proposal would make active now. */
static enum sw_status read_outcome(struct sw_call *call, struct sw_tuning_proposal p,
                                   struct sw_str *tuned)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};

    if (p.rollback != 0)
        return sw_call_restored_tuning(call, p.rollback, tuned);
    sw_tuning_put(sw_call_rules(call), sw_call_parse(call, p.changes),
                  sw_engine_day(sw_call_engine(call)), &text, &diag);
    *tuned = sw_buf_move(&text, &call->arena);
    return sw_call_take_errors(call, &diag);
}

static enum sw_status fail_as_outdated(struct sw_call *call)
{
    return sw_call_fail(call, SW_STATUS_CONFLICT,
                        _("the rules have changed since the preview; preview again"));
}

/* Activates a change of the first administrator, who has nobody yet to approve it. */
static enum sw_status activate_in_setup(struct sw_call *call, struct sw_tuning_proposal p)
{
    struct sw_activation_request request = {.origin = SW_STR("pages"),
                                            .by = call->viewer->id,
                                            .after = sw_ruleset_activation(sw_call_rules(call)),
                                            .concerned = -1};
    const struct sw_json *changes = sw_call_parse(call, p.changes);
    const struct sw_str unknown = sw_changes_unknown(sw_call_rules(call), changes);
    const enum sw_status status = read_outcome(call, p, &request.tuned);

    if (status != SW_STATUS_OK)
        return status;
    if (unknown.n > 0)
        return sw_call_fail(call, SW_STATUS_INVALID, _("there is no parameter or rule \"%.*s\""),
                            SW_STR_ARG(unknown));
    request.reason = reason_of(call);
    return sw_call_activate(call, request);
}

/* Returns what the tuned.json `tuned` would change, as a list of field_changes.h. */
static struct sw_str changes_by(struct sw_call *call, struct sw_str tuned)
{
    const struct sw_ruleset *active = sw_call_rules(call);
    struct sw_diag diag = {0};
    struct sw_ruleset *proposed =
        sw_ruleset_tune(sw_ruleset_bundle(active), tuned, call->api->config->rules, &diag);
    const struct sw_str changes =
        proposed == NULL ? SW_STR("") : sw_ruleset_changes(active, proposed, &call->arena);

    sw_ruleset_free(proposed);
    sw_diag_free(&diag);
    return changes;
}

static enum sw_status tuning_propose(struct sw_call *call)
{
    const struct sw_tuning_proposal p = {.changes = sw_arg(call, "changes"),
                                         .rollback = sw_arg_number(call, "rollback", 0),
                                         .concerned = sw_arg_number(call, "concerned", 0)};
    const struct sw_json *changes = sw_call_parse(call, p.changes);
    char key[SW_MATCH_SIZE];
    enum sw_status status;
    struct sw_str tuned;

    if (sw_is_first_administrator(sw_call_engine(call), call->account) && p.rollback == 0 &&
        sw_json_first(changes, "rules") == NULL && sw_json_get(changes, "local") == NULL)
        return activate_in_setup(call, p);
    if (!sw_is_same_secret(sw_arg(call, "seal"), sw_tuning_seal(call, p)))
        return fail_as_outdated(call);
    status = read_outcome(call, p, &tuned);
    if (status != SW_STATUS_OK)
        return status;
    sw_match_id_format(sw_tuning_fingerprint(sw_call_rules(call), tuned), key);
    sw_call_submit(call, SW_TUNING_PROPOSE, sw_arena_printf(&call->arena, "tuning/%s", key),
                   SW_OBJECT(call, {"by", call->viewer->id}, {"reason", reason_of(call)},
                             {"changes", p.changes}, {"rollback", sw_arg(call, "rollback")},
                             {"concerned", sw_arg(call, "concerned")},
                             {"values", changes_by(call, tuned)}));
    return SW_STATUS_OK;
}

/* Looks up an item's author. Returns false unless that is a person who may still tune. */
static bool find_author(struct sw_call *call, const struct sw_review_item *item,
                        struct sw_viewer *author)
{
    const struct sw_engine *e = sw_call_engine(call);

    return item->author.cadre != SW_NONE &&
           sw_viewer_find(e, sw_intern_text(&sw_engine_registry(e)->cadre_id, item->author.cadre),
                          call->viewer->now, &call->arena, author) &&
           (author->permissions & SW_PERMISSION_TUNE) != 0;
}

/* Activates the change whose approval the engine has just accepted. Its recorded reason names the
 * author. */
static enum sw_status activate_approved(struct sw_call *call)
{
    const struct sw_review_item *item =
        sw_review_find(sw_call_engine(call), sw_arg_number(call, "review", 0));
    struct sw_activation_request request = {.by = call->viewer->id,
                                            .after = sw_ruleset_activation(sw_call_rules(call))};
    struct sw_tuning_proposal p;
    struct sw_viewer author;

    if (item == NULL || item->state != SW_REVIEW_WAITING)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this item no longer waits for a decision"));
    if (!find_author(call, item, &author))
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("the proposer no longer has this permission; propose the change again"));
    p = sw_tuning_proposal_of(item, &call->arena);
    if (read_outcome(call, p, &request.tuned) != SW_STATUS_OK ||
        sw_tuning_fingerprint(sw_call_rules(call), request.tuned) != item->key)
        return fail_as_outdated(call);
    request.reason = sw_arena_printf(&call->arena, "%s提出：%s", author.name.p,
                                     item->text == NULL ? "" : item->text);
    request.origin = sw_str(p.rollback != 0 ? "rollback" : "pages");
    request.concerned = p.concerned;
    request.review = item->number;
    return sw_call_activate(call, request);
}

static enum sw_status fail_without_person(struct sw_call *call)
{
    return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                        _("only a person who is logged in to the workbench may do this"));
}

enum sw_status sw_tuning_decide(struct sw_call *call)
{
    const bool approves = strcmp(call->op->event, SW_REVIEW_APPROVE) == 0;
    enum sw_status status = SW_STATUS_OK;

    if (call->caller != SW_CALLER_PERSON && approves)
        return fail_without_person(call);
    if (call->caller == SW_CALLER_PERSON &&
        (call->api->config->pages.totp & SW_PERMISSION_TUNE) != 0)
        status = sw_totp_require(call);
    if (status != SW_STATUS_OK)
        return status;
    if (approves)
        sw_call_then(call, activate_approved);
    return sw_call_event_command(call);
}

/* ---- checking a draft --------------------------------------------------------------------- */

#define DIAGNOSTIC(FIELD, FIELD_IF)                                                                \
    FIELD("is_error", BOOLEAN, d->severity == SW_ERROR, "错误", "ERROR")                           \
    FIELD_IF(is_local && d->at.line > 0, "line", INTEGER, d->at.line, "行", "LINE",                \
             "The line of local.yaml, counted from 1.")                                            \
    FIELD_IF(is_local && d->at.column > 0, "column_number", INTEGER, d->at.column, "列", "COLUMN") \
    FIELD("text", TEXT, d->message, "说明", "TEXT")

static const struct sw_result_type diagnostic_type = {"RuleDiagnostic", SW_FIELDS(DIAGNOSTIC)};

/* Writes all errors, and the warnings that are not about another file. */
static void put_diagnostics(const struct sw_result *out, const struct sw_diag *diag)
{
    for (const struct sw_diagnostic *d = diag->first; d != NULL; d = d->next) {
        const bool is_local = sw_str_is(d->at.file, SW_LOCAL_RULES);

        if (is_local || d->at.file.n == 0 || d->severity == SW_ERROR)
            SW_PUT_OBJECT(out, DIAGNOSTIC);
    }
}

#define CHECK(FIELD, FIELD_IF)                                                                     \
    FIELD("diagnostics", LIST(OBJECT(diagnostic_type)), put_diagnostics(out, &diag), "问题",       \
          "PROBLEMS")                                                                              \
    FIELD_IF(changed != NULL, "text", TEXT, sw_buf_view(&difference), "改动", "CHANGES",           \
             "The changes in plain Chinese. Left out after an error.")                             \
    FIELD_IF(changed != NULL && form.n > 0, "draft", TEXT, changes,                                \
             .description = "The changes that the form asks for, to be previewed and proposed.")

/* Handles `tuning check` in a child process, because a draft may be slow to compile and test. */
static enum sw_status check_draft(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    struct sw_diag diag = {0};
    struct sw_buf difference = {0};
    const struct sw_str form = sw_arg(call, "form");
    struct sw_str changes = sw_arg(call, "changes");
    struct sw_ruleset *changed = NULL;

    if (form.n > 0)
        changes = sw_rule_form_changes(out, sw_call_parse(call, form), &diag);
    if (diag.errors == 0)
        changed = sw_changed_rules(out->rules, sw_call_parse(call, changes),
                                   sw_engine_day(out->engine), &diag);
    if (changed != NULL) {
        sw_check_changed_order(changed, out->rules, sw_engine_day(out->engine), &diag);
        sw_ruleset_compare(out->rules, changed, &difference);
    }
    SW_PUT_FIELDS(out, CHECK);
    sw_buf_free(&difference);
    sw_diag_free(&diag);
    sw_ruleset_free(changed);
    return SW_STATUS_OK;
}

static enum sw_status tuning_check(struct sw_call *call)
{
    return sw_call_in_child(call, check_draft);
}

/* ---- showing and reverting ---------------------------------------------------------------- */

static void put_activation(void *call, const struct sw_activation *a)
{
    const struct sw_result *out = sw_call_result(call);

    if (!sw_str_is(a->origin, SW_ORIGIN_SETTINGS))
        SW_PUT(out, OBJECT(sw_activation_type), sw_activation_put(out, a));
}

static void put_activations(struct sw_call *call, int64_t newest)
{
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    call->has_store_failed |=
        q == NULL ||
        sw_query_activations(q, newest + 1, ACTIVATIONS_SHOWN, put_activation, call, &err) != SW_OK;
}

#define LOCAL_FILE(FIELD, FIELD_IF)                                                                \
    FIELD("text", TEXT, local.value, NULL)                                                         \
    FIELD("version", TEXT, local.version, .description = "A change must name this version.")       \
    FIELD("is_edited", BOOLEAN, local.is_edited,                                                   \
          .description = "The text comes from the workbench, and not from the rule folder.")

static const struct sw_result_type local_file_type = {"LocalRuleFile", SW_FIELDS(LOCAL_FILE)};

static void put_local_file(const struct sw_result *out, struct sw_setting_state local)
{
    SW_PUT_FIELDS(out, LOCAL_FILE);
}

#define TUNING(FIELD, FIELD_IF)                                                                    \
    FIELD("activation", INTEGER, newest.number, "第几次启用", "ACTIVATION")                        \
    FIELD_IF(can_revert(call, newest), "rollback_activation", INTEGER, newest.number - 1,          \
             .description = "The activation to which `tuning propose` may return.")                \
    FIELD("tunable_parameters", LIST(OBJECT(sw_parameter_type)),                                   \
          sw_parameters_put(out, sw_engine_day(out->engine)), "参数", "PARAMETERS")                \
    FIELD("tunable_rules", LIST(OBJECT(sw_tunable_rule_type)),                                     \
          sw_tunable_rules_put(out, sw_arg(call, "rule")), "规则", "RULES")                        \
    FIELD("local_file", OBJECT(local_file_type),                                                   \
          put_local_file(out, sw_local_file(out->rules, &call->arena)), NULL)                      \
    FIELD("activations", LIST(OBJECT(sw_activation_type)), put_activations(call, newest.number),   \
          "调整记录", "LATEST CHANGES")

static enum sw_status tuning_show(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    const struct newest newest = find_newest(call);

    SW_PUT_FIELDS(out, TUNING);
    return SW_STATUS_OK;
}

#define CHOICES(FIELD, FIELD_IF)                                                                   \
    FIELD("form_choices", LIST(OBJECT(sw_form_choice_type)), sw_form_choices_put(out), "选项",     \
          "CHOICES")

static enum sw_status tuning_choices(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);

    SW_PUT_FIELDS(out, CHOICES);
    return SW_STATUS_OK;
}

const struct sw_operation sw_tuning_operations[] = {
    {
        .name = "tuning show",
        .summary = N_("Show the tunable parameters and recent changes"),
        .details = N_("One person proposes a change in the workbench, and a second approves it. On "
                      "the command line, edit the rule files and run `rules reload` instead."),
        .args =
            SW_ARGS({"rule", "NAME", .help = N_("add this rule's description, source and form")}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .handler = tuning_show,
        .result = SW_RESULT(TUNING),
    },
    {
        .name = "tuning choices",
        .summary = N_("List the choices of the rule form for which the county has data"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_TUNE,
        .handler = tuning_choices,
        .result = SW_RESULT(CHOICES),
    },
    {
        .name = "tuning check",
        .summary = N_("Check changes of rules, and describe them in Chinese"),
        .details = N_(
            "A new text of local.yaml is given as {\"local\":{\"text\":TEXT,\"version\":VERSION}}, "
            "with the version from `tuning show`. Only the tests in that file are run."),
        .args =
            SW_ARGS(SW_ARG_CHANGES,
                    {"form", "JSON",
                     .help = N_("instead of changes, a filled rule form; see `tuning choices`")}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .accepts_post = true,
        .permission = SW_PERMISSION_TUNE,
        .handler = tuning_check,
        .result = SW_RESULT(CHECK),
    },
    {
        .name = "tuning propose",
        .summary = N_("Propose a previewed change for a second person to approve"),
        .args =
            SW_ARGS(SW_ARG_CHANGES,
                    {"rollback", "NUMBER", N_("the activation to return to, instead of changes"),
                     .type = SW_ARG_NUMBER},
                    SW_ARG_REASON(true),
                    {"seal", "SEAL", N_("\"seal\" of the preview"), .type = SW_ARG_TEXT},
                    {"concerned", "N", N_("the number of households that the preview changes"),
                     .type = SW_ARG_NUMBER}),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .handler = tuning_propose,
    },
    {0},
};
