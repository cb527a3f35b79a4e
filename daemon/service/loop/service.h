/* service.h - the running county: an engine in memory, and its log on disk.
 *
 * Layer: service.
 *
 *     endpoints ──push──► service ──► engine ──► open batch ──► writer ──► disk
 *         ▲                                                       │
 *         └── acknowledgement, after the commit ◄─────────────────┴──► messages to delivery
 *
 * An input is applied in memory at once and joins the open batch. The batch goes to the writer when
 * the writer can take it, so a slower disk gives larger batches (group commit), up to the
 * limits defined below. No acknowledgement or message leaves before the commit. A duplicate is
 * acknowledged with the batch that is open when it arrives, because the original is in that batch
 * or an earlier one.
 *
 * A household with a long history that gets many events close together is evaluated for the first
 * two, and then once for all the others when the batch ends. The log records this (SW_IN_BATCH), so
 * replaying it gives the same decisions. */
#ifndef LOOP_SERVICE_H
#define LOOP_SERVICE_H

#include "base/text/charset.h"
#include "core/engine/feeds/statements.h"
#include "service/store/snapshot.h"
#include "service/store/writer.h"

/* The number of entries at which a batch is full. Each input is one entry, and so is each
 * acknowledgement that will be sent after the commit. */
#define SW_BATCH_INPUTS 1000
/* The limit while every input announces another (sw_offer.more). Large batches let the loop work on
 * while the writer makes a checkpoint or merges a journal. */
#define SW_BULK_INPUTS 32000

struct sw_feed_message;
struct sw_feed_rows;
struct sw_new_identity;
struct sw_replay;
struct sw_row_answer;
struct sw_service;

/* The outcome of an offered input. */
enum sw_ack_kind {
    SW_ACK_STORED,
    SW_ACK_REPEATED, /* a duplicate of an input that is already stored */
    /* the input was rejected permanently, and stored in the table of rejected inputs */
    SW_ACK_REFUSED,
    /* the input cannot be accepted now; nothing was stored, so the sender must offer it again */
    SW_ACK_LATER
};

struct sw_ack {
    enum sw_ack_kind kind;
    /* A short code, from sw_refusal_name(), for why the input was rejected, or why a stored event
     * is pending. Otherwise "". */
    const char *reason;
    /* An explanation, for people, of the input's outcome. It is valid during the acknowledgement
     * callback. For a stored input it is empty, unless the input was an action on a case that the
     * case did not accept; then it gives the reason. It also names the fields that were ignored. */
    struct sw_str text;
    /* The number of the review item in which some of the input's effects wait, or 0. */
    uint32_t review;
};

/* A producer of inputs, usually an endpoint, with the callbacks through which it is answered. */
struct sw_source {
    /* the source's name, such as "zmq-router", which is recorded with its rejected inputs */
    const char *name;
    void *ctx;
    /* Called once per offer with the offer's token: after the commit, or at once for SW_ACK_LATER.
     * NULL if the source cannot acknowledge inputs to its senders. */
    void (*ack)(void *ctx, uint64_t token, const struct sw_ack *a);
    /* Called when the service can take inputs again after sw_service_push() returned false. May be
     * NULL. */
    void (*resume)(void *ctx);
};

struct sw_offer;

/* Is shown each event of an offer as the engine gets it: with pseudonyms, and with ids for names.
 */
struct sw_watcher {
    void (*before)(struct sw_watcher *w, const struct sw_offer *o, sw_time now);
    void (*after)(struct sw_watcher *w, bool is_accepted);
    /* If `before` compares rows with the register, its last result, which the engine then uses. */
    const struct sw_row_change *compared;
};

