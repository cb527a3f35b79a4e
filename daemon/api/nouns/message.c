/* message.c - operations of the noun "message". */
#include <shouwang/api/call.h>

const struct sw_operation sw_message_operations[] = {
    {NULL},
};
