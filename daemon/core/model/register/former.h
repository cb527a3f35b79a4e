/* former.h - the names, phones and duties that cadres once had.
 * Layer: model. Pure. */
#ifndef MODEL_FORMER_H
#define MODEL_FORMER_H

#include <shouwang/model/registry.h>

/* Records that a cadre, unless SW_NONE, has lost what `former` says. Sets its member `older`. */
void sw_former_add(struct sw_registry *r, uint32_t cadre, struct sw_former former);
/* Returns the newest record that the cadre has lost this value, or NULL. */
const struct sw_former *sw_former_find(const struct sw_registry *r, uint32_t cadre,
                                       enum sw_former_kind kind, uint32_t value);

#endif