/* An input that a source offers to the service. `token` is passed back with the answer. */
struct sw_offer {
    /* receives the acknowledgement, and must stay valid until then; may be NULL */
    const struct sw_source *source;
    uint64_t token;
    enum sw_input_kind kind; /* SW_IN_EVENT, SW_IN_REPLY or SW_IN_DELIVERY_REPORT */
    struct sw_str body;      /* the text of the input; the service copies it */
    enum sw_charset charset; /* the declared encoding of an event's body */
    struct sw_str topic;     /* under which it was published, or empty */
    /* The endpoint has checked the size of the message and decoded it, which may enlarge it. */
    bool is_decoded;
    /* Distinguishes a source's senders; it is only compared. A long message is stored over many
     * turns of the loop. Meanwhile, the next offers of the same source, feed and connection
     * wait. */
    const void *connection;
    /* the input is a past event loaded during backfill, so it is applied at its own time instead of
     * the current time */
    bool backfill;
    /* The event was made from a row of a table, and may have names for references (references.h).
     * If it is refused, it is not stored as rejected: the caller passes the row to
     * sw_service_note_row(). */
    bool is_row;
    struct sw_str memo; /* from sw_service_pseudonymise_row() for this row's body, or empty */
    struct sw_table_match *table; /* the rest of that table (statements.h), or NULL */
    struct sw_watcher *watcher;   /* may be NULL */
    /* more inputs follow at once, so the commit may wait for them */
    bool more;
    /* The body is already pseudonymised, so its pseudonyms are left intact. This is implied for a
     * retried input. Otherwise sw_pseudonyms_disarm() invalidates them, so that a sender cannot
     * submit a pseudonym and read back its value. */
    bool has_pseudonyms;
    /* If the daemon has given the event a random id, the part of `body` without it, by which a
     * repeat is recognised after a crash. */
    struct sw_str without_id;
    bool is_retry;         /* a person submits a rejected input or a refused row again */
    sw_time first_arrived; /* of a rejected input that is retried; otherwise 0 */
    /* private to the service: the values that pseudonymising has taken out of the body */
    const struct sw_new_identity *identities;
    /* Private to the service, which keeps them in step with `body` (entrance/): the event's tree,
     * or NULL if there is none; its valid attributes; and whether all of them are valid. */
    struct sw_json *tree;
    struct sw_envelope event;
    bool is_valid;
    struct sw_json *callback; /* private to the service: the tree of a reply or a delivery report */
    /* Private to the service: the body is a feed's own message (feed_message.h), and no event. */
    bool is_message;
    /* Private to the service: for a row of such a message, where its answer goes; otherwise NULL.
     */
    struct sw_row_answer *answer;
    /* The feed that the endpoint has authenticated. The event is accepted only if the schema
     * permits this feed to send it (model/schema/rights.h). Empty means the county itself, which
     * may send any event. */
    struct sw_str feed;
    /* Who has sent the event, for its attribute SW_AUTHOR. Endpoints leave it empty. */
    struct sw_str author;
    /* The Unix account that has published an event without an author, or empty. */
    struct sw_str publisher;
    int64_t
        /* If this input retries an earlier rejected one, the id of that row in the table of
         * rejected inputs; the row is updated with the outcome. Otherwise 0. */
        rejected;
};

/* The callbacks through which the service reaches the clock, delivery and subscribers. */
struct sw_service_hooks {
    void *ctx;
    sw_time (*now)(void *ctx); /* returns the wall clock time in microseconds */
    /* Called for each new message before it is committed. Returns true if the outbox will send the
     * message right after the commit. It then fills in *lease, the change that marks the message as
     * being sent, which goes into the same commit. */
    bool (*claim)(void *ctx, const struct sw_message_row *m, struct sw_outbox_change *lease);
    /* Hands a stored message to delivery, with values in place of its pseudonyms: a new message
     * after its commit, and every unsent message during sw_service_open(). A row with only an id
     * and the state SW_OUT_FINAL withdraws that message, which must not be sent any more. */
    void (*message)(void *ctx, const struct sw_outbox_row *m, bool claimed);
    /* Called when a change to a message's outbox state has been committed. `token` is the value
     * that was passed to sw_service_outbox() with that change. */
    void (*changed)(void *ctx, uint64_t token);
    /* Called after the commit for each case update that is to be published to subscribers. May be
     * NULL. */
    void (*published)(void *ctx, const struct sw_published_row *s);
    /* Called when the store has failed permanently. The process must exit without acknowledging any
     * more inputs. */
    void (*fatal)(void *ctx, const char *why);
};

enum { SW_BOOT_ID_SIZE = 33 };

