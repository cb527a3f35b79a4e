/* work.h - divides what the engine does on its own into pieces that can be set aside. */
#ifndef ENGINE_STATE_WORK_H
#define ENGINE_STATE_WORK_H

#include "core/engine/state/set_aside.h"

struct sw_review_item;
struct sw_reviews;

/* The kinds of work, which are the lowest byte of a stored key. */
enum sw_work_kind {
    WORK_NONE,
    WORK_INPUTS = SW_WORK_INPUTS,
    /* For these four, `which` is a subject. */
    WORK_EVALUATION,
    WORK_DEADLINE,
    WORK_NOTICE,
    WORK_RECORD, /* writing a case cannot be skipped, so the three above are blamed in turn */
    WORK_TEXT,   /* the notices of one kind that concern no case */
    WORK_TIMER,  /* a timer of the whole county */
    WORK_DAILY,  /* one of the jobs at midnight */
    /* The check for emergencies of the subject `which`, whose evaluation is set aside. */
    WORK_EMERGENCY,
    WORK_PREPARATION /* filling the memo, between two inputs */
};

struct sw_work {
    enum sw_work_kind kind;
    uint64_t which;
};

/* A copy of a review item that sets work aside. Unlike the table of all items, the list of these is
 * short, and does not move during a piece of work. */
struct sw_work_item {
    uint64_t key;
    uint32_t number;
    bool waits;
};

/* Returns the key of a piece of work. It is positive as a signed number too. */
uint64_t sw_work_key(const struct sw_engine *e, struct sw_work work);
/* Returns the subject that the work with this key concerns, or SW_NONE. Scans all subjects. */
uint32_t sw_work_subject(const struct sw_engine *e, uint64_t key);
/* Notes that a piece of work begins. Returns false instead if the caller has to skip it. */
bool sw_work_begin(struct sw_engine *e, enum sw_work_kind kind, uint64_t which);
/* Notes that no piece of work is in progress. */
void sw_work_end(struct sw_engine *e);

#endif
