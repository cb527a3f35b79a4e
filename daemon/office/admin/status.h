/* status.h - the daemon's status document, and the counts that it shares with the metrics.
 * Layer: api. These are totals only, with nothing about a household or a person. */
#ifndef API_STATUS_H
#define API_STATUS_H

#include "api/daemon.h"
#include "core/result/result.h"

extern const struct sw_result_type sw_status_type;

/* Writes the members of the status document, as GET /api/v1/status returns it, into the open
 * object. */
void sw_status_put(const struct sw_api *api, struct sw_jw *w);

enum { SW_STATUS_ENDPOINTS = 3 };
struct sw_named_endpoint {
    const char *name; /* the kind of ZeroMQ endpoint: "router", "secure" or "sub" */
    struct sw_endpoint_counts counts;
};
/* Stores the counts of the configured ZeroMQ endpoints in `out`, and returns how many there are.
 * All subscriptions together count as one endpoint. */
size_t sw_status_endpoints(const struct sw_api *api,
                           struct sw_named_endpoint out[SW_STATUS_ENDPOINTS]);
/* Returns the numbers of events that are still missing (`open`) or were given up (`lost`), summed
 * over the publishers of one feed, or of all feeds if `feed` is NULL. The other members are
 * zero. */
struct sw_gaps_row sw_status_gaps(const struct sw_api *api, const struct sw_str *feed);

#endif
