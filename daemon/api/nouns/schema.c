/* schema.c - operations of the noun "schema". */
#include <shouwang/api/call.h>

const struct sw_operation sw_schema_operations[] = {
    {NULL},
};
