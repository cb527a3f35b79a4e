/* rules.c - operations of the noun "rules". */
#include <shouwang/api/call.h>

const struct sw_operation sw_rules_operations[] = {
    {NULL},
};
