/* bench.h - helpers for the programs of tests/measure/bench: clocks, percentiles and commands. Any
 * failure ends the program with status 2. */
#ifndef TESTS_BENCH_H
#define TESTS_BENCH_H

#include <shouwang/base/def.h>

struct bench {
    const char *folder; /* scratch folder; the caller removes it */
    const char *build;  /* the folder that holds shouwangd */
};

/* Prints the message and exits with status 2 unless `good`. */
void bench_must(bool good, const char *fmt, ...) SW_PRINTF(2, 3);

/* Returns monotonic time in seconds, comparable between processes. */
double bench_now(void);
/* Returns the CPU time of this process in seconds. */
double bench_cpu(void);
/* Sleeps for that many seconds. */
void bench_pause(double seconds);
/* Flushes dirty pages, then waits up to 2 s for the machine to be three quarters idle for 0.3 s.
 * bench_noise() reports how often that failed. */
void bench_wait_quiet(const struct bench *b);
/* Prints a note if bench_wait_quiet() ever found the machine busy. */
void bench_noise(void);

/* Returns the percentile `p` (0 to 1) of `v` without modifying it. */
double bench_percentile(const double *v, size_t n, double p);

/* Removes a folder with its contents. */
void bench_remove(const char *folder);
/* Runs a shell command, and exits if it fails. */
void bench_shell(const char *fmt, ...) SW_PRINTF(1, 2);
/* Returns an unused TCP port of 127.0.0.1. The working directory must be the project's root. */
uint16_t bench_free_port(void);

#endif
