/* db.c - operations of the noun "db". */
#include <shouwang/api/call.h>

const struct sw_operation sw_db_operations[] = {
    {NULL},
};
