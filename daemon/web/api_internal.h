/* api_internal.h - what the files that answer requests share. Private to web. */
#ifndef WEB_API_INTERNAL_H
#define WEB_API_INTERNAL_H

#include <shouwang/web/api.h>

/* Adds the routes of all operations to the server on the control socket. */
void sw_operations_install(struct sw_httpd *control, struct sw_api *api);
/* `open`: as OpenMetrics, else in the older text format 0.0.4 of Prometheus. */
void sw_api_metrics(const struct sw_api *api, bool open, struct sw_buf *out);
/* Answers with whom a silence would hush. */
void sw_api_silence_preview(const struct sw_engine *e, struct sw_exchange *x, struct sw_str query);

/* doors.c: those that are open, all subscriptions as one. */
enum { DOORS_MAX = 3 };
struct named_door {
    const char *name;
    struct sw_door_counts counts;
};
size_t sw_api_doors(const struct sw_api *api, struct named_door out[DOORS_MAX]);
/* `open` and `lost` of a feed's publishers together; NULL: of all. */
struct sw_gaps_row sw_api_gaps_of(const struct sw_service *service, const struct sw_str *feed);

#endif
