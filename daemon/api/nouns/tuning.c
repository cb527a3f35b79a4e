/* tuning.c - operations that change parameters on the workbench. A change needs two people, and one
 * person can revert it.
 *
 *   rules preview ─► propose ─► approve ─► service/activate.c activates ─► rules rollback
 *
 * A preview runs the rule tests and signs its result, and only a signed change can be proposed. A
 * proposal is an audit record about the current activation, so any other activation ends it.
 * Changes of texts and holidays do not count as activations here.
 *
 * A change that closes orange or red cases takes effect only if each person involved has received
 * the list of these cases from their own preview, and the list is still the same. */
#include "rules.h"
#include "service/activate.h"
#include "workbench.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/utf8.h>
#include <shouwang/rules/settings.h>
#include <shouwang/store/query.h>
#include <shouwang/view/activation.h>
#include <shouwang/view/parameter.h>

/* A proposed change of parameters is valid for this long, and an approved one can be reverted for
 * this long. */
#define WEEK (7 * 86400 * SW_SECOND)
enum { PROPOSALS_MAX = 20, ACTIVATIONS_SHOWN = 10, REASON_CHARACTERS = 120 };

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

static struct sw_str current_activation(struct sw_call *call)
{
    return sw_arena_printf(&call->arena, "activation/%lld", (long long)find_newest(call).number);
}

static bool can_revert(struct sw_call *call, struct newest n)
{
    return n.approved > sw_call_viewer(call)->now - WEEK;
}

enum sw_status sw_tuning_previous(struct sw_call *call, int64_t number, struct sw_str *tuned)
{
    const struct newest newest = find_newest(call);

    if (!can_revert(call, newest) || number != newest.number - 1)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("only the newest change can be reverted, and only within 7 days"));
    return sw_call_restored_tuning(call, number, tuned);
}

/* ---- the signatures of a preview ------------------------------------------------------------- */

struct sw_str sw_tuning_seal(struct sw_call *call, int64_t concerned, struct sw_str ending)
{
    return sw_call_sign(call, "preview %lld %lld %.*s/%.*s",
                        (long long)sw_ruleset_activation(sw_call_rules(call)), (long long)concerned,
                        SW_STR_ARG(ending), SW_STR_ARG(sw_arg(call, "changes")));
}

struct sw_str sw_tuning_seen_proof(struct sw_call *call, struct sw_str ending)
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
    return sw_is_same_secret(sw_arg(call, "seen"), sw_tuning_seen_proof(call, ending)) ? ending
                                                                                       : SW_STR("");
}

/* ---- proposals ---------------------------------------------------------------------------- */

static struct sw_str reason_of(struct sw_call *call)
{
    return sw_utf8_prefix(sw_arg(call, "reason"), REASON_CHARACTERS);
}

static enum sw_status tuning_propose(struct sw_call *call)
{
    int64_t concerned = sw_arg_number(call, "concerned", 0);
    struct sw_str ending = ending_if_seen(call, sw_arg(call, "end_cases"));

