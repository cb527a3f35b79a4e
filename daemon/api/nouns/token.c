/* token.c - operations of the noun "token". */
#include <shouwang/api/call.h>

const struct sw_operation sw_token_operations[] = {
    {NULL},
};
