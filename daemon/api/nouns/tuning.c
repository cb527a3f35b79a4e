/* tuning.c - operations that change parameters on the workbench. A change needs two people, and one
 * person can revert it.
 *
 *   preview ─► propose ─► approve ─► service/activate.c previews again and activates ─► revert
 *
 * A preview runs the rule tests and signs its result, and only a signed change can be proposed. A
 * proposal is an audit record about the current activation, so any other activation ends it.
 * Changes of texts and holidays do not count as activations here.
 *
 * A change that closes orange or red cases takes effect only if each person involved has received
 * the list of these cases from their own preview, and the list is still the same. */
#include "config/config.h"
#include "rules.h"
#include "service/activate.h"
#include "service/rulecheck.h"
#include "workbench.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/utf8.h>
#include <shouwang/explain/preview.h>
#include <shouwang/rules/settings.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>

/* A proposed change of parameters is valid for this long, and an approved one can be reverted for
 * this long. */
#define WEEK (7 * 86400 * SW_SECOND)
enum {
    HOUSEHOLDS_LISTED = 200,
    PROPOSALS_MAX = 20,
    ACTIVATIONS_SHOWN = 10,
    REASON_CHARACTERS = 120
};

/* Decrements the activation number at `ctx` if it is the number of `a`, and `a` changed only
 * settings. */
static void skip_settings(void *ctx, const struct sw_activation *a)
{
    int64_t *number = ctx;

    *number -= a->number == *number && sw_str_is(a->origin, SW_ORIGIN_SETTINGS);
}

/* Returns the number of the newest activation that changed more than settings. It reads the
 * database, so a child process cannot call it. */
static int64_t current_number(struct sw_call *call)
{
    int64_t number = sw_ruleset_activation(sw_call_rules(call));
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    for (int64_t asked = 0; number != asked && !call->has_store_failed;) {
        asked = number;
        call->has_store_failed = q == NULL || sw_query_activations(q, asked + 1, 1, skip_settings,
                                                                   &number, &err) != SW_OK;
    }
    return number;
}

static struct sw_str current_activation(struct sw_call *call)
{
    return sw_arena_printf(&call->arena, "activation/%lld", (long long)current_number(call));
}

/* Returns, as the JSON that rules/tuned.h describes, all changes to parameters and rules that will
 * have been made in the workbench once `changes` is added to the earlier ones. */
static struct sw_str tuned_after(struct sw_call *call, struct sw_str changes, struct sw_diag *diag)
{
    struct sw_buf text = {0};

    sw_tuned_put(sw_call_rules(call), sw_call_parse(call, changes),
                 sw_engine_day(sw_call_engine(call)), &text, diag);
    return sw_buf_move(&text, &call->arena);
}

/* ---- past activations --------------------------------------------------------------------- */

struct history {
    struct sw_call *call;
    /* if not NULL, each past ruleset activation is written to this JSON writer */
    struct sw_jw *w;
    int64_t current;        /* see current_number() */
    bool can_revert;        /* the active rules were approved on the workbench within a week */
    struct sw_str previous; /* digest of the ruleset that was active before the current one */
};

static void read_activation(void *ctx, const struct sw_activation *a)
{
    struct history *h = ctx;
    struct sw_call *call = h->call;
    int64_t ago = h->current - a->number;

    h->can_revert |=
        ago == 0 && sw_str_is(a->origin, "pages") && a->at > sw_call_viewer(call)->now - WEEK;
    if (ago == 1)
        h->previous = sw_arena_str(&call->arena, a->digest);
    if (h->w != NULL && !sw_str_is(a->origin, SW_ORIGIN_SETTINGS))
        sw_jw_value(h->w, SW_OBJECT(call, {"at", sw_call_local_minute(call, a->at)},
                                    {"origin", a->origin}, {"by", a->by}, {"reason", a->reason}));
}

