/* preview.h - computes the effect of activating another ruleset now.
 * Layer: explain. The result is exact, not an estimate: two copies of the engine are run, one with
 * the active rules and one with the new rules, and their states are compared. */
#ifndef EXPLAIN_PREVIEW_H
#define EXPLAIN_PREVIEW_H

#include "core/result/result.h"
#include <shouwang/base/buf.h>
#include <shouwang/engine/engine.h>

/* The result of a preview, one of its "level_effects", and the kinds of subject that a rule has. */
extern const struct sw_result_type sw_preview_type, sw_level_effect_type;

struct sw_preview {
    struct sw_ruleset *rules; /* the ruleset to try; the caller keeps its reference */
    sw_time now;              /* time of the simulated activation */
    /* The last day to simulate: the results of the old and the new rules are compared at its end.
     * If the day is not in the future, they are compared as soon as the whole county has been
     * re-evaluated. */
    sw_day until;
    uint32_t listed; /* maximum number of households and areas in the list "affected" */
    /* Optional progress callback, called after each simulated day with the number of `days`
     * simulated so far out of `all`. Each day counts twice, once for the old rules and once for the
     * new. */
    void (*passed)(void *ctx, uint64_t days, uint64_t all);
    void *ctx;
};

/* Runs a preview and appends the result to `out` as an object of sw_preview_type.
 * The engine is not changed. If `digest` is not NULL, it receives the digest of the state
 * that the engine would reach with the new rules.
 *
 * Returns SW_EINVALID if the engine has had no input yet or a backfill is in progress.
 *
 * Cost: memory for two more copies of the state, and one evaluation of every household. If `until`
 * is in the future, each day up to it is simulated twice. */
enum sw_code sw_engine_preview(const struct sw_engine *e, const struct sw_preview *asked,
                               struct sw_buf *out, uint64_t *digest, struct sw_err *err);

#endif
