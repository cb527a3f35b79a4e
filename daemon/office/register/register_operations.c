/* register_operations.c - lookups in the register of areas and staff. */
#include "api/call.h"
#include "api/lookup.h"
#include <shouwang/model/registry.h>

#define FOUND(FIELD, FIELD_IF)                                                                     \
    FIELD("register_entries", LIST(OBJECT(sw_register_entry_type)),                                \
          sw_register_find(sw_call_engine(call), sw_arg(call, "name"), &call->w), "找到的",        \
          "FOUND")

static enum sw_status register_find(struct sw_call *call)
{
    SW_PUT_FIELDS(sw_call_result(call), FOUND);
    return SW_STATUS_OK;
}

static void put_code(void *w, struct sw_str code)
{
    sw_jw_str(w, code);
}

#define CODES(FIELD, FIELD_IF)                                                                     \
    FIELD("area_codes", LIST(TEXT),                                                                \
          sw_area_other_codes(r, sw_arg(call, "code"), put_code, &call->w), "区划代码", "CODES")

static enum sw_status register_codes(struct sw_call *call)
{
    const struct sw_registry *r = sw_call_registry(call);

    SW_PUT_FIELDS(sw_call_result(call), CODES);
    return SW_STATUS_OK;
}

const struct sw_operation sw_register_operations[] = {
    {
        .name = "register find",
        .summary = N_("Find the areas, cadres and teams that have a name"),
        .args = SW_ARGS({"name", "NAME",
                         N_("a name, a cadre's phone number, household/ID or area/CODE"),
                         .is_required = true, .is_positional = true}),
        .example = "石桥村",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = register_find,
        .result = SW_RESULT(FOUND),
    },
    {
        .name = "register codes",
        .summary = N_("List the former and current codes of renumbered areas"),
        .args = SW_ARGS({"code", "CODE", N_("an area code, or the beginning of one"),
                         .is_required = true, .is_positional = true}),
        .example = "610999101",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = register_codes,
        .result = SW_RESULT(CODES),
    },
    {0},
};
