/* api_internal.h - what the files that answer requests share. Private to web. */
#ifndef WEB_API_INTERNAL_H
#define WEB_API_INTERNAL_H

#include <shouwang/web/api.h>

/* Adds the routes of all operations to the server on the control socket. */
void sw_operations_install(struct sw_httpd *control, struct sw_api *api);
/* `open`: as OpenMetrics, else in the older text format 0.0.4 of Prometheus. */
void sw_api_metrics(const struct sw_api *api, bool open, struct sw_buf *out);

#endif
