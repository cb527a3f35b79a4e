/* warning.c - operations of the noun "warning". */
#include <shouwang/api/call.h>

const struct sw_operation sw_warning_operations[] = {
    {NULL},
};
