/* main.c - the daemon `shouwangd`: start-up, signals, reload and shutdown. This is the only file
 * that connects all components.
 *
 *   start  load the configuration and gateways, wait for the county's lock if the database is
 *          shared, open the store (snapshot, then log), try the rule files, open the endpoints and
 *          HTTP servers, and send READY=1 to the service manager
 *   run    one event loop; the database writer has its own thread
 *   stop   endpoints stop reading, gateways finish their requests, the last batch is committed and
 *          acknowledged, and a snapshot is written
 *
 * `kill -9` is safe at any point. It only makes the next start slower. */
#include "api/api.h"
#include "api/output/local_time.h"
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/version.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/rules/settings.h"
#include "interface/operations.h"
#include "interface/web/api.h"
#include "interface/web/events.h"
#include "interface/web/no_space.h"
#include "interface/web/pages/pages.h"
#include "office/admin/admin.h"
#include "office/messages/messages.h"
#include "office/reports/reports.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include "service/loop/recovery/crashes.h"
#include "service/loop/recovery/standby.h"
#include "service/loop/reload/activate.h"
#include "service/loop/reload/rulecheck.h"
#include "service/loop/systemd.h"
#include <ev.h>
#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

enum {
    DRAIN_SECONDS = 10,
    /* longest pause between two attempts to start while the disk is full */
    RETRY_SECONDS_MAX = 10,
    EARLIEST = 20454 /* 2026-01-01 in days since 1970; a clock that is earlier must be wrong */
};

/* The watchdog regards the daemon as stalled if the outbox's scheduler has not run for this long.
 */
#define STALLED (90 * SW_SECOND)

struct daemon {
    const char *path; /* path of the configuration file */
    struct sw_config *config;
    struct ev_loop *loop;
    struct sw_gateways *gateways;
    struct sw_http *http;
    struct sw_outbox *outbox;
    struct sw_service *service;
    struct sw_replay followed; /* the county as a standby has it, until the service takes it */
    struct sw_httpd *control, *reader, *httpd, *pages_httpd;
    struct sw_pages *pages;
    struct sw_office *office;
    struct sw_api api;
    struct sw_activator *activator;
    /* why the edited rule files need an operator's approval before they become active; empty if
     * they do not */
    struct sw_buf held;
    struct sw_api_state *api_state;
    struct sw_fault_watch *fault_watch;
    sw_time first_missed; /* when the engine's next work was due, as the store was opened */
    struct sw_events *events;
    void *zmq;
    struct sw_router *router, *secure;
    struct sw_pub *pub;
    struct sw_sub *sub[SW_CONFIG_ENDPOINTS];
    size_t n_subs;
    ev_signal term, interrupt, hangup;
    ev_timer watchdog, drained;
    bool stopping, failed;
    bool reported_full; /* systemd was last sent a status saying that the disk is full */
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
static struct sw_machine this_machine(const struct daemon *d)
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

/* Sets *at to the county's time (see sw_service_clock()), which the outbox uses to send and expire
 * messages. Returns false if no message may be sent: a standby may have taken over, or a backup was
 * restored and no operator has allowed sending since. */
static bool county_clock(void *ctx, sw_time *at)
{
    const struct daemon *d = ctx;

    *at = d->service == NULL ? sw_realtime() : sw_service_now(d->service);
    return sw_lock_is_held(d->api.lock) &&
           (d->service == NULL || !sw_engine_restored(sw_service_engine(d->service)).holds);
}

/* ---- callbacks between the service and the outbox ----------------------------------------- */

static bool on_claim(void *ctx, const struct sw_message_row *m, struct sw_outbox_change *lease)
{
    struct daemon *d = ctx;

    return sw_outbox_claim(d->outbox, m, lease);
}

static void on_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    struct daemon *d = ctx;

    sw_outbox_add(d->outbox, m, claimed);
}

static void on_changed(void *ctx, uint64_t token)
{
    struct daemon *d = ctx;

    sw_outbox_committed(d->outbox, token);
}

static void on_published(void *ctx, const struct sw_published_row *s)
{
    struct daemon *d = ctx;

    sw_pub_send(d->pub, s->type, s->body);
}

