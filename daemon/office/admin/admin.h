/* admin.h - running the office: its start and stop, its status and faults, and a new county's
 * first login. */
#ifndef OFFICE_ADMIN_H
#define OFFICE_ADMIN_H

#include "api/call.h"
#include "api/daemon.h"

struct sw_fault_watch;
struct sw_office;

/* ---- start and stop -------------------------------------------------------------------------- */

/* Prepares `api` for running calls, and starts the background work: processing uploads, indexing
 * households for the search, and counting the queues for the engine. */
struct sw_office *sw_office_start(struct sw_api *api);
/* Suspends or resumes calls and uploads. Call it when a rebuild of the engine begins or ends. */
void sw_office_follow_rebuild(struct sw_office *office);
/* Stops the background work, and fails the unfinished calls. Call it before sw_service_close().
 * Accepts NULL. */
void sw_office_stop(struct sw_office *office);
/* Frees what sw_office_start() has allocated. Call it after sw_service_close(). Accepts NULL. */
void sw_office_free(struct sw_office *office);

/* ---- the status: totals only, with nothing about a household or a person --------------------- */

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

/* ---- faults: watches all that alerts need to come in and go out ------------------------------ */

/* Starts the watch. `first_missed` is sw_engine_next_moment() of the county as it was loaded. */
struct sw_fault_watch *sw_fault_watch_start(struct sw_api *api, struct sw_http *http,
                                            sw_time first_missed);
/* Stops and frees the watch. Call it before the service is closed. Accepts NULL. */
void sw_fault_watch_stop(struct sw_fault_watch *watch);

struct sw_last_backup {
    bool is_expected; /* backups are set up on this machine */
    bool is_overdue;  /* they are, and none has succeeded within 36 hours of the county's time */
    sw_time at;       /* 0 if none has succeeded */
};
/* Reads the stamp that shouwang-backup writes after a run in which every command succeeded. */
struct sw_last_backup sw_last_backup(const struct sw_api *api);

/* ---- setting a county up --------------------------------------------------------------------- */

/* The first administrator of a new county logs in with a link. It is valid once, for 24 hours, and
 * only while the county may be set up. Its keyed hash is kept in a file beside the database,
 * because an entry in the log would start the county's clock and so rule out a backfill. */

/* Checks the NUL-terminated `key` of a link without using it up. `browser` is the secret in the
 * browser's cookie, or empty. */
bool sw_setup_link_is_valid(struct sw_call *call, struct sw_str key, struct sw_str browser);
/* Uses up a valid link and queues the event that begins go-live. The link stays valid in the same
 * browser for one more minute, because after a double click the browser discards the first
 * response. Returns SW_STATUS_OK, or records why the file cannot be written. */
enum sw_status sw_setup_link_use(struct sw_call *call, struct sw_str key, struct sw_str browser);

#endif
