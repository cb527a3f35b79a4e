/* correction.h - visitors' corrections of a household's facts that wait for a second person.
 * Layer: view. The results need a viewer. */
#ifndef SHOUWANG_VIEW_CORRECTION_H
#define SHOUWANG_VIEW_CORRECTION_H

#include <shouwang/result/fact.h>
#include <shouwang/view/resource.h>

extern const struct sw_resource sw_correction_resource;
extern const struct sw_result_type sw_correction_type, sw_fact_change_type;

/* Writes the change of one fact into the open array. `before` may be unknown. */
void sw_fact_change_put(const struct sw_result *out, const struct sw_field *f,
                        struct sw_value before, struct sw_value after);
/* Writes the waiting corrections of the household with this index into the open array. */
void sw_corrections_of_household_put(const struct sw_result *out, uint32_t household);
/* Counts the waiting corrections that the viewer may approve. */
uint32_t sw_corrections_count(const struct sw_engine *e, const struct sw_viewer *v);
/* Checks whether one of the viewer's own corrections of the household `id` is waiting. */
bool sw_viewer_awaits_approval(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_str id);

#endif
