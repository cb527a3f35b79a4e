/* events.h - the HTTP intake endpoint: POST /events and GET /events/last, as specified in
 * daemon/doc/reference/http-events.md.
 * Layer: web. */
#ifndef WEB_EVENTS_H
#define WEB_EVENTS_H

#include "interface/web/httpd.h"
#include "service/intake/credentials.h"

struct sw_events;
struct sw_uploads;

/* Settings of the endpoint. All pointers are borrowed and must outlive the HTTP server. */
struct sw_events_conf {
    struct ev_loop *loop;
    struct sw_service *service;
    struct sw_uploads *uploads; /* takes the rows that are posted as CSV */
    struct sw_credentials *credentials;
    /* SHA-256, in hex, of the reverse proxy's token; if empty, no proxy is trusted */
    struct sw_str proxy_token;
    /* The HTTP server's connection limit, and the most bytes that waiting requests may occupy
     * together. Waiting requests may take half of the connections, and those of one feed a quarter.
     * A feed's first request and its first small request are always admitted. */
    size_t connections, memory;
};

/* Adds the endpoint's routes to `server`, and returns the endpoint. `conf` is copied. */
struct sw_events *sw_events_open(struct sw_httpd *server, const struct sw_events_conf *conf);
/* Answers waiting requests with 503 and frees the endpoint, which may be NULL. Call this after the
 * service is closed and the server is stopped. */
void sw_events_close(struct sw_events *d);

/* ---- responses, which posted_rows.c shares ------------------------------------------------ */

/* Writes the members of an RFC 9457 problem to `w`, and sets the header that its status needs. */
void sw_events_put_problem(struct sw_jw *w, struct sw_exchange *x, int status,
                           struct sw_str detail);
/* Closes the open object of `w`, sends it as the response, and frees the writer's buffer. */
void sw_events_send_object(struct sw_exchange *x, int status, struct sw_jw *w);
/* Sends an RFC 9457 problem as the response. */
void sw_events_send_problem(struct sw_exchange *x, int status, const char *detail);

#endif
