/* rehearsal.h - lets a forked child process or a tool try inputs on its own copy of the service.
 * Layer: service. */
#ifndef LOOP_REHEARSAL_H
#define LOOP_REHEARSAL_H

#include "service/loop/service.h"

/* Cuts the service off from its database, files, gateways and event loop, and catches up with the
 * clock. It then takes and acknowledges inputs at once, but stores and sends nothing, and leaves
 * erasures undone. It cannot be closed, so the process must end with _exit(). */
void sw_service_rehearse(struct sw_service *p);
/* Does the same, and then lets the time before `end` pass without input. Every text is delivered at
 * once, and no call is picked up. Passes the effects to `observe` after each tick, when the engine
 * is in the state that they describe. There must be no backfill. Unless `area` is SW_NONE, the
 * rest of the county stands still. */
void sw_service_forecast(struct sw_service *p, sw_time end, uint32_t area,
                         void (*observe)(void *ctx, const struct sw_effects *fx), void *ctx);
/* Creates such a service around an engine that was loaded up to the log's `position`, and whose
 * time then stands still. `rules` are activated before the first input. Takes over both. */
struct sw_service *sw_rehearsal_open(struct sw_engine *engine, int64_t position,
                                     struct sw_ruleset *rules);
/* Frees a service that sw_rehearsal_open() has created. */
void sw_rehearsal_close(struct sw_service *p);
/* Reports to the real service an emergency that a rehearsal has met in a file, which nobody has
 * confirmed since. `event` is as a watcher saw it. Returns false if there is no capacity now. */
bool sw_service_note_unconfirmed(struct sw_service *p, struct sw_str event);

#endif
