/* backend.h - the interface that a database backend implements, and the rows that it stores.
 *
 * Layer: store. Backend functions block. They are called on the writer thread, or on the caller's
 * thread in synchronous mode. They use only their arguments, and they report failures instead of
 * logging them or aborting.
 *
 * Three facts keep the interface small: the log is a table, the writer thread may block, and one
 * process owns the database. Every commit carries a fence (the owner's epoch and the log position
 * before and after the commit), so a second owner cannot write even if the lock has failed.
 * There are two backends, SQLite and PostgreSQL, and they run the same SQL. */
#ifndef STORE_BACKEND_H
#define STORE_BACKEND_H

#include "base/crypto/seal.h"
#include <shouwang/base/hash.h>
#include <shouwang/engine/engine.h>

/* The state of a message in the outbox. Only delivery moves a message between pending and sending.
 * Delivery reports and final results arrive as inputs (SW_IN_DELIVERY_REPORT), and the engine turns
 * them into delivery status rows. */
enum sw_outbox_state {
    SW_OUT_PENDING, /* the message waits to be sent at the time `next_at` */
    /* the message is being sent, and is reserved for that attempt until `next_at` */
    SW_OUT_SENDING,
    SW_OUT_FINAL /* the message has a delivery status and is never sent again */
};

struct sw_outbox_change {
    struct sw_str message; /* id of the message whose outbox state changes, such as "17-2" */
    enum sw_outbox_state state;
    uint32_t attempts;
    /* time of the next attempt if pending; if sending, time at which the attempt counts as lost */
    sw_time next_at;
    /* text of the last sending error; if empty, the stored text is left unchanged */
    struct sw_str detail;
    uint32_t segments; /* if sending, the SMS segments that the provider will bill; 0 for no SMS */
    /* When the gateway accepted the message, and when it was known that a request without a
     * response may have arrived. With 0, the stored time is left unchanged. */
    sw_time accepted_at, unanswered_at;
};

/* A message together with its state in the outbox. */
struct sw_outbox_row {
    struct sw_message_row message;
    enum sw_outbox_state state;
    uint32_t attempts;
    sw_time next_at;
};

/* A rejected input. It is stored so that a person can inspect it, and then retry or drop it. */
struct sw_rejected_row {
    sw_time at;
    /* endpoint that received the input: "zmq-router", "zmq-sub", "http" … */
    struct sw_str endpoint;
    struct sw_str reason; /* code for why the input was rejected, from sw_refusal_name() */
    struct sw_str text;   /* why the input was rejected, as a sentence for people */
    struct sw_str body;   /* the rejected input's text, which may be truncated or invalid UTF-8 */
    /* the feed as which the sender of the rejected input authenticated itself */
    struct sw_str sender;
    /* the feed that the rejection counts against: `sender`, or else the feed of the event's type;
     * may be empty */
    struct sw_str feed;
    /* the stored `body` of this rejected input is the complete, unchanged event, so it can be
     * retried */
    bool is_whole;
    enum sw_input_kind kind; /* as what a whole `body` is retried */
    /* The rejected input's row number, from 1. In a commit, 0 inserts a new row. Any other id
     * updates `ended` and `note` of that row, and also `reason` and `text` unless they are
     * empty. */
    int64_t id;
    /* Identifies a refused row of a table; otherwise 0. If `id` is 0 and an open entry has this
     * key, the commit adds no second entry. It closes the existing entry if `ended` is set, and
     * otherwise updates its reason. */
    int64_t row_key;
    /* The keyed id of the file that brought a refused row; 0 for other inputs, and once several
     * files have brought it. With `ended`, and without `id` and `row_key`, the commit closes all
     * open entries of that file. */
    int64_t import;
    /* time at which the rejected input was retried successfully or dropped; 0 if neither */
    sw_time ended;
    /* if an operator dropped the rejected input, that person and the reason; otherwise empty */
    struct sw_str note;
};

/* The packed rule files of a ruleset that is activated in the current transaction, and their
 * digest. */
struct sw_bundle_row {
    struct sw_str digest, packed;
};

/* The sequence numbers that are missing from a publisher that numbers its events 1, 2, 3 … */
struct sw_gaps_row {
    struct sw_str feed, publisher;
    /* Ranges of missing numbers in the format of base/ranges.h, such as "3,17-19,501-". The final
     * open range holds the numbers that have not been used yet. */
    struct sw_str missing;
    /* `open` is the number of skipped sequence numbers that are still awaited, and `lost` the
     * number of those that were given up. */
    int64_t open, lost;
};

