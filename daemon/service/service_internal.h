/* service_internal.h - what service.c, open.c and snapshot.c share. Private to store. */
#ifndef STORE_PART_INTERNAL_H
#define STORE_PART_INTERNAL_H

#include <ev.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/base/ranges.h>
#include <shouwang/service/service.h>

enum { PIPELINE = 2 }; /* batches with the writer: one being committed, one waiting its turn */

#define ROWS(type)                                                                                 \
    struct {                                                                                       \
        type *at;                                                                                  \
        size_t n, cap;                                                                             \
    }

struct waiter {
    const struct sw_source *source;
    uint64_t token;
    struct sw_ack ack;
};

/* One transaction in the making, then with the writer, then spare. Owner: the loop's thread; the
 * writer's thread only reads `commit` and what it points to. */
struct batch {
    struct sw_service *service;
    struct batch *next; /* in the list of spare ones */
    struct sw_commit commit;
    struct sw_arena arena; /* bodies and texts below */
    struct sw_effects fx;
    ROWS(struct sw_input) inputs;
    ROWS(struct sw_outbox_change) outbox;
    ROWS(struct sw_rejected_row) rejected;
    ROWS(struct waiter) waiters;
    ROWS(uint64_t) tokens;
    ROWS(uint32_t) evaluated; /* households, by its events */
    bool defers;              /* some of them wait for the end of the batch */
    ROWS(bool) claimed;       /* one per message in fx */
    ROWS(struct sw_bundle_row) bundles;
    struct sw_sweep sweep;
    bool sweeps;
    ROWS(struct sw_activation) activations;
    ROWS(struct sw_gaps_row) gaps; /* made when it is handed over, … */
    bool has_gaps;                 /* … if any have changed */
    int64_t
        reserves; /* case numbers below this one are marked as given before it, 0: no new ones */
};

/* Of one publisher. */
struct gaps {
    struct sw_gaps_row row; /* as it is on disk, with `text` behind it */
    struct sw_buf text;
    struct sw_ranges missing; /* and with the batches under way */
    int64_t lost;
    bool is_changed; /* by the open one */
};

/* How a feed's events fared since the start. */
struct lately {
    struct sw_str feed;
    uint64_t events;
    uint64_t refused; /* of the last 64, a bit each */
    bool has_jumped;  /* many were, since time passed last */
};

struct sw_service {
    struct sw_service_conf conf;
    void *handle; /* of the backend */
    struct sw_lease lease;
    struct sw_writer *writer;
    struct sw_engine *engine;
    struct sw_ruleset *next_rules; /* to become active with the next input */
    struct sw_activation next;     /* why */
    const struct sw_source *next_told;
    struct sw_arena next_texts; /* of that */
    struct batch *open, *spare;
    size_t with_writer;
    int64_t applied_pos, handed_pos, pos; /* in memory, handed to the writer, on disk */
    sw_time now;        /* of the last input; or of a clock that is to be believed */
    int64_t marked_pos; /* as last written to the marks */
    int64_t reserved;   /* case numbers below this one may have been given */
    int clock_is;       /* as last told: behind the log's time (-1), right, far ahead of it (1) */
    bool closing, dead;
    sw_day swept;     /* the month whose old rows are gone, by its first day; 0: none yet */
    int64_t swept_to; /* of this month: up to where */
    int64_t gone;     /* rows that the log does not have any more, and memory does */
    struct sw_reading *reading; /* of the county anew, beside everything else; NULL: none */
    bool reads_anew;            /* the log has less than memory, as soon as nothing is under way */
    char *order;                /* to erase somebody, NULL: none; who gave it: */
    struct sw_offer ordered;
    ROWS(const struct sw_source *) turned_away;
    struct sw_service_counts counts;
    ROWS(struct lately) lately;
    ROWS(struct sw_feed_counts) feeds;
    ROWS(struct gaps) gaps;
    struct sw_arena names; /* of both */
    struct sw_arena offer; /* what is made of the offer in hand */

    /* snapshots */
    int child; /* pid, 0: none */
    int64_t child_pos, snapshot_pos;
    bool child_done; /* the file is complete; waits for the log to reach child_pos */
    sw_time snapshot_at;
    int64_t snapshot_began; /* seconds of the steady clock */

