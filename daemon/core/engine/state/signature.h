/* signature.h - the sender's name in front of every SMS.
 * Layer: engine. */
#ifndef ENGINE_STATE_SIGNATURE_H
#define ENGINE_STATE_SIGNATURE_H

#include <shouwang/engine/engine.h>

/* Returns the signature that the county has set, or else the name of the registered county's
 * bureau, in `arena`. Before a county is registered, that is the built-in signature. */
struct sw_str sw_sms_signature(const struct sw_engine *e, struct sw_arena *arena);

#endif