static void on_fatal(void *ctx, const char *why)
{
    struct daemon *d = ctx;

    sw_log(SW_LOG_ERROR, "main", "the store failed; stopping without acknowledging", "error=\"%s\"",
           why);
    /* An orderly shutdown needs the engine. Exiting at once is as safe as being killed. */
    if (d->service != NULL && sw_service_is_rebuilding(d->service))
        _exit(1);
    d->failed = true;
    ev_break(d->loop, EVBREAK_ALL);
}

static void on_outbox_change(void *ctx, const struct sw_outbox_change *c, uint64_t token)
{
    struct daemon *d = ctx;

    /* The service is NULL during shutdown. The outbox update is then dropped, and the message's
     * lease expires by itself. */
    if (d->service != NULL)
        sw_service_outbox(d->service, c, token, (struct sw_str){NULL, 0});
}

static void on_delivery_status(void *ctx, struct sw_str body, const struct sw_outbox_change *c)
{
    struct daemon *d = ctx;

    if (d->service != NULL)
        sw_service_outbox(d->service, c, 0, body);
}

static bool is_paused(void *ctx, struct sw_str gateway)
{
    const struct daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service) ||
           sw_engine_paused(sw_service_engine(d->service), gateway) > 0;
}

static enum sw_departure departure(void *ctx, const struct sw_message_row *m, bool may_have_arrived,
                                   sw_time now)
{
    const struct daemon *d = ctx;

    return sw_engine_departure(sw_service_engine(d->service), m, may_have_arrived, now);
}

static struct sw_str cases_of(void *ctx, struct sw_str message, struct sw_arena *arena)
{
    const struct daemon *d = ctx;

    return d->service == NULL || sw_service_is_rebuilding(d->service)
               ? SW_STR("-")
               : sw_message_cases(sw_service_engine(d->service), message, arena);
}

static bool on_polled(void *ctx, enum sw_input_kind kind, struct sw_str body)
{
    static const struct sw_source source = {.name = "poll"};
    struct daemon *d = ctx;

    return d->service != NULL &&
           sw_service_push(d->service,
                           &(struct sw_offer){.source = &source, .kind = kind, .body = body});
}

static void on_progress(void *ctx, int64_t done, int64_t total)
{
    (void)ctx;
    sw_notify_manager("EXTEND_TIMEOUT_USEC=60000000\nSTATUS=reading the log: %lld of %lld",
                      (long long)done, (long long)total);
}

static void on_rebuilding(void *ctx, bool is_rebuilding)
{
    struct daemon *d = ctx;
    struct sw_httpd *const servers[] = {d->control, d->reader, d->httpd, d->pages_httpd};

    for (size_t i = 0; i < SW_COUNTOF(servers); i++)
        sw_httpd_hold(servers[i], is_rebuilding);
    sw_office_follow_rebuild(d->office);
}

/* Runs the event loop until the engine is no longer being rebuilt. */
static void wait_for_engine(struct daemon *d)
{
    while (sw_service_is_rebuilding(d->service)) {
        sw_notify_manager("EXTEND_TIMEOUT_USEC=60000000");
        ev_run(d->loop, EVRUN_ONCE);
    }
}

/* ---- rules -------------------------------------------------------------------------------- */

static void use_gateways(struct daemon *d)
{
    char secret[65];

    sw_service_secret(d->service, "gateways", secret);
    sw_gateways_derive_path_tokens(d->gateways, sw_str(secret));
    sw_gateways_set_base_url(d->gateways, d->config->pages.address);
    d->api.gateways = d->gateways;
}

/* Replaces the feeds' credentials. The old ones stay allocated in the arena, because endpoints
 * may still point to their feed names. */
static void use_credentials(struct sw_config *c, const struct sw_credentials *now)
{
    struct sw_credential *at = SW_ARENA_ARRAY(&c->arena, struct sw_credential, now->n + 1);

    for (size_t i = 0; i < now->n; i++) {
        at[i] = now->at[i];
        at[i].feed = sw_arena_str(&c->arena, at[i].feed);
        at[i].text = sw_arena_str(&c->arena, at[i].text);
    }
    c->credentials.at = at;
    c->credentials.n = now->n;
}

