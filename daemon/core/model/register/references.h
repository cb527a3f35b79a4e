/* references.h - finds entries of the register by the names that offices use for them.
 *
 * A county's tables name places instead of giving codes, have no numbers for staff, and name a
 * household by its village and head. The importer cannot see the register, so it sends these names
 * in events that are marked SW_BY_NAMES (imported.h):
 *
 *     place      a path of names, such as 平川县/大溪镇/石桥村; * stands for the only county
 *     cadre      the mobile number
 *     household  the attributes `personname` and `personarea`, in an assignment without `household`
 *                or SW_MEMBER_IDNOS, if its number is new and the county has numbered it itself
 *     person     `idno`, if the id in the subject is not registered; or, within the household, the
 *                number last imported, or the name if the person was added by hand without one
 *     @          in the id of a team or assignment: the id of its place or household
 *     N?PHONE    at the end of such an id, after a dash: the position that this cadre holds, or
 *                else the first vacant one from N on
 *     N>PHONE    the same for a duty that begins later, but never a position before N
 *     N!PHONE    for a duty that has ended: the position from N on that this cadre holds
 *     @IDNO@ID   in place of a household's number: the household of the person with this identity
 *                number, or else with this id; a new household gets a local number
 *
 * Layer: model. Pure. */
#ifndef MODEL_REFERENCES_H
#define MODEL_REFERENCES_H

#include <shouwang/model/registry.h>

/* Returns the index of the only area that a name or a path of names fits, or SW_NONE. A path may
 * leave out levels, and 石桥村 also fits 石桥村委会 and the like. */
uint32_t sw_registry_place(const struct sw_registry *r, struct sw_str path);

/* Checks whether a village's full name includes a township between the county and the village. */
bool sw_path_has_township(struct sw_str path);

/* Replaces the names in the text of a pseudonymised event by ids, with the new text in `arena`.
 * The log thus holds only ids. A text that is not marked SW_BY_NAMES is left unchanged. A new cadre
 * gets an unused id, and a new place a provisional code that begins with 99 and depends on its
 * name. Returns SW_REFUSED_UNKNOWN_SUBJECT with *err if a place or a head is ambiguous, or must
 * exist and does not. Empties the text if it ends a duty that its cadre does not have. */
enum sw_refusal sw_registry_resolve(const struct sw_registry *r, struct sw_arena *arena,
                                    const struct sw_schema *schema, struct sw_str *event,
                                    struct sw_err *err);

#endif
