/* service_internal.h - the state of the service, and the functions that its files share. Private to
 * loop/. */
#ifndef SERVICE_INTERNAL_H
#define SERVICE_INTERNAL_H

#include "core/engine/lifecycle/restore.h"
#include "service/loop/recovery/crashes.h"
#include "service/loop/service.h"
#include "service/store/handover.h"
#include "service/subprocess/subprocess.h"
#include <ev.h>
#include <shouwang/base/pseudonym.h>
#include <stdatomic.h>

enum { PIPELINE = 2 }; /* batches the writer may hold: one being committed and one queued */
enum { PROGRESS_EVERY = 10000 }; /* rows between two reports of progress in reading the log */

struct waiter {
    const struct sw_source *source;
    uint64_t token;
    struct sw_ack ack;
};

/* The contents of one database transaction. A batch first collects rows (it is "open"), is then
 * committed by the writer thread, and finally waits in a list of spare batches for reuse. It
 * belongs to the event loop's thread; the writer thread only reads `commit` and the data it points
 * to.
 *
 * A new kind of row also goes into struct sw_commit, sw_service_flush(), recycle_batch() and
 * sw_batch_free(). */
struct batch {
    struct sw_service *service;
    struct batch *next; /* next batch in the list of spare batches */
    struct sw_commit commit;
    /* holds the strings of all the rows that this batch (one database transaction) writes */
    struct sw_arena arena;
    struct sw_effects fx;
    SW_ROWS(struct sw_input) inputs;
    SW_ROWS(struct sw_outbox_change) outbox;
    SW_ROWS(struct sw_rejected_row) rejected;
    SW_ROWS(struct sw_identity) identities;
    SW_ROWS(struct waiter) waiters;
    SW_ROWS(uint64_t) tokens;
    /* households whose rules were already evaluated for an event in this batch */
    SW_ROWS(uint32_t) evaluated;
    /* some households got several events in this batch, and evaluating their rules again is
     * postponed until the batch ends */
    bool defers;
    /* Until this time (ev_now) the batch waits for the inputs that its offers have announced. It is
     * 0 before the first offer, and negative once an offer has announced none. */
    double fills_until;
    /* for each message that this batch stores (in `fx`), whether the outbox has already taken it
     * for immediate sending */
    SW_ROWS(bool) claimed;
    SW_ROWS(struct sw_bundle_row) bundles;
    int64_t unlisted; /* see struct sw_commit */
    struct sw_purge purge;
    bool purges;
    bool rotates; /* this commit rotates the database to `new_key` */
    struct sw_cipher_key new_key;
    bool merges_journals;
    SW_ROWS(struct sw_activation) activations;
    /* The rows to store that list, for each sender that numbers its events, the sequence numbers
     * that have not arrived. They are filled in just before the commit. */
    SW_ROWS(struct sw_gaps_row) gaps;
    /* true if this batch changed which sequence numbers are missing from a sender that numbers its
     * events */
    bool has_gaps;
    /* If `reserves` is set, the marks file must record `reserved` and the lines `access` before the
     * commit (marks.c). */
    bool reserves;
    struct sw_numbers reserved;
};

/* The arguments of a call of sw_service_outbox() that waits for the end of a rebuild. */
struct sw_postponed_change {
    struct sw_outbox_change change;
    uint64_t token;
    struct sw_str status;
};

/* A request to erase a person or household, which is answered when that is done. */
struct sw_erasure_order {
    char *body;
    const struct sw_source *source;
    uint64_t token;
};

/* The work towards the engine that follows the first order, or a purge (prepare.c). */
struct sw_preparation {
    enum {
        PREPARATION_IDLE,
        PREPARATION_RUNNING,
        PREPARATION_READY, /* inputs wait until the rebuild can begin */
        PREPARATION_TAKEN, /* the rebuild runs, and owns `fd` */
        PREPARATION_WIPING /* the erasure is committed, but a reader keeps its old bytes */
    } stage;
    bool erases;
    int64_t number; /* of the erasure */
    int fd;         /* the file of store/handover.h */
    struct sw_subprocess child;
    unsigned int failures;
    sw_time began, erased_at, paused_until; /* CLOCK_MONOTONIC */
};

