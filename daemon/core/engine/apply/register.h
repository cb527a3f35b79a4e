/* register.h - for callers who examine the events of a register or staff row before these are
 * applied.
 * Layer: engine. */
#ifndef ENGINE_APPLY_REGISTER_H
#define ENGINE_APPLY_REGISTER_H

#include <shouwang/base/intern.h>
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>

struct sw_row_change;

/* Lets the next input use what sw_row_compare() has just found about it. Call it again with NULL
 * after that input. */
void sw_engine_use_comparison(struct sw_engine *e, const struct sw_row_change *compared);

/* What the earlier events of a row would have done. It starts as zero; the caller frees `added`. */
struct sw_row_trial {
    struct sw_intern added; /* the ids that they register */
    struct sw_str area;     /* the code of their household's place, or empty */
};

/* Returns why the next pseudonymised event of a row would be refused, with *err, or SW_ACCEPTED.
 * Changes nothing in the engine, but may change the event's tree. That and `arena` must last as
 * long as the trial. */
enum sw_refusal sw_register_try(const struct sw_engine *e, struct sw_row_trial *trial,
                                struct sw_envelope env, struct sw_arena *arena, struct sw_err *err);

#endif
