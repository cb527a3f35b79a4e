/* systemd.h - reports the daemon's state to systemd (sd_notify(3)). */
#ifndef LOOP_SYSTEMD_H
#define LOOP_SYSTEMD_H

#include <shouwang/base/def.h>

/* Sends a formatted message such as "READY=1", "STATUS=…" or "WATCHDOG=1"; it may have several
 * lines. Does nothing if $NOTIFY_SOCKET is not set. Errors are ignored. */
void sw_notify_manager(const char *fmt, ...) SW_PRINTF(1, 2);
/* Returns the watchdog timeout in microseconds, within which systemd expects "WATCHDOG=1". Returns
 * 0 if no watchdog is configured for this process. */
sw_time sw_notify_watchdog(void);

#endif