/* Checks that the gateways `g` can carry what the rule folder routes to them. A folder that does
 * not compile passes, because the activator reports that. */
static bool fits_rules(const struct daemon *d, const struct sw_gateways *g, struct sw_diag *diag)
{
    struct sw_diag of_rules = {0};
    struct sw_ruleset *rs = sw_rules_compile(d->config->rules, &of_rules);

    if (rs != NULL)
        sw_check_gateway_use(
            rs, g, sw_service_is_rebuilding(d->service) ? NULL : sw_service_engine(d->service),
            diag);
    sw_ruleset_free(rs);
    sw_diag_free(&of_rules);
    return diag->errors == 0;
}

/* Reads the configuration again, and applies its credentials and gateways. Adds the faults of the
 * file itself to `diag`, and what does not fit the running daemon to `misfits`. Returns false if
 * the gateways are refused; the old ones then stay in use. */
static bool reload_gateways(struct daemon *d, struct sw_diag *diag, struct sw_diag *misfits)
{
    struct sw_config *c = sw_config_load(d->path, diag);
    struct sw_gateways *g = c == NULL ? NULL : sw_gateways_load(c->gateways, c->profiles, diag);
    bool good = g != NULL && !sw_gateways_lack_credentials(g) &&
                (d->service == NULL || fits_rules(d, g, misfits));

    if (c != NULL)
        sw_config_compare(d->config, c, misfits);
    /* Apply the feeds' new credentials even if the gateways are invalid, so that a leaked key can
     * always be revoked. */
    if (c != NULL)
        use_credentials(d->config, &c->credentials);
    sw_config_free(c);
    sw_gateways_free(good ? d->gateways : g);
    if (good)
        d->gateways = g;
    if (good && d->service != NULL) {
        use_gateways(d);
        sw_outbox_use(d->outbox, g);
    }
    return good;
}

static void reload(void *ctx, const struct sw_activation_request *request)
{
    struct daemon *d = ctx;
    struct sw_activation_request noted = *request;
    struct sw_diag diag = {0};
    struct sw_diag misfits = {0};
    struct sw_buf why = {0};
    /* Read the configuration file again only for a request to reload. Other changes of rules skip
     * it, so that a mistake in that file cannot block a rollback. */
    const bool good = !sw_str_is(request->origin, "reload") || reload_gateways(d, &diag, &misfits);

    sw_diag_format(&misfits, &why);
    if (good) {
        noted.warnings = sw_buf_view(&why);
        sw_log_text(SW_LOG_WARN, noted.warnings);
        sw_activator_request(d->activator, &noted);
    } else {
        sw_diag_format(&diag, &why);
        sw_buf_cstr(&why, _("the configuration is refused: gateways and rules stay as they are\n"));
        sw_log_text(SW_LOG_ERROR, sw_buf_view(&why));
        d->api.last_reload_good = false;
        if (request->done != NULL)
            request->done(request->ctx, SW_ACTIVATION_REFUSED, sw_buf_view(&why));
    }
    sw_diag_free(&diag);
    sw_diag_free(&misfits);
    sw_buf_free(&why);
}

static void on_folder_tried(void *ctx, bool is_active, struct sw_str held)
{
    struct daemon *d = ctx;

    d->api.last_reload_good = is_active;
    sw_buf_clear(&d->held);
    sw_buf_str(&d->held, held);
    d->api.held = sw_buf_view(&d->held);
}

/* ---- signals and the watchdog ------------------------------------------------------------- */

static void stop_if_drained(struct daemon *d)
{
    if (sw_outbox_in_flight(d->outbox) == 0)
        ev_break(d->loop, EVBREAK_ALL);
}

static void on_drain_timer(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct daemon *d = w->data;

    (void)loop;
    (void)revents;
    stop_if_drained(d);
}

static void on_deadline(int revents, void *arg)
{
    struct daemon *d = arg;

    (void)revents;
    ev_break(d->loop, EVBREAK_ALL);
}

