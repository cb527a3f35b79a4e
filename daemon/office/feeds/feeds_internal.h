/* feeds_internal.h - what only the files of this subject share. */
#ifndef OFFICE_FEEDS_INTERNAL_H
#define OFFICE_FEEDS_INTERNAL_H

#include "office/feeds/feeds.h"

struct sw_import;
struct sw_rejected_row;

/* ---- feeds and their connections ------------------------------------------------------------- */

/* The unresolved differences between the register and a feed's newest full lists. The listing's
 * context is a uint32_t with the feed's index, or SW_NONE for all. It takes about 2 µs per
 * household and list. */
extern const struct sw_resource sw_difference_resource;
/* Checks whether a feed has sent a full list that can be compared with the register. */
bool sw_feed_can_be_compared(const struct sw_engine *e, uint32_t feed);
/* Returns the first of a list of ids that is no unresolved difference of the feed, or NULL.
 * Unless `household` is SW_NONE, only that household is compared. */
const struct sw_json *sw_first_unknown_difference(struct sw_engine *view, uint32_t feed,
                                                  uint32_t household, const struct sw_json *id);

extern const struct sw_result_type sw_subscription_status_type;

/* Writes those of a list of subscriptions that belong to a feed, as elements of an array. */
void sw_subscriptions_put(const struct sw_result *out, const struct sw_subscription_status *s,
                          struct sw_str feed);

/* ---- pending and rejected events, and imports ------------------------------------------------ */

extern const struct sw_resource sw_logged_event_resource;
/* Handles `event list`. */
enum sw_status sw_event_list(struct sw_call *call);

extern const struct sw_resource sw_pending_event_resource;
/* Checks whether `id` identifies a pending event, or the personal details reported in one. */
bool sw_is_pending(const struct sw_engine *e, struct sw_str id);

/* The context of a listing of rejected inputs. */
struct sw_rejected_context {
    bool has_cells;  /* the reader may see cells, and the explanations that quote them */
    bool is_counted; /* set if only rows or only events were listed, which `total` then counts */
    uint32_t total;
};
extern const struct sw_resource sw_rejected_input_resource;
extern const struct sw_result_type sw_rejected_input_type;
/* Writes the fields of a rejected input. */
void sw_rejected_input_put(const struct sw_result *out, const struct sw_rejected_row *r,
                           bool has_cells);

/* The kinds of entry in the register, in the order of enum sw_entity. */
extern const struct sw_result_type sw_entity_type;
extern const struct sw_result_type sw_import_type;
/* Writes what the engine knows about an imported file. */
void sw_import_put(const struct sw_result *out, const struct sw_import *f);
/* Handles `event retract` and its dry run, whose result has the type sw_retraction_type. */
enum sw_status sw_event_retract(struct sw_call *call);
extern const struct sw_result_type sw_retraction_type;
/* Checks whether a file that is not retracted changed staff, teams, assignments or leave. */
bool sw_import_has_changed_staff(const struct sw_engine *e, uint64_t id);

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
