/* part.h - the one part of the county this process owns: an engine in memory and its log on disk.
 * Layer: store.
 *
 *   doors ──push──► part ──► engine ──► open batch ──► writer ──► disk
 *     ▲                                                   │
 *     └── verdict, after the commit ◄──────────────────────┘──► messages to delivery
 *
 * An input is applied in memory at once and joins the open batch. A batch is handed to the writer
 * when the writer has room, so batches are as large as the disk is slow (group commit), at most
 * SW_BATCH_INPUTS inputs. Nobody is told anything before the commit. A duplicate waits for the
 * batch that is open when it comes: the input it repeats is in that batch or an earlier one.
 *
 * A household with a long history that gets many events in one batch is evaluated for the first
 * two, and then once for all the others when the batch ends. The log records this (SW_IN_BATCH), so
 * replaying it gives the same decisions. */
#ifndef SHOUWANG_STORE_PART_H
#define SHOUWANG_STORE_PART_H

#include <shouwang/store/snapshot.h>
#include <shouwang/store/writer.h>

#define SW_BATCH_INPUTS 1000

struct sw_service;

/* What became of an offered input. */
enum sw_ack_kind {
    SW_ACK_STORED,
    SW_ACK_REPEATED, /* was stored before */
    SW_ACK_REFUSED,  /* for good; kept in the table of refused inputs */
    SW_ACK_LATER     /* not now: nothing was kept, offer it again */
};

struct sw_ack {
    enum sw_ack_kind kind;
    const char *reason; /* sw_refusal_name() of a refusal, or of why a stored one waits; else "" */
    /* For people; valid during the call. With SW_ACK_STORED it is empty unless the input was an
     * action that its case did not accept; then it says why. */
    struct sw_str text;
};

/* Somebody who offers inputs: a door. */
struct sw_source {
    const char *name; /* "zmq-router" … as in the table of refused inputs */
    void *ctx;
    /* Told once per offer, after the commit; NULL: nobody waits. */
    void (*ack)(void *ctx, uint64_t token, const struct sw_ack *a);
    /* A push was turned away; there is room again. NULL: nobody waits. */
    void (*resume)(void *ctx);
};

struct sw_offer {
    const struct sw_source *source; /* must outlive the acknowledgement; NULL: nobody is told */
    uint64_t token;
    enum sw_input_kind kind; /* event, reply or fate */
    struct sw_str body;      /* copied */
    bool history;            /* part of a told history: its own time is the time */
    bool more;               /* without a loop: the batch stays open for the next offer */
    /* Whose event it is, as the door has made sure: it is taken if that feed of the schema may say
     * it (model/rights.h). Empty: the county's own, which may say anything. */
    struct sw_str feed;
    int64_t
        rejected; /* the refused input that is tried again: its row says what came of it; or 0 */
};

struct sw_service_hooks {
    void *ctx;
    sw_time (*now)(void *ctx); /* wall clock, µs */
    /* A new message, before it is committed: true when it will be sent at once, with the lease to
     * commit. */
    bool (*claim)(void *ctx, const struct sw_message_row *m, struct sw_outbox_change *lease);
    /* A message is on disk: new ones after the commit, old ones while opening. As
     * SW_OUT_FINAL, with its id alone: it has a fate, and is not to be sent any more. */
    void (*message)(void *ctx, const struct sw_outbox_row *m, bool claimed);
    /* A change asked for with a token is on disk. */
    void (*changed)(void *ctx, uint64_t token);
    /* What a case came to is on disk: for whoever subscribed. NULL: nobody can. */
    void (*said)(void *ctx, const struct sw_published_row *s);
    /* The store cannot go on: end the process without acknowledging anything more. */
    void (*fatal)(void *ctx, const char *why);
};

struct sw_service_conf {
    struct ev_loop *loop; /* NULL: synchronous, for tests and tools */
    const struct sw_backend *backend;
    const char *where;    /* path of the database */
    const char *snapshot; /* path of the snapshot, NULL: none is kept */
    const char *marks;    /* what was given is marked there (marks.c); NULL: nowhere */
    const char *key_file; /* where the key is kept; NULL: in the database, for tests */
    struct sw_service_hooks hooks;
    sw_time earliest; /* a clock that says less is wrong; 0: any may be right */
    /* The ruleset to begin with when the log is empty, else it is not wanted; taken over. NULL:
     * there is a log. */
    struct sw_ruleset *rules;
    /* Told while the log is read at start: inputs read, of how many (for sd_notify). */
    void (*progress)(void *ctx, int64_t done, int64_t total);
};

/* Opens the database, brings memory up to it (snapshot, then the rest of the log), hands over the
 * unsent messages. */
enum sw_code sw_service_open(struct sw_service **out, const struct sw_service_conf *conf,
                             struct sw_err *err) SW_MUST_USE;
/* False: no room, or days to catch up with first; source->resume() tells when to try again. A feed
 * has room for a few events in each batch, whatever others send. */
