/* rate.c - limits the requests of each person, so that one phone or script cannot occupy the loop
 * or fill a case with steps.
 *
 * Each request moves the person's due time ahead by its share of a minute. A request that would
 * move it more than a minute past now is refused. So a whole minute's allowance may be used at
 * once, and it comes back evenly. */
#include "request.h"
#include <time.h>

enum { POST_COSTS = 5 /* requests */ };

/* Uses the monotonic clock, because the county's time may stand still. */
bool sw_rate_allows(struct sw_request *r, struct sw_str caller, bool is_post)
{
    struct sw_pages *p = r->pages;
    uint32_t person = sw_intern_add(&p->persons, caller);
    sw_time cost = MINUTE / p->conf.requests_per_minute * (is_post ? POST_COSTS : 1);
    struct timespec ts;
    sw_time now;
    sw_time due;

    clock_gettime(CLOCK_MONOTONIC, &ts);
    now = (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
    if (person == p->due.n)
        *SW_ADD(p->due) = now;
    due = (p->due.at[person] > now ? p->due.at[person] : now) + cost;
    if (due > now + MINUTE)
        return false;
    p->due.at[person] = due;
    return true;
}
