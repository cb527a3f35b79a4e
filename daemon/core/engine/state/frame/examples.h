/* examples.h - marks the standards that are still the shipped examples, so that nobody takes them
 * for the county's own. */
#ifndef SHOUWANG_ENGINE_STATE_EXAMPLES_H
#define SHOUWANG_ENGINE_STATE_EXAMPLES_H

#include "core/engine/state/state.h"

/* Checks whether `prog` reads a parameter whose value is an example today. */
bool sw_reads_example(const struct sw_engine *e, const struct sw_prog *prog);
/* Returns the labels of the parameters with an example value that `prog` reads, in e->arena. */
struct sw_str sw_examples_read(struct sw_engine *e, const struct sw_prog *prog);
/* Returns `text`, followed by a Chinese note that names those parameters, in e->arena. */
struct sw_str sw_note_examples(struct sw_engine *e, const struct sw_prog *prog, struct sw_str text);

#endif
