/* daemon.h - the components of the running daemon that operations work on.
 * Layer: api. The daemon owns all of them, and they outlive every call. */
#ifndef API_DAEMON_H
#define API_DAEMON_H

#include "core/engine/review/outside_queues.h"
#include "service/delivery/outbox.h"
#include "service/intake/endpoints.h"
#include "service/loop/service.h"

struct sw_activation_request;
struct sw_calls;
struct sw_config;
struct sw_outline_cache;
struct sw_pages;
struct sw_uploads;

enum sw_login_limit { SW_LIMIT_PHONE, SW_LIMIT_ADDRESS, SW_LIMIT_COUNTY, SW_LOGIN_LIMITS };

/* Counters of logins and refusals since the daemon started. */
struct sw_access_counts {
    uint64_t logins, login_failures, codes_sent;
    uint64_t limited[SW_LOGIN_LIMITS]; /* login requests that each kind of limit has stopped */
    uint64_t refusals;                 /* requests refused for lack of a permission or credential */
    uint64_t records_skipped;          /* audit records that were left out to protect the disk */
};

struct sw_api {
    const struct sw_config *config;
    struct ev_loop *loop;
    struct sw_service *service;
    struct sw_lock *lock; /* the county's lock on a shared database; otherwise NULL */
    struct sw_outbox *outbox;
    const struct sw_gateways *gateways;
    /* the plain and the encrypted ZeroMQ endpoint; each is NULL if it is not configured */
    const struct sw_router *router, *secure;
    struct sw_credentials *credentials;
    struct sw_sub *const *subs;
    size_t n_subs;
    struct sw_calls *calls; /* the state of the unfinished calls, created by sw_calls_start() */
    const char *database, *snapshot; /* paths of the database and of its snapshot */
    sw_time started;

    /* Queues a change of rules (loop/reload/activate.h). A request with the origin "reload" first
     * reloads gateways and credentials, and is refused at once if that fails. */
    void (*reload)(void *ctx, const struct sw_activation_request *request);
    void *ctx;
    bool last_reload_good;
    /* why the edited rule files need an operator's approval to become active; empty if they do
     * not */
    struct sw_str held;

    struct sw_access_counts access;

    /* sw_office_start() sets these three. */
    struct sw_outline_cache *outlines; /* what the reports know about the stored steps */
    struct sw_uploads *uploads;        /* the files that are being imported, or were recently */
    /* Counts the queues that wait for a person outside the engine. */
    struct sw_outside_counts (*count_queues)(struct sw_api *api);

    /* the web pages, which hold the login codes; NULL if they are not configured */
    struct sw_pages *pages;
    /* Stores the last totals received from the i-th other county, and requests fresh ones in the
     * background. Returns false after the last county. */
    bool (*poll_county)(struct sw_pages *pages, size_t i, struct sw_str *totals, bool *is_silent);
    /* Returns a phone's twelve-digit login code, valid for 10 minutes. `pages` owns it. */
    const char *(*issue_login_code)(struct sw_pages *pages, struct sw_str phone);
    /* Invalidates a phone's login code, if it has one. */
    void (*revoke_login_code)(struct sw_pages *pages, struct sw_str phone);
    /* Tests whether login codes reach a phone. If `typed` is empty, sends a code that opens no
     * session, and returns false if that is impossible now. Otherwise returns whether `typed` is
     * that code. */
    bool (*test_login_code)(struct sw_pages *pages, struct sw_str phone, struct sw_str typed);
    /* Checks whether the gateway did not take the phone's last test code. */
    bool (*has_test_failed)(struct sw_pages *pages, struct sw_str phone);
};

#endif
