/* evaluate_internal.h - the state of the part of the engine that evaluates rules for subjects,
 * shared by the files of this folder. */
#ifndef ENGINE_EVALUATE_INTERNAL_H
#define ENGINE_EVALUATE_INTERNAL_H

#include "core/engine/evaluate/evaluate.h"
#include "core/engine/evaluate/received.h"
#include "core/engine/evaluate/sweep.h"

/* A version that an alerting rule has had; see rollbacks.c. */
struct sw_past_version {
    uint64_t rule; /* a hash of the rule's name */
    uint64_t version;
    sw_time until;
};

struct sw_evaluator {
    /* For each feed, the last day on which it sent data. */
    SW_ROWS(sw_day) heard;
    SW_ROWS(struct sw_received) received; /* by stream */
    /* The day of the last change of rules or upgrade of the program, or SW_DAY_NEVER if there was
     * none. */
    sw_day rules_since;
    SW_ROWS(struct sw_past_version) past; /* oldest first */
    sw_time undone_since;                 /* see sw_undone_since() */
    bool may_pause;                       /* see sw_rollback_may_pause() */
    /* True if new and withheld tasks have to be counted again, to detect a rule that creates too
     * many. */
    bool tasks_changed;
    /* The numbers of evaluations, and of conditions that failed at run time, since the daemon
     * started. */
    uint64_t evaluations, rule_errors;
};

/* Checks whether a subject has a level or an open case. Only then are its points kept in order to
 * measure their growth, both when a rule ends (hits.c) and in the database (rows.c). */
static inline bool sw_has_level_or_case(const struct sw_subject *st)
{
    return st->level > 0 || st->has_open_case;
}

/* ---- level.c --------------------------------------------------------------------------------- */

/* Updates the subject's level from its current hits. */
void sw_level_update(struct sw_engine *e, uint32_t subject);

/* ---- own_events.c ---------------------------------------------------------------------------- */

/* Puts a persisted event of the engine back into the household's history during replay. Ignores the
 * row if its household or stream no longer exists. */
void sw_own_event_load(struct sw_engine *e, const struct sw_own_event *row);

/* ---- sweep.c --------------------------------------------------------------------------------- */

/* Returns the subject's frame, with its current hits and the first of s->values. */
struct sw_frame *sw_sweep_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject,
                                const struct sw_rule_set *rules);

#endif
