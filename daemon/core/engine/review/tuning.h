/* tuning.h - changes of parameters that wait for a second person. Layer: engine. */
#ifndef ENGINE_REVIEW_TUNING_H
#define ENGINE_REVIEW_TUNING_H

#include "core/engine/review.h"

/* The kind of review item. Its key is the sw_tuning_fingerprint() of the proposed rules. */
#define SW_TUNING_REVIEW "tuning"
/* Event type: add such an item. The subject is tuning/KEY (see sw_match_id_format()). The fields
 * are `by`, `reason` and, as texts, the members of struct sw_tuning_proposal. */
#define SW_TUNING_PROPOSE "tuning.propose"

struct sw_tuning_proposal {
    struct sw_str changes; /* in the format of sw_tuning_put(); empty for a rollback */
    int64_t rollback;      /* the activation whose parameters are to return, or 0 */
    int64_t concerned;     /* the number of households that the author's preview changed */
    struct sw_str values;  /* the old and new values (field_changes.h); empty in an item of 4.0 */
};

/* Returns what an item of this kind proposes, with strings in `arena`. */
struct sw_tuning_proposal sw_tuning_proposal_of(const struct sw_review_item *item,
                                                struct sw_arena *arena);
/* Checks whether the item is a proposal of this kind that another activation has made void. */
bool sw_tuning_is_void(const struct sw_review_item *item);

#endif
