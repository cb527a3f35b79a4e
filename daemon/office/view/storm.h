/* storm.h - storms, and the preview of a discard. Layer: view. */
#ifndef VIEW_STORM_H
#define VIEW_STORM_H

#include "office/view/resource.h"

extern const struct sw_resource sw_storm_resource;
extern const struct sw_result_type sw_storm_preview_type, sw_storm_summary_type;

/* Writes what discarding the storm with this number would do. Returns SW_ENOTFOUND if there is no
 * such storm, and SW_EINVALID if it is not held. */
enum sw_code sw_storm_preview(const struct sw_result *out, int64_t number) SW_MUST_USE;
/* Writes the numbers of cases that storms hold or, during go-live, that would be held now. */
void sw_storm_summary_put(const struct sw_result *out);

#endif