/* One replacement of the engine (rebuild.c). While it runs, the writer thread owns the members
 * before `progressed_at`, and the loop's thread those after it. */
struct sw_rebuild {
    struct sw_service *service;
    struct sw_engine *engine;   /* first the old engine, then NULL, and finally the new one */
    struct sw_erasure *erasure; /* NULL except for an erasure */
    struct sw_input activation; /* for a change of rules, the input to apply */
    struct sw_effects fx;       /* the effects of `activation` */
    sw_time now;                /* the time of the erasure */
    struct sw_handover handover;
    struct sw_evaluations *evaluations; /* the old engine's */
    bool has_freed;                     /* the old engine is gone */
    sw_time began;                      /* CLOCK_MONOTONIC */
    struct sw_intern cancelled; /* the ids of the unsent messages that the erasure has cancelled */
    struct sw_buf unused;       /* the keys of the identities that nothing refers to any more */
    int64_t rows;               /* the number of rows read so far */
    enum sw_code rc;
    struct sw_err err;
    _Atomic sw_time progressed_at; /* CLOCK_MONOTONIC */
    SW_ROWS(struct sw_postponed_change) changes;
    struct sw_arena texts; /* holds the strings of `changes` */
};

/* When the machine booted, by a clock that was trusted. */
struct sw_boot {
    bool is_known;
    sw_time at;
    sw_time slack; /* how much later it may have been; 0 except after a take-over */
    sw_time leap;  /* the clock's leap when this was noted */
    sw_time noted; /* the uptime then */
};

enum { HEARD_MAX = 16 };

struct sw_service {
    struct sw_service_conf conf;
    void *handle; /* the backend's handle of the open database */
    struct sw_lease lease;
    struct sw_writer *writer;
    struct sw_engine *engine;
    char voice[64];                /* the name of the gateway that places calls, or empty */
    struct sw_ruleset *next_rules; /* ruleset to activate before the next input, or NULL */
    /* the record of who activates the waiting ruleset `next_rules`, and why */
    struct sw_activation next;
    const struct sw_source *next_source;
    /* holds the strings of `next`, the record of the ruleset that waits to be activated */
    struct sw_arena next_texts;
    /* the source that is offering a table which the storm guard evaluates whole, or NULL */
    const struct sw_source *table_source;
    struct batch *open, *spare;
    size_t with_writer;
    struct sw_heard heard[HEARD_MAX]; /* a ring, to which `n_heard` entries have been added */
    size_t n_heard;
    /* Log positions: of the last input applied in memory, handed to the writer, and on disk. */
    int64_t applied_pos, handed_pos, pos;
    /* the log position at which the end of a backfill is complete; INT64_MAX until that is known */
    int64_t live_pos;
    /* the service's current time: that of the last input, or of a later moment at which the system
     * clock was confirmed to be right */
    sw_time now;
    /* the log position to write to a file beside the database (marks.c); a database that later has
     * a shorter log is recognised as an older copy */
    int64_t marked_pos;
    /* numbers below these are recorded as used, so that a restore cannot reuse them (marks.c) */
    struct sw_numbers reserved;
    bool has_seen_more;   /* as a standby, this daemon has read commits that the database lacks */
    sw_time loaded_until; /* the time of the log's last input when the database was opened */
    /* how the system clock compared with the service's time when that was last logged: behind (-1),
     * correct (0) or far ahead (1) */
    int clock_state;
    struct sw_boot boot;
    bool closing, dead;
    bool is_rehearsal; /* see rehearsal.h */
    /* gets the effects that a rehearsal discards, and `observer`; may be NULL */
    void (*observe)(void *observer, const struct sw_effects *fx);
    void *observer;
    bool is_purge_held;
    bool was_upgraded; /* see sw_service_was_upgraded() */
    /* first day of the last month whose retention purge is complete; 0 before the first purge */
    sw_day purged_month;
    /* log position up to which the running retention purge has examined the inputs */
    int64_t purged_to;
    /* number of rows that retention has deleted from the database but that the engine still has in
     * memory */
    int64_t purged_rows;
    /* The rejected inputs that have left their list, but whose values may still be stored. */
    struct {
        int64_t bytes;
        sw_day clean_on;      /* the last day on which there were none */
        sw_time paused_until; /* CLOCK_MONOTONIC */
    } unlisted;
    struct sw_rebuild *rebuild; /* the replacement of the engine that is running, or NULL */
    /* the engine must be replaced after a retention purge, or to delete unused values */
    bool must_rebuild;
    /* the writer thread is to activate `next_rules` once all batches are committed, or is doing so
     */
    bool must_activate;
    SW_ROWS(struct sw_erasure_order) orders; /* oldest first */
    struct sw_preparation preparation;
    SW_ROWS(const struct sw_source *) turned_away;
    struct sw_service_counts counts;
    int64_t changed_message; /* see sw_service_take_changed_message(); 0 if there is none */
    SW_ROWS(struct reject_rate) reject_rates;
    struct awaited_rows *awaited;       /* see entrance/awaited.c; NULL until it is needed */
    struct long_message *long_messages; /* the unanswered ones; see entrance/long_messages.c */
    SW_ROWS(struct sw_feed_counts) feeds;
    SW_ROWS(struct gaps) gaps;
    /* holds the name strings of the feeds and event senders for which the service keeps statistics
     * (`reject_rates`, `feeds` and `gaps`) */
    struct sw_arena names;
    /* scratch memory for the input that sw_service_push() is processing */
    struct sw_arena offer;
    /* The ids of the event types that have personal fields, in the schema with this digest. */
    struct {
        uint64_t digest;
        size_t n;
        uint16_t id[SW_STREAMS_MAX];
    } personal_types;

