/* storm.h - storms, and the summary of what they hold. Layer: view. */
#ifndef VIEW_STORM_H
#define VIEW_STORM_H

#include "api/resource.h"

extern const struct sw_resource sw_storm_resource;
extern const struct sw_result_type sw_storm_summary_type;

/* Writes the numbers of cases that storms hold or, during go-live, that would be held now. */
void sw_storm_summary_put(const struct sw_result *out);

#endif
