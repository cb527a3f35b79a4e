/* sandbox_internal.h - removes the privileges and resources that the parser process does not need.
 * Private to tables/. */
#ifndef TABLES_SANDBOX_INTERNAL_H
#define TABLES_SANDBOX_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

/* Closes all descriptors but the standard ones, and makes this process end with its parent. */
void sw_sandbox_detach(void);
/* Limits this process's memory and processor time to what a legitimate file of `size` bytes needs,
 * and forbids all system calls but those for memory and for descriptors that are already open. Load
 * files and character sets first. Returns false if the kernel cannot filter system calls; the
 * limits hold even then. */
bool sw_sandbox_enter(size_t size);

#endif
