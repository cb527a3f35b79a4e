/* config.c - operations of the noun "config". */
#include <shouwang/api/call.h>

const struct sw_operation sw_config_operations[] = {
    {NULL},
};