    ev_prepare prepare; /* hand over the open batch before the loop sleeps */
    ev_timer second;    /* let time pass */
    ev_idle busy;       /* more due households: do not sleep */
    ev_child reaper;
};

struct sw_refused {
    enum sw_refusal why;
    struct sw_err err;
};

/* ---- clock.c -------------------------------------------------------------------------- */

/* The county's time now: see sw_service_clock(). */
sw_time sw_service_now(const struct sw_service *p);
/* The time an input counts at; false: it cannot be taken now (and was answered). */
bool sw_service_time_of(struct sw_service *p, const struct sw_offer *o, sw_time *now);
/* It says a day that is still to come here, which may well be today. */
bool sw_service_is_ahead(struct sw_service *p, const struct sw_offer *o, enum sw_refusal why);
/* Bring the engine to `now`: each midnight and each timer before it, in order, until nothing is due
 * any more. So an input always meets a county that has caught up, and what comes of it does not
 * depend on how fast the clock ticked. False: there is more to do, after a look at the sockets. */
bool sw_service_catch_up(struct sw_service *p, sw_time now);

/* ---- feeds.c ------------------------------------------------------------------------- */

struct sw_feed_counts *sw_service_feed(struct sw_service *p, struct sw_str name);
/* The open batch takes another of its inputs, full or not; and another batch is opened. */
bool sw_service_has_share(const struct sw_feed_counts *f);
void sw_service_share_anew(struct sw_service *p);
/* False: its feed may not say this, and was answered. The body may become another, in `arena`; *env
 * is filled where there is a feed or a number. */
bool sw_service_admits(struct sw_service *p, struct sw_offer *o, struct sw_envelope *env,
                       struct sw_arena *arena);

/* ---- gaps.c -------------------------------------------------------------------------- */

/* The open batch has the last word on this offer, which may have a number; `event`: it, veiled. */
void sw_service_gaps_note(struct sw_service *p, const struct sw_offer *o,
                          const struct sw_json *event);
void sw_service_gaps_put(struct sw_service *p, struct batch *b); /* before it is handed over */
void sw_service_gaps_committed(struct sw_service *p, const struct batch *b);
void sw_service_gaps_recall(void *service, const struct sw_gaps_row *row);
void sw_service_gaps_free(struct sw_service *p);

/* ---- rejected.c ----------------------------------------------------------------------- */

/* Counted, and a row of the open batch; returns its text for people. */
struct sw_str sw_service_keep_refused(struct sw_service *p, const struct sw_offer *o,
                                      const struct sw_refused *refused);
/* The last word on an offer. */
void sw_service_note_verdict(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind);
/* The engine has caught up with `now`: it hears of which feeds much is refused, or little again. */
void sw_service_tell_refusals(struct sw_service *p, sw_time now);

/* ---- marks.c ------------------------------------------------------------------------- */

/* After the log was read: an older database may have been put back. */
void sw_service_check_marks(struct sw_service *p);
void sw_service_end_marks(struct sw_service *p); /* everything is on disk */
/* Numbers of new cases are marked as given before they are committed: by the writer, for it takes
 * until the file is on disk. */
void sw_service_reserve(struct sw_service *p, struct batch *b);
void sw_service_before_commit(void *ctx, void *job);

/* Whom an older database knows that was put back, though they were erased, is erased again. */
enum sw_code sw_service_check_erased(struct sw_service *p, struct sw_err *err);

/* ---- erase.c ------------------------------------------------------------------------- */

/* An order that can be carried out, as soon as everything before it is on disk. */
void sw_service_erase_soon(struct sw_service *p, const struct sw_offer *o);
/* What waits for nothing to be under way, if nothing is: that order, or another engine. None that
 * was asked for before may be used afterwards. */
void sw_service_when_still(struct sw_service *p);
/* Delivery is told that the message is final on disk. */
void sw_service_withdraw(struct sw_service *p, struct sw_str message);
/* Repairs a database in which version 0.2.0 left rows of an erased household, and loads the county.
 * p->engine holds the facts that a failed load has read. Returns SW_EBAD, with *err as it was, if
 * that is not the damage. */
