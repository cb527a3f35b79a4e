/* row_versions_internal.h - the index of rows and their versions. */
#ifndef ENGINE_FEEDS_ROW_VERSIONS_INTERNAL_H
#define ENGINE_FEEDS_ROW_VERSIONS_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/row_versions.h"
#include "core/model/events/history_lookup.h"

#define BYTES_OF(x) ((struct sw_str){(const char *)&(x), sizeof(x)})

enum { ROW_OF_FILE = 1 /* in place of a subscription's number */ };

/* Where one version of a row went. Whether it still counts is looked up there. */
struct sw_row_version {
    uint32_t first; /* the index of the row's first version */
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

struct sw_row_index {
    struct sw_intern keys; /* the versions' event keys; their ids index `versions` */
    SW_ROWS(struct sw_row_version) versions;
    struct sw_intern sightings; /* pairs of a subscription's number and a version's index */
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
/* Checks whether a subscription has seen a version. */
bool sw_version_is_seen(const struct sw_engine *e, uint32_t index, uint32_t subscription);
/* Returns the members of a version that follow from its event alone. */
struct sw_row_version sw_version_of_event(const struct sw_engine *e, const struct sw_envelope *env,
                                          const struct sw_event *ev);
/* Returns the number of the subscription that has read an event, or ROW_OF_FILE. */
uint32_t sw_row_origin(const struct sw_engine *e, const struct sw_envelope *env);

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

/* Notes that a retracted file had added or reversed the event with this key. Returns false if that
 * must stay, because a subscription has seen the event or its row has a later version. */
bool sw_version_release(struct sw_engine *e, uint64_t key, bool was_added);
/* Finds the version that counts again after a change of this event's row was undone. The caller
 * cancels its reversal. Returns false if there is none. */
bool sw_version_take_overruled(struct sw_engine *e, uint64_t key, struct sw_found_version *out);

#endif
