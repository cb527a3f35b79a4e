/* absence.h - finds the rows that a complete read of a subscription no longer has.
 *
 * A row is absent if two long reads lack it although they have older rows, and no read in between
 * had it. Until the second of them it is only missing. */
#ifndef UPLOADS_ABSENCE_H
#define UPLOADS_ABSENCE_H

#include "service/loop/service.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>

/* One read. It holds keys and no indexes, because the engine may be rebuilt meanwhile. */
struct sw_absence_search {
    char id[SW_MATCH_SIZE]; /* the value of SW_SUBSCRIPTION */
    struct sw_str source;
    sw_day since;            /* the first day that the read covers wholly */
    bool is_recent;          /* it is one of the frequent reads between two long ones */
    sw_time oldest;          /* the time of the read's oldest row */
    struct sw_intern listed; /* the keys of the read's rows */
    struct sw_intern unread; /* the keys of those that the parser refused */
    int64_t keyless;         /* refused rows without a key, which may be any of the absent ones */
    struct sw_intern missed; /* the hashes of the rows that were missing after the last read */
    struct sw_buf missing_keys; /* those for the next read, each followed by a space */
    uint32_t missing, searched;
    SW_ROWS(uint64_t) absent; /* the keys of their current versions */
};

/* Begins a read of a feed's subscription. `missed` is the `missing_keys` of the last read. `arena`
 * must outlive the search. */
struct sw_absence_search sw_absence_begin(struct sw_str feed, struct sw_str subscription,
                                          sw_day since, struct sw_str missed,
                                          struct sw_arena *arena);
/* Notes that the read has the row of this event or SW_ROW_UNREAD notice. Returns the event as the
 * subscription's and without its import id, or an empty text for the notice. */
struct sw_str sw_absence_note(struct sw_absence_search *s, struct sw_service *service,
                              struct sw_str event, struct sw_arena *arena);
/* Examines some more of the stored rows, after the read's last. Returns false if none were left. */
bool sw_absence_continue(struct sw_absence_search *s, const struct sw_engine *e);
/* Checks whether the parser has refused another row with this event's key. */
bool sw_absence_is_disputed(const struct sw_absence_search *s, struct sw_service *service,
                            struct sw_str event, struct sw_arena *arena);
/* Notes that the read lacks the entry of a list which this event ends. Returns true if the last
 * long read lacked it too. */
bool sw_absence_lacks_entry(struct sw_absence_search *s, const struct sw_engine *e,
                            struct sw_str ending, struct sw_arena *arena);
/* Frees the search's memory. */
void sw_absence_free(struct sw_absence_search *s);

#endif