enum sw_code sw_service_finish_erasure(struct sw_service *p, struct sw_err *err);
/* `marked`: a line each, hash and seconds since 1970. Before there is a writer. */
enum sw_code sw_service_erase_again(struct sw_service *p, struct sw_str marked, struct sw_err *err);

/* ---- retention.c -------------------------------------------------------------------------- */

/* Old rows of the log go, some at a time; true: call again. */
bool sw_service_forget_old(struct sw_service *p);
void sw_service_swept(struct sw_service *p, const struct sw_sweep *w);
/* The engine that was read meanwhile takes the place of the one there is. */
enum sw_code sw_service_take_reading(struct sw_service *p, struct sw_err *err);
void sw_service_end_reading(struct sw_service *p); /* nobody wants it any more */

/* ---- open.c -------------------------------------------------------------------------- */

/* The engine, as the database has the county. *lived: decisions were not kept yet, and were made
 * once more. */
enum sw_code sw_service_read_county(struct sw_service *p, bool *lived, struct sw_err *err);
/* Loads the county from the backend's `reader` into a new engine, without a snapshot. *out is NULL
 * on failure. */
enum sw_code sw_service_load(struct sw_service *p, void *reader, struct sw_engine **out,
                             struct sw_err *err);

/* ---- service.c ------------------------------------------------------------------------------- */

/* Without a loop nobody else hands batches over. */
void sw_service_touch(struct sw_service *p);
void sw_service_flush_in_turn(
    struct sw_service *p); /* once the writer is free, or the batch full */
/* A ruleset that waits becomes active before the next input, at that input's time. */
void sw_service_activate_waiting(struct sw_service *p, sw_time now);
/* Evaluates the households that wait for the end of the open batch, if there are any. */
void sw_service_evaluate_deferred(struct sw_service *p);
/* Answers to an offer: never, and not now. */
void sw_service_reject(struct sw_service *p, const struct sw_offer *o,
                       const struct sw_refused *refused);
void sw_service_later(struct sw_service *p, const struct sw_offer *o, const char *why);
/* Who was turned away may come again. */
void sw_service_resume_sources(struct sw_service *p);
enum sw_verdict sw_service_apply(struct sw_service *p, enum sw_input_kind kind, sw_time now,
                                 struct sw_str body, struct sw_refused *refused);
/* The same of what we say ourselves, which is never refused. */
void sw_service_tell(struct sw_service *p, enum sw_input_kind kind, sw_time now,
                     struct sw_str body);
/* What stays in a text beside what is no identity number and no phone. */
enum sw_veil_for {
    SW_VEIL_WHOLLY,
    SW_VEIL_EVENT, /* the phone of a cadre who is being registered, and households' ids */
    SW_VEIL_ID,    /* a household's id alone */
    SW_VEIL_REPLY  /* the phone a registered cadre wrote from */
};
/* Without identity numbers, phones of households and names of persons; lives as `text` or `arena`.
 */
struct sw_str sw_service_veiled(struct sw_service *p, enum sw_veil_for what, struct sw_str text,
                                struct sw_arena *arena);
/* Returns the token under which the registry would hold a person's name. */
struct sw_str sw_service_name_token(void *service, struct sw_str name, struct sw_arena *arena);
/* A veiled reply in which codes of households stand for the names that were asked for. */
struct sw_str sw_service_unnamed(struct sw_service *p, struct sw_str reply, struct sw_arena *arena);
struct sw_writer_events sw_service_writer_events(struct sw_service *p);
struct batch *sw_service_first_batch(struct sw_service *p);
void sw_batch_free(struct batch *b);
void sw_service_more_to_do(struct sw_service *p);     /* let time pass as soon as the loop turns */
bool sw_service_has_open(const struct sw_service *p); /* something waits in the open batch */
/* After a commit: start, publish or leave alone. */
void sw_service_snapshot_step(struct sw_service *p);
void sw_service_snapshot_end(struct sw_service *p);
/* There is none any more, nor one under way, also after a power cut. */
enum sw_code sw_service_snapshot_drop(struct sw_service *p, struct sw_err *err);

#endif
