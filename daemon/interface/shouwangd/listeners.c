/* listeners.c - opens the daemon's HTTP servers and ZeroMQ endpoints. */
#include "api/api.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "interface/shouwangd/daemon.h"
#include "interface/web/api.h"
#include "interface/web/events.h"
#include "interface/web/pages/pages.h"
#include <sys/resource.h>
#include <unistd.h>

/* ---- HTTP --------------------------------------------------------------------------------- */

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

bool sw_daemon_listen(struct sw_daemon *d, struct sw_httpd **out, struct sw_str where)
{
    struct sw_err err;

    if (sw_httpd_start(out, d->loop, where, most_connections(d->config), &err) == SW_OK)
        return true;
    sw_log(SW_LOG_ERROR, "web", "cannot listen", "error=\"%s\"", err.text);
    return false;
}

bool sw_daemon_open_web(struct sw_daemon *d)
{
    d->api.outbox = d->outbox;
    d->api.router = d->router;
    d->api.secure = d->secure;
    d->api.credentials = &d->config->credentials;
    d->api.subs = d->sub;
    d->api.n_subs = d->n_subs;
    d->api.database = d->config->database;
    d->api.snapshot = d->config->snapshot;
    d->api.reload = sw_daemon_reload;
    d->api.ctx = d;
    d->api.started = sw_realtime() - sw_service_leap(d->service);
    if (!sw_daemon_listen(d, &d->control, sw_str(d->config->control)) ||
        (d->config->http.n > 0 && !sw_daemon_listen(d, &d->httpd, d->config->http)))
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

bool sw_daemon_open_reader(struct sw_daemon *d)
{
    struct sw_err err;
    gid_t group;

    if (!sw_daemon_listen(d, &d->reader, sw_str(d->config->reader_socket)))
        return false;
    sw_api_install_reader(d->reader, &d->api);
    if (sw_endpoint_group("shouwang-reader", &group, &err) == SW_OK &&
        chown(d->config->reader_socket, (uid_t)-1, group) != 0)
        sw_log(SW_LOG_INFO, "web", "the daemon's account is not in the group shouwang-reader",
               NULL);
    return true;
}

bool sw_daemon_open_pages(struct sw_daemon *d)
{
    if (d->config->pages.listen.n == 0)
        return true;
    if (sw_daemon_listen(d, &d->pages_httpd, d->config->pages.listen))
        d->pages = sw_pages_install(d->pages_httpd, &d->api, d->http, &d->config->pages);
    return d->pages != NULL;
}

/* ---- ZeroMQ ------------------------------------------------------------------------------- */

static bool admit(const struct sw_daemon *d, const char *bound, const char *doing,
                  struct sw_err *err)
{
    sw_log(SW_LOG_INFO, "intake", doing, "endpoint=%s", bound);
    return sw_endpoint_admit(bound, d->config->group, err) == SW_OK;
}

bool sw_daemon_open_endpoints(struct sw_daemon *d)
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
