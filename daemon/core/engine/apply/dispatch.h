/* dispatch.h - lets a caller that has parsed an event hand it to the engine.
 * Layer: engine. */
#ifndef APPLY_DISPATCH_H
#define APPLY_DISPATCH_H

#include <shouwang/engine/engine.h>

/* Works like sw_engine_apply(), but does not parse an event again. `parsed` is what
 * sw_envelope_read() accepts for in->body, or NULL. */
enum sw_verdict sw_engine_apply_parsed(struct sw_engine *e, const struct sw_input *in,
                                       const struct sw_envelope *parsed, struct sw_effects *fx,
                                       enum sw_refusal *why, struct sw_err *err);
/* Does the same for sw_engine_replay(). */
bool sw_engine_replay_parsed(struct sw_engine *e, const struct sw_input *in,
                             const struct sw_envelope *parsed);
/* Checks whether an event type is built in, or is declared in schema.yaml. */
bool sw_engine_knows_type(const struct sw_engine *e, struct sw_str type);

#endif
