/* staff.h - the entries of the register that decide who may see and do what: cadres, teams,
 * assignments, absences and shifts.
 * Layer: model. Pure. */
#ifndef MODEL_STAFF_H
#define MODEL_STAFF_H

#include "core/model/register/register_rows.h"

/* The kinds of entry that decide permissions, with one bit for each enum sw_entity. */
#define SW_STAFF_ENTITIES                                                                          \
    (1U << SW_ECADRE | 1U << SW_ETEAM | 1U << SW_EASSIGNMENT | 1U << SW_EABSENCE | 1U << SW_ESHIFT)

/* Checks whether events of this type, such as "registry.team", change one of SW_STAFF_ENTITIES. */
bool sw_is_staff_type(struct sw_str type);
/* Checks whether an event may merge an area into another, or move it under another parent. Either
 * gives the holders of posts there access to the area's households. */
bool sw_is_area_move(const struct sw_registry *r, const struct sw_envelope *in);
/* Returns the area that a move is about, or SW_NONE, and stores in *parent the
 * area that will contain it, or SW_NONE. */
uint32_t sw_area_moved(const struct sw_registry *r, const struct sw_row_change *d,
                       uint32_t *parent);
/* Checks whether an event is an assignment with the source that `household assign` gives it. A file
 * must not hold such an event, because it would not be reported. */
bool sw_is_direct_assignment(const struct sw_envelope *in);
/* Returns a hash of the present state of an area code or an entry of staff, which changes
 * whenever the entry does. `entry` is its index in the table of ids; for SW_NONE the hash is 0. */
uint64_t sw_staff_version(const struct sw_registry *r, enum sw_entity entity, uint32_t entry);

#endif
