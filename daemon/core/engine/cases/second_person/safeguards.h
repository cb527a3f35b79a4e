/* safeguards.h - the rules by which one person is never enough for a case. They apply on top of any
 * cases.yaml. Private to engine/.
 *
 * A refusal is a Chinese sentence, static or in the engine's arena, and is empty if nothing is
 * refused. */
#ifndef ENGINE_CASES_SAFEGUARDS_H
#define ENGINE_CASES_SAFEGUARDS_H

#include "core/engine/cases/cases.h"
#include "core/engine/state/review_items.h"

/* ---- safeguards.c ------------------------------------------------------------------------- */

/* Returns what `event` would do to the case today. */
enum sw_move_effect sw_move_effect(const struct sw_engine *e, const struct sw_case *c,
                                   enum sw_case_event event);

/* ---- approvals.c -------------------------------------------------------------------------- */

/* Returns a refusal if the step at which the case stands needs another person than this cadre. */
struct sw_str sw_approver_refusal(const struct sw_engine *e, const struct sw_case *c,
                                  uint32_t cadre);
/* Returns an explanation for the user if the cadre may not approve only because an unreviewed
 * change of staff makes the cadre count as the proposer or an earlier approver. Otherwise returns
 * an empty string. */
struct sw_str sw_approver_hindrance(struct sw_engine *e, const struct sw_case *c, uint32_t cadre);
/* Checks whether the case waits for an approval or confirmation that no person is left to give. */
bool sw_case_lacks_approver(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether each approval of an entry in this village has its own person at its own level. */
bool sw_has_separate_approvers(const struct sw_engine *e, uint32_t village);
/* Checks whether this cadre needs a second person to end an objection. A text does not say
 * which case it means, so a part in any current entry or exit of the item's area counts. */
bool sw_objection_lacks_second(const struct sw_engine *e, const struct sw_review_item *item,
                               uint32_t cadre);

#endif
