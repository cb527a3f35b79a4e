/* event.c - operations of the noun "event". */
#include <shouwang/api/call.h>

const struct sw_operation sw_event_operations[] = {
    {NULL},
};
