/* retraction.h - the retraction of a large imported file, which ticks carry out in slices. */
#ifndef ENGINE_FEEDS_RETRACTION_H
#define ENGINE_FEEDS_RETRACTION_H

#include <stdint.h>

struct sw_engine;

/* Returns how many slices of an unfinished retraction are done, or 0 if none is unfinished. */
uint32_t sw_retraction_progress(const struct sw_engine *e);
/* Undoes the next slice of the unfinished retraction, if there is one. It is also called during
 * replay. */
void sw_retraction_continue(struct sw_engine *e);
/* Undoes all that is left of the unfinished retraction, if there is one. */
void sw_retraction_finish(struct sw_engine *e);

#endif
