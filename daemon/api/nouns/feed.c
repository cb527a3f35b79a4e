/* feed.c - operations of the noun "feed". */
#include <shouwang/api/call.h>

const struct sw_operation sw_feed_operations[] = {
    {NULL},
};
