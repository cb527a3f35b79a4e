/* clock.c - confirms the machine's clock after the daemon has stopped trusting it. */
#include "api/call.h"
#include "api/daemon.h"
#include "api/output/local_time.h"

#define CLOCK(FIELD, FIELD_IF) FIELD("at", INSTANT, now, NULL, .description = "The county's time")

static enum sw_status fail_behind(struct sw_call *call, sw_time now)
{
    char text[32];

    return sw_call_fail(call, SW_STATUS_CONFLICT,
                        _("the county's time is %s, and cannot go back to the machine's"),
                        sw_local_time(now, text));
}

static enum sw_status describe_jump(struct sw_call *call)
{
    sw_time offset;
    sw_time now = sw_service_clock(call->api->service, &offset);
    sw_time leap = sw_service_leap(call->api->service);
    char text[32];

    /* Only a county without any input can accept an earlier time. */
    if (offset < 0 && sw_engine_day(sw_call_engine(call)) != SW_DAY_NEVER)
        return fail_behind(call, now);
    SW_PUT_FIELDS(sw_call_result(call), CLOCK);
    if (leap < 0) {
        fprintf(call->text,
                _("The county's time, and every deadline, would stand still until the machine's "
                  "clock reaches %s.\n"),
                sw_local_time(now, text));
        return SW_STATUS_OK;
    }
    offset += leap;
    fprintf(call->text,
            _("The county's time would advance by %lld days, to %s. Deadlines and retention "
              "periods would pass accordingly.\n"),
            (long long)(offset / (86400 * SW_SECOND)), sw_local_time(now + offset, text));
    return SW_STATUS_OK;
}

static enum sw_status clock_confirm(struct sw_call *call)
{
    const bool has_leapt = sw_service_leap(call->api->service) != 0;
    char text[32];
    sw_time offset;
    sw_time now;

    sw_service_confirm_clock(call->api->service);
    now = sw_service_clock(call->api->service, &offset);
    if (offset != 0 && !has_leapt)
        return fail_behind(call, now);
    SW_PUT_FIELDS(sw_call_result(call), CLOCK);
    fprintf(call->text, _("the county's time is %s\n"), sw_local_time(now, text));
    return SW_STATUS_OK;
}

const struct sw_operation sw_clock_operations[] = {
    {
        .name = "clock confirm",
        .is_common = true,
        .summary = N_("Confirm that the machine's clock is right after a large jump"),
        .details = N_("The county ignores a leap that the machine's uptime contradicts, and its "
                      "time stands still after a boot more than a week ahead. Check `date` first: "
                      "the county's time never goes back."),
        .example = "",
        .kind = SW_OP_COMMAND,
        .handler = clock_confirm,
        .dry_run = describe_jump,
        .result = SW_RESULT(CLOCK),
    },
    {0},
};
