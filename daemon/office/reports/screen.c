/* screen.c - `screen show`: all that a wall screen shows. It includes no personal data. */
#include "api/daemon.h"
#include "core/rules/term.h"
#include "office/reports/reports_internal.h"

#define COUNTY(FIELD, FIELD_IF)                                                                    \
    FIELD("text", TEXT, totals,                                                                    \
          .description = "That county's last result, as JSON that may be malformed.")              \
    FIELD("is_silent", BOOLEAN, is_silent, .description = "The last request failed.")
static const struct sw_result_type county_type = {"OtherCounty", SW_FIELDS(COUNTY)};

/* Writes the totals of the other counties that a city's wall screen shows. A slow or faulty county
 * can neither delay nor corrupt the response. */
static void put_counties(struct sw_call *call)
{
    struct sw_str totals;
    bool is_silent;

    for (size_t i = 0; call->api->poll_county(call->api->pages, i, &totals, &is_silent); i++)
        SW_PUT_OBJECT(sw_call_result(call), COUNTY);
}

#define CONTENTS(FIELD, FIELD_IF)                                                                  \
    FIELD("at", INSTANT, v->now, "数据截至", "TIME")                                               \
    FIELD("highest_level", LEVEL, sw_ruleset_level(out->rules, sw_ruleset_levels(out->rules)),     \
          NULL)                                                                                    \
    FIELD("area_totals", LIST(OBJECT(sw_area_totals_type)), sw_area_totals_put(out), "各地",       \
          "AREAS")                                                                                 \
    FIELD("term", TEXT, sw_county_term(out->rules),                                                \
          .description = "The name for monitored households.")
static const struct sw_result_type contents_type = {SW_FIELDS(CONTENTS), .base = &sw_progress_type};

/* Writes the totals of the caller's areas, and this month's figures for the first of them. */
static enum sw_status put_contents(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    const struct sw_viewer *v = out->viewer;
    uint32_t area = SW_NONE; /* remains so only for a local caller, while the register is empty */

    for (size_t i = 0; i < v->n_places && area == SW_NONE; i++) {
        if ((v->place[i].permissions & SW_PERMISSION_WORKBENCH) != 0)
            area = v->place[i].area;
    }
    SW_PUT_FIELDS(out, CONTENTS);
    return sw_call_put_progress(
        call, area, (struct sw_report_span){.last = sw_call_current_month(call)}, sw_progress_put);
}

#define SCREEN(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(has_others, "counties", LIST(OBJECT(county_type)), put_counties(call), NULL)
static const struct sw_result_type screen_type = {SW_FIELDS(SCREEN), .base = &contents_type};

static enum sw_status screen_show(struct sw_call *call)
{
    /* Counties ask each other with "alone", so that they never do so in a circle. */
    bool has_others = call->api->pages != NULL && !sw_arg_flag(call, "alone") &&
                      sw_call_may(call, SW_PERMISSION_WORKBENCH, "area", SW_STR(""));

    SW_PUT_FIELDS(sw_call_result(call), SCREEN);
    return sw_call_in_child(call, put_contents);
}

const struct sw_operation sw_screen_operations[] = {
    {
        .name = "screen show",
        .summary = N_("Show the totals and figures of a wall screen"),
        .args = SW_ARGS({"alone", NULL, N_("leave out the other counties"), .type = SW_ARG_FLAG}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .uses_county_term = true,
        .handler = screen_show,
        .result = &screen_type,
    },
    {0},
};
