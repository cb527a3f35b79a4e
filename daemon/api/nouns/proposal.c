/* proposal.c - operations on proposals: changes of staff that wait for a second person. The engine
 * decides whose approval counts. */
#include <shouwang/api/audit.h>
#include <shouwang/api/staff.h>
#include <shouwang/engine/setup.h>

struct sw_str sw_call_party(struct sw_call *call)
{
    return call->caller == SW_CALLER_LOCAL
               ? SW_STR("operator")
               : sw_arena_printf(&call->arena, "account/%s", call->viewer->id.p);
}

bool sw_party_acts_alone(const struct sw_engine *e, struct sw_str party)
{
    return sw_str_is(party, "operator") ||
           (sw_str_drop_front(&party, "account/") && sw_is_first_administrator(e, party));
}

static bool acts_alone(struct sw_call *call)
{
    return sw_party_acts_alone(sw_call_engine(call), sw_call_party(call));
}

static struct sw_approver approver_of(struct sw_call *call)
{
    return (struct sw_approver){acts_alone(call),
                                call->caller == SW_CALLER_PERSON ? call->viewer->id : SW_STR("")};
}

/* ---- showing proposals -------------------------------------------------------------------- */

static enum sw_status proposal_list(struct sw_call *call)
{
    struct sw_approver reader = approver_of(call);

    return sw_call_list_from(call, &reader);
}