static void on_stop(struct ev_loop *loop, ev_signal *w, int revents)
{
    struct daemon *d = w->data;

    (void)revents;
    if (d->stopping) { /* a second signal stops the daemon without waiting for gateways */
        ev_break(loop, EVBREAK_ALL);
        return;
    }
    d->stopping = true;
    sw_log(SW_LOG_INFO, "main", "stopping", NULL);
    sw_notify_manager("STOPPING=1\nEXTEND_TIMEOUT_USEC=%lld\nSTATUS=finishing what is under way",
                      (long long)(DRAIN_SECONDS + 30) * SW_SECOND);
    sw_router_drain(d->router);
    sw_router_drain(d->secure);
    sw_outbox_drain(d->outbox);
    ev_timer_init(&d->drained, on_drain_timer, 0., 0.05);
    d->drained.data = d;
    ev_timer_start(loop, &d->drained);
    ev_once(loop, -1, 0, DRAIN_SECONDS, on_deadline, d);
}

static void on_hangup(struct ev_loop *loop, ev_signal *w, int revents)
{
    (void)loop;
    (void)revents;
    reload(w->data, &(struct sw_activation_request){.origin = SW_STR("reload")});
}

/* Sends the watchdog its keep-alive, provided that the outbox's scheduler is running and that
 * batches are being committed or the disk is known to be full. */
static void on_watchdog(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct daemon *d = w->data;
    struct sw_service_counts counts;
    sw_time t = sw_monotonic();
    sw_time ran = sw_outbox_last_run(d->outbox);

    (void)loop;
    (void)revents;
    sw_service_count(d->service, &counts);
    if (counts.store_full != d->reported_full && !d->stopping)
        sw_notify_manager("STATUS=%s",
                          counts.store_full ? "cannot write; is the disk full?" : "running");
    d->reported_full = counts.store_full;
    if (sw_service_is_stalled(d->service)) {
        sw_log(SW_LOG_ERROR, "main", "no commit for too long", NULL);
        return;
    }
    if (ran != 0 && t - ran > STALLED) {
        sw_log(SW_LOG_ERROR, "main", "the scheduler has stalled", NULL);
        return;
    }
    sw_notify_manager("WATCHDOG=1");
}

static void watch_signal(struct daemon *d, ev_signal *w, int number,
                         void (*handler)(struct ev_loop *, ev_signal *, int))
{
    ev_signal_init(w, handler, number);
    w->data = d;
    ev_signal_start(d->loop, w);
}

static void start_signals(struct daemon *d)
{
    sw_time watchdog = sw_notify_watchdog();

    signal(SIGPIPE, SIG_IGN);
    watch_signal(d, &d->term, SIGTERM, on_stop);
    watch_signal(d, &d->interrupt, SIGINT, on_stop);
    watch_signal(d, &d->hangup, SIGHUP, on_hangup);
    ev_timer_init(&d->watchdog, on_watchdog, 0., (double)watchdog / 2 / 1e6);
    d->watchdog.data = d;
    if (watchdog > 0)
        ev_timer_start(d->loop, &d->watchdog);
}

/* ---- start-up ----------------------------------------------------------------------------- */

static bool load_config(struct daemon *d, const char *path)
{
    struct sw_diag diag = {0};

    d->path = path;
    d->config = sw_config_load(path, &diag);
    if (d->config != NULL) {
        sw_log_level = d->config->log_level;
        d->gateways = sw_gateways_load(d->config->gateways, d->config->profiles, &diag);
    }
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return d->gateways != NULL;
}

/* Raises the limit on open files to its maximum, and returns the number of connections that one
 * HTTP server may accept. That is at most a quarter of the limit, so that gateways, feeds and
 * the store never run out of descriptors. */
static unsigned int most_connections(const struct sw_config *c)
{
    struct rlimit files;
    rlim_t wanted = (rlim_t)c->http_connections;

    if (getrlimit(RLIMIT_NOFILE, &files) != 0)
        return (unsigned int)wanted;
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
    return (unsigned int)(wanted < files.rlim_cur / 4 ? wanted : files.rlim_cur / 4);
}

static bool listen_http(struct daemon *d, struct sw_httpd **out, struct sw_str where)
{
    struct sw_err err;

    if (sw_httpd_start(out, d->loop, where, most_connections(d->config), &err) == SW_OK)
        return true;
    sw_log(SW_LOG_ERROR, "web", "cannot listen", "error=\"%s\"", err.text);
    return false;
}

