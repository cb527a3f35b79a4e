/* evaluations.h - carries over, to an engine that has been loaded again, what the last evaluation
 * of each household left only in memory: its next day, and the points of an untroubled one.
 *
 * A start evaluates all households for that, and inputs wait meanwhile. After an erasure or a purge
 * the old engine still knows the results. */
#ifndef ENGINE_ERASE_EVALUATIONS_H
#define ENGINE_ERASE_EVALUATIONS_H

#include <shouwang/engine/engine.h>

struct sw_evaluations;

/* Copies the results from `e`. Free them with sw_evaluations_free(). */
struct sw_evaluations *sw_evaluations_copy(const struct sw_engine *e);
/* Gives the results to `e`, which has the same rules and decisions, and all households due. After
 * an erasure, a household that has lost an event or a member stays due. Expired events are beyond
 * the reach of all rules, so their loss does not count. */
void sw_evaluations_restore(const struct sw_evaluations *all, struct sw_engine *e,
                            bool after_erasure);
/* Frees the results. `all` may be NULL. */
void sw_evaluations_free(struct sw_evaluations *all);

#endif
