/* route.h - the router's counties, and the distribution of events among them. Private to route/. */
#ifndef ROUTE_ROUTE_H
#define ROUTE_ROUTE_H

#include "interface/api/call.h"
#include "interface/api/subject_hash.h"
#include "service/delivery/http.h"
#include "service/intake/credentials.h"
#include <ev.h>
#include <shouwang/base/mem.h>

enum { ROUTE_CODE_DIGITS = 6 }; /* the length of a county's code (GB/T 2260) */

/* ---- counties.c: the configuration, requests and the lookup ------------------------------- */

/* A request to be notified of the end of a county's lookup. */
struct route_waiter {
    struct route_waiter *next;
    void (*done)(struct route_waiter *waiter);
};

struct route_county {
    struct router *router;
    struct sw_str code, url;
    struct sw_str tokens; /* the folder with the file "lookup" and one file for each feed */
    uint64_t *hashes;     /* the register as an open-addressing table; 0 is a free slot */
    size_t n_slots;
    sw_time loaded_at;          /* monotonic; meaningless while `hashes` is NULL */
    struct sw_err lookup_error; /* the outcome of the last lookup, as from route_failure() */
    struct route_waiter *waiters;
    bool is_looking_up;
};

struct router {
    struct sw_arena arena;
    struct ev_loop *loop;
    struct sw_http *http;
    struct sw_str listen, rules, ca_file, key_file;
    struct sw_str database, password_file; /* zeroed if they are not configured */
    int64_t refresh_seconds, queue_events;
    struct route_queues *queues;       /* NULL while a table is distributed */
    struct sw_credentials credentials; /* the departments' tokens */
    struct route_county *county;
    uint32_t n_counties;
    struct sw_str key_text; /* the same in all routers of a database; otherwise random */
    struct sw_hash_key key;
};

/* Loads the router's configuration into *r, which must be zeroed. Returns false after adding errors
 * to `diag`. Call route_close() in either case. No secret is read yet. */
bool route_open(struct router *r, const char *path, struct sw_diag *diag);
/* Frees the router. No request may be in progress. */
void route_close(struct router *r);

struct route_request {
    struct sw_str token;              /* the name of a file in the county's folder of tokens */
    const char *path;                 /* appended to the county's URL */
    struct sw_str content_type, body; /* both are empty for a GET */
    sw_time timeout;                  /* 0 waits as long as a busy county may take */
};

/* Starts a request to a county. Returns false with SW_EINVALID in *err if the token cannot be read;
 * `done` is not called then. */
bool route_send(const struct route_county *c, struct route_request request, sw_http_done done,
                void *ctx, struct sw_err *err);
/* Parses the body of a response. Returns NULL if there is none, or if it is not JSON. */
const struct sw_json *route_response(const struct sw_http_result *result, struct sw_arena *arena);
/* Describes an unusable response in *err: as SW_EBUSY if the same request may succeed later, and
 * otherwise as SW_EINVALID. */
void route_failure(const struct sw_http_result *result, struct sw_err *err);

/* Checks whether the county's hashes are recent enough for events that arrived at the monotonic
 * time `arrived`. */
bool route_has_hashes(const struct route_county *c, sw_time arrived);
/* Replaces the county's hashes by the `bytes` of a lookup that was made `age` ago. */
void route_set_hashes(struct route_county *c, struct sw_str bytes, sw_time age);
/* Fetches the county's hashes, or joins the lookup in progress. Notifies `waiter` when that has
 * succeeded or failed, possibly before returning. */
void route_look_up(struct route_county *c, struct route_waiter *waiter);
/* Withdraws a waiter, while the lookup goes on. Returns false if it was not waiting. */
bool route_stop_waiting(struct route_county *c, const struct route_waiter *waiter);
/* Checks whether the county's hashes are known and contain `hash`. */
bool route_county_has(const struct route_county *c, uint64_t hash);

/* ---- batch.c: the events of one request or file ------------------------------------------- */

enum route_by { ROUTE_BY_IDNO, ROUTE_BY_HOUSEHOLD, ROUTE_BY_CODE };

enum route_outcome {
    ROUTE_UNDECIDED, /* the event's county cannot be known until all counties have answered */
    ROUTE_ASSIGNED,
    ROUTE_SHARED,    /* several counties have registered the person, and each gets the event */
    ROUTE_UNCLAIMED, /* the event belongs to no county */
    ROUTE_REFUSED,   /* by the router or by a county */
    ROUTE_OUTCOMES
};

struct route_event {
    struct sw_str text;
    uint64_t hash;
    const char *reason, *detail; /* a refusal's code for programs and its text for people */
    uint32_t line;               /* for the caller's use */
    enum route_by by;
    enum route_outcome outcome;
    /* With ROUTE_BY_CODE, the event goes to every county whose code begins with this. Otherwise it
     * is the county that `personarea` names, or empty. */
    char code[ROUTE_CODE_DIGITS + 1];
    bool is_reversal;
    bool is_wide_area; /* the subject is a city or province */
    bool is_sent;      /* a county has acknowledged or refused the event */
};

