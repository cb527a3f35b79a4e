/* progress.c - the progress bar. */
#include "cli.h"
#include <shouwang/base/log.h>
#include <shouwang/base/number.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum { BAR_WIDTH = 24 };

/* ---- progress ----------------------------------------------------------------------------- */

static sw_time monotonic(void)
{
    struct timespec ts;

    clock_gettime(CLOCK_MONOTONIC, &ts);
    return (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
}

void cli_progress_begin(struct cli_progress *p, const char *what, uint64_t total)
{
    *p = (struct cli_progress){.what = what, .total = total, .begun = monotonic()};
    p->on_terminal = isatty(STDERR_FILENO) != 0 || getenv("SHOUWANG_PROGRESS") != NULL;
}

static void draw(const struct cli_progress *p)
{
    sw_time spent = monotonic() - p->begun;
    double share = p->total == 0 ? 1 : (double)p->done / (double)p->total;
    int full = (int)(share * BAR_WIDTH);
    uint64_t rate = spent == 0 ? 0 : p->done * (uint64_t)SW_SECOND / (uint64_t)spent;

    fprintf(stderr, "%s%-18s ", p->on_terminal ? "\r" : "", p->what);
    for (int i = 0; i < BAR_WIDTH; i++)
        fputs(i < full ? "█" : "░", stderr);
    fprintf(stderr, " %3d%%  %llu/%llu  %llu/s", (int)(share * 100), (unsigned long long)p->done,
            (unsigned long long)p->total, (unsigned long long)rate);
    if (p->refused > 0)
        fprintf(stderr, _("  refused %llu"), (unsigned long long)p->refused);
}

void cli_progress_step(struct cli_progress *p, uint64_t done, uint64_t refused)
{
    sw_time t = monotonic();

    p->done = done;
    p->refused = refused;
    if (!p->on_terminal || t - p->shown < SW_SECOND / 20)
        return;
    p->shown = t;
    draw(p);
    fflush(stderr);
}

void cli_progress_end(struct cli_progress *p)
{
    draw(p);
    fputc('\n', stderr);
}

void cli_progress_say(const struct cli_progress *p, const char *fmt, ...)
{
    va_list ap;

    if (p->on_terminal)
        fputs("\r\033[K", stderr);
    fputs(sw_log_priority(SW_LOG_WARN), stderr);
    va_start(ap, fmt);
    vfprintf(stderr, fmt, ap);
    va_end(ap);
    fputc('\n', stderr);
}
