/* visits.h - visits by their route, which is what sent somebody to the house. Layer: view. */
#ifndef VIEW_VISITS_H
#define VIEW_VISITS_H

#include "api/resource.h"

/* One row per route. It reads every household's history, which is too slow for the loop. */
extern const struct sw_resource sw_visit_route_resource;
extern const struct sw_result_type sw_visit_route_type;

/* Returns the name of the route that a visit to the household would have now. */
struct sw_str sw_visit_route_now(const struct sw_engine *e, uint32_t household);

#endif
