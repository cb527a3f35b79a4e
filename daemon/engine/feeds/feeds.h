/* feeds.h - the feeds module, as the later stages and the engine root see it.
 *
 * The module watches the data that departments send: whether it arrives on time and complete, which
 * file it came in, and which events must wait because their household is not registered. Its state
 * is private (feeds_internal.h); the row types below can be read through const accessors. See
 * README.md in this folder.
 *
 * `feed` is always the index of a feed in the active schema. A "text id" is the id of a string in
 * the register's `texts` table. */
#ifndef ENGINE_FEEDS_H
#define ENGINE_FEEDS_H

#include "engine/cases/cases.h"
#include "engine/state/persist.h"
#include "engine/state/walk.h"
#include <shouwang/engine/warnings.h>

struct sw_feeds;

/* ---- the health of a feed (batches.c, resend.c) ------------------------------------------- */

enum { BATCH_RING_SIZE = 12 };

/* A closed batch: the totals that its sender declared, and the totals that arrived. */
struct sw_batch {
    uint64_t period;      /* identifies the period that the batch covers; 0 if it names none */
    int64_t declared_sum; /* the declared sum of the amounts, in fen */
    int64_t sum;          /* the sum of the amounts that arrived, in fen */
    uint32_t declared;    /* the declared number of rows */
    uint32_t rows;        /* the number of new rows that arrived */
    uint32_t known;       /* the rows that, according to the sender, had been stored before */
    sw_day day;           /* the day on which the batch was closed */
    bool has_sum;         /* `declared_sum` was declared and can be compared with `sum` */
    uint8_t pad[7];
};

/* The health record of one feed. Its bytes are hashed, so all padding is explicit. */
struct sw_feed_watch {
    sw_day known;   /* the first day on which the feed was watched */
    uint32_t rows;  /* the number of new events since the last batch was closed */
    uint32_t n;     /* the number of batches ever closed */
    uint32_t times; /* for SW_FEED_AMOUNTS, the factor between these and the usual amounts */
    int64_t sum;    /* the sum of the amounts since the last batch was closed, in fen */
    sw_time again;  /* a restore lost the feed's events after this time; 0 if none are missing */
    sw_day trouble[SW_FEED_TROUBLES]; /* the day on which each trouble began; 0 if it is absent */
    uint16_t fresh; /* one bit for each trouble that the county has not been notified of */
    bool is_less;   /* for SW_FEED_AMOUNTS, the amounts are smaller than usual and not larger */
    uint8_t pad[1];
    struct sw_batch batch[BATCH_RING_SIZE]; /* a ring; the newest is at (n - 1) % BATCH_RING_SIZE */
};

/* Returns the health record of a feed. The pointer is valid until the rules change. */
const struct sw_feed_watch *sw_feed_get(const struct sw_engine *e, uint32_t feed);
/* Records that the feed has sent data today. That ends its trouble SW_FEED_SILENT, and rules that
 * were waiting for the feed are evaluated again. */
void sw_feed_heard(struct sw_engine *e, uint32_t feed);
/* Counts a new event, stored or pending, towards the open batch of its feed. */
void sw_batch_count(struct sw_engine *e, const struct sw_event *ev);
/* Closes a batch and compares it with the rows that arrived and with earlier batches. If it has the
 * period of the previous batch, the two are merged. Returns false if the event is a repeat. */
bool sw_batch_close(struct sw_engine *e, const struct sw_batch_report *declared);
/* Applies SW_IN_REFUSALS, which starts or ends the trouble SW_FEED_REFUSED of one feed. */
enum sw_verdict sw_refusals_apply(struct sw_engine *e, const struct sw_input *in);
/* Updates which feeds are silent or late. Call it on a new day and after a change of rules. */
void sw_feeds_pass_day(struct sw_engine *e);
/* Notifies the county, in one message, of the troubles that have begun since the last call. */
void sw_feeds_notify(struct sw_engine *e);
/* Returns a Chinese description of one trouble of a feed, allocated in `arena`. */
struct sw_str sw_feed_trouble_text(const struct sw_engine *e, uint32_t feed,
                                   enum sw_feed_trouble trouble, struct sw_arena *arena);

/* Marks every feed that has ever sent data as having to send its events again. Call it for a new
 * restore before sw_notify_set_restored(), because it reads the previous restore. */
void sw_feeds_restored(struct sw_engine *e, const struct sw_restored *now);
/* Checks whether the last restore is recent enough (SW_RESTORE_REMINDER_PERIOD) to remind people of
 * it. */
bool sw_restore_is_recent(const struct sw_engine *e, sw_time now);
/* Checks whether an event dates from the period that a restore lost. If it does, the feed is taken
 * to be sending its events again, and its `again` mark is cleared. */