/* What the service checks the system clock against (leaps.c). */
struct sw_machine {
    sw_time (*uptime)(void *ctx);  /* gets the hooks' context; NULL disables the check */
    char boot_id[SW_BOOT_ID_SIZE]; /* empty if unknown */
    const char *file;              /* path of the file that keeps the time of boot */
    /* the uptime at which another daemon was last seen running this county, or 0 */
    sw_time relieved_at;
};

struct sw_service_conf {
    /* the event loop; if NULL, the service commits synchronously, as tests and tools need */
    struct ev_loop *loop;
    const struct sw_backend *backend;
    const char *where;    /* path of the database */
    const char *snapshot; /* path of the snapshot; NULL disables snapshots */
    /* path of the file that records used numbers across restores (marks.c), or NULL */
    const char *marks;
    /* path of the file that records crashes (crashes.c); NULL leaves signals alone */
    const char *crashes;
    /* path of the file with the pseudonym key; NULL leaves the key in the database (tests) */
    const char *key_file;
    struct sw_service_hooks hooks;
    /* Converts a feed's own message by the layouts among `rules`. `read` may be NULL. */
    struct {
        void (*read)(void *ctx, const struct sw_ruleset *rules, const struct sw_feed_message *m,
                     struct sw_arena *arena, struct sw_feed_rows *out);
        void *ctx;
    } layouts;
    struct sw_machine machine;
    /* while the log is empty, a system clock before this time counts as wrong; 0 trusts any
     * clock */
    sw_time earliest;
    /* The initial ruleset, used only if the log is empty. The service takes ownership of it in any
     * case. May be NULL if the log is not empty. */
    struct sw_ruleset *rules;
    /* Path of the folder from which a new database loads its first ruleset, unless `rules` is set.
     * May be NULL. */
    const char *rule_folder;
    /* What sw_replay_follow() has loaded, or NULL. It is zeroed if the service takes its engine. */
    struct sw_replay *followed;
    /* Called periodically while the log is replayed at a start, with the number of inputs read and
     * the length of the log, for sd_notify. May be NULL. */
    void (*progress)(void *ctx, int64_t done, int64_t total);
    /* Called when a rebuild begins and when it ends; see sw_service_is_rebuilding(). May be NULL.
     */
    void (*rebuilding)(void *ctx, bool is_rebuilding);
    /* Called when an order to erase arrives or is answered, which can take minutes. `is_erasing`
     * says whether any order is unanswered. May be NULL. */
    void (*erasing)(void *ctx, bool is_erasing);
};

/* Opens the database, loads the engine from the snapshot and the rest of the log, and hands the
 * unsent messages to delivery. Close *out with sw_service_close().
 *
 * Returns the errors of sw_backend.open; SW_ENOTFOUND if the key file exists but the database does
 * not; SW_EINVALID if a new database has no rules; SW_EBAD if a later version of the program has
 * used the database. *out is NULL on failure. */
enum sw_code sw_service_open(struct sw_service **out, const struct sw_service_conf *conf,
                             struct sw_err *err) SW_MUST_USE;
/* Offers an input. The outcome is reported through source->ack(). Returns false, without taking the
 * input, if the service is at capacity or must first catch up with the clock; source->resume() is
 * then called when it is time to retry. Each feed can add a few events to every batch, however much
 * the other feeds send. */
bool sw_service_push(struct sw_service *p, const struct sw_offer *offer);
/* Lets some hundreds of the rows that wait for the end of their table or message take effect, as an
 * act of `author`. `import` is the batch's import id, or empty. Returns true if none is left. */
bool sw_service_end_batch(struct sw_service *p, enum sw_batch_kind which, struct sw_str author,
                          struct sw_str import);
/* Acknowledges to `source`, as a repeat with the token 0, once all inputs so far are committed. */
void sw_service_await_commit(struct sw_service *p, const struct sw_source *source);
/* Checks whether offers wait for a long message that has come over this sw_offer.connection. */
bool sw_service_has_long_message(const struct sw_service *p, const void *connection);
/* Records an input that the endpoint itself has rejected. It is counted, stored and answered like
 * any other rejected input. Returns false as sw_service_push() does. */
bool sw_service_refuse(struct sw_service *p, const struct sw_offer *offer, enum sw_refusal why,
                       const char *text);
