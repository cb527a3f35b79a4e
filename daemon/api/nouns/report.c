/* report.c - operations of the noun "report". */
#include <shouwang/api/call.h>

const struct sw_operation sw_report_operations[] = {
    {NULL},
};
