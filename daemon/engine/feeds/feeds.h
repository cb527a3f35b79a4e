/* feeds.h - what departments owe us, and events that wait for somebody. Private to engine. */
#ifndef ENGINE_FEEDS_H
#define ENGINE_FEEDS_H

#include "engine/cases/cases.h"
#include <shouwang/engine/warnings.h>

enum { BATCHES_KEPT = 12, AMOUNTS_PER_DECADE = 8, AMOUNT_STEPS = 13 * AMOUNTS_PER_DECADE };

/* What a batch said of itself, and what came. Amounts in fen. */
struct sw_batch {
    uint64_t period;
    int64_t sum_told, sum;
    uint32_t told, rows, known;
    sw_day day;
    bool has_sum;
    uint8_t pad[7];
};

/* What is known of a feed. */
struct sw_feed_watch {
    sw_day heard;                     /* the last day it sent something, 0: never */
    sw_day known;                     /* the first day it was looked for */
    uint32_t rows;                    /* new events since its last batch */
    uint32_t n;                       /* batches ever closed */
    int64_t sum;                      /* of those events */
    sw_time again;                    /* a restore lost what it sent after this; 0: nothing */
    sw_day trouble[SW_FEED_TROUBLES]; /* since when; 0: not */
    uint32_t times;                   /* SW_FEED_AMOUNTS: how many times the usual */
    uint16_t fresh;                   /* troubles nobody was told of yet, one bit each */
    bool is_less;                     /* SW_FEED_AMOUNTS: a fraction of the usual instead */
    uint8_t pad[5];
    struct sw_batch batch[BATCHES_KEPT]; /* a ring, the newest at (n - 1) % BATCHES_KEPT */
};

/* Amounts of one stream in steps of a ratio: how the batch in hand looks, and how the last looked.
 */
struct sw_amounts {
    uint32_t seen[AMOUNT_STEPS];
    uint8_t median[BATCHES_KEPT]; /* a ring of steps */
    uint32_t n;                   /* medians ever noted */
};

enum { PARKED_MAX = 10000, PARKED_BYTES_MAX = 16 << 20 };

/* One event that waits. */
struct sw_parked {
    char *body;       /* its text; owner: this */
    uint64_t key;     /* of (source, id): what makes a repeat a repeat, for the same subject */
    uint64_t subject; /* hash of the subject as it was named */
    uint64_t waits;   /* hash of who is missing */
    uint64_t person;  /* hash of who is registered otherwise (SW_DOUBT_DIFFERS), else 0 */
    uint64_t task;    /* hash of the subject and the type; 0: nobody was asked to look */
    uint64_t told;    /* what its source says of the person (sw_told_of()); 0: of no person */
    sw_time arrived;
    uint32_t n;      /* bytes of the body */
    uint8_t refused; /* enum sw_refusal: whoever it waited for came, and it did not fit; else 0 */
    bool withdrawn;  /* taken back while it waited */
    uint8_t doubt;   /* enum sw_doubt */
    uint8_t pad[1];
};

enum { IMPORT_DAYS = 90 }; /* a file can be retracted for this long */

/* A file of events that was imported. */
struct sw_import {
    uint64_t id;           /* sw_import_id() as a number */
    sw_time at, retracted; /* retracted: 0 if it was not */
    uint32_t events;       /* that were new, including those that wait for a registration */
    uint32_t type;         /* of its first event; a text number, as are the next two */
    uint32_t by, reason;   /* of the retraction; SW_NONE */
};

/* In the order in which a retraction undoes them. */
enum sw_import_effect { IMPORT_ADDED, IMPORT_REVERSED, IMPORT_CLOSED_BATCH };

/* What a file did to the record with one key. */
struct sw_import_row {
    uint64_t key;
    uint32_t subject;
    uint16_t file;   /* index */
    uint16_t effect; /* enum sw_import_effect */
};

/* A whole list that a file closed, and the list that was in force before it. */
struct sw_import_list {
    uint32_t file, type; /* index; text number of the stream's name */
    sw_day period;
    uint32_t stated;
    struct sw_full_list before;
};

struct sw_imports {
    SW_ROWS(struct sw_import) file; /* the oldest first */
    SW_ROWS(struct sw_import_row) row;
    SW_ROWS(struct sw_import_list) list;
};

/* ---- imports.c ------------------------------------------------------------------------------ */

void sw_imports_free(struct sw_imports *m);
/* Counts a new event, stored or parked, for the file it came in. Like the next two, it does nothing
 * for an event without an import id. */
void sw_import_count(struct sw_engine *e, const struct sw_envelope *env);
/* Records that a counted event went into a history. */
void sw_import_record(struct sw_engine *e, const struct sw_envelope *env,
                      const struct sw_event *ev);
/* Records that a file closed a batch. `before`: sw_full_list_in_force() before it did. */
void sw_import_record_batch(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_batch_told *told, const struct sw_full_list *before);
/* Applies "import.retract" about import/ID. The subjects are evaluated by the ticks that follow. */
enum sw_verdict sw_import_retract(struct sw_engine *e, const struct sw_envelope *env);