/* Marks the stored rejected input with the id `offer->rejected` as dropped, without retrying it.
 * `offer->body` names the person who decided this and the reason. Returns false if the service is
 * too busy, as sw_service_push() does. */
bool sw_service_drop(struct sw_service *p, const struct sw_offer *offer);
/* Updates the list of rejected inputs from a notice about a row of a table
 * (model/events/imported.h), which is o->body: adds a refused row unless it is listed already, or
 * closes the entry of a resubmitted row. Returns false, like sw_service_push(), if there is no
 * capacity. */
bool sw_service_note_row(struct sw_service *p, const struct sw_offer *o);
/* Announces that the next events of `source` are one table, which the storm guard evaluates whole
 * if it has enough `rows` to make a storm. Nothing is logged until one of them changes something.
 */
void sw_service_begin_table(struct sw_service *p, const struct sw_source *source, int64_t rows);
/* Ends that table. If the service takes no inputs now, the guard stops waiting by itself. */
void sw_service_end_table(struct sw_service *p);
/* Reports a suspected emergency if a feed that reports emergencies has sent a table which cannot be
 * read. One that `is_polled` counts once a day. Does nothing while the service takes no inputs. */
void sw_service_note_unread_table(struct sw_service *p, struct sw_str feed, bool is_polled);
/* Adds a change of a message's state in the outbox to the batch that is committed next.
 * hooks.changed() is called after the commit unless `token` is 0. If `status` is not empty, it is
 * applied as the body of an SW_IN_DELIVERY_REPORT input in the same commit. */
void sw_service_outbox(struct sw_service *p, const struct sw_outbox_change *c, uint64_t token,
                       struct sw_str status);
/* Makes `rules` the active ruleset before the next input, and takes ownership of it. The members
 * `origin`, `by`, `reason` and `preview` of `why` are stored with the activation. `source` gets
 * SW_ACK_STORED once the activation is durable. Both may be NULL.
 *
 * Returns false, without an acknowledgement, if this ruleset is already active. In either case an
 * earlier activation that is still waiting is cancelled. */
bool sw_service_activate(struct sw_service *p, struct sw_ruleset *rules,
                         const struct sw_activation *why, const struct sw_source *source);
/* Returns the county's time in microseconds. This is the system clock less sw_service_leap(), with
 * *off set to 0, as long as that is plausible. Otherwise it is the time of the log, and *off is the
 * clock's distance from it:
 *     *off < 0   The clock is behind. The county's time stops, and all other work continues.
 *     *off > 0   The clock is more than a week ahead. The time stops in the same way, until
 *                an event with a matching time arrives or a person confirms the clock.
 */
sw_time sw_service_clock(const struct sw_service *p, sw_time *off);
/* Returns the county's time, like sw_service_clock(). */
sw_time sw_service_now(const struct sw_service *p);
/* Returns how far the system clock has leapt against the uptime without being confirmed, or 0. */
sw_time sw_service_leap(const struct sw_service *p);
/* Accepts the system clock as correct, on a person's confirmation, and starts catching up with
 * it. */
void sw_service_confirm_clock(struct sw_service *p);
/* Names the gateway that places calls, or none if `gateway` is empty. The name is copied. */
void sw_service_use_voice(struct sw_service *p, struct sw_str gateway);
/* Allows messages to be sent again after the database was restored from a backup, which holds them
 * back. Does nothing if they are not being held. */
void sw_service_release(struct sw_service *p);
/* Ends backfill, if one is running, so that the county follows the system clock from now on.
 * Returns true once all open cases have been started and that is on disk. Until then it returns
 * false, and calls resume() on `source` when it should be called again. */
bool sw_service_end_backfill(struct sw_service *p, const struct sw_source *source);
/* Advances the county's time, and processes a bounded share of the days and households that have
 * become due. Call it every few seconds and after the system has resumed from sleep. Returns true
 * if more work is due now. */
bool sw_service_pass_time(struct sw_service *p);
/* Suspends or resumes the retention purge. After a start it must wait for the rule folder, whose
 * retention periods may be longer than those in the database. */
