/* conditions.h - evaluates the conditions of cases.yaml for a case. A set of conditions has one bit
 * for each index. */
#ifndef ENGINE_CASES_CONDITIONS_H
#define ENGINE_CASES_CONDITIONS_H

#include "core/engine/benefits/claims.h"
#include "core/engine/cases/cases.h"

struct sw_condition_result {
    enum sw_truth truth;
    /* The label if the condition is met, and otherwise a refusal, which may be sent by SMS. It is
     * never empty, and lies in the rules or in the engine's arena. */
    struct sw_str text;
    struct sw_missing_list missing; /* empty unless the truth is unknown */
};

/* Evaluates a condition as of today. Invalidates the frame from the last sw_frame_for() call. */
struct sw_condition_result sw_condition_check(struct sw_engine *e, const struct sw_case *c,
                                              uint32_t condition);
/* Returns what a visitor should ask so that a condition of a household's case can be met: the
 * missing facts if it is unknown, and if it is false, those on which that may rest. */
struct sw_missing_list sw_condition_questions(struct sw_engine *e, const struct sw_case *c,
                                              uint32_t condition);
/* Returns the set of conditions that any step of the exit from monitoring requires. */
uint32_t sw_exit_conditions(const struct sw_workflow *l);

#endif
