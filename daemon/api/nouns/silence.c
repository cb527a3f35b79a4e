/* silence.c - operations of the noun "silence". */
#include <shouwang/api/call.h>

const struct sw_operation sw_silence_operations[] = {
    {NULL},
};
