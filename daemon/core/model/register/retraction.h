/* retraction.h - what the register needs in order to retract a table of which other tables hold
 * parts, and to give up its places. Layer: model. */
#ifndef MODEL_REGISTER_RETRACTION_H
#define MODEL_REGISTER_RETRACTION_H

#include "core/model/register/register_rows.h"

/* Returns the id under which an entry was registered. */
struct sw_str sw_entry_id(const struct sw_registry *r, enum sw_entity entity, uint32_t entry);
/* Removes the facts that a row has stated, except those named in `repeated`, which is any number of
 * sw_row_undo.repeated joined together. The rest of what the row did stays, and so does the area of
 * a household that it added. Returns false if nothing changes, and otherwise fills *changed. */
bool sw_row_keep(struct sw_registry *r, const struct sw_schema *schema,
                 const struct sw_row_undo *undo, struct sw_str repeated, sw_time now,
                 struct sw_changed *changed);

/* Checks whether an entry of sw_registry.area has been taken out of the register. */
static inline bool sw_area_is_removed(const struct sw_registry *r, uint32_t entry)
{
    return r->area[entry].is == SW_NONE;
}

/* Checks whether an area has a subarea, a household, a post or an event. */
bool sw_area_is_used(const struct sw_registry *r, const struct sw_schema *schema, uint32_t area);
/* Removes an unused area with all its codes, or else one additional code of an area. The entry
 * keeps its index, name and parent for the cases that refer to it, but no lookup finds it. */
void sw_area_remove(struct sw_registry *r, uint32_t entry);

#endif
