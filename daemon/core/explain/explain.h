/* explain.h - explains the score and level of a household or area on one day: the result of every
 * rule, the values each rule read, the distance to its thresholds, and the missing facts.
 * Layer: explain. Reads the engine's state and never changes it. */
#ifndef EXPLAIN_EXPLAIN_H
#define EXPLAIN_EXPLAIN_H

#include "core/result/result.h"
#include <shouwang/engine/engine.h>

extern const struct sw_result_type sw_explanation_type;

struct sw_explain_request {
    /* A household id, the id of a household member, or the code or unique name of an area. */
    struct sw_str household;
    sw_day day;         /* the day to explain; SW_DAY_NEVER for the engine's current day */
    struct sw_str rule; /* name of the only rule to explain; empty for all rules */
    bool is_summary;    /* the reader wants only the rules that hold; this only marks the result */
};

/* Appends the explanation of a household's or area's score and level to `out` as one JSON object
 * of sw_explanation_type. `explained` must be the result of sw_ruleset_explained()
 * for the engine's ruleset.
 *
 * For a day other than the engine's current day, the rules see the facts, parameters and events of
 * that day according to what is recorded now. Only their conditions are evaluated then. Whether a
 * hit is delayed, prolonged after its condition ended, or held back by a silent feed is known for
 * the current day only.
 *
 * Returns SW_ENOTFOUND if the household, area or rule does not exist or the rule has another kind
 * of subject, and SW_EINVALID if the engine has had no input yet. */
enum sw_code sw_engine_explain(const struct sw_engine *e, struct sw_ruleset *explained,
                               const struct sw_explain_request *ask, struct sw_buf *out,
                               struct sw_err *err) SW_MUST_USE;

#endif