/* ---- batches.c ------------------------------------------------------------------------------ */

/* An event of a feed was kept: it counts for the batch in hand. */
void sw_batch_count(struct sw_engine *e, const struct sw_event *ev);
/* False: this batch was closed by this very event before. */
bool sw_batch_close(struct sw_engine *e, const struct sw_batch_told *told);
enum sw_verdict sw_refusals_apply(struct sw_engine *e, const struct sw_input *in);
/* A new day: who is silent or late. */
void sw_feeds_pass_day(struct sw_engine *e);
/* Tell the county of troubles that nobody was told of yet. */
void sw_feeds_tell(struct sw_engine *e);
/* What is wrong, in words for people; in `arena`. */
struct sw_str sw_feed_trouble_text(const struct sw_engine *e, uint32_t feed,
                                   enum sw_feed_trouble what, struct sw_arena *arena);
/* Whether a feed's rows are all there. */
void sw_judge_short(struct sw_engine *e, uint32_t feed);

/* ---- full_lists.c
 * -------------------------------------------------------------------------------- */

/* The day the case is to speak of: on which it happened, or on which a statement was made. */
sw_day sw_said_on(const struct sw_engine *e, const struct sw_event *ev);
/* The event was recorded in `h`: what it replaces gives way. False: nothing that anybody can read
 * has changed. *gone says what the case is to say. */
bool sw_replace(struct sw_engine *e, const struct sw_event *ev, struct sw_history *h,
                enum sw_gone *gone);
/* A row is here, in a history or parked: perhaps the last one of its list. */
void sw_full_list_row(struct sw_engine *e, const struct sw_event *ev);
/* A whole list was closed; false: it says nothing new. */
bool sw_full_list_told(struct sw_engine *e, const struct sw_batch_told *told);
/* So many of a batch's rows have to come, by what the feed declares as `missing`. */
uint32_t sw_rows_needed(const struct sw_feed *f, uint32_t told);
/* "difference.settle": it is listed no more (lists/differences.c). */
enum sw_verdict sw_difference_settle(struct sw_engine *e, const struct sw_envelope *env);

/* ---- parked.c ------------------------------------------------------------------------------- */

void sw_parked_free(struct sw_engine *e);
/* Keep an event that was refused only for want of ev->missing. */
enum sw_verdict sw_park(struct sw_engine *e, struct sw_str body, const struct sw_envelope *env,
                        const struct sw_event *ev);
/* An event takes back another one of its subject, which may be parked. */
void sw_parked_withdraw(struct sw_engine *e, const struct sw_envelope *env, uint64_t reverses);
/* A household or person was registered or changed (`env`), and had the identity number `before`
 * (SW_NONE: none): what waited for them takes effect, in order of arrival, and is judged once. */
void sw_unpark(struct sw_engine *e, const struct sw_envelope *env, uint32_t before);
/* The county has decided who somebody is, or that it is nobody: changed->match. */
void sw_unpark_match(struct sw_engine *e, const struct sw_changed *changed);
/* "parked.drop": an event that waits, or all that say the same of a person, wait no longer. */
enum sw_verdict sw_parked_drop(struct sw_engine *e, const struct sw_envelope *env);
/* Removes the waiting events that came in the file with this import id. */
void sw_parked_retract(struct sw_engine *e, struct sw_str import);
/* The event's text again; valid as long as the arena. False: it is none, which is a bug. */
bool sw_parked_read(struct sw_engine *e, const struct sw_parked *p, struct sw_envelope *env);
/* The number by which lists and parked.drop call an event. */
uint64_t sw_parked_number(const struct sw_engine *e, const struct sw_parked *p);
/* Nobody has decided yet who it is about. */
bool sw_parked_is_open(const struct sw_engine *e, const struct sw_parked *p);

/* ---- rows.c --------------------------------------------------------------------------------- */

void sw_keep_parked(struct sw_engine *e, const struct sw_parked *p, bool gone);

/* ---- warnings.c ----------------------------------------------------------------------------- */

enum sw_warning_why { WARNING_REVIEW, WARNING_UNKNOWN, WARNING_AMBIGUOUS };

struct sw_warning {
    uint64_t key, full, identifier; /* sw_event_key() of its source and its three digests */
    sw_time at;
    sw_day day;
    uint32_t number;      /* on the list; 0: it needs no review */
    uint32_t area, areas; /* the first of the areas that need a review, and how many there are */
    uint8_t why;          /* enum sw_warning_why */
    bool is_done;
    char name[SW_WARNING_LETTERS + 1];
    char feed[64];
    char text[192];
};

struct sw_warnings {
    SW_ROWS(struct sw_warning) recent; /* the oldest first */
    uint32_t last_number;
};

/* Remembers a recorded event over an area if it is part of an alert, and lists it if need be. */
void sw_warning_arrived(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev);
/* Applies SW_WARNING_UNMATCHED or SW_WARNING_DONE. */
enum sw_verdict sw_warning_apply(struct sw_engine *e, const struct sw_envelope *env);
bool sw_warning_is_listed(const struct sw_engine *e, const struct sw_warning *w);

#endif
