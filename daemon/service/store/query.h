/* query.h - read-only queries on a database that another process may be writing.
 *
 * Layer: store. A connection sees the last commit and never blocks the writer. Lists are paged and
 * have a time limit. Each query passes its rows to a callback; the strings in a row are valid only
 * during that call. An empty result is SW_OK unless the function's comment says otherwise. */
#ifndef STORE_QUERY_H
#define STORE_QUERY_H

#include "service/store/backend.h"

struct sw_query;

/* Opens the database at `path` (see sw_backend_for()) for reading. Read permission on the files and
 * the directory is enough. Close *out with sw_query_close(). Returns SW_ENOTFOUND if the file does
 * not exist, and SW_EBAD if it is not a Shouwang database or has another version. */
enum sw_code sw_query_open(struct sw_query **out, const char *path, struct sw_err *err) SW_MUST_USE;
/* Closes the connection and frees `q`, which may be NULL. */
void sw_query_close(struct sw_query *q);
/* Sets how long one query on this connection may run, in microseconds, before it fails with
 * SW_EBUSY. The default is 30 s. The connection that the daemon uses on its event loop has a limit
 * of 1 s. */
void sw_query_limit(struct sw_query *q, sw_time limit);
/* Sets the path of the key file, without which a query of encrypted values fails with SW_EBAD.
 * `path` is borrowed. NULL restores the default, which is NAME.key for a database NAME.db. */
void sw_query_key_file(struct sw_query *q, const char *path);
/* Checks that `key_file` opens the database at `path`, which may be of an earlier version. Returns
 * SW_EBAD if it does not, or the errors of sw_query_open(). */
enum sw_code sw_query_check_key(const char *path, const char *key_file, struct sw_err *err);
/* Appends the pseudonym under which the database would store an identity number or a mobile number.
 * Returns SW_EBAD if the key file cannot be read. */
enum sw_code sw_query_pseudonym(struct sw_query *q, struct sw_str number, struct sw_buf *out,
                                struct sw_err *err) SW_MUST_USE;
/* Does the same for the name of a member of staff. */
enum sw_code sw_query_staff_pseudonym(struct sw_query *q, struct sw_str name, struct sw_buf *out,
                                      struct sw_err *err) SW_MUST_USE;

struct sw_case_filter {
    struct sw_str owner; /* only cases of the cadre with this id; empty matches all */
    /* only cases about this household id or area code; empty matches all */
    struct sw_str subject;
    bool open_only; /* exclude cases in the state "closed" */
    int64_t before; /* for paging: only case numbers below this; 0 starts at the newest */
    uint32_t limit; /* maximum number of rows; 0 means 100 */
};

/* Finds recorded cases, newest first, as `why` needs. `case list` reads the engine instead. */
enum sw_code sw_query_cases(struct sw_query *q, const struct sw_case_filter *f,
                            void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                            struct sw_err *err);
/* Reads one case, with today's score and the causes of its last step. Returns SW_ENOTFOUND if there
 * is no case with this number. */
enum sw_code sw_query_case(struct sw_query *q, int64_t number,
                           void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                           struct sw_err *err);
/* Reads one case as its last step left it, whereas sw_query_case() gives today's score and causes.
 * Returns SW_ENOTFOUND if there is no case with this number. */
enum sw_code sw_query_recorded_case(struct sw_query *q, int64_t number,
                                    void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                                    struct sw_err *err);
/* Lists the steps of all cases in the order in which they were written, without a time limit. */
enum sw_code sw_query_all_steps(struct sw_query *q,
                                void (*row)(void *ctx, const struct sw_step_row *s), void *ctx,
                                struct sw_err *err);
/* Lists the steps of case `number`, oldest first. */
enum sw_code sw_query_steps(struct sw_query *q, int64_t number,
                            void (*row)(void *ctx, const struct sw_step_row *s), void *ctx,
                            struct sw_err *err);
