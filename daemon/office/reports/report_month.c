/* report_month.c - counts the figures for a call, and handles `report month`. */
#include "api/output/result_table.h"
#include "office/cases/cases.h"
#include "office/reports/progress_internal.h"
#include "office/reports/reports_internal.h"
#include <shouwang/model/registry.h>

enum { FIRST_YEAR = 2000 };

static const struct sw_zone *zone_of(struct sw_call *call)
{
    return sw_ruleset_schema(sw_engine_rules(sw_call_engine(call)))->zone;
}

static sw_day today_of(struct sw_call *call)
{
    return sw_zone_day(zone_of(call), sw_call_time(call));
}

int32_t sw_call_current_month(struct sw_call *call)
{
    return sw_month_of(today_of(call));
}

enum sw_status sw_call_put_progress(struct sw_call *call, uint32_t area, struct sw_report_span span,
                                    void (*put)(const struct sw_result *out,
                                                const struct sw_progress *p))
{
    const bool is_report = put == sw_monthly_put; /* the wall shows no messages or measures */
    struct sw_outlines *outlines =
        sw_call_outlines(call, is_report ? SW_ALL_OUTLINES : SW_CASE_OUTLINES);
    struct sw_progress *p;

    if (outlines == NULL)
        return SW_STATUS_FAILED;
    p = sw_progress_new(sw_call_engine(call), area, span, today_of(call));
    sw_milestones_each(outlines, span, sw_progress_add, p);
    if (is_report)
        p->message_costs = sw_describe_message_costs(call, outlines, area, span);
    sw_call_release_outlines(call, outlines);
    sw_progress_count(p, is_report ? sw_call_result(call)->engine : NULL);
    put(sw_call_result(call), p);
    sw_progress_free(p);
    return SW_STATUS_OK;
}

enum sw_status sw_call_month(struct sw_call *call, int32_t *month)
{
    struct sw_str typed = sw_arg(call, "month");
    const int32_t now = sw_call_current_month(call);
    sw_day first;

    *month = now - 1;
    if (sw_date_parse(sw_arena_printf(&call->arena, "%.*s-01", SW_STR_ARG(typed)), &first))
        *month = sw_month_of(first);
    return *month <= now ? SW_STATUS_OK
                         : sw_call_fail(call, SW_STATUS_INVALID, _("%.*s has not begun yet"),
                                        SW_STR_ARG(typed));
}

enum sw_status sw_call_area(struct sw_call *call, uint32_t *area)
{
    const struct sw_str code = sw_arg(call, "area");

    *area = code.n == 0 ? SW_NONE : sw_area_of_typed_code(sw_call_engine(call), code);
    if (code.n > 0 && *area == SW_NONE)
        return sw_call_fail(call, SW_STATUS_INVALID, _("%s: \"%.*s\" is not registered"), "--area",
                            SW_STR_ARG(code));
    return SW_STATUS_OK;
}

#define NAMES(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(has_names, "waiting_families", LIST(OBJECT(sw_waiting_family_type)),                  \
             sw_waiting_families_put(sw_call_result(call), area),                                  \
             .description = "All that wait now, whatever the month. Only for a person with the "   \
                            "permission `details` in the area, and never in a spreadsheet.")
const struct sw_result_type sw_report_month_type = {SW_FIELDS(NAMES), .base = &sw_monthly_type};

/* Writes the waiting families if the caller may read names. Other callers do not even get masked
 * rows, because a surname and a village can identify a family. A spreadsheet has none, so that it
 * is no export, and can be passed on. */
static void put_names(struct sw_call *call, uint32_t area)
{
    const bool has_names = call->output != SW_OUTPUT_CSV &&
                           (call->caller == SW_CALLER_LOCAL ||
                            sw_reader_may(sw_call_result(call), SW_PERMISSION_DETAILS, area));

    SW_PUT_FIELDS(sw_call_result(call), NAMES);
}

void sw_report_month_print(const struct sw_json *report, FILE *out)
{
    const struct sw_json *families = sw_json_get(report, "waiting_families");

    sw_monthly_print(report,
                     families == NULL || families->count == 0
                         ? NULL
                         : sw_result_table(&sw_waiting_family_type, families, false),
                     out);
}

enum sw_status sw_report_month(struct sw_call *call)
{
    uint32_t area;
    const int32_t now = sw_call_current_month(call);
    const int64_t year = sw_arg_number(call, "year", 0);
    struct sw_report_span span = {.is_year = sw_arg(call, "year").n > 0};

    if (sw_call_month(call, &span.last) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    if (span.is_year &&
        (sw_arg(call, "month").n > 0 || year < FIRST_YEAR || year > now / SW_MONTHS))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("give either a month, or a year from %d to %d"), FIRST_YEAR,
                            now / SW_MONTHS);
    if (span.is_year)
        span.last = year == now / SW_MONTHS ? now : (int32_t)year * SW_MONTHS + SW_MONTHS - 1;
    if (sw_call_area(call, &area) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    put_names(call, area);
    return sw_call_put_progress(call, area, span, sw_monthly_put);
}
