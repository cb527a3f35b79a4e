/* rate.c - limits the requests of each person and token, so that one phone or script cannot occupy
 * the loop or fill a case with steps.
 *
 * Each request moves the caller's due time ahead by its share of a minute. A request that would
 * move it more than a minute past now is refused. So a whole minute's allowance may be used at
 * once, and it comes back evenly. */
#include "api_internal.h"
#include <shouwang/base/clock.h>

#define MINUTE (60 * SW_SECOND)
/* a costly request counts as this many ordinary ones against the rate limit */
enum { COSTLY = 5 };

/* Counts a request against the caller's rate limit, and fails the call if the limit is exceeded. It
 * uses the monotonic clock, because the county's time may stand still. */
enum sw_status sw_call_rate_limit(struct sw_call *call, struct sw_str caller, int64_t per_minute,
                                  bool is_costly)
{
    struct sw_calls *calls = call->api->calls;
    uint32_t i = sw_intern_add(&calls->callers, caller);
    sw_time cost = MINUTE / per_minute * (is_costly ? COSTLY : 1);
    sw_time now = sw_monotonic();
    sw_time due;

    if (i == calls->due.n)
        *SW_ADD(calls->due) = now;
    due = (calls->due.at[i] > now ? calls->due.at[i] : now) + cost;
    if (due > now + MINUTE)
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("too many requests; try again in a minute"));
    calls->due.at[i] = due;
    return SW_STATUS_OK;
}
