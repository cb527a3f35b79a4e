/* feeds.h - the interface of the feeds module to the rest of the engine.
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

#include "core/engine/cases/cases.h"
#include "core/engine/feeds/warnings.h"
#include "core/engine/state/saving/persist.h"
#include "core/engine/state/saving/walk.h"
#include "core/model/register/register_rows.h"

struct sw_feeds;

/* ---- the health of a feed (batches.c, delays.c, habits.c, resend.c) ----------------------- */

enum { BATCH_RING_SIZE = 12, DELAY_RING_SIZE = 12, DELAY_DAYS_MAX = 99, HABIT_RING_SIZE = 32 };

/* A batch of events that a feed has reported as complete ("closed"): the totals that its sender
 * declared, and the totals that arrived. */
struct sw_batch {
    /* a value that identifies the reporting period which the batch covers; 0 if its sender named
     * none */
    uint64_t period;
    /* the sum of the batch's amounts of money according to its sender, in fen (0.01 yuan) */
    int64_t declared_sum;
    /* the sum of the amounts of money in the events that arrived, in fen (0.01 yuan) */
    int64_t sum;
    uint32_t declared; /* how many events the batch has according to its sender */
    uint32_t rows;     /* how many new events of the batch have arrived */
    /* how many of the batch's events had, according to its sender, been stored before */
    uint32_t known;
    sw_day day; /* the day on which the sender reported the batch as complete */
    /* true if the sender declared a sum of money for the batch, and it can be compared with the sum
     * that arrived */
    bool has_sum;
    uint8_t pad[7];
};

/* The days that a feed's events took to arrive. Longer delays count as DELAY_DAYS_MAX. */
struct sw_delays {
    sw_day day;                        /* the last day on which events arrived */
    uint32_t seen[DELAY_DAYS_MAX + 1]; /* how many events of that day had each delay */
    uint32_t n;                        /* on how many earlier days events arrived */
    uint8_t median[DELAY_RING_SIZE];   /* a ring buffer of those days' median delays */
};

/* The last days on which a feed has sent a heartbeat, or an event of a type that is not sporadic.
 */
struct sw_habit {
    uint64_t n;                  /* how many such days there have been */
    sw_day day[HABIT_RING_SIZE]; /* a ring buffer; the newest is at (n - 1) % HABIT_RING_SIZE */
};

/* The recent batches and current problems of one feed. Its bytes are hashed, so all padding is
 * explicit. */
struct sw_feed_watch {
    /* the day on which the engine began to check this feed for missing or late data */
    sw_day known;
    /* how many new events the feed has sent since it last reported a batch as complete */
    uint32_t rows;
    uint32_t n; /* how many batches the feed has ever reported as complete */
    /* With the problem SW_FEED_AMOUNTS, the factor (10, 100, …) by which the last batch's amounts
     * of money differ from the usual ones. */
    uint32_t times;
    /* the sum of the amounts of money that the feed has sent since its last batch, in fen (0.01
     * yuan) */
    int64_t sum;
    /* The feed must send its events from this time on again, because a restore from a backup lost
     * them. It is 0 if none are missing. */
    sw_time again;
    /* for each enum sw_feed_trouble, the day on which that problem began; 0 if the feed does not
     * have it */
    sw_day trouble[SW_FEED_TROUBLES];
    /* one bit for each problem (enum sw_feed_trouble) of which the county has not been notified
     * yet */
    uint16_t unreported;
    /* with the problem SW_FEED_AMOUNTS, true if the amounts are too small and false if too large */
    bool is_less;
    uint8_t pad[5];
    struct sw_delays delays;
    struct sw_habit habit;
    /* a ring buffer of the feed's recent batches; the newest is at (n - 1) % BATCH_RING_SIZE */
    struct sw_batch batch[BATCH_RING_SIZE];
};

/* Returns the health record of a feed. The pointer is valid until the rules change. */
const struct sw_feed_watch *sw_feed_get(const struct sw_engine *e, uint32_t feed);
/* Records that the feed has sent data today. That ends its trouble SW_FEED_SILENT, and rules that
 * were waiting for the feed are evaluated again. */
void sw_feed_heard(struct sw_engine *e, uint32_t feed);
/* Does that for the feed of a new event, and counts the event among its rows and delays. */
void sw_feed_credit(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev);
/* Stores the amount of an event in *fen: its first required money field, or else its first optional
 * one. Returns false if it has none or the value is unknown. */
bool sw_event_amount(const struct sw_event *ev, int64_t *fen);
/* Handles a feed's report that a batch is complete: compares the declared totals with the events
 * that arrived and with earlier batches. If the batch covers the same period as the previous one,
 * the two are merged. Returns false if the report is a repeat. */
