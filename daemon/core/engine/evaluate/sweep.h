/* sweep.h - evaluates a subject once for several values of one parameter, for a backtest's curve.
 *
 * Most values give most households the same hits. An evaluation therefore starts with a set of
 * values and runs with the first of them. At each expression that reads the parameter, the values
 * with another result leave the set. The caller then repeats the evaluation for those, from the
 * same earlier state and in the same frame. */
#ifndef ENGINE_EVALUATE_SWEEP_H
#define ENGINE_EVALUATE_SWEEP_H

#include "core/engine/state/state.h"

enum sw_expression {
    EXPRESSION_WHEN,
    EXPRESSION_CLEAR,
    EXPRESSION_SCORE,
    EXPRESSION_AGAIN,
    EXPRESSIONS
};

/* The latest result of one expression of a rule, for reuse within a frame. */
struct sw_sweep_result {
    bool reads_param;
    bool is_shared; /* it refers to no rule whose hit can depend on the parameter */
    uint64_t frame; /* the number of the frame in which it was computed */
    struct sw_value result;
};

struct sw_sweep {
    /* The set of values that share the current evaluation, with bit i for value[i]. The caller sets
     * it, and the evaluation removes bits. It never becomes empty. */
    uint32_t values;
    /* The caller clears this when the subject, its events or the day have changed. */
    bool has_frame;
    const struct sw_rule_set *excluded; /* rules that are to count as false, or NULL */
    bool applies;                       /* there are values */

    /* The remaining members are private to sweep.c. */
    const struct sw_value *value;
    uint32_t param;
    bool is_cached;    /* a macro or a query over events reads the parameter */
    bool is_threshold; /* sw_prog_has_threshold() holds for every expression that reads it */
    uint32_t budget;
    struct sw_frame frame;
    struct sw_value params[PARAMS_MAX];
    uint64_t n_frames;
    struct sw_sweep_result latest[RULES_MAX][EXPRESSIONS];
};

/* Prepares a zeroed sweep for the parameter e->ctx.varied. The elements of `value`, which is
 * borrowed and ascending, replace the county-wide value on all days. A sweep that is left zeroed
 * varies nothing. */
void sw_sweep_init(struct sw_sweep *s, const struct sw_engine *e, const struct sw_value *value);
/* Evaluates `p`, an expression of a rule, for the first of s->values, and removes the values that
 * give another result. Call it only if s->applies. */
struct sw_value sw_sweep_eval(struct sw_sweep *s, uint32_t rule, enum sw_expression which,
                              const struct sw_prog *p);
/* Checks whether a rule's condition reads `family.named` or `visit.done`. */
bool sw_rule_reads_findings(const struct sw_ruleset *rs, uint32_t rule);

#endif
