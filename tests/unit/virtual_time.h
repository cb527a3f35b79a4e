/* virtual_time.h - a clock that does not depend on the machine's load, for tests that run client
 * and server in one thread.
 *
 * Including this file replaces the clocks of the whole process, libraries included. Time passes
 * while the process computes, and jumps to the next timer when the event loop is idle. It does not
 * advance while other processes have the processor. Timeouts and delays can therefore be asserted
 * exactly, and cost almost no real time. */
#ifndef TESTS_UNIT_VIRTUAL_TIME_H
#define TESTS_UNIT_VIRTUAL_TIME_H

#include <stdint.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static int64_t virtual_ns = INT64_C(1795233600) * 1000000000; /* the start plus all jumps */

int clock_gettime(clockid_t clock, struct timespec *ts)
{
    int64_t ns;

    (void)clock;
    syscall(SYS_clock_gettime, CLOCK_PROCESS_CPUTIME_ID, ts);
    ns = virtual_ns + ts->tv_nsec;
    *ts = (struct timespec){ts->tv_sec + ns / 1000000000, ns % 1000000000};
    return 0;
}

int gettimeofday(struct timeval *restrict tv, void *restrict zone)
{
    struct timespec ts;

    (void)zone;
    clock_gettime(CLOCK_REALTIME, &ts);
    *tv = (struct timeval){ts.tv_sec, ts.tv_nsec / 1000};
    return 0;
}

/* Waits one real millisecond for packets that are still in the kernel, then jumps by at most 20 ms.
 * libev calls again until its next timer is due. */
int epoll_wait(int fd, struct epoll_event *events, int max, int timeout_ms)
{
    int n = epoll_pwait(fd, events, max, timeout_ms != 0, NULL);

    if (n == 0)
        virtual_ns += (timeout_ms < 0 || timeout_ms > 20 ? 20 : timeout_ms) * INT64_C(1000000);
    return n;
}

#endif
