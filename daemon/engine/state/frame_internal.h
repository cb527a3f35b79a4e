/* frame_internal.h - the storage behind a frame, shared by the files that build frames. */
#ifndef ENGINE_STATE_FRAME_INTERNAL_H
#define ENGINE_STATE_FRAME_INTERNAL_H

#include "engine/state/state.h"

/* The households that have ever had an event of one stream. */
struct sw_seen {
    bool is_indexed;
    SW_ROWS(uint32_t) household;
    SW_ROWS(uint64_t) bit; /* the same set as a bitmap, indexed by household */
};

/* The subject of a frame. The callbacks that read streams receive it as their context. */
struct about {
    struct sw_engine *e;
    uint32_t number; /* the household's or area's index in the register */
};

/* The parameter values of one area on one day. */
struct sw_param_cache {
    sw_day day;
    /* `own` is set if the area has overrides; otherwise the county's cache is used. `changes` is
     * set if a value will change on a later day. */
    bool own, changes;
    struct sw_value *value;
    sw_day *until;
    struct sw_rule_set pruned; /* rules that are false without events; see prune.c */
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

/* ---- prune.c ------------------------------------------------------------------------------ */

/* Finds the rules that, with these parameter values, are false for every household that has none of
 * the events they read. Stores them in the cache. Invalidates the current frame. */
void sw_prune_rules(struct sw_engine *e, struct sw_param_cache *c);
/* Computes the candidate rules of the current frame. `present` shows, by stream, whether the
 * household has any event. It is NULL for an area, whose rules are never pruned. */
void sw_find_candidates(struct sw_engine *e, uint32_t subject, const struct sw_param_cache *c,
                        const bool *present);

/* Frees the index of households by stream, unless it is borrowed. */
void sw_seen_free(struct sw_frames *f);

#endif
