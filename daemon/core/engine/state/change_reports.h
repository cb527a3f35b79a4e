/* change_reports.h - reports what one account has changed, so that another officer checks it.
 *
 * The change has taken effect already. All changes of one act, such as a command, a form or a whole
 * file, are the rows of one review item, which its author cannot close. */
#ifndef ENGINE_STATE_CHANGE_REPORTS_H
#define ENGINE_STATE_CHANGE_REPORTS_H

#include "core/engine/state/review_items.h"

/* The kind of review item. */
#define CHANGE_REVIEW "change"

/* Adds a change to the report of the current act, and to the audit trail. `subject` is a household
 * or an area, or SW_NONE for the whole county. `what` says in Chinese what the author did, such as
 * "撤销了一笔医疗费用". It may hold the pseudonyms of staff, but must not name a family, because
 * the row does that, and is deleted when the family is erased. The row also gets the old and new
 * values of what the current input has changed in that household.
 *
 * Does nothing in a replay or before go-live, or if the input is a department's own data, the
 * operator's file, or the approval of a second person. */
void sw_change_report(struct sw_engine *e, uint32_t subject, struct sw_str what);
/* Does the same for a setting. `values` is that member of its audit record, or NULL. */
void sw_setting_report(struct sw_engine *e, struct sw_str what, const struct sw_json *values);
/* Does the same for an event if it reverses or corrects a record. */
void sw_reversal_report(struct sw_engine *e, uint32_t subject, const struct sw_event *ev);
/* Does the same for a change of staff by which `cadre` has gained. Until the report is closed, that
 * cadre counts as one person with its author. With `covers_phone`, so does any other cadre who has
 * the same phone. */
void sw_staff_change_report(struct sw_engine *e, uint32_t subject, struct sw_str what,
                            uint32_t cadre, bool covers_phone);
/* Checks whether a change of staff by the current act has been reported in the last minutes. */
bool sw_act_has_changed_staff(const struct sw_engine *e);
/* Checks whether a cadre has gained by a change of staff whose report still waits. */
bool sw_has_unchecked_post(const struct sw_engine *e, uint32_t cadre);
/* Returns the unreviewed report of a staff change that makes the two different cadres count as one
 * person, or NULL. */
const struct sw_review_item *sw_report_joining(const struct sw_engine *e, uint32_t a, uint32_t b);
/* Returns the rows of a report in their order, and sets *n to their number. */
const struct sw_reported_change *sw_changes_of(const struct sw_engine *e,
                                               const struct sw_review_item *item, size_t *n);
/* Deletes the rows of a report. */
void sw_changes_remove(struct sw_engine *e, const struct sw_review_item *item);

extern const struct sw_persisted_table sw_reported_change_table;

#endif
