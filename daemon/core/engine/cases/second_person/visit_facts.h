/* visit_facts.h - the facts that a visitor has corrected, which are approved together with the
 * finding of the same visit. */
#ifndef ENGINE_CASES_VISIT_FACTS_H
#define ENGINE_CASES_VISIT_FACTS_H

#include "core/engine/cases/cases.h"
#include "core/engine/review.h"

/* The kind of review item for a correction that would lower an orange or red level. */
#define CORRECTION_REVIEW "correction"

/* Returns the household's next waiting correction, or NULL after the last. *at starts at 0. */
const struct sw_review_item *sw_correction_next(const struct sw_engine *e, uint32_t household,
                                                uint32_t *at);
/* Puts a JSON object of facts into force, and assesses the household. */
void sw_correction_apply(struct sw_engine *e, uint32_t household, struct sw_str facts);
/* Applies the correction of an approved item. */
void sw_correction_approve(struct sw_engine *e, const struct sw_review_item *item);

/* A visit whose finding of "no risk" waits for a second person. */
struct sw_unconfirmed_visit {
    uint32_t household;
    uint32_t visitor; /* SW_NONE if there is no such visit */
    sw_time at;
};

/* Returns the case's unconfirmed visit. */
struct sw_unconfirmed_visit sw_unconfirmed_visit_of(struct sw_engine *e, const struct sw_case *c);
/* Checks whether a correction of the visit's household was entered together with that visit. */
bool sw_correction_is_of(const struct sw_engine *e, const struct sw_review_item *item,
                         struct sw_unconfirmed_visit visit);
/* Approves the correction of a visit whose finding `second` has confirmed, if that person may. */
void sw_visit_approve_facts(struct sw_engine *e, struct sw_unconfirmed_visit visit,
                            uint32_t second);

#endif