    struct sw_subprocess child; /* the process that writes a snapshot */
    int64_t child_pos, snapshot_pos;
    /* the child process has finished writing a snapshot, which replaces the old one once the
     * committed log reaches position `child_pos` */
    bool child_done;
    bool is_publishing; /* the writer thread has been asked to put that snapshot in place */
    bool was_published; /* its result */
    sw_time snapshot_at;
    int64_t snapshot_began; /* start of the last snapshot, in seconds of CLOCK_MONOTONIC */

    /* hands the collected inputs to the writer thread before the event loop sleeps */
    ev_prepare prepare;
    ev_timer second; /* advances the county's time once a second */
    /* idle watcher that stops the event loop from sleeping while the service has work to do */
    ev_idle busy;
    /* how many households may still be searched, in this second, for what reversals have missed */
    struct {
        int64_t second, left;
    } search;
};

struct sw_refused {
    enum sw_refusal why;
    struct sw_err err;
};

/* ---- clock.c ------------------------------------------------------------------------------ */

/* Returns true if the valid event `o` confirms a clock that is far ahead: its time, which comes
 * from a department's independent clock, is within about a day of the system time. Only a feed
 * confirms a leap, because other senders may read this machine's clock. */
bool sw_service_confirms_clock(const struct sw_service *p, const struct sw_offer *o);
/* Returns true if an event was rejected (`why`) only because it is dated in the future, while the
 * system clock is distrusted and the event's time may be the true one. Its sender should then be
 * asked to retry later. */
bool sw_service_is_ahead(struct sw_service *p, const struct sw_offer *o, enum sw_refusal why);
/* Advances the engine to `now` by running each midnight and timer in order, applies the rest of an
 * approved proposal, and then activates a ruleset that is waiting. Because this precedes every
 * input, results do not depend on how often the clock was polled. Returns false if it stopped early
 * so as not to block the event loop; call it again after the loop has served its sockets. */
bool sw_service_catch_up(struct sw_service *p, sw_time now);

/* ---- leaps.c ------------------------------------------------------------------------------ */

