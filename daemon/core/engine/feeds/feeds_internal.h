/* feeds_internal.h - the state of the feeds module, and the functions that its files share.
 *
 * Only files in feeds/ include this header. The conventions are described in feeds.h. */
#ifndef ENGINE_FEEDS_INTERNAL_H
#define ENGINE_FEEDS_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/feeds/statements/store.h"
#include "core/engine/notify/notify.h"
#include "core/engine/state/saving/old_values.h"

enum { AMOUNTS_PER_DECADE = 8, AMOUNT_STEPS = 13 * AMOUNTS_PER_DECADE };

/* Statistics of the amounts of money in one event type, which reveal a batch with a wrong unit.
 * Amounts are sorted into AMOUNT_STEPS logarithmic buckets. */
struct sw_amounts {
    /* how many amounts of the batch that is now arriving fall into each logarithmic bucket */
    uint32_t seen[AMOUNT_STEPS];
    /* a ring buffer with the bucket of the median amount of each recent batch */
    uint8_t median[BATCH_RING_SIZE];
    uint32_t n; /* how many values have ever been written to the ring buffer `median` */
};

/* The kinds of change that an imported file can make, in the order in which retracting the file
 * undoes them. A retracted file has only rows of the last two kinds, which name its subjects. */
enum sw_import_effect {
    IMPORT_ADDED,
    IMPORT_REVERSED, /* follows the row of the event that did so */
    IMPORT_CLOSED_BATCH,
    IMPORT_UNDONE,
    IMPORT_KEPT /* a record has stayed; `key` is the import id of the file that holds it */
};

/* One change that an imported file made, with what is needed to undo it. `key` identifies the event
 * that was added or reversed, or that reported a batch as complete. A year's backfill has millions
 * of these, so they are packed into 12 bytes. */
struct __attribute__((packed)) sw_import_row {
    uint64_t key : 48;
    /* the imported file that made the change, as an index into sw_imports.file */
    uint16_t file : 12;
    uint16_t effect : 4; /* the kind of change (enum sw_import_effect) */
    uint32_t subject;
};

/* An office's full list that came in an imported file, and the list that was in force before it.
 * Retracting the file puts the earlier list in force again. */
struct sw_import_list {
    /* the imported file that brought the list, as an index into sw_imports.file */
    uint32_t file;
    uint32_t type; /* the name of the list's event type, as an id in registry.texts */
    sw_day period;
    uint32_t stated;
    struct sw_full_list before;
};

/* What a row of a register table did to its entry, besides adding any facts to its history. */
enum sw_entry_effect { ENTRY_GOT_FACTS, ENTRY_ADDED, ENTRY_CHANGED };

/* One row of an imported register table, with what is needed to undo it (struct sw_row_undo). */
struct sw_import_entry {
    uint64_t key;
    uint32_t entry;
    uint16_t file;  /* an index into sw_imports.file */
    uint8_t entity; /* an enum sw_entity */
    uint8_t what;   /* an enum sw_entry_effect */
};

/* The state of an entry before and after a row of an imported register table. */
struct sw_entry_change {
    union sw_entry_state before, after;
};

/* A file's claim to a record that another file brought first. */
struct __attribute__((packed)) sw_import_hold {
    uint64_t key : 48; /* an event's key, or that from one of the functions sw_*_hold_key() */
    uint16_t file;     /* an index into sw_imports.file */
    uint32_t facts;    /* sw_row_undo.repeated, as an id in sw_imports.held_facts */
};

/* A hold that is not logged yet. Its texts are ids in sw_feeds.hold_texts. */
struct sw_new_hold {
    uint64_t import, key;
    uint32_t type, facts;
};

/* A cache that tells which repeats of one file have to be logged. */
struct sw_hold_filter {
    uint64_t import;      /* the file, or 0 */
    struct sw_intern own; /* the keys that it has brought or holds */
    uint8_t *removable;   /* a bit for each key of the other files, shared by several keys */
    uint32_t rows, entries, lists, holds; /* how much of sw_imports has been read */
};

/* The progress of a file's retraction. It is all zero if no retraction is in progress. */
struct sw_retraction {
    uint32_t slices; /* the number of slices that have begun */
    uint32_t file;   /* an index into sw_imports.file */
    /* the enum sw_import_effect that is being undone, and the next index into sw_imports.row */
    uint32_t effect, row;
    /* how many elements of sw_imports.entry and .change are left; they are undone from the end */
    uint32_t entries, changes;
    uint32_t has_places; /* the event has SW_WITH_PLACES */
    uint32_t derives;    /* it has SW_ROW_STATES, so rows are derived again instead of undone */
    uint32_t deferred;   /* the next index into sw_row_store.deferred */
    uint32_t account;    /* its author, as an id in registry.texts */
};

