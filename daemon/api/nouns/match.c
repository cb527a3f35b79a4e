/* match.c - operations of the noun "match". */
#include <shouwang/api/call.h>

const struct sw_operation sw_match_operations[] = {
    {NULL},
};