bool sw_feed_note_resent(struct sw_engine *e, uint32_t feed, const struct sw_envelope *env);

/* ---- full_lists.c ------------------------------------------------------------------------- */

/* Returns the day that a case should give for an event: the day on which it happened or, for a
 * statement that replaces earlier ones, the day on which the statement was made. */
sw_day sw_event_case_day(const struct sw_engine *e, const struct sw_event *ev);
/* Supersedes the records that a new event in history `h` replaces. If there are any, and *removal
 * is REMOVAL_NONE, sets it to REMOVAL_REPLACED. Returns false if no data that rules can read has
 * changed.
 */
bool sw_replace(struct sw_engine *e, const struct sw_event *ev, struct sw_history *h,
                enum sw_removal *removal);
/* Counts a new event, stored or pending, as a row of its full list. If that completes the list, the
 * list takes effect. */
void sw_full_list_row(struct sw_engine *e, const struct sw_event *ev);
/* Applies "difference.settle", which takes an entry off the list of differences between feeds
 * (lists/differences.c). Returns SW_VERDICT_DUPLICATE if the entry was resolved before. */
enum sw_verdict sw_difference_resolve(struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether the difference with this key has been resolved by "difference.settle". */
bool sw_difference_is_resolved(const struct sw_engine *e, uint64_t key);

/* ---- pending.c ---------------------------------------------------------------------------- */

/* A pending event: one that is valid, but whose household or person is not registered or is in
 * doubt. The bytes from `key` on are hashed, so all padding is explicit. */
struct sw_pending_event {
    char *body;        /* the event as it arrived; owned by this entry */
    uint64_t key;      /* the hash of its source and id; with `subject`, it identifies a repeat */
    uint64_t subject;  /* the hash of the subject, as the event spells it */
    uint64_t waits;    /* the hash of the household, person or identity number that is missing */
    uint64_t person;   /* for SW_DOUBT_DIFFERS, the hash of the registered person; otherwise 0 */
    uint64_t task;     /* the hash of subject and type while a task about it is open; otherwise 0 */
    uint64_t identity; /* the hash of the identity that it claims (sw_identity_hash()); 0 for no
                          person */
    sw_time arrived;
    uint32_t n;      /* the length of `body` in bytes */
    uint8_t refused; /* the enum sw_refusal it met once its subject was registered; otherwise 0 */
    bool withdrawn;  /* a later event has retracted it */
    uint8_t doubt;   /* enum sw_doubt */
    uint8_t pad[1];
};

/* Returns the number of pending events. */
uint32_t sw_n_pending(const struct sw_engine *e);
/* Returns pending event `i`, in order of arrival. The pointer is valid until the next input. */
const struct sw_pending_event *sw_pending_get(const struct sw_engine *e, uint32_t i);
/* Returns the number of pending events that could make a household red and have an open task. */
uint32_t sw_n_pending_red(const struct sw_engine *e);
/* Stores an event that is valid except that `ev->missing` is not registered; `body` is copied.
 * Returns SW_VERDICT_DUPLICATE for a repeat or an event that was dropped. Refuses an id that is
 * reused with other content, and any event once 10 000 events or 16 MiB are pending. */
enum sw_verdict sw_pending_add(struct sw_engine *e, struct sw_str body,
                               const struct sw_envelope *env, const struct sw_event *ev);
/* Marks the pending event with the key `reverses` and the subject of `env` as retracted, if there
 * is one. */
void sw_pending_withdraw(struct sw_engine *e, const struct sw_envelope *env, uint64_t reverses);
/* Applies the events that were waiting for the household or person that `env` has just registered
 * or changed, in order of arrival, and evaluates each household once. `old_idno` is the person's
 * previous identity number, or SW_NONE. */
void sw_pending_retry(struct sw_engine *e, const struct sw_envelope *env, uint32_t old_idno);
/* Retries the pending events with the identity `changed->match`, after the county has accepted or
 * declined a match for it, and closes their tasks. */
void sw_pending_retry_match(struct sw_engine *e, const struct sw_changed *changed);
/* Applies "parked.drop", which discards one pending event or all that claim one identity. Refuses
 * the command if no such event is pending. */
enum sw_verdict sw_pending_drop(struct sw_engine *e, const struct sw_envelope *env);
/* Parses a pending event into *env, which is valid as long as the engine's arena. Returns false if
 * the body cannot be parsed, which would be a bug. */
bool sw_pending_read(struct sw_engine *e, const struct sw_pending_event *p,
                     struct sw_envelope *env);
/* Returns the number by which lists and "parked.drop" refer to a pending event. It is never 0. */
uint64_t sw_pending_number(const struct sw_engine *e, const struct sw_pending_event *p);
/* Checks whether the event claims an identity on which the county has not decided yet. */
bool sw_pending_is_undecided(const struct sw_engine *e, const struct sw_pending_event *p);

/* ---- imports.c ---------------------------------------------------------------------------- */

enum { IMPORT_DAYS = 90 }; /* a file can be retracted for this many days */

/* A file of events that was imported. */
struct sw_import {
    uint64_t id;           /* sw_import_id() as a number */
    sw_time at, retracted; /* `retracted` is 0 unless the file has been retracted */
    uint32_t events;       /* the number of new events in the file, including pending ones */
    uint32_t type;         /* the text id of the type of its first event */
    uint32_t by, reason;   /* the text ids of the retraction's author and reason, or SW_NONE */
};

/* Returns the number of imported files on record. */
uint32_t sw_n_imports(const struct sw_engine *e);
/* Returns imported file `i`, counting from the oldest. The pointer is valid until the next input.
 */
const struct sw_import *sw_import_get(const struct sw_engine *e, uint32_t i);
/* Counts a new event, stored or pending, for the file it came in. Like the next two functions, it
 * does nothing for an event without an import id. */
void sw_import_count(struct sw_engine *e, const struct sw_envelope *env);
/* Records that a counted event went into a history, so that a retraction can remove it. */
void sw_import_record(struct sw_engine *e, const struct sw_envelope *env,
                      const struct sw_event *ev);
/* Records that a file closed a batch. `previous` is the result of sw_full_list_in_force() from
 * before the batch was closed. */
void sw_import_record_batch(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_batch_report *declared,
                            const struct sw_full_list *previous);
/* Applies "import.retract" to import/ID. The subjects are evaluated by the ticks that follow.
 * Refuses a file that is not on record or has been retracted already. */
enum sw_verdict sw_import_retract(struct sw_engine *e, const struct sw_envelope *env);

/* ---- warnings.c --------------------------------------------------------------------------- */

/* The reason why a person has to review a hazard warning. */
enum sw_warning_why {
    WARNING_REVIEW,   /* it matches `review:` of its event type */
    WARNING_UNKNOWN,  /* it updates or cancels a warning that is not on record */
    WARNING_AMBIGUOUS /* it updates or cancels a warning, and several fit the reference */
};

/* A hazard warning that arrived recently. */
struct sw_warning {
    uint64_t key, full, identifier; /* sw_event_key() of its source and each of its three digests */
    sw_time at;
    sw_day day;
    uint32_t number;      /* the N of warning/N on the review list; 0 if it needs no review */
    uint32_t area, areas; /* the first of the areas that need a review, and how many there are */
    uint8_t why;          /* enum sw_warning_why */
    bool is_done;
    char name[SW_WARNING_LETTERS + 1];
    char feed[64];
    char text[192];
};

/* Returns the number of hazard warnings on record. */
uint32_t sw_n_warnings(const struct sw_engine *e);
/* Returns warning `i`, counting from the oldest. The pointer is valid until the next input. */
const struct sw_warning *sw_warning_get(const struct sw_engine *e, uint32_t i);
/* Remembers a stored event about an area if it belongs to a hazard warning. If the event needs a
 * review, it is listed and the county is notified. */
void sw_warning_arrived(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev);
/* Applies SW_WARNING_UNMATCHED, which lists an update that fits no single warning, or
 * SW_WARNING_DONE, which ends a review. Refuses an unknown feed or a warning that is not listed. */
enum sw_verdict sw_warning_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether the warning still waits for a review. Warnings leave the list after 90 days. */
bool sw_warning_is_listed(const struct sw_engine *e, const struct sw_warning *w);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* The persisted tables: the troubles of feeds, and the open tasks about pending events. */
extern const struct sw_persisted_table sw_feed_table, sw_pending_table;

/* Returns an empty module for the feeds of `schema`. Free it with sw_feeds_free(). */
struct sw_feeds *sw_feeds_new(const struct sw_schema *schema);
/* Frees the module and everything it owns. */
void sw_feeds_free(struct sw_feeds *m);
/* Adapts the health records to a new schema. Feeds and event types are matched by name, and a new
 * one starts with an empty record. */
void sw_feeds_carry(struct sw_engine *e, const struct sw_schema *old, const struct sw_schema *now);
/* Writes every persisted row of the module to the current effects. */
void sw_feeds_persist_all(struct sw_engine *e);
/* Clears the troubles and the tasks of pending events, before they are loaded from the store. */
void sw_feeds_clear(struct sw_engine *e);
/* Writes the module to a snapshot, or reads an empty module from one. */
void sw_feeds_walk(struct sw_walk *w, struct sw_feeds *m, const struct sw_schema *schema);
/* Mixes the state that a replay of the log rebuilds into *digest. */
void sw_feeds_fold(uint64_t *digest, const struct sw_engine *e);

#endif