/* Waits for the lock of a shared database. A standby may wait for months, so it then reads the
 * configuration again, lest a revoked credential come back. */
static bool stand_by(struct daemon *d)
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
    if (c->http.n > 0 && listen_http(d, &monitoring, c->http)) {
        sw_httpd_names(monitoring, c->http_name);
        sw_api_install_standby(monitoring, &warm_pos);
    }
    sw_crashes_report(c->crashes, c->database);
    d->api.lock = sw_stand_by(&conf, c->takeover_seconds * SW_SECOND, &warm_pos);
    sw_httpd_stop(monitoring);
    ev_now_update(d->loop);
    if (d->api.lock != NULL && !reload_gateways(d, &diag, &diag))
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return d->api.lock != NULL;
}

/* Opens the service. Returns SW_EFULL, with the reason in *err, if the disk is full, so that
 * the caller can try again. Logs any other failure. */
static enum sw_code try_open_service(struct daemon *d, struct sw_err *err)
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
        .machine = this_machine(d),
        .earliest = (sw_time)EARLIEST * 86400 * SW_SECOND,
        .rule_folder = d->config->rules,
        .followed = d->api.lock == NULL ? NULL : &d->followed,
        .progress = on_progress,
        .rebuilding = on_rebuilding,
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
static void wait_for_space(struct daemon *d, struct sw_err *err)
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

/* Activates the rule folder. A shared county keeps its own rules instead, because this machine's
 * folder may be older; `status` then says that they differ. */
static void begin_rules(struct daemon *d)
{
    const struct sw_engine *e = sw_service_engine(d->service);
    const struct sw_ruleset *active = sw_engine_rules(e);
    struct sw_diag diag = {0};
    struct sw_ruleset *files;

    if (d->api.lock == NULL || sw_engine_day(e) == SW_DAY_NEVER) {
        sw_activator_begin(d->activator);
        return;
    }
    d->api.last_reload_good = sw_rules_match_folder(active, d->config->rules);
    if (d->api.last_reload_good)
        return;
    files = sw_rules_tuned(d->config->rules, sw_bundle_tuned(sw_ruleset_bundle(active)), &diag);
    d->api.last_reload_good = files != NULL;
    if (files != NULL && strcmp(sw_ruleset_digest(files), sw_ruleset_digest(active)) != 0)
        on_folder_tried(d, false,
                        sw_str(_("this machine's rule folder differs from the county's rules: "
                                 "update it, or activate it with `shouwang rules reload`")));
    if (!d->api.last_reload_good)
        sw_log(SW_LOG_WARN, "rules", "the folder differs; the county's rules stay", NULL);
    sw_ruleset_free(files);
    sw_diag_free(&diag);
}

static bool open_service(struct daemon *d)
{
    sw_time begun = sw_monotonic();
    struct sw_err err;

    if (try_open_service(d, &err) == SW_EFULL)
        wait_for_space(d, &err);
    if (d->service == NULL)
        return false;
    d->first_missed = sw_engine_next_moment(sw_service_engine(d->service));
    use_gateways(d);
    sw_log(SW_LOG_INFO, "store", "open", "seconds=%.3f", (double)(sw_monotonic() - begun) / 1e6);
    d->api.config = d->config;
    d->api.loop = d->loop;
    d->api.service = d->service;
    d->office = sw_office_start(&d->api);
    d->activator = sw_activator_new(
        &(struct sw_activator_conf){d->loop, d->service, d->config->rules, on_folder_tried, d});
    begin_rules(d);
    wait_for_engine(d);
    return true;
}

static bool open_delivery(struct daemon *d)
{
    struct sw_outbox_sink sink = {d,         on_outbox_change, on_delivery_status, county_clock,
                                  is_paused, on_polled,        departure,          cases_of};
    uint64_t seed;

    sw_random(&seed, sizeof(seed));
    d->http = sw_http_new(d->loop, d->config->ca_file);
    d->outbox = sw_outbox_new(d->loop, d->http, d->gateways, sink, seed);
    return true;
}

