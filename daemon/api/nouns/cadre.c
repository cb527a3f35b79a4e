/* cadre.c - operations of the noun "cadre". */
#include <shouwang/api/call.h>

const struct sw_operation sw_cadre_operations[] = {
    {NULL},
};
