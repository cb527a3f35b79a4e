/* rate.c - limits the requests of each caller, so that one phone or script cannot occupy the loop
 * or fill a case with steps.
 *
 * Each request moves the caller's due time ahead by its share of a minute. A request that would
 * move it more than a minute past now is refused. So a whole minute's allowance may be used at
 * once, and it comes back evenly. */
#include "request.h"
#include <shouwang/base/clock.h>

enum { FORM_COST = 5 }; /* in requests; one form may answer many cases */

/* Uses the monotonic clock, because the county's time may stand still. */
enum sw_status sw_rate_limit(struct sw_request *r, bool is_form)
{
    struct sw_pages *p = r->pages;
    uint32_t caller = sw_intern_add(&p->callers, r->call->viewer->id);
    sw_time cost = MINUTE / p->conf.requests_per_minute * (is_form ? FORM_COST : 1);
    sw_time now = sw_monotonic();
    sw_time due;

    if (caller == p->due.n)
        *SW_ADD(p->due) = now;
    due = (p->due.at[caller] > now ? p->due.at[caller] : now) + cost;
    if (due <= now + MINUTE) {
        p->due.at[caller] = due;
        return SW_STATUS_OK;
    }
    sw_exchange_set(r->x, "Retry-After", "60");
    return sw_call_fail(r->call, SW_STATUS_TOO_MANY_REQUESTS,
                        _("too many requests; try again in a minute"));
}
