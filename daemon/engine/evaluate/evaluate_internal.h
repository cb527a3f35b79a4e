/* evaluate_internal.h - the state of the evaluate stage, shared by the files of this folder. */
#ifndef ENGINE_EVALUATE_INTERNAL_H
#define ENGINE_EVALUATE_INTERNAL_H

#include "engine/evaluate/evaluate.h"

/* What the rules before say; evaluate/before.c. */
struct sw_before {
    struct sw_engine *judge;   /* with hits and levels of its own; NULL: nobody */
    char rules[65];            /* digest of its rules, or empty */
    sw_day since;              /* when others replaced them */
    struct sw_buf texts;       /* its rules, packed: a snapshot takes them along */
    struct sw_rule_set own;    /* of its rules: no rule of today judges like it */
    uint32_t there[RULES_MAX]; /* by today's rule: the one there that does; SW_NONE */
    uint32_t now[RULES_MAX];   /* by its rule: today's of that name; SW_NONE */
};

struct sw_evaluator {
    struct sw_before before;
    /* By feed, the last day on which it sent data. A shadow engine only borrows the array. */
    SW_ROWS(sw_day) heard;
    sw_day rules_since; /* when the ruleset became active; SW_DAY_NEVER for the first one */
    bool tasks_changed; /* the storm guard has to count the tasks again */
    uint64_t evaluations, rule_errors; /* counters since the start; not persisted */
};

/* Saves or loads the shadow ruleset with its hits and levels. */
void sw_shadow_walk(struct sw_walk *w, struct sw_engine *e);

#endif
