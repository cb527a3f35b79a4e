/* row_versions_internal.h - the index of rows and their versions. */
#ifndef ENGINE_FEEDS_ROW_VERSIONS_INTERNAL_H
#define ENGINE_FEEDS_ROW_VERSIONS_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/row_versions.h"
#include "core/model/events/history_lookup.h"
#include "core/model/events/row_change.h"
#include "core/model/events/row_marks.h"

#define BYTES_OF(x) ((struct sw_str){(const char *)&(x), sizeof(x)})

enum { ROW_OF_FILE = 1 /* in place of a subscription's number */ };

/* When a row arrived, and its sender's sequence number, which is 0 if it has none. */
struct sw_row_arrival {
    sw_time arrived;
    uint32_t number;
    uint16_t counter;
    uint16_t is_questioned; /* the last message since has gone back to earlier contents */
};

/* Where one version of a row went. Whether it still counts is looked up there. */
struct sw_row_version {
    struct sw_row_arrival sent; /* of the event that brought or voided it */
    uint32_t first_number;      /* the sequence number of the one that brought it */
    uint32_t first;             /* the index of the row's first version */
    /* The index of the version before this one. The first has that of the newest. */
    uint32_t previous;
    uint32_t holder;  /* the household or area that got it; SW_NONE while it is pending */
    uint32_t person;  /* or SW_NONE */
    uint32_t subject; /* a hash of the subject as the row spelt it */
    uint32_t table;   /* a hash of the file or subscription that brought it */
    /* In seconds: when the table that brought or voided it was drawn up, or else imported. */
    uint32_t stated;
    uint32_t refunded_by : 30; /* a subscription's number, ROW_OF_FILE or 0 */
    uint32_t is_subscribed : 1;
    /* The file that reversed it is retracted, but a later version keeps it from counting. */
    uint32_t is_overruled : 1;
    bool is_dated; /* `stated` is the table's own date */
    bool is_voided;
    bool is_keyless;
    bool is_of_department; /* a department sent that table itself */
};

/* A logged refund. All of its numbers are event keys. */
struct sw_row_refund {
    uint64_t event, id; /* see SW_ROW_REFUND_ID */
    uint64_t number;    /* see SW_ROW_REFUND_NUMBER; or 0 */
    uint64_t bill;      /* the number or row that it names; its own number if it names none */
    uint64_t taken_by;  /* the row from which an unnamed one is deducted, or 0 */
    uint32_t holder;    /* SW_NONE while it is pending */
    uint32_t table;     /* as in struct sw_row_version */
    uint32_t amounts;   /* an id in sw_row_index.amounts */
    sw_day day;
    uint32_t kind; /* an enum sw_refund_kind; SW_REFUND_PAIRED if it has reversed a whole bill */
};

/* A captured change. */
struct sw_capture {
    uint64_t row; /* the key of its SW_ROW_KEY */
    struct sw_position at;
};

/* The newest captured change of a row. */
struct sw_last_change {
    struct sw_position at;
    uint32_t version;   /* the index of the last version that a change has stated, or SW_NONE */
    uint32_t is_refund; /* the row is a refund */
};

struct sw_row_index {
    struct sw_intern keys; /* the versions' event keys; their ids index `versions` */
    SW_ROWS(struct sw_row_version) versions;
    struct sw_intern sightings;     /* pairs of a subscription's number and a version's index */
    struct sw_intern subscriptions; /* the numbers of those that have seen any */
    struct sw_intern numbers;    /* pairs of a number and a position; their ids index `namesakes` */
    SW_ROWS(uint32_t) namesakes; /* the first versions of rows that share a number */
    struct sw_intern refunded;   /* pairs of a subject and a position; their ids index `refunds` */
    SW_ROWS(struct sw_row_refund) refunds;
    struct sw_intern amounts; /* texts of SW_ROW_AMOUNTS */
    struct sw_intern changed; /* the keys of rows; their ids index `last_changes` */
    SW_ROWS(struct sw_last_change) last_changes;
    struct sw_intern fingerprints; /* hashes of all logged changes */
};

