/* core_dumps.h - keeps a process's memory off the disk when it crashes. */
#ifndef BASE_CORE_DUMPS_H
#define BASE_CORE_DUMPS_H

/* Turns core dumps off for this process and its children, because its memory holds the keys and
 * every name. To debug a crash, root can turn them on again with `prlimit --core=unlimited: --pid
 * PID`. */
void sw_forbid_core_dumps(void);

#endif
