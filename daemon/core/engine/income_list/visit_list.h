/* visit_list.h - the visits that the income list suggests: how many, to whom, and for what. */
#ifndef ENGINE_INCOME_LIST_VISIT_LIST_H
#define ENGINE_INCOME_LIST_VISIT_LIST_H

#include "core/engine/cases/visits.h"
#include "core/engine/notify/notify.h"

/* ---- visit_capacity.c --------------------------------------------------------------------- */

/* What a township's visit budget leaves for the income list this week. */
struct sw_visit_capacity {
    uint32_t township;
    uint32_t n_villages; /* 0 until it has been computed */
    uint32_t visits;
};

/* Returns a village's part of its township's capacity, up to `most` and including list visits that
 * were already made. Stores in *turn a count that grows by that part every week. Households must
 * live in the village. *capacity caches the last township, and begins as zeros. */
uint32_t sw_visit_share(const struct sw_engine *e, uint32_t village, uint32_t most,
                        struct sw_visit_capacity *capacity, uint64_t *turn);

/* ---- visit_purpose.c ---------------------------------------------------------------------- */

/* The reasons for a visit, the most pressing first. */
enum sw_purpose { PURPOSE_FELL, PURPOSE_CLAIM, PURPOSE_MISSING, PURPOSE_LOW, PURPOSE_NONE };

/* Returns a sentence for the visitor, in the view's arena, if the household has this reason for a
 * visit on the view's day. Returns an empty text otherwise. */
struct sw_str sw_purpose_text(struct sw_engine *view, uint32_t household, enum sw_purpose purpose);

/* ---- visit_list.c ------------------------------------------------------------------------- */

/* Once this many households are ranked for one person, further villages are left out. */
enum { WEEK_HOUSEHOLDS_MAX = 2000 };

/* The parts of a village's list, in their order. */
enum sw_income_group {
    GROUP_UNSUPPORTED, /* gets no regular support, so nobody may know of its need */
    GROUP_SUPPORTED,   /* the rules' macro `supported` says that somebody looks after it */
    GROUP_WANTED,      /* the income is unknown, and SW_INCOME_UNKNOWN_RULE asks for it */
    GROUP_UNKNOWN      /* the income is unknown */
};

struct sw_ranked {
    uint32_t household;
    enum sw_income_group group;
    struct sw_str id;
    int part;       /* the first key of the order; by default the group */
    int64_t amount; /* the second key, in yuan per head */
    bool is_near, is_below;
    enum sw_purpose purpose; /* why the team is asked to visit the household this week */
    uint32_t rank, of; /* its place in the village, from 1, and the number of households there */
};

struct sw_village_ranking {
    SW_ROWS(struct sw_ranked) all;
    struct sw_visit_capacity capacity;
};

/* Replaces r->all by the ranked households that live directly in the area. Resets the view's
 * arena. */
void sw_village_rank(struct sw_engine *view, uint32_t area, struct sw_village_ranking *r);
/* Computes into the view's memo what sw_village_rank() needs of one household. */
void sw_income_list_prepare(struct sw_engine *view, uint32_t household);
/* Sorts r->all by part, amount and id, and numbers the entries. */
void sw_ranks_assign(struct sw_village_ranking *r);
/* Returns why the income list suggests the household this week. */
enum sw_purpose sw_suggested_purpose(const struct sw_engine *e, uint32_t household);

#endif