static struct history read_history(struct sw_call *call, struct sw_jw *w)
{
    struct history h = {.call = call, .w = w, .current = current_number(call)};
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    call->has_store_failed |= q == NULL || sw_query_activations(q, h.current + 1, ACTIVATIONS_SHOWN,
                                                                read_activation, &h, &err) != SW_OK;
    return h;
}

/* Sets *tuned to the parameter overrides that were in force before `activation`, so that it can be
 * reverted. Fails unless that is the newest activation and was made in the workbench within the
 * last week. The settings stay as they are now. */
static enum sw_status find_previous_tuned(struct sw_call *call, struct sw_str activation,
                                          struct sw_str *tuned)
{
    struct history h = read_history(call, NULL);
    struct sw_buf bundle = {0};
    struct sw_buf text = {0};
    struct sw_err err;
    enum sw_code rc;

    if (!h.can_revert || !sw_str_eq(activation, current_activation(call)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("only the newest change can be reverted, and only within 7 days"));
    rc = sw_query_bundle(sw_call_database(call), h.previous, &bundle, &err);
    sw_settings_put(sw_call_rules(call),
                    sw_json_text(sw_call_parse(call, sw_buf_move(&bundle, &call->arena)), SW_TUNED),
                    NULL, 0, &text);
    *tuned = sw_buf_move(&text, &call->arena);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

/* ---- previews ----------------------------------------------------------------------------- */

/* Returns a signature that proves that the call's parameter changes were previewed with this
 * result: they affect `concerned` households, and they close the orange and red cases whose list
 * has the confirmation code `ending`. */
static struct sw_str preview_seal(struct sw_call *call, int64_t concerned, struct sw_str ending)
{
    return sw_call_sign(call, "preview %lld %lld %.*s/%.*s",
                        (long long)sw_ruleset_activation(sw_call_rules(call)), (long long)concerned,
                        SW_STR_ARG(ending), SW_STR_ARG(sw_arg(call, "changes")));
}

/* Returns a signature that proves that this caller was shown the orange and red cases that a change
 * of parameters would close. `ending` is the confirmation code, a short hash of that list of
 * cases. */
static struct sw_str seen_proof(struct sw_call *call, struct sw_str ending)
{
    return sw_call_sign(call, "ending %lld %.*s %.*s",
                        (long long)sw_ruleset_activation(sw_call_rules(call)), SW_STR_ARG(ending),
                        SW_STR_ARG(sw_call_viewer(call)->id));
}

/* Returns `ending` if the call's argument "seen" proves that the caller was shown the cases that a
 * change of parameters would close. Otherwise returns an empty string. `ending` is the confirmation
 * code, a short hash of that list of cases. */
static struct sw_str ending_if_seen(struct sw_call *call, struct sw_str ending)
{
    return sw_is_same_secret(sw_arg(call, "seen"), seen_proof(call, ending)) ? ending : SW_STR("");
}

static enum sw_status put_preview(struct sw_call *call, struct sw_ruleset *rules,
                                  bool may_be_proposed)
{
    const struct sw_preview request = {
        .rules = rules, .now = sw_call_viewer(call)->now, .listed = HOUSEHOLDS_LISTED};
    const struct sw_json *preview;
    struct sw_buf text = {0};
    struct sw_str ending;
    struct sw_err err;

    if (sw_engine_preview(sw_call_engine(call), &request, &text, NULL, &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_INVALID, "%s", err.text);
    preview = sw_call_parse(call, sw_buf_view(&text));
    ending = sw_json_text(sw_json_get(preview, "ending"), "code");
    sw_jw_member(&call->w, "seen", seen_proof(call, ending));
    if (may_be_proposed)
        sw_jw_member(
            &call->w, "seal",
            preview_seal(call, sw_json_int(sw_json_get(preview, "households"), "changed"), ending));
    sw_jw_key(&call->w, "preview");
    sw_jw_raw(&call->w, sw_buf_view(&text));
    return SW_STATUS_OK;
}

/* Applies the requested parameter changes to a copy of the rules, runs their tests and writes a
 * preview of the effect. A revert is not tested, because those values were active before. This runs
 * in a child process, so nothing needs to be freed. */
static enum sw_status run_preview(struct sw_call *call)
{
    const struct sw_bundle *active = sw_ruleset_bundle(sw_call_rules(call));
    struct sw_ruleset *rules = NULL;
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    bool reverts = sw_arg(call, "revert").n > 0;
    struct sw_str tuned =
        reverts ? call->child_input : tuned_after(call, sw_arg(call, "changes"), &diag);

    if (diag.errors == 0)
        rules = sw_ruleset_tune(active, tuned, "", &diag);
    for (const struct sw_diagnostic *f = diag.first; f != NULL; f = f->next) {
        if (f->severity == SW_ERROR)
            return sw_call_fail(call, SW_STATUS_INVALID, "%.*s", SW_STR_ARG(f->message));
    }
    if (rules == NULL || sw_str_eq(tuned, sw_bundle_tuned(active)))
        return sw_call_fail(call, SW_STATUS_INVALID, _("these values are already in force"));
    if (!reverts && sw_rules_run_tests(call->api->config->rules, rules, &text) > 0)
        return sw_call_fail(
            call, SW_STATUS_INVALID,
            _("the rules' own tests fail with this change; ask the technical staff:\n%s"), text.p);
    return put_preview(call, rules, !reverts);
}

static enum sw_status tuning_preview(struct sw_call *call)
{
    struct sw_str revert = sw_arg(call, "revert");
    enum sw_status status =
        revert.n > 0 ? find_previous_tuned(call, revert, &call->child_input) : SW_STATUS_OK;

    return status == SW_STATUS_OK ? sw_call_in_child(call, run_preview) : status;
}

/* ---- proposals ---------------------------------------------------------------------------- */

static struct sw_str reason_of(struct sw_call *call)
{
    return sw_utf8_prefix(sw_arg(call, "reason"), REASON_CHARACTERS);
}

static enum sw_status tuning_propose(struct sw_call *call)
{
    int64_t concerned = sw_arg_number(call, "concerned", 0);
    struct sw_str ending = ending_if_seen(call, sw_arg(call, "ending"));

    if (!sw_is_same_secret(sw_arg(call, "seal"), preview_seal(call, concerned, ending)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the rules have changed since the preview; preview again"));
    sw_audit_add(
        call, "proposed", current_activation(call),
        SW_OBJECT(call, {"changes", sw_arg(call, "changes")}, {"reason", reason_of(call)},
                  {"ending", ending},
                  {"concerned", sw_arena_printf(&call->arena, "%lld", (long long)concerned)}));
    return SW_STATUS_OK;
}

static struct sw_str subject_of(struct sw_call *call, const struct sw_audit_row *proposal)
{
    return sw_arena_printf(&call->arena, "proposal/%lld", (long long)proposal->seq);
}

static bool is_open(struct sw_call *call, const struct sw_audit_row *proposal)
{
    return proposal->at > sw_call_viewer(call)->now - WEEK &&
           sw_audit_find(call, "declined", subject_of(call, proposal), 0, 1)->seq == 0;
}

static const struct sw_audit_row *recent_proposals(struct sw_call *call)
{
    return sw_audit_find(call, "proposed", current_activation(call), 0, PROPOSALS_MAX);
}

int64_t sw_tuning_awaiting_approval(struct sw_call *call)
{
    int64_t n = 0;

    for (const struct sw_audit_row *t = recent_proposals(call); t->seq != 0; t++)
        n += is_open(call, t) && !sw_str_eq(t->by, call->viewer->id);
    return n;
}

static enum sw_status tuning_show(struct sw_call *call)
{
    struct history history;

    sw_tunable_put(sw_call_rules(call), sw_engine_day(sw_call_engine(call)), &call->w);
    sw_jw_member(&call->w, "active", current_activation(call));
    sw_jw_list(&call->w, "past");
    history = read_history(call, &call->w);
    sw_jw_end(&call->w);
    sw_jw_flag(&call->w, "can_revert", history.can_revert);
    sw_jw_list(&call->w, "proposals");
    for (const struct sw_audit_row *t = recent_proposals(call); t->seq != 0; t++) {
        if (is_open(call, t))
            sw_audit_put(call, t, &call->w);
    }
    sw_jw_end(&call->w);
    return SW_STATUS_OK;
}

/* Returns the undecided proposal of a parameter change that the argument "proposal" names, or NULL
 * after recording the error. */
static const struct sw_audit_row *named_proposal(struct sw_call *call)
{
    int64_t seq = sw_arg_number(call, "proposal", 0);
    const struct sw_audit_row *t =
        sw_audit_find(call, "proposed", current_activation(call), seq < INT64_MAX ? seq + 1 : 0, 1);

    if (t->seq == seq && is_open(call, t) && !call->has_store_failed)
        return t;
    sw_call_fail(
        call, SW_STATUS_CONFLICT,
        _("this proposal is decided or older than 7 days, or the rules have changed since"));
    return NULL;
}

static enum sw_status tuning_decline(struct sw_call *call)
{
    const struct sw_audit_row *proposal = named_proposal(call);

    if (proposal == NULL)
        return SW_STATUS_CONFLICT;
    sw_audit_add(call, "declined", subject_of(call, proposal), NULL);
    return SW_STATUS_OK;
}

/* Handles `tuning approve`: activates a proposed change of parameters on a second person's
 * approval. The changes are appended to the recorded reason, so that the history shows what a
 * revert would undo. */
static enum sw_status tuning_approve(struct sw_call *call)
{
    const struct sw_audit_row *proposal = named_proposal(call);
    struct sw_activation_request request = {.origin = SW_STR("pages"),
                                            .after = sw_ruleset_activation(sw_call_rules(call)),
                                            .concerned = -1};
    struct sw_diag diag = {0};
    struct sw_buf reason = {0};
    const struct sw_json *data;
    struct sw_viewer proposer;

    if (proposal == NULL)
        return SW_STATUS_CONFLICT;
    if (!sw_viewer_find(sw_call_engine(call), proposal->by, call->viewer->now, &call->arena,
                        &proposer) ||
        (proposer.permissions & SW_PERMISSION_TUNE) == 0)
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("the proposer no longer has this permission; propose the change again"));
    if (proposer.number == call->viewer->number)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("a second person with this permission must approve"));
    data = sw_call_parse(call, proposal->data);
    sw_buf_str(&reason, sw_json_text(data, "reason"));
    sw_changes_put(sw_call_rules(call), sw_call_parse(call, sw_json_text(data, "changes")),
                   &reason);
    request.reason = sw_buf_move(&reason, &call->arena);
    request.by =
        sw_arena_printf(&call->arena, "%s提出，%s同意", proposer.name.p, call->viewer->name.p);
    request.ending = ending_if_seen(call, sw_json_text(data, "ending"));
    request.tuned = tuned_after(call, sw_json_text(data, "changes"), &diag);
    sw_diag_free(&diag);
    sw_str_int(sw_json_text(data, "concerned"), &request.concerned);
    return sw_call_activate(call, request);
}

static enum sw_status tuning_revert(struct sw_call *call)
{
    struct sw_activation_request request = {.origin = SW_STR("rollback"),
                                            .by = call->viewer->name,
                                            .reason = reason_of(call),
                                            .ending = ending_if_seen(call, sw_arg(call, "ending")),
                                            .after = sw_ruleset_activation(sw_call_rules(call)),
                                            .concerned = -1};
    enum sw_status status = find_previous_tuned(call, sw_arg(call, "active"), &request.tuned);

    return status == SW_STATUS_OK ? sw_call_activate(call, request) : status;
}

#define CHANGES(required)                                                                          \
    {                                                                                              \
        "changes", "JSON", N_("new values of parameters, and rules to switch on or off"),          \
            .is_required = (required)                                                              \
    }
#define PROPOSAL                                                                                   \
    {                                                                                              \
        "proposal", "NUMBER", N_("the proposal's \"seq\" in `tuning show`"),                       \
            .type = SW_ARG_NUMBER, .is_required = true, .is_positional = true                      \
    }
#define SEEN                                                                                       \
    {                                                                                              \
        "seen", "PROOF", N_("\"seen\" of the caller's own preview, if orange or red cases close"), \
            .type = SW_ARG_TEXT                                                                    \
    }
#define ENDING                                                                                     \
    {                                                                                              \
        "ending", "CODE", N_("the code of the preview's list of cases that close"),                \
            .type = SW_ARG_TEXT                                                                    \
    }

const struct sw_operation sw_tuning_operations[] = {
    {
        .name = "tuning show",
        .summary = N_("Show the tunable parameters, open proposals and recent changes"),
        .details = N_("One person proposes a change in the workbench, and a second approves it. On "
                      "the command line, edit params.yaml and run `rules reload` instead."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .handler = tuning_show,
    },
    {
        .name = "tuning preview",
        .summary = N_("Show which households a change of parameters would affect"),
        .args = SW_ARGS(CHANGES(false),
                        {"revert", "ACTIVATION", N_("preview reverting this change instead"),
                         .type = SW_ARG_TEXT}),
        .example = "--changes '{\"params\":{\"ask_line\":\"20\"}}'",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .audit = "list/preview",
        .handler = tuning_preview,
    },
    {
        .name = "tuning backtest",
        .summary = N_("Show which families a change of parameters would have missed"),
        .details = N_("This is `rules backtest` for the active rules with some changes. To switch "
                      "off a rule, give {\"rules\":{\"health_cost\":false}}."),
        .args = SW_ARGS(CHANGES(false), SW_ARGS_BACKTEST),
        .example = "--changes '{\"params\":{\"ask_line\":\"20\"}}'",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .is_long = true,
        .permission = SW_PERMISSION_TUNE,
        .audit = "list/backtest",
        .handler = sw_tuning_backtest,
        .render = sw_backtest_render,
        .has_own_csv = true,
    },
    {
        .name = "tuning propose",
        .summary = N_("Propose a previewed change for a second person to approve"),
        .args = SW_ARGS(CHANGES(true), SW_ARG_REASON(true),
                        {"seal", "SEAL", N_("\"seal\" of the preview"), .is_required = true},
                        {"concerned", "N", N_("the number of households that the preview changes"),
                         .type = SW_ARG_NUMBER},
                        ENDING, SEEN),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .handler = tuning_propose,
    },
    {
        .name = "tuning approve",
        .summary = N_("Approve another person's proposal, which then takes effect"),
        .args = SW_ARGS(PROPOSAL, SEEN),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .needs_fresh_login = true,
        .handler = tuning_approve,
    },
    {
        .name = "tuning decline",
        .summary = N_("Decline or withdraw a proposal"),
        .args = SW_ARGS(PROPOSAL),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .handler = tuning_decline,
    },
    {
        .name = "tuning revert",
        .summary = N_("Revert the newest approved change, within 7 days"),
        .details =
            N_("One person is enough, so that a mistake does not wait for a second approval."),
        .args = SW_ARGS(
            {"active", "ACTIVATION", N_("\"active\" in `tuning show`"), .is_required = true},
            SW_ARG_REASON(true), ENDING, SEEN),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .needs_fresh_login = true,
        .handler = tuning_revert,
    },
    {0},
};