/* Returns the system clock without its unconfirmed leap, which is stored in *leap. */
sw_time sw_service_checked_time(const struct sw_service *p, sw_time *leap);
/* Checks whether the time that a department has stated for an event confirms a lasting leap: it
 * fits the system clock, and cannot fit the county's time. */
bool sw_service_confirms_leap(const struct sw_service *p, sw_time stated);
/* Finds the time of boot at a start, if anything other than the system clock gives it. */
void sw_service_recall_boot(struct sw_service *p);
/* Logs and saves the beginning or end of a leap. Takes an unknown time of boot from the clock. */
void sw_service_watch_leaps(struct sw_service *p);
/* Forgets the time of boot, and with it any leap. */
void sw_service_forget_boot(struct sw_service *p);

/* ---- entrance/ ---------------------------------------------------------------------------- */

/* Replaces an offer's text. Parses it if it is an event, unless that has been done. */
void sw_offer_set_body(struct sw_offer *o, struct sw_str body, struct sw_arena *arena);
/* Adds `s`, which may be NULL, to the sources that sw_service_resume_sources() will call. */
void sw_service_turn_away(struct sw_service *p, const struct sw_source *s);
/* Resets each feed's count of the inputs that it has added to the current batch (the next database
 * transaction). Called when a new batch is started. */
void sw_service_reset_shares(struct sw_service *p);
/* Adds a row to the batch for each sender of numbered events whose set of missing sequence numbers
 * has changed. Call it just before the batch goes to the writer thread. */
void sw_service_gaps_put(struct sw_service *p, struct batch *b);
/* Publishes which event sequence numbers are missing from each sender, once the batch `b` has
 * committed them. sw_service_gaps() and sw_service_missing() report only this committed state. */
void sw_service_gaps_committed(struct sw_service *p, const struct batch *b);
/* Loads the stored list of the sequence numbers that have not arrived from one sender of numbered
 * events, and goes on tracking them. This is the callback for sw_backend.read_gaps. */
void sw_service_gaps_load(void *service, const struct sw_gaps_row *row);
/* Frees the lists of the sequence numbers that have not arrived from senders of numbered events. */
void sw_service_gaps_free(struct sw_service *p);
/* Does a few milliseconds of work on each long message. Called in every turn of the loop. */
void sw_service_continue_long_messages(struct sw_service *p);
/* Finishes the long messages from senders that get no answer, and asks for the others again. */
void sw_service_end_long_messages(struct sw_service *p);
/* Frees the fingerprints of the refused rows. */
void sw_service_awaited_free(struct sw_service *p);
/* Logs an SW_IN_FEED_STATE input for each feed whose rejection rate has become high or has returned
 * to normal. The engine must have caught up with `now`. */
void sw_service_report_reject_rates(struct sw_service *p, sw_time now);

/* ---- identities.c ------------------------------------------------------------------------- */

/* A value that pseudonymising has taken out of an input, and that the directory lacks. */
struct sw_new_identity {
    struct sw_identity row;
    const struct sw_new_identity *next;
};

/* Adds the values of the pseudonymised offer `o` to the engine's directory and the open batch. */
void sw_service_keep_identities(struct sw_service *p, const struct sw_offer *o);
/* Removes from an offer's new values those whose pseudonyms its body no longer has. */
void sw_offer_prune_identities(struct sw_offer *o, struct sw_arena *arena);
/* Removes the open batch's identities from index `from` on, both from the batch and from the
 * engine's directory. */
void sw_service_drop_identities(struct sw_service *p, uint32_t from);
/* Returns a pseudonymised input without plain hashes of personal data: the ids of imports, rows
 * and replies, and the references in delivery reports, are replaced by keyed ones. Only the key of
 * `r` is used. The result is `body` itself or is allocated in `arena`. */
struct sw_str sw_with_keyed_ids(const struct sw_registry *r, enum sw_input_kind kind,
                                struct sw_str body, struct sw_arena *arena);
