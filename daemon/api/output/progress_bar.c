/* progress_bar.c - draws the progress bar. The lock of the stream stderr guards its state. */
#include "api/output/progress_bar.h"
#include "base/os/clock.h"
#include "base/text/utf8.h"
#include <pthread.h>
#include <shouwang/base/buf.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* The whole line stays within 80 columns, since a wrapped line cannot be drawn over. */
enum { TITLE_CHARACTERS = 18, BAR_WIDTH = 16, PERCENT = 100, REDRAW_MICROSECONDS = 200000 };
#define ERASE_LINE "\r\033[K"

static struct {
    char title[4 * TITLE_CHARACTERS + 1];
    uint64_t done, total;
    sw_time begun; /* when this title was first shown */
    bool is_shown, has_thread;
} bar;

bool sw_progress_bar_is_visible(void)
{
    static int is_visible = -1;

    if (is_visible < 0)
        is_visible = isatty(STDERR_FILENO) != 0 && !sw_str_is(sw_str(getenv("TERM")), "dumb");
    return is_visible != 0;
}

static void draw(void)
{
    const sw_time elapsed = sw_monotonic() - bar.begun;
    const long long seconds = elapsed / SW_SECOND;
    const uint64_t done = bar.done < bar.total ? bar.done : bar.total;
    /* While the share is unknown, one block moves along the bar. */
    const int first = done > 0 ? 0 : (int)(elapsed / REDRAW_MICROSECONDS % BAR_WIDTH);
    const int end = done > 0 ? (int)(done * BAR_WIDTH / bar.total) : first + 1;
    struct sw_buf line = {0};

    sw_buf_printf(&line, ERASE_LINE "%s ", bar.title);
    for (int i = 0; i < BAR_WIDTH; i++)
        sw_buf_cstr(&line, i >= first && i < end ? "█" : "░");
    if (done > 0)
        sw_buf_printf(&line, " %3d%%", (int)(done * PERCENT / bar.total));
    if (done > 0 && bar.total != PERCENT)
        sw_buf_printf(&line, " %llu/%llu", (unsigned long long)done, (unsigned long long)bar.total);
    fprintf(stderr, "%s %lld:%02lld", line.p, seconds / 60, seconds % 60);
    sw_buf_free(&line);
}

static void *redraw(void *unused)
{
    for (bool is_shown = true; is_shown;) {
        usleep(REDRAW_MICROSECONDS);
        flockfile(stderr);
        is_shown = bar.has_thread = bar.is_shown;
        if (is_shown)
            draw();
        funlockfile(stderr);
    }
    return unused;
}

void sw_progress_bar_show(struct sw_str title, uint64_t done, uint64_t total)
{
    pthread_t thread;
    bool is_due;

    if (!sw_progress_bar_is_visible())
        return;
    title = sw_utf8_prefix(title, TITLE_CHARACTERS);
    flockfile(stderr);
    is_due = !bar.is_shown || (done == total && done != bar.done);
    if (bar.begun == 0 || !sw_str_is(title, bar.title)) {
        snprintf(bar.title, sizeof(bar.title), "%.*s", SW_STR_ARG(title));
        bar.begun = sw_monotonic();
    }
    bar.done = done;
    bar.total = total;
    bar.is_shown = true;
    if (is_due)
        draw();
    if (!bar.has_thread && pthread_create(&thread, NULL, redraw, NULL) == 0)
        bar.has_thread = pthread_detach(thread) == 0;
    funlockfile(stderr);
}

void sw_progress_bar_hide(void)
{
    flockfile(stderr);
    if (bar.is_shown)
        fputs(ERASE_LINE, stderr);
    bar.is_shown = false;
    funlockfile(stderr);
}
