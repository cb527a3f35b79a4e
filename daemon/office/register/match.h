/* match.h - reported persons whom the county has to find in the register. Layer: view. */
#ifndef VIEW_MATCH_H
#define VIEW_MATCH_H

#include "api/resource.h"

extern const struct sw_resource sw_match_resource;
extern const struct sw_result_type sw_registered_person_type;

/* Writes the fields of the person with this index in the register. */
void sw_registered_person_put(const struct sw_result *out, uint32_t person);
/* Checks whether `id` is listed. If so, stores the identity number that accepting it assigns, which
 * lies in the view. That is empty if the number belongs to exactly one person already. */
bool sw_match_is_listed(struct sw_engine *view, struct sw_str id, struct sw_str *idno);

#endif