/* The record of one activation of a ruleset. `version` and all later members may be empty. */
struct sw_activation {
    /* the number of this activation of a ruleset; the county's first activation is 1 */
    int64_t number;
    int64_t seq; /* log position of the input that activated the ruleset */
    sw_time at;
    struct sw_str digest;  /* digest of the activated rule files */
    struct sw_str version; /* the version that the rule files declare */
    /* what caused the ruleset to be activated: "start", "reload", "rollback" or "pages" (the
     * workbench) */
    struct sw_str origin;
    struct sw_str by, reason; /* who activated the ruleset and why, as that person entered it */
    /* JSON with the predicted numbers of households, cases, tasks and messages that activating this
     * ruleset affects */
    struct sw_str preview;
    /* The data of its audit record, whose subject is rules/NUMBER: "remark" and "values", as for
     * SW_AUDIT_CHANGED. An activation of 4.0 has none, and a setting has a record of its own. */
    struct sw_str record;
    struct sw_str remark; /* the operator's --by, for sw_service_activate() to put into `record` */
};
#define SW_AUDIT_RULES "rules"

/* A borrowed array of `n` elements. */
#define SW_VIEW(type)                                                                              \
    struct {                                                                                       \
        const type *at;                                                                            \
        size_t n;                                                                                  \
    }

/* A retention limit: inputs of this type that arrived before the time `before` have expired. */
struct sw_retention_limit {
    struct sw_str type;
    sw_time before;
};

struct sw_store_erasure; /* see erasure.h */

/* One slice of a retention purge. The caller fills in the limits, and the backend deletes a bounded
 * number of expired rows and reports its progress in the last three members. */
struct sw_purge {
    /* The event types to purge, each with the arrival time before which its events expire. The
     * names "reply", "delivery_report", "outage", "batch" and "tick" select those kinds of
     * input instead of an event type. The first tick stays, and the last before any kept input. */
    SW_VIEW(struct sw_retention_limit) types;
    /* the purge removes the personal data from closed cases that were last updated before this
     * time; 0 for none */
    sw_time cases;
    /* The purge deletes the applications in the state "expired" that arrived before this time, and
     * their events; 0 for none. */
    sw_time applications;
    struct sw_hash_key key; /* the county's, under which an application holds its event's id */
    /* Writes to `out` what may remain of `json`, a step's data or a case's causes, once the case
     * has expired. */
    void (*redact)(struct sw_str json, struct sw_buf *out);
    /* the current month, such as "2026-11", under which the database records how many rows this
     * purge deleted */
    struct sw_str month;
    /* the log position after which the purge of expired inputs continues; the backend advances it
     * to the last position examined */
    int64_t after;
    int64_t deleted; /* set by the backend to the number of expired rows that it deleted */
    /* set by the backend when the purge is complete, because no expired rows remain */
    bool done;
};

/* The contents of one transaction. All pointers are borrowed for the duration of the call. */
struct sw_commit {
    /* These protect against a second writer: the commit fails unless the database still has this
     * `epoch` (see sw_lease) and its log ends at `old_pos`. `new_pos` is the log's end after the
     * commit, and equals `old_pos` if there are no inputs. */
    int64_t epoch, old_pos, new_pos;
    /* Inputs to append to the log, numbered from `old_pos` + 1 to `new_pos` without gaps. */
    SW_VIEW(struct sw_input) inputs;
    /* The rows that the engine produced, or NULL. They are written in the order cases, steps,
     * messages, tasks, delivery statuses. The case of a step or message must already be stored or
     * be in `cases`. Message ids are "seq-n" with n < 2^20. A delivery status for an unknown
     * message changes nothing. */
    const struct sw_effects *fx;
    /* Outbox updates. They are applied after the new messages of `fx`, which are inserted as
     * pending and due at their creation time. Each message must exist. */
    SW_VIEW(struct sw_outbox_change) outbox;
    /* Rejected inputs to insert or update. The store retains the newest 100 000 rows, up to 64
     * MiB. */
    SW_VIEW(struct sw_rejected_row) rejected;
    /* rule files of newly activated rulesets; those that are already stored are skipped */
    SW_VIEW(struct sw_bundle_row) bundles;
    /* the erasure of a person's or household's data to carry out in this transaction, or NULL */
    const struct sw_store_erasure *erasure;
    /* the part of a retention purge to run in this transaction, or NULL */
    struct sw_purge *purge;
    SW_VIEW(struct sw_activation) activations;
    /* updated lists of the event sequence numbers that are missing from each publisher; each row
     * replaces the stored one of its feed and publisher */
    SW_VIEW(struct sw_gaps_row) gaps;
    /* values of the pseudonyms in the inputs and rejected inputs, unless they are stored already */
    SW_VIEW(struct sw_identity) identities;
    /* The concatenated keys of the identities to delete, or NULL. The buffer is read after the
     * erasure has run, so the erasure's check may still append keys. */
    const struct sw_buf *unused;
    /* If set, receives the bytes of the rejected inputs that this commit has ended or deleted.
     * Their values stay until a commit has `unused`. */
    int64_t *unlisted;
    /* a key that sw_key_file_extend() has added to the key file, or NULL. The database gets a new
     * data key, and from this commit on only a key file with this key opens it. */
    const struct sw_cipher_key *new_key;
    bool merges_journals; /* into their tables, as an erasure would; see sql/persisted.c */
};

