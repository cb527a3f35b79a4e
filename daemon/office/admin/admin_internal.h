/* admin_internal.h - what only the files of this subject share. */
#ifndef OFFICE_ADMIN_INTERNAL_H
#define OFFICE_ADMIN_INTERNAL_H

#include "core/engine/review.h"
#include "office/admin/admin.h"
#include "service/delivery/gateway.h"
#include <ev.h>

/* ---- the status ------------------------------------------------------------------------------ */

extern const struct sw_result_type sw_status_type, sw_sending_type;

/* Whether messages leave. From SW_SENDING_HELD on, something keeps some of them back. */
enum sw_sending_state {
    SW_SENDING_WORKS,
    SW_SENDING_NO_GATEWAY,
    SW_SENDING_HELD,
    SW_SENDING_STOPPED
};
/* Returns that state of the running daemon. Only on its loop. */
enum sw_sending_state sw_sending_of(const struct sw_api *api);

/* ---- queues that wait for a person ----------------------------------------------------------- */

extern const struct sw_result_type sw_review_type, sw_review_total_type;
/* Everything that waits for a person, and the items that ended within the last month. */
extern const struct sw_resource sw_review_resource;
/* The rows of one item. The listing's context points to a pointer to that item. */
extern const struct sw_resource sw_review_row_resource;

/* Checks whether the viewer has the permission for an item in its area, or is its author. */
bool sw_review_is_visible(const struct sw_engine *e, const struct sw_viewer *v,
                          const struct sw_review_item *item);
/* Writes the fields of sw_review_type. */
void sw_review_put(const struct sw_result *out, const struct sw_review_item *item);
/* Writes an object of sw_review_total_type for each kind of which something waits for the viewer.
 */
void sw_review_totals_put(const struct sw_result *out);

/* A pass over all households, which prepares their part of the county's lists. */
struct sw_preparer {
    uint32_t left; /* the households that the pass has yet to reach */
    sw_day day;
    int64_t activation; /* that of the rules with which the pass began */
    /* The log's position when the pass began, and when it last moved. Times are monotonic. */
    int64_t begun_pos, seen_pos;
    sw_time begun_at, seen_at;
};

/* Takes a step of a few milliseconds if one is due, and returns whether it has. */
bool sw_prepare_lists(struct sw_preparer *p, struct sw_service *service);

struct sw_queue_reporter {
    struct sw_api *api;
    ev_timer timer;
    sw_time counted_for; /* the time of the reminders for which it has last counted */
};

/* Counts the queues outside the engine. If the database cannot be read, its queues keep the counts
 * that the engine has. */
struct sw_outside_counts sw_queues_count(struct sw_api *api);
/* Starts the timer that reports those counts to the engine. */
void sw_queue_reporter_start(struct sw_queue_reporter *r, struct sw_api *api);
/* Submits the daemon's own event about "NOUN/county", with the JSON object `data`. Returns false if
 * the service cannot take it now. */
bool sw_api_report(struct sw_api *api, const char *type, const char *noun, struct sw_str data);

/* ---- the workbench's session ----------------------------------------------------------------- */

extern const struct sw_result_type sw_session_type;

/* Writes the members of the viewer's session. */
void sw_session_put(const struct sw_result *out, struct sw_str csrf_token,
                    const struct sw_gateways *gateways);

/* ---- setting a county up --------------------------------------------------------------------- */

extern const struct sw_result_type sw_setup_type;

/* Writes what has been loaded so far, and what the county still lacks. */
void sw_setup_put(const struct sw_result *out);

/* Implements sw_operation.state_of for the argument "review". */
struct sw_str sw_review_state_of(struct sw_call *call);

/* ---- audit_search.c ------------------------------------------------------------------------- */

struct sw_audit_search;

/* Offers the audit records of the list's "kind" and "subject", newest first, from the cursor until
 * the page is full. The list's context is the call. Meanwhile l->shared is the search. */
void sw_audit_search(struct sw_listing *l);
/* Returns the household that a record is about, or SW_NONE. */
uint32_t sw_audit_search_household(struct sw_audit_search *s, const struct sw_audit_row *record);
/* Returns the object of a record in Chinese. `data` is its parsed data. */
struct sw_str sw_audit_object_text(const struct sw_engine *e, const struct sw_audit_row *record,
                                   const struct sw_json *data, struct sw_arena *arena);

#endif