/* A version as it stands now. */
struct sw_found_version {
    uint32_t index;
    uint64_t key;
    enum sw_record_state state;
    uint32_t holder;                        /* after moves and merges; SW_NONE if there is none */
    const struct sw_history *history;       /* the holder's, or NULL */
    const struct sw_pending_event *pending; /* or NULL */
    sw_day day;                             /* if it is in `history` */
};

/* Returns the index of the version with this event key, or SW_NONE. */
uint32_t sw_version_index(const struct sw_engine *e, uint64_t key);
/* Returns the version with this index. */
struct sw_row_version *sw_version_at(const struct sw_engine *e, uint32_t index);
/* Returns the event key of the version with this index. */
uint64_t sw_version_key(const struct sw_engine *e, uint32_t index);
/* Returns the index of the newest version of the same row. Returns SW_NONE for SW_NONE. */
uint32_t sw_version_newest(const struct sw_engine *e, uint32_t index);
/* Returns the index of the version before this one, or SW_NONE. */
uint32_t sw_version_before(const struct sw_engine *e, uint32_t index);
/* Looks a version up, first in the history of the subject `likely` unless that is SW_NONE. */
struct sw_found_version sw_version_find(const struct sw_engine *e, uint32_t index, uint32_t likely);
/* Returns the newest version of a row that has left any trace, or else its first. */
struct sw_found_version sw_version_last_word(const struct sw_engine *e, uint32_t index);
/* Reads a version of this type into *out, with its values in `arena`. Returns false unless it
 * counts. */
bool sw_version_read(const struct sw_engine *e, const struct sw_found_version *f,
                     const struct sw_stream *st, struct sw_arena *arena, struct sw_event *out);
/* Returns the subject whose history has an event now, after merges and moves of persons. */
uint32_t sw_present_holder(const struct sw_engine *e, uint32_t holder, uint64_t key);
/* Returns the pending event with this key, or NULL. */
const struct sw_pending_event *sw_pending_row(const struct sw_engine *e, uint64_t key);
/* Checks whether a subscription has seen a version. */
bool sw_version_is_seen(const struct sw_engine *e, uint32_t index, uint32_t subscription);
/* Returns the details of an event's arrival. */
struct sw_row_arrival sw_row_arrival_of(const struct sw_engine *e, const struct sw_envelope *env);
/* Returns the members of a version that name its event's sender and time. */
struct sw_row_version sw_version_of_sender(const struct sw_engine *e,
                                           const struct sw_envelope *env);
/* Records that an SW_ROW_CHANGED event has cancelled a row that has not arrived. Returns false if
 * that is known. */
bool sw_version_cancel_ahead(struct sw_engine *e, const struct sw_envelope *env);
/* Returns the members of a version that follow from its event alone. */
struct sw_row_version sw_version_of_event(const struct sw_engine *e, const struct sw_envelope *env,
                                          const struct sw_event *ev);
/* Returns the event key of the id in an attribute, or 0 if the event has none. */
uint64_t sw_row_key_in(const struct sw_engine *e, const struct sw_envelope *env,
                       const char *attribute);
/* Returns the number of the subscription that has read an event, or ROW_OF_FILE. A feed's captured
 * changes count as one subscription. */
uint32_t sw_row_origin(const struct sw_engine *e, const struct sw_envelope *env);

/* Returns the event that takes a version out for good if `is_final`, and otherwise until a table
 * lists it again. Returns an empty text if it does not count. */
struct sw_str sw_row_removal(const struct sw_engine *e, struct sw_str source, uint64_t version,
                             bool is_final, struct sw_arena *arena);

/* Checks whether an event is a captured change, from the department itself. */
bool sw_is_row_change(const struct sw_envelope *env);
/* Reads such an event's change into *out. Returns false for any other event. */
bool sw_capture_read(const struct sw_engine *e, const struct sw_envelope *env,
                     struct sw_capture *out);