/* Does the same for a body that has been parsed, and also changes its tree `input`. */
struct sw_str sw_key_ids(const struct sw_registry *r, enum sw_input_kind kind,
                         struct sw_json *input, struct sw_str body, struct sw_arena *arena);
/* Appends the keyed form of the hash by which delivery reports refer to a message. */
void sw_put_keyed_ref(struct sw_hash_key key, struct sw_str ref, struct sw_buf *out);
/* Passes a stored message to delivery, with values in place of its pseudonyms. */
void sw_service_hand_over(struct sw_service *p, const struct sw_outbox_row *m, bool claimed);

/* ---- marks.c ------------------------------------------------------------------------------ */

/* Detects at a start whether an older database has been restored, by comparing it with the marks
 * file (marks.c). If so, notifies the engine, which skips the numbers that may have been used and
 * holds messages. Then rewrites the file. */
void sw_service_check_marks(struct sw_service *p);
/* Writes the log position `pos` and the erasures that `e` knows to the marks file (marks.c), which
 * outlives a restore of the database. The writer thread must have no batch to commit. */
void sw_service_save_marks(struct sw_service *p, const struct sw_engine *e, int64_t pos);
/* Reserves another block of numbers if the engine has used up the previous one. Reserved
 * numbers are recorded in a file beside the database (marks.c), so that a restore cannot reuse
 * them. This function only notes the block in the batch; the writer thread updates the file,
 * because that waits for the disk. */
void sw_service_reserve(struct sw_service *p, struct batch *b);
/* Writes the numbers that sw_service_reserve() reserved for the batch `job`, if any, to the
 * file that prevents their reuse after a restore (marks.c). The writer thread calls this before
 * each commit. */
void sw_service_before_commit(void *ctx, void *job);
/* Notes beside the marks file that the log is on disk up to p->pos, without syncing the note. */
void sw_service_note_committed(const struct sw_service *p);

/* Repeats the erasures of persons and households that an older, restored database lacks. They are
 * known from a file beside the database that a restore does not replace (marks.c). Returns the
 * backend's error if a commit fails. */
enum sw_code sw_service_check_erased(struct sw_service *p, struct sw_err *err);
/* Returns SW_EBAD if a later version of the program used this database last. Two versions that
 * evaluate differently must not take turns on one county. The check comes before any write, because
 * an earlier version could damage data that it does not know about. */
enum sw_code sw_service_check_program(const struct sw_service_conf *conf, struct sw_err *err);

/* ---- erase.c ------------------------------------------------------------------------------ */

/* Queues a valid erasure order. sw_service_rebuild_if_due() takes it up in its turn. */
void sw_service_erase_soon(struct sw_service *p, const struct sw_offer *o);
/* Returns the time at which an order is logged now. */
sw_time sw_service_erasure_time(const struct sw_service *p);
/* Returns the erasure that the first order asks for, or NULL after answering the order. */
struct sw_erasure *sw_service_check_order(struct sw_service *p);
/* Completes `x`, which takes too long for the event loop, and describes it for the store. */
struct sw_store_erasure sw_store_erasure_of(struct sw_erasure *x);
/* Commits r->erasure together with its order, and replaces r->engine. Returns the backend's error,
 * with r->err set; r->engine is then the old engine only if r->has_freed is false. */
enum sw_code sw_rebuild_erase(struct sw_rebuild *r);
/* Updates the log position and the outbox after sw_rebuild_erase() has succeeded. */
void sw_service_note_erasure(struct sw_service *p, const struct sw_rebuild *r);
/* Acknowledges the first order, removes it from the queue, and ends its preparation. */
void sw_service_answer_erasure(struct sw_service *p, enum sw_ack_kind kind, const char *reason,
                               const char *text);
/* Acknowledges an order that has been carried out, once its bytes have left the files. */
void sw_service_answer_if_wiped(struct sw_service *p);
/* Answers all orders at a shutdown, and ends the preparation. */
void sw_service_end_orders(struct sw_service *p);
/* Sets *err to say that the result of an erasure cannot be loaded. Returns SW_EINVALID. */
enum sw_code sw_fail_unloadable(struct sw_err *err);
/* Makes the outbox drop the message with this id, because the database now records it as
 * finished and it must not be sent. */
