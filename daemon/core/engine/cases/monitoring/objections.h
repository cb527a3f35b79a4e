/* objections.h - links the review items of the kind "objection" to the public notices that they
 * concern. Private to engine/. */
#ifndef ENGINE_CASES_OBJECTIONS_H
#define ENGINE_CASES_OBJECTIONS_H

#include "core/engine/cases/cases.h"
#include "core/engine/review.h"

#define OBJECTION_REVIEW "objection"

/* The `key` of such an item. */
enum sw_objection_key {
    OBJECTION_TO_DECISION, /* such as the result of the sender's application */
    OBJECTION_TO_NOTICE,
    OBJECTION_REPEATED /* the sender has had an answer about this household's notice */
};

/* Checks whether the case is in an entry or exit whose notice has been posted. */
bool sw_case_is_posted(const struct sw_engine *e, const struct sw_case *c);
/* Returns the household's open case if its public notice has been posted, and otherwise NULL. */
const struct sw_case *sw_posted_case(const struct sw_engine *e, uint32_t household);
/* Checks whether a review item, in any state, objects to a public notice. */
bool sw_is_notice_objection(const struct sw_review_item *item);
/* Checks whether such an item names the case's household, or names none and came from the case's
 * area during its notice. */
bool sw_objection_concerns(const struct sw_engine *e, const struct sw_review_item *item,
                           const struct sw_case *c);
/* Checks whether the case's approvals wait for this item. */
bool sw_objection_is_holding(const struct sw_engine *e, const struct sw_review_item *item,
                             const struct sw_case *c);
/* Checks whether the case's approvals wait for any objection. */
bool sw_objection_holds(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether a draft would be the only waiting objection of some case. */
bool sw_objection_is_first(const struct sw_engine *e, const struct sw_review_item *draft);
/* Checks whether the item's text is an objection, even if the item lists it as something else. */
bool sw_is_objector(const struct sw_engine *e, const struct sw_review_item *item);
/* Checks whether the item's text objects to a notice, and the cadre has a part in that case. */
bool sw_objector_is_hidden(const struct sw_engine *e, const struct sw_review_item *item,
                           uint32_t cadre);
/* Adds the steps for an item that has just arrived or ended. Ignores items of other kinds. */
void sw_objection_note(struct sw_engine *e, const struct sw_review_item *item);
/* Records which household a waiting objection means, and releases the other notices. */
void sw_objection_assign(struct sw_engine *e, const struct sw_review_item *item,
                         uint32_t household);

#endif
