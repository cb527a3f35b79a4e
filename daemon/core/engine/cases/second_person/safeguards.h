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
/* Checks whether the case waits for an approval or confirmation that no person is left to give. */
bool sw_case_lacks_approver(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether each approval of an entry in this village has its own person at its own level. */
bool sw_has_separate_approvers(const struct sw_engine *e, uint32_t village);
/* Checks whether this cadre needs a second person to end an objection. A text does not say
 * which case it means, so a part in any current entry or exit of the item's area counts. */
bool sw_objection_lacks_second(const struct sw_engine *e, const struct sw_review_item *item,
                               uint32_t cadre);

/* ---- held_moves.c ------------------------------------------------------------------------- */

/* The name of the held effect. */
#define HELD_MOVE "case_move"

/* A move that waits for a second person. */
struct sw_held_move {
    enum sw_case_event event; /* CASE_EVENTS if no move waits */
    uint32_t by;              /* SW_NONE if the state's time ran out */
    struct sw_str category;   /* in the engine's arena */
};

/* Reads a held effect. No move waits if the subject's open case is no longer as it was then. */
struct sw_held_move sw_held_move_read(struct sw_engine *e, const struct sw_held_effect *held);
/* Returns the move that waits in this case. */
struct sw_held_move sw_held_move_of(struct sw_engine *e, const struct sw_case *c);

/* ---- extensions.c ------------------------------------------------------------------------- */

/* The name of the held effect. */
#define HELD_EXTENSION "extension"

/* Gives the case the full time of its state. */
void sw_extension_grant(struct sw_engine *e, uint32_t index);

/* ---- clocks.c ----------------------------------------------------------------------------- */

/* The name of the held effect. */
#define HELD_PAUSE "pause"

/* ---- actions.c ---------------------------------------------------------------------------- */

/* Carries out a move that the cadre `second` has approved in its review item. */
void sw_held_move_apply(struct sw_engine *e, uint32_t index, struct sw_held_move held,
                        uint32_t second);

#endif
