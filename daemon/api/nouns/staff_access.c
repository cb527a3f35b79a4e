/* staff_access.c - operations on a cadre's access to the pages. */
#include "config/config.h"
#include <shouwang/api/audit.h>
#include <shouwang/api/daemon.h>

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

/* Handles `cadre login-code`: issues a code with which the cadre can log in to the pages. Its audit
 * record also lifts the lock that an earlier `cadre logout` put on the phone. */
static enum sw_status cadre_login_code(struct sw_call *call)
{
    enum sw_status status = find_cadre(call, true);
    const struct sw_viewer *cadre = call->viewer;
    const char *code;

    if (status != SW_STATUS_OK)
        return status;
    code = call->api->issue_login_code(call->api->pages, cadre->phone, cadre->now);
    sw_audit_add(call, "code", sw_audit_phone(call, cadre->phone),
                 SW_OBJECT(call, {"cadre", cadre->id}));
    sw_jw_member(&call->w, "code", sw_str(code));
    fprintf(call->text, _("%.*s/  %s, phone %s, code %s (for 10 minutes)\n"),
            SW_STR_ARG(call->api->config->pages.address), cadre->name.p, cadre->phone.p, code);
    return SW_STATUS_OK;
}

/* Handles `cadre logout`: revokes the cadre's login code and stores an audit record of kind
 * "logout". The pages reject every session that is older than that record. */
static enum sw_status cadre_logout(struct sw_call *call)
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

#define AREA(COLUMN)                                                                               \
    COLUMN("area", sw_cell_text(sw_area_code(r, cadre.place[i].area)), "代码", "AREA")             \
    COLUMN("name", sw_cell_text(sw_area_name(r, cadre.place[i].area)), "地区", "NAME")

static const struct sw_column area_columns[] = {AREA(SW_COLUMN)};

/* Handles `cadre areas`: lists the areas in which a role gives the cadre the workbench today. */
static enum sw_status cadre_areas(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_registry *r = sw_engine_registry(e);
    struct sw_viewer cadre;

    if (!sw_viewer_find(e, sw_arg(call, "cadre"), sw_call_viewer(call)->now, &call->arena, &cadre))
        return sw_call_fail(
            call, SW_STATUS_NOT_FOUND,
            _("no cadre with this id or phone is responsible for a household or area today"));
    for (size_t i = 0; i < cadre.n_places; i++) {
        if ((cadre.place[i].permissions & SW_PERMISSION_WORKBENCH) != 0)
            SW_CALL_ROW(call, area_columns, AREA);
    }
    return SW_STATUS_OK;
}

#define CADRE SW_ARG_ID("cadre", "CADRE", N_("the cadre's id, name or phone number"))

const struct sw_operation sw_cadre_operations[] = {
    {
        .name = "cadre list",
        .summary = N_("List the cadres, with their last delivered message and last reply"),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/reach",
        .handler = sw_call_county_list,
        .list = &sw_list_reach,
    },
    {
        .name = "cadre unreachable",
        .summary = N_("List the cadres whom messages do not reach, and their open cases"),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .audit = "list/phones",
        .handler = sw_call_county_list,
        .list = &sw_list_phones,
    },
    {
        .name = "cadre areas",
        .summary = N_("List the areas that a cadre can see on the workbench today"),
        .args = SW_ARGS(CADRE),
        .example = "C2",
        .handler = cadre_areas,
        SW_COLUMNS(area_columns),
    },
    {
        .name = "cadre login-code",
        .summary = N_("Print a login code for a cadre who receives no text message"),
        .details = N_("The code is valid for 10 minutes, and issuing it is audited. It also "
                      "unlocks a phone number after `cadre logout`."),
        .args = SW_ARGS(CADRE),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .handler = cadre_login_code,
    },
    {
        .name = "cadre logout",
        .summary = N_("End all sessions of a cadre whose phone is lost"),
        .details = N_("No login code is sent to that phone number until `cadre login-code` is "
                      "used for it."),
        .args = SW_ARGS(CADRE),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .handler = cadre_logout,
    },
    {0},
};
