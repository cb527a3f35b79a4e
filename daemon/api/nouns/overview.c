/* overview.c - operations of the noun "overview". */
#include <shouwang/api/call.h>

const struct sw_operation sw_overview_operations[] = {
    {NULL},
};