/* Lists at most `most` steps of case `number`, newest first. */
enum sw_code sw_query_newest_steps(struct sw_query *q, int64_t number, uint32_t most,
                                   void (*row)(void *ctx, const struct sw_step_row *s), void *ctx,
                                   struct sw_err *err);

/* Lists every case in order of number, without a time limit. */
enum sw_code sw_query_all_cases(struct sw_query *q,
                                void (*row)(void *ctx, const struct sw_case_row *c), void *ctx,
                                struct sw_err *err);

/* A message with its outbox state and delivery status. */
struct sw_queue_row {
    struct sw_outbox_row out;
    struct sw_str status; /* delivery status; empty if there is none yet */
    struct sw_str detail; /* latest text from the gateway or from a delivery report */
    sw_time status_at;    /* time of the delivery status; 0 if there is none yet */
};

struct sw_queue_filter {
    struct sw_str gateway; /* only messages for the gateway with this name; empty matches all */
    struct sw_str status;  /* only messages with this delivery status; empty matches all */
    int64_t number;        /* only messages about the case with this number; 0 matches all */
    /* only messages that are still to be sent, and so have no delivery status */
    bool waiting_only;
    /* The recipient: the pseudonym of a phone number, or a cadre's id, which selects all
     * messages to that cadre's phones. Empty matches all. */
    struct sw_str to;
    struct sw_str to_name; /* the pseudonym that `to` has if it is a cadre's name; may be empty */
    /* If not empty, only messages about no case whose text has this number, such as a visit number.
     */
    struct sw_str caseless_with;
    uint32_t limit;       /* maximum number of rows; 0 means 100 */
    struct sw_str before; /* for paging: only messages older than this id; may be empty */
};
/* Lists the messages that match the filter, newest first. Returns SW_EINVALID if `f->before` is not
 * a message id. */
enum sw_code sw_query_queue(struct sw_query *q, const struct sw_queue_filter *f,
                            void (*row)(void *ctx, const struct sw_queue_row *m), void *ctx,
                            struct sw_err *err);

struct sw_rejected_filter {
    /* only rejected inputs of this feed and with this reason code; an empty value matches all */
    struct sw_str feed, reason;
    int64_t id;     /* only the rejected input with this row number; 0 matches all */
    int64_t before; /* if positive, only those with a lower row number */
    bool open_only;
    uint32_t limit; /* maximum number of rows; 0 means 100 */
};
/* Counts the refused rows of tables, and the feeds' other rejected events, that were neither
 * corrected nor dropped. */
enum sw_code sw_query_open_refusals(struct sw_query *q, int64_t *rows, int64_t *events,
                                    struct sw_err *err);
/* Counts the same for one feed, rows and events together. */
enum sw_code sw_query_feed_refusals(struct sw_query *q, struct sw_str feed, int64_t *count,
                                    struct sw_err *err);
/* Lists the rejected inputs that match the filter, newest first. */
enum sw_code sw_query_rejected(struct sw_query *q, const struct sw_rejected_filter *f,
                               void (*row)(void *ctx, const struct sw_rejected_row *r), void *ctx,
                               struct sw_err *err);

/* Lists named totals, for `shouwang status` and the demo's summary:
 *     inputs.KIND       inputs ever accepted, such as "inputs.event"
 *     rejected.REASON   inputs ever rejected, such as "rejected.bad_field"
 *     cases.STATE       cases in each state
 *     messages.STATUS   messages by their latest delivery status
 *     messages.waiting  messages that are not final
 *     tasks             open tasks
 */
enum sw_code sw_query_counts(struct sw_query *q,
                             void (*row)(void *ctx, struct sw_str name, int64_t count), void *ctx,
                             struct sw_err *err);

/* Appends to `out` the packed rule files of a ruleset that is or was active. Returns SW_ENOTFOUND
 * if the digest is unknown. */
enum sw_code sw_query_bundle(struct sw_query *q, struct sw_str digest, struct sw_buf *out,
                             struct sw_err *err);
/* Lists at most `limit` ruleset activations (0 means 100), newest first. If `before` is not 0, only
 * activations with a lower number are listed. */
