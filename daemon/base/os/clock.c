/* clock.c - reads the system's clocks. */
#include "base/os/clock.h"

#include <time.h>

static sw_time read_clock(clockid_t id)
{
    struct timespec ts;

    clock_gettime(id, &ts);
    return (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
}

sw_time sw_realtime(void)
{
    return read_clock(CLOCK_REALTIME);
}

sw_time sw_monotonic(void)
{
    return read_clock(CLOCK_MONOTONIC);
}

sw_time sw_uptime(void)
{
    return read_clock(CLOCK_BOOTTIME);
}
