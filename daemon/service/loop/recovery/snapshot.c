/* snapshot.c - decides when to write a snapshot. A child process writes it, and it is published
 * only when the log on disk has reached its position, so a snapshot is never ahead of the log. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "service/loop/service_internal.h"
#include <errno.h>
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

static void on_child(void *service)
{
    struct sw_service *p = service;

    p->child_done = p->child.status == 0;
    if (!p->child_done)
        sw_log(SW_LOG_WARN, "store", "snapshot not written", "status=%d", p->child.status);
    sw_service_snapshot_step(p);
}

static void start(struct sw_service *p)
{
    struct sw_err err;

    p->snapshot_at = p->now;
    p->snapshot_began = sw_monotonic() / SW_SECOND;
    p->child_pos = p->applied_pos;
    p->child = (struct sw_subprocess){.loop = p->conf.loop, .done = on_child, .ctx = p};
    if (sw_snapshot_fork(&p->child, p->conf.snapshot, p->engine, p->applied_pos, &p->lease, &err) !=
        SW_OK)
        sw_log(SW_LOG_WARN, "store", "snapshot not started", "error=\"%s\"", err.text);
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
    if (sw_subprocess_is_running(&p->child) || p->child_done || p->closing)
        return;
    if (p->snapshot_at == 0)
        p->snapshot_at = p->now;
    if (behind >= EVERY_INPUTS || (behind > 0 && p->now - p->snapshot_at >= interval &&
                                   sw_monotonic() / SW_SECOND - p->snapshot_began >= APART_SECONDS))
        start(p);
}

void sw_service_snapshot_cancel(struct sw_service *p)
{
    sw_subprocess_stop(&p->child);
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
    sw_subprocess_stop_and_wait(&p->child); /* it writes to the same temporary file */
    if (p->dead || p->purged_rows > 0 || p->pos != p->applied_pos || p->pos == p->snapshot_pos)
        return;
    if (sw_snapshot_write(p->conf.snapshot, p->engine, p->pos, &p->lease, &err) != SW_OK ||
        sw_snapshot_publish(p->conf.snapshot, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "store", "snapshot not written", "error=\"%s\"", err.text);
}
