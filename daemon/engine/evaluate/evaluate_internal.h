/* evaluate_internal.h - the state of the evaluate stage, shared by the files of this folder. */
#ifndef ENGINE_EVALUATE_INTERNAL_H
#define ENGINE_EVALUATE_INTERNAL_H

#include "engine/evaluate/evaluate.h"

/* The shadow ruleset: the rules that were active before the last change. See shadow.c. */
struct sw_shadow {
    /* Evaluates the shadow rules, with its own hits and levels. It is NULL if there is no shadow
     * ruleset. */
    struct sw_engine *engine;
    char rules[65];            /* the shadow ruleset's digest, or empty */
    sw_day since;              /* the day on which it was replaced */
    struct sw_buf texts;       /* its packed rule files, for snapshots */
    struct sw_rule_set own;    /* the shadow rules that have no equivalent active rule */
    uint32_t there[RULES_MAX]; /* by active rule: the equivalent shadow rule, or SW_NONE */
    uint32_t now[RULES_MAX];   /* by shadow rule: the active rule of that name, or SW_NONE */
};

struct sw_evaluator {
    struct sw_shadow shadow;
    /* By feed, the last day on which it sent data. A shadow engine only borrows the array. */
    SW_ROWS(sw_day) heard;
    sw_day rules_since; /* when the ruleset became active; SW_DAY_NEVER for the first one */
    bool tasks_changed; /* the storm guard has to count the tasks again */
    uint64_t evaluations, rule_errors; /* counters since the start; not persisted */
};

/* Saves or loads the shadow ruleset with its hits and levels. */
void sw_shadow_walk(struct sw_walk *w, struct sw_engine *e);

#endif