/* The identity and position of a database, returned to the process that becomes its owner. */
struct sw_lease {
    /* rises whenever the database is opened for writing; commits with an older value fail */
    int64_t epoch;
    int64_t previous_epoch; /* the epoch of the owner before this one */
    int64_t pos;            /* position of the last input in the log; 0 if it is empty */
    int64_t unlisted;       /* the sum of sw_commit.unlisted since the last commit with `unused` */
    struct sw_hash_key key; /* secret key for pseudonyms, generated with the database */
    /* the pseudonym key was read from the database into `key`; if false, call move_key() to read it
     * from its separate file */
    bool has_key;
    /* the newest key-encryption key of the key file, which also protects the snapshot; it is known
     * as soon as `key` is */
    struct sw_cipher_key newest_key;
    /* random hex id of the database; a snapshot file records it, so that it is never loaded with
     * another database */
    char id[33];
    sw_time restored;      /* time at which this file was restored from a backup; 0 if never */
    bool is_promoted;      /* a replica has become the server since the previous owner ran */
    bool may_lack_commits; /* the previous owner's commits did not wait for any replica */
};

/* Begins a rotation: adds a random key durably to the key file of `database`, and stores it in
 * lease->newest_key. Pass it to the next commit as `new_key`; after a crash, the next start
 * completes the rotation. Returns SW_EBAD if the file is missing or is another database's, and
 * SW_EIO or SW_EFULL if it cannot be written. */
enum sw_code sw_key_file_extend(const char *file, const char *database, struct sw_lease *lease,
                                struct sw_err *err) SW_MUST_USE;

struct sw_store_cursor;

/* The functions of one database backend. `handle` is the writing connection that open() returns. */
struct sw_backend {
    const char *name;
    /* The database is a server's, and daemons on several machines take turns on it. The caller of
     * open() must then hold the county's lock (store/lock.h). */
    bool is_shared;
    /* Returns true if it is certain that there is no county at `where`. */
    bool (*is_missing)(const char *where);
    /* Checks that a daemon could use `where`, and appends findings and warnings to `report`, as
     * lines for people. It changes nothing, and a daemon may be running. */
    enum sw_code (*check)(const char *where, struct sw_buf *report, struct sw_err *err);
    /* Opens or creates the database at `where` (see sw_backend_for()),
     * checks it, migrates it to the current version and becomes its only owner.
     *
     * Returns SW_EBUSY if another process owns it; SW_EBAD if it is damaged, belongs to another
     * program or was written by a newer version; SW_EIO for an I/O error, including a directory
     * that cannot be synced; SW_EFULL if the disk is full. */
    enum sw_code (*open)(void **handle, const char *where, struct sw_lease *out,
                         struct sw_err *err);
    /* Moves the pseudonym key from the database into `file`, or reads it from `file` into
     * lease->key if it was moved earlier. Call it after open(). It
     * completes a rotation. Returns SW_EBAD and changes nothing if the file
     * does not open this database, or if it is needed but missing or NULL. */
    enum sw_code (*move_key)(void *handle, const char *file, struct sw_lease *lease,
                             struct sw_err *err);
    /* Writes everything in `c` to the database in one transaction, which is durable when this
     * returns SW_OK.
     *
     * SW_EFULL and SW_EBUSY mean that nothing was written and that the caller may try again.
     * SW_EFENCED means that another process has become the database's owner. After SW_EIO or
     * SW_EBAD, the disk holds either all of the transaction or none of it, and only reopening shows
     * which. After any of these last three errors the handle refuses to write, with SW_EIO. */
    enum sw_code (*commit)(void *handle, const struct sw_commit *c, struct sw_err *err);
    /* Passes the inputs with seq > `after` to `row` in order, until `row` returns false. Returns
     * SW_EBAD if an input is missing from the log. */
    enum sw_code (*read_log)(void *handle, int64_t after,
                             bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                             struct sw_err *err);
    /* Passes the messages that are still to be sent to `row` in order of id, until `row` returns
     * false. */
    enum sw_code (*read_outbox)(void *handle, bool (*row)(void *ctx, const struct sw_outbox_row *m),
                                void *ctx, struct sw_err *err);
    /* Passes the stored missing sequence numbers of every publisher to `row`. */
    enum sw_code (*read_gaps)(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                              void *ctx, struct sw_err *err);
    /* Appends the packed rule files with this digest to `out`. Returns SW_ENOTFOUND if there are
     * none. */
    enum sw_code (*read_bundle)(void *handle, struct sw_str digest, struct sw_buf *out,
                                struct sw_err *err);
    /* Copies the text of the marks file (loop/recovery/marks.c), which the next commit stores for
     * the other machines, where no backup or restore touches it. Any thread may call it. NULL
     * unless `is_shared`. */
    void (*set_marks)(void *handle, struct sw_str text);
    /* Appends that text to `out`. `connection` is a handle or a reader. NULL unless `is_shared`. */
    enum sw_code (*read_marks)(void *connection, struct sw_buf *out, struct sw_err *err);
    /* Does a bounded amount of housekeeping, such as checkpointing the WAL or rotating a key.
     * The writer calls it when idle. Returns SW_EUNKNOWN if old data is damaged but writing can
     * continue, and SW_EBUSY if it should be called again soon. */
    enum sw_code (*idle)(void *handle, struct sw_err *err);
    /* Says whether a batch waits for idle() to return. Any thread may call it. NULL if idle() is
     * always brief. */
    void (*set_awaited)(void *handle, bool is_awaited);
    /* Checks whether a reader still keeps erased data in the files, which idle() then removes. Any
     * thread may call it. NULL if the files are a server's, which are rewritten at night. */
    bool (*holds_erased)(void *handle);
    /* Closes the database, gives up its ownership and frees the handle. */
    void (*close)(void *handle);

