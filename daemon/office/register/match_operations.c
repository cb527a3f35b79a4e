/* match_operations.c - operations on identity matches: deciding which registered person an event is
 * about. */
#include "api/call.h"
#include "api/daemon.h"
#include "office/register/match.h"
#include <shouwang/engine/engine.h>
#include <shouwang/model/registry.h>

/* Writes what is registered about the person that the call names. */
static enum sw_status put_person(struct sw_call *call)
{
    struct sw_str id = sw_arg(call, "person");
    uint32_t person = sw_registry_person(
        sw_call_registry(call), sw_service_pseudonymise(call->api->service, id, &call->arena));

    if (person == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no person %s is registered"), id.p);
    sw_registered_person_put(sw_call_result(call), person);
    return SW_STATUS_OK;
}

/* Finds the entry that the call names, like sw_match_is_listed(). */
static enum sw_status find_match(struct sw_call *call, struct sw_str *idno)
{
    if (sw_match_is_listed(sw_call_result(call)->engine, sw_arg(call, "match"), idno))
        return SW_STATUS_OK;
    return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no mismatch %s; see `shouwang match list`"),
                        sw_arg(call, "match").p);
}

/* Submits the decision on which registered person an unmatched event is about. An empty `person`
 * declines the match. `idno` is an identity number to assign to that person, or empty. */
static enum sw_status decide(struct sw_call *call, struct sw_str person, struct sw_str idno)
{
    const char *id = sw_arg(call, "match").p;

    sw_call_submit(call, "registry.match", sw_arena_printf(&call->arena, "match/%s", id),
                   SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")},
                             {"person", person}, {"idno", idno}));
    sw_call_note(call, person.n > 0 ? _("%s is accepted") : _("%s is declined"), id);
    return SW_STATUS_OK;
}

static enum sw_status match_accept(struct sw_call *call)
{
    struct sw_str idno;
    enum sw_status status = find_match(call, &idno);

    if (status == SW_STATUS_OK)
        status = put_person(call);
    return status == SW_STATUS_OK ? decide(call, sw_arg(call, "person"), idno) : status;
}

static enum sw_status match_decline(struct sw_call *call)
{
    struct sw_str idno;
    enum sw_status status = find_match(call, &idno);

    return status == SW_STATUS_OK ? decide(call, SW_STR(""), SW_STR("")) : status;
}

#define MATCH SW_ARG_ID("match", "ID", N_("an id in `match list`"))

const struct sw_operation sw_match_operations[] = {
    {
        .name = "match list",
        .summary = N_("List reported persons who do not clearly match the register"),
        .details = N_("Events about such a person stay pending until the match is accepted. Each "
                      "entry names the registered persons that it could be."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/mismatches",
        .handler = sw_call_list,
        .resource = &sw_match_resource,
    },
    {
        .name = "match accept",
        .summary = N_("Identify a reported person, so that the pending events take effect"),
        .args = SW_ARGS(MATCH,
                        {"person", "PERSON", N_("the registered person's id"), .kind = "person",
                         .is_required = true},
                        SW_ARG_BY(false), SW_ARG_REASON(false)),
        .example = "kfhcbdnemoap --person P1 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = match_accept,
        .result = &sw_registered_person_type,
    },
    {
        .name = "match decline",
        .summary = N_("Record that a reported person is not in the register"),
        .args = SW_ARGS(MATCH, SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "kfhcbdnemoap --reason 外县人员",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = match_decline,
    },
    {0},
};
