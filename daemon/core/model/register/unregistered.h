/* unregistered.h - members whom bad news has named, but who are not in the register.
 *
 * Such a member gets an index among the persons, so that rules can match later good news to the
 * bad. Nothing else knows of them: sw_registry_person() does not find them, and they are not in
 * their household's list. A registration under the same id takes over the index.
 *
 * Layer: model. Pure. */
#ifndef MODEL_UNREGISTERED_H
#define MODEL_UNREGISTERED_H

#include <shouwang/model/registry.h>

/* A boolean attribute that the entrance gives to bad news about such a member. Without it, as in
 * the log of version 4.0, the event counts without its person. */
#define SW_NEW_MEMBER "newmember"

/* Checks whether an event is bad news for a household that names an unregistered person. */
bool sw_names_new_member(const struct sw_registry *r, const struct sw_schema *schema,
                         const struct sw_envelope *in);
/* Returns the unregistered member whom an event of the type `st` names in its data or its subject.
 * Returns SW_NONE if there is none, or the member is of another household. */
uint32_t sw_unregistered_member(const struct sw_registry *r, const struct sw_stream *st,
                                const struct sw_envelope *in);
/* Returns the household of an unregistered member, following merges. */
uint32_t sw_unregistered_household(const struct sw_registry *r, uint32_t member);
/* Adds an event to its subject's `history`, like sw_history_add(), together with a new member whom
 * it names. One that has counted without its person is recognised as a repeat. */
enum sw_recorded sw_record_with_member(struct sw_registry *r, struct sw_history *history,
                                       const struct sw_envelope *in, struct sw_event *ev);

#endif