/* The recently imported files, with the details that are needed to retract them. */
struct sw_imports {
    SW_ROWS(struct sw_import) file; /* the imported files, the oldest first */
    uint32_t expired;               /* how many earlier ones are no longer on record */
    SW_ROWS(struct sw_import_row) row;
    /* The events that several others have reversed, and for each how many more than one. */
    struct sw_intern reversed_again;
    SW_ROWS(uint32_t) further_reversals;
    SW_ROWS(struct sw_import_list) list;
    SW_ROWS(struct sw_import_entry) entry; /* in order of arrival */
    /* one for each element of `entry` with ENTRY_CHANGED, in the same order */
    SW_ROWS(struct sw_entry_change) change;
    SW_ROWS(struct sw_import_hold) hold;
    struct sw_intern held_facts;
    /* The areas that retracted files have added, and that go as soon as a retraction finds them
     * unused. */
    SW_ROWS(uint32_t) place;
    struct sw_retraction retraction;
};

/* A hash table of the pending events by subject. Each number is 1 + a position in the list, or 0.
 * It is rebuilt after a removal or a snapshot's loading. */
struct sw_pending_index {
    uint32_t *newest; /* for each slot */
    uint32_t slots;
    SW_ROWS(uint32_t) older; /* for each event, the previous one in its slot */
};

/* The wait of one family's evaluation, in case its deleted rows return. `until` is 0 if it has
 * none.
 */
struct sw_deletion {
    sw_time since, until;
};

struct sw_deletions {
    SW_ROWS(struct sw_deletion) family; /* indexed by household */
    sw_time counted_since;
    uint32_t counted; /* how many have begun to wait since then */
    sw_time reloaded; /* when that number has last shown a reload */
};

struct sw_feeds {
    /* the recent batches and current problems of each feed, indexed by feed */
    struct sw_feed_watch *watch;
    struct sw_amounts *amounts; /* the statistics of amounts of money, indexed by event type */

    SW_ROWS(struct sw_pending_event) pending; /* the pending events, in order of arrival */
    struct sw_pending_index by_subject;
    uint64_t pending_bytes; /* the total length of the bodies in `pending` */
    /* how many pending events could make a household red and therefore have an open task */
    uint32_t pending_red;
    /* The positions in `pending`, sorted by the events' numbers. It is valid only while the stored
     * rows are loaded, and NULL before the first of them. */
    struct pending_position *by_number;
    /* The keys of the pending events that an operator has dropped, of the commands that dropped
     * them, and of the differences between an office's data and the register that were marked as
     * resolved (office/feeds/difference.c). They stop such an event or difference from being listed
     * again. */
    struct sw_history dropped;

    struct sw_imports imports;
    struct sw_row_store rows;
    struct sw_deletions deletions;
    /* These three are no facts, and so in no snapshot. */
    SW_ROWS(struct sw_new_hold) new_holds;
    struct sw_intern hold_texts;
    struct sw_hold_filter hold_filter;

    SW_ROWS(struct sw_warning) warnings; /* the recent hazard warnings, the oldest first */
};

/* ---- batches.c ---------------------------------------------------------------------------- */

/* Sets or clears the feed's problem SW_FEED_SHORT, which means that fewer rows have arrived than
 * its last batch or full list declared. */
void sw_feed_check_short(struct sw_engine *e, uint32_t feed);

/* ---- full_lists.c ------------------------------------------------------------------------- */

/* Handles an office's declaration of how many rows its full list has. The list takes effect at once
 * if enough of them have arrived. Returns false if the declaration adds nothing new. */
bool sw_full_list_declare(struct sw_engine *e, const struct sw_batch_report *declared);
/* Returns how many of a batch's `declared` rows must arrive for it to count as complete. The feed's
 * setting `missing` is the fraction that may be absent. */
uint32_t sw_rows_needed(const struct sw_feed *f, uint32_t declared);

/* ---- holds.c ------------------------------------------------------------------------------ */

/* Returns the key by which a file holds the reversal of the event with this key. */
uint64_t sw_reversal_hold_key(uint64_t key);
/* Returns the key by which a file holds an entry of the register. */
uint64_t sw_entry_hold_key(const struct sw_engine *e, enum sw_entity entity, uint32_t entry);
/* Returns the key by which a file holds a full list. */
uint64_t sw_list_hold_key(const struct sw_engine *e, const struct sw_import_list *list);
/* Notes that `env` repeats a pending event, like sw_hold_event(). */
void sw_hold_pending(struct sw_engine *e, const struct sw_envelope *env,
                     const struct sw_pending_event *p);
