/* lookup.h - finds areas and staff by name. */
#ifndef API_LOOKUP_H
#define API_LOOKUP_H

#include "core/result/result.h"

/* The "kind" and "id" of an area, cadre, team or household. */
extern const struct sw_result_type sw_register_entry_type;

/* Writes the areas, cadres and teams with this name, and the cadres with this phone number, into
 * the open array. An area's name may begin with those of the areas around it. The name
 * "household/ID" finds that household, and "area/CODE" the areas whose codes begin so. */
void sw_register_find(const struct sw_engine *e, struct sw_str name, struct sw_jw *w);

#endif