void sw_service_withdraw(struct sw_service *p, struct sw_str message);
/* Carries out each erasure in `marked` that the engine does not know of. Each line of `marked`
 * holds the subject's hash and the time in seconds since 1970. Call it before the writer is
 * started. Returns the backend's error if a commit fails. */
enum sw_code sw_service_erase_again(struct sw_service *p, struct sw_str marked, struct sw_err *err);

/* ---- retention.c -------------------------------------------------------------------------- */

/* Hands the next part of the monthly purge of expired data to the writer, if a purge is due.
 * Otherwise asks for a rebuild if unused values are due to be deleted. Returns true if the caller
 * should call again at once. */
bool sw_service_purge(struct sw_service *p);
/* Notes that a rebuild has deleted all unused values. */
void sw_service_note_sweep(struct sw_service *p);
/* Records the progress of the retention purge after one part of it was committed. After the last
 * part, requests a rebuild of the engine if any rows were deleted. */
void sw_service_purge_committed(struct sw_service *p, const struct sw_purge *w);

/* ---- prepare.c ---------------------------------------------------------------------------- */

/* Opens a read-only connection to the county's database, with its key file. */
enum sw_code sw_service_open_reader(const struct sw_service_conf *conf, struct sw_query **q,
                                    struct sw_err *err);
/* Creates an empty file in memory. Returns -1 with *err set on failure. */
int sw_handover_file(struct sw_err *err);
/* Writes to `fd` the county without the subject of `x`, which is NULL after a purge. `x` is used
 * up: the commit needs a new one. */
enum sw_code sw_prepare(const struct sw_service_conf *conf, struct sw_erasure *x, int fd,
                        struct sw_err *err);
/* Checks whether an order or a finished purge waits for its preparation. */
bool sw_service_wants_preparation(const struct sw_service *p);
/* Starts that preparation, or answers the order if it is refused. All batches must be committed. */
void sw_service_start_preparation(struct sw_service *p);
/* Discards the preparation, and kills its process. */
void sw_service_drop_preparation(struct sw_service *p);
/* Discards a preparation that has failed, so that another begins. After too many it refuses the
 * order with `why`, or lets the purge wait. */
void sw_service_prepare_again(struct sw_service *p, const struct sw_err *why);

/* ---- rebuild.c ---------------------------------------------------------------------------- */

/* Starts a preparation or a rebuild that is due, provided that all batches are committed. A rebuild
 * invalidates all pointers to the engine. */
void sw_service_rebuild_if_due(struct sw_service *p);
/* Checks whether one of those is due or a rebuild is running, so that no input may be taken. */
bool sw_service_awaits_rebuild(const struct sw_service *p);
/* Takes over the new engine when the writer thread is done, and resumes all waiting work. */
void sw_service_finish_rebuild(struct sw_service *p);
/* Replaces r->engine by the prepared one, which it completes through the backend's `reader` or, if
 * that is NULL, a new connection. Fills r->unused. r->engine is NULL after a failure. */
enum sw_code sw_rebuild_take_over(struct sw_rebuild *r, void *reader, struct sw_err *err);
/* Copies the arguments of sw_service_outbox(), which is called again when the rebuild ends. */
void sw_rebuild_postpone_change(struct sw_rebuild *r, const struct sw_outbox_change *c,
                                uint64_t token, struct sw_str status);
/* Frees the members of `r`, except its engine. */
void sw_rebuild_free(struct sw_rebuild *r);

/* ---- batch.c ------------------------------------------------------------------------------ */

/* Commits the current batch if the service runs without an event loop (synchronous mode). Otherwise
 * does nothing, because the loop takes care of it. */
void sw_service_flush_if_sync(struct sw_service *p);
/* Hands the batch of collected inputs to the writer thread if that thread is idle or the batch is
 * full. */
