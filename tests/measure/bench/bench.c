/* bench.c - clocks, percentiles and commands for the benchmarks; see bench.h. */
#include "bench.h"
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static unsigned int starts, noisy_starts;

void bench_must(bool good, const char *fmt, ...)
{
    va_list ap;
    int error = errno;

    if (good)
        return;
    va_start(ap, fmt);
    vfprintf(stderr, fmt, ap);
    va_end(ap);
    fprintf(stderr, ": failed (%s)\n", strerror(error));
    exit(2);
}

/* ---- clocks and machine load -------------------------------------------------------------- */

static double read_clock(clockid_t clock)
{
    struct timespec ts;

    clock_gettime(clock, &ts);
    return (double)ts.tv_sec + (double)ts.tv_nsec / 1e9;
}

double bench_now(void)
{
    return read_clock(CLOCK_MONOTONIC);
}

double bench_cpu(void)
{
    return read_clock(CLOCK_PROCESS_CPUTIME_ID);
}

void bench_pause(double seconds)
{
    struct timespec ts = {.tv_sec = (time_t)seconds};

    ts.tv_nsec = (long)((seconds - (double)ts.tv_sec) * 1e9);
    while (nanosleep(&ts, &ts) != 0 && errno == EINTR) {}
}

/* Reads the CPU time since boot: idle (including I/O wait) and total. */
static void read_processors(double *idle, double *all)
{
    FILE *f = fopen("/proc/stat", "r");
    char word[8];
    double v;

    *idle = *all = 0;
    bench_must(f != NULL && fscanf(f, "%7s", word) == 1, "/proc/stat");
    for (int i = 0; fscanf(f, "%lf", &v) == 1; i++) {
        *all += v;
        *idle += i == 3 || i == 4 ? v : 0;
    }
    fclose(f);
}

static bool is_quiet(double seconds)
{
    double idle[2];
    double all[2];

    read_processors(&idle[0], &all[0]);
    bench_pause(seconds);
    read_processors(&idle[1], &all[1]);
    return idle[1] - idle[0] >= 0.75 * (all[1] - all[0]);
}

void bench_wait_quiet(const struct bench *b)
{
    int fd = open(b->folder, O_RDONLY | O_DIRECTORY);
    double until = bench_now() + 2;

    if (fd >= 0) {
        syncfs(fd);
        close(fd);
    }
    starts++;
    while (!is_quiet(0.3)) {
        if (bench_now() > until) {
            noisy_starts++;
            return;
        }
    }
}

void bench_noise(void)
{
    if (noisy_starts > 0)
        printf("The machine was busy with something else at %u of %u starts.\n", noisy_starts,
               starts);
}

/* ---- percentiles ---------------------------------------------------------------------------- */

static int by_value(const void *a, const void *b)
{
    double x = *(const double *)a;
    double y = *(const double *)b;

    return (x > y) - (x < y);
}

double bench_percentile(const double *v, size_t n, double p)
{
    double *sorted = malloc(n * sizeof(*sorted));
    double value;

    bench_must(n > 0 && sorted != NULL, "a percentile of %zu values", n);
    memcpy(sorted, v, n * sizeof(*sorted));
    qsort(sorted, n, sizeof(*sorted), by_value);
    value = sorted[(size_t)(p * (double)(n - 1) + 0.5)];
    free(sorted);
    return value;
}

/* ---- files and ports ---------------------------------------------------------------------- */

void bench_shell(const char *fmt, ...)
{
    char command[2000];
    va_list ap;
    int n;

    va_start(ap, fmt);
    n = vsnprintf(command, sizeof(command), fmt, ap);
    va_end(ap);
    bench_must((size_t)n < sizeof(command) && system(command) == 0, "%s", command);
}

void bench_remove(const char *folder)
{
    bench_shell("rm -rf '%s'", folder);
}

uint16_t bench_free_port(void)
{
    FILE *ports = popen("tests/system/e2e/free-ports 1", "re");
    char text[32] = "";

    bench_must(ports != NULL && fgets(text, sizeof(text), ports) != NULL && pclose(ports) == 0,
               "a free port");
    return (uint16_t)strtoul(text, NULL, 10);
}
