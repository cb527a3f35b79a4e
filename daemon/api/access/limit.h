/* limit.h - rate limits ("allowances") of the form "at most N in a span of time", for logins and
 * audit records.
 *
 * A whole allowance may be used at once, and it refills evenly over its span (the generic cell rate
 * algorithm). Allowances follow elapsed time. They are kept in memory, unless saved. An allowance
 * of one also serves as a timer: it is unavailable for its span after it was taken.
 * Layer: api. These functions work only in the daemon. */
#ifndef API_ACCESS_LIMIT_H
#define API_ACCESS_LIMIT_H

#include "api/call.h"

#define SW_MINUTE (60 * SW_SECOND)
#define SW_HOUR   (60 * SW_MINUTE)
#define SW_DAY    (24 * SW_HOUR)

struct sw_limit {
    /* Names the allowance. An unauthenticated caller must not be able to choose the name freely,
     * because each name takes memory until its allowance is full again. */
    struct sw_str key;
    int64_t count;
    sw_time span;  /* in microseconds */
    bool is_saved; /* set by sw_limit_saved() */
};

/* Returns an allowance of `count` per `span`, whose name is formatted in the call's arena. */
struct sw_limit sw_limit(struct sw_call *call, int64_t count, sw_time span, const char *format, ...)
    SW_PRINTF(4, 5);
/* Returns `limit` as an allowance that is persisted, so that a restart does not reset it. Its span
 * may be at most a day. Its name is stored as a keyed hash, so it may contain a phone number or a
 * secret. */
struct sw_limit sw_limit_saved(struct sw_call *call, struct sw_limit limit);
/* Returns whether the allowance has at least one use left. */
bool sw_limit_allows(struct sw_call *call, struct sw_limit limit);
/* Uses the allowance once. Returns false, changing nothing, if it has no use left. */
bool sw_limit_take(struct sw_call *call, struct sw_limit limit);
/* Gives one use back to the allowance. */
void sw_limit_refund(struct sw_call *call, struct sw_limit limit);
/* Returns a name for the network of call->address, for use in the name of an allowance. An IPv6
 * network is a /64. There are 65 536 names, so unrelated networks share one on rare occasions. */
const char *sw_limit_network(struct sw_call *call);

#endif
