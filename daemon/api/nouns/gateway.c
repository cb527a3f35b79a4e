/* gateway.c - operations of the noun "gateway". */
#include <shouwang/api/call.h>

const struct sw_operation sw_gateway_operations[] = {
    {NULL},
};