/* Returns the proposal that the argument names, or NULL after recording the error. */
static const struct sw_proposal *find_proposal(struct sw_call *call)
{
    const struct sw_proposal *p = NULL;
    uint64_t id;

    if (sw_match_id_parse(sw_arg(call, "proposal"), &id))
        p = sw_proposal_find(sw_call_engine(call), id);
    if (p == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such proposal"));
    return p;
}

/* Returns a text that differs for proposals with different rows. The id alone does not identify the
 * rows, because a sender can withdraw a proposal and send another one with the same id. */
static struct sw_str version_of(struct sw_call *call, const struct sw_proposal *p)
{
    struct sw_hash_key key = sw_engine_registry(sw_call_engine(call))->key;
    uint64_t hash = 0;

    for (uint32_t i = 0; i < p->bodies.count; i++) {
        struct sw_str body = sw_intern_text(&p->bodies, i);

        hash += sw_siphash(key, body.p, body.n);
    }
    return sw_call_sign(call, "version %llu", (unsigned long long)hash);
}

#define VERSION(FIELD, FIELD_IF) FIELD("version", TEXT, version_of(call, p), NULL)

static enum sw_status proposal_show(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    if (sw_call_needs_child(call))
        return sw_call_in_child(call, proposal_show);
    sw_proposal_put(sw_call_result(call), p, approver_of(call));
    SW_PUT_FIELDS(sw_call_result(call), VERSION);
    return sw_call_list_from(call, &p);
}

/* ---- deciding ----------------------------------------------------------------------------- */

static enum sw_status report(struct sw_call *call, const struct sw_proposal *p)
{
    sw_proposed_put(sw_call_result(call), p);
    if (p == NULL)
        return SW_STATUS_OK;
    if (p->state == SW_PROPOSAL_WAITING)
        sw_call_note(call, "%s",
                     sw_proposal_lacks(p) == 1
                         ? _("Saved. It takes effect when another county officer has approved it.")
                         : _("Saved. It takes effect when two county officers have approved it."));
    else if (p->state == SW_PROPOSAL_DECLINED)
        sw_call_note(call, _("Declined. Nothing was changed."));
    else if (p->skipped > 0)
        sw_call_note(call,
                     _("In effect, except for %u changes whose entries somebody else had changed "
                       "meanwhile. Check those and enter them again."),
                     p->skipped);
    else
        sw_call_note(call, _("The change is in effect."));
    return SW_STATUS_OK;
}

static enum sw_status report_own(struct sw_call *call)
{
    return report(call, sw_proposal_find(sw_call_engine(call), sw_call_proposal(call)));
}

static enum sw_status report_named(struct sw_call *call)
{
    return report(call, find_proposal(call));
}

static struct sw_str subject_of(struct sw_call *call, const struct sw_proposal *p)
{
    char id[SW_MATCH_SIZE];

    sw_match_id_format(p->id, id);
    return sw_arena_printf(&call->arena, "proposal/%s", id);
}

static void submit_approval(struct sw_call *call, const struct sw_proposal *p, int64_t rows)
{
    sw_call_submit(call, SW_PROPOSAL_APPROVE, subject_of(call, p),
                   SW_OBJECT(call, {"by", sw_call_party(call)},
                             {"rows", sw_arena_printf(&call->arena, "%lld", (long long)rows)},
                             {"alone", sw_str(acts_alone(call) ? "true" : "")}));
}

enum sw_status sw_call_conclude_proposal(struct sw_call *call)
{
    const struct sw_proposal *p = sw_proposal_find(sw_call_engine(call), sw_call_proposal(call));

    if (p == NULL)
        sw_call_note(call, _("The register says this already; nothing was changed."));
    if (p == NULL || !sw_may_approve(sw_call_engine(call), p, approver_of(call)))
        return report(call, p);
    submit_approval(call, p, p->rows.n);
    sw_call_then(call, report_own);
    return SW_STATUS_OK;
}

static enum sw_status proposal_approve(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    if (p->state == SW_PROPOSAL_WAITING && sw_arg(call, "version").n > 0 &&
        !sw_str_eq(sw_arg(call, "version"), version_of(call, p)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this proposal has changed; read it again before approving"));
    submit_approval(call, p, sw_arg_number(call, "rows", 0));
    sw_call_then(call, report_named);
    return SW_STATUS_OK;
}

static enum sw_status proposal_decline(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_call_submit(
        call, SW_PROPOSAL_DECLINE, subject_of(call, p),
        SW_OBJECT(call, {"by", sw_call_party(call)}, {"reason", sw_arg(call, "reason")}));
    sw_call_then(call, report_named);
    return SW_STATUS_OK;
}

#define ID SW_ARG_ID("proposal", "PROPOSAL", N_("the id in `proposal list`"))

const struct sw_operation sw_proposal_operations[] = {
    {
        .name = "proposal list",
        .summary = N_("List the changes of staff that wait for a second person"),
        .details = N_("A change of phones, posts, stand-ins or assignments waits here if it comes "
                      "from a form, an upload, the inbox, a feed or an API token. Two county "
                      "officers must agree, of whom a proposing officer is the first."),
        .example = "",
        .permission = SW_PERMISSION_RESOLVE,
        .handler = proposal_list,
        .resource = &sw_proposal_resource,
    },
    {
        .name = "proposal show",
        .summary = N_("List the changes in one proposal, phones and posts first"),
        .args = SW_ARGS(ID),
        .example = "kfhcbdnemoap",
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/staff",
        .handler = proposal_show,
        .resource = &sw_staff_change_resource,
        .result = &(const struct sw_result_type){.base = &sw_proposal_type, SW_FIELDS(VERSION)},
    },
    {
        .name = "proposal approve",
        .summary = N_("Approve all changes in a proposal"),
        .details = N_("The operator on the machine needs no second person. A change is skipped if "
                      "its entry has changed since it was proposed."),
        .args = SW_ARGS(ID,
                        {"rows", "N", N_("the number of changes that you have read"), SW_ARG_NUMBER,
                         .is_required = true},
                        {"version", "VERSION",
                         N_("approve only if `proposal show` still gives this version"),
                         .type = SW_ARG_TEXT}),
        .example = "kfhcbdnemoap --rows 1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .handler = proposal_approve,
        .result = &sw_proposed_type,
    },
    {
        .name = "proposal decline",
        .summary = N_("Decline or withdraw a proposal"),
        .args = SW_ARGS(ID, SW_ARG_REASON(true)),
        .example = "kfhcbdnemoap --reason 号码不对",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = proposal_decline,
        .result = &sw_proposed_type,
    },
    {0},
};
