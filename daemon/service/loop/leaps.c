/* leaps.c - checks the system clock against the machine's uptime.
 *
 * The clock minus the uptime is the time of the boot, which cannot change. If it seems to, the
 * clock has leapt, and the county goes on by the uptime until the clock comes back or is confirmed.
 * Small steps add up, because each is compared with the same time of boot. A file carries that time
 * across restarts of the daemon. */
#include "base/os/file.h"
#include "base/os/log.h"
#include "service_internal.h"
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define DAY (86400 * SW_SECOND)
/* A smaller difference between the clock and the uptime is an ordinary adjustment. */
#define TOLERANCE (300 * SW_SECOND)
/* This much is forgiven each day, for a machine whose drift is corrected in steps. */
#define DRIFT (30 * SW_SECOND)
/* No event confirms a younger leap, because its sender may follow the same faulty time server. */
#define LASTING (600 * SW_SECOND)

enum { BYTES_MAX = 200 };

static sw_time wall(const struct sw_service *p)
{
    return p->conf.hooks.now(p->conf.hooks.ctx);
}

static sw_time uptime(const struct sw_service *p)
{
    return p->conf.machine.uptime(p->conf.hooks.ctx);
}

/* Checks whether leaps matter. Until the county follows the clock, that may be set freely. */
static bool is_checked(const struct sw_service *p)
{
    return p->conf.machine.uptime != NULL && sw_engine_day(p->engine) != SW_DAY_NEVER &&
           !sw_engine_in_backfill(p->engine);
}

sw_time sw_service_checked_time(const struct sw_service *p, sw_time *leap)
{
    const sw_time now = wall(p);

    *leap = p->boot.is_known ? now - uptime(p) - p->boot.at : 0;
    if (*leap >= -TOLERANCE && *leap <= TOLERANCE + p->boot.slack)
        *leap = 0;
    return now - *leap;
}

bool sw_service_confirms_leap(const struct sw_service *p, sw_time stated)
{
    sw_time leap;
    const sw_time now = sw_service_checked_time(p, &leap);

    return llabs(leap - p->boot.leap) <= TOLERANCE && uptime(p) - p->boot.noted >= LASTING &&
           stated > now + DAY && stated > now + leap - DAY && stated <= now + leap + TOLERANCE;
}

static void note_boot(struct sw_service *p, sw_time at, sw_time slack, sw_time leap)
{
    char text[BYTES_MAX];
    struct sw_err err;

    p->boot = (struct sw_boot){true, at, slack, leap, uptime(p)};
    snprintf(text, sizeof(text), "%lld %lld %lld %lld %s\n", (long long)at, (long long)slack,
             (long long)leap, (long long)p->boot.noted, p->conf.machine.boot_id);
    if (sw_file_replace(p->conf.machine.file, sw_str(text), &err) != SW_OK)
        sw_log(SW_LOG_WARN, "store", "the time of boot is not saved", "error=\"%s\"", err.text);
}

void sw_service_forget_boot(struct sw_service *p)
{
    if (p->boot.is_known && !p->is_rehearsal)
        unlink(p->conf.machine.file);
    p->boot = (struct sw_boot){.is_known = false};
}

void sw_service_watch_leaps(struct sw_service *p)
{
    const struct sw_boot was = p->boot;
    sw_time leap, at;

    if (!is_checked(p))
        return;
    at = sw_service_checked_time(p, &leap) - uptime(p);
    if (llabs(leap - was.leap) > TOLERANCE) {
        sw_log(leap == 0 ? SW_LOG_INFO : SW_LOG_ERROR, "store",
               leap == 0 ? "the clock has come back"
                         : "the clock has leapt; the county's time goes on by the uptime",
               "seconds=%lld", (long long)(leap / SW_SECOND));
        note_boot(p, was.at, was.slack, leap);
    }
    if (leap != 0)
        return;
    if (!was.is_known || was.slack > 0)
        note_boot(p, at, 0, 0);
    else if (llabs(at - was.at) > DRIFT && uptime(p) - was.noted >= DAY)
        note_boot(p, was.at + (at > was.at ? DRIFT : -DRIFT), 0, 0);
}

/* Bounds the time by the log. The previous daemon was running at `relieved_at`, and would have
 * logged the engine's next moment if that had come. It may have gone on until just now, if this
 * machine was cut off, so the time since then raises only the upper bound. */
static void continue_from_log(struct sw_service *p)
{
    const sw_time next = sw_engine_next_moment(p->engine);
    const sw_time unseen = uptime(p) - p->conf.machine.relieved_at;

    note_boot(p, p->now - uptime(p), unseen + (next > p->now ? next - p->now : 1), 0);
}

static void continue_from_file(struct sw_service *p)
{
    char id[SW_BOOT_ID_SIZE];
    long long at, slack, leap, noted;
    struct sw_buf text = {0};
    struct sw_err err;

    if (sw_file_read(p->conf.machine.file, BYTES_MAX, &text, &err) == SW_OK && text.n > 0 &&
        sscanf(text.p, "%18lld %18lld %18lld %18lld %32s", &at, &slack, &leap, &noted, id) == 5) {
        if (strcmp(id, p->conf.machine.boot_id) == 0)
            p->boot = (struct sw_boot){true, at, slack, leap, noted};
        else if (leap > 0 && wall(p) - leap >= p->now - TOLERANCE) /* a reboot confirms nothing */
            note_boot(p, wall(p) - leap - uptime(p), slack, leap);
    }
    sw_buf_free(&text);
}

void sw_service_recall_boot(struct sw_service *p)
{
    if (!is_checked(p))
        return;
    if (p->conf.machine.relieved_at != 0 && !sw_engine_in_outage(p->engine) &&
        p->lease.restored <= sw_engine_restored(p->engine).at)
        continue_from_log(p);
    else
        continue_from_file(p);
}
