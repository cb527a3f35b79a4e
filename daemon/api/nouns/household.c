/* household.c - operations of the noun "household". */
#include <shouwang/api/call.h>

const struct sw_operation sw_household_operations[] = {
    {NULL},
};
