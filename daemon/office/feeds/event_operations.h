/* event_operations.h - handlers of the noun "event" that have files of their own. */
#ifndef API_NOUNS_EVENT_H
#define API_NOUNS_EVENT_H

#include "api/call.h"
#include "office/tables/layout/layout.h"
#include "service/store/query.h"

/* ---- event_rejected.c --------------------------------------------------------------------- */

/* The results of `event rejected`, of `event show`, and of `event retry` and `event drop`. */
extern const struct sw_result_type sw_rejected_list_type, sw_rejected_document_type,
    sw_retry_totals_type;

/* Handles `event rejected`: lists the inputs that the daemon has rejected. */
enum sw_status sw_event_list_rejected(struct sw_call *call);
/* Handles `event show`: shows one rejected input with its full text. */
enum sw_status sw_event_show_rejected(struct sw_call *call);
/* Handles `event retry` and `event drop` in the daemon: retries or drops the rejected inputs with
 * the given numbers. */
enum sw_status sw_event_submit_rejected(struct sw_call *call);
/* Handles the dry run of `event drop` in the daemon. */
enum sw_status sw_event_describe_drop(struct sw_call *call);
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

/* ---- event_rows.c ------------------------------------------------------------------------- */

/* Records that the caller lacks the permission to read refused rows, and returns the status. */
enum sw_status sw_fail_without_details(struct sw_call *call);
/* Handles `event refused-rows`: writes the refused rows of one kind of table under their own
 * titles. */
enum sw_status sw_event_export_rows(struct sw_call *call);
/* Handles `event correct`: changes cells of one refused row, and imports it. */
enum sw_status sw_event_correct_row(struct sw_call *call);

/* The context in which one call submits refused rows again. Set `call` and `done`; zero the rest.
 */
struct sw_resubmission {
    struct sw_call *call;
    /* Receives a row's outcome, possibly before sw_event_resubmit() returns. `why` is empty if the
     * row was imported, and NULL if the service had no capacity. */
    void (*done)(struct sw_resubmission *b, const char *why);
    struct sw_schema *schema;
    struct sw_layouts layouts;
};

/* Imports the refused row `r` again, and closes its entry if it is accepted. `changes` is the first
 * of a list of texts TITLE=VALUE, or NULL. Returns false if the service had no capacity. */
bool sw_event_resubmit(struct sw_resubmission *b, const struct sw_rejected_row *r,
                       const struct sw_json *changes);
/* Frees the schema and layouts, after the last outcome. */
void sw_resubmission_free(struct sw_resubmission *b);
/* Returns the SW_AUTHOR of a rejected input that is sent again. It stays its sender's if the
 * operator sends it, so that it does not gain the operator's rights. */
struct sw_str sw_event_retry_author(struct sw_call *call, const struct sw_rejected_row *r);

#endif