/* One county's share of a batch. */
struct route_share {
    struct route_batch *batch;
    struct route_county *county;
    struct route_waiter waiter;
    SW_ROWS(uint32_t) queue; /* indexes of events, of which the first `sent` are acknowledged */
    uint32_t sent, in_flight;
    uint8_t *is_queued; /* one bit for each event of the batch */
    int64_t stored, repeated, refused, waiting;
    struct sw_err error; /* why the last attempt failed, as from route_failure(); or SW_OK */
    bool is_deferred;    /* the county is not contacted, because earlier events wait for it */
    bool lacks_token;    /* the feed's token for the county is missing, wrong or expired */
    bool is_unchecked;   /* its hashes were missing or too old at the assignment */
};

struct route_batch {
    struct router *router;
    struct sw_str feed; /* borrowed */
    sw_time arrived;
    struct sw_arena arena, scratch;
    SW_ROWS(struct route_event) events;
    struct route_share *share; /* one for each county */
    bool needs_lookup;
    bool is_alert;   /* the only event is a CAP alert */
    sw_time timeout; /* for the lookups together, and for each request; or 0 */
    ev_timer lookup_deadline;
    uint32_t n_queued;  /* events whose delivery is left to the queues */
    uint32_t n_unknown; /* counties without hashes at the last assignment; SW_NONE before it */
    uint32_t n_busy;    /* unfinished lookups or shares of the current attempt */
    void (*done)(struct route_batch *batch);
    void (*answer)(struct route_batch *batch, bool is_safe); /* see route_queues_submit() */
};

/* Prepares an empty batch of a feed's events. The batch must not be moved afterwards. */
void route_batch_init(struct route_batch *b, struct router *r, struct sw_str feed);
/* Frees a batch's contents. No attempt may be in progress. */
void route_batch_free(struct route_batch *b);
/* Adds a CloudEvent, which is borrowed. One that cannot be routed is added as refused. Returns the
 * parsed event, valid until the next call, or NULL if it is not JSON. */
const struct sw_json *route_batch_add(struct route_batch *b, struct sw_str text, uint32_t line);
/* Adds a CAP alert, which is borrowed, to an empty batch. It goes to all counties. */
void route_batch_add_alert(struct route_batch *b, struct sw_str text);
/* Makes one attempt to give each county the events that it has not acknowledged yet. Calls `done`
 * at the end, possibly before returning. No event may be added after the first attempt. */
void route_batch_send(struct route_batch *b, void (*done)(struct route_batch *batch));
/* Makes such an attempt for one share as it is, without a lookup or an assignment. */
void route_share_send(struct route_share *s, void (*done)(struct route_batch *batch));
/* Marks as refused the events that no county can take, so that their sender hears of them. Those
 * that are queued stay so. */
void route_batch_refuse_rest(struct route_batch *b);

struct route_totals {
    int64_t stored, repeated, waiting;
    int64_t by_outcome[ROUTE_OUTCOMES];
};
/* Counts a batch's events, over all counties. */
struct route_totals route_batch_totals(const struct route_batch *b);

/* ---- queue.c: the events that wait for a county --------------------------------------------- */

/* Opens r->queues and starts delivering. Call route_queues_close() even after a failure. */
enum sw_code route_queues_open(struct router *r, struct sw_err *err);
/* Aborts all requests to counties and closes the queues. The router can send nothing afterwards. */
void route_queues_close(struct route_queues *all);
/* Sends a batch without overtaking queued events of its feed, and queues what is left over. Calls
 * `answer`, possibly before returning; `is_safe` means that the batch may be acknowledged. */
void route_queues_submit(struct route_batch *b,
                         void (*answer)(struct route_batch *b, bool is_safe));
/* Stores the `bytes` of the county's new hashes, and gives it the unclaimed events that match them.
 * Does nothing without a database. */
void route_queues_save_hashes(const struct route_county *c, struct sw_str bytes);
/* Checks that all counties' hashes are known, that no queue is full, and that any database works.
 */
bool route_queues_are_ready(const struct route_queues *all);
/* Appends the router's metrics in Prometheus's text format. */
void route_queues_put_metrics(const struct route_queues *all, struct sw_buf *out);

/* ---- server.c and table.c: the two ways in ------------------------------------------------ */

/* Serves the departments' HTTP endpoint until SIGTERM or SIGINT. */
enum sw_status route_serve(struct sw_call *call, struct router *r);
/* Distributes the table that the call names, and writes the call's result. */
enum sw_status route_table(struct sw_call *call, struct router *r);
/* The result of route_table(). */
extern const struct sw_result_type route_table_type;

#endif
