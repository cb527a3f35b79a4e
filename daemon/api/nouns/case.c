/* case.c - operations of the noun "case". */
#include <shouwang/api/call.h>

const struct sw_operation sw_case_operations[] = {
    {NULL},
};
