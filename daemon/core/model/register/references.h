/* references.h - finds entries of the register by the names that offices use for them.
 *
 * A county's tables name places instead of giving codes, have no numbers for staff, and name a
 * household by its village and head. The importer cannot see the register, so it sends these names
 * in events that are marked SW_BY_NAMES (imported.h):
 *
 *     place      a path of names, such as 平川县/大溪镇/石桥村; * stands for the only county
 *     cadre      name and mobile number, in the field SW_STAFF_ROW
 *     household  the attributes `personname` and `personarea`, in an assignment without `household`
 *                or SW_MEMBER_IDNOS, if its number is new and the county has numbered it itself
 *     person     `idno`, if the id in the subject is not registered; or, within the household, the
 *                number last imported, or the name if the person was added by hand without one
 *     @          as the id of a team or assignment: a position among the holders of the duty that
 *                SW_STAFF_ROW describes (staff_list.c)
 *     @IDNO@ID   in place of a household's number: the household of the person with this identity
 *                number, or else with this id; a new household gets a local number
 *
 * Layer: model. Pure. */
#ifndef MODEL_REFERENCES_H
#define MODEL_REFERENCES_H

#include <shouwang/model/registry.h>

/* A field in the events of a staff list: an object with what the list says about the row's person
 * and duty. It is not logged. A person is SW_STAFF_NAME_KEY and `phone`.
 *
 *     namesakes    the people of this name, if the list has several
 *     duties       of the person: each a `household`, or `personarea` with `personname` or `role`
 *     role         of a post; empty for the care of a household
 *     from, until  the duty's period, with `is_open_ended` if the row says that it has no end
 *     holders      the people who have the duty today, from the list's last row to its first
 *     successors   likewise, those whose duty begins later
 *     is_partial   the list may omit some holders
 *
 * The events of a duty roster have it too (roster_list.c):
 *
 *     is_of_roster  the cadre is only added, and only if nobody has the name or the phone
 *     crew          the people of a shift, each perhaps with `is_leader` or `is_of_other_row`
 *     caption       of a table without a column for the township, which it may name */
#define SW_STAFF_ROW      "listed"
#define SW_STAFF_NAME_KEY "staffname"

/* Returns the kind of entry that has this sw_entity_name(), or SW_ENTITIES. */
enum sw_entity sw_entity_named(struct sw_str name);

/* Returns the index of the only area that a name or a path of names fits, or SW_NONE. A path may
 * leave out levels, and 石桥村 also fits 石桥村委会 and the like. */
uint32_t sw_registry_place(const struct sw_registry *r, struct sw_str path);

/* Checks whether a village's full name includes a township between the county and the village. */
bool sw_path_has_township(struct sw_str path);

/* Replaces the names in a valid, pseudonymised event by ids, so that the log holds only ids. *event
 * then has a new tree in `arena`, and the old one stays as it is. An event that is not marked
 * SW_BY_NAMES is left unchanged. A new cadre
 * gets an unused id, and a new place a provisional code that begins with 99 and depends on its
 * name. Returns SW_REFUSED_UNKNOWN_SUBJECT with *err if a place or a head is ambiguous, or must
 * exist and does not. Sets event->whole to NULL if it ends a duty that its cadre does not have, or
 * would undo a change of staff that was made by hand. */
enum sw_refusal sw_registry_resolve(const struct sw_registry *r, struct sw_arena *arena,
                                    const struct sw_schema *schema, struct sw_envelope *event,
                                    struct sw_err *err);
/* Does the same for the text of an event. Returns false if that fails or leaves no event. */
bool sw_registry_resolve_text(const struct sw_registry *r, struct sw_arena *arena,
                              const struct sw_schema *schema, struct sw_str *event);

#endif