static bool open_web(struct daemon *d)
{
    d->api.outbox = d->outbox;
    d->api.router = d->router;
    d->api.secure = d->secure;
    d->api.credentials = &d->config->credentials;
    d->api.subs = d->sub;
    d->api.n_subs = d->n_subs;
    d->api.database = d->config->database;
    d->api.snapshot = d->config->snapshot;
    d->api.reload = reload;
    d->api.ctx = d;
    d->api.started = now(d) - sw_service_leap(d->service);
    if (!listen_http(d, &d->control, sw_str(d->config->control)) ||
        (d->config->http.n > 0 && !listen_http(d, &d->httpd, d->config->http)))
        return false;
    d->api_state = sw_api_install(d->control, d->httpd, &d->api);
    if (d->httpd == NULL)
        return true;
    d->events = sw_events_open(d->httpd,
                               &(struct sw_events_conf){.loop = d->loop,
                                                        .service = d->service,
                                                        .uploads = d->api.uploads,
                                                        .credentials = &d->config->credentials,
                                                        .proxy_token = d->config->proxy_token,
                                                        .connections = most_connections(d->config),
                                                        .memory = (size_t)d->config->memory << 20});
    sw_httpd_names(d->httpd, d->config->http_name);
    sw_log(SW_LOG_INFO, "web", "listening", "port=%u", (unsigned int)sw_httpd_port(d->httpd));
    return true;
}

/* Opens the socket of `feed read` for the group shouwang-reader. If the daemon is not in that
 * group, as in a hosted county, the socket keeps the daemon's own group. */
static bool open_reader(struct daemon *d)
{
    struct sw_err err;
    gid_t group;

    if (!listen_http(d, &d->reader, sw_str(d->config->reader_socket)))
        return false;
    sw_api_install_reader(d->reader, &d->api);
    if (sw_endpoint_group("shouwang-reader", &group, &err) == SW_OK &&
        chown(d->config->reader_socket, (uid_t)-1, group) != 0)
        sw_log(SW_LOG_INFO, "web", "the daemon's account is not in the group shouwang-reader",
               NULL);
    return true;
}

static bool open_pages(struct daemon *d)
{
    if (d->config->pages.listen.n == 0)
        return true;
    if (listen_http(d, &d->pages_httpd, d->config->pages.listen))
        d->pages = sw_pages_install(d->pages_httpd, &d->api, d->http, &d->config->pages);
    return d->pages != NULL;
}

static bool admit(const struct daemon *d, const char *bound, const char *doing, struct sw_err *err)
{
    sw_log(SW_LOG_INFO, "intake", doing, "endpoint=%s", bound);
    return sw_endpoint_admit(bound, d->config->group, err) == SW_OK;
}

static bool open_endpoints(struct daemon *d)
{
    struct sw_config *c = d->config;
    struct sw_endpoint_conf conf = {
        d->loop, sw_endpoints_context(), d->service, (size_t)c->memory << 20, (uint32_t)c->credit,
        NULL};
    char at[SW_ENDPOINT_SIZE];
    struct sw_err err;
    bool good = true;

    d->zmq = conf.zmq;
    d->pub = c->n_pubs == 0 ? NULL : sw_pub_open(d->zmq);
    d->router = c->n_routers == 0 ? NULL : sw_router_open(&conf);
    conf.credentials = &c->credentials;
    d->secure = c->n_secure == 0 ? NULL : sw_router_open(&conf);
    for (size_t i = 0; good && i < c->n_routers; i++)
        good = sw_router_listen(d->router, c->router[i], NULL, at, &err) == SW_OK &&
               admit(d, at, "listening", &err);
    for (const struct sw_config_secure *s = c->secure; good && s < c->secure + c->n_secure; s++)
        good = sw_router_listen(d->secure, s->listen, s->key_file, at, &err) == SW_OK &&
               admit(d, at, "listening for feeds", &err);
    for (size_t i = 0; good && i < c->n_pubs; i++)
        good =
            sw_pub_listen(d->pub, c->pub[i], at, &err) == SW_OK && admit(d, at, "publishing", &err);
    for (; good && d->n_subs < c->n_subs; d->n_subs++)
        good = sw_sub_open(&d->sub[d->n_subs], &conf, &c->sub[d->n_subs], &err) == SW_OK;
    if (!good)
        sw_log(SW_LOG_ERROR, "intake", "cannot open an endpoint", "error=\"%s\"", err.text);
    return good;
}

