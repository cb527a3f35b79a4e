/* reads_internal.h - the run-time state and the result cache of queries over events ("stream
 * reads"), shared by read.c, fold.c and eval.c. Private to lang. */
#ifndef LANG_READS_INTERNAL_H
#define LANG_READS_INTERNAL_H

#include "core/lang/code_internal.h"

/* The cached result of one stream read (a query over events), and the first day on which it may
 * change. */
struct cached {
    /* The value of sw_reads.epoch when this result of a query over events was cached. The result is
     * valid only while the two are equal. */
    uint32_t epoch;
    sw_day horizon;
    struct sw_value value;
};

/* The cached value of one macro or let. */
struct cached_macro {
    struct cached is;
    /* The missing data that its computation met, which every user has to report again. */
    uint32_t n_missing, missing[SW_MISSING_MAX];
};

/* The result of a stream read for any subject without events in its stream. */
struct empty_read {
    bool is_known;
    uint16_t stream;
    struct sw_value value;
};

struct span {
    int64_t in, out; /* A span of days runs from `in` up to, but not including, `out`. */
};

enum { YEAR_SLOTS = 128, DAYS_PER_YEAR_SLOT = 16 };

struct sw_reads {
    /* The cached result of each query over events, indexed like the table of queries,
     * sw_lang.read. */
    struct cached *at;
    struct empty_read *empty; /* indexed likewise; filled in when such a subject is first met */
    size_t n;
    uint32_t epoch;
    /* The cached values of macros and lets, indexed like sw_lang.macro. They belong to `frame`,
     * the one last passed to sw_frame_begin(); any other frame computes its own. */
    struct cached_macro *macro;
    size_t n_macros;
    const struct sw_frame *frame;
    /* Holds the records and groups of events that queries create, until sw_reads_reset() clears the
     * cache. */
    struct sw_arena arena;
    /* The unknown fields of records that were read; see sw_frame_lacked(). */
    const struct sw_value *lacked[64];
    size_t n_lacked;
    /* The calendar years of recently used days. They outlast sw_reads_reset(). */
    struct span years[YEAR_SLOTS];
};

/* Invalidates all cached results and releases the memory that they refer to. */
void sw_reads_reset(struct sw_reads *r);

/* The running state of one aggregate over events, such as sum() or count(), while events are added
 * to it. */
struct gather {
    /* Number of events that were added to the aggregate, excluding those whose conditions gave
     * unknown or an error. */
    uint32_t n;
    /* The aggregate's result over the events added so far: their sum, minimum, maximum or latest
     * value. */
    struct sw_value value;
    /* Bool true while the aggregate is certain; otherwise the unknown or error value that will be
     * its result. */
    struct sw_value doubt;
    /* The different values that the events have had so far, if the aggregate is distinct(). */
    struct sw_value *seen;
    size_t n_seen, cap_seen;
    sw_day last;
};

struct group;
struct ends;

/* The state of one stream read (a query over events) while it is being evaluated. */
struct reading {
    struct sw_frame *frame;
    struct sw_reads *reads;
    const struct read *read;
    sw_day horizon;
    /* If the query groups its events by month: the month of today, and that of the event being
     * added, each as year * 12 + month - 1. */
    int32_t month, month_then;
    /* The first days of that event's month, of the next, and of the one in which it stops counting.
     * Events come in order of their days, so most share these with the one before. */
    sw_day month_first, month_next, month_out;
    /* The accumulator for all selected events, used if the query does not group them. */
    struct gather all;
    struct ends *ends;   /* the other stream's events for each unless() and up_to() */
    struct group *group; /* The groups of events, if the query uses by_month(). */
    size_t n_groups;
};

/* Records that the result of the query being evaluated may change on `day`. Days up to and
 * including today are ignored. */
void sw_reading_changes_on(struct reading *g, int64_t day);
/* Returns the value that the cursor's current event contributes to the aggregate `f`, or bool true
 * if the aggregate has no argument. */
struct sw_value sw_reading_value(struct reading *g, const struct folding *f,
                                 const struct sw_cursor *c);
/* Sets the refund at the cursor against the open costs of up_to(), and returns how much of `fen`
 * has gone to costs that count today. */
int64_t sw_reading_repay(struct reading *g, const struct sw_cursor *c, int64_t fen);

/* Prepares the query `g` for adding events to its aggregate, such as a sum or a count. `months` is
 * the number of months if the query groups its events with by_month(), and otherwise 0. */
void sw_fold_begin(struct reading *g, uint32_t months);
/* Adds the cursor's current event to the query's aggregate; events must be added in order of day.
 * `doubt` is the value true if the event definitely satisfies the query's conditions, or else the
 * unknown or error value that leaves this open. */
void sw_fold_add(struct reading *g, const struct sw_cursor *c, struct sw_value doubt);
/* Finishes aggregating and returns the result of the query over events, which may be unknown or an
 * error. */
struct sw_value sw_fold_end(struct reading *g);

#endif
