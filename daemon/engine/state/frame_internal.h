/* frame_internal.h - the storage behind a frame, shared by the files that build frames. */
#ifndef ENGINE_STATE_FRAME_INTERNAL_H
#define ENGINE_STATE_FRAME_INTERNAL_H

#include "engine/state/state.h"

/* Households that have ever had an event of a stream. */
struct sw_seen {
    bool is_kept;
    SW_ROWS(uint32_t) household;
    SW_ROWS(uint64_t) bit; /* by household */
};

/* Whom a frame is about: what hosts get as their context. */
struct about {
    struct sw_engine *e;
    uint32_t number; /* of the household or area */
};

/* Parameters of one area for one day. */
struct sw_param_cache {
    sw_day day;
    bool own, changes; /* has overrides, else the county's are used; some change by time */
    struct sw_value *value;
    sw_day *until;
    struct sw_rule_set asleep; /* that day; see awake.c */
};

/* Scratch memory and caches. All of it can be rebuilt from the register and the rules. */
struct sw_frames {
    struct sw_reads *reads, *area_reads;        /* for rules about households, and about areas */
    struct sw_value facts[SW_FIELDS_MAX + 1];   /* of the current frame; the last is `members` */
    sw_day facts_until[SW_FIELDS_MAX + 1];      /* the day on which each fact next changes */
    uint8_t *fired;                             /* by rule: SW_TRUE if its hit counts */
    struct sw_rule_set candidates;              /* the rules to evaluate for the current frame */
    struct sw_param_cache base;                 /* the county's parameters */
    SW_ROWS(struct sw_param_cache) area_params; /* by area */
    struct sw_seen *seen;                       /* by stream */
    size_t n_seen;                              /* 0 if `seen` is borrowed from another engine */
};

/* ---- awake.c -------------------------------------------------------------------------------- */

/* Who sleeps under these parameters (uses the storage for facts); who does not for a
 * household with events in the streams of `present` (NULL: an area, whose rules do not sleep). */
void sw_put_to_sleep(struct sw_engine *e, struct sw_param_cache *c);
void sw_wake(struct sw_engine *e, uint32_t subject, const struct sw_param_cache *c,
             const bool *present);

/* Frees the index of households by stream, unless it is borrowed. */
void sw_seen_free(struct sw_frames *f);

#endif