enum sw_code sw_query_activations(struct sw_query *q, int64_t before, uint32_t limit,
                                  void (*row)(void *ctx, const struct sw_activation *a), void *ctx,
                                  struct sw_err *err);
/* Lists at most `limit` audit records (0 means 100), newest first. `like` is the filter: records
 * must have its kind, its subject unless that is empty, and a number below like->seq unless
 * that is 0. An empty kind matches any, but with a subject only views, commands, changes and
 * refusals. The query uses an index and is fast enough for the event loop. */
enum sw_code sw_query_audit(struct sw_query *q, const struct sw_audit_row *like, uint32_t limit,
                            void (*row)(void *ctx, const struct sw_audit_row *t), void *ctx,
                            struct sw_err *err);
/* Reads the input at log position `seq`. Returns SW_ENOTFOUND if there is none. */
enum sw_code sw_query_input(struct sw_query *q, int64_t seq,
                            void (*row)(void *ctx, const struct sw_input *in), void *ctx,
                            struct sw_err *err);
/* Lists all inputs of the log, in order. There is no time limit; a few million
 * inputs take about a second. */
enum sw_code sw_query_log(struct sw_query *q, void (*row)(void *ctx, const struct sw_input *in),
                          void *ctx, struct sw_err *err);
/* Reads the message with this id. Returns SW_ENOTFOUND if there is none. */
enum sw_code sw_query_message(struct sw_query *q, struct sw_str id,
                              void (*row)(void *ctx, const struct sw_queue_row *m), void *ctx,
                              struct sw_err *err);
/* Starts a read transaction: all queries until sw_query_end() see the same commit. Transactions may
 * be nested. */
enum sw_code sw_query_begin(struct sw_query *q, struct sw_err *err);
/* Ends the read transaction that sw_query_begin() started. */
void sw_query_end(struct sw_query *q);

/* Builds an engine with the county's current state, from the file `snapshot` (if it is usable; may
 * be NULL) and the rest of the log. The caller owns *out, and *pos is the log position it has
 * reached. This takes seconds with a snapshot, and minutes for a year's log without one. Returns
 * SW_ENOTFOUND if the log is empty. */
enum sw_code sw_query_engine(struct sw_query *q, const char *snapshot, struct sw_engine **out,
                             int64_t *pos, struct sw_err *err);

/* Checks every page's checksum, every row and every foreign key, and passes a description of each
 * problem to `row`. It needs no key. Returns SW_OK even if there are problems. There is no time
 * limit; a province's data for one year takes minutes. */
enum sw_code sw_query_check(struct sw_query *q, void (*row)(void *ctx, struct sw_str finding),
                            void *ctx, struct sw_err *err);
/* Decrypts every encrypted value. Returns SW_EBAD if one was changed. */
enum sw_code sw_query_check_sealed(struct sw_query *q, struct sw_err *err);
/* Writes a complete, durable copy of the last commit to the file `to`. Returns SW_EINVALID if that
 * file exists. */
enum sw_code sw_query_backup(struct sw_query *q, const char *to, struct sw_err *err);

/* One erasure on request: its log position and time, the person who ordered it and the reason.
 * `name` is the placeholder id, such as "~412", by which the erased subject has been known
 * since. */
struct sw_erased_row {
    int64_t seq;
    sw_time at;
    struct sw_str by, reason, name;
    bool household; /* a whole household was erased, not only one person */
};
/* Lists the erasures after log position `after`, oldest first. */
enum sw_code sw_query_erased(struct sw_query *q, int64_t after,
                             void (*row)(void *ctx, const struct sw_erased_row *r), void *ctx,
                             struct sw_err *err);

/* Adds the values of all pseudonyms to `d`. *last is the id of the last row that `d` has already,
 * or 0, and is advanced. */
enum sw_code sw_query_identities(struct sw_query *q, struct sw_directory *d, int64_t *last,
                                 struct sw_err *err);

#endif
