/* county.c - opens the county, once it has the lock of a shared database and disk space, and
 * passes what the service reports to the other components. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "interface/shouwangd/daemon.h"
#include "interface/web/api.h"
#include "interface/web/no_space.h"
#include "office/admin/admin.h"
#include "service/loop/recovery/crashes.h"
#include "service/loop/recovery/standby.h"
#include "service/loop/systemd.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    /* longest pause between two attempts to start while the disk is full */
    RETRY_SECONDS_MAX = 10,
    EARLIEST = 20454 /* 2026-01-01 in days since 1970; a clock that is earlier must be wrong */
};

/* ---- time --------------------------------------------------------------------------------- */

static sw_time now(void *ctx)
{
    (void)ctx;
    return sw_realtime();
}

static sw_time uptime(void *ctx)
{
    (void)ctx;
    return sw_uptime();
}

/* Describes this machine. The units pass the id of the boot, because they hide /proc/sys. */
static struct sw_machine this_machine(const struct sw_daemon *d)
{
    struct sw_machine m = {.uptime = uptime,
                           .file = d->config->boot_file,
                           .relieved_at = sw_lock_last_busy(d->api.lock)};
    const char *given = getenv("SHOUWANG_BOOT_ID");
    struct sw_buf id = {0};
    struct sw_err err;

    if (given != NULL)
        sw_buf_cstr(&id, given);
    else if (sw_file_read("/proc/sys/kernel/random/boot_id", 64, &id, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "main", "a restart will trust a clock that has leapt", "error=\"%s\"",
               err.text);
    for (size_t i = 0, n = 0; i < id.n && n < SW_BOOT_ID_SIZE - 1; i++) {
        if (id.p[i] != '-')
            m.boot_id[n++] = id.p[i];
    }
    sw_buf_free(&id);
    return m;
}

/* ---- callbacks of the service ------------------------------------------------------------- */

static bool on_claim(void *ctx, const struct sw_message_row *m, struct sw_outbox_change *lease)
{
    struct sw_daemon *d = ctx;

    return sw_outbox_claim(d->outbox, m, lease);
}

static void on_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    struct sw_daemon *d = ctx;

    sw_outbox_add(d->outbox, m, claimed);
}

static void on_changed(void *ctx, uint64_t token)
{
    struct sw_daemon *d = ctx;

    sw_outbox_committed(d->outbox, token);
}

static void on_published(void *ctx, const struct sw_published_row *s)
{
    struct sw_daemon *d = ctx;

    sw_pub_send(d->pub, s->type, s->body);
}

static void on_fatal(void *ctx, const char *why)
{
    struct sw_daemon *d = ctx;

    sw_log(SW_LOG_ERROR, "main", "the store failed; stopping without acknowledging", "error=\"%s\"",
           why);
    /* An orderly shutdown needs the engine. Exiting at once is as safe as being killed. */
    if (d->service != NULL && sw_service_is_rebuilding(d->service))
        _exit(1);
    d->failed = true;
    ev_break(d->loop, EVBREAK_ALL);
}

static void on_progress(void *ctx, int64_t done, int64_t total)
{
    (void)ctx;
    sw_notify_manager("EXTEND_TIMEOUT_USEC=60000000\nSTATUS=reading the log: %lld of %lld",
                      (long long)done, (long long)total);
}

static void on_rebuilding(void *ctx, bool is_rebuilding)
{
    struct sw_daemon *d = ctx;
    struct sw_httpd *const servers[] = {d->control, d->reader, d->httpd, d->pages_httpd};

    for (size_t i = 0; i < SW_COUNTOF(servers); i++)
        sw_httpd_hold(servers[i], is_rebuilding);
    sw_office_follow_rebuild(d->office);
}

static void on_erasing(void *ctx, bool is_erasing)
{
    struct sw_daemon *d = ctx;
    struct sw_httpd *const servers[] = {d->control, d->httpd, d->pages_httpd};

    for (size_t i = 0; i < SW_COUNTOF(servers); i++)
        sw_httpd_wait_for_handlers(servers[i], is_erasing);
}

/* ---- opening ------------------------------------------------------------------------------ */

bool sw_daemon_stand_by(struct sw_daemon *d)
{
    const struct sw_config *c = d->config;
    const struct sw_service_conf conf = {.loop = d->loop,
                                         .where = c->database,
                                         .key_file = c->key_file,
                                         .snapshot = c->snapshot,
                                         .followed = &d->followed};
    struct sw_httpd *monitoring = NULL;
    int64_t warm_pos = 0;
    struct sw_diag diag = {0};

    if (c->database_url == NULL)
        return true;
    signal(SIGHUP, SIG_IGN);
    signal(SIGPIPE, SIG_IGN);
    if (c->http.n > 0 && sw_daemon_listen(d, &monitoring, c->http)) {
        sw_httpd_names(monitoring, c->http_name);
        sw_api_install_standby(monitoring, &warm_pos);
    }
    sw_crashes_report(c->crashes, c->database);
    d->api.lock = sw_stand_by(&conf, c->takeover_seconds * SW_SECOND, &warm_pos);
    sw_httpd_stop(monitoring);
    ev_now_update(d->loop);
    if (d->api.lock != NULL && !sw_daemon_reload_gateways(d, &diag, &diag))
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return d->api.lock != NULL;
}

