/* backend.h - the contract of a store's backend.
 * Layer: store. Backends are blocking functions called on the writer thread (or on the caller's
 * thread in synchronous mode); they touch only their arguments, never log and never abort.
 *
 * Three facts keep it small: the log is a table; the daemon's writer thread may block; one process
 * owns the part it folds. A commit carries a fence (epoch, old position -> new position), so a
 * second owner cannot write even if a lock failed. One part and one backend (SQLite) exist; a
 * second backend is one more table of these functions. */
#ifndef SHOUWANG_STORE_BACKEND_H
#define SHOUWANG_STORE_BACKEND_H

#include <shouwang/base/hash.h>
#include <shouwang/engine/engine.h>

/* What becomes of a message between "to be sent" and its last word. Only delivery moves these;
 * receipts and last words come as inputs (SW_IN_FATE) and are effects' fates. */
enum sw_outbox_state {
    SW_OUT_PENDING, /* to be sent at next_at */
    SW_OUT_SENDING, /* leased until lease_until: a request may be under way */
    SW_OUT_FINAL    /* it has a fate, from delivery or anybody else; for good */
};

struct sw_outbox_change {
    struct sw_str message; /* id */
    enum sw_outbox_state state;
    uint32_t attempts;
    sw_time next_at;      /* pending: when to try again; sending: end of the lease */
    struct sw_str detail; /* last error in words; empty: keep the one before */
};

/* A message as the outbox has it. */
struct sw_outbox_row {
    struct sw_message_row message;
    enum sw_outbox_state state;
    uint32_t attempts;
    sw_time next_at;
};

/* An input that was refused: kept so that somebody can look at it. */
struct sw_rejected_row {
    sw_time at;
    struct sw_str door;   /* "zmq-router", "zmq-sub", "http" … */
    struct sw_str reason; /* sw_refusal_name() */
    struct sw_str text;   /* for people */
    struct sw_str body;   /* as it came, at most 64 KiB, perhaps not UTF-8 */
    struct sw_str sender; /* as sw_offer.feed */
    struct sw_str feed;   /* whose it is: the sender's, else by its type; may be empty */
    bool is_whole;        /* `body` is an event as it was offered, and can be again */
    /* 1, 2, 3 … In a commit 0 is a new one; of another, reason and text (unless empty) and the two
     * below are written anew. */
    int64_t id;
    sw_time ended;      /* when it was taken after all, or dropped; 0: it is open */
    struct sw_str note; /* who dropped it, and why; empty: nobody did */
};

/* Rules that became active with the batch, packed. */
struct sw_bundle_row {
    struct sw_str digest, packed;
};

/* Of a publisher that numbers its events 1, 2, 3 …: which have not come. */
struct sw_gaps_row {
    struct sw_str feed, publisher;
    struct sw_str missing; /* "3,17-19,501-" (base/ranges.h); the open end is still to come */
    int64_t open, lost;    /* how many are missing before that end; how many were given up */
};

/* Rules became active: who wanted it, why, and what their preview said. */
struct sw_activation {
    int64_t number; /* 1, 2, 3 … */
    int64_t seq;    /* of the input that made them so */
    sw_time at;
    struct sw_str digest;     /* of the bundle */
    struct sw_str version;    /* what they call themselves; may be empty, as all below */
    struct sw_str origin;     /* "start", "reload", "rollback" */
    struct sw_str by, reason; /* as somebody said */
    struct sw_str preview;    /* explain/preview.h: the totals of one */
};

#define SW_VIEW(type)                                                                              \
    struct {                                                                                       \
        const type *at;                                                                            \
        size_t n;                                                                                  \
    }

struct sw_kept_type {
    struct sw_str type;
    sw_time before;
};

/* Somebody is forgotten with the batch, as engine/erase.h says it. In the same transaction every
 * text that has them gives way to what is left of it, and no byte of it stays in the file. */
struct sw_forgotten {
    void *ctx;
    struct sw_str households; /* a JSON array of ids: their cases lose their words */
    struct sw_str renamed;    /* what it is called from now on; empty: it stays, without a person */
    struct sw_str mark;       /* in place of a text that is gone */
    /* False: all of it is left. `told`: a case of theirs has a step that came of it. */
    bool (*input)(void *ctx, const struct sw_input *in, bool told, struct sw_buf *out);
    bool (*names)(void *ctx, struct sw_str text);
    void (*rest)(void *ctx, struct sw_str json, struct sw_buf *out); /* data of steps, causes */
    /* Called just before the commit, with a reader (see `row` and `end`) that sees the changes.
     * If it fails, nothing is committed and the commit returns SW_EINVALID. NULL: no check. */
    enum sw_code (*check)(void *ctx, void *reader, struct sw_err *err);
};

/* What is older than it is kept goes, some rows at a time. */
struct sw_sweep {
    /* Events of these; `before`: by when they came. Also "reply", "fate", "outage", "batch" and
     * "tick", but for the first of these. */
    SW_VIEW(struct sw_kept_type) types;
    sw_time cases; /* the words of cases that ended before; 0: of none */
    void (*rest)(struct sw_str json, struct sw_buf *out); /* as in sw_forgotten */
    struct sw_str month; /* 2026-11: what goes is counted under it */
    int64_t after;       /* rows behind this one; then: up to where it came */
    int64_t gone;        /* then: so many */
    bool done;           /* then: there are no more */
};