void sw_service_hold_purge(struct sw_service *p, bool is_held);
/* Hands the inputs collected so far to the writer thread as one batch to commit, unless that
 * thread's queue is full. The event loop does this by itself before it sleeps. */
void sw_service_flush(struct sw_service *p);
/* Stops taking inputs, commits and acknowledges all inputs already taken, writes a snapshot and
 * frees the service. `p` may be NULL. */
void sw_service_close(struct sw_service *p);

/* Returns `text` with identity numbers and phone numbers replaced by pseudonyms, as the service
 * would store it. Use it before looking up an id that came from outside, since registered ids may
 * be pseudonyms. The result is `text` itself or is allocated in `arena`. */
struct sw_str sw_service_pseudonymise(struct sw_service *p, struct sw_str text,
                                      struct sw_arena *arena);
/* Returns an event from outside as the service would store it, without storing anything. The
 * result is `event` itself or is allocated in `arena`. */
struct sw_str sw_service_pseudonymise_event(struct sw_service *p, struct sw_str event,
                                            struct sw_arena *arena);
/* Does the same for a row that will be offered later, and replaces the contents of `memo` by what
 * spares that offer the work. The memo holds personal data. It may be empty, and one that is out of
 * date is ignored. */
struct sw_str sw_service_pseudonymise_row(struct sw_service *p, struct sw_str event,
                                          struct sw_buf *memo, struct sw_arena *arena);
/* Pseudonymises a household id from a request like sw_service_pseudonymise(), but leaves unchanged
 * an id that merely looks like a phone number. */
struct sw_str sw_service_pseudonymise_household(struct sw_service *p, struct sw_str id,
                                                struct sw_arena *arena);
/* Derives a secret for `purpose` from the database's key with HMAC-SHA-256, and writes it to `out`
 * as 64 hex digits and a NUL. */
void sw_service_secret(const struct sw_service *p, const char *purpose, char out[65]);
/* Adds a new key to the key file, and encrypts the database with it from the next commit on. Older
 * rows are re-encrypted in the background. Pseudonyms and sw_service_secret() do not change.
 * Returns the errors of sw_key_file_extend(). */
enum sw_code sw_service_rotate_key(struct sw_service *p, struct sw_err *err) SW_MUST_USE;
/* Returns the engine. Do not store the pointer, because an erasure or a retention purge replaces
 * the engine. */
const struct sw_engine *sw_service_engine(const struct sw_service *p);
/* Checks whether the writer thread has the engine, for an erasure, after a retention purge, or for
 * a large county's change of rules. No input is taken meanwhile, and sw_service_engine() returns a
 * stand-in with the rules and the time, but without the register, cases or messages. */
bool sw_service_is_rebuilding(const struct sw_service *p);
/* Checks whether the engine is being replaced, for an erasure or after a retention purge. Unlike
 * sw_service_is_rebuilding(), it is false during a change of rules. */
bool sw_service_is_reading_log(const struct sw_service *p);
/* Runs `shouwangd --prepare`, the child that reads the log for such a replacement. Returns the exit
 * code. Every program that runs a service with an event loop must provide that option. */
int sw_prepare_main(void);
/* Checks whether a commit or a rebuild has made no progress for 90 seconds, although the disk is
 * not known to be full. */
bool sw_service_is_stalled(const struct sw_service *p);
/* Returns true during a rebuild, and then calls resume() on `source` when that has ended. */
bool sw_service_postpones(struct sw_service *p, const struct sw_source *source);

struct sw_service_counts {
    uint64_t accepted, duplicates, rejected, later;
    uint64_t by_reason[SW_REFUSALS];
    uint64_t commits, inputs;        /* batches and inputs committed since the start */
    sw_time commit_last, commit_max; /* durations of the latest and the slowest commit, in µs */
    int64_t pos;                     /* log position of the last input that is committed to disk */
    /* log position up to which the saved snapshot of the engine's state reaches; 0 if there is
     * none */
    int64_t snapshot_pos;
    int64_t erasure_pos; /* log position of the last erasure since the start, or 0 */
    /* number of batches of inputs that the writer thread has not committed yet */
    size_t waiting;
    bool store_full;    /* the store cannot write at the moment */
    bool store_stalled; /* a batch has waited for 5 seconds, although the store reports no error */
    /* some data that was stored in the database earlier can no longer be read */
    bool store_damaged;
    /* how far a distrusted system clock is ahead of the county's time (negative: behind), else 0 */
    sw_time clock_off;
    sw_time clock_leap; /* see sw_service_leap() */
    /* The time (CLOCK_MONOTONIC) at which the oldest uncommitted batch went to the writer, or 0 if
     * there is none. During a rebuild, the time at which that last made progress. */
    sw_time oldest_batch;
};
/* Fills in *out with the service's counters and current condition. */
void sw_service_count(const struct sw_service *p, struct sw_service_counts *out);
/* Returns the row id of the oldest message whose outbox state or delivery status a commit has
 * changed since the last call, or INT64_MAX if there is none. */
