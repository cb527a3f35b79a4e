/* missing_internal.h - writes what has to be found out before a claim or a condition can be
 * decided. Private to view/. */
#ifndef VIEW_MISSING_INTERNAL_H
#define VIEW_MISSING_INTERNAL_H

#include "core/engine/benefits/claims.h"
#include "core/result/result.h"

extern const struct sw_result_type sw_missing_type, sw_member_reference_type;

/* Writes the entries as the items of an open array. */
void sw_missing_put(const struct sw_result *out, const struct sw_missing_list *list);
/* Writes one such item. */
void sw_missing_item_put(const struct sw_result *out, const struct sw_missing *m);
/* Writes the fields by which a result refers to a member of a household. */
void sw_member_reference_put(const struct sw_result *out, uint32_t person);

#endif
