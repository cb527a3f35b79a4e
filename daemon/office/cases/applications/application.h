/* application.h - families' own applications for help, as the office and the public form see them.
 * Layer: view. */
#ifndef VIEW_APPLICATION_H
#define VIEW_APPLICATION_H

#include "api/resource.h"
#include "core/engine/submissions/application_queries.h"

extern const struct sw_resource sw_application_resource;
extern const struct sw_result_type sw_application_type;

/* Writes the applications that were accepted into the case with this index into the open array,
 * oldest first. */
void sw_applications_of_case_put(const struct sw_result *out, uint32_t index);
/* Checks whether there is an application with this number on which the viewer may decide. */
bool sw_application_is_visible(const struct sw_engine *e, const struct sw_viewer *v,
                               int64_t number);
/* Returns the number of the case into which an application was accepted, or 0. */
int64_t sw_application_case(const struct sw_engine *e, int64_t number);
/* Checks whether `code` is the code of a village, that is, of an area that has households. */
bool sw_is_village(const struct sw_engine *e, struct sw_str code);
/* Returns the index of the village that follows `after` (SW_NONE for the first) within the area
 * with this code, or in the county if there is no such area. Returns SW_NONE at the end. */
uint32_t sw_next_village(const struct sw_engine *e, struct sw_str code, uint32_t after);

#endif