/* Opens the service. Returns SW_EFULL, with the reason in *err, if the disk is full, so that
 * the caller can try again. Logs any other failure. */
static enum sw_code try_open_service(struct sw_daemon *d, struct sw_err *err)
{
    struct sw_service_conf conf = {
        .loop = d->loop,
        .backend = sw_backend_for(d->config->database),
        .where = d->config->database,
        .snapshot = d->config->snapshot,
        .marks = d->config->marks,
        .crashes = d->config->crashes,
        .key_file = d->config->key_file,
        .hooks = {d, now, on_claim, on_message, on_changed, on_published, on_fatal},
        .layouts = {sw_active_layouts_read, &d->layouts},
        .machine = this_machine(d),
        .earliest = (sw_time)EARLIEST * 86400 * SW_SECOND,
        .rule_folder = d->config->rules,
        .followed = d->api.lock == NULL ? NULL : &d->followed,
        .progress = on_progress,
        .rebuilding = on_rebuilding,
        .erasing = on_erasing,
    };
    enum sw_code rc = sw_service_open(&d->service, &conf, err);

    if (rc != SW_OK && rc != SW_EFULL)
        sw_log(SW_LOG_ERROR, "store", "cannot open", "error=\"%s\"", err->text);
    return rc;
}

static void on_retry(int revents, void *loop)
{
    (void)revents;
    ev_break(loop, EVBREAK_ALL);
}

/* Retries opening the database at start-up until there is disk space, and meanwhile answers every
 * HTTP request with an error saying that the disk is full. It uses a separate event loop, so that
 * no gateway is polled for replies that could not be stored. */
static void wait_for_space(struct sw_daemon *d, struct sw_err *err)
{
    const struct sw_config *c = d->config;
    const struct sw_str address[] = {sw_str(c->control), c->http, c->pages.listen};
    const char *const *names[] = {NULL, c->http_name, c->pages.host};
    struct sw_httpd *server[SW_COUNTOF(address)] = {0};
    struct ev_loop *loop = ev_loop_new(EVFLAG_AUTO);
    int seconds = 0;

    /* Ignore SIGHUP (reload) while waiting, because the service is not running yet. */
    signal(SIGHUP, SIG_IGN);
    sw_log(SW_LOG_ERROR, "store", "waiting for disk space before starting", "error=\"%s\"",
           err->text);
    for (size_t i = 0; i < SW_COUNTOF(address); i++) {
        if (address[i].n == 0 || sw_httpd_start(&server[i], loop, address[i],
                                                (unsigned int)c->http_connections, err) != SW_OK)
            /* Skip an address that is unset or cannot be opened. The control socket, for example,
             * may be on the full disk. */
            continue;
        sw_httpd_names(server[i], names[i]);
        sw_no_space_install(server[i], names[i] == c->pages.host);
    }
    do {
        seconds += seconds < RETRY_SECONDS_MAX;
        sw_notify_manager(
            "EXTEND_TIMEOUT_USEC=600000000\nSTATUS=the disk is full; waiting for space");
        ev_now_update(loop);
        ev_once(loop, -1, 0, seconds, on_retry, loop);
        ev_run(loop, 0);
    } while (try_open_service(d, err) == SW_EFULL);
    for (size_t i = 0; i < SW_COUNTOF(address); i++)
        sw_httpd_stop(server[i]);
    ev_loop_destroy(loop);
    ev_now_update(d->loop);
}

bool sw_daemon_open_county(struct sw_daemon *d)
{
    sw_time begun = sw_monotonic();
    struct sw_err err;

    if (try_open_service(d, &err) == SW_EFULL)
        wait_for_space(d, &err);
    if (d->service == NULL)
        return false;
    d->first_missed = sw_engine_next_moment(sw_service_engine(d->service));
    sw_daemon_use_gateways(d);
    sw_log(SW_LOG_INFO, "store", "open", "seconds=%.3f", (double)(sw_monotonic() - begun) / 1e6);
    d->api.config = d->config;
    d->api.loop = d->loop;
    d->api.service = d->service;
    d->office = sw_office_start(&d->api);
    sw_daemon_begin_rules(d);
    sw_daemon_wait_for_engine(d);
    return true;
}

void sw_daemon_wait_for_engine(struct sw_daemon *d)
{
    while (sw_service_is_rebuilding(d->service)) {
        sw_notify_manager("EXTEND_TIMEOUT_USEC=60000000");
        ev_run(d->loop, EVRUN_ONCE);
    }
}
