/* register.c - lookups in the register of areas and staff. */
#include <shouwang/api/call.h>
#include <shouwang/api/limit.h>
#include <shouwang/api/subject_hash.h>

/* Calls `lookup` with the value of the call's argument named `argument`, and adds each element of
 * the resulting JSON array to the call's rows. */
static enum sw_status list_matches(struct sw_call *call, const char *argument,
                                   void (*lookup)(const struct sw_engine *e, struct sw_str value,
                                                  struct sw_buf *out))
{
    struct sw_buf text = {0};
    struct sw_json *matches;
    struct sw_err err;

    lookup(sw_call_engine(call), sw_arg(call, argument), &text);
    if (sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &matches, &err) != SW_OK)
        return sw_call_error(call, &err);
    for (const struct sw_json *v = matches->first; v != NULL; v = v->next) {
        if (sw_call_next_row(call))
            sw_jw_value(&call->rows, v);
    }
    return SW_STATUS_OK;
}

static enum sw_status register_find(struct sw_call *call)
{
    return list_matches(call, "name", sw_engine_find_by_name);
}

static enum sw_status register_codes(struct sw_call *call)
{
    return list_matches(call, "code", sw_engine_area_codes);
}

static enum sw_status put_hashes(struct sw_call *call)
{
    sw_subject_hashes_put(call, sw_subject_hash_key(sw_arg(call, "key")));
    return SW_STATUS_OK;
}

static enum sw_status register_hashes(struct sw_call *call)
{
    enum { LOOKUPS_PER_HOUR = 60 };

    /* Identity numbers can be recovered from the hashes, so no role may fetch them. */
    if (call->caller == SW_CALLER_PERSON)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN, _("you have no permission for \"%s\""),
                            call->op->name);
    if (!sw_engine_is_own_code(sw_call_engine(call), sw_arg(call, "county")))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this daemon does not have the register of county %s"),
                            sw_arg(call, "county").p);
    if (!sw_limit_take(call, sw_limit(call, LOOKUPS_PER_HOUR, SW_HOUR, "lookups of %.*s",
                                      SW_STR_ARG(call->account))))
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("too many requests; try again in a minute"));
    return sw_call_in_child(call, put_hashes);
}

static const struct sw_column match_columns[] = {
    {.key = "kind", "类别", "KIND", SW_FORMAT_WORD},
    {.key = "id", "编号", "ID"},
};

const struct sw_operation sw_register_operations[] = {
    {
        .name = "register find",
        .summary = N_("Find the areas, cadres and teams that have a name"),
        .args = SW_ARGS({"name", "NAME", N_("a name, or a cadre's phone number"),
                         .is_required = true, .is_positional = true}),
        .example = "石桥村",
        .permission = SW_PERMISSION_RESOLVE,
        .handler = register_find,
        SW_COLUMNS(match_columns),
    },
    {
        .name = "register codes",
        .summary = N_("List the former and current codes of renumbered areas"),
        .args = SW_ARGS({"code", "CODE", N_("an area code, or the beginning of one"),
                         .is_required = true, .is_positional = true}),
        .example = "610999101",
        .permission = SW_PERMISSION_RESOLVE,
        .handler = register_codes,
    },
    {
        .name = "register hashes",
        .summary = N_("Give a router keyed hashes of the registered persons and households"),
        .details = N_("The caller can recover identity numbers from the hashes by trying all, so "
                      "allow this only to the token of `shouwang route`."),
        .args = SW_ARGS(
            {"county", "CODE", N_("the six-digit code of this county"), .is_required = true},
            {"key", "TEXT", N_("the router's random key"), .is_required = true}),
        .example = "--county 610999 --key 5f0c9be2a7d1",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "export/hashes",
        .handler = register_hashes,
    },
    {0},
};
