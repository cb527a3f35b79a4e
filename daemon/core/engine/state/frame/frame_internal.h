/* frame_internal.h - the storage behind a frame, which is the facts, parameters and events of one
 * subject as rules read them. It is shared by the files that build frames. */
#ifndef ENGINE_STATE_FRAME_INTERNAL_H
#define ENGINE_STATE_FRAME_INTERNAL_H

#include "core/engine/state/state.h"

/* The households that have ever had an event of one stream. */
struct sw_seen {
    bool is_indexed;
    SW_ROWS(uint32_t) household;
    /* A bitmap with one bit per household, which is set if the household has ever had an event of
     * this stream and so is in the list `household`. */
    SW_ROWS(uint64_t) bit;
};

/* The household or area that rules are being evaluated for. The callbacks that read its events
 * receive this as their context. */
struct about {
    struct sw_engine *e;
    uint32_t number; /* the household's or area's index in the register */
};

/* The parameter values on one day. */
struct sw_param_cache {
    sw_day day;
    bool changes; /* a value will change on a later day */
    struct sw_value *value;
    sw_day *until;
    /* The rules that need not be evaluated for a household that has none of the events they read,
     * because with this cache's parameter values they are then always false. */
    struct sw_rule_set pruned;
};

/* The scratch memory and caches from which rules read a subject's facts, parameters and events. All
 * of it can be rebuilt from the register and the rules. */
struct sw_frames {
    /* Which types of event are about areas, and the households' rules that read any of them. */
    bool is_area_stream[SW_STREAMS_MAX];
    struct sw_rule_set area_readers;
    /* The caches of event reads, for rules about households and for rules about areas. */
    struct sw_reads *reads, *area_reads;
    /* The facts of the subject being evaluated. A household's facts are followed by its built-in
     * variables, such as SLOT_MEMBERS. */
    struct sw_value facts[HOUSEHOLD_SLOTS];
    /* For each element of `facts`, the day on which it next changes, or SW_DAY_NEVER. */
    sw_day facts_until[HOUSEHOLD_SLOTS];
    /* For each rule, SW_TRUE if it holds for the subject being evaluated, and else SW_FALSE. */
    uint8_t *fired;
    /* The rules that are not already known to be false for the subject being evaluated. */
    struct sw_rule_set candidates;
    struct sw_param_cache params;
    /* For each type of event, the households that have such events. Area rules use this index. */
    struct sw_seen *seen;
    /* The number of event types in `seen`, the index of households by type of event. It is 0 if
     * that index is borrowed from another engine. */
    size_t n_seen;
    uint64_t *area_fingerprint; /* for memo.c, by area; 0 or NULL until it is needed */
};

/* The host of a frame whose subject has no events. */
extern const struct sw_host sw_no_events;

/* ---- expiry.c ----------------------------------------------------------------------------- */

/* Counts the events of an area whose end hour has passed today. */
uint32_t sw_expired_today(const struct sw_engine *e, uint32_t area);

/* ---- prune.c ------------------------------------------------------------------------------ */

/* Finds the rules that, with the parameter values in `c`, are false for every household that has
 * none of the events they read, and stores them in c->pruned so that they can be skipped.
 * Invalidates the data that sw_frame_for() last prepared for evaluating a subject. */
void sw_prune_rules(struct sw_engine *e, struct sw_param_cache *c);
/* Starts the set for sw_frame_candidates() with the rules that are not pruned. None are for an
 * area. The caller adds the rules that read the household's events. */
void sw_candidates_begin(struct sw_engine *e, uint32_t subject, const struct sw_param_cache *c);
/* Completes the candidates with the rules that have a hit, and those that refer to one. */
void sw_add_hit_candidates(struct sw_engine *e, uint32_t subject);

/* Frees `seen`, the index of households by type of event, unless it belongs to another engine. */
void sw_seen_free(struct sw_frames *f);

#endif
