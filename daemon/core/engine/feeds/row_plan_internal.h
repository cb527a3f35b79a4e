/* row_plan_internal.h - a row while it is planned, for the files that sw_row_plan() calls. */
#ifndef ENGINE_FEEDS_ROW_PLAN_INTERNAL_H
#define ENGINE_FEEDS_ROW_PLAN_INTERNAL_H

#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/review.h"
#include "core/model/events/imported.h"

struct row {
    const struct sw_engine *e;
    struct sw_arena *arena;
    sw_erasure_test *is_erased;
    sw_time now;
    struct sw_str text;
    struct sw_envelope env;
    struct sw_event ev;
    /* The event as the parser wrote it, if that has SW_ROW_RESETTLES. `env` is the bill alone. */
    struct sw_envelope offered;
    struct sw_str resettles;     /* the value of that attribute, once the bill is taken as such */
    struct sw_row_version place; /* whom the row is about now */
    uint32_t origin;             /* from sw_row_origin() */
    uint64_t number; /* the key that the table gives the row, or the row that it reverses */
    uint64_t key;    /* of that row's first version; not `number` if other rows have it */
    uint32_t newest; /* the index of that row's newest version, or SW_NONE */
    struct sw_found_version current; /* the newest version that is not absent, if there is one */
    struct sw_capture change;        /* if `is_change` */
    bool is_change;                  /* it has been captured from a database's log */
    bool is_subscribed;
    bool replaces;      /* its plan puts it in the place of a record that counts */
    bool is_reduced;    /* refunds have been deducted from its amounts */
    uint64_t gross_key; /* of a superseded version that equals the row before that, or 0 */
    struct sw_table_match *table; /* or NULL */
    struct sw_row_plan plan;
};

/* ---- row_plan.c --------------------------------------------------------------------------- */

/* Returns the n-th key of a named series that derives from `base`. */
uint64_t sw_row_series_key(const struct row *r, const char *series, uint64_t base, uint32_t n);
/* Returns the id of an event key, under the row's source. */
struct sw_str sw_row_id_of(const struct row *r, uint64_t key);
/* Writes the attributes by which an event that is planned for the row belongs to its sender. */
void sw_row_put_sender(const struct row *r, struct sw_jw *w);
/* Adds the row as the version `key`, which corrects the version `reverses` unless that is 0. */
void sw_row_add_version(struct row *r, uint64_t key, uint64_t reverses);
/* Returns an envelope with the type and subject of a version that counts. */
struct sw_envelope sw_row_address(const struct row *r, const struct sw_found_version *f);
/* Returns the event that retracts such a version. */
struct sw_str sw_row_retraction_of(const struct row *r, const struct sw_found_version *f,
                                   bool is_refund);
/* Retracts the stored versions of a table's row that are still in effect, except the one whose
 * event has the key `spared`. */
void sw_row_retract_others(struct row *r, uint64_t spared, bool is_refund);
/* Plans the retraction of the row's stored event, which must be in effect. Plans none if the row
 * belongs to a subscription, or if the cancellation is older than that event. */
void sw_row_plan_void(struct row *r);
/* Reads r->text into the row's `env`, `ev` and `place`. Returns false if it is no valid event. */
bool sw_row_read(struct row *r);
/* Replaces an attribute of the row's event by a JSON text, or removes it if that is empty. */
void sw_row_set(struct row *r, const char *attribute, struct sw_str json);
/* Sets an attribute of the row's event to the id of an event key. */
void sw_row_set_id(struct row *r, const char *attribute, uint64_t key);
/* Returns the row as it compares with the versions of the row that begins with this key. */
struct row sw_row_against(const struct row *r, uint64_t key);
/* Checks whether the row's current version, which must exist, is about the same person. */
bool sw_row_has_same_person(const struct row *r);
/* Checks whether the row says what its current version says. */
bool sw_row_is_unchanged(const struct row *r);
/* Returns the key for a new version of the row. */
uint64_t sw_row_next_key(const struct row *r);

/* ---- row_order.c -------------------------------------------------------------------------- */

enum sw_row_order {
    SW_ORDER_OLDER,
    SW_ORDER_NEWER,
    SW_ORDER_DOUBTFUL, /* a message with new contents, whose lower number may be late or not */
    SW_ORDER_RETURNING /* a message with superseded contents, which may be a repeat or not */
};

/* Checks whether the row says what the version with this index says. */
bool sw_row_equals_version(const struct row *r, uint32_t index);
/* Returns the key of the newest version that says what the row says, or 0. */
uint64_t sw_row_equal_key(const struct row *r);
/* Returns the index of a version that said the same as the row and was superseded, or SW_NONE. */
uint32_t sw_row_superseded_version(const struct row *r);
/* Checks whether there is such a version. */
bool sw_row_was_superseded(const struct row *r);
/* Compares the row's age with that of the version with this index. A subscription's row is always
 * newer. */
enum sw_row_order sw_row_order(const struct row *r, uint32_t index);
/* Checks whether the row is older than its current version, which must exist, or may be a repeat of
 * an older one. */
