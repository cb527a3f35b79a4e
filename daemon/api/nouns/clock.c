/* clock.c - confirms the machine's clock after the daemon has stopped trusting it. */
#include <shouwang/api/call.h>
#include <shouwang/api/daemon.h>

static enum sw_status clock_confirm(struct sw_call *call)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_call_rules(call))->zone;
    char text[SW_RFC3339_SIZE];
    sw_time offset;
    sw_time now;

    sw_service_confirm_clock(call->api->service);
    now = sw_service_clock(call->api->service, &offset);
    sw_rfc3339_format(now, sw_zone_offset(zone, now), text);
    if (offset != 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the county's time is %s, and cannot go back to the machine's"),
                            text);
    sw_jw_member(&call->w, "time", sw_str(text));
    fprintf(call->text, _("the county's time is %s\n"), text);
    return SW_STATUS_OK;
}

const struct sw_operation sw_clock_operations[] = {
    {
        .name = "clock confirm",
        .summary = N_("Confirm that the machine's clock is right after a large jump"),
        .details = N_("While the clock is far ahead of the newest logged event, the daemon sends "
                      "nothing. Check `date` first: the county's time never goes back."),
        .example = "",
        .kind = SW_OP_COMMAND,
        .handler = clock_confirm,
    },
    {0},
};
