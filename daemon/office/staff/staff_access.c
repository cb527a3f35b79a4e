/* staff_access.c - operations on a cadre's access to the pages. */
#include "api/access/audit.h"
#include "api/daemon.h"
#include "service/config/config.h"

/* Looks up the cadre that the argument "cadre" names and stores that person in call->viewer.
 * Fails if there is none or, with `needs_duties`, if
 * the cadre is not responsible for a household or an area today. */
static enum sw_status find_cadre(struct sw_call *call, bool needs_duties)
{
    struct sw_viewer cadre;

    if (call->api->pages == NULL)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("there are no pages: the configuration lacks pages:"));
    if (!sw_viewer_find(sw_call_engine(call), sw_arg(call, "cadre"), sw_call_viewer(call)->now,
                        &call->arena, &cadre) &&
        (needs_duties || cadre.id.n == 0))
        return sw_call_fail(
            call, SW_STATUS_NOT_FOUND,
            _("no cadre with this id or phone is responsible for a household or area today"));
    sw_call_set_viewer(call, &cadre);
    return SW_STATUS_OK;
}

#define CODE(FIELD, FIELD_IF) FIELD("code", TEXT, sw_str(code), NULL)

/* Handles `staff login-code`: issues a code with which the cadre can log in to the pages. Its audit
 * record also lifts the lock that an earlier `staff logout` put on the phone. */
static enum sw_status staff_login_code(struct sw_call *call)
{
    enum sw_status status = find_cadre(call, true);
    const struct sw_viewer *cadre = call->viewer;
    const char *code;

    if (status != SW_STATUS_OK)
        return status;
    code = call->api->issue_login_code(call->api->pages, cadre->phone);
    sw_audit_add(call, "code", sw_audit_phone(call, cadre->phone),
                 SW_OBJECT(call, {"cadre", cadre->id}));
    SW_PUT_FIELDS(sw_call_result(call), CODE);
    fprintf(call->text, _("%.*s/  %s, phone %s, code %s (for 10 minutes)\n"),
            SW_STR_ARG(call->api->config->pages.address), cadre->name.p, cadre->phone.p,
            sw_arena_printf(&call->arena, "%.4s-%.4s-%.4s", code, code + 4, code + 8).p);
    return SW_STATUS_OK;
}

/* Handles `staff logout`: revokes the cadre's login code and stores an audit record of kind
 * "logout". The pages reject every session that is older than that record. */
static enum sw_status staff_logout(struct sw_call *call)
{
    enum sw_status status = find_cadre(call, false);

    if (status != SW_STATUS_OK)
        return status;
    call->api->revoke_login_code(call->api->pages, call->viewer->phone);
    sw_audit_add(call, "logout", sw_audit_phone(call, call->viewer->phone),
                 SW_OBJECT(call, {"cadre", call->viewer->id}));
    fprintf(call->text, _("%s is logged out everywhere\n"), call->viewer->name.p);
    return SW_STATUS_OK;
}

const struct sw_operation sw_staff_access_operations[] = {
    {
        .name = "staff login-code",
        .is_common = true,
        .summary = N_("Print a login code for a cadre who receives no text message"),
        .details = N_("The code is valid for 10 minutes, and issuing it is audited. It also "
                      "unlocks a phone number after `staff logout`."),
        .args = SW_ARGS(SW_ARG_CADRE),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .handler = staff_login_code,
        .result = SW_RESULT(CODE),
    },
    {
        .name = "staff logout",
        .summary = N_("End all sessions of a cadre whose phone is lost"),
        .details = N_("No login code is sent to that phone number until `staff login-code` is "
                      "used for it."),
        .args = SW_ARGS(SW_ARG_CADRE),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .handler = staff_logout,
    },
    {0},
};