/* Records a hold that follows from a logged event. */
void sw_hold_add(struct sw_imports *m, uint32_t file, uint64_t key, struct sw_str facts);
/* Empties the cache. Call this when rows of sw_imports are moved or pass to another file. */
void sw_hold_filter_clear(struct sw_hold_filter *f);
/* Deletes holds, as sw_register_imports_delete() deletes rows. The others keep their order. */
void sw_holds_delete(struct sw_imports *m, uint32_t from, uint32_t to, uint32_t shift);
/* Sorts the holds. The next two functions need that, and work until another hold is added. */
void sw_holds_sort(struct sw_imports *m);
/* A range of indexes into sw_imports.hold, without `to`. */
struct sw_holders {
    uint32_t from, to;
};
/* Returns the holds on a key of the files from the index `first_file` on, the oldest first. */
struct sw_holders sw_holders_of(const struct sw_imports *m, uint64_t key, uint32_t first_file);
/* Returns the oldest file that holds a key and is not being retracted, or SW_NONE. */
uint32_t sw_heir_of(const struct sw_imports *m, uint64_t key);

/* ---- pending.c ---------------------------------------------------------------------------- */

enum { PENDING_EVENTS_MAX = 10000, PENDING_EVENT_BYTES_MAX = 16 << 20 };

/* Checks whether a rule that puts a household on the highest level by itself reads this type. */
bool sw_stream_can_raise_red(const struct sw_engine *e, uint32_t stream);
/* Removes the pending events that came in the file with this import id, which is being retracted.
 * One that another file holds passes to that file. */
void sw_pending_retract(struct sw_engine *e, struct sw_str import);
/* Returns the newest pending event with this key, or NULL. */
struct sw_pending_event *sw_pending_with_key(const struct sw_engine *e, uint64_t key);
/* Makes a pending row count with these fen, or withdraws it. */
void sw_pending_follow_row(struct sw_engine *e, uint64_t key, bool counts, int64_t fen);
/* Removes a pending row that has no statements left. */
void sw_pending_discard(struct sw_engine *e, uint64_t key);

/* ---- pending_space.c ---------------------------------------------------------------------- */

/* Frees the index and leaves it empty. */
void sw_pending_index_clear(struct sw_pending_index *x);
/* Adds the pending events that the index lacks. */
void sw_pending_index_update(struct sw_feeds *m);
/* Returns the subject's pending event before `newer`, its newest for NULL, or NULL at the end. */
struct sw_pending_event *sw_pending_of(const struct sw_feeds *m, uint64_t subject,
                                       const struct sw_pending_event *newer);
/* Checks whether an event of `bytes` about the subject with this hash can wait. */
bool sw_pending_has_space(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev, uint64_t subject, size_t bytes);

/* ---- register_imports.c ------------------------------------------------------------------- */

/* Deletes the register rows of the imported files with indexes from `from` to `to` - 1, and lowers
 * the file index in the remaining ones by `shift`. */
void sw_register_imports_delete(struct sw_imports *m, uint32_t from, uint32_t to, uint32_t shift);
/* Passes each register row of the file that is being retracted to the first later file that lists
 * the same entry. Only the facts that a later file repeats stay in force. */
void sw_register_import_hand_over(struct sw_engine *e);
/* Removes the places of retracted files that nothing uses or holds. */
void sw_places_prune(struct sw_engine *e);
/* Returns the household that this one has become part of, or else the household itself. */
uint32_t sw_household_after_merges(const struct sw_registry *r, uint32_t household);
/* Undoes at most `most` register rows of the file that is being retracted, and makes the affected
 * households due. Returns false if rows are left. */
bool sw_register_import_undo(struct sw_engine *e, uint32_t most);
/* Records in the audit trail that the running retraction has changed a subject, or SW_NONE. */
void sw_retraction_audit(struct sw_engine *e, uint32_t subject, const struct sw_old_values *old);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Writes the row that records the open task of a pending event, or deletes it if `deleted`. */
void sw_persist_pending(struct sw_engine *e, const struct sw_pending_event *p, bool deleted);

/* ---- imports.c ------------------------------------------------------------------------------- */

/* Returns the number, from 1 on, that the file with this import id has among all, or will have once
 * it is opened. Returns 0 for the id 0. */
uint32_t sw_import_serial(const struct sw_engine *e, uint64_t id);
/* These two take such a number. */
bool sw_import_is_retracted(const struct sw_engine *e, uint32_t serial);
bool sw_import_can_be_retracted(const struct sw_engine *e, uint32_t serial);
/* Returns the file that keeps a record of the one that is being retracted, or SW_NONE. */
uint32_t sw_retraction_heir(struct sw_engine *e, uint64_t key);
/* Counts a record that passes from the file that is being retracted to the file `heir`. `subject`
 * may be SW_NONE. */
void sw_retraction_keep(struct sw_engine *e, uint32_t heir, uint32_t subject);
/* Remembers that the running retraction has changed the subject, which the caller makes due. */
void sw_retraction_reach(struct sw_engine *e, uint32_t subject);

#endif
