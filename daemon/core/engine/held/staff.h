/* staff.h - changes of staff, and moves of areas, that wait for a second person.
 *
 * Such an event is validated and logged, but held (held_events.h), unless it comes from the
 * operator, the first administrator or the county's own endpoint. The events of one form, one file,
 * or one feed and day make one review item. One person is enough if none of them grants access.
 * Layer: engine. Pointers and strings are valid until the engine's next input. */
#ifndef ENGINE_STAFF_H
#define ENGINE_STAFF_H

#include "core/engine/viewer/viewer.h"
#include "core/model/staff.h"

#define SW_STAFF_REVIEW "staff" /* the kind of review item */
/* the attribute whose text the events of one form share, so that they join one proposal */
#define SW_PROPOSAL_KEY "proposal"

/* The kinds of change to the staff list. All but SW_CHANGE_OTHER need a second person. */
enum sw_staff_change {
    SW_CHANGE_PHONE,     /* replaces a cadre's phone number */
    SW_CHANGE_POST,      /* gives, changes, suspends or ends a post in an area */
    SW_CHANGE_AREA,      /* merges or moves an area, whose households come under other posts */
    SW_CHANGE_STAND_IN,  /* names a stand-in, who inherits the absent cadre's permissions */
    SW_CHANGE_HOUSEHOLD, /* makes a cadre responsible for a household */
    SW_CHANGE_OTHER,     /* a name, a person or team without duties, or any other leave */
    SW_STAFF_CHANGES
};

/* Returns the key of the item that holds this author's events whose SW_PROPOSAL_KEY is `form`. */
uint64_t sw_staff_review_key(const struct sw_engine *e, struct sw_str author, struct sw_str form);
/* Checks whether an SW_AUTHOR may assign a household to a cadre without approval. The author must
 * be a person, and the cadre must already look after households or be able to open this one. Any
 * other cadre would gain permissions, and may be a phone that the author has added. */
bool sw_may_assign_alone(const struct sw_engine *e, struct sw_str author, struct sw_str cadre,
                         struct sw_str household, struct sw_arena *arena);

/* Returns the label of the i-th role of people.yaml that the area's teams can have, the default
 * role first, or an empty text after the last. */
struct sw_str sw_area_role(const struct sw_engine *e, uint32_t area, size_t i);
/* Returns the label of the role that a team of this area has if the register gives its role as
 * `named`, which may be empty. A word that is none of the area's roles is returned unchanged. */
struct sw_str sw_post_label(const struct sw_engine *e, uint32_t area, struct sw_str named);

#endif
