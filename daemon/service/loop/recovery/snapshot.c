/* snapshot.c - decides when to write a snapshot. A child process writes it, and it is published
 * only when the log on disk has reached its position, so a snapshot is never ahead of the log. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "service/loop/service_internal.h"
#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

/* The number of inputs between snapshots. This limits replay after a crash to ten seconds (3.5 µs
 * per input). More frequent snapshots would slow the loop, which pays for copy-on-write while the
 * child runs. */
enum { EVERY_INPUTS = 3000000 };

#define EVERY_TIME (15 * 60 * SW_SECOND)

/* A snapshot is as large as the county, while replaying FEW_INPUTS takes a fraction of a second. A
 * snapshot that lacks fewer inputs is therefore replaced only after QUIET_TIME. */
enum { FEW_INPUTS = 10000 };
#define QUIET_TIME (24 * 3600 * SW_SECOND)

/* The minimum real time between two periodic snapshots. It is needed because their interval,
 * EVERY_TIME, is measured on the engine's clock, which runs very fast during backfill and while
 * catching up with missed days. */
enum { APART_SECONDS = 10 };

/* Puts the finished snapshot in place. This runs on the writer thread, because replacing a large
 * file and syncing its folder wait for the disk. */
static void publish(void *service)
{
    struct sw_service *p = service;
    struct sw_err err;

    p->was_published = sw_snapshot_publish(p->conf.snapshot, &err) == SW_OK;
    if (!p->was_published)
        sw_log(SW_LOG_WARN, "store", "snapshot not kept", "error=\"%s\"", err.text);
}

void sw_service_snapshot_published(struct sw_service *p)
{
    if (p->child_done && p->was_published)
        p->snapshot_pos = p->child_pos;
    p->child_done = p->is_publishing = false;
}

static void on_child(struct ev_loop *loop, ev_child *w, int revents)
{
    struct sw_service *p = w->data;

    (void)revents;
    ev_child_stop(loop, w);
    p->child = 0;
    p->child_done = WIFEXITED(w->rstatus) && WEXITSTATUS(w->rstatus) == 0;
    if (!p->child_done)
        sw_log(SW_LOG_WARN, "store", "snapshot not written", "status=%d", w->rstatus);
    sw_service_snapshot_step(p);
}

static void start(struct sw_service *p)
{
    struct sw_err err;

    p->snapshot_at = p->now;
    p->snapshot_began = sw_monotonic() / SW_SECOND;
    p->child_pos = p->applied_pos;
    p->child = sw_snapshot_fork(p->conf.snapshot, p->engine, p->applied_pos, &p->lease, &err);
    if (p->child < 0) {
        p->child = 0;
        sw_log(SW_LOG_WARN, "store", "snapshot not started", "error=\"%s\"", err.text);
        return;
    }
    ev_child_init(&p->reaper, on_child, p->child, 0);
    p->reaper.data = p;
    ev_child_start(p->conf.loop, &p->reaper);
}

void sw_service_snapshot_step(struct sw_service *p)
{
    int64_t behind = p->applied_pos - p->snapshot_pos;
    sw_time interval = behind < FEW_INPUTS && p->snapshot_pos > 0 ? QUIET_TIME : EVERY_TIME;

    if (p->conf.snapshot == NULL || p->conf.loop == NULL || p->purged_rows > 0 || p->is_publishing)
        return;
    if (p->child_done && p->pos >= p->child_pos && !p->closing) {
        p->is_publishing = true;
        p->with_writer++;
        sw_writer_run(p->writer, publish, p);
    }
    if (p->child != 0 || p->child_done || p->closing)
        return;
    if (p->snapshot_at == 0)
        p->snapshot_at = p->now;
    if (behind >= EVERY_INPUTS || (behind > 0 && p->now - p->snapshot_at >= interval &&
                                   sw_monotonic() / SW_SECOND - p->snapshot_began >= APART_SECONDS))
        start(p);
}

/* Kills the process that is writing a snapshot. Returns its id, or 0 if there is none. */
static int kill_child(struct sw_service *p)
{
    int child = p->child;

    if (child != 0) {
        ev_child_stop(p->conf.loop, &p->reaper);
        kill(child, SIGKILL);
    }
    p->child = 0;
    return child;
}

void sw_service_snapshot_cancel(struct sw_service *p)
{
    kill_child(p); /* libev reaps it */
    p->child_done = false;
    p->snapshot_pos = 0;
}

enum sw_code sw_service_snapshot_delete(const struct sw_service *p, struct sw_err *err)
{
    struct sw_buf unfinished = {0};
    bool gone;

    if (p->conf.snapshot == NULL)
        return SW_OK;
    sw_buf_printf(&unfinished, "%s.tmp", p->conf.snapshot);
    /* The temporary file goes first, because the writer thread may be about to rename it. */
    gone = (unlink(unfinished.p) == 0 || errno == ENOENT) &&
           (unlink(p->conf.snapshot) == 0 || errno == ENOENT);
    sw_buf_free(&unfinished);
    return gone ? sw_file_sync_folder(p->conf.snapshot, err)
                : sw_fail(err, SW_EIO, "%s: %s", p->conf.snapshot, _(strerror(errno)));
}

void sw_service_snapshot_end(struct sw_service *p)
{
    struct sw_err err;

    if (p->conf.snapshot == NULL)
        return;
    if (p->child != 0)
        waitpid(kill_child(p), NULL, 0);
    if (p->dead || p->purged_rows > 0 || p->pos != p->applied_pos || p->pos == p->snapshot_pos)
        return;
    if (sw_snapshot_write(p->conf.snapshot, p->engine, p->pos, &p->lease, &err) != SW_OK ||
        sw_snapshot_publish(p->conf.snapshot, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "store", "snapshot not written", "error=\"%s\"", err.text);
}