    if (!sw_is_same_secret(sw_arg(call, "seal"), sw_tuning_seal(call, concerned, ending)))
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

#define PROPOSED(FIELD, FIELD_IF)                                                                  \
    FIELD("tuning_proposal", INTEGER, t->seq, "编号", "PROPOSAL")                                  \
    FIELD("at", INSTANT, t->at, "时间", "WHEN")                                                    \
    FIELD("by", TEXT, name.n > 0 ? name : t->by, "提出人", "BY")                                   \
    FIELD("is_own", BOOLEAN, sw_str_eq(t->by, sw_audit_author(call)), NULL)                        \
    FIELD("draft", TEXT, sw_json_text(data, "changes"), "调整", "CHANGES",                         \
          "The changes, as `rules preview` takes them.")                                           \
    FIELD("reason", TEXT, sw_json_text(data, "reason"), "原因", "REASON")                          \
    FIELD("household_count", INTEGER, concerned_in(data), "影响户数", "HOUSEHOLDS")                \
    FIELD_IF(sw_json_get(data, "ending") != NULL, "code", TEXT, sw_json_text(data, "ending"),      \
             .description = "The code of the list of orange and red cases that close.")

static const struct sw_result_type proposal_type = {"TuningProposal", SW_FIELDS(PROPOSED)};

/* Returns the number of households that a proposal affected when it was made. */
static int64_t concerned_in(const struct sw_json *data)
{
    int64_t n;

    return sw_str_int(sw_json_text(data, "concerned"), &n) ? n : 0;
}

static void put_proposals(struct sw_call *call)
{
    for (const struct sw_audit_row *t = recent_proposals(call); t->seq != 0; t++) {
        const struct sw_json *data = sw_call_parse(call, t->data);
        struct sw_str name = sw_cadre_name(sw_call_engine(call), t->by);

        if (is_open(call, t))
            SW_PUT_OBJECT(sw_call_result(call), PROPOSED);
    }
}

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

#define TUNING(FIELD, FIELD_IF)                                                                    \
    FIELD("activation", INTEGER, newest.number, "第几次启用", "ACTIVATION")                        \
    FIELD_IF(can_revert(call, newest), "rollback_activation", INTEGER, newest.number - 1,          \
             .description =                                                                        \
                 "The activation to which one person may return with `rules rollback`.")           \
    FIELD("tunable_parameters", LIST(OBJECT(sw_parameter_type)),                                   \
          sw_parameters_put(out, sw_engine_day(out->engine)), "参数", "PARAMETERS")                \
    FIELD("tunable_rules", LIST(OBJECT(sw_tunable_rule_type)), sw_tunable_rules_put(out), "规则",  \
          "RULES")                                                                                 \
    FIELD("activations", LIST(OBJECT(sw_activation_type)), put_activations(call, newest.number),   \
          "调整记录", "LATEST CHANGES")                                                            \
    FIELD("tuning_proposals", LIST(OBJECT(proposal_type)), put_proposals(call), "待审批",          \
          "OPEN PROPOSALS")

static enum sw_status tuning_show(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    const struct newest newest = find_newest(call);

    SW_PUT_FIELDS(out, TUNING);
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
                                            .after = sw_ruleset_activation(sw_call_rules(call))};
    struct sw_diag diag = {0};
    struct sw_buf reason = {0};
    struct sw_buf tuned = {0};
    const struct sw_json *data, *changes;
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
    changes = sw_call_parse(call, sw_json_text(data, "changes"));
    sw_buf_str(&reason, sw_json_text(data, "reason"));
    sw_changes_put(sw_call_rules(call), changes, &reason);
    request.reason = sw_buf_move(&reason, &call->arena);
    request.by =
        sw_arena_printf(&call->arena, "%s提出，%s同意", proposer.name.p, call->viewer->name.p);
    request.ending = ending_if_seen(call, sw_json_text(data, "ending"));
    sw_tuning_put(sw_call_rules(call), changes, sw_engine_day(sw_call_engine(call)), &tuned, &diag);
    request.tuned = sw_buf_move(&tuned, &call->arena);
    sw_diag_free(&diag);
    request.concerned = concerned_in(data);
    return sw_call_activate(call, request);
}

enum sw_status sw_tuning_rollback(struct sw_call *call)
{
    struct sw_activation_request request = {.origin = SW_STR("rollback"),
                                            .by = sw_arg(call, "by"),
                                            .reason = reason_of(call),
                                            .ending =
                                                ending_if_seen(call, sw_arg(call, "end_cases")),
                                            .after = sw_ruleset_activation(sw_call_rules(call)),
                                            .concerned = -1};
    enum sw_status status;

    if (call->caller != SW_CALLER_PERSON)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("only a person who is logged in to the workbench may do this"));
    status = sw_tuning_previous(call, sw_arg_number(call, "activation", 0), &request.tuned);
    return status == SW_STATUS_OK ? sw_call_activate(call, request) : status;
}

#define PROPOSAL                                                                                   \
    {                                                                                              \
        "proposal", "NUMBER", N_("the proposal's number in `tuning show`"),                        \
            .type = SW_ARG_NUMBER, .is_required = true, .is_positional = true                      \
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
        .result = SW_RESULT(TUNING),
    },
    {
        .name = "tuning propose",
        .summary = N_("Propose a previewed change for a second person to approve"),
        .args = SW_ARGS(SW_ARG_CHANGES(true), SW_ARG_REASON(true),
                        {"seal", "SEAL", N_("\"seal\" of the preview"), .is_required = true},
                        {"concerned", "N", N_("the number of households that the preview changes"),
                         .type = SW_ARG_NUMBER},
                        SW_ARG_END_CASES, SW_ARG_SEEN),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .needs_person = true,
        .handler = tuning_propose,
    },
    {
        .name = "tuning approve",
        .summary = N_("Approve another person's proposal, which then takes effect"),
        .args = SW_ARGS(PROPOSAL, SW_ARG_SEEN),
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
    {0},
};