bool sw_batch_close(struct sw_engine *e, const struct sw_batch_report *declared);
/* Records how long a new event, stored or pending, took to arrive from the feed. */
void sw_delay_count(struct sw_engine *e, uint32_t feed, const struct sw_envelope *env,
                    const struct sw_event *ev);
/* Returns the usual number of days from a feed's event to its arrival, or -1 if it is unknown. */
int32_t sw_feed_usual_delay(const struct sw_engine *e, uint32_t feed);
/* Records that the feed has sent an event of this type today, or a heartbeat if `type` is NULL. */
void sw_habit_count(struct sw_engine *e, uint32_t feed, const struct sw_stream *type);
/* Checks whether the feed has sent regularly, and has missed too many working days since `heard`.
 */
bool sw_habit_is_broken(const struct sw_engine *e, uint32_t feed, sw_day heard);
/* Returns the most calendar days between two of the feed's recent days of sending. */
int32_t sw_habit_longest_gap(const struct sw_engine *e, uint32_t feed);
/* Applies an SW_IN_FEED_STATE input, and notifies the county of a new problem. */
enum sw_verdict sw_feed_state_apply(struct sw_engine *e, const struct sw_input *in);
/* Sets the day from which the silence of all feeds counts; 0 while the county is not live. */
void sw_feeds_watch_from(struct sw_engine *e, sw_day day);
/* Checks whether an expected feed has sent nothing for longer than its `period:`. For a feed that
 * has never reported, the time counts from when the county began to expect it. */
bool sw_feed_is_overdue(const struct sw_engine *e, uint32_t feed);
/* Updates which feeds have sent nothing for too long or are late with a batch. Call it on a new day
 * and after a change of rules. */
void sw_feeds_pass_day(struct sw_engine *e);
/* Notifies the county, in one message, of the problems with feeds that have begun since the last
 * message. In quiet hours it sets a timer instead, so that the message is true when it is sent. */
void sw_feeds_notify(struct sw_engine *e);
/* Sets the timer for the message about problems with feeds, if any is unreported. The timer's index
 * is its time, in minutes since 1970. */
void sw_feeds_report_plan(struct sw_engine *e);
/* Returns the time of that timer, or SW_TIME_NEVER if nothing is left to report. */
sw_time sw_feeds_report_wanted(const struct sw_engine *e, uint32_t minute);
/* Reports the problems that have outlasted the quiet hours. */
void sw_feeds_report_fire(struct sw_engine *e, uint32_t minute);
/* Returns a Chinese description of one of a feed's problems, such as having sent nothing for too
 * long. It is allocated in `arena`. */
struct sw_str sw_feed_trouble_text(const struct sw_engine *e, uint32_t feed,
                                   enum sw_feed_trouble trouble, struct sw_arena *arena);

/* Marks every feed that has ever sent data as having to send its recent events again, because a
 * restore from a backup has lost them. Call it before sw_notify_set_restored(), because it reads
 * the time of the previous restore. */
void sw_feeds_restored(struct sw_engine *e, const struct sw_restored *now);
/* Checks whether the last restore is recent enough (SW_RESTORE_REMINDER_PERIOD) to remind people of
 * it. */
bool sw_restore_is_recent(const struct sw_engine *e, sw_time now);
/* Checks whether an event dates from the period that was lost by a restore from a backup. If it
 * does, the feed is no longer marked as having to send its events again. */
bool sw_feed_note_resent(struct sw_engine *e, uint32_t feed, const struct sw_envelope *env);

/* ---- full_lists.c ------------------------------------------------------------------------- */

/* Returns the date by which a case refers to an event: the day on which it happened or, for an
 * event type whose rows replace earlier ones, the day on which the office stated it. */
sw_day sw_event_case_day(const struct sw_engine *e, const struct sw_event *ev);
/* Marks the older records in the subject's history `h` that the new event `ev` replaces as
 * superseded. If there are any, records that in *removal as the reason why data was removed, unless
 * it already holds a reason. Returns false if no data that rules can read has changed. */
bool sw_replace(struct sw_engine *e, const struct sw_event *ev, struct sw_history *h,
                enum sw_removal *removal);
/* Counts a new event, stored or pending, as a row of an office's full list, which names everybody
 * to whom its event type applies. When the last row arrives, the older records that the list omits
 * cease to apply. */
void sw_full_list_row(struct sw_engine *e, const struct sw_event *ev);
/* Applies the command "difference.resolve", which takes an entry off the list of differences
 * between an office's data and the register (office/feeds/difference.c). Returns
 * SW_VERDICT_DUPLICATE if the entry was resolved before. */
