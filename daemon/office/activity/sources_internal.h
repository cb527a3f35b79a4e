/* sources_internal.h - reads, in order of time, the rows that several tables have gained.
 *
 * Nothing is stored for `watch`. Its place is the last key that it has read in each source. */
#ifndef OFFICE_ACTIVITY_SOURCES_INTERNAL_H
#define OFFICE_ACTIVITY_SOURCES_INTERNAL_H

#include "service/store/query.h"

/* The sources, in the order of their queries in store/cursor.h. Rows of the same instant and input
 * come in this order too, which puts a cause before its effects. */
enum sw_activity_source {
    SW_SOURCE_CALLBACKS,
    SW_SOURCE_REJECTED,
    SW_SOURCE_STEPS,
    SW_SOURCE_MESSAGES,
    SW_SOURCE_FAULTS,
    SW_SOURCE_RECOVERIES,
    SW_SOURCES
};

struct sw_activity_place {
    int64_t key[SW_SOURCES];
};

struct sw_activity_row {
    enum sw_activity_source source;
    int64_t key;
    sw_time at;
    int64_t seq; /* the input that caused it, or for a recovery the number of its review item */
    /* For a reply or report: the steps that follow, of which those with its `seq` are its effect.
     */
    const struct sw_activity_row *steps;
    size_t n_steps;
};

/* Stores in *place the place before everything that happened at the instant `from` or later. */
enum sw_code sw_activity_place_at(struct sw_query *q, sw_time from, struct sw_activity_place *place,
                                  struct sw_err *err) SW_MUST_USE;
/* Passes a page of the rows after *place to `row`, and advances *place. Sets *has_more if further
 * rows follow. Call it in a read transaction. */
enum sw_code sw_activity_read(struct sw_query *q, struct sw_activity_place *place, bool *has_more,
                              void (*row)(void *ctx, const struct sw_activity_row *r), void *ctx,
                              struct sw_err *err) SW_MUST_USE;
/* Returns a place as a cursor, in `arena`. */
struct sw_str sw_activity_cursor(const struct sw_activity_place *place, struct sw_arena *arena);
/* Reads such a cursor. Returns false if it is malformed. */
bool sw_activity_resume(struct sw_str cursor, struct sw_activity_place *place);

#endif
