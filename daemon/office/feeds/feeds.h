/* feeds.h - the departments that send events and files, and what becomes of their data. */
#ifndef OFFICE_FEEDS_H
#define OFFICE_FEEDS_H

#include "api/call.h"
#include "api/daemon.h"
#include "office/feeds/subscribe/subscribe.h"
#include "office/feeds/uploads/preview/consequence.h"
#include "office/feeds/uploads/uploads.h"
#include "office/tables/tables.h"
#include "service/intake/link.h"
#include "service/store/query.h"

/* ---- feeds and their connections ------------------------------------------------------------- */

/* What the running daemon knows about the feeds, besides the engine. */
struct sw_feed_context {
    const struct sw_link *links;
    size_t n_links;
    struct sw_subscription_status *subscriptions;
};

/* The feeds. The listing's context is a struct sw_feed_context, or NULL. Refusals are counted if
 * the listing has a database. */
extern const struct sw_resource sw_feed_resource;
extern const struct sw_result_type sw_feed_type, sw_link_type, sw_link_state_type,
    sw_feed_trouble_type;
/* Writes the links of a feed, or all links if `feed` is NULL, into the open array. */
void sw_links_put(const struct sw_result *out, const struct sw_feed_context *context,
                  const struct sw_str *feed);

extern const struct sw_result_type sw_feed_summary_type;
/* Writes when each expected feed last reported, into the open array. `context` may be NULL. */
void sw_feed_summaries_put(const struct sw_result *out, const struct sw_feed_context *context);

/* Returns the present state of those connections, allocated in `arena`. */
struct sw_feed_context *sw_feed_context_of(const struct sw_api *api, struct sw_arena *arena);

struct sw_subscription_status {
    struct sw_subscription_status *next;
    struct sw_str name, feed, layout;
    struct sw_str error;                          /* of the last read; empty if that succeeded */
    sw_time read_at, succeeded_at;                /* the latter is 0 if no read has succeeded */
    sw_time overdue_at;                           /* when the next read should have ended */
    int64_t rows, refused, unregistered, missing; /* of the last successful read */
    bool is_down; /* the last read failed, or the next is overdue; set by sw_feed_context_of() */
};

/* ---- pending and rejected events, and imports ------------------------------------------------ */

/* Enumerations: the types of event, and the reasons for rejecting one. */
extern const struct sw_result_type sw_event_type_type, sw_rejection_kind_type;

/* Returns a text of a rejected input with its identity numbers masked for any reader. A table's
 * row keeps them, because a clerk corrects it by hand. */
struct sw_str sw_rejected_masked(const struct sw_rejected_row *r, struct sw_str text,
                                 struct sw_arena *arena);
/* Calls `row` for each rejected input that passes the filter, the newest first. */
enum sw_status sw_event_query_rejected(struct sw_call *call,
                                       const struct sw_rejected_filter *filter,
                                       void (*row)(void *ctx, const struct sw_rejected_row *r),
                                       void *ctx);

/* rejected inputs to retry or drop per request; this many take the daemon a few milliseconds */
enum { SW_RETRY_BATCH_MAX = 200 };

struct sw_retry_totals {
    /* how many of the rejected inputs in this request were processed; the CLI sends the numbers of
     * the others again */
    int64_t done;
    /* how many of the rejected inputs were accepted on this retry, or were dropped */
    int64_t ended;
    int64_t refused; /* how many of the retried inputs were rejected again */
    int64_t unfit;   /* rejected inputs that are not suitable for a retry and were skipped */
};

/* Fills the filter for rejected inputs from the call's arguments "feed" and "for" (the reason of
 * the rejection). Returns false, after recording an error, if the feed or reason is unknown. */
bool sw_rejected_read_filter(struct sw_call *call, struct sw_rejected_filter *filter);
/* Records that no rejected input has this number, and returns the status. */
enum sw_status sw_rejected_fail_unknown(struct sw_call *call, int64_t number);
/* Checks whether the call is `event drop`, and not `event retry`. */
bool sw_rejected_is_drop(const struct sw_call *call);
/* Writes the totals as the call's result. */
void sw_retry_totals_put(struct sw_call *call, const struct sw_retry_totals *t);
/* Writes the result of a dry run that would drop `n` inputs. */
void sw_rejected_print_drop(struct sw_call *call, size_t n);

/* ---- uploads --------------------------------------------------------------------------------- */

/* Checks whether the caller may read the cells of any table, such as addresses and diagnoses. The
 * operator may, and a person with the permission `details` for the whole county. */
bool sw_call_may_read_rows(struct sw_call *call);
/* Deletes the uploaded data that has expired or was erased, and returns the list of uploads. */
struct sw_uploads *sw_call_uploads(struct sw_call *call);

#endif
