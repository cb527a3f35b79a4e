/* survey.c - operations on survey rounds: their progress, and the miss rate. */
#include "core/engine/cases/monitoring/survey.h"
#include "interface/api/call.h"
#include "office/view/survey.h"

enum { USUAL_DAYS = 30 };

#define STARTED(FIELD, FIELD_IF) FIELD("round", TEXT, sw_round_id(view, &round), "批次", "ROUND")

static enum sw_status survey_start(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    struct sw_engine *view = out->engine;
    const struct sw_str area = sw_arg(call, "area");
    const bool cancels = sw_arg_flag(call, "cancel");
    const bool ends = cancels || sw_arg_flag(call, "end");
    struct sw_round round = {.area = sw_registry_area(&view->registry, area),
                             .day = view->today,
                             .percent = sw_arg_number(call, "percent", 100)};
    char until[SW_DATE_SIZE];
    struct sw_str data;

    if (ends && sw_arg(call, "until").n + sw_arg(call, "percent").n > 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("--end and --cancel take no --until or --percent"));
    if (round.area == SW_NONE)
        return sw_call_fail(
            call, SW_STATUS_NOT_FOUND,
            _("there is no such area; give the code of the county, a township or a village"));
    if (view->rules->survey_round == 0 || view->rules->survey_frozen == 0)
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("the administrator has to add survey.round and survey.frozen to schema.yaml"));
    if (cancels && sw_stream_field(&view->rules->schema->streams[view->rules->survey_round],
                                   SW_STR("cancels"), NULL) == NULL)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the administrator has to add the field cancels to survey.round in "
                              "schema.yaml; until then, end the round instead"));
    if (ends && !sw_round_find_running(view, round.area, &round))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("no round is running that was started for this area"));
    if (ends)
        round.until = view->today;
    else if (!sw_date_parse(sw_arg(call, "until"), &round.until))
        round.until = round.day + USUAL_DAYS;
    data = sw_arena_printf(&call->arena, "{\"percent\":%lld,\"until\":\"%s\"%s}",
                           (long long)round.percent, sw_date_format(round.until, until),
                           cancels ? ",\"cancels\":true"
                           : ends  ? ",\"ends\":true"
                                   : "");
    SW_PUT_FIELDS(out, STARTED);
    sw_call_submit(call, "survey.round", sw_call_subject(call, "area", area),
                   sw_call_parse(call, data));
    return SW_STATUS_OK;
}

static enum sw_status find_round(struct sw_call *call, struct sw_round *round)
{
    const struct sw_result *out = sw_call_result(call);

    if (!sw_round_find(out->engine, sw_arg(call, "round"), round) ||
        !sw_round_is_visible(out, round))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("there is no such round in your areas; `survey list` shows them"));
    return SW_STATUS_OK;
}

static enum sw_status survey_sample(struct sw_call *call)
{
    struct sw_round round;
    const enum sw_status status = find_round(call, &round);

    return status == SW_STATUS_OK ? sw_call_list_from(call, &round) : status;
}

static enum sw_status survey_show(struct sw_call *call)
{
    struct sw_round round;
    const enum sw_status status = find_round(call, &round);

    if (status == SW_STATUS_OK)
        sw_survey_put(sw_call_result(call), &round);
    return status;
}

static const struct sw_arg round_args[] = {
    {"round", "ROUND", N_("the round's id"), .is_required = true, .is_positional = true},
    {0},
};

const struct sw_operation sw_survey_operations[] = {
    {
        .name = "survey start",
        .summary = N_("Freeze what is known of an area's households, and draw a sample"),
        .details =
            N_("Households that are warned or at risk are drawn three times as often. Cadres find "
               "their households on the phone's to-do list; no message is sent."),
        .args = SW_ARGS(
            SW_ARG_ID("area", "AREA", N_("the county, a township or a village")),
            {"percent", "NUMBER", N_("the percentage to draw; by default every household"),
             .type = SW_ARG_NUMBER},
            {"until", "DATE", N_("the last day for visits; by default in 30 days"),
             .type = SW_ARG_DATE},
            {"end", NULL, N_("start none, but make today the last day of the area's round"),
             .type = SW_ARG_FLAG},
            {"cancel", NULL, N_("start none, but stop the area's round now; its findings stay"),
             .type = SW_ARG_FLAG}),
        .example = "610999101000 --percent 20",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "area",
        .handler = survey_start,
        .result = SW_RESULT(STARTED),
    },
    {
        .name = "survey list",
        .summary = N_("List the survey rounds"),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .handler = sw_call_list,
        .resource = &sw_round_resource,
    },
    {
        .name = "survey sample",
        .summary = N_("List the households that a round has yet to visit"),
        .args = round_args,
        .example = "610999101000-2026-11-23",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/households",
        .handler = survey_sample,
        .resource = &sw_sample_resource,
    },
    {
        .name = "survey show",
        .summary = N_("Show a round's progress by township and village, and its miss rate"),
        .details =
            N_("A household was warned if it was monitored when the round began, or had an "
               "open case in the 90 days before. Households that nobody has visited are taken to "
               "be like the visited ones of their stratum."),
        .args = round_args,
        .example = "610999101000-2026-11-23",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .handler = survey_show,
        .result = &sw_survey_type,
    },
    {0},
};