void sw_service_flush_in_turn(struct sw_service *p);
/* Checks whether the open batch should wait for the rest of a sender's inputs. Every commit
 * rewrites about ten pages, however few inputs it has. Messages wait for this only while the writer
 * is busy, and other senders never do. */
bool sw_service_is_filling(const struct sw_service *p);
/* Checks whether the batch has reached the size at which it goes to the writer. */
bool sw_batch_is_full(const struct batch *b);
/* Calls resume() on every source whose input sw_service_push() could not take, so that it sends the
 * input again. */
void sw_service_resume_sources(struct sw_service *p);
/* Returns the callbacks through which the writer thread reports commits and errors to the service.
 * They are passed to sw_writer_start(). */
struct sw_writer_events sw_service_writer_events(struct sw_service *p);
/* Returns an empty batch, reusing a spare one if possible, and resets each feed's count of inputs
 * in the current batch. */
struct batch *sw_service_new_batch(struct sw_service *p);
/* Frees a batch. `b` may be NULL. */
void sw_batch_free(struct batch *b);
/* Returns true if the batch that is being collected has rows to write or inputs to acknowledge. */
bool sw_service_has_open(const struct sw_service *p);

/* ---- names.c ------------------------------------------------------------------------------ */

/* Returns the pseudonymised reply with the names of residents in its text replaced by references to
 * their households (see names.c). The result is `reply` itself or is allocated in `arena`. */
struct sw_str sw_service_replace_names(struct sw_service *p, struct sw_str reply,
                                       struct sw_arena *arena);

/* ---- open.c ------------------------------------------------------------------------------- */

/* Schedules sw_service_pass_time() for the next loop iteration, or calls it at once in synchronous
 * mode. */
void sw_service_more_to_do(struct sw_service *p);
/* Returns true if sw_service_open() found that the database was last used by a different version of
 * the program. */
bool sw_service_was_upgraded(const struct sw_service *p);

/* ---- pseudonyms.c ------------------------------------------------------------------------- */

/* The kind of text to pseudonymise. It decides which phone-like numbers are left unchanged; with
 * SW_TEXT_PLAIN, none are. */
enum sw_text_kind {
    SW_TEXT_PLAIN,
    /* The text to pseudonymise is an event. A household id is left unchanged unless it is an
     * identity or phone number. */
    SW_TEXT_EVENT,
    /* The text to pseudonymise is a household id on its own. It is left unchanged even if it looks
     * like a phone number. */
    SW_TEXT_HOUSEHOLD_ID,
    /* The text to pseudonymise is a feed's own message. Any Chinese value in it may be a name. */
    SW_TEXT_MESSAGE,
    /* The text to pseudonymise is a reply. The sender's number is recognised in any spelling. */
    SW_TEXT_REPLY
};
/* Returns `text` with identity numbers, phone numbers and persons' names replaced by pseudonyms.
 * The result is `text` itself or is allocated in `arena`. */
struct sw_str sw_service_pseudonymise_as(struct sw_service *p, enum sw_text_kind what,
                                         struct sw_str text, struct sw_arena *arena);
/* Pseudonymises the body of the offer *o. Unless o->has_pseudonyms is set or the offer retries a
 * rejected input, it first invalidates any pseudonyms that the sender wrote. The new body and
 * o->identities are allocated in `arena`. */
void sw_service_pseudonymise_offer(struct sw_service *p, struct sw_offer *o,
                                   struct sw_arena *arena);
/* Pseudonymises a piece of a feed's own message that begins after a comma between two values, and
 * adds its new values to the front of *identities. */
struct sw_str sw_service_pseudonymise_piece(struct sw_service *p, struct sw_str piece,
                                            const struct sw_new_identity **identities,
                                            struct sw_arena *arena);
/* Does the same from the memo of a row that is still as it was offered. Returns false, and changes
 * nothing, if there is none or it is out of date. */
