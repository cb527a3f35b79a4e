/* evaluate_internal.h - the state of the part of the engine that evaluates rules for subjects,
 * shared by the files of this folder. */
#ifndef ENGINE_EVALUATE_INTERNAL_H
#define ENGINE_EVALUATE_INTERNAL_H

#include "core/engine/evaluate/evaluate.h"
#include "core/engine/evaluate/sweep.h"

/* The shadow ruleset: the rules that were active before the last change. See shadow.c. */
struct sw_shadow {
    /* Evaluates the shadow rules, with its own hits and levels. It is NULL if there is no shadow
     * ruleset. */
    struct sw_engine *engine;
    char rules[65]; /* the shadow ruleset's digest, or empty */
    sw_day since;   /* the day on which the shadow ruleset stopped being the active one */
    /* The shadow ruleset's rule files, packed into one buffer for saving in snapshots. */
    struct sw_buf texts;
    struct sw_rule_set own; /* the shadow rules that have no equivalent active rule */
    /* For each active rule, the index of the equivalent shadow rule, or SW_NONE. */
    uint32_t there[RULES_MAX];
    /* For each shadow rule, the index of the active rule with the same name, or SW_NONE. */
    uint32_t now[RULES_MAX];
};

struct sw_evaluator {
    struct sw_shadow shadow;
    /* For each feed, the last day on which it sent data. The engine of the shadow ruleset shares
     * the main engine's array. */
    SW_ROWS(sw_day) heard;
    /* The day of the last change of rules or upgrade of the program, or SW_DAY_NEVER if there was
     * none. */
    sw_day rules_since;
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

/* Saves or loads the shadow ruleset with its hits and levels. */
void sw_shadow_walk(struct sw_walk *w, struct sw_engine *e);

/* ---- level.c --------------------------------------------------------------------------------- */

/* Updates the subject's level from its current hits. */
void sw_level_update(struct sw_engine *e, uint32_t subject);
/* Sets the subject's level after a rollback of rules. It gets the level that the restored rules had
 * computed while they were the shadow ruleset. */
void sw_level_roll_back(struct sw_engine *e, uint32_t subject);

/* ---- shadow.c -------------------------------------------------------------------------------- */

/* Evaluates the subject under the shadow ruleset, if there is one. `now` is the result under the
 * active ruleset. */
void sw_shadow_evaluate(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                        const struct sw_evaluation *now);

/* ---- own_events.c ---------------------------------------------------------------------------- */

/* Puts a persisted event of the engine back into the household's history during replay. Ignores the
 * row if its household or stream no longer exists. */
void sw_own_event_load(struct sw_engine *e, const struct sw_own_event *row);

/* ---- sweep.c --------------------------------------------------------------------------------- */

/* Returns the subject's frame, with its current hits and the first of s->values. */
struct sw_frame *sw_sweep_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject,
                                const struct sw_rule_set *rules);

#endif
