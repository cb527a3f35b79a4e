/* referral.c - records that a family was referred to the office that grants a benefit, or that the
 * office has refused. */
#include "api/daemon.h"
#include "base/text/utf8.h"
#include "core/engine/benefits/referrals.h"
#include "core/model/register/members.h"
#include "office/benefits/benefits.h"
#include "office/register/register.h"

enum { REASON_CHARACTERS = 100 };

/* Returns the claim to a benefit that is not yet received, or NULL. */
static const struct sw_claim *find_open_claim(struct sw_engine *view, uint32_t household,
                                              uint32_t rule, struct sw_str member)
{
    size_t n;
    const struct sw_claim *claims = sw_claims_of(view, household, NULL, &n);

    for (size_t i = 0; i < n; i++) {
        if (claims[i].rule == rule && claims[i].status != CLAIM_RECEIVES &&
            sw_member_is_named(&view->registry, claims[i].person, member))
            return &claims[i];
    }
    return NULL;
}

static void submit(struct sw_call *call, struct sw_engine *view, const struct sw_claim *c,
                   struct sw_str refusal)
{
    const struct sw_str id = sw_household_id(view, c->household);
    struct sw_buf data = {0};
    struct sw_jw w = {.out = &data};

    sw_jw_object(&w);
    sw_jw_member(&w, "benefit", view->rules->rule[c->rule].name);
    if (c->person != SW_NONE)
        sw_jw_member(&w, "member", sw_intern_text(&view->registry.person_id, c->person));
    sw_jw_member(&w, "outcome", sw_str(refusal.n > 0 ? "refused" : "referred"));
    sw_jw_member(&w, "recorder", call->viewer->id);
    if (refusal.n > 0) {
        sw_jw_member_int(&w, "basis", sw_referral_basis(view, c));
        sw_jw_member(&w, "note", refusal);
    }
    sw_jw_end(&w);
    sw_call_submit(call, "benefit.referral", sw_call_subject(call, "household", id),
                   sw_call_parse(call, sw_buf_move(&data, &call->arena)));
}

/* Says when the office's answer is due, or that the referral was already on record. */
static void note_referral(struct sw_call *call, const struct sw_engine *e, const struct sw_claim *c,
                          bool is_new)
{
    const sw_day day =
        call->offline.made_at != 0 ? sw_local_day(e, call->offline.made_at) : e->today;
    const struct sw_civil due = sw_civil_of(day + REFERRAL_ANSWER_DAYS);
    const struct sw_str benefit = e->rules->rule[c->rule].label;

    if (is_new)
        sw_call_note(call, "%.*s已转介，%d月%d日还没有落实就请催问。", SW_STR_ARG(benefit),
                     due.month, due.day);
    else
        sw_call_note(call, "%.*s先前已经转介，没有重复记。", SW_STR_ARG(benefit));
}

enum sw_status sw_benefit_refer(struct sw_call *call, struct sw_str household,
                                struct sw_str benefit, struct sw_str member, struct sw_str refusal)
{
    struct sw_engine *view = sw_call_result(call)->engine;
    const struct sw_str id =
        sw_service_pseudonymise_household(call->api->service, household, &call->arena);
    const uint32_t rule = sw_benefit_find(view->rules, benefit);
    const struct sw_claim *claim;
    enum sw_referral_state state;

    if (sw_viewer_access(view, sw_call_viewer(call), id) < SW_ACCESS_STAFF)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this household does not exist or is not yours"));
    if (rule == SW_NONE)
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("there is no such benefit; `benefit list` shows their names"));
    if (sw_utf8_length(refusal) > REASON_CHARACTERS)
        return sw_call_fail(call, SW_STATUS_INVALID, _("a note has at most %d characters"),
                            REASON_CHARACTERS);
    claim = find_open_claim(view, sw_registry_household(&view->registry, id), rule, member);
    if (claim == NULL)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this benefit is received already, or is not suggested for this "
                              "household or member; open the household's page again"));
    state = sw_referral_of(view, claim).state;
    if (refusal.n > 0 && state == REFERRAL_NONE)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("record the referral first, and then its refusal"));
    if (state != REFERRAL_REFUSED && (refusal.n > 0 || state == REFERRAL_NONE))
        submit(call, view, claim, refusal);
    if (state == REFERRAL_REFUSED)
        sw_call_note(call, _("The refusal is on record. The family can be referred again when its "
                             "situation changes."));
    else if (refusal.n == 0)
        note_referral(call, view, claim, state == REFERRAL_NONE);
    return SW_STATUS_OK;
}

static enum sw_status benefit_refer(struct sw_call *call)
{
    return sw_benefit_refer(call, sw_arg(call, "household"), sw_arg(call, "benefit"),
                            sw_arg(call, "member"), sw_arg(call, "refused"));
}

const struct sw_operation sw_referral_operations[] = {
    {
        .name = "benefit refer",
        .summary = N_("Record that a family was referred for a benefit, or was refused"),
        .details =
            N_("The payer's list confirms a referral; otherwise it becomes a task. A refusal "
               "counts once two people have recorded it."),
        .args =
            SW_ARGS(SW_ARG_HOUSEHOLD,
                    {"benefit", "BENEFIT", N_("the name of the benefit's rule"),
                     .is_required = true, .is_positional = true},
                    {"member", "ID", .help = N_("the member, if the benefit is per person")},
                    {"refused", "REASON", .help = N_("the office has refused, for this reason")}),
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "household",
        .needs_person = true,
        .uses_county_term = true,
        .handler = benefit_refer,
    },
    {0},
};
