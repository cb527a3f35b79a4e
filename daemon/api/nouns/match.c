/* match.c - operations on identity matches: deciding which registered person an event is about. */
#include <shouwang/api/call.h>
#include <shouwang/api/daemon.h>
#include <shouwang/engine/engine.h>

/* Returns what is registered about a person, or NULL after recording that the id is unknown. */
static const struct sw_json *find_person(struct sw_call *call, struct sw_str id)
{
    struct sw_buf text = {0};
    struct sw_json *person;

    if (sw_engine_person(sw_call_engine(call),
                         sw_service_pseudonymise(call->api->service, id, &call->arena), &text) &&
        sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &person, NULL) == SW_OK)
        return person;
    sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no person %s is registered"), id.p);
    return NULL;
}

/* Returns the row of `match list`, the list of events that could not be matched to one registered
 * person, whose id is the call's argument "match". Returns NULL after failing the call if there is
 * no such row. */
static const struct sw_json *find_mismatch(struct sw_call *call)
{
    const struct sw_json *rows =
        sw_list_read(sw_call_engine(call), &sw_list_mismatches, &call->arena);
    const struct sw_json *row = sw_json_find(rows->first, "id", sw_arg(call, "match"));

    if (row == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no mismatch %s; see `shouwang match list`"),
                     sw_arg(call, "match").p);
    return row;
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

/* Handles `match accept`: confirms that an unmatched event is about the given person. The reported
 * identity number is assigned to that person only if nobody or several persons are registered with
 * it. A number that belongs to exactly one person stays with that person. */
static enum sw_status match_accept(struct sw_call *call)
{
    struct sw_str id = sw_arg(call, "person");
    const struct sw_json *mismatch = find_mismatch(call);
    const struct sw_json *person = mismatch == NULL ? NULL : find_person(call, id);
    struct sw_str number = sw_json_text(mismatch, "number");
    struct sw_buf summary = {0};

    if (person == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_person_format(person, &summary);
    sw_call_note(call, _("%s: %s, household %.*s"), id.p, sw_buf_move(&summary, &call->arena).p,
                 SW_STR_ARG(sw_json_text(person, "household")));
    return decide(call, id,
                  sw_str_is(number, "unknown") || sw_str_is(number, "shared")
                      ? sw_json_text(mismatch, "idno")
                      : SW_STR(""));
}

static enum sw_status match_decline(struct sw_call *call)
{
    return find_mismatch(call) == NULL ? SW_STATUS_NOT_FOUND : decide(call, SW_STR(""), SW_STR(""));
}

static enum sw_status match_person(struct sw_call *call)
{
    const struct sw_json *person = find_person(call, sw_arg(call, "person"));

    if (person == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_jw_members(&call->w, person);
    return SW_STATUS_OK;
}

#define MATCH SW_ARG_ID("match", "ID", N_("an id in `match list`"))

const struct sw_operation sw_match_operations[] = {
    {
        .name = "match list",
        .summary = N_("List reported persons who do not clearly match the register"),
        .details = N_("Events about such a person stay pending until the match is accepted. Each "
                      "entry is followed by the registered persons that it could be."),
        .args = SW_ARGS({"all", NULL, N_("include declined entries"), .type = SW_ARG_FLAG}),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/mismatches",
        .handler = sw_call_county_list,
        .list = &sw_list_mismatches,
    },
    {
        .name = "match person",
        .summary = N_("Show a registered person, to compare with a reported one"),
        .args = SW_ARGS(SW_ARG_ID("person", "PERSON", N_("the registered person's id"))),
        .example = "P1",
        .kind = SW_OP_DOCUMENT,
        .handler = match_person,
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
