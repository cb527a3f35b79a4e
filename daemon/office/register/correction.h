/* correction.h - writes a change of one of a household's facts. Layer: view. */
#ifndef VIEW_CORRECTION_H
#define VIEW_CORRECTION_H

#include "api/resource.h"
#include "core/result/fact.h"

extern const struct sw_result_type sw_fact_change_type;

/* Writes the change of one fact into the open array. `before` may be unknown. */
void sw_fact_change_put(const struct sw_result *out, const struct sw_field *f,
                        struct sw_value before, struct sw_value after);

#endif
