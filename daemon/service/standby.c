/* standby.c - a standby is a daemon that waits for the county's lock, or for the database server.
 *
 * It holds no state and opens no port. It keeps checking its key and version, so that a standby
 * that could not take over fails before it is needed. */
#include "standby.h"
#include "service_internal.h"
#include <poll.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/log.h>
#include <shouwang/base/notify.h>
#include <shouwang/store/query.h>
#include <unistd.h>

enum { PAUSE_MS = 250, SILENCES_PER_CHECK = 12 };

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

static void begin_waiting(const struct sw_service_conf *conf, enum sw_code why,
                          const struct sw_err *err)
{
    if (why == SW_EIO) {
        sw_log(SW_LOG_WARN, "store", "waiting for the database", "error=\"%s\"", err->text);
        sw_notify_manager("READY=1\nSTATUS=waiting for the database");
        return;
    }
    unlink(conf->snapshot); /* it would keep whomever the active daemon erases */
    sw_log(SW_LOG_INFO, "store", "standing by", "pid=%ld", (long)getpid());
    sw_notify_manager("READY=1\nSTATUS=standing by");
}

struct sw_lock *sw_stand_by(const struct sw_service_conf *conf, sw_time silence)
{
    struct sw_lock *lock = sw_lock_new(&(struct sw_lock_conf){conf->where, silence, on_lost});
    enum sw_code before = SW_OK;
    sw_time check_at = 0;
    struct sw_err err;
    enum sw_code rc;

    while ((rc = sw_lock_try(lock, &err)) == SW_EBUSY || rc == SW_EIO) {
        if (rc == SW_EBUSY && sw_monotonic() >= check_at) {
            if (!could_take_over(conf, &err))
                break;
            check_at = sw_monotonic() + SILENCES_PER_CHECK * silence;
        }
        if (rc != before)
            begin_waiting(conf, rc, &err);
        before = rc;
        sw_notify_manager("WATCHDOG=1");
        poll(NULL, 0, PAUSE_MS);
    }
    if (rc != SW_OK) {
        sw_log(SW_LOG_ERROR, "store", "cannot open", "error=\"%s\"", err.text);
        sw_lock_free(lock);
        return NULL;
    }
    sw_log(SW_LOG_INFO, "store", "taking over", NULL);
    /* Allow an hour, because an upgrade copies the whole county. */
    sw_notify_manager("EXTEND_TIMEOUT_USEC=3600000000\nSTATUS=taking over");
    return lock;
}