bool sw_row_is_outdated(const struct row *r);

/* ---- row_questions.c ---------------------------------------------------------------------- */

/* Does nothing, because a decision is not replayed: the service logs sw_question_outcome(). */
void sw_question_approve(struct sw_engine *e, const struct sw_review_item *item);
/* Returns words such as "张三在2026-05-08的医疗费结算30000元". `st` may be NULL, and `fen` -1. */
struct sw_str sw_record_words(struct sw_engine *e, const struct sw_found_version *f,
                              const struct sw_stream *st, sw_day on, int64_t fen);

/* ---- row_numbers.c ------------------------------------------------------------------------ */

/* Returns the row as it compares with the stored row that has its number and is the same record. If
 * its number is only other records', it becomes a new row. Its event may be rewritten. */
struct row sw_row_identify(const struct row *r);
/* Compares the row with a stored one that has this number and counts, or else with the number's
 * own. Returns how many count. */
uint32_t sw_row_find_by_number(struct row *r, uint64_t number);
/* Checks whether the version with this index belongs to a row that has this number. */
bool sw_version_has_number(const struct sw_engine *e, uint32_t index, uint64_t number);
/* Returns the key of the stored row that the row's person has under a number, or else the number.
 */
uint64_t sw_row_own_key(const struct row *r, uint64_t number);
/* Decides whether the row's name makes its identity number doubtful, and rewrites its event to say
 * so. Returns true if the name is that of somebody in another household. */
bool sw_row_check_name(struct row *r);

/* ---- row_refunds.c ------------------------------------------------------------------------ */

/* Stores in *fen the amount that a reversal states of its row. Returns false if it states none. */
bool sw_row_stated_amount(const struct row *r, int64_t *fen);
/* Checks whether somebody's refund of this amount waits for the row, which has not arrived. */
bool sw_row_is_awaited(const struct row *r, int64_t fen);
/* Checks whether a partial refund of these whole yuan is stored for the row. */
bool sw_row_has_refund(const struct row *r, int64_t yuan);
/* Checks whether the row is a refund with an identity that no stored one has. */
bool sw_row_is_new_refund(const struct row *r);
/* Returns the data of a stored record, for an event with the subject of the row `r`. */
const struct sw_json *sw_row_data_of(const struct row *r, const struct sw_event *bill);
/* Deducts from a bill's amounts the partial refunds that belong to it. */
void sw_row_deduct_refunds(struct row *r);
/* Plans a refund. Returns false if it is to reverse the row that it names, as a whole. */
bool sw_row_plan_refund(struct row *r);

/* ---- capture/plan.c ----------------------------------------------------------------------- */

/* Ends the entry that a list's row no longer stands for, and makes the row's event the newest
 * statement. Returns true if that event is not needed. */
bool sw_capture_plan_statement(struct row *r);
/* Plans a row as the correction of the one with its SW_ROW_FORMER_KEY, so that the family never has
 * both or neither. Returns false unless that one counts for the same person. */
bool sw_capture_plan_new_key(struct row *r);
/* Refuses a change that takes back a refund whose amounts cannot be given back to its bill. */
void sw_capture_refuse_undone_refund(struct row *r);
/* Plans an SW_ROW_CHANGED event from a feed: whatever counts of the row is retracted or ended. */
void sw_capture_plan_deletion(struct row *r);
/* Opens an SW_ROW_CHANGED event from the row's sender, with the id of `key`. */
void sw_capture_begin_note(const struct row *r, uint64_t key, struct sw_jw *w);
/* Adds the event that records the change's position. It is a repeat if another has done that. */
void sw_capture_plan_note(struct row *r);

/* ---- capture/messages.c ------------------------------------------------------------------- */

/* Checks whether the row is from a department's own message, which comes without a table. */
bool sw_row_is_message(const struct row *r);
/* Compares such a row with the version with this index, by sequence number and arrival. */
enum sw_row_order sw_message_order(const struct row *r, uint32_t index);
/* Plans the note about a message that says what is stored, if that makes the stored version newer.
 */
void sw_message_plan_repeat(struct row *r);
/* Plans the question about a message whose order is SW_ORDER_RETURNING. Returns false if it is
 * about no registered family, and so counts as the newest. */
bool sw_message_plan_return(struct row *r);
/* Checks whether the row is older than a cancellation that has come first, and had only its key. */
bool sw_message_is_cancelled_ahead(const struct row *r);
/* Plans an SW_ROW_CHANGED event that is no captured change, but a message's cancellation. */
void sw_message_plan_cancellation(struct row *r);

/* ---- capture/returns.c -------------------------------------------------------------------- */

#define SW_RETURN_REVIEW "changed_back"

/* Refuses a refund, and returns true, if such an item waits for the bill's current version. */
bool sw_return_holds_refund(struct row *refund, const struct row *bill);
/* Returns the events that carry out an approved item of that kind, whose details are given. */
struct sw_row_plan sw_return_outcome(const struct sw_engine *e, const struct sw_review_item *item,
                                     const struct sw_json *details, struct sw_arena *arena);

#endif
