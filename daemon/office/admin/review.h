/* review.h - review items as resources. Layer: view. */
#ifndef VIEW_REVIEW_H
#define VIEW_REVIEW_H

#include "api/resource.h"
#include "core/engine/review.h"

extern const struct sw_result_type sw_review_type, sw_review_total_type;
/* Everything that waits for a person, and the items that ended within the last month. */
extern const struct sw_resource sw_review_resource;
/* The rows of one item. The listing's context points to a pointer to that item. */
extern const struct sw_resource sw_review_row_resource;

/* Checks whether the viewer has the permission for an item in its area, or is its author. */
bool sw_review_is_visible(const struct sw_engine *e, const struct sw_viewer *v,
                          const struct sw_review_item *item);
/* Writes the fields of sw_review_type. */
void sw_review_put(const struct sw_result *out, const struct sw_review_item *item);
/* Writes an object of sw_review_total_type for each kind of which something waits for the viewer.
 */
void sw_review_totals_put(const struct sw_result *out);

#endif
