/* setup.h - the checks of a county that is being set up. Layer: view. */
#ifndef VIEW_SETUP_H
#define VIEW_SETUP_H

#include "api/resource.h"

extern const struct sw_result_type sw_setup_type;

/* Writes what has been loaded so far, and what the county still lacks. */
void sw_setup_put(const struct sw_result *out);

#endif
