/* pages.h - the cadre's phone page, the supervisors' workbench and the wall screen. Layer: web.
 *
 * They have a server of their own, which a reverse proxy with TLS may show to the world whole:
 * nothing of monitoring, gateways or departments is on it. daemon/web/pages/routes.c lists every
 * path with who may have it. */
#ifndef SHOUWANG_WEB_PAGES_H
#define SHOUWANG_WEB_PAGES_H

#include <shouwang/base/buf.h>
#include <shouwang/config/pages.h>

struct sw_api;
struct sw_http;
struct sw_httpd;
struct sw_pages;

/* Serves the pages on `own`, and sets the login hooks in `api`.
 * api->loop is libev's default one. NULL: a file with a secret cannot be used, which was logged. */
struct sw_pages *sw_pages_install(struct sw_httpd *own, struct sw_api *api, struct sw_http *http,
                                  const struct sw_pages_conf *conf);
/* Before the part is closed: who waits is told to come again. Both take NULL. */
void sw_pages_stop(struct sw_pages *p);
/* After the servers and `http` are gone. */
void sw_pages_free(struct sw_pages *p);

#endif
