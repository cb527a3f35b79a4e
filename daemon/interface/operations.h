/* operations.h - the list of all operations that the daemon serves. */
#ifndef INTERFACE_OPERATIONS_H
#define INTERFACE_OPERATIONS_H

#include "api/operation.h"

/* The argument of sw_operations_use(). */
extern const struct sw_operation *const sw_all_operations[];

#endif
