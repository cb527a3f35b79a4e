/* staff.h - the cadres with their duties, and whether messages reach them. */
#ifndef OFFICE_STAFF_H
#define OFFICE_STAFF_H

#include "api/resource.h"

extern const struct sw_resource sw_staff_resource;

/* Returns the field "version" of the cadre with this index, in the view's arena. */
struct sw_str sw_staff_entry_version(struct sw_engine *view, uint32_t cadre);

#endif
