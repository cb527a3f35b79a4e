/* subscription.h - how the reads of departments' tables are going. Layer: view. */
#ifndef VIEW_SUBSCRIPTION_H
#define VIEW_SUBSCRIPTION_H

#include "api/resource.h"

struct sw_subscription_status {
    struct sw_subscription_status *next;
    struct sw_str name, feed, layout;
    struct sw_str error;                          /* of the last read; empty if that succeeded */
    sw_time read_at, succeeded_at;                /* the latter is 0 if no read has succeeded */
    sw_time overdue_at;                           /* when the next read should have ended */
    int64_t rows, refused, unregistered, missing; /* of the last successful read */
    bool is_down; /* the last read failed, or the next is overdue; set by sw_feed_context_of() */
};

extern const struct sw_result_type sw_subscription_status_type;

/* Writes those of a list of subscriptions that belong to a feed, as elements of an array. */
void sw_subscriptions_put(const struct sw_result *out, const struct sw_subscription_status *s,
                          struct sw_str feed);

#endif
