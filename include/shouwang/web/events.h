/* events.h - the HTTP door: POST /events and GET /events/last, as daemon/intake/http.md tells them.
 * Layer: web. */
#ifndef SHOUWANG_WEB_EVENTS_H
#define SHOUWANG_WEB_EVENTS_H

#include <shouwang/intake/credentials.h>
#include <shouwang/web/httpd.h>

struct sw_events;

/* What it points to is the caller's, and outlives the server. */
struct sw_events_conf {
    struct ev_loop *loop;
    struct sw_service *service;
    struct sw_credentials *credentials;
    struct sw_str proxy_token; /* its SHA-256 in hex; empty: no proxy is believed */
    /* Beyond a first request of each feed and a first small one, those that wait take half of the
     * server's connections at most, a feed's large ones a quarter, and all of them so many bytes.
     */
    size_t connections, memory;
};

struct sw_events *sw_events_open(struct sw_httpd *server, const struct sw_events_conf *conf);
/* After the part was closed and the server stopped. NULL: does nothing. */
void sw_events_close(struct sw_events *d);

#endif