bool sw_service_recall_pseudonyms(struct sw_service *p, struct sw_offer *o, struct sw_arena *arena);

/* ---- rules.c ------------------------------------------------------------------------------ */

/* Activates, at time `now`, the ruleset that sw_service_activate() has queued, if there is one.
 * In a large county it only sets p->must_activate. Callers first catch up with any missed days, so
 * that the new ruleset is not applied to the past. */
void sw_service_activate_waiting(struct sw_service *p, sw_time now);
/* Gives the queued ruleset to the engine, and stores the input that activates it in *in. Returns
 * false, and clears p->must_activate, if the service has to catch up again first. */
bool sw_service_prepare_activation(struct sw_service *p, struct sw_input *in);
/* Applies the `activation` of a struct sw_rebuild. It runs on the writer thread. */
void sw_rebuild_activate(void *rebuild);
/* Moves that input and its effects into the open batch, which must be empty. */
void sw_service_note_activation(struct sw_service *p, const struct sw_rebuild *r);

/* ---- service.c ---------------------------------------------------------------------------- */

/* Adds an input that the engine has accepted to the open batch, which holds its effects already. */
void sw_service_add_input(struct sw_service *p, struct sw_input in);
/* Applies an input to the engine at time `now` and returns the engine's verdict. An accepted input
 * and its effects join the open batch. For a rejected input, *refused gives the reason. */
enum sw_verdict sw_service_apply(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                 struct sw_refused *refused);
/* Asks the engine to put off further evaluations of the rules for the household that it just
 * evaluated, until the current batch of inputs is committed. That costs extra log rows, so it is
 * done only if the household is also among the batch's recent evaluations. It is never done in
 * backfill, where each event has a time of its own. */
void sw_service_defer_if_repeated(struct sw_service *p);
/* Evaluates the rules for the households that got several events in the current batch, and whose
 * evaluation was therefore postponed until the batch ends. */
void sw_service_evaluate_deferred(struct sw_service *p);
/* Logs which stored records the files of the open batch have repeated. */
void sw_service_log_holds(struct sw_service *p);
/* Applies an input that the service itself has generated. Aborts if the engine does not accept
 * it. */
void sw_service_apply_own(struct sw_service *p, enum sw_input_kind kind, sw_time now,
                          struct sw_str body);

/* ---- snapshot.c --------------------------------------------------------------------------- */

/* Puts a finished snapshot file in place once the log on disk has reached its position, and starts
 * writing a new one if it is due. Called after each commit. */
void sw_service_snapshot_step(struct sw_service *p);
/* Records that the writer thread has put a snapshot in place, or has failed to. */
void sw_service_snapshot_published(struct sw_service *p);
/* Kills the process that is writing a snapshot, if any, and writes a final snapshot at shutdown if
 * the engine matches the log on disk. A failure is only logged. */
void sw_service_snapshot_end(struct sw_service *p);
/* Kills the process that is writing a snapshot, if any, and forgets the existing snapshot. Call
 * sw_service_snapshot_delete() next. */
void sw_service_snapshot_cancel(struct sw_service *p);
/* Durably deletes the snapshot and its temporary file, on any thread. Returns SW_EIO on failure. */
enum sw_code sw_service_snapshot_delete(const struct sw_service *p, struct sw_err *err);

/* ---- crashes.c ------------------------------------------------------------------------------- */

/* Loads the county's crashes, and records any further one on the calling thread. Returns the
 * former. A process may call it once. */
const struct sw_crashes *sw_crashes_watch(const struct sw_service *p);
/* Counts the crashes in a piece of work since it was last set aside. */
unsigned int sw_crashes_in_work(uint64_t work);

/* ---- set_aside.c ----------------------------------------------------------------------------- */

/* Starts recording crashes, and sets aside the work that has caused too many. It must precede the
 * service's first input. */
void sw_service_watch_crashes(struct sw_service *p);
/* Logs that an input is rejected as fatal, and lists that for a person. */
void sw_service_report_fatal(struct sw_service *p, const struct sw_offer *o);

#endif
