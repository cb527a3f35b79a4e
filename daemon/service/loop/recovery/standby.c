/* standby.c - a standby is a daemon that waits for the county's lock, or for the database server.
 *
 * It keeps the county's facts in memory by replaying the end of the log, so a take-over only has to
 * load the decisions. A daemon loads before it asks for the lock, so that a cold one does not get
 * ahead of a warm one when the server comes back. It keeps checking its key and version, so that a
 * standby that could not take over fails before it is needed. */
#include "standby.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "service/loop/service_internal.h"
#include "service/loop/systemd.h"
#include <malloc.h>
#include <unistd.h>

#define PAUSE_SECONDS 0.25
enum { SILENCES_PER_CHECK = 12, INPUTS_PER_TURN = 10000 };

struct standby {
    const struct sw_service_conf *conf;
    sw_time silence;
    int64_t *warm_pos;
    int64_t replayed;
    sw_time check_at;  /* CLOCK_MONOTONIC */
    sw_time follow_at; /* likewise; a log that cannot be read is not tried again at once */
    struct sw_err err;
};

/* Exits without a shutdown, because the loop may itself be waiting for the server. That is as safe
 * as being killed. */
static void on_lost(const char *why)
{
    sw_log(SW_LOG_ERROR, "store", "the county's lock is lost; exiting", "error=\"%s\"", why);
    _exit(1);
}

static bool could_take_over(const struct sw_service_conf *conf, struct sw_err *err)
{
    enum sw_code rc = sw_query_check_key(conf->where, conf->key_file, err);

    if (rc == SW_OK)
        rc = sw_service_check_program(conf, err);
    return rc != SW_EBAD && rc != SW_EINVALID;
}

/* ---- following the log -------------------------------------------------------------------- */

/* Answers the service manager and the monitoring port during a long replay. */
static bool on_input(void *standby, bool accepted, const struct sw_effects *fx)
{
    struct standby *s = standby;

    (void)accepted;
    (void)fx;
    if (!s->conf->followed->is_whole)
        *s->warm_pos = 0;
    if (++s->replayed % INPUTS_PER_TURN == 0) {
        sw_notify_manager("WATCHDOG=1\nEXTEND_TIMEOUT_USEC=60000000");
        ev_run(s->conf->loop, EVRUN_NOWAIT);
    }
    return true;
}

static void disconnect(struct sw_replay *r)
{
    sw_query_close(r->q);
    r->q = NULL;
}

/* Remembers how far the log has ever reached, which reveals commits that a fail-over loses. */
static void note_furthest(struct sw_replay *r)
{
    const struct sw_log_mark seen = {r->message_offset, r->pos};

    if (sw_log_mark_precedes(r->furthest, seen))
        r->furthest = seen;
}

/* Replays the new inputs. Returns false if the server is away. Any other failure only leaves the
 * standby cold, as when the tables await this version's migration. */
static bool follow(struct standby *s)
{
    struct sw_replay *r = s->conf->followed;
    enum sw_code rc = SW_OK;

    if (sw_monotonic() < s->follow_at)
        return true;
    if (r->q == NULL && (rc = sw_query_open(&r->q, s->conf->where, &s->err)) == SW_OK)
        sw_query_key_file(r->q, s->conf->key_file);
    if (rc == SW_OK)
        rc = sw_replay_follow(r, s->conf->snapshot);
    if (rc == SW_OK)
        note_furthest(r);
    if (rc == SW_OK && *s->warm_pos == 0 && r->pos > 0) {
        malloc_trim(0); /* replaying the log leaves holes */
        sw_log(SW_LOG_INFO, "store", "following the log", "position=%lld replayed=%lld",
               (long long)r->pos, (long long)s->replayed);
    }
    *s->warm_pos = rc == SW_OK ? r->pos : 0;
    s->replayed = 0;
    if (rc != SW_OK && rc != SW_EIO && rc != SW_ENOTFOUND && r->engine == NULL) {
        sw_log(SW_LOG_WARN, "store", "cannot follow the log", "error=\"%s\"", s->err.text);
        disconnect(r); /* a restored county may have other data keys */
        s->follow_at = sw_monotonic() + SILENCES_PER_CHECK * s->silence;
    }
    return rc != SW_EIO;
}

/* ---- waiting for the lock ----------------------------------------------------------------- */

/* Follows the log and tries the lock once. Returns the codes of sw_lock_try(). */
static enum sw_code take_turn(struct standby *s, struct sw_lock *lock)
{
    enum sw_code rc;

    if (s->conf->followed->engine == NULL && !follow(s))
        return SW_EIO;
    rc = sw_lock_try(lock, &s->err);
    if (rc != SW_EBUSY) {
        *s->warm_pos = 0;
        return rc;
    }
    if (sw_monotonic() >= s->check_at) {
        if (!could_take_over(s->conf, &s->err))
            return SW_EINVALID;
        s->check_at = sw_monotonic() + SILENCES_PER_CHECK * s->silence;
    }
    follow(s);
    return SW_EBUSY;
}

static void begin_waiting(const struct sw_service_conf *conf, enum sw_code why,
                          const struct sw_err *err)
{
    if (why == SW_EIO) {
        sw_log(SW_LOG_WARN, "store", "waiting for the database", "error=\"%s\"", err->text);
        sw_notify_manager("READY=1\nSTATUS=waiting for the database");
        return;
    }
    unlink(conf->snapshot); /* it would keep whomever the active daemon erases */
    conf->followed->from = 0;
    sw_log(SW_LOG_INFO, "store", "standing by", "pid=%ld", (long)getpid());
    sw_notify_manager("READY=1\nSTATUS=standing by");
}

static void on_pause_end(int revents, void *loop)
{
    (void)revents;
    ev_break(loop, EVBREAK_ALL);
}

struct sw_lock *sw_stand_by(const struct sw_service_conf *conf, sw_time silence, int64_t *warm_pos)
{
    struct sw_lock *lock = sw_lock_new(&(struct sw_lock_conf){conf->where, silence, on_lost});
    struct standby s = {.conf = conf, .silence = silence, .warm_pos = warm_pos};
    enum sw_code before = SW_OK;
    enum sw_code rc;

    *warm_pos = 0;
    *conf->followed = (struct sw_replay){.each = on_input, .ctx = &s, .err = &s.err};
    while ((rc = take_turn(&s, lock)) == SW_EBUSY || rc == SW_EIO) {
        if (rc != before)
            begin_waiting(conf, rc, &s.err);
        before = rc;
        sw_notify_manager("WATCHDOG=1");
        ev_now_update(conf->loop);
        ev_once(conf->loop, -1, 0, PAUSE_SECONDS, on_pause_end, conf->loop);
        ev_run(conf->loop, 0);
    }
    disconnect(conf->followed);
    conf->followed->ctx = conf->followed->err = NULL;
    if (rc != SW_OK) {
        sw_log(SW_LOG_ERROR, "store", "cannot open", "error=\"%s\"", s.err.text);
        sw_lock_free(lock);
        return NULL;
    }
    sw_log(SW_LOG_INFO, "store", "taking over", NULL);
    /* Allow an hour, because an upgrade copies the whole county. */
    sw_notify_manager("EXTEND_TIMEOUT_USEC=3600000000\nSTATUS=taking over");
    return lock;
}