int64_t sw_service_take_changed_message(struct sw_service *p);

/* ---- feeds and their publishers ----------------------------------------------------------- */

/* The counters of one feed (sw_offer.feed) since the service started. */
struct sw_feed_counts {
    struct sw_str name;
    uint64_t accepted, duplicates, rejected, later;
    /* times that this feed's inputs had to wait because the service or an endpoint was full */
    uint64_t waits;
    /* how many of the sequence numbers that the feed gives its events were skipped, that is, still
     * missing when a higher one arrived */
    uint64_t skipped;
    uint64_t ignored;     /* unknown or unreadable fields of records that counted without them */
    uint64_t passed_over; /* messages and rows of messages that are meant for no layout */
    uint32_t in_batch;    /* number of this feed's inputs in the batch that is being collected */
};
/* Adds one to the feed's counter of inputs that had to wait. An endpoint calls this when it has no
 * capacity for the feed's events. */
void sw_service_count_wait(struct sw_service *p, struct sw_str feed);
/* Adds `n` to the feed's counter of fields and cells that were ignored (model/events/details.h). */
void sw_service_count_ignored(struct sw_service *p, struct sw_str feed, uint64_t n);
/* Returns the counters of all feeds seen so far, and sets *n to their number. The array is valid
 * until the next offer. */
const struct sw_feed_counts *sw_service_feeds(const struct sw_service *p, size_t *n);

/* Returns the missing sequence numbers, as last committed, of the i-th publisher (from 0) that
 * numbers its events, or NULL if there are no more. A publisher is named by an event's `publisher`
 * attribute, or else by its `source`. The row is valid until the next offer or commit. */
const struct sw_gaps_row *sw_service_gaps(const struct sw_service *p, size_t i);
/* Returns which events of a publisher that numbers its events have not arrived, as of the last
 * commit. The result is ranges of sequence numbers, such as "3,17-19,501-". An unknown publisher
 * gives "1-". */
struct sw_str sw_service_missing(const struct sw_service *p, struct sw_str feed,
                                 struct sw_str publisher);
/* Stops waiting for the missing events of a publisher that numbers its events, if their sequence
 * numbers are below `before`. They are counted and logged as lost. */
void sw_service_give_up(struct sw_service *p, struct sw_str feed, struct sw_str publisher,
                        int64_t before);

/* Returns the input that the engine would get if `author` sent `event` now, for a dry run. */
struct sw_input sw_service_input_of(struct sw_service *p, struct sw_str event, struct sw_str author,
                                    struct sw_arena *arena);
/* Does the same for an offer, and returns its event like sw_envelope_read(). */
enum sw_refusal sw_service_event_of(struct sw_service *p, const struct sw_offer *o,
                                    struct sw_arena *arena, struct sw_envelope *event,
                                    struct sw_err *err);

/* ---- what has come back for the messages of `gateway test` -------------------------------- */

/* A test message's id is this prefix and a code of six digits. The reply is "TEST CODE". */
#define SW_TEST_PREFIX "test-"

struct sw_heard {
    char id[32];                 /* the test message's id */
    char status[16], detail[80]; /* of the most advanced delivery report */
    char from[40];               /* the sender of the reply */
};

/* Returns what has come back under `id`, which may be the gateway's own reference; its texts are
 * empty if nothing has. Only the last few test messages are remembered, and only in memory. */
struct sw_heard sw_service_heard(const struct sw_service *p, struct sw_str id);

#endif