    /* ---- readers: any number may run beside the owner, and none blocks it ------------------- */

    /* Opens a read-only connection that sees the last commit of the database at `where`.
     *
     * Returns SW_ENOTFOUND if there is no database, and SW_EBAD if it belongs to another program or
     * to a newer version. A database of an earlier version cannot answer every query: it gives
     * SW_EBAD if `earlier` is NULL, and sets *earlier otherwise. A query that is still running at
     * *deadline (CLOCK_MONOTONIC; 0 for no limit) ends with SW_EBUSY. */
    enum sw_code (*open_reader)(void **reader, const char *where, const sw_time *deadline,
                                bool *earlier, struct sw_err *err);
    /* Sets the path of the key file, which the reader opens when it first meets an encrypted value.
     * A query that needs a key which the file lacks fails with SW_EBAD. */
    void (*use_key_file)(void *reader, const char *file);
    /* Reads the key file now. Returns SW_EBAD if it does not open the database. */
    enum sw_code (*check_key)(void *reader, struct sw_err *err);
    /* `row` fetches the cursor's next row and returns false if there is none; its first call starts
     * the query. `end` releases the cursor and returns its error, if any. They implement
     * sw_cursor_next() and sw_cursor_end() of store/cursor.h. */
    bool (*row)(struct sw_store_cursor *u);
    enum sw_code (*end)(struct sw_store_cursor *u, struct sw_err *err);
    /* Writes a complete, durable copy of the database to the SQLite file `to`. A nonzero `restored`
     * is recorded in the copy (see sw_lease). Returns SW_EINVALID if `to` exists. */
    enum sw_code (*copy)(void *reader, const char *to, sw_time restored, struct sw_err *err);
    /* Closes a read-only connection and frees it. */
    void (*close_reader)(void *reader);

    /* Replaces the database at `where` while holding its lock. `make` creates the new database at
     * `copy` and does all other work that can fail. The old database is then kept as the SQLite
     * file
     * "<file>.<suffix>", and *kept is set if there was one. Unless `is_shared`, `file` is `where`.
     * Returns SW_EBUSY if another process owns the database. */
    enum sw_code (*replace)(const char *where, const char *file, const char *suffix,
                            enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                            void *ctx, bool *kept, struct sw_err *err);
};

extern const struct sw_backend sw_backend_sqlite, sw_backend_postgres;
/* Returns the backend of the database `where`. That is the path of an SQLite file, ":memory:" for
 * tests and backtests, or a URL that begins with "postgresql://". '#' and the path of a file with
 * the password may follow the URL, so `where` never contains a secret. */
const struct sw_backend *sw_backend_for(const char *where);

#endif