/* Returns the newest change of the row with this key, or NULL. */
const struct sw_last_change *sw_last_change_of(const struct sw_engine *e, uint64_t row);
/* Checks whether a change is neither a repeat nor older than its row's last. */
bool sw_capture_is_news(const struct sw_engine *e, const struct sw_capture *c);

/* Returns the value of an event's attribute SW_ROW_REFUND. */
enum sw_refund_kind sw_refund_kind_of(const struct sw_envelope *env);
/* Lists the row that begins with the version `first` under its SW_ROW_NUMBER, if it has one. */
void sw_namesake_note(struct sw_engine *e, const struct sw_envelope *env, uint32_t first);
/* Indexes a refund, or notes the refunds that a bill has taken. */
void sw_refund_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                    const struct sw_row_version *place);
/* Adds the review item that a row with SW_ROW_MAY_BE asks for. */
void sw_question_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                      const struct sw_row_version *place);

/* Records an SW_ROW_CHANGED event with SW_ROW_CURRENT. Returns false if it is no news. */
bool sw_message_note(struct sw_engine *e, const struct sw_envelope *env);
/* Asks a person about such an event with SW_ROW_RETURNS_TO, whose current version has this index.
 * Returns false if that question is open already. */
bool sw_return_ask(struct sw_engine *e, const struct sw_envelope *env, uint32_t current);
/* Gives a version that a person has brought back the subject and sender of the earlier one. */
void sw_return_inherit(const struct sw_engine *e, const struct sw_envelope *env,
                       struct sw_row_version *place);

/* A search for the records of some days. */
struct sw_record_search {
    sw_day first, last;
    void (*visit)(void *ctx, const struct sw_event *record);
    void *ctx;
    const struct sw_intern *listed; /* keys of pending events that need not be read, or NULL */
};

/* Visits the records that count and have the type of an event, in its household's history or, if it
 * is pending, among its person's pending events. */
void sw_records_visit(const struct sw_engine *e, const struct sw_envelope *env,
                      const struct sw_event *ev, const struct sw_record_search *search,
                      struct sw_arena *arena);

/* A stored row that a new one with another key may stand for. */
struct sw_twin {
    uint32_t index; /* of its version */
    enum sw_likeness likeness;
    int64_t excess; /* the fen by which the new row is higher */
    bool is_certain;
};

/* Notes that a table has the row whose version, or first version to come, has this key. */
void sw_table_note_row(const struct sw_engine *e, struct sw_table_match *table, uint64_t key);
/* Notes that a row of the table stands for `twin`, so that no other row is matched with it. */
void sw_table_note_twin(const struct sw_engine *e, struct sw_table_match *table,
                        const struct sw_twin *twin);
/* Returns the closest of the rows that count and that the table lacks. Its likeness is SW_UNLIKE if
 * there is none. */
struct sw_twin sw_twin_find(const struct sw_engine *e, const struct sw_table_match *table,
                            const struct sw_envelope *env, const struct sw_event *ev,
                            struct sw_arena *arena);

/* Returns the key of a bill from elsewhere that seems to be the same stay as a new row, or 0. */
uint64_t sw_same_stay_find(const struct sw_engine *e, const struct sw_table_match *table,
                           const struct sw_envelope *env, const struct sw_event *ev,
                           struct sw_arena *arena);

/* Notes that a retracted file had added or reversed the event with this key. Returns false if that
 * must stay, because a subscription has seen the event or its row has a later version. */
bool sw_version_release(struct sw_engine *e, uint64_t key, bool was_added);
/* Finds the version that counts again after a change of this event's row was undone. The caller
 * cancels its reversal. Returns false if there is none. */
bool sw_version_take_overruled(struct sw_engine *e, uint64_t key, struct sw_found_version *out);

#endif
