/* systemd.c - reports the daemon's state to systemd, using libsystemd. */
#include "systemd.h"
#include <shouwang/base/buf.h>
#include <systemd/sd-daemon.h>

void sw_notify_manager(const char *fmt, ...)
{
    struct sw_buf text = {0};
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&text, fmt, ap);
    va_end(ap);
    sd_notify(0, text.p);
    sw_buf_free(&text);
}

sw_time sw_notify_watchdog(void)
{
    uint64_t timeout;

    return sd_watchdog_enabled(0, &timeout) > 0 ? (sw_time)timeout : 0;
}
