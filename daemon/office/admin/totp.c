/* totp.c - operations on authenticator apps. api/access/totp.c checks their codes. */
#include "api/access/totp.h"

static enum sw_status totp_enrol(struct sw_call *call)
{
    return sw_totp_offer(call, SW_STR(""));
}

static enum sw_status totp_verify(struct sw_call *call)
{
    return sw_totp_verify(call, sw_arg(call, "code"), sw_arg(call, "ticket"));
}

static enum sw_status totp_reset(struct sw_call *call)
{
    return sw_totp_reset(call, sw_arg(call, "cadre"), sw_arg(call, "reason"));
}

const struct sw_operation sw_totp_operations[] = {
    {
        .name = "totp reset",
        .summary = N_("Remove another person's authenticator app, so that a new one can be set up"),
        .args = SW_ARGS(SW_ARG_CADRE, SW_ARG_REASON(true)),
        .example = "C2 --reason 换了手机",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .handler = totp_reset,
    },
    {
        .name = "totp enrol",
        .summary = N_("Get a secret for an authenticator app, to confirm with `totp verify`"),
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH | SW_PERMISSION_AUDIT,
        .filters_by_area = true,
        .needs_fresh_login = true,
        .needs_person = true,
        .handler = totp_enrol,
        .result = &sw_totp_offer_type,
    },
    {
        .name = "totp verify",
        .summary = N_("Enter a code of the authenticator app, which counts for 15 minutes"),
        .args = SW_ARGS({"code", "CODE", N_("the six digits that the app shows"),
                         .is_required = true, .is_positional = true},
                        {"ticket", "TICKET", N_("the ticket of `totp enrol`, with the first code"),
                         .type = SW_ARG_TEXT}),
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH | SW_PERMISSION_AUDIT,
        .filters_by_area = true,
        .needs_person = true,
        .handler = totp_verify,
    },
    {0},
};
