/* clock.c - operations of the noun "clock". */
#include <shouwang/api/call.h>

const struct sw_operation sw_clock_operations[] = {
    {NULL},
};
