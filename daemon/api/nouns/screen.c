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

/* ---- passes ------------------------------------------------------------------------------- */

static struct sw_str area_of(struct sw_call *call, const struct sw_audit_row *pass)
{
    return sw_json_text(sw_call_parse(call, pass->data), "area");
}

/* Returns the audit record that issued a wall screen's access pass, or NULL if the pass was never
 * issued or is revoked. */
static const struct sw_audit_row *find_pass(struct sw_call *call, struct sw_str subject)
{
    const struct sw_audit_row *pass = sw_audit_find(call, "pass", subject, 0, 1);
    bool is_revoked = sw_audit_find(call, "pass_ended", subject, 0, 1)->seq != 0;

    return subject.n > 0 && pass->seq != 0 && !is_revoked ? pass : NULL;
}

bool sw_screen_authenticate(struct sw_call *call, struct sw_str pass)
{
    const struct sw_audit_row *record = NULL;
    struct sw_viewer screen;
    struct sw_str subject;

    if (sw_str_split(&pass, '.', &subject) &&
        sw_is_same_secret(pass, sw_call_sign(call, "screen %.*s", SW_STR_ARG(subject))))
        record = find_pass(call, subject);
    if (record == NULL || !sw_viewer_screen(sw_call_engine(call), area_of(call, record),
                                            sw_call_viewer(call)->now, &screen))
        return false;
    sw_call_set_viewer(call, &screen);
    return true;
}

static enum sw_status screen_list(struct sw_call *call)
{
    for (const struct sw_audit_row *t = sw_audit_find(call, "pass", SW_STR(""), 0, 1); t->seq != 0;
         t = sw_audit_find(call, "pass", SW_STR(""), t->seq, 1)) {
        if (sw_call_may(call, SW_PERMISSION_MANAGE, "area", area_of(call, t)) &&
            find_pass(call, t->subject) != NULL && sw_call_next_row(call))
            sw_audit_put(call, t, &call->rows);
    }
    return SW_STATUS_OK;
}

static enum sw_status screen_add(struct sw_call *call)
{
    struct sw_str area = sw_arg(call, "area");
    sw_time now = sw_call_viewer(call)->now;
    struct sw_viewer screen;
    struct sw_str subject;
    unsigned long long dice;

    if (!sw_viewer_screen(sw_call_engine(call), area, now, &screen))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_arena_printf(&call->arena, "area/%s", area.p)));
    if (sw_audit_find(call, "pass", SW_STR(""), 0, PASSES_PER_DAY)[PASSES_PER_DAY - 1].at >
        now - 86400 * SW_SECOND)
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("the county may issue %d passes a day; try again tomorrow"),
                            PASSES_PER_DAY);
    sw_random(&dice, sizeof(dice));
    subject = sw_arena_printf(&call->arena, "pass/%.12s", sw_call_sign(call, "pass %llu", dice).p);
    sw_audit_add(call, "pass", subject,
                 SW_OBJECT(call, {"area", area},
                           {"label", sw_utf8_prefix(sw_arg(call, "label"), LABEL_CHARACTERS)}));
    sw_jw_member(&call->w, "link",
                 sw_arena_printf(&call->arena, "%.*s" SW_SCREEN_LINK "%s.%s",
                                 SW_STR_ARG(call->api->config->pages.address), subject.p,
                                 sw_call_sign(call, "screen %s", subject.p).p));
    return SW_STATUS_OK;
}

static void print_link(const struct sw_json *result, FILE *out)
{
    fprintf(out, "%.*s\n", SW_STR_ARG(sw_json_text(result, "link")));
}

static enum sw_status screen_revoke(struct sw_call *call)
{
    const struct sw_audit_row *pass = find_pass(call, sw_arg(call, "pass"));

    if (pass == NULL || !sw_call_may(call, SW_PERMISSION_MANAGE, "area", area_of(call, pass)))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_arg(call, "pass")));
    sw_audit_add(call, "pass_ended", pass->subject, NULL);
    return SW_STATUS_OK;
}

const struct sw_operation sw_screen_operations[] = {
    {
        .name = "screen list",
        .summary = N_("List the valid passes of wall screens"),
        .example = "",
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .handler = screen_list,
        SW_COLUMNS(sw_audit_columns),
    },
    {
        .name = "screen add",
        .summary = N_("Issue a pass for a wall screen, and print its link once"),
        .details = N_("The link shows the totals of one area and no personal data. It is valid "
                      "until the pass is revoked."),
        .args = SW_ARGS(SW_ARG_ID("area", "AREA", N_("the full code of the area to show")),
                        {"label", "TEXT", N_("the location of the screen"), .type = SW_ARG_TEXT}),
        .example = "610999101000 --label 三楼会议室",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "area",
        .refuses_tokens = true,
        .handler = screen_add,
        .render = print_link,
    },
    {
        .name = "screen revoke",
        .summary = N_("Revoke the pass of a wall screen"),
        .args = SW_ARGS({"pass", "PASS", N_("the subject of the pass in `screen list`"),
                         .is_required = true, .is_positional = true}),
        .example = "pass/abcdefghijkl",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .handler = screen_revoke,
    },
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