static void shut_down(struct daemon *d)
{
    sw_router_drain(d->router);
    sw_router_drain(d->secure);
    sw_fault_watch_stop(d->fault_watch);
    sw_pages_stop(d->pages);
    sw_activator_stop(d->activator);
    sw_office_stop(d->office);
    /* Close the service before the endpoints, because they must still send its last
     * acknowledgements. */
    sw_service_close(d->service);
    d->service = NULL;
    sw_activator_free(d->activator);
    sw_buf_free(&d->held);
    sw_office_free(d->office);
    sw_httpd_stop(d->pages_httpd);
    sw_httpd_stop(d->httpd);
    sw_httpd_stop(d->reader);
    sw_httpd_stop(d->control);
    sw_api_free(d->api_state);
    sw_events_close(d->events);
    sw_router_close(d->router);
    sw_router_close(d->secure);
    sw_pub_close(d->pub);
    for (size_t i = 0; i < d->n_subs; i++)
        sw_sub_close(d->sub[i]);
    if (d->zmq != NULL)
        sw_endpoints_context_free(d->zmq);
    sw_outbox_free(d->outbox);
    if (d->http != NULL)
        sw_http_free(d->http);
    sw_gateways_free(d->gateways);
    sw_pages_free(d->pages);
    sw_engine_free(d->followed.engine);
    sw_lock_free(d->api.lock);
    sw_config_free(d->config);
}

static int run(struct daemon *d)
{
    if (sw_gateways_lack_credentials(d->gateways)) {
        sw_log(SW_LOG_ERROR, "main", "cannot start without a gateway's credential", NULL);
        return 1;
    }
    /* Give every large array pages of its own, which return to the system when it is freed. By
     * default glibc raises this threshold up to 32 MB, and growing arrays then leave holes. */
    mallopt(M_MMAP_THRESHOLD, 2 << 20);
    mallopt(M_TRIM_THRESHOLD, 8 << 20);
    d->loop = ev_default_loop(EVFLAG_AUTO);
    if (!stand_by(d))
        return 1;
    if (!open_delivery(d) || !open_service(d) || !open_endpoints(d) || !open_web(d) ||
        !open_reader(d) || !open_pages(d))
        return 1;
    d->fault_watch = sw_fault_watch_start(&d->api, d->http, d->first_missed);
    start_signals(d);
    sw_notify_manager("READY=1\nSTATUS=running");
    sw_log(SW_LOG_INFO, "main", "ready", "version=%s pid=%ld", sw_version, (long)getpid());
    ev_run(d->loop, 0);
    wait_for_engine(d);
    return d->failed ? 1 : 0;
}

static int usage(FILE *to, int status)
{
    fprintf(to,
            _("usage: shouwangd [--config FILE] [--check-config] [--version]\n"
              "The configuration is read from %s unless another file is named.\n"),
            SW_CONFIG_PATH);
    return status;
}

int main(int argc, char **argv)
{
    struct daemon d = {0};
    const char *path = SW_CONFIG_PATH;
    bool check_only = false;
    int status = 1;

    sw_i18n_init();
    sw_operations_use(sw_all_operations);
    if (argc == 2 && strcmp(argv[1], "--worker") == 0)
        return sw_worker_main();
    if (argc == 2 && strcmp(argv[1], "--parser") == 0)
        return sw_parser_main();
    if (argc == 6 && strcmp(argv[1], "--milestones") == 0)
        return sw_milestone_worker_main(argv[2], argv[3], argv[4], argv[5]);
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--config") == 0 && i + 1 < argc)
            path = argv[++i];
        else if (strcmp(argv[i], "--check-config") == 0)
            check_only = true;
        else if (strcmp(argv[i], "--version") == 0 || strcmp(argv[i], "-V") == 0)
            return printf("shouwangd %s\n", sw_version) > 0 ? 0 : 1;
        else if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0)
            return usage(stdout, 0);
        else
            return usage(stderr, 2);
    }
    sw_local_time_configure(path);
    if (load_config(&d, path))
        status = check_only ? 0 : run(&d);
    shut_down(&d);
    sw_log_left_out(true);
    return status;
}