enum sw_verdict sw_difference_resolve(struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether the command "difference.resolve" has resolved the difference between an office's
 * data and the register that has this key. */
bool sw_difference_is_resolved(const struct sw_engine *e, uint64_t key);

/* ---- pending.c ---------------------------------------------------------------------------- */

/* A pending event: one that is valid, but whose household or person is not registered or is in
 * doubt. The bytes from `key` on are hashed, so all padding is explicit. */
struct sw_pending_event {
    char *body; /* the event as it arrived; owned by this entry */
    /* the hash of the event's source and id; with `subject`, it identifies a repeat */
    uint64_t key;
    uint64_t subject; /* the hash of the subject, as the event spells it */
    /* the hash of the unregistered household, person or identity number that the event waits for */
    uint64_t waits;
    /* the hash of the registered person whose name or date of birth contradicts the event;
     * otherwise 0 */
    uint64_t person;
    /* While a task asks the county to find this event's household, the hash of the event's subject
     * and type, which identifies the task. Otherwise 0. */
    uint64_t task;
    /* the hash of the person's details as the event gives them (sw_identity_hash()); 0 if it is
     * about no person */
    uint64_t identity;
    sw_time arrived;
    int64_t amount; /* in fen; 0 if the event has none */
    uint32_t n;     /* the length of `body` in bytes */
    /* Why this pending event was refused when it was tried again after its household or person had
     * been registered (enum sw_refusal). It is 0 if that has not happened. */
    uint8_t refused;
    bool withdrawn; /* a later event has retracted this pending event */
    /* why the event's person could not be matched with the register (enum sw_doubt) */
    uint8_t doubt;
    uint8_t stream;
    bool has_name, has_place, is_imported;
    uint8_t pad[5];
};

/* Returns the number of pending events. */
uint32_t sw_n_pending(const struct sw_engine *e);
/* Returns pending event `i`, in order of arrival. The pointer is valid until the next input. */
const struct sw_pending_event *sw_pending_get(const struct sw_engine *e, uint32_t i);
/* Returns the number of pending events that could make a household red and have an open task. */
uint32_t sw_n_pending_red(const struct sw_engine *e);
/* Stores an event that is valid except that `ev->missing` is not registered; `body` is copied.
 * Returns SW_VERDICT_DUPLICATE for a repeat or an event that was dropped. Refuses an id that is
 * reused with other content, and an event for whose priority no space is left (pending_space.c). */
enum sw_verdict sw_pending_add(struct sw_engine *e, struct sw_str body,
                               const struct sw_envelope *env, const struct sw_event *ev);
/* Marks the pending event with the key `reverses` and the subject of `env` as retracted, if there
 * is one. */
void sw_pending_withdraw(struct sw_engine *e, const struct sw_envelope *env, uint64_t reverses);
/* Applies the pending events about an unregistered member whom bad news has just named. */
void sw_pending_retry_member(struct sw_engine *e, uint32_t member);
/* Applies the pending events that were waiting for the household or person that `env` has just
 * registered or changed, in order of arrival, and evaluates each household once. `old_idno` is the
 * person's previous identity number, or SW_NONE. */
void sw_pending_retry(struct sw_engine *e, const struct sw_envelope *env, uint32_t old_idno);
/* Tries again to apply the pending events about a person whom an office reported with doubtful
 * details, after the county has decided whether that is a registered person. `changed->match`
 * identifies those details. Closes the tasks that asked for the decision. */
void sw_pending_retry_match(struct sw_engine *e, const struct sw_changed *changed);
/* Applies the command "pending.drop", which discards one pending event, or all that are about one
 * reported person. Refuses the command if no such event is pending. */
enum sw_verdict sw_pending_drop(struct sw_engine *e, const struct sw_envelope *env);
/* Parses a pending event into *env, which is valid as long as the engine's arena. Returns false if
 * the body cannot be parsed, which would be a bug. */
bool sw_pending_read(struct sw_engine *e, const struct sw_pending_event *p,
                     struct sw_envelope *env);
/* Returns what the task about a pending event's subject has in place of a household's id. That
 * column is not encrypted, so a subject that may be a name is replaced by a hash. */
struct sw_str sw_pending_task_id(const struct sw_engine *e, struct sw_str subject,
                                 struct sw_arena *arena);
/* Returns the number that identifies a pending event in lists and in the command that discards it
 * ("pending.drop"). It is never 0. */
uint64_t sw_pending_number(const struct sw_engine *e, const struct sw_pending_event *p);
/* Checks whether a pending event waits for the county to match its person with the register or to
 * decline that. One with an unknown identity number only waits for a registration. */
bool sw_pending_needs_match(const struct sw_engine *e, const struct sw_pending_event *p);
/* Checks whether a pending event has an open task and may be an emergency, such as a fire. */
bool sw_pending_is_emergency(const struct sw_engine *e, const struct sw_pending_event *p);

/* ---- pending_persons.c -------------------------------------------------------------------- */

/* All pending events about one person, or about one household if they name no person. */
struct sw_pending_person {
    uint64_t number;
    /* the oldest event, and the one that says most about who it is; NULL if there are none */
    const struct sw_pending_event *first, *fullest;
    uint32_t events;
    int64_t amount;      /* the sum of the bills that are not withdrawn, in fen */
    sw_time large_since; /* when that sum reached `large:` of schema.yaml, or 0 */
    bool is_serious;     /* one of the events has an open task */
    bool is_emergency;   /* one of them passes sw_pending_is_emergency() */
};

/* Returns the number of an event's person, which "pending.drop" takes too. It is never 0. */
uint64_t sw_pending_person_number(const struct sw_pending_event *p);
/* Checks whether `number` is that of the event, of its person, or of its entry in `match list`. */
bool sw_pending_has_number(const struct sw_engine *e, const struct sw_pending_event *p,
                           uint64_t number);
/* Returns the fen that an event adds to its person's bills. */
int64_t sw_pending_amount(const struct sw_engine *e, const struct sw_pending_event *p);
/* Returns the person with this number. It takes a pass over all pending events. */
struct sw_pending_person sw_pending_person(const struct sw_engine *e, uint64_t number);
/* Returns the person of each pending event, by the event's index, in the engine's arena. */
const struct sw_pending_person *const *sw_pending_persons(struct sw_engine *e);
/* Returns the pseudonym of the name that an event gives its person, or an empty string. */
struct sw_str sw_reported_name(const struct sw_envelope *env);
/* Returns the place that an event gives its person, by name if it is a registered code. */
struct sw_str sw_reported_place(struct sw_engine *e, const struct sw_envelope *env);
/* Returns place, name and sum of a person who has events, in Chinese and in the engine's arena. */
struct sw_str sw_pending_person_text(struct sw_engine *e, const struct sw_pending_person *person);

struct sw_bill_counts {
    uint32_t matched, pending;
    bool is_full; /* further bills that match nobody are refused, and so not counted */
};
/* Counts the bills that have found a family and those that have not, however they came in. */
struct sw_bill_counts sw_count_bills(const struct sw_engine *e);

/* ---- imports.c ---------------------------------------------------------------------------- */

/* A file of events that was imported. */
struct sw_import {
    uint64_t id; /* the file's import id (sw_import_id()), as a number */
    /* when the file was imported, and when it was retracted (0 if it was not) */
    sw_time at, retracted;
    uint32_t events; /* the number of new events in the file, including pending ones */
    /* how many of its rows merged households or recoded areas, which a retraction does not undo */
    uint32_t permanent;
    uint8_t entities; /* bit n is set if its rows changed register entries of enum sw_entity n */
    bool is_complete; /* closed: further rows of this file count as a new import */
    uint8_t pad[2];
    /* the type of the file's first event, or "registry" for a table of the register, as an id in
     * registry.texts */
    uint32_t type;
    /* who retracted the file and why, as ids in registry.texts; SW_NONE if it was not retracted */
    uint32_t by, reason;
};

/* Returns the number of imported files on record. */
uint32_t sw_n_imports(const struct sw_engine *e);
/* Returns imported file `i`, counting from the oldest. The pointer is valid until the next input.
 */
const struct sw_import *sw_import_get(const struct sw_engine *e, uint32_t i);
/* Checks whether a file has changed staff, other than by a duty roster and the people it adds. */
bool sw_import_is_staff_list(const struct sw_engine *e, const struct sw_import *f);
/* Counts a new event, stored or pending, for the imported file that it came in. Returns the file's
 * index, or SW_NONE for an event without an import id. */
uint32_t sw_import_count(struct sw_engine *e, const struct sw_envelope *env);
/* Returns the import id of the file that an event came from, or 0 if it has none. */
uint64_t sw_import_id_of(const struct sw_envelope *env);
/* Returns the index of the file with this import id. The file is added, with events of this type,
 * if it is new or its earlier import is retracted or complete. Returns SW_NONE for the id 0. */
uint32_t sw_import_open(struct sw_engine *e, uint64_t id, struct sw_str type);
/* Adds an event to a history as sw_record_with_member() does. If it reverses one that is reversed
 * already, notes that the retraction of either must not bring that one back. */
enum sw_recorded sw_import_add_event(struct sw_engine *e, struct sw_history *history,
                                     const struct sw_envelope *env, struct sw_event *ev);
/* Counts an applied row of a register table for its file, and keeps `undo`, which may be NULL, for
 * a retraction. Does nothing for a row without an import id. */
void sw_register_import_record(struct sw_engine *e, const struct sw_envelope *env,
                               const struct sw_row_undo *undo);
/* Applies "import.begin" for the register table import/ID. If another register table was imported
 * since this table's last import, the following rows count as a new import. Otherwise the event is
 * a duplicate. */
enum sw_verdict sw_import_begin(struct sw_engine *e, const struct sw_envelope *env);
/* Records that an imported event was added to a household's or area's history, so that retracting
 * its file can remove it. Does nothing for an event without an import id. */
void sw_import_record(struct sw_engine *e, const struct sw_envelope *env,
                      const struct sw_event *ev);
/* Records that an imported file reported a batch as complete, so that retracting the file can undo
 * that. `previous` is the result of sw_full_list_in_force() from before the report. Does nothing
 * for an event without an import id. */
void sw_import_record_batch(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_batch_report *declared,
                            const struct sw_full_list *previous);
/* Applies the command "import.retract", which removes the events of the imported file import/ID.
 * The affected subjects are evaluated by the ticks that follow. Refuses a file that is not on
 * record or has been retracted already. */
enum sw_verdict sw_import_retract(struct sw_engine *e, const struct sw_envelope *env);

/* ---- warnings.c --------------------------------------------------------------------------- */

/* A hazard warning that arrived recently. */
struct sw_warning {
    /* Three hashes that identify this hazard warning, each of which includes its source. `key`
     * covers the warning's sender and identifier, `full` the same without punctuation, and
     * `identifier` only the identifier without punctuation. A later update finds the warning by one
     * of the last two. */
    uint64_t key, full, identifier;
    sw_day day;
    char name[SW_WARNING_LETTERS + 1];
};

/* Remembers a stored event about an area if it belongs to a hazard warning. If the event needs a
 * review, it is listed and the county is notified. */
void sw_warning_arrived(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev);
/* Applies SW_WARNING_UNMATCHED, which lists for review an update that fits no single hazard
 * warning. Refuses an unknown feed. */
enum sw_verdict sw_warning_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- deletions.c -------------------------------------------------------------------------- */

/* Checks whether a household's evaluation for the event `env` is put off, because the event is a
 * captured delete or, with `has_returned`, only brings back what such a delete has taken. */
bool sw_evaluation_waits_for_reload(struct sw_engine *e, const struct sw_envelope *env,
                                    uint32_t household, bool has_returned);
/* The handlers of SW_TIMER_DELETIONS. */
sw_time sw_deletions_wanted(const struct sw_engine *e, uint32_t household);
void sw_deletions_fire(struct sw_engine *e, uint32_t household);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* The descriptions of two database tables: the current problems of feeds, and the open tasks about
 * pending events. */
extern const struct sw_persisted_table sw_feed_table, sw_pending_table;

/* Creates the engine's state for watching the feeds of `schema`, with no batches, pending events,
 * imports or hazard warnings. Free it with sw_feeds_free(). */
struct sw_feeds *sw_feeds_new(const struct sw_schema *schema);
/* Frees the state from sw_feeds_new(), including its pending events, imports and hazard
 * warnings. */
void sw_feeds_free(struct sw_feeds *m);
/* Converts each feed's record of batches and problems, and each event type's statistics of amounts,
 * from the schema `old` to `now`. They are matched by name, and a new feed or type starts with an
 * empty record. */
void sw_feeds_carry(struct sw_engine *e, const struct sw_schema *old, const struct sw_schema *now);
/* Adds all database rows of the feeds module to the current input's effects, so that they are
 * stored. */
void sw_feeds_persist_all(struct sw_engine *e);
/* Clears the feeds' current problems and the open tasks about pending events, before both are
 * loaded from the database. */
void sw_feeds_clear(struct sw_engine *e);
/* Writes the module's state to a snapshot, or reads it from one into an empty module, depending on
 * `w`. */
void sw_feeds_walk(struct sw_walk *w, struct sw_feeds *m, const struct sw_schema *schema);
/* Adds the state of the feeds module that a replay of the log rebuilds to the running hash
 * *digest. */
void sw_feeds_fold(uint64_t *digest, const struct sw_engine *e);

#endif
