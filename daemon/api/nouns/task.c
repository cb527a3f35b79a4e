/* task.c - operations of the noun "task". */
#include <shouwang/api/call.h>

const struct sw_operation sw_task_operations[] = {
    {NULL},
};