/* One transaction. Everything in it is borrowed for the call. */
struct sw_commit {
    int64_t epoch, old_pos, new_pos; /* fence; new_pos == old_pos: no input, only upkeep */
    SW_VIEW(struct sw_input) inputs; /* appended to the log: seq old_pos + 1 … new_pos, dense */
    /* NULL: none. Written in the order cases, steps, messages, tasks, fates: a step's or message's
     * case must be in the store or in `cases`. Message ids are "seq-n" with n < 2^20. A fate of a
     * message that is not in the store changes nothing. */
    const struct sw_effects *fx;
    /* Applied after fx's new messages (inserted pending, due when created). Each message must be
     * there. */
    SW_VIEW(struct sw_outbox_change) outbox;
    SW_VIEW(struct sw_rejected_row) rejected; /* the newest 100 000 or 64 MiB are kept */
    SW_VIEW(struct sw_bundle_row) bundles;    /* one that is known already is kept as it is */
    const struct sw_forgotten *forgotten;     /* NULL: nobody */
    struct sw_sweep *sweep;                   /* NULL: nothing is too old */
    SW_VIEW(struct sw_activation) activations;
    SW_VIEW(struct sw_gaps_row) gaps; /* each in place of that of its feed and publisher */
};

/* What a store knows when it is opened. */
struct sw_lease {
    int64_t epoch;          /* one more than the last owner's */
    int64_t pos;            /* seq of the last input in the log, 0: empty */
    struct sw_hash_key key; /* random, made with the database */
    bool has_key;           /* false: it is in a file of its own, see move_key */
    char id[33];            /* random hex, made with the database: ties a snapshot to it */
    sw_time restored;       /* when this copy was put in place of what was there; 0: never */
};

struct sw_use;

struct sw_backend {
    const char *name;
    /* Opens or creates the database at `where` (a path; ":memory:" for tests and backtests), checks
     * its schema, brings an older one up to date, and becomes its only owner. SW_EBUSY: another
     * process owns it. SW_EBAD: damaged, of another program, or written by a newer one. SW_EIO (the
     * directory cannot be synced, too), SW_EFULL as they are. */
    enum sw_code (*open)(void **handle, const char *where, struct sw_lease *out,
                         struct sw_err *err);
    /* After open: the key is taken out of the database into this file, or read from it (NULL:
     * none). SW_EBAD: it is another database's, or missing; nothing has changed. */
    enum sw_code (*move_key)(void *handle, const char *file, struct sw_lease *lease,
                             struct sw_err *err);
    /* All or nothing, on disk when it returns SW_OK. SW_EFENCED: not the owner any more.
     * SW_EFULL: nothing written, try again later. SW_EBUSY: nothing written, try again.
     * SW_EIO and SW_EBAD: stop; what is on disk is unknown until it is opened again: all of the
     * batch or nothing of it. After these and SW_EFENCED the handle refuses to write (SW_EIO). */
    enum sw_code (*commit)(void *handle, const struct sw_commit *c, struct sw_err *err);
    /* Inputs with seq > after in order until `row` returns false. SW_EBAD: one is missing. */
    enum sw_code (*read_log)(void *handle, int64_t after,
                             bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                             struct sw_err *err);
    /* Number, household, area and state of every case, by number, until `row` returns false. */
    enum sw_code (*read_cases)(void *handle, bool (*row)(void *ctx, const struct sw_case_row *c),
                               void *ctx, struct sw_err *err);
    /* Messages that are not final, by (seq, n) of their ids. */
    enum sw_code (*read_outbox)(void *handle, bool (*row)(void *ctx, const struct sw_outbox_row *m),
                                void *ctx, struct sw_err *err);
    enum sw_code (*read_gaps)(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                              void *ctx, struct sw_err *err);
    /* The packed bundle, appended to `out`; SW_ENOTFOUND. */
    enum sw_code (*read_bundle)(void *handle, struct sw_str digest, struct sw_buf *out,
                                struct sw_err *err);
    /* Housekeeping when there is nothing else to do (checkpoint the WAL, read old rows …); bounded
     * work. SW_EUNKNOWN: what was written long ago is damaged, and work can go on. */
    enum sw_code (*idle)(void *handle, struct sw_err *err);
    void (*close)(void *handle);

    /* ---- for readers beside the owner: any number, none holds it up ---- */

    /* The last commit of the database at `where`. SW_ENOTFOUND: there is none. SW_EBAD: it is
     * another program's, a newer version's or, when `earlier` is NULL, an earlier one's: such a one
     * does not answer every question. What takes until *deadline (CLOCK_MONOTONIC; 0: never) ends
     * with SW_EBUSY. */
    enum sw_code (*look)(void **reader, const char *where, const sw_time *deadline, bool *earlier,
                         struct sw_err *err);
    /* The next row of an answer, asked for by the first call; what went wrong, and the end of it:
     * daemon/store/question.h. */
    bool (*row)(struct sw_use *u);
    enum sw_code (*end)(struct sw_use *u, struct sw_err *err);
    /* A whole copy that can be looked at, on disk when it returns. SW_EINVALID: `to` exists.
     * `restored`: see sw_lease. */
    enum sw_code (*copy)(void *reader, const char *to, sw_time restored, struct sw_err *err);
    void (*leave)(void *reader);

    /* A copy in the place of the database at `where`, which nobody owns meanwhile (SW_EBUSY:
     * somebody does). `make` puts it at `copy` and does whatever else may fail; then what was there
     * (*kept) is kept beside it, `suffix` behind its name. */
    enum sw_code (*replace)(const char *where, const char *suffix,
                            enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                            void *ctx, bool *kept, struct sw_err *err);
};

extern const struct sw_backend sw_backend_sqlite;
/* The one this program is built with. Nothing else outside its folder names it. */
#define SW_BACKEND (&sw_backend_sqlite)

#endif
