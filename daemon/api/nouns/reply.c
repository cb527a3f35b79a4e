/* reply.c - operations of the noun "reply". */
#include <shouwang/api/call.h>

const struct sw_operation sw_reply_operations[] = {
    {NULL},
};