bool sw_service_push(struct sw_service *p, const struct sw_offer *offer);
/* The same of what the door itself found wrong: counted, kept and answered like any refusal. */
bool sw_service_refuse(struct sw_service *p, const struct sw_offer *offer, enum sw_refusal why,
                       const char *text);
/* Nothing more is to be done about offer->rejected; the body says who decided that, and why. */
bool sw_service_drop(struct sw_service *p, const struct sw_offer *offer);
/* Delivery's upkeep of the outbox; `token` 0: nobody waits. With `fate` (the body of an SW_IN_FATE
 * input, may be empty) both are in one commit. */
void sw_service_outbox(struct sw_service *p, const struct sw_outbox_change *c, uint64_t token,
                       struct sw_str fate);
/* Make another ruleset active, from the next input on; taken over. `why`: its origin, by, reason
 * and preview are kept; NULL: nobody said. `told` (or NULL) hears SW_ACK_STORED when it is on disk.
 * False: it is active already, and no other will be; nobody is told. */
bool sw_service_activate(struct sw_service *p, struct sw_ruleset *rules,
                         const struct sw_activation *why, const struct sw_source *told);
/* The county's time: the machine's clock, or where the log stands while that is not believed. Then
 * *off tells how far the clock is from it, else it is 0: behind (< 0) time stands and all else goes
 * on; more than a week ahead (> 0) nothing may be sent either, until an event of that time or
 * somebody confirms it. */
sw_time sw_service_clock(const struct sw_service *p, sw_time *off);
/* Somebody looked: the machine's clock is right. What was missed is gone through now. */
void sw_service_confirm_clock(struct sw_service *p);
/* After a restore: what waits may be sent. */
void sw_service_release(struct sw_service *p);
/* A told history is complete: from here on the wall clock counts. */
void sw_service_end_history(struct sw_service *p);
/* Let time pass: call at least every few seconds and after the system woke up. Goes through days
 * and due households in steps; true when there is more to do now. */
bool sw_service_pass_time(struct sw_service *p);
/* Hand the open batch to the writer now if it has room (the loop does so before it sleeps). */
void sw_service_flush(struct sw_service *p);
/* Stop taking inputs; everything offered is committed and answered before this returns, and a
 * snapshot is written. Then free. */
void sw_service_close(struct sw_service *p);

/* A text from outside as this part would keep it: without identity numbers and phones. The ids of
 * who is registered may be such texts. */
struct sw_str sw_service_veil(struct sw_service *p, struct sw_str text, struct sw_arena *arena);
/* The same of a household's id that somebody asks for. */
struct sw_str sw_service_veil_household(struct sw_service *p, struct sw_str id,
                                        struct sw_arena *arena);
/* 64 hex digits that belong to `purpose` and to the key behind this part's tokens. */
void sw_service_secret(const struct sw_service *p, const char *purpose, char out[65]);
const struct sw_engine *sw_service_engine(const struct sw_service *p);

struct sw_service_counts {
    uint64_t accepted, duplicates, rejected, later;
    uint64_t by_reason[SW_REFUSALS];
    uint64_t commits, inputs;        /* batches and inputs committed since start */
    sw_time commit_last, commit_max; /* how long the newest and the slowest commit took */
    int64_t pos;                     /* last input on disk */
    int64_t snapshot_pos;            /* 0: none */
    size_t waiting;                  /* batches not yet on disk */
    bool store_full;                 /* the store refuses to write at the moment */
    bool store_damaged;              /* something old in it cannot be read any more */
    sw_time clock_off;               /* sw_service_clock() */
    sw_time oldest_batch; /* when the oldest batch not on disk was handed over (CLOCK_MONOTONIC), 0:
                             none */
};
void sw_service_count(const struct sw_service *p, struct sw_service_counts *out);

/* ---- feeds and their publishers -------------------------------------------------------------- */

/* Of sw_offer.feed, since the start. */
struct sw_feed_counts {
    struct sw_str name;
    uint64_t accepted, duplicates, rejected, later;
    uint64_t waits;    /* how often there was no room */
    uint64_t skipped;  /* numbers that had not come when a later one did */
    uint32_t in_batch; /* offers that the open batch has taken */
};
/* A door had no room for something of this feed: counted among its `waits`. */
void sw_service_put_off(struct sw_service *p, struct sw_str feed);
/* All that have offered anything; valid until the next offer. */
const struct sw_feed_counts *sw_service_feeds(const struct sw_service *p, size_t *n);

/* Publisher 0, 1 … of those that number their events, as it is on disk; NULL: there are no more. A
 * publisher is an event's `publisher`, else its `source`. Valid until the next offer or commit. */
const struct sw_gaps_row *sw_service_gaps(const struct sw_service *p, size_t i);
/* That row's `missing`; all numbers, of whom nothing has come. */
struct sw_str sw_service_missing(const struct sw_service *p, struct sw_str feed,
                                 struct sw_str publisher);
/* What is missing below this number will never come: it is counted and logged as lost. */
void sw_service_give_up(struct sw_service *p, struct sw_str feed, struct sw_str publisher,
                        int64_t before);

#endif
