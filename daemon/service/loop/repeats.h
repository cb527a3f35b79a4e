/* repeats.h - takes a row of the register of which a rehearsal has just found that it changes
 * nothing, without comparing it again. Layer: service. */
#ifndef LOOP_REPEATS_H
#define LOOP_REPEATS_H

#include "service/loop/service.h"

/* Reads what a rehearsal needs in order to know a row's effects. Call it before the fork. */
void sw_service_prepare_repeats(struct sw_service *p);
/* Offers an event to a rehearsal like sw_service_push(). Sets *is_repeat if it is a row of the
 * register that leaves nothing to store but its file's hold, and appends that hold to `hold`. */
bool sw_rehearsal_push(struct sw_service *p, const struct sw_offer *o, bool *is_repeat,
                       struct sw_buf *hold);
/* Takes that event with its `hold` like sw_service_push(), but without reading it. The row counts
 * as if it had come at the time of the rehearsal. No file may have been retracted, nobody erased
 * and no rule changed since. */
bool sw_service_push_repeat(struct sw_service *p, const struct sw_offer *o, struct sw_str hold);

#endif
