/* screen.c - the contents, the map and the passes of wall screens. The map is stored as a setting,
 * and the passes as audit records.
 *
 * A pass shows the totals of one area and no personal data, and is valid until it is revoked. The
 * log holds only its id, "pass/ID". The signature of that id appears only in the screen's link. */
#include "config/config.h"
#include "report.h"
#include "setting.h"
#include "workbench.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/registry.h>

enum { PASSES_PER_DAY = 50, LABEL_CHARACTERS = 30 };

#define SCREEN_SETTINGS "screen"
#define MAP_SETTING     "map"

/* ---- contents and map --------------------------------------------------------------------- */

/* Checks that `outline` is the code of a registered area, followed by three or more pairs of whole
 * numbers. */
static bool is_outline(struct sw_call *call, struct sw_str outline)
{
    struct sw_str word;
    int64_t number;
    size_t n = 0;

    if (!sw_str_split(&outline, ',', &word) ||
        sw_registry_area(sw_engine_registry(sw_call_engine(call)), word) == SW_NONE)
        return false;
    for (; sw_str_split(&outline, ',', &word); n++) {
        if (!sw_str_int(word, &number))
            return false;
    }
    return n >= 6 && n % 2 == 0;
}

static enum sw_status screen_map(struct sw_call *call)
{
    const struct sw_json *outlines = sw_arg_values(call, "outline");
    struct sw_setting change = {SCREEN_SETTINGS, .key = SW_STR(MAP_SETTING)};
    struct sw_buf value = {0};

    if ((outlines == NULL) != sw_arg_flag(call, "remove"))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("give either outlines or --remove"));
    for (const struct sw_json *v = outlines; v != NULL; v = v->next) {
        if (!is_outline(call, v->text))
            return sw_call_fail(call, SW_STATUS_INVALID,
                                _("outline %.*s: expected a registered area's code and at least "
                                  "three pairs of whole numbers"),
                                SW_STR_ARG(sw_utf8_prefix(v->text, LABEL_CHARACTERS)));
    }
    if (outlines != NULL)
        sw_jw_value(&(struct sw_jw){.out = &value}, sw_json_get(&call->args, "outline"));
    change.value = sw_buf_move(&value, &call->arena);
    return sw_call_change_settings(call, &change, 1,
                                   sw_str(outlines != NULL ? "更换大屏地图" : "撤下大屏地图"));
}

const struct sw_operation sw_screen_operations[] = {
    {
        .name = "screen map",
        .summary = N_("Replace the map of the wall screens"),
        .details =
            N_("The workbench makes the outlines from a GeoJSON file. A point is a longitude and a "
               "latitude in 0.0001 degrees; each after the first is relative to the one before."),
        .args =
            SW_ARGS({"outline", "AREA,X,Y,...", N_("an area's code and one ring of its border"),
                     .is_repeated = true},
                    {"remove", NULL, N_("show one square per village again"), .type = SW_ARG_FLAG}),
        .example = "--outline 610999101000,1090000,327000,900,0,0,700",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = screen_map,
    },
    {0},
};
